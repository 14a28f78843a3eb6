#pragma once

// What the originals' releases refuse: flags and keys of a configuration. Only what is certain is told. The flags are
// those of the real programs' --help, of their sources, and of the changes that they list.

#include "deploy/deployment.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::deploy::lint {

/// Nobody has named it, and a reader took a likely one.
bool isReleaseAssumed(const Server& server);
/// Which release runs there. "latest" is newer than all that are known here; nothing for images of one's own.
std::optional<Version> releaseOf(const Server& server);
/// "Prometheus 3.5.0", "Alertmanager"
std::string releaseName(const Server& server);

/// Why a release does not start with a flag, in a sentence; empty if it takes it, or may take it.
std::string refusalOf(const Server& server, const Flag& flag);

/// Prometheus 1 and Alertmanager before 0.15, which have other flags and files.
bool isAncient(const Server& server);

/// A key that our loaders refuse, and the server's own build may know.
bool mayBeKnownKey(const Server& server, std::string_view key);
/// A key that no later release will know either. `isAtTop`: of the file.
bool isNeverKey(Kind kind, std::string_view key, bool isAtTop);

struct LaterKey {
    Text key;
    std::string since; ///< "0.26"
};

/// Kinds of receivers that came after the server's very release.
std::vector<LaterKey> laterReceivers(const Server& server, const Document& configuration);

} // namespace halab::deploy::lint
