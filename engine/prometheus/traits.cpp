#include "prometheus/traits.h"

#include "base/release_flag.h"

#include <algorithm>
#include <array>

namespace halab::prometheus {

namespace {

constexpr Traits v2_42{
    .name = "2.42",
    .version = "2.42.0+ds",
    .number = 242,
    .semantics = &promql::Semantics::v2_42,
    .isCompared = true,
    .isLater = false,
    .readsQuotedNames = false,
    .readsUtf8 = false,
    .writesFloatBounds = false,
    .asksContentType = false,
    .addsPorts = true,
    .countsRepeatedSeries = false,
    .prefersParamLabels = false,
    .countsFailedPages = false,
    .replacesOneLabel = false,
    .drainsAlerts = false,
    .alertsInRequest = 64,
    .countsDropsByBlock = false,
    .keepsKnownAlertmanagers = false,
    .countsFailedAlerts = false,
    .forgetsGoneAlertmanagers = false,
    .queuesByAlertmanager = false,
    .discoversAtOnce = false,
    .sortsSeries = true,
    .expandsExternalLabels = false,
    .hashesByLength = false,
    .namesWrongUnits = false,
    .passesOverOldKeys = true,
    .restoresTemplatedLabels = true,
    .holdsAgain = false,
    .readsRulesFirst = false,
    .forbidsBlindRemoteWrite = false,
    .blamesRangeQueries = false,
    .namesSignals = false,
    .retriesAsAsked = false,
    .explainsDuplicates = false,
    .quotesRefusals = false,
    .logsAsSlog = false,
};

constexpr Traits since253()
{
    auto traits = v2_42;
    traits.name = "2.53";
    traits.version = "2.53.3+ds1";
    traits.number = 253;
    traits.semantics = &promql::Semantics::v2_53;
    traits.readsQuotedNames = true;
    traits.countsRepeatedSeries = true;
    traits.namesWrongUnits = true;
    traits.passesOverOldKeys = false;
    traits.blamesRangeQueries = true;
    traits.sortsSeries = false;
    traits.restoresTemplatedLabels = false;
    traits.namesSignals = true;
    traits.retriesAsAsked = true;
    traits.explainsDuplicates = true;
    return traits;
}

constexpr Traits since305()
{
    auto traits = since253();
    traits.name = "3.5";
    traits.version = "3.5.3+ds1";
    traits.number = 305;
    traits.semantics = &promql::Semantics::v3_5;
    traits.readsUtf8 = true;
    traits.writesFloatBounds = true;
    traits.asksContentType = true;
    traits.addsPorts = false;
    traits.prefersParamLabels = true;
    traits.countsFailedPages = true;
    traits.replacesOneLabel = true;
    traits.drainsAlerts = true;
    traits.alertsInRequest = 256;
    traits.countsDropsByBlock = true;
    traits.keepsKnownAlertmanagers = true;
    traits.countsFailedAlerts = true;
    traits.forgetsGoneAlertmanagers = true;
    traits.expandsExternalLabels = true;
    traits.hashesByLength = true;
    traits.readsRulesFirst = true;
    traits.forbidsBlindRemoteWrite = true;
    traits.quotesRefusals = true;
    traits.logsAsSlog = true;
    return traits;
}

constexpr Traits since313()
{
    auto traits = since305();
    traits.name = "3.13";
    traits.version = "3.13.2";
    traits.number = 313;
    traits.semantics = &promql::Semantics::v3_13;
    traits.isCompared = false;
    traits.queuesByAlertmanager = true;
    traits.discoversAtOnce = true;
    traits.restoresTemplatedLabels = true;
    traits.holdsAgain = true;
    return traits;
}

/// Oldest first. To add a release, derive it from the last one and append it.
constexpr std::array allReleases{v2_42, since253(), since305(), since313()};

constexpr Traits laterRelease = [] {
    auto traits = allReleases.back();
    traits.number = 315; // the newest release whose additions we know of
    traits.semantics = &promql::Semantics::v3_14;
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

bool isLaterRelease(int number) { return number > newestRelease().number; }

bool namesLaterRelease(std::string_view like) { return isLaterRelease(releaseNumber(like)); }

std::string likeOf(int number)
{
    return isLaterRelease(number) ? releaseText(std::min(number, 9999)) : std::string(closestRelease(number).name);
}

const Traits& closestRelease(int number)
{
    if (isLaterRelease(number))
        return laterRelease;
    const auto* next = std::ranges::find_if(allReleases, [number](const Traits& one) { return one.knows(number); });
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
        ", start with --like=" + likeOf(std::max(since, newestComparedRelease().number));
}

} // namespace halab::prometheus
