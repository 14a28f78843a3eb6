#include "gui/views/story/explanation_rows.h"

#include "base/append_unique.h"
#include "common/lab_time.h"
#include "explain/formatting.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/views/story/member_activities.h"

#include <QCoreApplication>

#include <algorithm>
#include <set>
#include <tuple>

namespace halab::app {

namespace {

struct StoryText {
    Q_DECLARE_TR_FUNCTIONS(Story)
};

LaneItem::Style evidenceStyle(bool isObserved)
{
    return isObserved ? LaneItem::Style::Normal : LaneItem::Style::Dashed;
}

/// Returns the mark of a timeline event. Events that a bar already explains get no label.
LaneItem makeMomentMark(const explain::StoryTimelineEntry& moment)
{
    using enum explain::HistoryEventKind;
    const auto mark = [&](RunMark::Icon icon, const char* color, const QString& label = {}) {
        return LaneItem{.from = moment.at,
            .colorName = QLatin1String(color),
            .icon = icon,
            .style = evidenceStyle(moment.isObserved),
            .labels = {label},
            .isDecisive = moment.kind == NflogChecked || moment.kind == GaveUp};
    };
    switch (moment.kind) {
    case AlertReceived:
        return moment.isResolved
            ? mark(Glyph::AlertResolved, "ok", StoryText::tr("%1: resolved").arg(sanitizeLine(moment.shortLabel)))
            : mark(Glyph::AlertFiring, "alert", StoryText::tr("%1: firing").arg(sanitizeLine(moment.shortLabel)));
    case Flushed:
        return mark(Symbol::Into, "", StoryText::tr("flush"));
    case NflogChecked:
        return mark(Symbol::Search, "gossip", StoryText::tr("checks its log: no entry yet"));
    case Skipped:
        return mark(Symbol::Minus, "ok", StoryText::tr("stays quiet"));
    case EntryReceived:
        return mark(Glyph::LogEntry, "gossip", StoryText::tr("log entry arrives"));
    case Sent:
        return mark(moment.isAwaitingResponse ? Symbol::Circle : Symbol::Check, "notification");
    case Unconfirmed:
        return mark(Symbol::Circle, "alert", StoryText::tr("not confirmed"));
    case AttemptFailed:
        return mark(Symbol::Cross, "alert", StoryText::tr("failed"));
    case GaveUp:
        return mark(Symbol::Cross, "alert", StoryText::tr("gives up"));
    case Started:
        return mark(Symbol::Play, "", StoryText::tr("started"));
    case ConfigLoaded:
        return mark(Symbol::Reload, "", StoryText::tr("loads its configuration"));
    case Killed:
        return mark(Symbol::Stop, "", StoryText::tr("killed"));
    case Stopping:
        return mark(Symbol::Stop, "", StoryText::tr("stopping"));
    case Paused:
        return mark(Symbol::Pause, "pending");
    case UdpBlocked:
        return mark(Symbol::Cross, "alert", StoryText::tr("UDP is blocked"));
    default:
        return mark({}, "");
    }
}

LaneItem makeNotificationMark(const explain::StoryNotification& message, std::size_t number)
{
    const bool isUnwanted = message.kind && tracking::isUnwanted(*message.kind);
    const auto name = StoryText::tr("%1 notification").arg(sanitizeLine(explain::formatOrdinal(number)));
    LaneItem item{.from = message.at,
        .colorName = QLatin1String(isUnwanted ? "alert" : "notification"),
        .icon = message.isAllResolved ? Glyph::NotificationResolved : Glyph::NotificationFiring,
        .labels = {name},
        .sentAt = message.at,
        .isDecisive = true};
    if (isUnwanted)
        item.labels.prepend(
            QStringLiteral("%1 (%2)").arg(name, sanitizeLine(tracking::notificationKindText(*message.kind))));
    return item;
}

/// Returns the names of the rows. The Prometheus servers of `story` come first. `members` and all other Alertmanagers
/// follow, sorted by their position in the cluster.
std::vector<std::string> membersByPosition(const explain::NotificationStory& story, std::vector<std::string> members)
{
    std::set<std::string> servers; // in a lab, `members` lists all Alertmanagers
    for (const auto& moment : story.timeline) {
        if (moment.source.traceEventId != 0 && !std::ranges::contains(members, moment.member))
            servers.insert(moment.member);
        appendUnique(members, moment.member);
        if (moment.writtenAt)
            appendUnique(members, moment.writer);
    }
    for (const auto& message : story.notifications)
        if (!message.isFromSnapshotOnly)
            appendUnique(members, message.member);
    std::ranges::stable_sort(members, {}, [&](const std::string& name) {
        const auto position = story.positions.find(name);
        return std::tuple(!servers.contains(name), name.empty(),
            position == story.positions.end() ? int(members.size()) : position->second);
    });
    return members;
}

} // namespace

std::vector<Lane> makeExplanationRows(const explain::NotificationStory& story, std::vector<std::string> members)
{
    members = membersByPosition(story, std::move(members));
    const auto rowOf = [&](const std::string& name) {
        return std::size_t(std::ranges::find(members, name) - members.begin());
    };
    std::vector<Lane> rows;
    rows.reserve(members.size() + 1);
    for (const auto& name : members) {
        auto title = name.empty() ? StoryText::tr("name unknown") : sanitizeLine(name);
        if (story.positions.contains(name))
            title += QStringLiteral(" · ") + StoryText::tr("position %1").arg(story.positions.at(name));
        rows.push_back({.cells = {title}});
    }
    rows.push_back(
        {.cells = {story.target.receiver.empty() ? StoryText::tr("a receiver") : sanitizeLine(story.target.receiver)}});

    for (const auto& activity : findMemberActivities(story))
        rows[rowOf(activity.member)].items.push_back({.shape = LaneItem::Shape::Bar,
            .from = activity.from,
            .to = activity.until,
            .colorName = MemberActivity::colorName(activity.kind),
            .style = evidenceStyle(activity.isObserved),
            .labels = {activity.text, activity.shortText}});
    const explain::StoryTimelineEntry* logCheck = nullptr;
    quint64 id = 0;
    for (const auto& moment : story.timeline) {
        auto& item = rows[rowOf(moment.member)].items.emplace_back(makeMomentMark(moment));
        item.id = ++id;
        item.senderRow = moment.writtenAt ? int(rowOf(moment.writer)) : -1;
        item.sentAt = moment.writtenAt.value_or(zeroTime);
        if (moment.kind == explain::HistoryEventKind::AlertReceived && rowOf(moment.shortLabel) < members.size()) {
            item.senderRow = int(rowOf(moment.shortLabel));
            item.sentAt = moment.at;
        } else if (moment.kind == explain::HistoryEventKind::NflogChecked) {
            logCheck = &moment;
        } else if (moment.kind == explain::HistoryEventKind::EntryReceived && logCheck &&
            logCheck->member == moment.member) {
            const auto delay =
                StoryText::tr("%1 too late").arg(distanceText(moment.at - std::exchange(logCheck, nullptr)->at));
            item.labels = QStringList{item.labels.first() + QStringLiteral(": ") + delay, delay};
            item.isDecisive = true;
        }
    }
    for (std::size_t i = 0; i < story.notifications.size() && !story.timeline.empty(); ++i)
        if (const auto& message = story.notifications[i]; !message.isFromSnapshotOnly &&
            message.at >= story.timeline.front().at && message.at <= story.timeline.back().at)
            rows.back().items.emplace_back(makeNotificationMark(message, i + 1)).senderRow = int(rowOf(message.member));
    return rows;
}

} // namespace halab::app
