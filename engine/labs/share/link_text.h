#pragma once

// Encodes and decodes a share link as text: "halab1-312-H4sI…". It uses only letters, digits and two dashes, so that
// chat programs find no markup in it.

#include "base/result.h"
#include "share/link.h"

#include <string>
#include <string_view>

namespace halab::share {

/// Returns the URL fragment for `link`, without the "#".
std::string encodeLink(const ShareLink& link);
/// Returns the URL fragment for an already serialized link.
std::string encodePayload(std::string_view payload);

/// Returns whether `text` contains the start of a link, with or without a URL before it. The link may be truncated.
bool containsLink(std::string_view text);
/// Extracts the link's URL fragment from `text`, without unpacking it. Removes what mail and chat programs add: line
/// breaks, quote markers, percent-encoding and surrounding text.
Result<std::string> extractFragment(std::string_view text);
/// Decodes the link in `text`, and enforces the limits of link.h that can be checked without a replay. The error has a
/// message for the user.
Result<ShareLink> decodeLink(std::string_view text);

/// Formats a digest as 16 hexadecimal digits.
std::string formatDigest(std::uint64_t digest);

} // namespace halab::share
