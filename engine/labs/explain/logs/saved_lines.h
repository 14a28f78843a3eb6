#pragma once

// Extracts log lines from the formats in which people save them: plain, prefixed by docker, kubectl, stern or
// journalctl, embedded in JSON, or in a CSV column.

#include "explain/logs/log_line.h"
#include "explain/logs/origin.h"

#include <cstddef>
#include <functional>
#include <string_view>

namespace halab::explain {

/// A parsed log line and its location in the saved file.
struct SavedLine {
    LogLine line;
    /// The names that identify the line's source, such as pod and namespace. Empty if the line has no such metadata.
    LogOrigin origin;
    int number = 0; ///< 1-based line number in the file.
    std::size_t offset = 0; ///< Byte offset of the line in the file.
    std::string_view text; ///< The original log line, without any prefix or wrapper.
};

using SavedLineCallback = std::function<void(const SavedLine& saved)>;

/// Calls `onLine` for each log line found in `text`, in file order.
void forEachSavedLine(std::string_view text, const SavedLineCallback& onLine);

} // namespace halab::explain
