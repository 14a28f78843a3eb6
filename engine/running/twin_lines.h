#pragma once

// Both programs show their configuration in one form: each list begins below its key, and each member has its own
// lines.

#include <functional>
#include <string>
#include <vector>

namespace halab::running::shown {

using Lines = std::vector<std::string>;

/// A member of an item, with all lines below its key.
struct Part {
    std::string key;
    Lines lines;
};
using Parts = std::vector<Part>;

/// Calls `change` with the members of each item of the lists below such a line: "  alertmanagers:".
Lines withItems(const Lines& lines, const std::string& head, const std::function<void(Parts&)>& change);

/// Of a member that is a text; empty where there is none.
std::string valueOf(const Parts& members, const std::string& key);

std::string textOf(const Lines& lines);

} // namespace halab::running::shown
