#pragma once

// What HA Lab knows about the published releases of Prometheus, Alertmanager, their operator and their chart. The
// readers, the linter and the exports ask here. How a node emulates a release is in each server's traits.h.

#include "base/release_flag.h"
#include "deploy/deployment.h"

#include <optional>
#include <string>
#include <string_view>

namespace halab::deploy {

/// A distribution of both servers, and the releases that it runs by default.
struct UpstreamBundle {
    std::string_view name, version;
    Version prometheus, alertmanager;

    const Version& releaseOf(ServerKind kind) const
    {
        return kind == ServerKind::Prometheus ? prometheus : alertmanager;
    }
    std::string title() const { return std::string(name) + " " + std::string(version); }
};

namespace bundles {
extern const UpstreamBundle stackChart, prometheusOperator, debian12, debian13;
} // namespace bundles

/// The tag of the image that stands in for a lab's receiver.
extern const std::string_view busyboxTag;

/// The last patch of the release in settings/recommended_settings.h. An export takes it if its input names none.
struct RecommendedRelease {
    Version version;
    std::string_view reason; ///< Continues the sentence "It is".
};
RecommendedRelease recommendedRelease(ServerKind kind);

Version newestPublishedVersion(ServerKind kind);

/// Returns the last known patch release of the minor release of `version`, or std::nullopt if that is not listed.
std::optional<Version> lastPatchOf(ServerKind kind, const Version& version);

/// Returns Unknown for a release that may have appeared since the list was written, or that is older than the list.
Tristate isPublished(ServerKind kind, const Version& version);

/// How much HA Lab knows about the settings that a release accepts.
enum class ReleaseKnowledge {
    Complete, ///< It is not newer than the emulated releases.
    ReleaseNotes, ///< Its notes were read. They name changed values, but not every new flag or key.
    None, ///< It may accept anything.
};
ReleaseKnowledge knowledgeOf(ServerKind kind, const Version& version);

/// A change that release notes name, and that the nodes do not emulate.
enum class AnnouncedChange { NewFlag, NewKey, RemovedFeature };

/// Returns the release that made this change to the flag, key or feature `name`, or std::nullopt.
std::optional<Version> findAnnouncement(ServerKind kind, AnnouncedChange change, std::string_view name);

/// Returns which releases have the flag, whether it is emulated or only announced. `name` may start with "no-".
std::optional<ReleaseFlag> findReleaseFlag(ServerKind kind, std::string_view name);

/// Returns a tag such as "v3.5.1".
std::string formatImageTag(const Version& version);

} // namespace halab::deploy
