#include "gui/shell/pause_bar.h"

#include "gui/kit/widgets/text/markup.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/session/lab_controller.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/panes/run_panes.h"

#include <QHBoxLayout>
#include <QPushButton>

#include <algorithm>
#include <utility>

namespace halab::app {

PauseBar::PauseBar(LabController& controller, RunPanes& run, QWidget* page)
    : QFrame(page)
    , m_controller(controller)
    , m_run(run)
    , m_reasonLabel(new WrapLabel(this))
    , m_continueButton(new QPushButton(this))
{
    setObjectName(QStringLiteral("pauseBar"));
    m_reasonLabel->setObjectName(QStringLiteral("pauseSentence"));
    m_continueButton->setObjectName(QStringLiteral("pauseGoOn"));
    m_continueButton->setProperty("kind", "primary");
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(14, 6, 14, 6);
    row->setSpacing(12);
    row->addWidget(m_reasonLabel, 1);
    row->addWidget(m_continueButton);
    connect(m_continueButton, &QPushButton::clicked, this, &PauseBar::onContinueClicked);
    connect(&controller, &LabController::pauseChanged, this, &PauseBar::refresh);
    connect(&controller, &LabController::snapshotChanged, this, [this] {
        // A restored run is paused from its first snapshot.
        if (isHidden() == m_controller.isPaused() || countResults() != m_resultCount)
            refresh();
    });
    connect(run.rewind(), &RewindController::moved, this, &PauseBar::refresh);
    connect(run.panes(), &LabPanes::arranged, this, &PauseBar::refresh);
    hide();
}

bool PauseBar::isFinished() const { return m_controller.snapshot() && m_controller.snapshot()->guide.finished; }

int PauseBar::countResults() const
{
    const auto snapshot = m_controller.snapshot();
    if (!snapshot)
        return 0;
    const auto hasResult = [](const lab::StepView& step) { return step.stage.calm && step.isDone(); };
    return int(std::ranges::count_if(snapshot->guide.steps, hasResult)) + (isFinished() ? 1 : 0);
}

/// A pause matters more than the result of a step, but not more than that of the exercise.
bool PauseBar::announcesResult() const { return m_isResultUnseen && (isFinished() || !m_controller.isPaused()); }

bool PauseBar::offersGuide() const { return m_controller.waitsBeforeStep() || announcesResult(); }

/// Shows the bar if the lab is paused and no visible pane explains why. The guide explains a wait before a step, and
/// the topology view explains a pause at an event. A manual pause needs the bar only in a small window, whose header
/// shows just a symbol. The bar also announces a result until the guide has been on screen.
void PauseBar::refresh()
{
    const auto* panes = m_run.panes();
    const auto reason = m_controller.pauseReason().text;
    const int countBefore = std::exchange(m_resultCount, countResults());
    m_isResultUnseen =
        (m_resultCount == countBefore ? m_isResultUnseen : m_resultCount > countBefore) && !panes->showsGuide();
    const bool waitsForGuide = offersGuide();
    const bool isShownElsewhere = waitsForGuide ? panes->showsGuide()
        : reason.empty()                        ? panes->collapseLevel() != LabPanes::CollapseLevel::Everything
                                                : panes->showsTopology();
    const bool isNeeded = (m_controller.isPaused() || m_isResultUnseen) && m_controller.snapshot() &&
        m_run.rewind()->isLive() && !isShownElsewhere;
    if (!isNeeded && m_continueButton->hasFocus())
        panes->focusStops().last()->setFocus(Qt::OtherFocusReason);
    setVisible(isNeeded);
    if (!isNeeded)
        return;
    const auto sentence = describeState();
    showLabText(m_reasonLabel, sentence);
    m_reasonLabel->setAccessibleName(plainLabText(sentence));
    m_continueButton->setText(waitsForGuide ? tr("Show the guide") : tr("Continue"));
}

std::string PauseBar::describeState() const
{
    if (announcesResult())
        return (isFinished() ? tr("The last step is done.") : tr("The step is done.")).toStdString();
    if (const auto& reason = m_controller.pauseReason(); !reason.text.empty())
        return reason.text;
    return (offersGuide() ? tr("The step is done. The lab waits until you go on.") : tr("The lab is paused."))
        .toStdString();
}

void PauseBar::onContinueClicked()
{
    if (offersGuide())
        m_run.panes()->showPage(QStringLiteral("guide"));
    else
        m_controller.setPaused(false);
}

} // namespace halab::app
