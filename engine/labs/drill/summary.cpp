#include "drill/summary.h"

#include "base/human_duration.h"
#include "base/i18n.h"
#include "base/text.h"

#include <algorithm>
#include <array>
#include <optional>

namespace halab::drill {

namespace {

using ReportVerdict = DrillCell::Verdict;

/// The headlines for a promise that is broken by no, one or two failures. Indexed by DrillPromise.
constexpr std::array<std::array<const char*, 3>, promises.size()> brokenHeadlines{{
    {nullptr, I18n::trNoop("One failure is enough to lose an alert."),
        I18n::trNoop("Two failures are enough to lose an alert.")},
    {I18n::trNoop("An alert is late even without a failure."), I18n::trNoop("One failure is enough to delay an alert."),
        I18n::trNoop("Two failures are enough to delay an alert.")},
    {I18n::trNoop("An alert pages twice even without a failure."), I18n::trNoop("One failure is enough to page twice."),
        I18n::trNoop("Two failures are enough to page twice.")},
    {I18n::trNoop("A firing alert is reported as resolved even without a failure."),
        I18n::trNoop("One failure is enough to report a firing alert as resolved."),
        I18n::trNoop("Two failures are enough to report a firing alert as resolved.")},
    {I18n::trNoop("A silenced alert pages even without a failure."),
        I18n::trNoop("One failure is enough to make a silenced alert page."),
        I18n::trNoop("Two failures are enough to make a silenced alert page.")},
    {I18n::trNoop("A failure can go unnoticed."), I18n::trNoop("A failure can go unnoticed."),
        I18n::trNoop("Two failures can go unnoticed.")},
}};

std::string failureHeadline(const DrillFinding& worst)
{
    const std::size_t count = worst.run.failures.size();
    if (worst.isLossToday()) // Its own headline says whether an alert is lost, or misses one of its receivers.
        return worst.headline;
    if (count > 0 && worst.losesAllAlerts)
        return count == 1 ? I18n::tr("One failure is enough to lose all alerts.")
                          : I18n::tr("Two failures are enough to lose all alerts.");
    return I18n::tr(brokenHeadlines.at(indexOf(worst.promise)).at(count));
}

std::string passHeadline(const DrillReport& report)
{
    if (std::ranges::any_of(report.findings, &DrillFinding::isAccepted))
        return I18n::tr("Apart from accepted findings, no weak spot was found.");
    if (std::ranges::contains(report.findings, Exemption::OnlyMachine, &DrillFinding::exemption))
        return I18n::tr("The only weak spot found is that all servers share one machine.");
    if (report.hasHeartbeat == false)
        return I18n::tr("The only weak spot found is that nobody notices if everything fails.");
    return std::ranges::contains(report.findings, Exemption::NoPathLeft, &DrillFinding::exemption)
        ? I18n::tr("No weak spot was found, but two failures at once can lose an alert.")
        : I18n::tr("No weak spot was found.");
}

/// Says in how many failures the alerts arrived. The text ends with a space, or is empty.
std::string describeArrivals(const DrillReport& report)
{
    std::size_t arrived = 0, lost = 0;
    for (const DrillRow& row : report.rows) {
        const auto verdict = row.cells[indexOf(DrillPromise::Notified)].verdict;
        if (!row.failures.empty() && verdict > ReportVerdict::NotEvaluated)
            ++(verdict == ReportVerdict::Kept ? arrived : lost);
    }
    if (arrived + lost == 0 || report.outcome != DrillReport::Outcome::NothingFound ||
        std::ranges::any_of(report.findings, &DrillFinding::isAccepted))
        return {};
    std::string out = formatText(I18n::tr("Your alerts arrived in %1 of %2 failures."),
        {std::to_string(arrived), std::to_string(arrived + lost)});
    if (lost > 0)
        out += " " +
            I18n::tr("No configuration helps in the other one.|No configuration helps in the other %n.", nullptr,
                static_cast<int>(lost));
    return out + " ";
}

std::string doubtHeadline(const DrillDoubt& doubt)
{
    if (!doubt.missingInput.empty())
        return formatText(I18n::tr("The cluster cannot be judged without %1."), {doubt.missingInput});
    return doubt.location.file.empty()
        ? I18n::tr("The cluster cannot be judged from these files.")
        : formatText(I18n::tr("The cluster cannot be judged, because of %1."), {formatFileAndLine(doubt.location)});
}

/// Returns the sentences that end the headline of a partial drill, each after a space.
std::string describePartialRun(const DrillReport& report)
{
    std::string out;
    if (report.isEndedEarly)
        out += " " +
            formatText(I18n::tr("Only %1 of %2 runs were done."),
                {std::to_string(report.runsDone), std::to_string(report.runs)});
    if (report.shards > 1)
        out += " " +
            formatText(I18n::tr("This is only shard %1 of %2."),
                {std::to_string(report.shard), std::to_string(report.shards)});
    return out;
}

std::string makeSummary(const DrillReport& report)
{
    if (report.notifiesNobody)
        return I18n::tr("No failure was tried, and no promise counts as kept.");
    if (report.withheldCount > 0)
        return I18n::tr(
            "%n finding may be due to this, and is left out.|%n findings may be due to this, and are left out.",
            nullptr, static_cast<int>(report.withheldCount));
    std::optional<Duration> delay;
    for (const DrillRow& row : report.rows)
        if (const DrillCell& cell = row.cells[indexOf(DrillPromise::InTime)];
            !row.failures.empty() && (cell.verdict == ReportVerdict::Kept || cell.verdict == ReportVerdict::Broken))
            delay = std::max(delay.value_or(Duration{}), cell.delay);
    const bool losesAlerts = std::ranges::any_of(report.findings, [](const DrillFinding& finding) {
        return finding.promise == DrillPromise::Notified && !finding.isUnavoidable();
    });
    return delay && !losesAlerts ? formatText(I18n::tr("The worst delay found is %1."),
                                       {formatHumanDuration(std::chrono::round<std::chrono::seconds>(*delay))})
                                 : std::string();
}

} // namespace

void summarizeReport(DrillReport& report)
{
    const bool isEvaluated = std::ranges::any_of(report.rows, [&](const DrillRow& row) {
        const auto hasVerdict = [](const DrillCell& cell) { return cell.verdict > ReportVerdict::NotEvaluated; };
        const bool isRelevant = !row.failures.empty() || (report.rows.size() == 1 && report.isComplete);
        return isRelevant && std::ranges::any_of(row.cells, hasVerdict);
    });
    const bool isInDoubt = !report.doubts.empty() &&
        (report.withheldCount > 0 || std::ranges::contains(report.doubts.front().promises, DrillPromise::Notified));
    report.outcome = DrillReport::Outcome::NotEvaluated;
    if (const auto worst = std::ranges::find_if(report.findings, &DrillFinding::isOpen);
        worst != report.findings.end()) {
        report.outcome = DrillReport::Outcome::Broken;
        report.headline = failureHeadline(*worst);
    } else if (isInDoubt) {
        report.headline = doubtHeadline(report.doubts.front());
    } else if (!isEvaluated || report.notifiesNobody) {
        report.headline = I18n::tr("No failure has been judged.");
    } else {
        report.outcome = DrillReport::Outcome::NothingFound;
        report.headline = passHeadline(report);
    }
    report.headline += describePartialRun(report);
    report.summary = trimSpace(describeArrivals(report) + makeSummary(report));
}

std::vector<std::string> describeCaveats(const DrillReport& report, std::size_t doubtsMax)
{
    std::vector<std::string> out;
    for (std::size_t i = 0; i < std::min(report.doubts.size(), doubtsMax); ++i) {
        const DrillDoubt& doubt = report.doubts[i];
        const std::string text =
            (doubt.location.file.empty() ? "" : formatFileAndLine(doubt.location) + ": ") + doubt.text;
        const auto nameOf = [](DrillPromise promise) { return std::string(keywordOf(promise)); };
        out.push_back(doubt.promises.size() == promises.size()
                ? formatText(I18n::tr("Not judged: %1"), {text})
                : formatText(I18n::tr("Not judged (%2): %1"), {text, joined(doubt.promises, ", ", nameOf)}));
    }
    if (report.doubts.size() > doubtsMax)
        out.push_back(I18n::tr("%n more thing is not judged.|%n more things are not judged.", nullptr,
            static_cast<int>(report.doubts.size() - doubtsMax)));
    out.append_range(report.caveats);
    return out;
}

} // namespace halab::drill
