#include "common/cards/group_cards.h"

#include "common/cards/answer_cards.h"
#include "common/lab_time.h"
#include "host/reason_texts.h"
#include "host/vocabulary.h"
#include "lab/words/event_text.h"
#include "tracking/event_fields.h"
#include "tracking/group_key.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>
#include <QRegularExpression>

#include <algorithm>
#include <set>
#include <vector>

namespace halab::app {

namespace {

using tracking::GroupDeliveryState;
using tracking::IntegrationDelivery;
using tracking::MemberDeliveryState;
using StageMark = CardRow::Mark;

/// Maximum number of delivery attempts listed for a flush. Only the latest are shown, because a flush may retry for an
/// hour.
constexpr std::size_t attemptRowsMax = 4;

/// Provides tr() with the translation context of this file.
struct GroupText {
    Q_DECLARE_TR_FUNCTIONS(GroupCards)
};

/// The data for one inspector card, which shows the flush of one alert group to one integration.
struct FlushContext {
    const MemberDeliveryState& member;
    const GroupDeliveryState& group;
    /// The state of the delivery to the integration, or nullptr if the flush has not reached an integration yet.
    const IntegrationDelivery* delivery = nullptr;
    /// The current time and the start of the lab.
    Time now = zeroTime, start = zeroTime;
    /// The Alertmanager is not running.
    bool isDown = false;

