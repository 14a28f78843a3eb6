#include "share/link_description.h"

#include "base/clock_text.h"
#include "base/durations.h"
#include "base/i18n.h"
#include "base/json.h"
#include "base/text.h"
#include "share/link_text.h"

#include <algorithm>

namespace halab::share {

namespace {

/// Formats a lab time as the GUI's clock does: "01:48.0".
std::string formatLabClock(Duration at) { return formatClock(at, {.decimals = 1}); }

/// Formats a JSON value of a journal compactly. A multi-line string is indented on the following lines.
std::string formatJournalValue(const json::Value& value)
{
    if (const auto* text = value.string())
        return !text->contains('\n') ? *text : joined(splitAt("\n" + *text, '\n'), "\n        ");
    if (const auto* list = value.array())
        return joined(*list, " ", formatJournalValue);
    if (const auto* members = value.object())
        return "{" + joined(*members, ", ", [](const auto& member) {
            return member.first + "=" + formatJournalValue(member.second);
        }) + "}";
    return value.number() ? json::Writer().number(*value.number()).take() : "true";
}

/// Formats a journal entry as "00:12.0  stop  node=alertmanager-1". Arguments are printed under their journal field
/// names, so that the user sees what is shared. Only `step`, `event` and `timeout` are omitted.
std::string formatJournalEntry(const json::Value& entry)
{
    const auto toDuration = [](const json::Value& value) {
        return Duration{static_cast<Duration::rep>(value.numberOr(0))};
    };
    auto out =
        formatLabClock(toDuration(entry["at"])) + "  " + entry["fault"].text(entry["method"].text(entry["do"].text()));
    for (const auto& [name, value] : *entry.object()) {
        if (name == "skew" || name == "since" || name == "lasts" || name == "every")
            out += "  " + name + "=" + formatDuration(toDuration(value));
        else if (!std::string_view(" at step event do fault method timeout ").contains(" " + name + " "))
            out += "  " + name + "=" + formatJournalValue(value);
    }
    return out + "\n";
}

} // namespace

std::string describeLink(const ShareLink& link)
{
    const auto& journal = link.journal;
    auto out = formatText(link.files.empty() ? I18n::tr("The exercise %1 of HA Lab, by its name. Seed %2.")
                                             : I18n::tr("The lab %1, with its files. Seed %2."),
        {journal.lab, std::to_string(journal.seed)});
    out += "\n" +
        (link.kind == ShareLinkKind::Step
                ? formatText(I18n::tr("The lab plays itself up to the step %1."), {link.stepId})
                : formatText(I18n::tr("The lab runs until %1."), {formatLabClock(link.until.at)})) +
        "\n";
    if (link.kind == ShareLinkKind::Finding)
        out += "\n" + formatText(I18n::tr("The link says: %1"), {link.finding.headline}) + "\n";
    for (const auto& line : link.finding.story)
        out += formatLabClock(link.finding.storyStart + line.at) + "  " + line.text + "\n";
    const auto journalJson = json::parse(toJson(journal)).value_or(json::Value());
    if (const auto& steps = journalJson["resume"]["steps"]; steps.size() > 0)
        out += formatText(I18n::tr("Steps that were done before: %1"), {formatJournalValue(steps)}) + "\n";
    if (const auto* entries = journalJson["entries"].array())
        out += "\n" + joined(*entries, "", formatJournalEntry);
    return out;
}

LinkVerdict judgeReplay(const ShareLink& link, const LinkReplayResult& replay)
{
    const auto digest = formatDigest(replay.traceDigest);
    const bool isStep = link.kind == ShareLinkKind::Step;
    if (isStep && !replay.hasLinkedStep)
        return {false,
            formatText(I18n::tr("The exercise no longer has the step %1, so it opens at its start."), {link.stepId})};
    if (replay.traceDigest == link.traceDigest)
        return {true, formatText(I18n::tr("The run is the same as where the link was made (trace %1)."), {digest})};
    if (isStep)
        return {true, I18n::tr("The exercise opens at the step of the link.")};
    if (link.digestVersion != traceDigestVersion)
        return {false, I18n::tr("A newer HA Lab made this link, so the run cannot be compared with the original.")};
    return {false,
        formatText(I18n::tr("The run differs from the one in the link (trace %1). All its actions were replayed, but "
                            "the exercise or HA Lab has changed since the link was made."),
            {digest})};
}

} // namespace halab::share
