#pragma once

// What a link contains, for people who want to read it before they pass it on.

#include "share/link.h"

#include <string>

namespace halab::links {

/// The seed, the finding and each action with its time and its texts. Texts of the link are as they are.
std::string actionsOf(const Link& link);
/// Whether the run that was played, with this digest, is that of the link's maker.
std::string verdictOn(const Link& link, std::uint64_t digest);

} // namespace halab::links
