#pragma once

// Writes the files that the user asks for, such as reports and recordings, for the command line and the window. An
// output replaces only an empty file or an unchanged earlier output of its kind, and never an input.

#include "base/result.h"
#include "common/output/output_kind.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab {
struct FileChanges;
}

namespace halab::app {

/// Writes `bytes` to `path` atomically: a temporary file next to it is written, synced and renamed. Devices, pipes and
/// this process's own output (/dev/stdout) are written directly. An error starts with the path. A kind without a mark
/// replaces only a file with the content `lastWritten`.
Status writeOutputFile(
    const std::string& path, OutputKind kind, std::string_view bytes, std::string_view lastWritten = {});
/// Writes all files or none, and creates missing folders.
Status writeOutputFiles(const FileChanges& files, OutputKind kind);

/// Checks that writeOutputFile() could write to `path`, and that `path` is none of `inputs`. Changes nothing.
Status checkOutputFile(const std::string& path, OutputKind kind, const std::vector<std::string>& inputs = {});
/// Returns an error if the file or folder `output` is one of `inputs` or contains one. Follows symbolic links.
Status checkIsNoInput(const std::string& output, const std::vector<std::string>& inputs);

} // namespace halab::app
