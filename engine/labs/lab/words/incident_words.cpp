#include "lab/words/incident_words.h"

#include "base/human_duration.h"
#include "base/i18n.h"
#include "base/text.h"

namespace halab::lab {

std::string describePageCount(const OutageRecord& outage)
{
    const int count = outage.pageCount();
    return count == 0 ? I18n::tr("no page", "on a pager") : I18n::tr("%n page|%n pages", "on a pager", count);
}

std::string describePagerMessage(const PagerMessage& message)
{
    return formatText(message.isResolved ? I18n::tr("resolved, after %1") : I18n::tr("firing, after %1"),
        {formatHumanDuration(std::chrono::round<std::chrono::seconds>(message.after))});
}

std::string describePages(const OutageRecord& outage)
{
    constexpr std::size_t listedMax = 4;
    auto listed = outage.messages;
    listed.resize(std::min(listed.size(), listedMax));
    return describePageCount(outage) + (listed.empty() ? "" : " (" + joined(listed, "; ", describePagerMessage) + ')');
}

std::string describeHunkPlace(const RepairHunk& hunk) { return hunk.location + " (" + joined(hunk.nodes) + ')'; }

std::vector<SceneLine> listRepairLines(const RepairSummary& repair)
{
    std::vector<SceneLine> out;
    for (const auto& hunk : repair.hunks) {
        out.push_back({.kind = SceneLine::Kind::Heading, .text = describeHunkPlace(hunk)});
        for (const auto& line : hunk.removed)
            out.push_back({.kind = SceneLine::Kind::Removed, .text = line});
        for (const auto& line : hunk.added)
            out.push_back({.kind = SceneLine::Kind::Added, .text = line});
    }
    return out;
}

std::string describeWarning(const IncidentFault& fault)
{
    if (!fault.warningExpression.empty())
        return I18n::tr("**The warning.** An alert with this expression would have fired:") + "\n\n```\n" +
            fault.warningExpression + "\n```";
    return fault.prevention.empty() ? std::string() : I18n::tr("**The warning.**") + ' ' + fault.prevention;
}

bool isSameRepair(const IncidentReport& report)
{
    return !report.ownRepair.hunks.empty() && report.ownRepair.hunks == report.labRepair.hunks;
}

} // namespace halab::lab
