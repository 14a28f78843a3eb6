#include "gui/workspace/runs/branch_controller.h"

#include "common/lab_time.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/session/lab_controller.h"
#include "gui/views/time_controls/time_controls.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "lab/recording/resume_recording.h"

namespace halab::app {

BranchController::BranchController(LabController& controller, RewindController& rewind, QWidget* parent)
    : QObject(parent)
    , m_controller(controller)
    , m_rewind(rewind)
{
    connect(rewind.timeControls(), &TimeControls::branchRequested, this, &BranchController::confirmBranchFromPlayhead);
    reset();
}

void BranchController::reset()
{
    m_continuesRecording = false;
    m_rewind.timeControls()->setBranchable(m_controller.isSimulated());
}

void BranchController::confirmBranchFromPlayhead()
{
    if (!m_controller.isSimulated())
        return Q_EMIT simulatedWorldRequested();
    const Time moment = m_rewind.playhead().moment(), labStart = m_rewind.playhead().labStart();
    const auto branch = [this, moment, labStart] {
        m_controller.fetchJournal(
            this, [this, moment, labStart](const lab::journal::Journal& journal, const lab::journal::JournalPosition&) {
                replayUntil(journal, moment, labStart);
            });
    };
    askConfirmation(m_rewind.timeControls()->window(), tr("Go on from %1?").arg(labTime(moment, labStart)),
        tr("You lose everything that happened after this moment, including your own changes. To keep it, save a "
           "recording first."),
        tr("Go on from here"), branch);
}

void BranchController::branchFromRecording(const lab::Recording& recording, Time moment)
{
    const auto journal = lab::journalOf(recording);
    if (!journal)
        return Q_EMIT branchRejected(sanitizeText(journal.error().toString()));
    m_continuesRecording = true;
    replayUntil(*journal, moment, recording.lab.startedAt);
}

void BranchController::replayUntil(const lab::journal::Journal& journal, Time moment, Time labStart)
{
    Q_EMIT restarting();
    m_controller.openReplay(journal, lab::journal::JournalPosition::endOf(moment - labStart),
        tr("You are back at %1, and the cluster is exactly as it was. Do something else, then press “Continue”.")
            .arg(labTime(moment, labStart)));
}

} // namespace halab::app
