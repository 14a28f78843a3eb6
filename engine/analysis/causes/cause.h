#pragma once

// Why a finding of a drill happened, and what helps. Plain values; texts are in the reader's language.

#include "check/finding.h"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace halab::deploy {

/// An edit of the user's texts that was tried.
struct Repair {
    std::vector<edit::TextEdit> edits;
    std::vector<edit::ChangedLines> lines; ///< the same, to be shown
    bool works = false; ///< the failures of its findings break their promises no more
    std::string tried = {}; ///< "Tried with this change (prometheus-1 is killed): the promise is kept."
};

struct ShownPlace {
    Place place;
    std::string line; ///< as edit::ChangedLines has them; empty where the place is a file as a whole, or an address
};

struct Cause {
    std::string keyword; ///< "rule-on-one-server"; "unknown" where the trace shows none, and `why` says what it shows
    std::string why;
    std::string helps = {}; ///< empty = not known
    std::vector<ShownPlace> places = {}; ///< the one to change first
    std::optional<Repair> repair = {};
    std::vector<std::size_t> findings = {}; ///< in Report::findings; the texts are about the first
};

} // namespace halab::deploy
