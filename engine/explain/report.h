#pragma once

// An account as people read it, and as programs do.

#include "explain/story.h"

#include <string>
#include <vector>

namespace halab::explain {

/// Lines for a terminal, which has to spell out what would steer it.
std::vector<std::string> writeText(const Account& account);
/// One story of it, whether there is something to explain or not.
std::vector<std::string> writeText(const Account& account, const Story& story);

/// What belongs to no story: the troubles, each behind an empty line.
std::vector<std::string> writeTroubles(const Account& account);

std::string writeJson(const Account& account);

} // namespace halab::explain
