#include "deploy/upstream_releases.h"

#include "alertmanager/options.h"
#include "prometheus/flags/release_flags.h"
#include "settings/recommended_settings.h"

#include <algorithm>
#include <array>
#include <span>

namespace halab::deploy {

const UpstreamBundle bundles::stackChart{"kube-prometheus-stack", "88.5.3", {3, 14, 0}, {0, 34, 0}};
const UpstreamBundle bundles::prometheusOperator{"prometheus-operator", "0.93", {3, 13, 1}, {0, 33, 1}};
const UpstreamBundle bundles::debian12{"Debian", "12", {2, 42, 0}, {0, 25, 0}};
const UpstreamBundle bundles::debian13{"Debian", "13", {2, 53, 0}, {0, 28, 0}};
const std::string_view busyboxTag = "1.37";

namespace {

struct ReleaseAnnouncement {
    Version version;
    AnnouncedChange change;
    std::string_view name;
};

struct ReleaseHistory {
    std::span<const Version> lastPatches; ///< One for each minor release, oldest first. Source: the projects' tags.
    std::span<const ReleaseAnnouncement> announcements;
    Version newestWithNotes; ///< The newest release whose notes were read in full.
    RecommendedRelease recommended; ///< It and all later minor releases may get further patches.
};

constexpr auto prometheusPatches = std::to_array<Version>({{2, 27, 1}, {2, 28, 1}, {2, 29, 2}, {2, 30, 4}, {2, 31, 2},
    {2, 32, 1}, {2, 33, 5}, {2, 34, 0}, {2, 35, 0}, {2, 36, 2}, {2, 37, 9}, {2, 38, 0}, {2, 39, 2}, {2, 40, 7},
    {2, 41, 0}, {2, 42, 0}, {2, 43, 1}, {2, 44, 0}, {2, 45, 6}, {2, 46, 0}, {2, 47, 2}, {2, 48, 1}, {2, 49, 1},
    {2, 50, 1}, {2, 51, 2}, {2, 52, 0}, {2, 53, 5}, {2, 54, 1}, {2, 55, 1}, {3, 0, 1}, {3, 1, 0}, {3, 2, 1}, {3, 3, 1},
    {3, 4, 2}, {3, 5, 5}, {3, 6, 0}, {3, 7, 3}, {3, 8, 1}, {3, 9, 1}, {3, 10, 0}, {3, 11, 3}, {3, 12, 0}, {3, 13, 5},
    {3, 14, 0}, {3, 15, 1}, {3, 16, 0}, {3, 17, 0}});

constexpr auto prometheusAnnouncements = std::to_array<ReleaseAnnouncement>({
    {{3, 16, 0}, AnnouncedChange::NewKey, "convert_nhcb_to_classic"},
    {{3, 16, 0}, AnnouncedChange::NewKey, "query_max_duration"},
    {{3, 16, 0}, AnnouncedChange::NewKey, "query_max_samples_read"},
    {{3, 16, 0}, AnnouncedChange::NewKey, "query_max_series"},
});

constexpr auto alertmanagerPatches = std::to_array<Version>({{0, 25, 1}, {0, 26, 0}, {0, 27, 0}, {0, 28, 1}, {0, 29, 0},
    {0, 30, 1}, {0, 31, 1}, {0, 32, 3}, {0, 33, 1}, {0, 34, 2}, {0, 35, 1}});

constexpr auto alertmanagerAnnouncements = std::to_array<ReleaseAnnouncement>({
    {{0, 34, 2}, AnnouncedChange::NewFlag, "web.cors.origin"},
    {{0, 35, 0}, AnnouncedChange::NewFlag, "auto-gomemlimit"},
    {{0, 35, 0}, AnnouncedChange::NewFlag, "auto-gomemlimit.refresh-interval"},
    {{0, 35, 0}, AnnouncedChange::RemovedFeature, "auto-gomemlimit"},
    {{0, 35, 0}, AnnouncedChange::NewKey, "message_text"}, // Rocket.Chat
    {{0, 35, 0}, AnnouncedChange::NewKey, "metadata"}, // incident.io
    {{0, 35, 0}, AnnouncedChange::NewKey, "post_updates_to_thread"}, // Slack
    {{0, 35, 0}, AnnouncedChange::NewKey, "timeout"}, // Telegram
});

/// Returns the entry of `lastPatches` for the release `number`, as in base/release_flag.h. There must be one.
consteval Version lastPatchAmong(std::span<const Version> lastPatches, int number)
{
    return *std::ranges::find(lastPatches, number, [](const Version& last) { return last.major * 100 + last.minor; });
}

ReleaseHistory releaseHistoryOf(ServerKind kind)
{
    if (kind == ServerKind::Prometheus)
        return {.lastPatches = prometheusPatches,
            .announcements = prometheusAnnouncements,
            .newestWithNotes = {3, 15, 1},
            .recommended = {lastPatchAmong(prometheusPatches, recommended::prometheusRelease),
                "the release with long-term support"}};
    return {.lastPatches = alertmanagerPatches,
        .announcements = alertmanagerAnnouncements,
        .newestWithNotes = {0, 35, 1},
        .recommended = {lastPatchAmong(alertmanagerPatches, recommended::alertmanagerRelease),
            "the last patch of the newest release that HA Lab simulates"}};
}

} // namespace

RecommendedRelease recommendedRelease(ServerKind kind) { return releaseHistoryOf(kind).recommended; }

Version newestPublishedVersion(ServerKind kind) { return releaseHistoryOf(kind).lastPatches.back(); }

std::optional<Version> lastPatchOf(ServerKind kind, const Version& version)
{
    for (const Version& last : releaseHistoryOf(kind).lastPatches)
        if (last.major == version.major && last.minor == version.minor)
            return last;
    return std::nullopt;
}

Tristate isPublished(ServerKind kind, const Version& version)
{
    if (const auto last = lastPatchOf(kind, version); last && version <= *last)
        return Tristate::Yes;
    const ReleaseHistory history = releaseHistoryOf(kind);
    return version > history.recommended.version || version < history.lastPatches.front() ? Tristate::Unknown
                                                                                          : Tristate::No;
}

ReleaseKnowledge knowledgeOf(ServerKind kind, const Version& version)
{
    const ReleaseHistory history = releaseHistoryOf(kind);
    if (version > history.recommended.version &&
        (version > history.newestWithNotes || isPublished(kind, version) != Tristate::Yes))
        return ReleaseKnowledge::None;
    const int emulated =
        kind == ServerKind::Prometheus ? prometheus::newestRelease().number : alertmanager::newestRelease().minor;
    return version < Version{.major = emulated / 100, .minor = emulated % 100 + 1} ? ReleaseKnowledge::Complete
                                                                                   : ReleaseKnowledge::ReleaseNotes;
}

std::optional<Version> findAnnouncement(ServerKind kind, AnnouncedChange change, std::string_view name)
{
    for (const ReleaseAnnouncement& announcement : releaseHistoryOf(kind).announcements)
        if (announcement.change == change && announcement.name == name)
            return announcement.version;
    return std::nullopt;
}

std::optional<ReleaseFlag> findReleaseFlag(ServerKind kind, std::string_view name)
{
    name.remove_prefix(name.starts_with("no-") ? 3 : 0);
    if (const auto since = findAnnouncement(kind, AnnouncedChange::NewFlag, name))
        return ReleaseFlag{.name = name, .since = since->major * 100 + since->minor};
    return kind == ServerKind::Prometheus ? prometheus::releaseFlag(name) : alertmanager::releaseFlag(name);
}

std::string formatImageTag(const Version& version)
{
    return "v" + std::to_string(version.major) + "." + std::to_string(version.minor) + "." +
        std::to_string(version.patch);
}

} // namespace halab::deploy