    const Event* decision() const { return delivery && delivery->decision ? &*delivery->decision : nullptr; }
    QString formatTime(const Event& event) const { return labTime(event.at, start); }
};

QString eventField(const Event& event, const auto& part) { return QString::fromStdString(part.text(event)); }
QString shortReasonText(const std::string& reason) { return QString::fromStdString(reasonLabel(reason)); }

QString formatGroupAndReceiver(const std::string& group, const std::string& receiver)
{
    return QString::fromStdString(tracking::formatGroupLabels(group) + " → " + receiver);
}

bool isMuteReason(const std::string& reasonCode)
{
    return reasonCode == reason::silenced || reasonCode == reason::inhibited || reasonCode == reason::timeMuted ||
        reasonCode == reason::outsideActiveTime;
}

/// Returns the decision's text, with silence IDs shortened as elsewhere in the UI. UUIDs in label values are quoted and
/// stay intact.
QString decisionSentence(const Event& decision)
{
    static const QRegularExpression id(
        QStringLiteral("(?<= )([0-9a-f]{8})-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}(?=[ ,.]|$)"));
    return QString::fromStdString(decision.text).replace(id, QStringLiteral("\\1…"));
}

/// Returns one row for each silence, inhibiting alert or time interval that muted the group.
QList<CardRow> mutedRows(const Event& decision, const QString& at)
{
    const auto& mutedBy = decision.reason == reason::inhibited ? field::inhibitors
        : decision.reason == reason::silenced                  ? field::silences
                                                               : field::interval;
    const bool isSilence = decision.reason == reason::silenced;
    QList<CardRow> rows;
    for (const auto& name : eventField(decision, mutedBy).split(isSilence ? u',' : u'\n', Qt::SkipEmptyParts))
        rows << CardRow{StageMark::Stop,
            GroupText::tr("%1: %2").arg(shortReasonText(decision.reason), isSilence ? shortId(name) : name), at};
    if (rows.isEmpty())
        rows << CardRow{StageMark::Stop, shortReasonText(decision.reason), at};
    const auto until = QDateTime::fromString(eventField(decision, field::until), Qt::ISODateWithMs);
    if (until.isValid())
        rows << CardRow{StageMark::Todo,
            (decision.reason == reason::timeMuted ? GroupText::tr("Muted until %1")
                                                  : GroupText::tr("Active again at %1"))
                .arg(QLocale().toString(until.toLocalTime(), QLocale::ShortFormat)),
            {}};
    return rows;
}

QList<CardRow> attemptRows(const FlushContext& context)
{
    QList<CardRow> rows;
    const auto& attempts = context.delivery->attempts;
    const auto first = attempts.size() > attemptRowsMax ? attempts.size() - attemptRowsMax : 0;
    if (first > 0)
        rows << CardRow{
            StageMark::Stop, GroupText::tr("Failed attempts before: %1").arg(attempts[first]->number() - 1), {}};
    for (auto i = first; i < attempts.size(); ++i) {
        const auto& attempt = *attempts[i];
        const auto number = attempt.number();
        if (!attempt.outcome)
            rows << CardRow{StageMark::Current, GroupText::tr("Attempt %1 is in progress").arg(number),
                context.formatTime(attempt.begin)};
        else if (attempt.isFailed())
            rows << CardRow{StageMark::Stop,
                GroupText::tr("Attempt %1 failed: %2").arg(number).arg(eventField(*attempt.outcome, field::error)),
                context.formatTime(*attempt.outcome)};
        else if (number > 1)
            rows << CardRow{StageMark::Done, GroupText::tr("Attempt %1 was accepted").arg(number),
                context.formatTime(*attempt.outcome)};
    }
    if (!context.decision() && !attempts.empty() && attempts.back()->isFailed())
        rows << CardRow{StageMark::Current, GroupText::tr("Tries again soon, and waits longer each time"), {}};
    return rows;
}

/// Returns a row for a wait, with a countdown while it is running. Times are in seconds.
CardRow waitRow(const QString& text, double duration, double remaining, bool isRunning)
{
    const bool isCountingDown = isRunning && remaining > 0;
    return {isRunning ? StageMark::Current : StageMark::Done, text, isCountingDown ? spanText(remaining) : QString(),
        isCountingDown && duration > 0 ? 1 - remaining / duration : -1};
}

CardRow peerWaitRow(const FlushContext& context)
{
    const auto& wait = context.delivery->wait;
    if (!wait)
        return {StageMark::Done, GroupText::tr("Does not wait for its peers"), {}};
    const double duration = seconds(field::wait(*wait)), remaining = duration - seconds(context.now - wait->at);
    const bool isRunning = !context.decision() && context.delivery->attempts.empty() && remaining > 0;
    return waitRow(GroupText::tr("Position %1: waits %2").arg(eventField(*wait, field::position), spanText(duration)),
        duration, remaining, isRunning);
}

/// Describes what the Alertmanager will do when its peer wait ends. Returns an empty string if it does not wait for its
/// peers or has already decided.
QString predictWaitOutcome(const FlushContext& context)
{
    if (!context.delivery || !context.delivery->wait || context.decision())
        return {};
    const auto& wait = *context.delivery->wait;
    const auto end = labTime(wait.at + field::wait(wait), context.start);
    if (!context.delivery->attempts.empty())
        return {};
    if (const auto* entry = context.member.peerEntry(context.group))
        return GroupText::tr("The log entry of %2 arrived at %3. At %1, this Alertmanager sends only if its alerts "
                             "differ or a reminder is due.")
            .arg(end, eventField(*entry, field::from), context.formatTime(*entry));
    return GroupText::tr(
        "At %1 it checks its notification log. It sends if no peer has logged this notification by then.")
        .arg(end);
}

/// Returns the last rows of an alert group's card. They show whether the flush sent a notification. If that is not
/// decided yet, they list the remaining pipeline stages.
QList<CardRow> outcomeRows(const FlushContext& context)
{
    if (const auto* decision = context.decision()) {
        const auto reasonText = shortReasonText(decision->reason), at = context.formatTime(*decision);
        const bool isNothingDue = decision->reason == reason::deduplicated ||
            decision->reason == reason::alreadyNotified || decision->reason == reason::nothingToSend;
        return {field::wasSent(*decision) ? CardRow{StageMark::Done, GroupText::tr("Sent: %1").arg(reasonText), at}
                                          : CardRow{isNothingDue ? StageMark::Done : StageMark::Stop, reasonText, at}};
    }
    if (context.delivery && !context.delivery->attempts.empty())
        return {};
    const auto* entry = context.member.peerEntry(context.group);
    return {{StageMark::Todo,
                entry ? GroupText::tr("Next: check the log entry of %1, which arrived at %2")
                            .arg(eventField(*entry, field::from), context.formatTime(*entry))
                      : GroupText::tr("Next: check the notification log"),
                {}},
        {StageMark::Todo, GroupText::tr("Send"), {}}};
}

/// Returns a row for each stage of the notification pipeline.
QList<CardRow> pipelineRows(const FlushContext& context)
{
    const auto& group = context.group;
    QList<CardRow> rows;
    const auto add = [&](StageMark mark, const QString& text, const QString& at = {}) {
        rows << CardRow{mark, text, at};
    };
    if (group.triggeringAlert)
        add(StageMark::Done,
            GroupText::tr("Alert received from %1").arg(eventField(*group.triggeringAlert, field::from)),
            context.formatTime(*group.triggeringAlert));
    if (!group.flush) {
        const double duration = group.created ? seconds(field::groupWait(*group.created)) : 0;
        const double remaining = group.created ? duration - seconds(context.now - group.created->at) : 0;
        const auto text = GroupText::tr("Grouped, waits %1 for more alerts").arg(spanText(duration));
        return rows << waitRow(text, duration, remaining, true);
    }
    add(StageMark::Done, GroupText::tr("Grouped, flush starts"), context.formatTime(*group.flush));
    const auto* decision = context.decision();
    if (decision && decision->reason == reason::notSettled) {
        add(StageMark::Stop, GroupText::tr("Gossip did not settle in time"), context.formatTime(*decision));
        return rows;
    }
    if (context.member.settled)
        add(StageMark::Done, GroupText::tr("Gossip settled"), context.formatTime(*context.member.settled));
    else if (!context.delivery)
        add(StageMark::Current, GroupText::tr("Waits until gossip has settled"));
    if (decision && isMuteReason(decision->reason))
        return rows << mutedRows(*decision, context.formatTime(*decision));
    if (context.delivery) {
        add(StageMark::Done, GroupText::tr("Not inhibited, not muted, not silenced"));
        rows << peerWaitRow(context) << attemptRows(context);
    }
    return rows << outcomeRows(context);
}

/// Marks the card of a group flush as aborted. Replaces the rows of the current and remaining stages with one row
/// saying that the Alertmanager stopped.
void markAborted(Card& card)
{
    card.rows.removeIf(
        [](const CardRow& row) { return row.mark == StageMark::Current || row.mark == StageMark::Todo; });
    card.rows << CardRow{StageMark::Stop, GroupText::tr("The program ended before it decided"), {}};
    card.note.clear();
}

Card buildFlushCard(const FlushContext& context, const std::string& integration)
{
    const auto& group = context.group;
    const auto* decision = context.decision();
    Card card;
    card.key = QString::fromStdString(group.group + '\n' + group.receiver + '\n' + integration);
    card.title = formatGroupAndReceiver(group.group, group.receiver);
    if (group.deliveries.size() > 1)
        card.title += QStringLiteral(", ") + QString::fromStdString(integration);
    if (decision) {
        const auto outcome = field::outcome(*decision);
        card.chip = QString::fromStdString(lab::formatOutcomeBrief(outcome));
        card.chipKind = outcome == "sent" ? QStringLiteral("notification")
            : outcome == "failed"         ? QStringLiteral("alert")
                                          : QStringLiteral("pending");
    }
    card.note = decision ? decisionSentence(*decision) : predictWaitOutcome(context);
    const auto flushed = group.flush ? context.formatTime(*group.flush) : QString();
    card.subtitle = !group.flush ? GroupText::tr("not flushed yet")
        : decision ? GroupText::tr("flush at %1, decided at %2").arg(flushed, context.formatTime(*decision))
                   : GroupText::tr("flush at %1, not decided yet").arg(flushed);
    card.rows = pipelineRows(context);
    if (context.isDown && !decision)
        markAborted(card);
    return card;
}

/// Returns true if the group's current flush has the same alerts as the one before it.
bool repeatsPreviousFlush(const tracking::GroupDeliveryState& group)
{
    return group.flush && group.previous && group.previous->flush &&
        field::fingerprints.isEqualIn(*group.flush, *group.previous->flush) &&
        field::firing.isEqualIn(*group.flush, *group.previous->flush);
}

/// Returns the inspector cards of one alert group: one card per integration, for the current flush. Until Alertmanager
/// has decided whether that flush notifies, a card for the previous flush comes first, so that the last decision stays
/// visible. A flush that only repeats the previous one gets no card before its decision.
QList<Card> buildCardsForGroup(const FlushContext& context)
{
    const auto& group = context.group;
    std::set<std::string> integrations;
    for (const auto* state : {&group, group.previous.get()})
        if (state)
            for (const auto& [name, delivery] : state->deliveries)
                integrations.insert(name);
    QList<Card> cards;
    for (const auto& name : integrations) {
        const auto current = group.deliveries.find(name);
        const auto* delivery = current == group.deliveries.end() ? nullptr : &current->second;
        const auto cardCount = cards.size();
        if (group.previous && !(delivery && delivery->decision))
            if (const auto last = group.previous->deliveries.find(name); last != group.previous->deliveries.end())
                cards << buildFlushCard(
                    {context.member, *group.previous, &last->second, context.now, context.start, context.isDown}, name);
        if (delivery && (cards.size() == cardCount || !delivery->attempts.empty() || !repeatsPreviousFlush(group)))
            cards << buildFlushCard(
                {context.member, group, delivery, context.now, context.start, context.isDown}, name);
    }
    if (group.deliveries.empty() && (cards.isEmpty() || !repeatsPreviousFlush(group)))
        cards << buildFlushCard(context, {});
    std::set<QString> keys;
    for (auto& card : cards)
        if (!keys.insert(card.key).second)
            card.key += QStringLiteral("\nnext");
    return cards;
}

} // namespace

QList<Card> groupCards(
    const tracking::DeliveryTracker& deliveries, const QString& node, Time now, Time start, bool isDown)
{
    const auto* member = deliveries.member(node.toStdString());
    if (!member)
        return {};
    std::vector<const tracking::GroupDeliveryState*> groups;
    groups.reserve(member->groups.size());
    for (const auto& [key, group] : member->groups)
        groups.push_back(&group);
    std::ranges::stable_sort(groups, std::ranges::greater{},
        [](const tracking::GroupDeliveryState* group) { return group->created ? group->created->id : 0; });
    QList<Card> cards;
    for (const auto* group : groups)
        cards << buildCardsForGroup({*member, *group, nullptr, now, start, isDown});
    return cards;
}

QList<Card> logCards(const tracking::DeliveryTracker& deliveries, const QString& node, Time start)
{
    QList<Card> cards;
    const auto* member = deliveries.member(node.toStdString());
    if (!member)
        return cards;
    for (const auto& [key, event] : member->notificationLog) {
        const bool isOwn = event.kind == kind::nflogLogged;
        const auto at = labTime(event.at, start);
        Card card;
        card.key = QString::fromStdString(key);
        card.title = formatGroupAndReceiver(field::group(event), field::receiver(event));
        card.titleIsCode = true;
        card.subtitle = isOwn
            ? GroupText::tr("logged here at %1, after sending").arg(at)
            : GroupText::tr("received by gossip from %1 at %2").arg(eventField(event, field::from), at);
        card.chip = isOwn ? GroupText::tr("own") : GroupText::tr("gossip");
        card.chipKind = isOwn ? QStringLiteral("notification") : QStringLiteral("gossip");
        card.rows << CardRow{StageMark::None, GroupText::tr("firing alerts"), eventField(event, field::firing)}
                  << CardRow{StageMark::None, GroupText::tr("resolved alerts"), eventField(event, field::resolved)};
        cards << card;
    }
    return cards;
}

} // namespace halab::app
