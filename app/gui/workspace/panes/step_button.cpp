#include "gui/workspace/panes/step_button.h"

#include "base/json.h"
#include "cluster/nodes/faults.h"
#include "gui/inspector/pages/silence_dialog.h"
#include "gui/inspector/pages/silences_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/session/lab_access.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/card_form.h"
#include "gui/workspace/panes/card_placement.h"
#include "gui/workspace/panes/flag_form.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/node_actions.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/panes/run_panes.h"

#include <QEvent>
#include <QStackedWidget>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

/// Returns the IDs of the active silences in a response of /api/v2/silences.
QStringList findActiveSilenceIds(const LabAccess::Answer& response)
{
    QStringList ids;
    const auto silences = json::parse(response.body.toStdString());
    for (std::size_t i = 0; response.status == 200 && silences && i < silences->size(); ++i)
        if (silences->at(i)["status"]["state"].text() == "active")
            ids << QString::fromStdString(silences->at(i)["id"].text());
    return ids;
}

bool isLinkCut(const lab::Snapshot& snapshot, const lab::CardButton& button)
{
    return std::ranges::any_of(snapshot.links, [&](const lab::LinkView& link) {
        return link.cut && std::minmax(link.from, link.to) == std::minmax(button.node, button.otherNode);
    });
}

} // namespace

StepButton::StepButton(LabAccess& lab, RunPanes& run)
    : QPushButton(run.canvas()->parentWidget())
    , m_lab(lab)
    , m_run(run)
{
    setObjectName(QStringLiteral("cardButton"));
    setCursor(Qt::PointingHandCursor);
    hide();
    connect(this, &QPushButton::clicked, this, &StepButton::perform);
    connect(run.topology(), &TopologyView::contentChanged, this, &StepButton::refresh);
    connect(run.rewind(), &RewindController::moved, this, &StepButton::refresh);
    connect(run.canvas(), &QStackedWidget::currentChanged, this, &StepButton::refresh);
    for (QWidget* watched : std::initializer_list<QWidget*>{run.nodeActions(), run.canvas(), run.inspector()})
        watched->installEventFilter(this);
}

void StepButton::showStep(const lab::SnapshotPtr& snapshot, int step)
{
    m_snapshot = snapshot;
    const bool isCurrent =
        snapshot && step >= 0 && step == snapshot->guide.currentStep && snapshot->guide.mode == lab::LabMode::Student;
    const auto action = isCurrent ? snapshot->guide.steps[std::size_t(step)].stage.button : std::nullopt;
    if (std::exchange(m_action, action) != action) {
        if (m_form)
            m_form->dismiss();
        if (action) {
            // Left open in an earlier step, the node's actions would take the button's place.
            if (m_run.nodeActions()->node() == node())
                m_run.nodeActions()->hide();
            setText(sanitizeLabel(sanitizeLine(action->label)));
            setAccessibleName(QStringLiteral("%1, %2").arg(sanitizeLine(action->label), sanitizeLine(action->node)));
        }
    }
    refresh();
}

QString StepButton::node() const { return m_action ? QString::fromStdString(m_action->node) : QString(); }

bool StepButton::eventFilter(QObject* /*watched*/, QEvent* event)
{
    // Queued, because the widgets are also hidden on their way to destruction.
    if (m_action && (event->type() == QEvent::Show || event->type() == QEvent::Hide || event->type() == QEvent::Move))
        QMetaObject::invokeMethod(this, &StepButton::refresh, Qt::QueuedConnection);
    return false;
}

const lab::NodeView* StepButton::nodeView() const { return m_action ? m_snapshot->node(m_action->node) : nullptr; }

bool StepButton::isOffered() const
{
    using enum lab::CardButton::Kind;
    const auto* view = nodeView();
    const auto* actions = m_run.nodeActions();
    if (!view || !m_run.rewind()->isLive() || !m_run.showsTopologyOrTable() ||
        (!actions->isHidden() && actions->node() == node()))
        return false;
    const auto* inspector = m_run.inspector();
    switch (m_action->kind) {
    case Fault:
        if (!m_action->otherNode.empty())
            return isLinkCut(*m_snapshot, *m_action) == lab::faultNamed(m_action->verb)->undoesAnother();
        return lab::faultNamed(m_action->verb)->isPossibleIn(view->state);
    case ChangeFlag:
        return true;
    case NewSilence:
        return view->state == lab::NodeState::Running;
    case ExpireSilence:
        return view->state == lab::NodeState::Running && view->silencesActive > 0;
    case OpenPage:
        break;
    }
    return !inspector->isVisible() || inspector->node() != node() ||
        inspector->tabs()->current().toStdString() != m_action->page;
}

