#include "lab/recording/resume_recording.h"

namespace halab::lab {

Result<std::string> extractRecordedLab(Disk& disk, const std::string& folder, const RecordedLab& lab)
{
    HALAB_TRY(disk.apply(FileChanges::inFolder(folder, layoutOf(lab))));
    return folder + "/" + labFolder(lab);
}

Result<journal::Journal> journalOf(const Recording& recording)
{
    if (recording.lab.runtime != "simulated")
        return fail(ErrorKind::Unsupported,
            "this run used real sockets and real time; you can watch and grade it, but only a simulated run can "
            "continue");
    if (recording.result.journal.empty())
        return fail(ErrorKind::Unsupported,
            "this recording does not contain the actions of the run, so the run cannot continue");
    return journal::parseJournal(recording.result.journal);
}

Result<std::unique_ptr<journal::JournaledSession>> resumeRecordingAt(
    const Recording& recording, Time moment, const SessionOptions& options)
{
    const auto journal = journalOf(recording);
    HALAB_TRY(journal);
    return journal::replay(*journal, journal::JournalPosition::endOf(moment - recording.lab.startedAt), options);
}

} // namespace halab::lab
