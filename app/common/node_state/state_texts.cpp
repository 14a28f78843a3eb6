#include "common/node_state/state_texts.h"

#include "base/i18n.h"
#include "common/lab_time.h"
#include "common/plain_text.h"

#include <QStringList>

#include <algorithm>

namespace halab::app {

namespace {

QString labTimeInSeconds(Time at, Time start) { return labTime(at, start).section(u'.', 0, 0); }

QString countOrUnknown(int number) { return number < 0 ? QStringLiteral("?") : QString::number(number); }

QString withTime(const QString& text, Time at, Time start)
{
    return text + QStringLiteral(" · ") + labTimeInSeconds(at, start);
}

QString notificationKindLabel(const PhoneNotification& notification)
{
    return notification.kind == PhoneNotification::Kind::Failed
        ? StateText::tr("failed %1×").arg(notification.attempts)
        : sanitizeLine(tracking::notificationKindText(notification.kind));
}

QString describeRecords(const QString& heading, const StoredRecords& records, const QString& placeholder, Time start)
{
    if (!records.newest)
        return placeholder.isEmpty() ? QString() : QStringLiteral("%1: %2").arg(heading, placeholder);
    const auto newest =
        QStringLiteral("%1: %2, %3")
            .arg(heading, StateText::recordTitle(*records.newest), StateText::recordOrigin(*records.newest, start));
    return records.otherCount == 0 ? newest
                                   : StateText::tr("%1, and %2 more").arg(newest, QString::number(records.otherCount));
}

QStringList describePhone(const PhoneState& phone, const TopologyState& state)
{
    QStringList out{
        StateText::notificationCount(phone.stepCount()) + QStringLiteral(": ") + StateText::countsByStatus(phone)};
    if (!isZero(phone.silentSince))
        out << StateText::noHeartbeat() + u' ' + StateText::since(phone.silentSince, state.labStartTime);
    for (const auto& notification : phone.recentNotifications)
        out << QStringLiteral("%1: %2, %3")
                   .arg(StateText::notificationTitle(notification), StateText::notificationKind(notification, state),
                       StateText::notificationSender(notification));
    return out;
}

} // namespace

bool isProcessDown(const lab::NodeView& node)
{
    return node.state == lab::NodeState::Stopped || node.state == lab::NodeState::Killed ||
        node.state == lab::NodeState::Failed;
}

QString StateText::stripCaption(const std::string& server, const std::string& target)
{
    return server == target ? tr("its scrapes of itself") : tr("its scrapes of %1").arg(sanitizeLine(target));
}

QString StateText::totalScrapes(const std::vector<ScrapeCount>& counts)
{
    int total = 0;
    for (const auto& entry : counts)
        total += entry.count;
    return sanitizeLine(I18n::tr("scraped %n time|scraped %n times", nullptr, total));
}

QString StateText::scrapesBy(const ScrapeCount& count)
{
    return tr("%1 by %2", "a number of scrapes, and a server")
        .arg(QString::number(count.count), sanitizeLine(count.server));
}

QString StateText::recordSummary(const StoredRecords& records, bool isLog)
{
    if (!records.newest)
        return isLog ? noEntry(records) : noSilence(records);
    if (records.newest->state == StoredRecord::State::Expired)
        return tr("expired", "a silence");
    if (records.newest->isOriginHidden)
        return recordTitle(*records.newest);
    return records.newest->isLocal ? tr("written here") : tr("from a peer");
}

QString StateText::logHeading() { return tr("Notification log"); }

QString StateText::groupKeysHeading(const StoredRecords& log)
{
    return log.otherCount > 1 ? tr("Last 2 keys · bold: used here") : tr("Group keys · bold: used here");
}

QString StateText::copiesHeading(const NodeCardState& card)
{
    const int lostCount = card.silences ? card.silences->lostCount : 0;
    return lostCount > 0 ? tr("Silences · %1 lost").arg(lostCount) : tr("Active silences");
}

QString StateText::silencesHeading() { return tr("Silences"); }

QStringList StateText::silenceCopiesInBrief(const SilenceCopies& copies)
{
    return {silenceCopies(copies).first(), tr("%1 on disk", "a number of silences").arg(countOrUnknown(copies.onDisk))};
}

QStringList StateText::silenceCopies(const SilenceCopies& copies)
{
    return {tr("%1 in memory", "a number of silences").arg(countOrUnknown(copies.inMemory)),
        tr("%1 in the snapshot on disk", "a number of silences").arg(countOrUnknown(copies.onDisk))};
}

QStringList StateText::gossipContent(const StoredRecord& record, bool isSilence)
{
    const auto name = sanitizeLine(record.title).section(QStringLiteral(" · "), 0, 0);
    if (isSilence && record.state == StoredRecord::State::Expired)
        return {tr("end of the silence for %1").arg(name), tr("end of a silence")};
    if (isSilence)
        return {tr("silence for %1").arg(name), tr("silence")};
    return {record.state == StoredRecord::State::Resolved ? tr("log entry: all resolved")
                                                          : tr("log entry: %1 was sent").arg(name),
        tr("log entry")};
}

QString StateText::noEntry(const StoredRecords& log)
{
    return log.isComplete ? tr("empty", "a log") : tr("nothing new since start");
}

QString StateText::noSilence(const StoredRecords& silences)
{
    if (silences.otherCount > 0)
        return tr("%1 active", "silences").arg(silences.otherCount);
    return silences.isComplete ? tr("none active", "silences") : QString();
}

QString StateText::recordTitle(const StoredRecord& record)
{
    auto title = record.title.empty() ? tr("entry", "of a log") : sanitizeLine(record.title);
    switch (record.state) {
    case StoredRecord::State::Resolved:
        return QStringLiteral("resolved: ") + title;
    case StoredRecord::State::Pending:
        return tr("starts later: %1").arg(title);
    case StoredRecord::State::Expired:
        return tr("expired: %1").arg(title);
    case StoredRecord::State::Active:
        break;
    }
    return title;
}

QString StateText::recordOrigin(const StoredRecord& record, Time start)
{
    if (record.isLocal)
        return withTime(tr("written here"), record.at, start);
    auto arrival = tr("arrived %1", "a time").arg(labTimeInSeconds(record.at, start));
    if (record.isOriginHidden)
        return arrival;
    // The peer may only have passed the record on.
    const auto peer = record.peer.empty() ? tr("from a peer") : tr("via %1").arg(sanitizeLine(record.peer));
    return peer + QStringLiteral(" · ") + arrival;
}

QString StateText::lostGossip(const LostGossip& gossip)
{
    return gossip.isSilence ? tr("packet lost") : tr("log entry lost");
}

QString StateText::notificationCount(int count)
{
    return sanitizeLine(I18n::tr("%n notification|%n notifications", nullptr, count));
}

QString StateText::countsByStatus(const PhoneState& phone)
{
    return tr("%1 firing / %2 resolved", "notifications").arg(phone.firingCount).arg(phone.resolvedCount);
}

QString StateText::countedPeriod(const PhoneState& phone, const TopologyState& state)
{
    if (phone.receivedCount == phone.stepCount())
        return tr("so far");
    return since(std::max(state.countStart, state.stepStart), state.labStartTime);
}

QString StateText::earlierSteps() { return tr("earlier", "notifications"); }

QString StateText::notificationTitle(const PhoneNotification& notification)
{
    using enum PhoneNotification::Kind;
    const bool kindImpliesResolved = notification.kind == Resolved || notification.kind == FalseResolved;
    return (notification.isResolved && !kindImpliesResolved ? QStringLiteral("resolved: ") : QString()) +
        (notification.title.empty() ? tr("Notification") : sanitizeLine(notification.title));
}

QString StateText::notificationKind(const PhoneNotification& notification, const TopologyState& state)
{
    return withTime(notificationKindLabel(notification), notification.at, state.labStartTime);
}

QString StateText::notificationSender(const PhoneNotification& notification)
{
    return tr("from %1").arg(sanitizeLine(notification.sender));
}

QString StateText::earlierCount(int count) { return tr("and %1 earlier", "notifications").arg(count); }

QString StateText::noHeartbeat() { return tr("no heartbeat"); }

QString StateText::since(Time at, Time start) { return tr("since %1").arg(labTimeInSeconds(at, start)); }

QString StateText::accessibleDescription(const TopologyState& state, const lab::NodeView& node)
{
    QStringList out;
    if (const auto action = state.actions.find(node.name); action != state.actions.end())
        out << action->second;
    if (const auto tokens = state.tokens.find(node.name); tokens != state.tokens.end())
        for (const auto& token : tokens->second)
            out << QStringLiteral("%1: %2").arg(token.title, token.status);
    const auto* card = state.findCard(node.name);
    if (!card)
        return out.join(QStringLiteral(". "));
    if (card->strip) {
        const auto& samples = card->strip->samples;
        const auto up = std::ranges::count(samples, true, &SampleStrip::Sample::isUp);
        out << tr("%1: the strip shows %2 successful and %3 failed")
                   .arg(stripCaption(node.name, card->strip->target), QString::number(up),
                       QString::number(std::ssize(samples) - up));
    }
    if (!card->scrapeCounts.empty())
        out << totalScrapes(card->scrapeCounts);
    for (const auto& count : card->scrapeCounts)
        out << scrapesBy(count);
    if (card->log && !isProcessDown(node))
        out << describeRecords(logHeading(), *card->log, noEntry(*card->log), state.labStartTime);
    if (card->log && card->log->newest && state.parts.groupKeys && !isProcessDown(node))
        out << QStringLiteral("%1: %2 %3")
                   .arg(groupKeysHeading(*card->log), sanitizeLine(card->log->newest->groupKey),
                       sanitizeLine(card->log->previous.value_or(StoredRecord()).groupKey));
    if (card->copies)
        out << QStringLiteral("%1: %2").arg(
            copiesHeading(*card), silenceCopies(*card->copies).join(QStringLiteral(", ")));
    if (card->silences && !isProcessDown(node))
        out << describeRecords(silencesHeading(), *card->silences, noSilence(*card->silences), state.labStartTime);
    for (const auto& gossip : state.lostGossip)
        if (gossip.from == node.name)
            out << tr("%1 on the way to %2").arg(lostGossip(gossip), sanitizeLine(gossip.to));
    if (card->phone)
        out << describePhone(*card->phone, state);
    out.removeAll(QString());
    return out.join(QStringLiteral(". "));
}

} // namespace halab::app