void StepButton::refresh()
{
    const QRect place = isOffered() ? findPlace() : QRect();
    if (place.isNull()) {
        if (hasFocus()) // or the next key press would go to some other button
            m_run.focusCanvas();
        return hide();
    }
    // A silence that exists may be the wrong one, so the button stays, but it no longer asks to be pressed.
    const bool isDone = m_action->kind == lab::CardButton::Kind::NewSilence &&
        (nodeView()->silencesActive > 0 || (m_form && !m_form->isHidden()));
    setLook(this, "kind", isDone ? QString() : QStringLiteral("primary"));
    setGeometry(place);
    if (isHidden()) {
        show();
        raise();
    }
}

/// Returns the button's geometry in its parent, or a null rectangle if the view has no room for it.
QRect StepButton::findPlace() const
{
    constexpr qreal footerHeightMinEm = 1.3, paddingEm = 0.4;
    const auto& topology = *m_run.topology();
    const int em = Theme::letter(), textWidth = QFontMetrics(Theme::font(1, QFont::DemiBold)).horizontalAdvance(text());
    const QSize size(textWidth + 2 * em, Theme::target(em * 7 / 3));
    const QRect bounds = m_run.canvas()->geometry().adjusted(cardPlacementDistance, 0, -cardPlacementDistance, 0);
    if (bounds.height() < size.height())
        return {};
    const QRect card = topology.cardRect(node()).toRect(), footer = topology.footerRect(node()).toRect();
    if (m_run.canvas()->currentWidget() != &topology || !topology.rect().intersects(card))
        return {bounds.bottomLeft() + QPoint(em, -em - size.height()), size};
    if (topology.rect().contains(footer) && footer.height() >= footerHeightMinEm * em &&
        footer.width() >= textWidth + 2 * paddingEm * em) {
        // If its text allows, it lines up with the content of the card.
        const int inset = footer.width() >= size.width() + em ? em / 2 - 1 : 0;
        return footer.adjusted(inset, 0, -inset, 0).translated(topology.mapTo(parentWidget(), QPoint()));
    }
    return findPlaceBesideCard(*parentWidget(), topology, {.node = node(), .size = size, .areas = {bounds}});
}

void StepButton::perform()
{
    switch (m_action->kind) {
    case lab::CardButton::Kind::Fault:
        if (!m_action->otherNode.empty())
            return m_lab.perform({.fault = m_action->verb, .node = m_action->node, .otherNode = m_action->otherNode});
        return Q_EMIT m_run.nodeActionRequested(node(), m_action->verb);
    case lab::CardButton::Kind::ChangeFlag:
        return openForm(new FlagForm(m_lab, *m_action));
    case lab::CardButton::Kind::NewSilence:
        return openSilenceForm();
    case lab::CardButton::Kind::ExpireSilence:
        return expireOnlySilence();
    case lab::CardButton::Kind::OpenPage:
        return openPage();
    }
}

void StepButton::openPage()
{
    const auto page = QString::fromStdString(m_action->page);
    auto* tabs = m_run.inspector()->tabs();
    m_run.selectNode(node());
    tabs->setCurrent(page);
    m_run.panes()->showPage(QStringLiteral("node"));
    if (auto* tab = tabs->button(page))
        tab->setFocus(Qt::OtherFocusReason);
}

void StepButton::openSilenceForm()
{
    auto* form = new SilenceDialog(m_lab, node());
    form->makeInline();
    openForm(form);
}

void StepButton::openForm(QDialog* form)
{
    if (m_form)
        m_form->dismiss();
    m_form = new CardForm(m_run, node(), form);
    refresh();
}

/// Expires the node's active silence. If there are several, opens their list, so that the student chooses.
void StepButton::expireOnlySilence()
{
    const auto onResponse = [this, action = m_action](const LabAccess::Answer& response) {
        if (m_action != action)
            return;
        if (const auto ids = findActiveSilenceIds(response); ids.size() == 1)
            expireSilence(m_lab, node(), ids.first(), this);
        else
            openPage();
    };
    m_lab.request(node(), "GET", "/api/v2/silences", {}, this, onResponse);
}

} // namespace halab::app
