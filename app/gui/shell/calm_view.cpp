#include "gui/shell/calm_view.h"

#include "gui/kit/platform/frame.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/lab_header.h"
#include "gui/shell/lab_page.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/step_button.h"

#include <QSettings>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

const QString showEverythingKey = QStringLiteral("showEverything");

} // namespace

CalmView::CalmView(LabController& controller, LabPage& page)
    : QObject(&page)
    , m_page(page)
    , m_button(new StepButton(controller, *page.run()))
    , m_showsEverything(QSettings().value(showEverythingKey, false).toBool())
{
    connect(page.guide(), &GuidePanel::nodeRequested, this, &CalmView::showNode);
    connect(page.guide(), &GuidePanel::playRequested, this, &CalmView::showPlayedAction);
    connect(page.header(), &LabHeader::everythingRequested, this, &CalmView::setShowsEverything);
    connect(page.panes(), &LabPanes::arranged, this, &CalmView::refresh, Qt::QueuedConnection);
}

void CalmView::showStep(int step)
{
    const auto& snapshot = m_page.snapshot();
    if (!snapshot || snapshot->guide.steps.empty())
        return;
    const auto& guide = snapshot->guide;
    const bool isSameLab = std::exchange(m_labId, guide.labId) == guide.labId;
    // A step that is tried again replays the earlier ones, whose stages the student has already left.
    if (!isSameLab || !guide.isCatchingUp()) {
        m_furthestStep = std::min(std::max(m_furthestStep, step), int(guide.steps.size()) - 1);
        m_stage = guide.steps[std::size_t(m_furthestStep)].stage.calm;
    }
    refresh();
    m_button->showStep(snapshot, step);
}

void CalmView::clear()
{
    m_furthestStep = 0;
    m_button->showStep(nullptr, -1);
}

void CalmView::setShowsEverything(bool on)
{
    QSettings().setValue(showEverythingKey, on);
    m_showsEverything = on;
    refresh();
}

void CalmView::refresh()
{
    // An embedded lab has no header, and so no way to show everything.
    const bool isAvailable = m_stage && !m_page.hasDetails() && !isEmbedded();
    const auto stage = isAvailable && !m_showsEverything ? m_stage : std::nullopt;
    m_page.header()->setCalmStage(stage, isAvailable);
    m_page.guide()->setCommandsVisible(lab::isRevealed(stage, lab::WindowPart::Commands));
    m_page.run()->setCalmStage(stage);
    QStringList nodes;
    if (m_page.snapshot() && m_page.panes()->collapseLevel() == LabPanes::CollapseLevel::Everything)
        for (const auto& node : m_page.snapshot()->nodes)
            nodes << QString::fromStdString(node.name);
    m_page.guide()->setLinkedNodes(nodes);
}

/// Shows the effect of the guide's button on a phone, where the guide hides the picture.
void CalmView::showPlayedAction()
{
    if (m_stage && !m_page.hasDetails() && m_page.panes()->collapseLevel() == LabPanes::CollapseLevel::Everything)
        m_page.showPage(QStringLiteral("picture"));
}

void CalmView::showNode(const QString& node)
{
    const bool hasButton = m_button->node() == node;
    m_page.run()->pointAtNode(node, !hasButton);
    if (hasButton && m_button->isVisible())
        m_button->setFocus(Qt::OtherFocusReason);
}

} // namespace halab::app
