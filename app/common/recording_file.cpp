#include "common/recording_file.h"

#include "base/human_duration.h"
#include "host/world.h"
#include "lab/checks/judge.h"

namespace halab::app {

Result<lab::Recording> openRecording(const std::string& path)
{
    const auto machine = makeMachineHost();
    return lab::readRecordingFile(machine->host().disk(), path);
}

std::string describeRecordedRun(const lab::RecordedLab& lab, Duration length)
{
    return formatHumanDuration(length) + " of lab time, timing " + lab.timing + ", " + lab.runtime + ", seed " +
        std::to_string(lab.seed);
}

} // namespace halab::app
