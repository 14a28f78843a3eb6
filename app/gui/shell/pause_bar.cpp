#include "gui/shell/pause_bar.h"

#include "gui/kit/widgets/markup.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/session/lab_controller.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/panes/run_panes.h"

#include <QHBoxLayout>
#include <QPushButton>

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
        if (isHidden() == m_controller.isPaused()) // a restored run is paused from its first snapshot
            refresh();
    });
    connect(run.rewind(), &RewindController::moved, this, &PauseBar::refresh);
    connect(run.panes(), &LabPanes::arranged, this, &PauseBar::refresh);
    hide();
}

/// Shows the bar if the lab is paused and no visible pane explains why. The guide explains a wait before a step, and
/// the topology view explains a pause at an event. A manual pause needs the bar only in a small window, whose header
/// shows just a symbol.
void PauseBar::refresh()
{
    const auto* panes = m_run.panes();
    const auto reason = m_controller.pauseReason().text;
    const bool waitsForGuide = m_controller.waitsBeforeStep();
    const bool isShownElsewhere = waitsForGuide ? panes->showsGuide()
        : reason.empty()                        ? panes->collapseLevel() != LabPanes::CollapseLevel::Everything
                                                : panes->showsTopology();
    const bool isNeeded =
        m_controller.isPaused() && m_controller.snapshot() && m_run.rewind()->isLive() && !isShownElsewhere;
    if (!isNeeded && m_continueButton->hasFocus())
        panes->focusStops().last()->setFocus(Qt::OtherFocusReason);
    setVisible(isNeeded);
    if (!isNeeded)
        return;
    const auto sentence = !reason.empty()
        ? reason
        : (waitsForGuide ? tr("The step is done. The lab waits until you go on.") : tr("The lab is paused."))
              .toStdString();
    showLabText(m_reasonLabel, sentence);
    m_reasonLabel->setAccessibleName(plainLabText(sentence));
    m_continueButton->setText(waitsForGuide ? tr("Show the guide") : tr("Continue"));
}

void PauseBar::onContinueClicked()
{
    if (m_controller.waitsBeforeStep())
        m_run.panes()->showPage(QStringLiteral("guide"));
    else
        m_controller.setPaused(false);
}

} // namespace halab::app
