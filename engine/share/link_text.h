#pragma once

// A link as text: "halab1-312-H4sI…". Only letters, digits and two dashes, so that no chat program reads markup in it.

#include "base/result.h"
#include "share/link.h"

#include <string>
#include <string_view>

namespace halab::links {

/// What stands behind the #.
std::string fragmentOf(const Link& link);
/// The same of contents that are written already.
std::string packed(std::string_view contents);

/// Whether a link begins in this text, with or without an address before it. It need not be whole.
bool isLink(std::string_view text);
/// The fragment in a text, without what mail and chat programs do to it: line breaks, quotation marks, percent signs,
/// and whatever stands around it. It is not unpacked.
Result<std::string> fragmentIn(std::string_view text);
/// The error is a sentence. A link that is read keeps the bounds of link.h, but for those that only its run shows.
Result<Link> readLink(std::string_view text);

/// 16 hexadecimal digits.
std::string digestText(std::uint64_t digest);

} // namespace halab::links
