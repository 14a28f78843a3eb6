#pragma once

// A lab that runs, as the deployment that it is now: with the files and flags that were changed meanwhile, and without
// what its timing has made of them.

#include "deploy/deployment.h"
#include "exercise/lab_command.h"
#include "host/disk.h"

#include <map>
#include <string>
#include <vector>

namespace halab::deploy {

/// `files` are those of a lab folder (Session::asLabFiles); `folder` is the one that it was opened from, with `timing`.
/// `written` is what somebody has written for its nodes, and they do not have yet.
Result<Deployment> readRunningLab(const Disk& disk, const std::string& folder, const std::string& timing,
    const std::map<std::string, std::string>& files, const std::vector<lab::LabCommand>& written = {});

/// A file of a lab that runs: where a value is the timing's still, it becomes its author's again.
std::string withoutTiming(std::string now, const std::string& written, const std::string& timed);

} // namespace halab::deploy
