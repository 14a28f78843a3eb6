#include "prometheus/traits.h"

#include "base/ordinary_forms.h"
#include "base/release_flag.h"

#include <algorithm>
#include <array>
#include <ranges>

namespace halab::prometheus {

namespace {

constexpr Traits v2_42{
    .name = "2.42",
    .version = "2.42.0+ds",
    .number = 242,
    .semantics = &promql::Semantics::v2_42,
    .isVerified = true,
    .isFutureRelease = false,
    .readsQuotedNames = false,
    .allowsUtf8Names = false,
    .writesFloatBounds = false,
    .requiresContentType = false,
    .addsDefaultPort = true,
    .countsDuplicateSeries = false,
    .prefersParamLabels = false,
    .resetsDuplicatesAfterFailure = false,
    .replacesFirstDuplicateLabel = false,
    .drainsAlerts = false,
    .alertsPerRequestMax = 64,
    .countsDropsByBlock = false,
    .keepsKnownAlertmanagers = false,
    .countsFailedAlerts = false,
    .removesStaleNotifierMetrics = false,
    .queuesByAlertmanager = false,
    .forwardsDiscoveryEarly = false,
    .sortsSeries = true,
    .expandsExternalLabels = false,
    .hashesWithLengthPrefix = false,
    .reportsUnknownDurationUnit = false,
    .skipsLegacyKeys = true,
    .restoresTemplatedLabels = true,
    .revertsFiringToPending = false,
    .validatesRulesBeforeListening = false,
    .validatesRemoteWriteHeaders = false,
    .namesInvalidRangeParameter = false,
    .logsSignalName = false,
    .alwaysHonorsRetryAfter = false,
    .reportsDuplicateValues = false,
    .reportsFullErrorBody = false,
    .logsAsSlog = false,
};

constexpr Traits makeRelease253()
{
    auto traits = v2_42;
    traits.name = "2.53";
    traits.version = "2.53.3+ds1";
    traits.number = 253;
    traits.semantics = &promql::Semantics::v2_53;
    traits.readsQuotedNames = true;
    traits.countsDuplicateSeries = true;
    traits.reportsUnknownDurationUnit = true;
    traits.skipsLegacyKeys = false;
    traits.namesInvalidRangeParameter = true;
    traits.sortsSeries = false;
    traits.restoresTemplatedLabels = false;
    traits.logsSignalName = true;
    traits.alwaysHonorsRetryAfter = true;
    traits.reportsDuplicateValues = true;
    return traits;
}

constexpr Traits makeRelease305()
{
    auto traits = makeRelease253();
    traits.name = "3.5";
    traits.version = "3.5.3+ds1";
    traits.number = 305;
    traits.semantics = &promql::Semantics::v3_5;
    traits.allowsUtf8Names = true;
    traits.writesFloatBounds = true;
    traits.requiresContentType = true;
    traits.addsDefaultPort = false;
    traits.prefersParamLabels = true;
    traits.resetsDuplicatesAfterFailure = true;
    traits.replacesFirstDuplicateLabel = true;
    traits.drainsAlerts = true;
    traits.alertsPerRequestMax = 256;
    traits.countsDropsByBlock = true;
    traits.keepsKnownAlertmanagers = true;
    traits.countsFailedAlerts = true;
    traits.removesStaleNotifierMetrics = true;
    traits.expandsExternalLabels = true;
    traits.hashesWithLengthPrefix = true;
    traits.validatesRulesBeforeListening = true;
    traits.validatesRemoteWriteHeaders = true;
    traits.reportsFullErrorBody = true;
    traits.logsAsSlog = true;
    return traits;
}

constexpr Traits makeRelease313()
{
    auto traits = makeRelease305();
    traits.name = "3.13";
    traits.version = "3.13.2";
    traits.number = 313;
    traits.semantics = &promql::Semantics::v3_13;
    traits.isVerified = false;
    traits.queuesByAlertmanager = true;
    traits.forwardsDiscoveryEarly = true;
    traits.restoresTemplatedLabels = true;
    traits.revertsFiringToPending = true;
    return traits;
}

/// The emulated Prometheus releases, oldest first. To add a release, derive its traits from the last entry and append
/// it.
constexpr std::array allReleases{v2_42, makeRelease253(), makeRelease305(), makeRelease313()};

constexpr Traits futureRelease = [] {
    auto traits = allReleases.back();
    traits.number = 315; // the newest release whose additions we know of
    traits.semantics = &promql::Semantics::v3_14;
    traits.isFutureRelease = true;
    return traits;
}();

} // namespace

std::span<const Traits> releases() { return allReleases; }

const Traits& newestRelease() { return allReleases.back(); }

const Traits& defaultRelease() { return allReleases.front(); }

const Traits* findRelease(std::string_view name)
{
    const auto* found = std::ranges::find(allReleases, name, &Traits::name);
    return found == allReleases.end() ? nullptr : found;
}

const Traits& releaseFor(std::string_view like)
{
    if (const Traits* named = findRelease(like))
        return *named;
    if (const std::string release = withoutPatchLevel(like); release != like)
        return releaseFor(release);
    return isFutureReleaseName(like) ? futureRelease : defaultRelease();
}

const Traits& newestVerifiedRelease()
{
    return *std::ranges::find_if(
        std::views::reverse(allReleases), [](const Traits& release) { return release.isVerified; });
}

bool isFutureReleaseNumber(int number) { return number > newestRelease().number; }

bool isFutureReleaseName(std::string_view like) { return isFutureReleaseNumber(releaseNumber(like)); }

std::string likeFlagValue(int number)
{
    return isFutureReleaseNumber(number) ? releaseText(std::min(number, 9999))
                                         : std::string(closestRelease(number).name);
}

const Traits& closestRelease(int number)
{
    if (isFutureReleaseNumber(number))
        return futureRelease;
    const auto* next =
        std::ranges::find_if(allReleases, [number](const Traits& release) { return release.isAtLeast(number); });
    // 2.55 still scrapes and evaluates as 2.x does.
    return next != allReleases.begin() && next->number / 100 > number / 100 ? *std::prev(next) : *next;
}

std::vector<std::string> releaseNames()
{
    std::vector<std::string> out;
    out.reserve(allReleases.size());
    for (const Traits& release : allReleases)
        out.emplace_back(release.name);
    return out;
}

std::string knownSinceText(int since)
{
    return "it is known since " + releaseText(since) +
        ", start with --like=" + likeFlagValue(std::max(since, newestVerifiedRelease().number));
}

} // namespace halab::prometheus
