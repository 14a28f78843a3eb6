#pragma once

// Helpers for the texts of drill reports and verdicts.

#include "base/time.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::drill {

/// The two forms of an enum value: the keyword that programs read, and its untranslated text.
struct KeywordEntry {
    std::string_view keyword;
    const char* description;
};

/// Joins the first six distinct names with commas, adding "…" if there are more.
std::string formatShortList(const std::vector<std::string>& names);

} // namespace halab::drill
