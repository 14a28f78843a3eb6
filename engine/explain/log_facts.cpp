#include "explain/log_facts.h"

#include "explain/entry_text.h"
#include "host/reason_words.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string>
#include <string_view>

namespace halab::explain {

namespace log_facts_detail {

constexpr std::size_t idLength = 7;

/// Returns the peer name under `key`, which is a string or, in JSON logs, may be an object.
std::string peerOf(const LogLine& line, std::string_view key)
{
    const auto name = line.text(key);
    return name.empty() ? line.parts(key)["Name"].text() : name;
}

bool isId(std::string_view text)
{
    return text.size() == idLength && text.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

/// Parses "[InstanceDown[a79d30d][active] DiskFull[0123456][resolved]]" or a single alert. Names can contain any
/// character, so it searches for the fingerprints.
std::vector<AlertMark> marksWithIds(std::string_view text)
{
    static constexpr std::array states{std::string_view("][active]"), std::string_view("][resolved]")};
    std::vector<AlertMark> out;
    std::size_t begin = text.starts_with('[') ? 1 : 0;
    for (auto at = text.find('[', begin); at != std::string_view::npos; at = text.find('[', at + 1)) {
        const auto id = text.substr(at + 1, idLength);
        const auto behind = text.substr(std::min(at + 1 + idLength, text.size()));
        const auto state =
            std::find_if(states.begin(), states.end(), [&](const auto& one) { return behind.starts_with(one); });
        if (!isId(id) || state == states.end())
            continue;
        out.push_back({.name = std::string(text.substr(begin, at - begin)),
            .id = std::string(id),
            .isFiring = state == states.begin()});
        begin = at + 1 + idLength + state->size() + 1; // also skip the space
    }
    return out;
}

/// Parses the alert names from the 0.33 format "InstanceDown: 1, DiskFull: 2", which has no states.
std::vector<AlertMark> marksByName(std::string_view text)
{
    std::vector<AlertMark> out;
    while (!text.empty()) {
        const auto end = std::min(text.find(", "), text.size());
        const auto one = text.substr(0, end);
        const auto colon = one.rfind(": ");
        if (colon != std::string_view::npos)
            out.push_back({.name = std::string(one.substr(0, colon)), .id = {}});
        text.remove_prefix(std::min(end + 2, text.size()));
    }
    return out;
}

std::vector<AlertMark> marksOf(const LogLine& line)
{
    const auto text = line.text("alerts");
    auto marks = marksWithIds(text);
    return marks.empty() ? marksByName(text) : marks;
}

/// Parses the alert of a "Received alert" line: a string or, in JSON since 0.28, an object with labels.
std::vector<AlertMark> receivedAlert(const LogLine& line)
{
    const auto labels = alertLabels(line);
    if (labels.empty())
        return marksWithIds(line.text("alert"));
    const auto& alert = line.parts("alert");
    const bool isResolved = !alert["endsAt"].text().empty() && !alert["Timeout"].boolOr(true) &&
        alert["endsAt"].text() <= alert["UpdatedAt"].text();
    return {{.name = std::string(labels.get(model::alertNameLabel)),
        .id = model::fingerprintText(labels.fingerprint()).substr(0, idLength),
        .isFiring = !isResolved}};
}

void readPeer(const LogLine& line, Fact& fact) { fact.peer = peerOf(line, "peer"); }
void readNode(const LogLine& line, Fact& fact) { fact.peer = peerOf(line, "node"); }

void readNumber(const LogLine& line, Fact& fact, std::string_view key)
{
    const auto text = line.text(key);
    std::from_chars(text.data(), text.data() + text.size(), fact.number);
}

void readMembers(const LogLine& line, Fact& fact) { readNumber(line, fact, "now"); }
void readArrival(const LogLine& line, Fact& fact) { fact.alerts = receivedAlert(line); }

void readFlush(const LogLine& line, Fact& fact)
{
    fact.alerts = marksOf(line);
    fact.number = static_cast<int>(fact.alerts.size());
    readNumber(line, fact, "numAlerts");
}

void readSent(const LogLine& line, Fact& fact)
{
    readNumber(line, fact, "attempts");
    fact.alerts = marksOf(line);
    fact.took = line.span("duration");
}

void readFailedAttempt(const LogLine& line, Fact& fact)
{
    readNumber(line, fact, "attempts");
    fact.text = line.text("err");
}

constexpr std::string_view retryCanceled = ": notify retry canceled";

/// Returns the count in "… notify retry canceled after 7 attempts: …". Corrects it for releases up to 0.28,
/// recognizable by the missing group, which count one attempt that was never made.
int attemptsIn(const Fact& failure)
{
    static constexpr std::string_view before = "after ", inVain = "retry canceled after ";
    const std::string_view error = failure.text;
    int out = 1;
    const auto end = error.find(" attempts");
    const auto begin = error.rfind(before, end);
    if (end == std::string_view::npos || begin == std::string_view::npos)
        return out;
    std::from_chars(error.data() + begin + before.size(), error.data() + end, out);
    const bool countsOneMore = error.find(inVain) != std::string_view::npos && failure.target.group.empty();
    return countsOneMore ? out - 1 : out;
}

/// Sets the receiver, integration and attempt count from an error such as "team/webhook[0]: notify retry canceled after
/// 7 attempts: …".
void readError(Fact& failure)
{
    failure.number = attemptsIn(failure);
    const auto end = failure.text.find(retryCanceled);
    const auto slash = failure.text.rfind('/', end);
    if (end == std::string::npos || slash == std::string::npos)
        return;
    failure.target.receiver = failure.text.substr(0, slash);
    failure.target.integration = failure.text.substr(slash + 1, end - slash - 1);
}

void readGivenUp(const LogLine& line, Fact& fact)
{
    fact.text = line.text("err");
    readError(fact);
}

/// Returns the offset of the separator before the second integration's error, or npos.
std::size_t nextError(const std::string& text)
{
    const auto first = text.find(retryCanceled);
    const auto second = first == std::string::npos ? first : text.find(retryCanceled, first + 1);
    return second == std::string::npos ? second : text.rfind("; ", second);
}

void readMuted(const LogLine& line, Fact& fact)
{
    fact.alerts = marksOf(line);
    const auto reason = line.text("reason");
    fact.text = reasonAsCause(reason == "silence" ? reason::silenced
            : reason == "inhibition"              ? reason::inhibited
                                                  : reason);
}
void readMuteTime(const LogLine&, Fact& fact) { fact.text = reasonAsCause(reason::timeMuted); }

void readEntry(const LogLine& line, Fact& fact)
{
    fact.entry = line.parts("entry").object() != nullptr ? readEntryJson(line.parts("entry"))
                                                         : readEntryText(line.text("entry"));
    if (fact.entry)
        fact.target = fact.entry->target;
}

void readNotSent(const LogLine& line, Fact& fact)
{
    readNumber(line, fact, "count");
    readNumber(line, fact, "num_dropped");
    fact.peer = line.text("alertmanager");
    fact.text = line.text("err");
}

void readSaveError(const LogLine& line, Fact& fact) { fact.text = line.text("err"); }

void readNothing(const LogLine&, Fact&) { }

/// Maps a log message to an event kind and the function that reads its fields.
struct Sentence {
    std::string_view begin; ///< The start of the log message.
    What what;
    void (*read)(const LogLine& line, Fact& fact);
};

constexpr std::array sentences{
    Sentence{"Received alert", What::AlertCame, readArrival},
    Sentence{"flushing", What::Flushed, readFlush},
    Sentence{"Notify success", What::Sent, readSent},
    Sentence{"gossiping new entry", What::EntryCame, readEntry},
    Sentence{"Notify attempt failed", What::AttemptFailed, readFailedAttempt},
    Sentence{"Notify for alerts failed", What::GaveUp, readGivenUp},
    Sentence{"Notifications will not be sent for muted alerts", What::KeptSilent, readMuted},
    Sentence{"Notifications not sent, route is", What::KeptSilent, readMuteTime},
    Sentence{"NotifyJoin", What::PeerSeen, readNode},
    Sentence{"NotifyLeave", What::PeerGone, readNode},
    Sentence{"peer rejoined", What::PeerSeen, readPeer},
    Sentence{"peer joined", What::PeerSeen, readPeer},
    Sentence{"peer left", What::PeerGone, readPeer},
    Sentence{"gossip not settled", What::MembersCounted, readMembers},
    Sentence{"Starting Alertmanager", What::Started, readNothing},
    Sentence{"Received SIGTERM", What::Stopping, readNothing},
    Sentence{"Shutting down gracefully", What::Stopping, readNothing}, // since 0.34
    Sentence{"Completed loading of configuration file", What::ConfigLoaded, readNothing},
    Sentence{"Running maintenance failed", What::SaveFailed, readSaveError},
    Sentence{"Creating shutdown snapshot failed", What::SaveFailed, readSaveError},
    Sentence{"Error sending alert", What::AlertsNotSent, readNotSent},
    Sentence{"Alert notification queue", What::AlertsDropped, readNotSent},
    Sentence{"Alert batch larger than queue capacity", What::AlertsDropped, readNotSent},
    Sentence{"Draining remaining notifications on shutdown is disabled", What::AlertsDropped, readNotSent},
};

/// Matches a memberlist log line, such as "… [INFO] memberlist: Suspect 01MA8F… has failed, no acks received".
struct GossipSentence {
    std::string_view begin, end; ///< The text around the peer name or cluster label.
    What what;
    std::string_view words;
};

constexpr std::array gossipSentences{
    GossipSentence{
        "memberlist: Suspect ", " has failed", What::PeerSuspected, "Suspect … has failed, no acks received"},
    GossipSentence{"memberlist: Stream connection ", "from=", What::Visited, "Stream connection from=…"},
    GossipSentence{" with unacceptable label \"", "\":", What::LabelRefused, "discarding … with unacceptable label"},
    GossipSentence{"memberlist: Was able to connect to ", " over TCP but UDP probes failed", What::UdpBlocked,
        "Was able to connect to … over TCP but UDP probes failed"},
    GossipSentence{"memberlist: Was able to connect to ", " but other probes failed", What::UdpBlocked, // as of 0.25
        "Was able to connect to … but other probes failed"},
};

std::optional<Fact> readGossip(std::string_view text)
{
    for (const auto& sentence : gossipSentences) {
        const auto at = text.find(sentence.begin);
        const auto end = at == std::string_view::npos ? at : text.find(sentence.end, at + sentence.begin.size());
        if (end == std::string_view::npos)
            continue;
        Fact fact;
        fact.what = sentence.what;
        (sentence.what == What::LabelRefused ? fact.text : fact.peer) =
            text.substr(at + sentence.begin.size(), end - at - sentence.begin.size());
        fact.source.words = sentence.words;
        return fact;
    }
    return std::nullopt;
}

/// Parses "… * Failed to join 10.0.0.2:9094: dial tcp …", logged at startup and on each retry. Matches the error field,
/// because the message differs between releases.
std::optional<Fact> readJoinFailure(const LogLine& line, std::string_view message)
{
    const auto error = line.text("err");
    for (const std::string_view begin : {"Failed to join ", "Failed to resolve "}) {
        const auto at = error.find(begin);
        const auto colon = error.find(": ", at);
        if (colon == std::string::npos || message == "failed to join cluster") // the next line repeats the error
            continue;
        Fact fact;
        fact.what = What::JoinFailed;
        fact.peer = error.substr(at + begin.size(), colon - at - begin.size());
        fact.text = error.substr(colon + 2, error.find('\n', colon) - colon - 2);
        fact.source.words = std::string(begin) + "…";
        return fact;
    }
    return std::nullopt;
}

} // namespace log_facts_detail

void separateFailures(std::vector<Fact>& facts)
{
    using namespace log_facts_detail;
    const auto known = facts.size();
    for (std::size_t i = 0; i < facts.size(); ++i) {
        const auto next = facts[i].what == What::GaveUp ? nextError(facts[i].text) : std::string::npos;
        if (next == std::string::npos)
            continue;
        auto rest = facts[i];
        rest.text.erase(0, next + 2);
        facts[i].text.resize(next);
        readError(facts[i]);
        readError(rest);
        facts.push_back(std::move(rest));
    }
    std::ranges::inplace_merge(facts, facts.begin() + static_cast<std::ptrdiff_t>(known), {}, &Fact::at);
}

model::Labels alertLabels(const LogLine& line)
{
    std::vector<model::Labels::Pair> pairs;
    if (const auto* members = line.parts("alert")["labels"].object())
        for (const auto& [name, value] : *members)
            pairs.emplace_back(name, value.text());
    return model::Labels::from(std::move(pairs));
}

std::optional<Fact> readFact(const LogLine& line)
{
    using namespace log_facts_detail;
    auto message = line.text("msg");
    if (message.empty())
        message = line.text("received"); // the key used by 0.25
    const auto gossip = line.text("memberlist");
    const auto found = std::find_if(sentences.begin(), sentences.end(),
        [&](const Sentence& sentence) { return std::string_view(message).starts_with(sentence.begin); });
    if (found == sentences.end() || message == "gossip not settled but continuing anyway") {
        auto fact = readGossip(gossip.empty() ? message : gossip);
        if (!fact)
            fact = readJoinFailure(line, message);
        if (fact)
            fact->at = line.at;
        return fact;
    }
    Fact fact;
    fact.at = line.at;
    fact.what = found->what;
    fact.target = {
        .group = line.text("aggrGroup"), .receiver = line.text("receiver"), .integration = line.text("integration")};
    fact.source.words = message;
    found->read(line, fact);
    const bool isCut = fact.what == What::EntryCame && !fact.entry;
    const bool isReload = fact.what == What::GaveUp && fact.text == "context canceled"; // or a shutdown
    return isCut || isReload ? std::nullopt : std::optional(std::move(fact));
}

} // namespace halab::explain
