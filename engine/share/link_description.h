#pragma once

// Describes the content of a share link in readable text, so that users can review it before sharing it.

#include "share/link.h"

#include <string>

namespace halab::share {

/// Returns a readable description of a share link: its lab and seed, its drill finding if any, and each recorded action
/// with its time and arguments. Texts taken from the link are not sanitized.
std::string describeLink(const ShareLink& link);
/// Returns a message that says whether a replay with the trace digest `digest` matches the run of the link's creator.
std::string describeDigestMatch(const ShareLink& link, std::uint64_t digest);

} // namespace halab::share
