#pragma once

// Determines which flags and configuration keys an upstream release rejects. Only certain rejections are reported. The
// flag data comes from the --help output, sources and changelogs of the real programs.

#include "deploy/deployment.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::lint {

/// Returns true if the files name no release, so that a likely one was assumed.
bool isReleaseAssumed(const deploy::DeployedServer& server);
/// Returns the release that the server runs, or std::nullopt for a custom image or an unknown release. "latest" yields
/// a version above all known ones.
std::optional<deploy::Version> releaseOf(const deploy::DeployedServer& server);
/// Returns the numbered release of the server if HA Lab does not know it completely. "latest" has no number.
std::optional<deploy::Version> findNewerRelease(const deploy::DeployedServer& server);

/// Returns true if the server has a numbered release whose notes HA Lab does not know, so that it may accept anything.
bool runsUnknownRelease(const deploy::DeployedServer& server);

/// Returns true if HA Lab does not know the flag or its value, and the server's release is so new that it may.
bool isFlagUnchecked(const deploy::DeployedServer& server, const deploy::ServerFlag& flag);

/// Returns a name such as "Prometheus 3.5", without the version if it is unknown.
std::string releaseName(const deploy::DeployedServer& server);

/// Returns a sentence that explains why the server's release rejects `flag`. Returns an empty string unless the
/// rejection is certain.
std::string flagRejectionReason(const deploy::DeployedServer& server, const deploy::ServerFlag& flag);

/// Returns true for Prometheus 1 and for Alertmanager before 0.15, which have different flags and file formats.
bool isLegacyRelease(const deploy::DeployedServer& server);

/// Returns true if the real server's binary may support the configuration key, although HA Lab's parsers reject it. An
/// example is `sigv4`, which distribution builds of Prometheus omit.
bool mayBeSupportedByBuild(const deploy::DeployedServer& server, std::string_view key);
/// Returns true if the configuration key `key` has been removed, or is wrongly placed at the top level. No future
/// release will accept such a key.
bool isInvalidInFutureReleases(deploy::ServerKind kind, std::string_view key, bool isTopLevel);

/// A configuration key that is newer than the server's release.
struct UnsupportedKey {
    deploy::SourceValue key;
    std::string addedInRelease; ///< The release that introduced the key, such as "0.26".
};

/// Returns the integration keys in `configuration` that the server's exact Alertmanager release does not support yet.
std::vector<UnsupportedKey> findUnsupportedIntegrations(
    const deploy::DeployedServer& server, const deploy::SourceDocument& configuration);

} // namespace halab::lint
