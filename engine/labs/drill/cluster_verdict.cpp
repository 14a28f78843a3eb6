#include "drill/cluster_verdict.h"

#include "base/i18n.h"
#include "base/text.h"
#include "drill/texts.h"

#include <algorithm>
#include <array>
#include <map>
#include <tuple>

namespace halab::drill {

namespace {

// Each table is indexed by its enum.

constexpr auto partTerms = std::to_array<KeywordEntry>({
    {"nothing", I18n::trNoop("Nothing at all")},
    {"prometheus", I18n::trNoop("A Prometheus")},
    {"alertmanager", I18n::trNoop("An Alertmanager")},
    {"balancer", I18n::trNoop("A load balancer")},
    {"machine", I18n::trNoop("A machine")},
    {"zone", I18n::trNoop("A zone")},
    {"gossip-link", I18n::trNoop("The link between them")},
    {"other-link", I18n::trNoop("Another link")},
    {"receiver", I18n::trNoop("A receiver")},
    {"two-parts", I18n::trNoop("Two parts at once")},
    {"everything", I18n::trNoop("Everything")},
});

constexpr auto effectTerms = std::to_array<KeywordEntry>({
    {"not-judged", I18n::trNoop("not judged")},
    {"one-page", I18n::trNoop("one page")},
    {"heartbeat-stops", I18n::trNoop("the heartbeat stops")},
    {"intended-duplicate", I18n::trNoop("two pages, as intended")},
    {"no-further-harm", I18n::trNoop("no further harm")},
    {"unnoticed", I18n::trNoop("nobody notices")},
    {"silence-ignored", I18n::trNoop("a silenced page")},
    {"false-resolved", I18n::trNoop("a false “resolved”")},
    {"duplicate", I18n::trNoop("two pages")},
    {"late-page", I18n::trNoop("a late page")},
    {"some-missing", I18n::trNoop("some pages missing")},
    {"no-page", I18n::trNoop("no page")},
});

/// The effect of breaking each promise.
constexpr std::array<FailureEffect, promises.size()> brokenEffects{FailureEffect::NoPage, FailureEffect::LatePage,
    FailureEffect::Duplicate, FailureEffect::FalseResolved, FailureEffect::SilenceIgnored, FailureEffect::Unnoticed};

bool isListedOnlyIfBroken(FailedPart part)
{
    return part == FailedPart::Nothing || part == FailedPart::OtherLink || part == FailedPart::Receiver;
}

VerdictRow judgeCell(const DrillReport& report, FailedPart part, DrillPromise promise, const DrillCell& cell)
{
    using enum DrillCell::Verdict;
    VerdictRow out{.part = part};
    const DrillCell::Verdict verdict = cell.doubtedVerdict.value_or(cell.verdict);
    if (verdict == Unavoidable && promise == DrillPromise::Once && part == FailedPart::GossipLink)
        out.effect = FailureEffect::IntendedDuplicate;
    else if (verdict == Kept)
        out.effect = FailureEffect::OnePage;
    else if (cell.verdict == Broken || verdict == Unavoidable)
        out.effect = brokenEffects.at(indexOf(promise));
    const DrillFinding* finding = cell.findingIndex ? &report.findings.at(*cell.findingIndex) : nullptr;
    out.isUnavoidable = verdict == Unavoidable && (finding == nullptr || !finding->isWeakSpot());
    if (out.effect == FailureEffect::NoPage && !cell.losesAllAlerts)
        out.effect = FailureEffect::SomePagesMissing;
    if (cell.doubtedVerdict || out.effect == FailureEffect::NotJudged)
        return out;
    const bool isOpen = cell.verdict == Broken && (finding == nullptr || finding->isOpen());
    out.tone = isOpen                          ? VerdictTone::Error
        : out.effect == FailureEffect::OnePage ? VerdictTone::Good
                                               : VerdictTone::Warning;
    return out;
}

/// Orders the rows of one part from best to worst: good, in doubt, with unavoidable harm, not judged, and with harm
/// that the user can act on. A lost page counts as the last, even if it is unavoidable.
auto rankOfRow(const VerdictRow& row)
{
    const FailureEffect effect = row.effect == FailureEffect::IntendedDuplicate ? FailureEffect::Duplicate : row.effect;
    return std::tuple(row.isHarmful(), row.effect == FailureEffect::NotJudged, effect, !row.isUnavoidable,
        row.tone == VerdictTone::Unknown);
}

VerdictRow worseRow(const VerdictRow& a, const VerdictRow& b)
{
    VerdictRow out = rankOfRow(b) > rankOfRow(a) ? b : a;
    if (a.tone == VerdictTone::Error || b.tone == VerdictTone::Error)
        out.tone = VerdictTone::Error;
    out.noticedAfter = std::max(a.noticedAfter, b.noticedAfter);
    return out;
}

VerdictRow judgeHeartbeat(const DrillReport& report, bool hasHeartbeat)
{
    const bool isInDoubt = std::ranges::any_of(report.doubts,
        [](const DrillDoubt& doubt) { return std::ranges::contains(doubt.promises, DrillPromise::Noticed); });
    const VerdictTone tone = hasHeartbeat ? VerdictTone::Good : VerdictTone::Warning;
    return {.part = FailedPart::Everything,
        .effect = hasHeartbeat ? FailureEffect::HeartbeatStops : FailureEffect::Unnoticed,
        .tone = isInDoubt ? VerdictTone::Unknown : tone};
}

VerdictRow judgeFailure(const DrillReport& report, const DrillRow& failure)
{
    const auto judge = [&](DrillPromise promise) {
        return judgeCell(report, failure.part, promise, failure.cells.at(indexOf(promise)));
    };
    VerdictRow out = judge(DrillPromise::Notified);
    if (out.isUnavoidable && isListedOnlyIfBroken(failure.part))
        out = {.part = failure.part};
    for (const DrillPromise promise : promises) {
        const VerdictRow next = judge(promise);
        const bool isWithheld = failure.cells.at(indexOf(promise)).doubtedVerdict == DrillCell::Verdict::Broken;
        if (next.isUnavoidable && isListedOnlyIfBroken(failure.part))
            continue;
        // "One page" is a statement about two promises. The others count only if they are broken.
        if (next.tone > VerdictTone::Good ||
            (promise == DrillPromise::Once && (isWithheld || next.effect != FailureEffect::NotJudged)))
            out = worseRow(out, next);
    }
    if (const DrillCell& noticed = failure.cells.at(indexOf(DrillPromise::Noticed));
        noticed.verdict == DrillCell::Verdict::Kept)
        out.noticedAfter = noticed.delay;
    return out;
}

} // namespace

const VerdictRow* ClusterVerdict::row(FailedPart part) const
{
    const auto found = std::ranges::find(rows, part, &VerdictRow::part);
    return found == rows.end() ? nullptr : &*found;
}

std::vector<VerdictRow> listVerdictRows(const DrillReport& report)
{
    std::map<FailedPart, VerdictRow> rows;
    for (const DrillRow& failure : report.rows) {
        if (failure.runsDone == 0)
            continue;
        const VerdictRow row = judgeFailure(report, failure);
        if (failure.part == FailedPart::TwoParts && row.effect == FailureEffect::NotJudged)
            continue; // A pair is not judged by the promises that one of its failures breaks alone.
        VerdictRow& worst = rows.try_emplace(failure.part, row).first->second;
        worst = worseRow(worst, row);
    }
    std::vector<VerdictRow> out;
    const auto baseline = rows.find(FailedPart::Nothing);
    const bool missesPagesToday = baseline != rows.end() && baseline->second.tone == VerdictTone::Error &&
        baseline->second.effect >= FailureEffect::SomePagesMissing;
    for (auto [part, row] : rows) {
        if (isListedOnlyIfBroken(part) && row.tone <= VerdictTone::Good)
            continue;
        if (missesPagesToday && row.tone == VerdictTone::Good) { // Each failure is compared with the baseline.
            row.effect = FailureEffect::NoFurtherHarm;
            row.tone = VerdictTone::Warning;
        }
        out.push_back(row);
    }
    if (report.hasHeartbeat && !report.notifiesNobody)
        out.push_back(judgeHeartbeat(report, *report.hasHeartbeat));
    return out;
}

std::string titleOf(FailedPart part) { return I18n::tr(partTerms.at(static_cast<std::size_t>(part)).description); }

std::string describeEffect(const VerdictRow& row)
{
    const std::string text = I18n::tr(effectTerms.at(static_cast<std::size_t>(row.effect)).description);
    const bool isInDoubt = row.tone == VerdictTone::Unknown && row.effect != FailureEffect::NotJudged;
    if (isInDoubt)
        return formatText(I18n::tr("%1 (not certain)"), {text});
    const bool isExcused =
        row.isUnavoidable && row.tone == VerdictTone::Warning && row.effect != FailureEffect::IntendedDuplicate;
    return isExcused ? formatText(I18n::tr("%1, unavoidable"), {text}) : text;
}

std::string describeRow(const VerdictRow& row) { return titleOf(row.part) + ": " + describeEffect(row); }

std::string describeFinding(const DrillFinding& finding)
{
    if (finding.run.failures.empty())
        return formatText(I18n::tr("Without any failure: %1"), {finding.headline});
    if (finding.promise == DrillPromise::Noticed) // Its headline names the failure.
        return finding.headline;
    return formatText(finding.isAfterRecovery ? I18n::tr("If %1, and that ends: %2") : I18n::tr("If %1: %2"),
        {describeFailures(finding.run.failures), finding.headline});
}

std::string describeProblem(const VerdictProblem& problem)
{
    return trimSpace(problem.title + " " + problem.cause + " " + problem.advice);
}

std::string_view keywordOf(FailedPart part) { return partTerms.at(static_cast<std::size_t>(part)).keyword; }
std::string_view keywordOf(FailureEffect effect) { return effectTerms.at(static_cast<std::size_t>(effect)).keyword; }

std::string_view keywordOf(VerdictTone tone)
{
    static constexpr std::array<std::string_view, 4> keywords{"unknown", "good", "warning", "error"};
    return keywords.at(static_cast<std::size_t>(tone));
}

} // namespace halab::drill
