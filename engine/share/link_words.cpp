#include "share/link_words.h"

#include "base/durations.h"
#include "base/json.h"
#include "base/text.h"
#include "base/words.h"
#include "share/link_text.h"

#include <algorithm>

namespace halab::links {

namespace link_words_detail {

/// Formats a lab time as the GUI's clock does: "01:48.0".
std::string timeText(Duration at)
{
    const auto tenths = at / std::chrono::milliseconds{100};
    const auto twoDigits = [](auto number) { return (number < 10 ? "0" : "") + std::to_string(number); };
    return twoDigits(tenths / 600) + ":" + twoDigits(tenths / 10 % 60) + "." + std::to_string(tenths % 10);
}

/// Formats a JSON value of a journal compactly. A multi-line string is indented on the following lines.
std::string valueText(const json::Value& value)
{
    if (const auto* text = value.string())
        return text->find('\n') == std::string::npos ? *text : joined(splitAt("\n" + *text, '\n'), "\n        ");
    if (const auto* list = value.array())
        return joined(*list, " ", valueText);
    if (const auto* members = value.object())
        return "{" + joined(*members, ", ", [](const auto& one) { return one.first + "=" + valueText(one.second); }) +
            "}";
    return value.number() ? json::Writer().number(*value.number()).take() : "true";
}

/// Formats an entry with the journal's own field names, so that nothing is hidden: "00:12.0  stop
/// node=alertmanager-1".
std::string lineOf(const json::Value& entry)
{
    const auto span = [](const json::Value& value) { return Duration{static_cast<Duration::rep>(value.numberOr(0))}; };
    auto out = timeText(span(entry["at"])) + "  " + entry["fault"].text(entry["method"].text(entry["do"].text()));
    for (const auto& [name, value] : *entry.object()) {
        if (name == "skew" || name == "since" || name == "lasts" || name == "every")
            out += "  " + name + "=" + formatDuration(span(value));
        else if (std::string_view(" at step event do fault method timeout ").find(" " + name + " ") ==
            std::string::npos)
            out += "  " + name + "=" + valueText(value);
    }
    return out + "\n";
}

} // namespace link_words_detail

std::string actionsOf(const Link& link)
{
    namespace detail = link_words_detail;
    const auto& journal = link.journal;
    auto out = filled(link.files.empty() ? Words::tr("The exercise %1 of HA Lab, by its name. Seed %2.")
                                         : Words::tr("The lab %1, with its files. Seed %2."),
        {journal.lab, std::to_string(journal.seed)});
    out += "\n" +
        (link.kind == Kind::Step ? filled(Words::tr("The lab plays itself up to the step %1."), {link.step})
                                 : filled(Words::tr("The lab runs until %1."), {detail::timeText(link.until.at)})) +
        "\n";
    if (link.kind == Kind::Finding)
        out += "\n" + filled(Words::tr("The link says: %1"), {link.finding.headline}) + "\n";
    for (const auto& line : link.finding.story)
        out += detail::timeText(link.finding.storyBegins + line.at) + "  " + line.text + "\n";
    const auto written = json::parse(toJson(journal)).value_or(json::Value());
    if (const auto& steps = written["resume"]["steps"]; steps.size() > 0)
        out += filled(Words::tr("Steps that were done before: %1"), {detail::valueText(steps)}) + "\n";
    if (const auto* entries = written["entries"].array())
        out += "\n" + joined(*entries, "", detail::lineOf);
    return out;
}

std::string verdictOn(const Link& link, std::uint64_t digest)
{
    return filled(digest == link.digest
            ? Words::tr("The run is the same as where the link was made (trace %1).")
            : Words::tr("The run differs from the one in the link (trace %1). It was made with another version of "
                        "the exercise or of HA Lab."),
        {digestText(digest)});
}

} // namespace halab::links
