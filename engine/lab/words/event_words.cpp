#include "lab/words/event_words.h"

#include "base/human_duration.h"
#include "base/words.h"
#include "cluster/design/vocabulary.h"
#include "cluster/nodes/faults.h"
#include "exercise/vocabulary.h"
#include "explain/words.h"
#include "host/reason_words.h"
#include "host/vocabulary.h"
#include "lab/checks/judge.h"

#include <algorithm>
#include <array>
#include <chrono>

namespace halab::lab {

namespace event_words_detail {

constexpr std::size_t identifierLength = 36, identifierShown = 8;

/// Returns the display name of the actor `by`, or an empty string for the lab's internal actions.
std::string who(std::string_view by)
{
    if (by == "student")
        return Words::tr("you", "by whom");
    if (by == "kubernetes")
        return "Kubernetes";
    return by == "solve" ? Words::tr("the lab", "by whom") : std::string();
}

/// Names the positions for which an Alertmanager at `position` waits: "position 0", "positions 0 to 2".
std::string positionsBefore(std::int64_t own)
{
    return own <= 1 ? Words::tr("position 0") : filled(Words::tr("positions 0 to %1"), {std::to_string(own - 1)});
}

std::string outcome(std::string_view name)
{
    if (name == "sent")
        return Words::tr("sends", "an Alertmanager");
    return name == "failed" ? Words::tr("could not send", "an Alertmanager")
                            : Words::tr("does not send", "an Alertmanager");
}

/// Translates a link state or a check's verdict. Returns unknown names unchanged.
std::string state(const std::string& name)
{
    static const std::map<std::string_view, const char*> words{{"cut", Words::marked("cut")},
        {"healthy", Words::marked("restored")}, {"bad", Words::marked("degraded")}, {"pass", Words::marked("passed")},
        {"fail", Words::marked("failed")}, {"unknown", Words::marked("not decided yet")}};
    const auto found = words.find(name);
    return found == words.end() ? name : Words::tr(found->second);
}

/// Returns a decision's full explanation if nothing was sent. Otherwise returns only its remark, because the receiver's
/// event shows what was sent.
std::string more(const Event& event)
{
    return event.fieldText("outcome") == "sent" ? event.fieldText("remark") : event.text;
}

std::string pace(const Event& event)
{
    const auto asked = event.fieldNumber("asked"), reached = event.fieldNumber("reached");
    return reached < asked
        ? filled(Words::tr("%1: this machine is too slow for %2"), {spokenSpeed(reached), spokenSpeed(asked)})
        : filled(Words::tr("%1 again", "a speed"), {spokenSpeed(reached)});
}

/// Returns the singular noun for a count field, e.g. "alert" for "alerts", or an empty string for other fields.
std::string nounOf(std::string_view name)
{
    return name == "alerts" ? "alert" : name == "samples" ? "sample" : name == "members" ? "Alertmanager" : "";
}

struct Filled {
    std::string text;
    bool isWhole = true; ///< False if any placeholder had an empty value.
};

Filled fill(const Event& event, std::string_view text);

/// Formats a `fault` event with a template from the fault table. Falls back to the fault's name, since a newer
/// recording may have unknown faults.
std::string faultWords(const Event& event, std::string_view Fault::*which)
{
    const auto* fault = faultNamed(event.fieldText("fault"));
    const bool hasWords = fault && !(fault->*which).empty();
    return hasWords ? fill(event, Words::tr((fault->*which).data())).text : event.fieldText("fault");
}

/// Returns the text for the placeholder `name`: an event field, or a value derived from several.
std::string valueOf(const Event& event, std::string_view name)
{
    if (name == "text")
        return event.text;
    if (name == "reason")
        return reasonInWords(event.reason);
    if (name == "more")
        return more(event);
    if (name == "node")
        return event.node;
    if (name == "fault_done" || name == "fault_label")
        return faultWords(event, name == "fault_done" ? &Fault::done : &Fault::label);
    if (name == "fault_sentence")
        return filled(event.fieldText("by") == "student" ? Words::tr("You %1") : Words::tr("The lab %1"),
            {faultWords(event, &Fault::done)});
    if (name == "no_volume")
        return event.fieldBool(name) ? Words::tr("it has no volume") : std::string();
    if (name == "state" && event.fieldText(name) == "bad" && event.field("blocked"))
        return filled(Words::tr("closed for %1", "a link, for UDP"), {event.fieldText("blocked")});
    if (name == "pace")
        return pace(event);
    if (name == "value" && !event.fieldText("says").empty())
        return event.fieldText("says");
    if (name == "group_span")
        return formatHumanDuration(std::chrono::round<Duration>(std::chrono::duration<double>(
            std::max(event.fieldNumber("group_wait"), event.fieldNumber("start_delay")))));
    if (name == "host")
        return hostOf(event.fieldText("instance"));
    if (name == "reload_result")
        return event.fieldBool("ok") ? Words::tr("configuration reloaded") : Words::tr("reload refused");
    if (name == "silence_now")
        return event.fieldText("state") == "expired" ? Words::tr("learns that the silence has expired")
                                                     : Words::tr("receives the silence");
    if (name == "turns_before")
        return positionsBefore(event.fieldInteger("position"));
    if (name == "decided")
        return outcomeInShort(event.fieldText("outcome"));
    if (name == "reason_in_short")
        return reasonInShort(event.reason);
    if (const auto noun = nounOf(name); !noun.empty() && event.field(name))
        return explain::countWords(static_cast<std::size_t>(std::max<std::int64_t>(event.fieldInteger(name), 0)), noun);
    const auto value = event.fieldText(name);
    if (name == "by")
        return who(value);
    if (name == "outcome")
        return outcome(value);
    if (name == "state" || name == "verdict")
        return state(value);
    if (name == "group")
        return groupInWords(value);
    return name == "id" && value.size() == identifierLength ? value.substr(0, identifierShown) + "…" : value;
}

Filled fill(const Event& event, std::string_view text)
{
    Filled filled;
    for (auto open = text.find('{'); open != std::string_view::npos; open = text.find('{')) {
        const auto close = text.find('}', open);
        const auto value = valueOf(event, text.substr(open + 1, close - open - 1));
        filled.isWhole = filled.isWhole && !value.empty();
        filled.text += text.substr(0, open);
        filled.text += value;
        text.remove_prefix(close + 1);
    }
    filled.text += text;
    return filled;
}

/// Returns the command template for a link change, which depends on the link's new state.
const char* commandOnLink(const Event& event)
{
    const auto state = event.fieldText("state");
    if (state == "bad" && event.field("blocked"))
        return Words::marked("blocked {blocked} on the link from {from} to {to}");
    return state == "cut"    ? Words::marked("cut the link from {from} to {to}")
        : state == "healthy" ? Words::marked("restored the link from {from} to {to}")
                             : Words::marked("degraded the link from {from} to {to}");
}

} // namespace event_words_detail

const std::map<std::string_view, EventWords>& eventWords()
{
    constexpr bool told = true, quiet = false;
    using enum Subject;
    static const std::map<std::string_view, EventWords> words{
        {kind::nodeStarted,
            {Words::marked("is started[ by {by}]"), told, Node, Words::marked("started {node}"),
                Words::marked("started[ by {by}]")}},
        {kind::nodeReady, {Words::marked("is ready"), told}},
        {kind::nodeStopping, {Words::marked("is being stopped[ by {by}]"), told}},
        {kind::nodeStopped,
            {Words::marked("has stopped"), told, Node, Words::marked("stopped {node}"),
                Words::marked("stopped[ by {by}]")}},
        {kind::nodeKilled,
            {Words::marked("is killed[ by {by}]"), told, Node, Words::marked("killed {node}"),
                Words::marked("killed[ by {by}]")}},
        {kind::nodePaused,
            {Words::marked("is paused[ by {by}]"), told, Node, Words::marked("paused {node}"),
                Words::marked("paused[ by {by}]")}},
        {kind::nodeResumed,
            {Words::marked("is resumed[ by {by}]"), told, Node, Words::marked("resumed {node}"),
                Words::marked("resumed[ by {by}]")}},
        {kind::nodeWiped,
            {Words::marked("has its disk wiped[ by {by}][, because {no_volume}]"), told, Node,
                Words::marked("wiped the disk of {node}"), Words::marked("disk wiped[ by {by}]")}},
        {kind::nodeSkewed,
            {Words::marked("has a clock that is {by_seconds} s off[, set by {by}]"), told, Node,
                Words::marked("set the clock of {node}"), Words::marked("clock {by_seconds} s off[ by {by}]")}},
        {kind::nodeFailed, {Words::marked("did not start: {error}"), told, Node, {}, Words::marked("did not start")}},
        {kind::nodeSilent,
            {Words::marked("does not answer[: {error}]"), told, Node, {}, Words::marked("does not answer")}},
        {kind::nodeAnswers, {Words::marked("answers again"), told, Node, {}, Words::marked("answers again")}},
        {kind::linkChanged,
            {Words::marked("the link from {from} to {to} is {state}[ by {by}]"), told, Lab, {},
                Words::marked("{state}[ by {by}]")}},
        {kind::fault, {"{fault_sentence}", told, Lab, "{fault_done}", "{fault_label}"}},
        {kind::log, {Words::marked("{level}: [{component}: ]{msg}[: {err}]"), quiet, Other}},
        {kind::configReloaded,
            {Words::marked("reloads its configuration[: {error}]"), quiet, Node, {}, Words::marked("{reload_result}")}},
        {kind::nodeAdded,
            {Words::marked("joins the cluster[, added by {by}]"), told, Node, Words::marked("added {node}"),
                Words::marked("added[ by {by}]")}},
        {kind::nodeRemoved,
            {Words::marked("is removed from the cluster[ by {by}]"), told, Node, Words::marked("removed {node}"),
                Words::marked("removed[ by {by}]")}},
        {kind::nodeMoved,
            {Words::marked("is moved to another machine[ by {by}]"), told, Node, Words::marked("moved {node}"),
                Words::marked("moved[ by {by}]")}},
        {kind::nodeRestored,
            {Words::marked("is back in the cluster[, restored by {by}]"), told, Node, Words::marked("restored {node}"),
                Words::marked("restored[ by {by}]")}},
        {kind::configChanged,
            {Words::marked("has a new {file}[ from {by}], not loaded yet"), told, Node,
                Words::marked("changed {file} of {node}"), Words::marked("new {file}[ by {by}]")}},
        {kind::flagsChanged,
            {Words::marked("has new flags[ from {by}] for its next start"), told, Node,
                Words::marked("changed the flags of {node}"), Words::marked("new flags[ by {by}]")}},
        {kind::requestForwarded, {Words::marked("forwards a request from {from} to {to}")}},

        {kind::probeFailed, {Words::marked("fails its {probe}: {error}"), quiet, Node}},
        {kind::containerKilling,
            {Words::marked("has failed its {probe} {failures}× in a row, so Kubernetes stops it"), told, Node, {},
                Words::marked("{probe} failed {failures}×")}},
        {kind::containerBackOff,
            {Words::marked("has ended again, so Kubernetes waits {wait} s before the next start"), told, Node, {},
                Words::marked("back-off {wait} s")}},
        {kind::podReady, {Words::marked("counts as ready in Kubernetes"), told, Node, {}, Words::marked("ready")}},
        {kind::podUnready, {Words::marked("no longer counts as ready in Kubernetes"), quiet, Node}},
        {kind::podReplaced,
            {Words::marked("is replaced, because its StatefulSet has changed"), told, Node, {},
                Words::marked("rolling update")}},
        {kind::podEvicted, {Words::marked("is evicted from {machine}"), told, Node, {}, Words::marked("evicted")}},
        {kind::evictionRefused,
            {Words::marked("is not evicted, because of the budget {budget}[: {ready} ready, and {needed} must stay]"),
                told, Node, {}, Words::marked("eviction refused")}},
        {kind::podPending,
            {Words::marked("has no machine[. Cordoned or off: {closed}][. Too close to other pods: {taken}]"), told,
                Node, {}, Words::marked("Pending")}},
        {kind::podScheduled,
            {Words::marked("is placed on {machine}[, beside {beside}]"), told, Node, {},
                Words::marked("placed on {machine}")}},
        {kind::podIngress, {Words::marked("accepts from {from}: {open}"), quiet, Node}},
        {kind::machineCordoned,
            {Words::marked("cordons {machine}"), told, Node, {}, Words::marked("cordons {machine}")}},
        {kind::machineDrained,
            {Words::marked("has drained {machine}"), told, Node, {}, Words::marked("{machine} is empty")}},
        {kind::machineUncordoned,
            {Words::marked("uncordons {machine}"), told, Node, {}, Words::marked("uncordons {machine}")}},
        {kind::statefulSetStatus,
            {Words::marked("StatefulSet {statefulset}: {ready} of {replicas} ready, {updated} up to date"), quiet,
                Other}},

        {kind::walReplayed, {Words::marked("has restored {series} series from its write-ahead log")}},
        {kind::walRepaired,
            {Words::marked("found damage in its write-ahead log and removed everything after it[: {error}]")}},
        {kind::targetsFound, {Words::marked("discovers {targets} through {source}, for the job {job}"), told}},
        {kind::targetsGone, {Words::marked("{source} no longer lists {targets}, for the job {job}"), told, Other}},
        {kind::discoveryFailed,
            {Words::marked("could not get targets from {source}, and keeps the known ones[: {error}]")}},
        {kind::scrapeOk, {Words::marked("scraped {to}[: {samples}]")}},
        {kind::scrapeFailed, {Words::marked("could not scrape {to}[: {why}][: {error}]")}},
        {kind::targetUp, {Words::marked("finds {to} up"), quiet, Node, {}, Words::marked("{host} is up")}},
        {kind::targetDown,
            {Words::marked("finds {instance} down: {error}"), told, Node, {}, Words::marked("{host} is down")}},
        {kind::alertPending,
            {Words::marked("{alertname}[ for {instance}] is pending"), told, Other, {}, Words::marked("pending")}},
        {kind::alertFiring,
            {Words::marked("{alertname}[ for {instance}] fires"), told, Other, {}, Words::marked("firing")}},
        {kind::alertResolved,
            {Words::marked("{alertname}[ for {instance}] is resolved"), told, Other, {}, Words::marked("resolved")}},
        {kind::alertDropped,
            {Words::marked("{alertname}[ for {instance}] was pending and never fired"), quiet, Other, {},
                Words::marked("never fired")}},
        {kind::ruleFailed, {Words::marked("rule {rule} failed: {error}"), quiet, Other}},
        {kind::alertPost, {Words::marked("sends {alerts} to {to}[: {alertname}]")}},
        {kind::alertPostOk, {Words::marked("{to} accepted {alerts}"), quiet, Other}},
        {kind::alertPostFailed, {Words::marked("{to} did not accept {alerts}[: {why}][: {error}]"), quiet, Other}},
        {kind::alertLost,
            {Words::marked("no Alertmanager received {alerts}[ ({alertname})][: {why}]"), quiet, Other, {},
                Words::marked("no Alertmanager accepts its alerts")}},

        {kind::remoteWrite, {Words::marked("sends {samples} to {to}[, attempt {attempt}]")}},
        {kind::remoteWriteOk, {Words::marked("{to} accepted {samples}"), quiet, Other}},
        {kind::remoteWriteFailed,
            {Words::marked("{to} did not accept {samples}: {error}. Next attempt in {again} s"), quiet, Other}},
        {kind::remoteWriteLost,
            {Words::marked("loses {samples}, because {to} refuses them for good: {error}"), told, Node, {},
                Words::marked("loses samples")}},
        {kind::remoteWriteStuck,
            {Words::marked("cannot send to {to}: {error}. New samples wait in the write-ahead log"), told, Node, {},
                Words::marked("cannot send to {to}")}},
        {kind::remoteWriteResumed,
            {Words::marked("sends to {to} again[, {behind} s behind]"), told, Node, {},
                Words::marked("sends to {to} again")}},
        {kind::remoteWriteShards, {Words::marked("changes its parallel requests to {to} from {before} to {shards}")}},
        {kind::remoteWriteReceived, {Words::marked("stores {samples} from {from}")}},
        {kind::remoteWriteRefused,
            {Words::marked("refuses samples from {from}: {error}"), told, Node, {},
                Words::marked("refuses samples from {from}")}},
        {kind::remoteWriteSkipped, {Words::marked("ignores {samples} from {replica}, because {elected} is elected")}},
        {kind::replicaElected,
            {Words::marked("now accepts samples from {replica}[, after {silence} s without {before}]"), told, Node, {},
                Words::marked("accepts samples from {replica}")}},

        {kind::alertReceived, {Words::marked("received {alertname}[ for {instance}][ from {from}]: {status}")}},
        {kind::alertMerged, {Words::marked("updated {alertname}[ for {instance}], which it already had")}},
        {kind::groupCreated,
            {Words::marked("new group {group}[, waits {group_wait} s for more alerts]"), quiet, Other, {},
                Words::marked("group waits {group_span}")}},
        {kind::groupFlush, {Words::marked("flushes group {group}[: {firing} firing][, {resolved} resolved]")}},
        {kind::notifyWait,
            {Words::marked("waits for its turn[: {text}]"), told, Node, {}, Words::marked("waits for {turns_before}")}},
        {kind::decision,
            {Words::marked("{outcome}[: {reason}][. {more}]"), told, Node, {},
                Words::marked("{decided}: {reason_in_short}")}},
        {kind::notificationSend,
            {Words::marked("notifies {to}[: {status}][, attempt {attempt}]"), quiet, Node, {},
                Words::marked("notifies {to}")}},
        {kind::notificationRequest,
            {Words::marked("{integration} of {receiver} sends {bytes} bytes[: {method} {url}]"), quiet, Other}},
        {kind::notificationSent,
            {Words::marked("{to} accepted the notification[: {status}][, {reason}]"), quiet, Other}},
        {kind::notificationFailed,
            {Words::marked("could not send: {error}"), told, Node, {}, Words::marked("could not notify {to}")}},
        {kind::notificationReceived,
            {Words::marked("receives a[ {status}] notification from {from}[: {alertname}][ ({instances})][: {title}]"),
                told, Node, {}, Words::marked("notified by {from}")}},
        {kind::notificationRefused,
            {Words::marked("refuses a[ {status}] notification from {from} with the status {answer}[: {alertname}]"),
                told}},

        {kind::silenceCreated,
            {Words::marked("gets a new silence {matchers}"), told, Node, Words::marked("created a silence on {node}"),
                Words::marked("new silence")}},
        {kind::silenceUpdated,
            {Words::marked("changes the silence {id}[: {matchers}]"), quiet, Node, {},
                Words::marked("silence changed")}},
        {kind::silenceExpired,
            {Words::marked("expires the silence {matchers}"), told, Node, Words::marked("expired a silence on {node}"),
                Words::marked("silence expired")}},
        {kind::silenceMerged,
            {Words::marked("receives a silence by gossip, now {state}"), told, Node, {},
                Words::marked("{silence_now}")}},
        {kind::nflogLogged, {Words::marked("logs that {receiver} was notified[ about {group}]")}},
        {kind::nflogMerged,
            {Words::marked("learns by gossip from {from} that {receiver} was notified[ about {group}]")}},
        {kind::gossipSend,
            {Words::marked("sends {message} by gossip to {to}[ about {about}][, {bytes} bytes][ by {transport}]")}},
        {kind::gossipReceive,
            {Words::marked(
                "receives {message} by gossip from {from}[ about {about}][, {bytes} bytes][ by {transport}]")}},
        {kind::gossipOversized,
            {Words::marked("{message} is too large for UDP[ ({bytes} bytes)], so it is sent by TCP[ to {members}]"),
                quiet, Other}},
        {kind::gossipDropped, {Words::marked("{message} is not sent by gossip[: {reason}]"), quiet, Other}},
        {kind::memberJoined,
            {Words::marked("sees {member} in the cluster"), quiet, Node, {}, Words::marked("{member} answers again")}},
        {kind::memberLeft, {Words::marked("{member} has left the cluster"), quiet, Other}},
        {kind::memberSuspected, {Words::marked("{member} does not answer, so it is suspected"), quiet, Other}},
        {kind::memberConfirmed, {Words::marked("{from} suspects {member}, too"), quiet, Other}},
        {kind::memberFailed,
            {Words::marked("declares {member} dead"), told, Node, {}, Words::marked("{member} does not answer")}},
        {kind::memberRefuted, {Words::marked("{member} says that it is alive"), quiet, Other}},
        {kind::memberConflict, {Words::marked("{theirs} uses the name of {member}, so it is ignored"), quiet, Other}},
        {kind::clusterSettled, {Words::marked("has settled, with {members} in the cluster"), told}},
        {kind::clusterPosition, {Words::marked("is at position {position}[ in a cluster with {members}]")}},

        {kind::uiOpened, {Words::marked("opened {what}")}},
        {kind::answerGiven,
            {Words::marked("answered {id}: {value}"), quiet, Node, Words::marked("answered “{value}”")}},
        {kind::stepStarted, {Words::marked("step “{title}” begins"), quiet, Lab}},
        {kind::roundStarted, {Words::marked("round “{title}” begins"), quiet, Lab}},
        {kind::move, {Words::marked("a move in the challenge: {fault_label}"), quiet, Lab}},
        {kind::drillStarted, {Words::marked("the drill begins"), told, Lab}},
        {kind::drillProgress, {Words::marked("the drill has done {done} of {all} runs"), quiet, Lab}},
        {kind::drillEnded, {Words::marked("the drill is over"), told, Lab}},
        {kind::stepPassed, {Words::marked("step “{title}” is done"), quiet, Lab}},
        {kind::checkChanged, {Words::marked("check “{title}”: {verdict}"), quiet, Lab}},
        {kind::labReady, {Words::marked("the cluster is ready"), quiet, Lab}},
        {kind::labPace, {Words::marked("the lab runs at {pace}"), told, Lab}},
        {kind::labFinished, {Words::marked("finished: {verdict}[, {score} points]"), quiet, Lab}},
    };
    return words;
}

namespace event_words_detail {

/// Translates the template `member` for the event's kind, and expands its placeholders and optional parts.
std::string told(const Event& event, std::string_view EventWords::*which)
{
    const auto found = eventWords().find(event.kind);
    if (found == eventWords().end() || (found->second.*which).empty())
        return {};
    std::string sentence;
    const auto words = Words::tr((found->second.*which).data());
    std::string_view text = words;
    while (!text.empty()) {
        const auto open = std::min(text.find('['), text.size());
        sentence += fill(event, text.substr(0, open)).text;
        text.remove_prefix(open);
        if (text.empty())
            break;
        const auto close = text.find(']');
        if (const auto part = fill(event, text.substr(1, close - 1)); part.isWhole)
            sentence += part.text;
        text.remove_prefix(close + 1);
    }
    return sentence;
}

} // namespace event_words_detail

std::string eventInWords(const Event& event) { return event_words_detail::told(event, &EventWords::text); }

std::string eventInBrief(const Event& event) { return event_words_detail::told(event, &EventWords::brief); }

std::string sentenceOf(const Event& event)
{
    const auto found = eventWords().find(event.kind);
    const bool isTold = found != eventWords().end() && found->second.isTold;
    const bool isNoWait = event.kind == kind::notifyWait && event.fieldNumber("wait") <= 0; // position 0
    // one of many links of a machine or zone
    const bool isOfPlace = event.kind == kind::linkChanged && event.field("place");
    return isTold && !isNoWait && !isOfPlace ? eventInWords(event) : std::string();
}

std::optional<std::string> commandOf(const Event& event)
{
    static constexpr std::array<std::string_view, 4> people{"student", "solve", "setup", "api"};
    const bool isOnPurpose = event.kind == kind::answerGiven || event.kind == kind::silenceCreated ||
        std::ranges::find(people, event.fieldText("by")) != people.end();
    const auto found = eventWords().find(event.kind);
    // the machine or zone fault is the command
    const bool cameWithPlace = event.kind != kind::fault && event.field("place");
    if (!isOnPurpose || cameWithPlace || found == eventWords().end())
        return std::nullopt;
    const auto command =
        event.kind == kind::linkChanged ? event_words_detail::commandOnLink(event) : found->second.command;
    if (command.empty())
        return std::nullopt;
    return event_words_detail::fill(event, Words::tr(command.data())).text;
}

std::string outcomeInShort(std::string_view outcome)
{
    if (outcome == "sent")
        return Words::tr("sent", "a notification");
    return outcome == "failed" ? Words::tr("failed", "a notification") : Words::tr("not sent", "a notification");
}

std::string withNode(const Event& event, const std::string& words)
{
    const auto found = eventWords().find(event.kind);
    switch (found == eventWords().end() ? Subject::Node : found->second.subject) {
    case Subject::Lab:
        return words;
    case Subject::Other:
        return filled(Words::tr("%1: %2", "a node, and what it tells"), {event.node, words});
    case Subject::Node:
        break;
    }
    return event.node + " " + words;
}

std::string hostOf(std::string_view instance) { return std::string(instance.substr(0, instance.rfind(':'))); }

std::string groupInWords(std::string_view groupKey)
{
    const auto at = groupKey.rfind(":{");
    return std::string(at == std::string_view::npos ? groupKey : groupKey.substr(at + 1));
}

} // namespace halab::lab
