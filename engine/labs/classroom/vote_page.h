#pragma once

// Serves the page on which a phone votes. vote_page.js fills it with the Ballot.

#include "host/http/message.h"

#include <optional>
#include <string_view>

namespace halab::classroom {

inline constexpr char votePagePath[] = "/vote";

/// Returns the page, in the program's language, or its script or style sheet. Returns std::nullopt for any other path.
std::optional<http::Response> findVotePageFile(std::string_view path);

} // namespace halab::classroom
