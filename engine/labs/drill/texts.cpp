// Keywords and translatable descriptions of promises, exemptions and failures.

#include "drill/texts.h"

#include "base/append_unique.h"
#include "base/human_duration.h"
#include "base/i18n.h"
#include "base/text.h"
#include "drill/report.h"

#include <algorithm>

namespace halab::drill {

namespace {

// Each table is indexed by its enum.

constexpr auto promiseTexts = std::to_array<KeywordEntry>({
    {"notified", I18n::trNoop("Each alert reaches each receiver that your routes send it to.")},
    {"in-time", I18n::trNoop("The failure delays no alert by more than the limit.")},
    {"once", I18n::trNoop("Each alert arrives once.")},
    {"truthful", I18n::trNoop("No “resolved” arrives while the alert is true.")},
    {"silenced", I18n::trNoop("Silenced alerts stay silent.")},
    {"noticed", I18n::trNoop("Somebody learns of the failure itself, by an alert or a missing heartbeat.")},
});

constexpr std::array promiseTitles{I18n::trNoop("Notified", "promise"), I18n::trNoop("In time", "promise"),
    I18n::trNoop("Once", "promise"), I18n::trNoop("Truthful", "promise"), I18n::trNoop("Silenced", "promise"),
    I18n::trNoop("Noticed", "promise")};

constexpr auto exemptionTexts = std::to_array<KeywordEntry>({
    {"", ""},
    {"only-machine", I18n::trNoop("All servers run there. Only a second machine helps.")},
    {"no-way-left", I18n::trNoop("The two failures leave no way from a Prometheus to the receiver.")},
    {"no-alerts-left",
        I18n::trNoop("The two failures leave an Alertmanager without any Prometheus, so its alerts expire.")},
    {"receiver-refuses", I18n::trNoop("A receiver that refuses notifications gets none.")},
    {"no-receiver-left", I18n::trNoop("No receiver is left that could be notified of the failure.")},
    {"gossip-cut",
        I18n::trNoop("Alertmanagers that cannot gossip do not know each other's notifications and new silences. They "
                     "would rather notify twice than not at all.")},
    {"sender-lost", I18n::trNoop("The sender failed before it could tell its peers of the notification.")},
    {"slow-receiver",
        I18n::trNoop(
            "The receiver answers later than the usual peer timeout of 15 s, so the next Alertmanager "
            "sends, too. A longer --cluster.peer-timeout avoids that, and delays notifications after a crash.")},
    {"not-saved-yet",
        I18n::trNoop("Alertmanager saves silences and its notification log only now and then. If all are killed, the "
                     "newest are lost.")},
    {"link-unused", I18n::trNoop("Nothing was sent over the link, so nobody could see that it is cut.")},
    {"hidden-by-tcp", I18n::trNoop("The Alertmanagers still reach each other by TCP, so the cluster looks whole.")},
    {"failure-ends",
        I18n::trNoop("When a pause, a cut or a receiver's failure ends, servers go on with what they knew before.")},
    {"turns-meet",
        I18n::trNoop("The Alertmanagers got the alert at different times, so their turns to send fell together.")},
});

constexpr auto failureTexts = std::to_array<KeywordEntry>({
    {"kill", I18n::trNoop("%1 is killed")},
    {"stop", I18n::trNoop("%1 is stopped")},
    {"pause", I18n::trNoop("%1 is paused")},
    {"restart", I18n::trNoop("%1 is restarted")},
    {"restart-in-turn", I18n::trNoop("%4 are restarted in turn, %3 apart")},
    {"machine-off", I18n::trNoop("the machine %1 goes down")},
    {"zone-off", I18n::trNoop("the zone %1 goes down")},
    {"machines-apart", I18n::trNoop("the machines %1 and %2 lose contact")},
    {"zones-apart", I18n::trNoop("the zones %1 and %2 lose contact")},
    {"cut", I18n::trNoop("%1 and %2 lose contact")},
    {"block-udp", I18n::trNoop("UDP is blocked between the Alertmanagers")},
    {"slow-receiver", I18n::trNoop("%1 answers after %3")},
    {"failing-receiver", I18n::trNoop("%1 refuses notifications")},
});

template <class Enum, class Table> std::optional<Enum> parseKeyword(const Table& table, std::string_view keyword)
{
    const auto found = std::ranges::find(table, keyword, &KeywordEntry::keyword);
    return found == table.end() ? std::nullopt : std::optional(static_cast<Enum>(found - table.begin()));
}

} // namespace

std::string_view keywordOf(DrillPromise promise) { return promiseTexts.at(indexOf(promise)).keyword; }
std::string titleOf(DrillPromise promise) { return I18n::tr(promiseTitles.at(indexOf(promise)), "promise"); }
std::string describePromise(DrillPromise promise) { return I18n::tr(promiseTexts.at(indexOf(promise)).description); }

std::optional<DrillPromise> parsePromise(std::string_view keyword)
{
    return parseKeyword<DrillPromise>(promiseTexts, keyword);
}

std::string_view keywordOf(Exemption exemption)
{
    return exemptionTexts.at(static_cast<std::size_t>(exemption)).keyword;
}

Exemption parseExemption(std::string_view keyword)
{
    return parseKeyword<Exemption>(exemptionTexts, keyword).value_or(Exemption::None);
}

std::string describeExemption(Exemption exemption)
{
    return exemption == Exemption::None ? std::string()
                                        : I18n::tr(exemptionTexts.at(static_cast<std::size_t>(exemption)).description);
}

std::string_view keywordOf(DrillFailure::Kind kind) { return failureTexts.at(static_cast<std::size_t>(kind)).keyword; }

std::optional<DrillFailure::Kind> parseFailureKind(std::string_view keyword)
{
    return parseKeyword<DrillFailure::Kind>(failureTexts, keyword);
}

std::string formatFailureTargets(const DrillFailure& failure) { return joined(failure.names); }

std::string describeFailure(const DrillFailure& failure)
{
    if (failure.names.empty())
        return std::string(keywordOf(failure.kind));
    const std::string last = failure.displayName.empty() ? failure.names.back() : failure.displayName;
    const char* text = failureTexts.at(static_cast<std::size_t>(failure.kind)).description;
    if (failure.kind == DrillFailure::Kind::MachineOff && last.starts_with("machine")) // avoid "the machine machine-1"
        text = last == "machine" ? I18n::trNoop("the machine goes down") : I18n::trNoop("%1 goes down");
    return formatText(I18n::tr(text),
        {failure.names.size() == 1 ? last : failure.names.front(), last,
            formatHumanDuration(std::chrono::round<std::chrono::seconds>(failure.delay)),
            formatShortList(failure.names)});
}

std::string describeFailures(const std::vector<DrillFailure>& failures)
{
    if (failures.empty())
        return I18n::tr("nothing", "fails");
    return failures.size() == 1
        ? describeFailure(failures.front())
        : formatText(I18n::tr("%1, and %2"), {describeFailure(failures.front()), describeFailure(failures.back())});
}

std::string titleOf(DrillRow::Section section)
{
    switch (section) {
    case DrillRow::Section::Baseline:
        break;
    case DrillRow::Section::Programs:
        return I18n::tr("Programs");
    case DrillRow::Section::Machines:
        return I18n::tr("Machines");
    case DrillRow::Section::Network:
        return I18n::tr("Network and receivers");
    case DrillRow::Section::Pairs:
        return I18n::tr("Two failures at once");
    }
    return {};
}

std::string formatShortList(const std::vector<std::string>& names)
{
    constexpr std::size_t shownMax = 6;
    std::vector<std::string> shown;
    for (const std::string& name : names)
        if (!std::ranges::contains(shown, name))
            appendUnique(shown, shown.size() < shownMax ? name : "…");
    return joined(shown);
}

} // namespace halab::drill
