// Derives what each cluster member was doing between the moments of a story.

#include "gui/views/story/member_activities.h"

#include "base/human_duration.h"
#include "explain/formatting.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>
#include <utility>

namespace halab::app {

namespace {

using explain::HistoryEventKind;
using explain::StoryTimelineEntry;

/// The minimum duration of a wait shown in the notification diagram. Shorter waits are omitted.
constexpr Duration waitDurationMin = std::chrono::milliseconds{100};

struct ActivityText {
    Q_DECLARE_TR_FUNCTIONS(Story)
};

QString formatInterval(Time from, Time until) { return QString::fromStdString(formatHumanDuration(until - from)); }

/// One Alertmanager's progress through the notification pipeline since its last flush.
struct FlushProgress {
    std::optional<Time> flushedAt, logCheckedAt;
    std::optional<Time> failingSince; ///< Start of the first failed attempt.
    /// Index of the current peer wait in ActivityCollector::activities. The wait is added with its planned end, and may
    /// still be cut short.
    std::optional<std::size_t> waitIndex;
};

class ActivityCollector {
public:
    explicit ActivityCollector(const explain::NotificationStory& story)
        : m_receiver(sanitizeLine(story.target.receiver))
        , m_positions(story.positions)
    {
        for (const auto& moment : story.timeline)
            processMoment(moment);
        std::ranges::for_each(std::views::reverse(story.timeline), [this](const StoryTimelineEntry& moment) {
            endRetries(moment, moment.at); // close retries that are still in progress
        });
    }

    std::vector<MemberActivity> activities;

private:
    void addActivity(const StoryTimelineEntry& moment, Time from, Time until, MemberActivity::Kind kind,
        const QString& text, const QString& shortText)
    {
        if (until <= from)
            return;
        const bool isObserved =
            moment.source.traceEventId != 0 || (kind == MemberActivity::Kind::Notifying && moment.duration);
        activities.push_back({.member = moment.member,
            .from = from,
            .until = until,
            .kind = kind,
            .isObserved = isObserved,
            .text = text,
            .shortText = shortText});
    }

    void addPeerWait(const StoryTimelineEntry& moment, Time from, Time until)
    {
        const auto durationText = formatInterval(from, until);
        addActivity(moment, from, until, MemberActivity::Kind::PeerWait,
            ActivityText::tr("waits for its turn: %1").arg(durationText), durationText);
    }

    /// Adds an inferred peer wait, because logs don't record peer waits. The wait lasts from the flush to the first
    /// send attempt. An Alertmanager at cluster position 0 doesn't wait.
    void inferPeerWait(const StoryTimelineEntry& moment, Time until)
    {
        const auto& progress = m_progressByMember[moment.member];
        const auto position = m_positions.find(moment.member);
        const bool isFirst = position != m_positions.end() && position->second == 0;
        if (!isFirst && !progress.logCheckedAt && progress.flushedAt && until - *progress.flushedAt > waitDurationMin)
            addPeerWait(moment, *progress.flushedAt, until);
    }

    void endRetries(const StoryTimelineEntry& moment, Time until)
    {
        if (const auto since = std::exchange(m_progressByMember[moment.member].failingSince, std::nullopt))
            addActivity(moment, *since, until, MemberActivity::Kind::Retrying,
                ActivityText::tr("tries again for %1").arg(formatInterval(*since, until)),
                ActivityText::tr("tries again"));
    }

    /// Ends an Alertmanager's ongoing peer wait or retries at the timeline event `moment`. Called when the Alertmanager
    /// gave up on a notification (as on a reload), stopped or was killed.
    void interruptActivity(const StoryTimelineEntry& moment)
    {
        endRetries(moment, moment.at);
        auto& progress = m_progressByMember[moment.member];
        if (progress.waitIndex && activities[*progress.waitIndex].until > moment.at) {
            auto& wait = activities[*progress.waitIndex];
            wait.until = moment.at;
            wait.text = wait.shortText = ActivityText::tr("waits for its turn");
        }
        progress = {};
    }

    void processMoment(const StoryTimelineEntry& moment)
    {
        auto& progress = m_progressByMember[moment.member];
        const auto took = moment.duration.value_or(Duration{});
        switch (moment.kind) {
        case HistoryEventKind::Flushed:
            endRetries(moment, moment.at);
            if (took >= waitDurationMin)
                addActivity(moment, moment.at - took, moment.at, MemberActivity::Kind::GroupWait,
                    ActivityText::tr("collects alerts for %1").arg(formatInterval(moment.at - took, moment.at)),
                    formatInterval(moment.at - took, moment.at));
            progress = {.flushedAt = moment.at, .logCheckedAt = {}, .failingSince = {}, .waitIndex = {}};
            break;
        case HistoryEventKind::PeerWaitStarted: // marks the start of the wait
            if (took > Duration{})
                progress.waitIndex = activities.size();
            addPeerWait(moment, moment.at, moment.at + took);
            progress.logCheckedAt = moment.at + took;
            break;
        case HistoryEventKind::NflogChecked:
            if (!moment.isObserved)
                inferPeerWait(moment, moment.at);
            progress.logCheckedAt = moment.at;
            break;
        case HistoryEventKind::AttemptFailed:
            progress.failingSince = progress.failingSince.value_or(moment.at - took);
            break;
        case HistoryEventKind::Sent:
            addNotification(moment, progress);
            break;
        case HistoryEventKind::GaveUp:
        case HistoryEventKind::Stopping:
        case HistoryEventKind::Killed:
            interruptActivity(moment);
            break;
        case HistoryEventKind::Paused:
            addActivity(moment, moment.at - took, moment.at, MemberActivity::Kind::Suspended,
                ActivityText::tr("suspended"), {});
            break;
        default:
            break;
        }
    }

    void addNotification(const StoryTimelineEntry& moment, FlushProgress& progress)
    {
        // Without a duration, the start is known only for a first attempt: it began when the peer wait ended.
        auto began = moment.at - moment.duration.value_or(Duration{});
        if (!moment.duration && moment.attempt == 1)
            began = progress.logCheckedAt.value_or(progress.flushedAt.value_or(moment.at));
        if (moment.attempt == 1 && moment.source.traceEventId == 0)
            inferPeerWait(moment, began);
        endRetries(moment, began);
        const auto durationText = formatInterval(began, moment.at);
        const auto receiver = m_receiver.isEmpty() ? ActivityText::tr("the receiver") : m_receiver;
        const auto shortText = ActivityText::tr("notifies %1").arg(receiver);
        addActivity(moment, began, moment.at, MemberActivity::Kind::Notifying,
            moment.isAwaitingResponse
                ? shortText
                : ActivityText::tr("notifies %1, which answers after %2").arg(receiver, durationText),
            shortText);
        progress = {};
    }

    QString m_receiver;
    std::map<std::string, int> m_positions;
    std::map<std::string, FlushProgress> m_progressByMember;
};

} // namespace

QString MemberActivity::colorName(Kind kind)
{
    switch (kind) {
    case Kind::GroupWait:
    case Kind::PeerWait:
        return QStringLiteral("pending");
    case Kind::Retrying:
        return QStringLiteral("alert");
    case Kind::Notifying:
        return QStringLiteral("notification");
    case Kind::Suspended:
        break;
    }
    return {};
}

std::vector<MemberActivity> findMemberActivities(const explain::NotificationStory& story)
{
    return ActivityCollector(story).activities;
}

} // namespace halab::app
