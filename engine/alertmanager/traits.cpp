#include "alertmanager/traits.h"

#include "base/release_flag.h"

#include <algorithm>
#include <array>

namespace halab::alertmanager {

namespace {

constexpr Traits v0_25{
    .name = "0.25",
    .version = "0.25.0",
    .minor = 25,
    .isCompared = true,
    .isLater = false,
    .readsUtf8 = false,
    .emptyGroupByResets = false,
    .hasRouteLabels = false,
    .emptyGroupsEnd = false,
    .onlyFounderHurries = false,
    .repeatsByTick = false,
    .tellsReason = false,
    .keepsLastAnswer = false,
    .countsLastLook = true,
    .inhibitsByOneSource = false,
    .servesApiV1 = true,
    .tellsMutedBy = false,
    .saysInvalidSilence = false,
    .hasMatcherSets = false,
    .hasSilenceAnnotations = false,
    .hasReceiverLabels = false,
    .missesSilencesWith404 = false,
    .joinsErrorsByLine = false,
    .takesPreflightsLiterally = false,
    .letsCacheMissing = false,
    .takesDates = false,
    .readsJsonV2 = false,
    .forbidsCaching = false,
    .readsLaterReceivers = true,
    .listsHoldPointers = true,
    .splitsPackages = false,
    .printsTlsNames = false,
    .printsNullSecrets = false,
    .checksEqualInRule = false,
    .trustsRedirects = true,
    .saysLaterTls = false,
    .redactsWebhooks = false,
    .readsSlackAnswers = false,
    .trimsOpsgenieKeys = false,
    .showsPairs = false,
    .cutsDiscordTexts = false,
    .knowsWechatErrors = false,
    .refusesBadTelegrams = false,
    .rendersWebexRoom = false,
    .usesAwsSdkV2 = false,
    .rendersWebhookUrl = false,
    .sendsHalfSlackMessages = false,
    .explainsLongTelegrams = false,
    .mailsNameHttps = false,
    .forgetsLeftMembers = false,
    .readsConfigFirst = false,
    .warnsOfShortRepeats = false,
    .countsReasons = false,
    .countsRequests = false,
    .countsLoggedAlerts = false,
    .namesRefusals = false,
    .endsAsApp = false,
    .logsAsSlog = false,
};

constexpr Traits since28()
{
    auto traits = v0_25;
    traits.name = "0.28";
    traits.version = "0.28.1";
    traits.minor = 28;
    traits.readsUtf8 = true;
    traits.keepsLastAnswer = true;
    traits.servesApiV1 = false;
    traits.tellsMutedBy = true;
    traits.saysInvalidSilence = true;
    traits.missesSilencesWith404 = true;
    traits.takesDates = true;
    traits.forbidsCaching = true;
    traits.readsLaterReceivers = false;
    traits.listsHoldPointers = false;
    traits.printsTlsNames = true;
    traits.printsNullSecrets = true;
    traits.checksEqualInRule = true;
    traits.saysLaterTls = true;
    traits.redactsWebhooks = true;
    traits.readsSlackAnswers = true;
    traits.trimsOpsgenieKeys = true;
    traits.showsPairs = true;
    traits.cutsDiscordTexts = true;
    traits.knowsWechatErrors = true;
    traits.refusesBadTelegrams = true;
    traits.rendersWebexRoom = true;
    traits.mailsNameHttps = true;
    traits.forgetsLeftMembers = true;
    traits.warnsOfShortRepeats = true;
    traits.countsReasons = true;
    traits.logsAsSlog = true;
    return traits;
}

constexpr Traits since33()
{
    auto traits = since28();
    traits.name = "0.33";
    traits.version = "0.33.1";
    traits.minor = 33;
    traits.emptyGroupByResets = true;
    traits.emptyGroupsEnd = true;
    traits.onlyFounderHurries = true;
    traits.repeatsByTick = true;
    traits.tellsReason = true;
    traits.countsLastLook = false;
    traits.inhibitsByOneSource = true;
    traits.hasMatcherSets = true;
    traits.hasSilenceAnnotations = true;
    traits.hasReceiverLabels = true;
    traits.joinsErrorsByLine = true;
    traits.readsJsonV2 = true;
    traits.takesPreflightsLiterally = true;
    traits.letsCacheMissing = true;
    traits.splitsPackages = true;
    traits.trustsRedirects = false;
    traits.usesAwsSdkV2 = true;
    traits.rendersWebhookUrl = true;
    traits.sendsHalfSlackMessages = true;
    traits.explainsLongTelegrams = true;
    traits.readsConfigFirst = true;
    traits.countsRequests = true;
    traits.countsLoggedAlerts = true;
    return traits;
}

constexpr Traits since34()
{
    auto traits = since33();
    traits.name = "0.34";
    traits.version = "0.34.0";
    traits.minor = 34;
    traits.isCompared = false;
    traits.hasRouteLabels = true;
    traits.namesRefusals = true;
    traits.endsAsApp = true;
    return traits;
}

/// All emulated releases, oldest first. Append a new release, starting from a copy of its predecessor.
constexpr std::array allReleases{v0_25, since28(), since33(), since34()};

constexpr Traits laterRelease = [] {
    auto traits = allReleases.back();
    traits.isLater = true;
    return traits;
}();

} // namespace

std::span<const Traits> releases() { return allReleases; }

const Traits& newestRelease() { return allReleases.back(); }

const Traits& usualRelease() { return allReleases.front(); }

const Traits* releaseNamed(std::string_view name)
{
    const auto* found = std::ranges::find(allReleases, name, &Traits::name);
    return found == allReleases.end() ? nullptr : found;
}

const Traits& releaseFor(std::string_view like)
{
    if (const Traits* named = releaseNamed(like))
        return *named;
    return namesLaterRelease(like) ? laterRelease : usualRelease();
}

const Traits& newestComparedRelease()
{
    return *std::find_if(allReleases.rbegin(), allReleases.rend(), [](const Traits& one) { return one.isCompared; });
}

bool isLaterRelease(int number) { return number > newestRelease().minor; }

bool namesLaterRelease(std::string_view like) { return isLaterRelease(releaseNumber(like)); }

std::string likeOf(int number)
{
    return isLaterRelease(number) ? releaseText(std::min(number, 9999)) : std::string(closestRelease(number).name);
}

const Traits& closestRelease(int number)
{
    const auto* next = std::ranges::find_if(allReleases, [number](const Traits& one) { return one.knows(number); });
    return next == allReleases.end() ? laterRelease : *next;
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
        ", start with --like=" + likeOf(std::max(since, newestComparedRelease().minor));
}

} // namespace halab::alertmanager
