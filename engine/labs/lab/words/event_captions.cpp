#include "lab/words/event_captions.h"

#include "base/clock_text.h"
#include "base/human_duration.h"
#include "base/i18n.h"
#include "exercise/snapshot.h"
#include "exercise/vocabulary.h"
#include "host/vocabulary.h"
#include "lab/words/event_text.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace halab::lab {

namespace {

struct CaptionRule {
    std::string_view kind;
    /// The sentence, with %1 for the node, %2 for the value of `subject`, and %3 for the alert. If it is nullptr,
    /// the event's ordinary text is used.
    const char* sentence = nullptr;
    tracking::TextField subject = {};
    std::string_view variant = {}; ///< If not empty, the reason, status or state that the event must have.
    bool isPerNode = true; ///< False if a second node that reports the same is no news.
};

constexpr bool onAnyNode = false;

constexpr auto captionRules = std::to_array<CaptionRule>({
    {kind::targetDown, I18n::trNoop("%1 could not scrape %2."), field::to, {}, onAnyNode},
    {kind::alertPending, I18n::trNoop("The alert %3 is pending on %1."), field::instance, {}, onAnyNode},
    {kind::alertFiring, I18n::trNoop("The alert %3 is firing on %1."), field::instance, {}, onAnyNode},
    {kind::alertResolved, I18n::trNoop("The alert %3 has ended on %1."), field::instance, {}, onAnyNode},
    {kind::alertLost, I18n::trNoop("No Alertmanager has accepted the alerts of %1.")},
    {kind::notificationReceived, I18n::trNoop("%2 has notified %1 that %3 is firing."), field::from, "firing"},
    {kind::notificationReceived, I18n::trNoop("%2 has notified %1 that %3 is resolved."), field::from, "resolved"},
    {kind::notificationFailed, I18n::trNoop("%1 could not deliver a notification to %2."), field::to},
    {kind::decision, I18n::trNoop("%1 does not repeat the notification that its peer has sent."), field::group,
        reason::deduplicated},
    {kind::decision, I18n::trNoop("A silence has kept %1 from notifying."), field::group, reason::silenced},
    {kind::decision, I18n::trNoop("An inhibition has kept %1 from notifying."), field::group, reason::inhibited},
    {kind::silenceMerged, I18n::trNoop("%1 has received a silence by gossip."), field::id, "active"},
    {kind::silenceMerged, I18n::trNoop("%1 has learned by gossip that a silence has ended."), field::id, "expired"},
    {kind::memberFailed, I18n::trNoop("%1 has given up on its peer %2."), field::member},
    {kind::memberLeft, I18n::trNoop("%1 knows that its peer %2 has left."), field::member},
    {kind::memberJoined, I18n::trNoop("%1 has found its peer %2."), field::member, {}, onAnyNode},
    {kind::remoteWriteStuck, I18n::trNoop("%1 could not send its samples to %2."), field::to},
    {kind::remoteWriteResumed, I18n::trNoop("%1 sends its samples to %2 again."), field::to},
    {kind::replicaElected},
    {kind::nodeFailed},
    {kind::containerKilling},
    {kind::containerBackOff},
    {kind::podEvicted},
    {kind::evictionRefused},
    {kind::podPending},
    {kind::podScheduled},
    {kind::podReady},
    {kind::podUnready},
});

bool appliesTo(const CaptionRule& rule, const Event& event)
{
    return rule.kind == event.kind &&
        (rule.variant.empty() || rule.variant == event.reason || rule.variant == field::status(event) ||
            rule.variant == field::state(event));
}

/// Returns the name of the event's alert with its instances, such as "AppDown (app-1:8080)".
std::string alertWithInstance(const Event& event)
{
    constexpr std::size_t instancesBytesMax = 60;
    const auto name = field::alertName(event), instances = field::instances.valueOr(event, field::instance(event));
    return instances.empty() || instances.size() > instancesBytesMax ? name : name + " (" + instances + ')';
}

/// Returns the caption of a notification that has both firing and resolved alerts.
std::string describeMixedNotification(const Event& event)
{
    constexpr std::size_t alertsBytesMax = 100;
    const auto firing = field::firingAlerts(event), resolved = field::resolvedAlerts(event);
    if (firing.empty() || firing.size() + resolved.size() > alertsBytesMax)
        return formatText(I18n::tr("%1 has notified %2 of several alerts: %3 firing and %4 resolved."),
            {field::from(event), event.node, field::firing.text(event), field::resolved.text(event)});
    return formatText(I18n::tr("%1 has notified %2 that %3 is firing and %4 is resolved."),
        {field::from(event), event.node, firing, resolved});
}

std::string wordCaption(const CaptionRule& rule, const Event& event)
{
    if (event.kind == kind::notificationReceived && field::firing(event) > 0 && field::resolved(event) > 0)
        return describeMixedNotification(event);
    if (!rule.sentence)
        return describeEvent(event) + '.';
    return formatText(I18n::tr(rule.sentence), {event.node, rule.subject(event), alertWithInstance(event)});
}

} // namespace

std::optional<EventCaption> findEventCaption(const Event& event)
{
    const auto* rule = std::ranges::find_if(captionRules, [&](const auto& row) { return appliesTo(row, event); });
    const bool joinsItself = event.kind == kind::memberJoined && event.fieldText("member") == event.node;
    if (rule == captionRules.end() || joinsItself)
        return std::nullopt;
    const auto value = rule->subject(event), alert = alertWithInstance(event);
    return EventCaption{.text = wordCaption(*rule, event),
        .topic = std::to_string(rule - captionRules.begin()) + '\n' + (rule->isPerNode ? event.node : "") + '\n' +
            value + '\n' + alert + '\n' + field::instances(event) + '\n' + field::resolvedAlerts(event)};
}

std::string describeOutcome(const StepOutcome& outcome)
{
    return formatText(I18n::tr("You see the cluster as it was when this step passed, at %1."),
        {formatClock(outcome.snapshot->now - outcome.snapshot->startedAt)});
}

} // namespace halab::lab
