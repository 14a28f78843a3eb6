#pragma once

// An account as people read it, and as programs do.

#include "explain/parts.h"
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

/// What stands above a part; nothing where it is the only one.
std::vector<std::string> writeHeading(const Part& part);

std::string writeJson(const Account& account);

/// One JSON text for all parts, in pieces that are printed one after the other.
class JsonOfParts {
public:
    std::string add(const Account& account, const Part& part);

private:
    std::vector<Trouble> m_troubles;
    std::vector<Part> m_parts;
    bool m_hasStory = false;
};

} // namespace halab::explain
