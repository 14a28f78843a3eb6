#pragma once

// Describes the content of a share link in readable text, so that users can review it before sharing it.

#include "share/link.h"
#include "share/link_player.h"

#include <string>

namespace halab::share {

/// Returns a readable description of a share link: its lab and seed, its drill finding if any, and each recorded action
/// with its time and arguments. Texts taken from the link are not sanitized.
std::string describeLink(const ShareLink& link);

struct LinkVerdict {
    /// True if the link has opened what its creator meant: the same step, or for the other kinds the same run.
    bool isAsShared = false;
    std::string message;
};
LinkVerdict judgeReplay(const ShareLink& link, const LinkReplayResult& replay);

} // namespace halab::share
