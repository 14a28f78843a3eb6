#include "gui/shell/pause_bar.h"

#include "gui/kit/widgets/markup.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/session/lab_controller.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/rewind.h"
#include "gui/workspace/panes/run_panes.h"

#include <QHBoxLayout>
#include <QPushButton>

namespace halab::app {

PauseBar::PauseBar(LabController& controller, RunPanes& run, QWidget* page)
    : QFrame(page)
    , m_controller(controller)
    , m_run(run)
    , m_sentence(new WrapLabel(this))
    , m_goOn(new QPushButton(this))
{
    setObjectName(QStringLiteral("pauseBar"));
    m_sentence->setObjectName(QStringLiteral("pauseSentence"));
    m_goOn->setObjectName(QStringLiteral("pauseGoOn"));
    m_goOn->setProperty("kind", "primary");
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(14, 6, 14, 6);
    row->setSpacing(12);
    row->addWidget(m_sentence, 1);
    row->addWidget(m_goOn);
    connect(m_goOn, &QPushButton::clicked, this, &PauseBar::goOn);
    connect(&controller, &LabController::pauseChanged, this, &PauseBar::tell);
    connect(&controller, &LabController::snapshotChanged, this, [this] {
        if (isHidden() == m_controller.isPaused()) // a restored run is paused from its first snapshot
            tell();
    });
    connect(run.rewind(), &Rewind::moved, this, &PauseBar::tell);
    connect(run.panes(), &LabPanes::arranged, this, &PauseBar::tell);
    hide();
}

/// Normally the guide explains a wait before a step, and the topology view explains a pause at an event. For a manual
/// pause, the header of a small window shows only a symbol.
void PauseBar::tell()
{
    const auto* panes = m_run.panes();
    const auto reason = m_controller.pauseReason().text;
    const bool waitsForGuide = m_controller.waitsBeforeStep();
    const bool isSaid = waitsForGuide ? panes->showsGuide()
        : reason.empty()              ? panes->fold() != LabPanes::Fold::Everything
                                      : panes->showsPicture();
    const bool isNeeded = m_controller.isPaused() && m_controller.snapshot() && m_run.rewind()->isLive() && !isSaid;
    if (!isNeeded && m_goOn->hasFocus())
        panes->stops().last()->setFocus(Qt::OtherFocusReason);
    setVisible(isNeeded);
    if (!isNeeded)
        return;
    const auto sentence = !reason.empty()
        ? reason
        : (waitsForGuide ? tr("The step is done. The lab waits until you go on.") : tr("The lab is paused."))
              .toStdString();
    showLabText(m_sentence, sentence);
    m_sentence->setAccessibleName(plainLabText(sentence));
    m_goOn->setText(waitsForGuide ? tr("Show the guide") : tr("Continue"));
}

void PauseBar::goOn()
{
    if (m_controller.waitsBeforeStep())
        m_run.panes()->showPage(QStringLiteral("guide"));
    else
        m_controller.setPaused(false);
}

} // namespace halab::app
