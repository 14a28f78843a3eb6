#include "gui/workspace/panes/step_director.h"

#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/platform/frame.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/run_panes.h"
#include "host/vocabulary.h"
#include "lab/runner/expected_commands.h"

#include <QApplication>

#include <algorithm>
#include <utility>

namespace halab::app {

StepDirector::StepDirector(RunPanes& run)
    : QObject(&run)
    , m_run(run)
{
    connect(run.panes()->findChild<GuidePanel*>(), &GuidePanel::playRequested, this, [this] {
        m_hasStudentActed = true;
        closeLoadedEditor();
    });
}

bool StepDirector::isDirecting() const { return m_step >= 0 && !m_run.bottomPane()->hasDetails(); }

/// Returns true if the inspector already shows the page on which the step is solved.
bool StepDirector::showsPageOf(const lab::StepStage& stage) const
{
    const auto* inspector = m_run.inspector();
    return inspector->isVisible() && stage.nodes.contains(inspector->node().toStdString()) &&
        inspector->tabs()->current().toStdString() == stage.page;
}

void StepDirector::clear()
{
    m_step = -1;
    m_run.inspector()->setStage({});
    m_run.panes()->setPaneHeight(lab::PaneHeight::Normal);
}

void StepDirector::showStep(const lab::GuideView& guide, int step)
{
    if (step < 0 || step >= std::ssize(guide.steps) || std::exchange(m_step, step) == step)
        return;
    const auto& stage = guide.steps[std::size_t(step)].stage;
    m_needsEditor = stage.page == "config" && step == guide.currentStep;
    m_hasLoadedEdit = m_hasStudentActed = false;
    m_run.panes()->setPaneHeight(stage.paneHeight);
    const auto* editor = m_run.inspector()->configurationPage();
    const bool isEditing = editor->isVisible() && !editor->unsentCommands().empty();
    if (isDirecting() && !isEditing && !showsPageOf(stage))
        showPicture();
    m_run.inspector()->setStage(stage); // a page that is still open stays open
}

void StepDirector::addEvents(const lab::EventBatch& events)
{
    const auto hasLoaded = [node = m_run.inspector()->node().toStdString()](const Event& event) {
        return event.node == node &&
            (event.kind == kind::nodeReady || (event.kind == kind::configReloaded && event.fieldBool("ok")));
    };
    m_hasLoadedEdit = m_hasLoadedEdit || std::ranges::any_of(*events, hasLoaded);
    m_needsEditor = m_needsEditor &&
        std::ranges::none_of(*events, [](const Event& event) { return event.kind == kind::stepPassed; });
    if (!m_needsEditor)
        closeLoadedEditor();
}

void StepDirector::noteActions(const lab::EventBatch& events)
{
    m_hasStudentActed = m_hasStudentActed || std::ranges::any_of(*events, lab::isStudentAction);
}

void StepDirector::showPause()
{
    auto* panes = m_run.panes();
    if (!isDirecting() || !m_hasStudentActed || !panes->isTabbed() || panes->showsTopology() || isEmbedded())
        return;
    panes->showPage(QStringLiteral("picture"));
    m_run.focusCanvas();
}

void StepDirector::closeLoadedEditor()
{
    if (!std::exchange(m_hasLoadedEdit, false) || !isDirecting())
        return;
    if (const auto* editor = m_run.inspector()->configurationPage(); editor->isVisible() && editor->isApplied())
        showPicture();
}

/// Shows the topology view at full size, with the step's evidence below it.
void StepDirector::showPicture()
{
    auto* panes = m_run.panes();
    const bool hadFocus = m_run.bottomPane()->isAncestorOf(QApplication::focusWidget());
    m_run.showOverview();
    if (panes->collapseLevel() != LabPanes::CollapseLevel::Everything || !panes->showsGuide())
        panes->showPage(QStringLiteral("picture"));
    if (hadFocus)
        m_run.focusCanvas();
}

} // namespace halab::app
