// Keywords and translatable descriptions of promises, exemptions and failures.

#include "drill/words.h"

#include "base/human_duration.h"
#include "base/ranges.h"
#include "base/text.h"
#include "base/words.h"
#include "drill/report.h"

#include <algorithm>

namespace halab::lab::drill {

namespace words_detail {

struct Entry {
    std::string_view word;
    const char* text;
};

// Each table is indexed by its enum.

constexpr auto promiseWords = std::to_array<Entry>({
    {"notified", Words::marked("Each alert reaches each receiver that gets it without the failure.")},
    {"in-time", Words::marked("The failure delays no alert by more than the limit.")},
    {"once", Words::marked("Each alert arrives once.")},
    {"truthful", Words::marked("No “resolved” arrives while the alert is true.")},
    {"silenced", Words::marked("Silenced alerts stay silent.")},
    {"noticed", Words::marked("Somebody learns of the failure itself, by an alert or a missing heartbeat.")},
});

constexpr std::array promiseTitles{Words::marked("Notified", "promise"), Words::marked("In time", "promise"),
    Words::marked("Once", "promise"), Words::marked("Truthful", "promise"), Words::marked("Silenced", "promise"),
    Words::marked("Noticed", "promise")};

constexpr auto excuseWords = std::to_array<Entry>({
    {"", ""},
    {"only-machine", Words::marked("All servers run there. Only a second machine helps.")},
    {"no-way-left", Words::marked("The two failures leave no way from a Prometheus to the receiver.")},
    {"no-alerts-left",
        Words::marked("The two failures leave an Alertmanager without any Prometheus, so its alerts expire.")},
    {"receiver-refuses", Words::marked("A receiver that refuses notifications gets none.")},
    {"no-receiver-left", Words::marked("No receiver is left that could be notified of the failure.")},
    {"gossip-cut",
        Words::marked("Alertmanagers that cannot gossip do not know each other's notifications and new silences. They "
                      "would rather notify twice than not at all.")},
    {"sender-lost", Words::marked("The sender failed before it could tell its peers of the notification.")},
    {"slow-receiver",
        Words::marked("The receiver answers later than the usual peer timeout of 15 s, so the next Alertmanager "
                      "sends, too.")},
    {"not-saved-yet",
        Words::marked("Alertmanager saves silences and its notification log only now and then. If all are killed, the "
                      "newest are lost.")},
    {"link-unused", Words::marked("Nothing was sent over the link, so nobody could see that it is cut.")},
    {"hidden-by-tcp", Words::marked("The Alertmanagers still reach each other by TCP, so the cluster looks whole.")},
    {"failure-ends",
        Words::marked("When a pause, a cut or a receiver's failure ends, servers go on with what they knew before.")},
    {"turns-meet",
        Words::marked("The Alertmanagers got the alert at different times, so their turns to send fell together.")},
});

constexpr auto failureWords = std::to_array<Entry>({
    {"kill", Words::marked("%1 is killed")},
    {"stop", Words::marked("%1 is stopped")},
    {"pause", Words::marked("%1 is paused")},
    {"restart", Words::marked("%1 is restarted")},
    {"restart-in-turn", Words::marked("%4 are restarted in turn, %3 apart")},
    {"machine-off", Words::marked("the machine %1 goes down")},
    {"zone-off", Words::marked("the zone %1 goes down")},
    {"machines-apart", Words::marked("the machines %1 and %2 lose contact")},
    {"zones-apart", Words::marked("the zones %1 and %2 lose contact")},
    {"cut", Words::marked("%1 and %2 lose contact")},
    {"block-udp", Words::marked("UDP is blocked between the Alertmanagers")},
    {"slow-receiver", Words::marked("%1 answers after %3")},
    {"failing-receiver", Words::marked("%1 refuses notifications")},
});

template <class Enum, class Table> std::optional<Enum> named(const Table& table, std::string_view word)
{
    const auto found = std::ranges::find(table, word, &Entry::word);
    return found == table.end() ? std::nullopt : std::optional(static_cast<Enum>(found - table.begin()));
}

} // namespace words_detail

std::string_view wordOf(Promise promise) { return words_detail::promiseWords.at(indexOf(promise)).word; }
std::string titleOf(Promise promise) { return Words::tr(words_detail::promiseTitles.at(indexOf(promise)), "promise"); }
std::string meaningOf(Promise promise) { return Words::tr(words_detail::promiseWords.at(indexOf(promise)).text); }

std::optional<Promise> promiseNamed(std::string_view word)
{
    return words_detail::named<Promise>(words_detail::promiseWords, word);
}

std::string_view wordOf(Excuse excuse) { return words_detail::excuseWords.at(static_cast<std::size_t>(excuse)).word; }

Excuse findExcuse(std::string_view word)
{
    for (std::size_t i = 0; i < words_detail::excuseWords.size(); ++i)
        if (wordOf(static_cast<Excuse>(i)) == word)
            return static_cast<Excuse>(i);
    return Excuse::None;
}

std::string reasonOf(Excuse excuse)
{
    return excuse == Excuse::None ? std::string()
                                  : Words::tr(words_detail::excuseWords.at(static_cast<std::size_t>(excuse)).text);
}

std::string_view wordOf(Failure::Kind kind)
{
    return words_detail::failureWords.at(static_cast<std::size_t>(kind)).word;
}

std::optional<Failure::Kind> failureKindNamed(std::string_view word)
{
    return words_detail::named<Failure::Kind>(words_detail::failureWords, word);
}

std::string whatOf(const Failure& failure) { return joined(failure.names); }

std::string textOf(const Failure& failure)
{
    if (failure.names.empty())
        return std::string(wordOf(failure.kind));
    const std::string last = failure.names.back() + (failure.receivers.empty() ? "" : " (" + failure.receivers + ")");
    const char* text = words_detail::failureWords.at(static_cast<std::size_t>(failure.kind)).text;
    if (failure.kind == Failure::Kind::MachineOff && last.starts_with("machine")) // avoid "the machine machine-1"
        text = Words::marked("%1 goes down");
    return filled(Words::tr(text),
        {failure.names.size() == 1 ? last : failure.names.front(), last,
            formatHumanDuration(std::chrono::round<std::chrono::seconds>(failure.span)), fewOf(failure.names)});
}

std::string textOf(const std::vector<Failure>& failures)
{
    if (failures.empty())
        return Words::tr("nothing", "fails");
    return failures.size() == 1 ? textOf(failures.front())
                                : filled(Words::tr("%1, and %2"), {textOf(failures.front()), textOf(failures.back())});
}

std::string titleOf(Row::Section section)
{
    switch (section) {
    case Row::Section::Nothing:
        break;
    case Row::Section::Programs:
        return Words::tr("Programs");
    case Row::Section::Machines:
        return Words::tr("Machines");
    case Row::Section::Network:
        return Words::tr("Network and receivers");
    case Row::Section::Pairs:
        return Words::tr("Two failures at once");
    }
    return {};
}

std::string fewOf(const std::vector<std::string>& names)
{
    constexpr std::size_t shownMax = 6;
    std::vector<std::string> shown;
    for (const std::string& name : names)
        if (!containsValue(shown, name))
            addOnce(shown, shown.size() < shownMax ? name : "…");
    return joined(shown);
}

void addOnce(std::vector<std::string>& names, const std::string& name)
{
    if (!containsValue(names, name))
        names.push_back(name);
}

} // namespace halab::lab::drill
