#include "gui/inspector/pages/group_cards.h"

#include "gui/inspector/pages/answer_cards.h"
#include "gui/kit/widgets/lab_time.h"
#include "host/reason_words.h"
#include "host/vocabulary.h"
#include "lab/words/event_words.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>
#include <QRegularExpression>

#include <algorithm>
#include <set>
#include <vector>

namespace halab::app {

namespace group_cards_detail {

using explain::Delivery;
using explain::GroupState;
using explain::MemberState;
using Mark = CardRow::Mark;

/// Only the latest attempts get a row, since a flush may retry for an hour.
constexpr std::size_t attemptRowsMax = 4;

/// Provides tr() with the translation context of this file.
struct GroupText {
    Q_DECLARE_TR_FUNCTIONS(GroupCards)
};

/// The input for one card: a flush of one group to one integration.
struct Way {
    const MemberState& member;
    const GroupState& group;
    const Delivery* delivery = nullptr; ///< nullptr if the flush has not reached an integration yet.
    /// The current time and the start of the lab.
    Time now = zeroTime, start = zeroTime;
    /// The Alertmanager is not running.
    bool isDown = false;

    const Event* decision() const { return delivery && delivery->decision ? &*delivery->decision : nullptr; }
    QString time(const Event& event) const { return labTime(event.at, start); }
};

QString field(const Event& event, const char* key) { return QString::fromStdString(event.fieldText(key)); }
QString inShort(const std::string& reason) { return QString::fromStdString(reasonInShort(reason)); }

QString groupAndReceiver(const std::string& group, const std::string& receiver)
{
    return QString::fromStdString(lab::groupInWords(group) + " → " + receiver);
}

bool isMuting(const std::string& why)
{
    return why == reason::silenced || why == reason::inhibited || why == reason::timeMuted ||
        why == reason::outsideActiveTime;
}

/// Returns the decision's text, with silence IDs shortened as elsewhere in the UI. UUIDs in label values are quoted and
/// stay intact.
QString sentence(const Event& decision)
{
    static const QRegularExpression id(
        QStringLiteral("(?<= )([0-9a-f]{8})-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}(?=[ ,.]|$)"));
    return QString::fromStdString(decision.text).replace(id, QStringLiteral("\\1…"));
}

/// Returns one row for each silence, inhibiting alert or time interval that muted the group.
QList<CardRow> mutedRows(const Event& decision, const QString& at)
{
    const char* key = decision.reason == reason::inhibited ? "inhibitors"
        : decision.reason == reason::silenced              ? "silences"
                                                           : "interval";
    const bool isSilence = decision.reason == reason::silenced;
    QList<CardRow> rows;
    for (const auto& name : field(decision, key).split(isSilence ? u',' : u'\n', Qt::SkipEmptyParts))
        rows << CardRow{
            Mark::Stop, GroupText::tr("%1: %2").arg(inShort(decision.reason), isSilence ? shortId(name) : name), at};
    if (rows.isEmpty())
        rows << CardRow{Mark::Stop, inShort(decision.reason), at};
    const auto until = QDateTime::fromString(field(decision, "until"), Qt::ISODateWithMs);
    if (until.isValid())
        rows << CardRow{Mark::Todo,
            (decision.reason == reason::timeMuted ? GroupText::tr("Muted until %1")
                                                  : GroupText::tr("Active again at %1"))
                .arg(QLocale().toString(until.toLocalTime(), QLocale::ShortFormat)),
            {}};
    return rows;
}

QList<CardRow> attemptRows(const Way& way)
{
    QList<CardRow> rows;
    const auto& attempts = way.delivery->attempts;
    const auto first = attempts.size() > attemptRowsMax ? attempts.size() - attemptRowsMax : 0;
    if (first > 0)
        rows << CardRow{Mark::Stop, GroupText::tr("Failed attempts before: %1").arg(attempts[first]->number() - 1), {}};
    for (auto i = first; i < attempts.size(); ++i) {
        const auto& attempt = *attempts[i];
        const auto number = attempt.number();
        if (!attempt.answer)
            rows << CardRow{
                Mark::Current, GroupText::tr("Attempt %1 is in progress").arg(number), way.time(attempt.begin)};
        else if (attempt.isFailed())
            rows << CardRow{Mark::Stop,
                GroupText::tr("Attempt %1 failed: %2").arg(number).arg(field(*attempt.answer, "error")),
                way.time(*attempt.answer)};
        else if (number > 1)
            rows << CardRow{
                Mark::Done, GroupText::tr("Attempt %1 was accepted").arg(number), way.time(*attempt.answer)};
    }
    if (!way.decision() && !attempts.empty() && attempts.back()->isFailed())
        rows << CardRow{Mark::Current, GroupText::tr("Tries again soon, and waits longer each time"), {}};
    return rows;
}

/// Returns a row for a wait, with a countdown while it is running. Times are in seconds.
CardRow waitRow(const QString& text, double span, double left, bool isRunning)
{
    const bool counts = isRunning && left > 0;
    return {isRunning ? Mark::Current : Mark::Done, text, counts ? spanText(left) : QString(),
        counts && span > 0 ? 1 - left / span : -1};
}

CardRow positionRow(const Way& way)
{
    const auto& wait = way.delivery->wait;
    if (!wait)
        return {Mark::Done, GroupText::tr("Position 0: does not wait"), {}};
    const double span = wait->fieldNumber("wait"), left = span - seconds(way.now - wait->at);
    const bool isRunning = !way.decision() && way.delivery->attempts.empty() && left > 0;
    return waitRow(
        GroupText::tr("Position %1: waits %2").arg(field(*wait, "position"), spanText(span)), span, left, isRunning);
}

/// Describes what will happen when the running peer wait ends. Empty if there is no such wait.
QString outlook(const Way& way)
{
    if (!way.delivery || !way.delivery->wait || way.decision())
        return {};
    const auto& wait = *way.delivery->wait;
    const auto end =
        labTime(wait.at + std::chrono::milliseconds(std::int64_t(wait.fieldNumber("wait") * 1000)), way.start);
    if (const auto* entry = way.member.peerEntry(way.group))
        return GroupText::tr(
            "The log entry of %2 arrived at %3. So this Alertmanager will not send when its wait ends at %1.")
            .arg(end, field(*entry, "from"), way.time(*entry));
    if (!way.delivery->attempts.empty())
        return {};
    return GroupText::tr(
        "At %1 it checks its notification log. It sends if no peer has logged this notification by then.")
        .arg(end);
}

/// Returns the final rows: the decision, or the stages still to come.
QList<CardRow> lastRows(const Way& way)
{
    if (const auto* decision = way.decision()) {
        const auto why = inShort(decision->reason), at = way.time(*decision);
        return {decision->fieldText("outcome") == "sent" ? CardRow{Mark::Done, GroupText::tr("Sent: %1").arg(why), at}
                                                         : CardRow{Mark::Stop, why, at}};
    }
    if (way.delivery && !way.delivery->attempts.empty())
        return {};
    const auto* entry = way.member.peerEntry(way.group);
    return {{Mark::Todo,
                entry ? GroupText::tr("Next: check the log entry of %1, which arrived at %2")
                            .arg(field(*entry, "from"), way.time(*entry))
                      : GroupText::tr("Next: check the notification log"),
                {}},
        {Mark::Todo, GroupText::tr("Send"), {}}};
}

/// Returns a row for each stage of the notification pipeline.
QList<CardRow> rowsOf(const Way& way)
{
    const auto& group = way.group;
    QList<CardRow> rows;
    const auto add = [&](Mark mark, const QString& text, const QString& at = {}) { rows << CardRow{mark, text, at}; };
    if (group.received)
        add(Mark::Done, GroupText::tr("Alert received from %1").arg(field(*group.received, "from")),
            way.time(*group.received));
    if (!group.flush) {
        const double span = group.created ? group.created->fieldNumber("group_wait") : 0;
        const double left = group.created ? span - seconds(way.now - group.created->at) : 0;
        const auto text = GroupText::tr("Grouped, waits %1 for more alerts").arg(spanText(span));
        return rows << waitRow(text, span, left, true);
    }
    add(Mark::Done, GroupText::tr("Grouped, flush starts"), way.time(*group.flush));
    const auto* decision = way.decision();
    if (decision && decision->reason == reason::notSettled) {
        add(Mark::Stop, GroupText::tr("Gossip did not settle in time"), way.time(*decision));
        return rows;
    }
    if (way.member.settled)
        add(Mark::Done, GroupText::tr("Gossip settled"), way.time(*way.member.settled));
    else if (!way.delivery)
        add(Mark::Current, GroupText::tr("Waits until gossip has settled"));
    if (decision && isMuting(decision->reason))
        return rows << mutedRows(*decision, way.time(*decision));
    if (way.delivery) {
        add(Mark::Done, GroupText::tr("Not inhibited, not muted, not silenced"));
        rows << positionRow(way) << attemptRows(way);
    }
    return rows << lastRows(way);
}

/// Replaces the running and upcoming stages with a row saying that the node stopped.
void breakOff(Card& card)
{
    card.rows.removeIf([](const CardRow& row) { return row.mark == Mark::Current || row.mark == Mark::Todo; });
    card.rows << CardRow{Mark::Stop, GroupText::tr("Stopped before it decided"), {}};
    card.note.clear();
}

Card cardOf(const Way& way, const std::string& integration)
{
    const auto& group = way.group;
    const auto* decision = way.decision();
    Card card;
    card.key = QString::fromStdString(group.group + '\n' + group.receiver + '\n' + integration);
    card.title = groupAndReceiver(group.group, group.receiver);
    if (group.deliveries.size() > 1)
        card.title += QStringLiteral(", ") + QString::fromStdString(integration);
    if (decision) {
        const auto outcome = decision->fieldText("outcome");
        card.chip = QString::fromStdString(lab::outcomeInShort(outcome));
        card.chipKind = outcome == "sent" ? QStringLiteral("notification")
            : outcome == "failed"         ? QStringLiteral("alert")
                                          : QStringLiteral("pending");
    }
    card.note = decision ? sentence(*decision) : outlook(way);
    const auto flushed = group.flush ? way.time(*group.flush) : QString();
    card.subtitle = !group.flush ? GroupText::tr("not flushed yet")
        : decision               ? GroupText::tr("flush at %1, decided at %2").arg(flushed, way.time(*decision))
                                 : GroupText::tr("flush at %1, not decided yet").arg(flushed);
    card.rows = rowsOf(way);
    if (way.isDown && !decision)
        breakOff(card);
    return card;
}

/// Returns one card per integration. If the current flush has no decision yet, the card of the previous one precedes
/// it.
QList<Card> cardsOf(const Way& way)
{
    const auto& group = way.group;
    std::set<std::string> integrations;
    for (const auto* one : {&group, group.before.get()})
        if (one)
            for (const auto& [name, delivery] : one->deliveries)
                integrations.insert(name);
    QList<Card> cards;
    for (const auto& name : integrations) {
        const auto now = group.deliveries.find(name);
        const auto* delivery = now == group.deliveries.end() ? nullptr : &now->second;
        if (group.before && !(delivery && delivery->decision))
            if (const auto last = group.before->deliveries.find(name); last != group.before->deliveries.end())
                cards << cardOf({way.member, *group.before, &last->second, way.now, way.start, way.isDown}, name);
        if (delivery)
            cards << cardOf({way.member, group, delivery, way.now, way.start, way.isDown}, name);
    }
    if (group.deliveries.empty())
        cards << cardOf(way, {});
    std::set<QString> keys;
    for (auto& card : cards)
        if (!keys.insert(card.key).second)
            card.key += QStringLiteral("\nnext");
    return cards;
}

} // namespace group_cards_detail

QList<Card> groupCards(const explain::Deliveries& told, const QString& node, Time now, Time start, bool isDown)
{
    const auto* member = told.member(node.toStdString());
    if (!member)
        return {};
    std::vector<const explain::GroupState*> groups;
    groups.reserve(member->groups.size());
    for (const auto& [key, group] : member->groups)
        groups.push_back(&group);
    std::ranges::stable_sort(groups, std::ranges::greater{},
        [](const explain::GroupState* group) { return group->created ? group->created->id : 0; });
    QList<Card> cards;
    for (const auto* group : groups)
        cards << group_cards_detail::cardsOf({*member, *group, nullptr, now, start, isDown});
    return cards;
}

QList<Card> logCards(const explain::Deliveries& told, const QString& node, Time start)
{
    using namespace group_cards_detail;
    QList<Card> cards;
    const auto* member = told.member(node.toStdString());
    if (!member)
        return cards;
    for (const auto& [key, event] : member->log) {
        const bool isOwn = event.kind == kind::nflogLogged;
        const auto at = labTime(event.at, start);
        Card card;
        card.key = QString::fromStdString(key);
        card.title = groupAndReceiver(event.fieldText("group"), event.fieldText("receiver"));
        card.titleIsCode = true;
        card.subtitle = isOwn ? GroupText::tr("logged here at %1, after sending").arg(at)
                              : GroupText::tr("received by gossip from %1 at %2").arg(field(event, "from"), at);
        card.chip = isOwn ? GroupText::tr("own") : GroupText::tr("gossip");
        card.chipKind = isOwn ? QStringLiteral("notification") : QStringLiteral("gossip");
        card.rows << CardRow{Mark::None, GroupText::tr("firing alerts"), field(event, "firing")}
                  << CardRow{Mark::None, GroupText::tr("resolved alerts"), field(event, "resolved")};
        cards << card;
    }
    return cards;
}

} // namespace halab::app
