#include "alertmanager/traits.h"

#include "base/ordinary_forms.h"
#include "base/release_flag.h"

#include <algorithm>
#include <array>
#include <ranges>

namespace halab::alertmanager {

namespace {

constexpr Traits release25{
    .name = "0.25",
    .version = "0.25.0",
    .minor = 25,
    .isVerified = true,
    .isFutureRelease = false,
    .supportsUtf8 = false,
    .emptyGroupByResets = false,
    .hasRouteLabels = false,
    .deletesEmptyGroupsAtOnce = false,
    .onlyFirstAlertSkipsGroupWait = false,
    .measuresRepeatAtTick = false,
    .hasNotificationReason = false,
    .keepsErrorOnTimeout = false,
    .countsTimeoutAsAttempt = true,
    .inhibitsByOneSource = false,
    .servesApiV1 = true,
    .reportsMutedBy = false,
    .usesInvalidSilencePrefix = false,
    .hasMatcherSets = false,
    .hasSilenceAnnotations = false,
    .hasReceiverLabels = false,
    .returns404ForUnknownSilence = false,
    .joinsErrorsByLine = false,
    .hasStrictPreflight = false,
    .allowsCachingNotFound = false,
    .acceptsDateOnly = false,
    .usesJsonV2 = false,
    .forbidsCaching = false,
    .acceptsNewerIntegrations = true,
    .listsHoldPointers = true,
    .splitsPackages = false,
    .printsTlsNames = false,
    .printsNullSecrets = false,
    .checksEqualInRule = false,
    .forwardsCredentialsOnRedirect = true,
    .usesNewTlsErrors = false,
    .redactsWebhooks = false,
    .checksSlackResponseBody = false,
    .trimsOpsgenieKeys = false,
    .printsLabelsAsPairs = false,
    .truncatesDiscordTexts = false,
    .readsWechatErrcode = false,
    .failsOnTelegramTemplateError = false,
    .rendersWebexRoom = false,
    .usesAwsSdkV2 = false,
    .rendersWebhookUrl = false,
    .ignoresSlackTemplateErrors = false,
    .replacesLongTelegramHtml = false,
    .usesHttpsEmailSchema = false,
    .forgetsLeftMembers = false,
    .readsConfigFirst = false,
    .warnsOfShortRepeats = false,
    .hasReasonMetrics = false,
    .hasApiResponseMetrics = false,
    .logsAlertCounts = false,
    .hasAuthAndRateLimitReasons = false,
    .usesNewShutdownSequence = false,
    .logsAsSlog = false,
};

constexpr Traits makeRelease28()
{
    auto traits = release25;
    traits.name = "0.28";
    traits.version = "0.28.1";
    traits.minor = 28;
    traits.supportsUtf8 = true;
    traits.keepsErrorOnTimeout = true;
    traits.servesApiV1 = false;
    traits.reportsMutedBy = true;
    traits.usesInvalidSilencePrefix = true;
    traits.returns404ForUnknownSilence = true;
    traits.acceptsDateOnly = true;
    traits.forbidsCaching = true;
    traits.acceptsNewerIntegrations = false;
    traits.listsHoldPointers = false;
    traits.printsTlsNames = true;
    traits.printsNullSecrets = true;
    traits.checksEqualInRule = true;
    traits.usesNewTlsErrors = true;
    traits.redactsWebhooks = true;
    traits.checksSlackResponseBody = true;
    traits.trimsOpsgenieKeys = true;
    traits.printsLabelsAsPairs = true;
    traits.truncatesDiscordTexts = true;
    traits.readsWechatErrcode = true;
    traits.failsOnTelegramTemplateError = true;
    traits.rendersWebexRoom = true;
    traits.usesHttpsEmailSchema = true;
    traits.forgetsLeftMembers = true;
    traits.warnsOfShortRepeats = true;
    traits.hasReasonMetrics = true;
    traits.logsAsSlog = true;
    return traits;
}

constexpr Traits makeRelease33()
{
    auto traits = makeRelease28();
    traits.name = "0.33";
    traits.version = "0.33.1";
    traits.minor = 33;
    traits.emptyGroupByResets = true;
    traits.deletesEmptyGroupsAtOnce = true;
    traits.onlyFirstAlertSkipsGroupWait = true;
    traits.measuresRepeatAtTick = true;
    traits.hasNotificationReason = true;
    traits.countsTimeoutAsAttempt = false;
    traits.inhibitsByOneSource = true;
    traits.hasMatcherSets = true;
    traits.hasSilenceAnnotations = true;
    traits.hasReceiverLabels = true;
    traits.joinsErrorsByLine = true;
    traits.usesJsonV2 = true;
    traits.hasStrictPreflight = true;
    traits.allowsCachingNotFound = true;
    traits.splitsPackages = true;
    traits.forwardsCredentialsOnRedirect = false;
    traits.usesAwsSdkV2 = true;
    traits.rendersWebhookUrl = true;
    traits.ignoresSlackTemplateErrors = true;
    traits.replacesLongTelegramHtml = true;
    traits.readsConfigFirst = true;
    traits.hasApiResponseMetrics = true;
    traits.logsAlertCounts = true;
    return traits;
}

constexpr Traits makeRelease34()
{
    auto traits = makeRelease33();
    traits.name = "0.34";
    traits.version = "0.34.0";
    traits.minor = 34;
    traits.isVerified = false;
    traits.hasRouteLabels = true;
    traits.hasAuthAndRateLimitReasons = true;
    traits.usesNewShutdownSequence = true;
    return traits;
}

/// All emulated releases, oldest first. Append a new release, starting from a copy of its predecessor.
constexpr std::array allReleases{release25, makeRelease28(), makeRelease33(), makeRelease34()};

constexpr Traits futureRelease = [] {
    auto traits = allReleases.back();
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

bool isFutureReleaseNumber(int number) { return number > newestRelease().minor; }

bool isFutureReleaseName(std::string_view like) { return isFutureReleaseNumber(releaseNumber(like)); }

std::string likeFlagValue(int number)
{
    return isFutureReleaseNumber(number) ? releaseText(std::min(number, 9999))
                                         : std::string(closestRelease(number).name);
}

const Traits& closestRelease(int number)
{
    const auto* next =
        std::ranges::find_if(allReleases, [number](const Traits& release) { return release.isAtLeast(number); });
    return next == allReleases.end() ? futureRelease : *next;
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
        ", start with --like=" + likeFlagValue(std::max(since, newestVerifiedRelease().minor));
}

} // namespace halab::alertmanager
