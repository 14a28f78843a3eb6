#include "lab/words/event_text.h"

#include "base/human_duration.h"
#include "base/i18n.h"
#include "base/text.h"
#include "cluster/design/vocabulary.h"
#include "cluster/nodes/faults.h"
#include "exercise/vocabulary.h"
#include "explain/formatting.h"
#include "host/reason_texts.h"
#include "host/vocabulary.h"
#include "lab/checks/judge.h"
#include "tracking/event_fields.h"
#include "tracking/group_key.h"

#include <algorithm>
#include <array>
#include <chrono>

namespace halab::lab {

namespace {

std::string describeEventReason(const Event& event)
{
    if (field::isEntryAhead(event))
        return I18n::tr("a wrong clock has dated its log entry in the future, so it cannot log what it sends");
    if (const std::string peer = field::otherAlertsAt(event); !peer.empty())
        return formatText(
            I18n::tr("the log entry of %1 lists other alerts of this group, so this may be a repeat"), {peer});
    return reasonSentence(event.reason);
}

constexpr std::size_t uuidLength = 36, uuidPrefixLength = 8;

/// Returns the display name of the actor `by`, or an empty string for the lab's internal actions.
std::string actorText(std::string_view by)
{
    if (by == "student")
        return I18n::tr("you", "by whom");
    if (by == "kubernetes")
        return "Kubernetes";
    return by == "solve" ? I18n::tr("the lab", "by whom") : std::string();
}

/// Names the positions for which an Alertmanager at `position` waits: "position 0", "positions 0 to 2".
std::string earlierPositionsText(std::int64_t position)
{
    return position <= 1 ? I18n::tr("position 0")
                         : formatText(I18n::tr("positions 0 to %1"), {std::to_string(position - 1)});
}

std::string outcomeVerb(std::string_view name)
{
    if (name == "sent")
        return I18n::tr("sends", "an Alertmanager");
    return name == "failed" ? I18n::tr("could not send", "an Alertmanager")
                            : I18n::tr("does not send", "an Alertmanager");
}

/// Returns the translated display text for a network link's state or an exercise check's verdict, such as "degraded"
/// for "bad". Returns unknown names unchanged.
std::string stateOrVerdictText(const std::string& name)
{
    static const std::map<std::string_view, const char*> texts{{"cut", I18n::trNoop("cut")},
        {"healthy", I18n::trNoop("restored")}, {"bad", I18n::trNoop("degraded")}, {"pass", I18n::trNoop("passed")},
        {"fail", I18n::trNoop("failed")}, {"unknown", I18n::trNoop("not decided yet")}};
    const auto found = texts.find(name);
    return found == texts.end() ? name : I18n::tr(found->second);
}

/// Returns the detail text for an Alertmanager's decision whether to notify. If nothing was sent, this is the event's
/// full explanation. Otherwise it is only the "remark" field, because the receiver's event shows what was sent.
std::string decisionDetail(const Event& event) { return field::wasSent(event) ? field::remark(event) : event.text; }

std::string paceText(const Event& event)
{
    const auto requested = event.fieldNumber("asked"), reached = event.fieldNumber("reached");
    return reached < requested
        ? formatText(I18n::tr("%1: this machine is too slow for %2"), {spokenSpeed(reached), spokenSpeed(requested)})
        : formatText(I18n::tr("%1 again", "a speed"), {spokenSpeed(reached)});
}

/// Returns the singular noun for a count field, e.g. "alert" for "alerts", or an empty string for other fields.
std::string countedNounOf(std::string_view name)
{
    return name == "alerts" ? "alert" : name == "samples" ? "sample" : name == "members" ? "Alertmanager" : "";
}

struct ExpandedTemplate {
    std::string text;
    bool hasAllFields = true; ///< False if any placeholder had an empty value.
};

ExpandedTemplate expandFields(const Event& event, std::string_view text);

/// Formats a `fault` event with a template from the fault table. Falls back to the fault's name, since a newer
/// recording may have unknown faults.
std::string faultTemplateText(const Event& event, std::string_view FaultDefinition::*member)
{
    const auto* fault = faultNamed(event.fieldText("fault"));
    const bool hasText = fault && !(fault->*member).empty();
    return hasText ? expandFields(event, I18n::tr((fault->*member).data())).text : event.fieldText("fault");
}

/// Returns the text for the placeholder `name`: an event field, or a value derived from several.
std::string placeholderValue(const Event& event, std::string_view name)
{
    if (name == "text")
        return event.text;
    if (name == "reason")
        return describeEventReason(event);
    if (name == "more")
        return decisionDetail(event);
    if (name == "node")
        return event.node;
    if (name == "fault_done" || name == "fault_label")
        return faultTemplateText(
            event, name == "fault_done" ? &FaultDefinition::pastTenseText : &FaultDefinition::label);
    if (name == "fault_sentence")
        return formatText(field::isByStudent(event) ? I18n::tr("You %1") : I18n::tr("The lab %1"),
            {faultTemplateText(event, &FaultDefinition::pastTenseText)});
    if (name == "no_volume")
        return event.fieldBool(name) ? I18n::tr("it has no volume") : std::string();
    if (name == "state" && field::state(event) == "bad" && event.field("blocked"))
        return formatText(I18n::tr("closed for %1", "a link, for UDP"), {event.fieldText("blocked")});
    if (name == "pace")
        return paceText(event);
    if (name == "value" && !event.fieldText("says").empty())
        return event.fieldText("says");
    if (name == "group_span")
        return formatHumanDuration(std::max(field::groupWait(event), field::startDelay(event)));
    if (name == "instances" && field::resolvedAlerts.isIn(event))
        return formatText(I18n::tr("firing: %1; resolved: %2", "the alerts of a notification"),
            {field::firingAlerts(event), field::resolvedAlerts(event)});
    if (name == "host")
        return hostOf(field::instance(event));
    if (name == "reload_result")
        return event.fieldBool("ok") ? I18n::tr("configuration reloaded") : I18n::tr("reload refused");
    if (name == "silence_now")
        return field::isExpired(event) ? I18n::tr("learns that the silence has expired")
                                       : I18n::tr("receives the silence");
    if (name == "turns_before")
        return earlierPositionsText(field::position(event));
    if (name == "decided")
        return formatOutcomeBrief(field::outcome(event));
    if (name == "reason_in_short")
        return reasonLabel(event.reason);
    if (const auto noun = countedNounOf(name); !noun.empty() && event.field(name))
        return explain::formatCount(
            static_cast<std::size_t>(std::max<std::int64_t>(event.fieldInteger(name), 0)), noun);
    const auto value = event.fieldText(name);
    if (name == "by")
        return actorText(value);
    if (name == "outcome")
        return outcomeVerb(value);
    if (name == "state" || name == "verdict")
        return stateOrVerdictText(value);
    if (name == "group")
        return tracking::formatGroupLabels(value);
    return name == "id" && value.size() == uuidLength ? value.substr(0, uuidPrefixLength) + "…" : value;
}

ExpandedTemplate expandFields(const Event& event, std::string_view text)
{
    ExpandedTemplate expanded;
    for (auto open = text.find('{'); open != std::string_view::npos; open = text.find('{')) {
        const auto close = text.find('}', open);
        const auto value = placeholderValue(event, text.substr(open + 1, close - open - 1));
        expanded.hasAllFields = expanded.hasAllFields && !value.empty();
        expanded.text += text.substr(0, open);
        expanded.text += value;
        text.remove_prefix(close + 1);
    }
    expanded.text += text;
    return expanded;
}

/// Returns the text template that describes a change to a network link, such as "cut the link from {from} to {to}". The
/// template depends on the link's new state.
const char* linkCommandTemplate(const Event& event)
{
    const auto state = field::state(event);
    if (state == "bad" && event.field("blocked"))
        return I18n::trNoop("blocked {blocked} on the link from {from} to {to}");
    return state == "cut"    ? I18n::trNoop("cut the link from {from} to {to}")
        : state == "healthy" ? I18n::trNoop("restored the link from {from} to {to}")
                             : I18n::trNoop("degraded the link from {from} to {to}");
}

} // namespace

const std::map<std::string_view, EventTemplates>& eventTemplates()
{
    constexpr bool notable = true, routine = false;
    using enum EventSubject;
    static const std::map<std::string_view, EventTemplates> templates{
        {kind::nodeStarted,
            {I18n::trNoop("is started[ by {by}]"), notable, Node, I18n::trNoop("started {node}"),
                I18n::trNoop("started[ by {by}]")}},
        {kind::nodeReady, {I18n::trNoop("is ready"), notable}},
        {kind::nodeStopping, {I18n::trNoop("is being stopped[ by {by}]"), notable}},
        {kind::nodeStopped,
            {I18n::trNoop("has stopped"), notable, Node, I18n::trNoop("stopped {node}"),
                I18n::trNoop("stopped[ by {by}]")}},
        {kind::nodeKilled,
            {I18n::trNoop("is killed[ by {by}]"), notable, Node, I18n::trNoop("killed {node}"),
                I18n::trNoop("killed[ by {by}]")}},
        {kind::nodePaused,
            {I18n::trNoop("is paused[ by {by}]"), notable, Node, I18n::trNoop("paused {node}"),
                I18n::trNoop("paused[ by {by}]")}},
        {kind::nodeResumed,
            {I18n::trNoop("is resumed[ by {by}]"), notable, Node, I18n::trNoop("resumed {node}"),
                I18n::trNoop("resumed[ by {by}]")}},
        {kind::nodeWiped,
            {I18n::trNoop("has its disk wiped[ by {by}][, because {no_volume}]"), notable, Node,
                I18n::trNoop("wiped the disk of {node}"), I18n::trNoop("disk wiped[ by {by}]")}},
        {kind::nodeSkewed,
            {I18n::trNoop("has a clock that is {by_seconds} s off[, set by {by}]"), notable, Node,
                I18n::trNoop("set the clock of {node}"), I18n::trNoop("clock {by_seconds} s off[ by {by}]")}},
        {kind::nodeFailed, {I18n::trNoop("did not start: {error}"), notable, Node, {}, I18n::trNoop("did not start")}},
        {kind::nodeSilent,
            {I18n::trNoop("does not answer[: {error}]"), notable, Node, {}, I18n::trNoop("does not answer")}},
        {kind::nodeAnswers, {I18n::trNoop("answers again"), notable, Node, {}, I18n::trNoop("answers again")}},
        {kind::linkChanged,
            {I18n::trNoop("the link from {from} to {to} is {state}[ by {by}]"), notable, Lab, {},
                I18n::trNoop("{state}[ by {by}]")}},
        {kind::fault, {"{fault_sentence}", notable, Lab, "{fault_done}", "{fault_label}"}},
        {kind::log, {I18n::trNoop("{level}: [{component}: ]{msg}[: {err}]"), routine, Other}},
        {kind::configReloaded,
            {I18n::trNoop("reloads its configuration[: {error}]"), routine, Node, {}, I18n::trNoop("{reload_result}")}},
        {kind::nodeAdded,
            {I18n::trNoop("joins the cluster[, added by {by}]"), notable, Node, I18n::trNoop("added {node}"),
                I18n::trNoop("added[ by {by}]")}},
        {kind::nodeRemoved,
            {I18n::trNoop("is removed from the cluster[ by {by}]"), notable, Node, I18n::trNoop("removed {node}"),
                I18n::trNoop("removed[ by {by}]")}},
        {kind::nodeMoved,
            {I18n::trNoop("is moved to another machine[ by {by}]"), notable, Node, I18n::trNoop("moved {node}"),
                I18n::trNoop("moved[ by {by}]")}},
        {kind::nodeRestored,
            {I18n::trNoop("is back in the cluster[, restored by {by}]"), notable, Node, I18n::trNoop("restored {node}"),
                I18n::trNoop("restored[ by {by}]")}},
        {kind::configChanged,
            {I18n::trNoop("has a new {file}[ from {by}], not loaded yet"), notable, Node,
                I18n::trNoop("changed {file} of {node}"), I18n::trNoop("new {file}[ by {by}]")}},
        {kind::flagsChanged,
            {I18n::trNoop("has new flags[ from {by}] for its next start"), notable, Node,
                I18n::trNoop("changed the flags of {node}"), I18n::trNoop("new flags[ by {by}]")}},
        {kind::requestForwarded, {I18n::trNoop("forwards a request from {from} to {to}")}},

        {kind::probeFailed, {I18n::trNoop("fails its {probe}: {error}"), routine, Node}},
        {kind::containerKilling,
            {I18n::trNoop("has failed its {probe} {failures}× in a row, so Kubernetes stops it"), notable, Node, {},
                I18n::trNoop("{probe} failed {failures}×")}},
        {kind::containerBackOff,
            {I18n::trNoop("has ended again, so Kubernetes waits {wait} s before the next start"), notable, Node, {},
                I18n::trNoop("back-off {wait} s")}},
        {kind::podReady, {I18n::trNoop("counts as ready in Kubernetes"), notable, Node, {}, I18n::trNoop("ready")}},
        {kind::podUnready, {I18n::trNoop("no longer counts as ready in Kubernetes"), routine, Node}},
        {kind::podReplaced,
            {I18n::trNoop("is replaced, because its StatefulSet has changed"), notable, Node, {},
                I18n::trNoop("rolling update")}},
        {kind::podEvicted, {I18n::trNoop("is evicted from {machine}"), notable, Node, {}, I18n::trNoop("evicted")}},
        {kind::evictionRefused,
            {I18n::trNoop("is not evicted, because of the budget {budget}[: {ready} ready, and {needed} must stay]"),
                notable, Node, {}, I18n::trNoop("eviction refused")}},
        {kind::podPending,
            {I18n::trNoop("has no machine[. Cordoned or off: {closed}][. Too close to other pods: {taken}]"), notable,
                Node, {}, I18n::trNoop("Pending")}},
        {kind::podScheduled,
            {I18n::trNoop("is placed on {machine}[, beside {beside}]"), notable, Node, {},
                I18n::trNoop("placed on {machine}")}},
        {kind::podIngress, {I18n::trNoop("accepts from {from}: {open}"), routine, Node}},
        {kind::machineCordoned,
            {I18n::trNoop("cordons {machine}"), notable, Node, {}, I18n::trNoop("cordons {machine}")}},
        {kind::machineDrained,
            {I18n::trNoop("has drained {machine}"), notable, Node, {}, I18n::trNoop("{machine} is empty")}},
        {kind::machineUncordoned,
            {I18n::trNoop("uncordons {machine}"), notable, Node, {}, I18n::trNoop("uncordons {machine}")}},
        {kind::statefulSetStatus,
            {I18n::trNoop("StatefulSet {statefulset}: {ready} of {replicas} ready, {updated} up to date"), routine,
                Other}},

        {kind::walReplayed, {I18n::trNoop("has restored {series} series from its write-ahead log")}},
        {kind::walRepaired,
            {I18n::trNoop("found damage in its write-ahead log and removed everything after it[: {error}]")}},
        {kind::targetsFound, {I18n::trNoop("discovers {targets} through {source}, for the job {job}"), notable}},
        {kind::targetsGone, {I18n::trNoop("{source} no longer lists {targets}, for the job {job}"), notable, Other}},
        {kind::discoveryFailed,
            {I18n::trNoop("could not get targets from {source}, and keeps the known ones[: {error}]")}},
        {kind::scrapeOk, {I18n::trNoop("scraped {to}[: {samples}]")}},
        {kind::scrapeFailed, {I18n::trNoop("could not scrape {to}[: {why}][: {error}]")}},
        {kind::targetUp, {I18n::trNoop("finds {to} up"), routine, Node, {}, I18n::trNoop("{host} is up")}},
        {kind::targetDown,
            {I18n::trNoop("finds {instance} down: {error}"), notable, Node, {}, I18n::trNoop("{host} is down")}},
        {kind::alertPending,
            {I18n::trNoop("{alertname}[ for {instance}] is pending"), notable, Other, {}, I18n::trNoop("pending")}},
        {kind::alertFiring,
            {I18n::trNoop("{alertname}[ for {instance}] fires"), notable, Other, {}, I18n::trNoop("firing")}},
        {kind::alertResolved,
            {I18n::trNoop("{alertname}[ for {instance}] is resolved"), notable, Other, {}, I18n::trNoop("resolved")}},
        {kind::alertDropped,
            {I18n::trNoop("{alertname}[ for {instance}] was pending and never fired"), routine, Other, {},
                I18n::trNoop("never fired")}},
        {kind::ruleFailed, {I18n::trNoop("rule {rule} failed: {error}"), routine, Other}},
        {kind::alertPost, {I18n::trNoop("sends {alerts} to {to}[: {alertname}]")}},
        {kind::alertPostOk, {I18n::trNoop("{to} accepted {alerts}"), routine, Other}},
        {kind::alertPostFailed, {I18n::trNoop("{to} did not accept {alerts}[: {why}][: {error}]"), routine, Other}},
        {kind::alertLost,
            {I18n::trNoop("no Alertmanager received {alerts}[ ({alertname})][: {why}]"), routine, Other, {},
                I18n::trNoop("no Alertmanager accepts its alerts")}},

        {kind::remoteWrite, {I18n::trNoop("sends {samples} to {to}[, attempt {attempt}]")}},
        {kind::remoteWriteOk, {I18n::trNoop("{to} accepted {samples}"), routine, Other}},
        {kind::remoteWriteFailed,
            {I18n::trNoop("{to} did not accept {samples}: {error}. Next attempt in {again} s"), routine, Other}},
        {kind::remoteWriteLost,
            {I18n::trNoop("loses {samples}, because {to} refuses them for good: {error}"), notable, Node, {},
                I18n::trNoop("loses samples")}},
        {kind::remoteWriteStuck,
            {I18n::trNoop("cannot send to {to}: {error}. New samples wait in the write-ahead log"), notable, Node, {},
                I18n::trNoop("cannot send to {to}")}},
        {kind::remoteWriteResumed,
            {I18n::trNoop("sends to {to} again[, {behind} s behind]"), notable, Node, {},
                I18n::trNoop("sends to {to} again")}},
        {kind::remoteWriteShards, {I18n::trNoop("changes its parallel requests to {to} from {before} to {shards}")}},
        {kind::remoteWriteReceived, {I18n::trNoop("stores {samples} from {from}")}},
        {kind::remoteWriteRefused,
            {I18n::trNoop("refuses samples from {from}: {error}"), notable, Node, {},
                I18n::trNoop("refuses samples from {from}")}},
        {kind::remoteWriteSkipped, {I18n::trNoop("ignores {samples} from {replica}, because {elected} is elected")}},
        {kind::replicaElected,
            {I18n::trNoop("now accepts samples from {replica}[, after {silence} s without {before}]"), notable, Node,
                {}, I18n::trNoop("accepts samples from {replica}")}},

        {kind::alertReceived, {I18n::trNoop("received {alertname}[ for {instance}][ from {from}]: {status}")}},
        {kind::alertMerged, {I18n::trNoop("updated {alertname}[ for {instance}], which it already had")}},
        {kind::groupCreated,
            {I18n::trNoop("new group {group}[, waits {group_wait} s for more alerts]"), routine, Other, {},
                I18n::trNoop("group waits {group_span}")}},
        {kind::groupFlush, {I18n::trNoop("flushes group {group}[: {firing} firing][, {resolved} resolved]")}},
        {kind::notifyWait,
            {I18n::trNoop("waits for its turn[: {text}]"), notable, Node, {},
                I18n::trNoop("waits for {turns_before}")}},
        {kind::decision,
            {I18n::trNoop("{outcome}[: {reason}][. {more}]"), notable, Node, {},
                I18n::trNoop("{decided}: {reason_in_short}")}},
        {kind::notificationSend,
            {I18n::trNoop("notifies {to}[: {status}][, attempt {attempt}]"), routine, Node, {},
                I18n::trNoop("notifies {to}")}},
        {kind::notificationRequest,
            {I18n::trNoop("{integration} of {receiver} sends {bytes} bytes[: {method} {url}]"), routine, Other}},
        {kind::notificationSent,
            {I18n::trNoop("{to} accepted the notification[: {status}][, {reason}]"), routine, Other}},
        {kind::notificationFailed,
            {I18n::trNoop("could not send: {error}"), notable, Node, {}, I18n::trNoop("not confirmed by {to}")}},
        {kind::notificationReceived,
            {I18n::trNoop("receives a[ {status}] notification from {from}[: {alertname}][ ({instances})][: {title}]"),
                notable, Node, {}, I18n::trNoop("notified by {from}")}},
        {kind::notificationRefused,
            {I18n::trNoop("refuses a[ {status}] notification from {from} with the status {answer}[: {alertname}]"),
                notable}},

        {kind::silenceCreated,
            {I18n::trNoop("gets a new silence {matchers}"), notable, Node, I18n::trNoop("created a silence on {node}"),
                I18n::trNoop("new silence")}},
        {kind::silenceUpdated,
            {I18n::trNoop("changes the silence {id}[: {matchers}]"), routine, Node, {},
                I18n::trNoop("silence changed")}},
        {kind::silenceExpired,
            {I18n::trNoop("expires the silence {matchers}"), notable, Node, I18n::trNoop("expired a silence on {node}"),
                I18n::trNoop("silence expired")}},
        {kind::silenceMerged,
            {I18n::trNoop("receives a silence by gossip, now {state}"), notable, Node, {},
                I18n::trNoop("{silence_now}")}},
        {kind::nflogLogged, {I18n::trNoop("logs that {receiver} was notified[ about {group}]")}},
        {kind::nflogMerged,
            {I18n::trNoop("learns by gossip from {from} that {receiver} was notified[ about {group}]")}},
        {kind::gossipSend,
            {I18n::trNoop("sends {message} by gossip to {to}[ about {about}][, {bytes} bytes][ by {transport}]")}},
        {kind::gossipReceive,
            {I18n::trNoop(
                "receives {message} by gossip from {from}[ about {about}][, {bytes} bytes][ by {transport}]")}},
        {kind::gossipOversized,
            {I18n::trNoop("{message} is too large for UDP[ ({bytes} bytes)], so it is sent by TCP[ to {members}]"),
                routine, Other}},
        {kind::gossipDropped, {I18n::trNoop("{message} is not sent by gossip[: {reason}]"), routine, Other}},
        {kind::memberJoined,
            {I18n::trNoop("sees {member} in the cluster"), routine, Node, {}, I18n::trNoop("{member} answers again")}},
        {kind::memberLeft, {I18n::trNoop("{member} has left the cluster"), routine, Other}},
        {kind::memberSuspected, {I18n::trNoop("{member} does not answer, so it is suspected"), routine, Other}},
        {kind::memberConfirmed, {I18n::trNoop("{from} suspects {member}, too"), routine, Other}},
        {kind::memberFailed,
            {I18n::trNoop("declares {member} dead"), notable, Node, {}, I18n::trNoop("{member} does not answer")}},
        {kind::memberRefuted, {I18n::trNoop("{member} says that it is alive"), routine, Other}},
        {kind::memberConflict, {I18n::trNoop("{theirs} uses the name of {member}, so it is ignored"), routine, Other}},
        {kind::clusterSettled, {I18n::trNoop("has settled, with {members} in the cluster"), notable}},
        {kind::clusterPosition, {I18n::trNoop("is at position {position}[ in a cluster with {members}]")}},

        {kind::uiOpened, {I18n::trNoop("opened {what}")}},
        {kind::answerGiven,
            {I18n::trNoop("answered {id}: {value}"), routine, Node, I18n::trNoop("answered “{value}”")}},
        {kind::stepStarted, {I18n::trNoop("step “{title}” begins"), routine, Lab}},
        {kind::roundStarted, {I18n::trNoop("round “{title}” begins"), routine, Lab}},
        {kind::move, {I18n::trNoop("a move in the challenge: {fault_label}"), routine, Lab}},
        {kind::drillStarted, {I18n::trNoop("the drill begins"), notable, Lab}},
        {kind::drillProgress, {I18n::trNoop("the drill has done {done} of {all} runs"), routine, Lab}},
        {kind::drillTrial, {I18n::trNoop("the drill has tried: {title}"), routine, Lab}},
        {kind::drillEnded, {I18n::trNoop("the drill is over"), notable, Lab}},
        {kind::stepPassed, {I18n::trNoop("step “{title}” is done"), routine, Lab}},
        {kind::checkChanged, {I18n::trNoop("check “{title}”: {verdict}"), routine, Lab}},
        {kind::tryStarted, {I18n::trNoop("the drill of the incident begins"), routine, Lab}},
        {kind::labReady, {I18n::trNoop("the cluster is ready"), routine, Lab}},
        {kind::labPace, {I18n::trNoop("the lab runs at {pace}"), notable, Lab}},
        {kind::labFinished, {I18n::trNoop("finished: {verdict}[, {score} points]"), routine, Lab}},
    };
    return templates;
}

namespace {

/// Returns translated text for `event`, built from the text template for its kind. `member` selects which field of
/// EventTemplates to use. Placeholders are filled from the event's fields, and a part in [brackets] is omitted if one
/// of its fields is missing.
std::string expandEventTemplate(const Event& event, std::string_view EventTemplates::*member)
{
    const auto found = eventTemplates().find(event.kind);
    if (found == eventTemplates().end() || (found->second.*member).empty())
        return {};
    std::string sentence;
    const auto translated = I18n::tr((found->second.*member).data());
    std::string_view text = translated;
    while (!text.empty()) {
        const auto open = std::min(text.find('['), text.size());
        sentence += expandFields(event, text.substr(0, open)).text;
        text.remove_prefix(open);
        if (text.empty())
            break;
        const auto close = text.find(']');
        if (const auto part = expandFields(event, text.substr(1, close - 1)); part.hasAllFields)
            sentence += part.text;
        text.remove_prefix(close + 1);
    }
    return sentence;
}

} // namespace

std::string formatEventText(const Event& event) { return expandEventTemplate(event, &EventTemplates::text); }

std::string formatEventBrief(const Event& event) { return expandEventTemplate(event, &EventTemplates::brief); }

std::string formatNotableEvent(const Event& event)
{
    const auto found = eventTemplates().find(event.kind);
    const bool isNotable = found != eventTemplates().end() && found->second.isNotable;
    const bool isNoWait = event.kind == kind::notifyWait && field::wait(event) == Duration::zero(); // position 0
    // one of many links of a machine or zone
    const bool isPartOfSiteFault = event.kind == kind::linkChanged && event.field("place");
    return isNotable && !isNoWait && !isPartOfSiteFault ? formatEventText(event) : std::string();
}

std::optional<std::string> formatEventAsCommand(const Event& event)
{
    static constexpr std::array<std::string_view, 4> deliberateActors{"student", "solve", "setup", "api"};
    const bool isDeliberate = event.kind == kind::answerGiven || event.kind == kind::silenceCreated ||
        std::ranges::contains(deliberateActors, field::actor(event));
    const auto found = eventTemplates().find(event.kind);
    // the machine or zone fault is the command
    const bool isPartOfSiteFault = event.kind != kind::fault && event.field("place");
    if (!isDeliberate || isPartOfSiteFault || found == eventTemplates().end())
        return std::nullopt;
    const auto command = event.kind == kind::linkChanged ? linkCommandTemplate(event) : found->second.command;
    if (command.empty())
        return std::nullopt;
    return expandFields(event, I18n::tr(command.data())).text;
}

std::string formatOutcomeBrief(std::string_view outcome)
{
    if (outcome == "sent")
        return I18n::tr("sent", "a notification");
    return outcome == "failed" ? I18n::tr("failed", "a notification") : I18n::tr("not sent", "a notification");
}

std::string prefixWithNode(const Event& event, const std::string& text)
{
    const auto found = eventTemplates().find(event.kind);
    switch (found == eventTemplates().end() ? EventSubject::Node : found->second.subject) {
    case EventSubject::Lab:
        return text;
    case EventSubject::Other:
        return formatText(I18n::tr("%1: %2", "a node, and what it tells"), {event.node, text});
    case EventSubject::Node:
        break;
    }
    return event.node + " " + text;
}

std::string describeEvent(const Event& event)
{
    const auto to = field::to(event);
    if (event.kind == kind::gossipSend)
        return formatText(event.fieldText("message") == "silence" ? I18n::tr("%1 sends a silence to %2")
                                                                  : I18n::tr("%1 sends its notification log to %2"),
            {event.node, to});
    if (event.kind == kind::alertPost)
        return formatText(I18n::tr("%1 sends %2 to %3"), {event.node, field::alertName(event), to});
    if (event.kind == kind::notificationSend)
        return formatText(I18n::tr("%1 notifies %2"), {event.node, to});
    return prefixWithNode(event, formatEventText(event));
}

std::string formatLogMessage(const Event& event)
{
    const auto component = event.fieldText("component");
    auto out = (component.empty() ? "" : component + ": ") + event.fieldText("msg");
    for (const auto& [key, value] : event.fields)
        if (key != "level" && key != "component" && key != "msg")
            out += ' ' + key + '=' + std::string(trimSpace(event.fieldText(key)));
    return out;
}

std::string hostOf(std::string_view instance) { return std::string(instance.substr(0, instance.rfind(':'))); }

} // namespace halab::lab
