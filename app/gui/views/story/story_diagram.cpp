#include "gui/views/story/story_diagram.h"

#include "base/human_duration.h"
#include "explain/formatting.h"
#include "gui/kit/widgets/display_text.h"

#include <QCoreApplication>
#include <QFontMetricsF>

#include <algorithm>
#include <array>
#include <tuple>

namespace halab::app {

namespace {

using explain::HistoryEventKind;
using explain::NotificationStory;
using explain::StoryTimelineEntry;

struct StoryText {
    Q_DECLARE_TR_FUNCTIONS(Story)
};

struct MarkCaption {
    QString text, colorName;
    bool prefersBelow = false;
};

/// Returns the caption beside an event's mark. Some event kinds get an empty caption, such as those that an activity
/// bar already explains.
MarkCaption markCaptionOf(const StoryTimelineEntry& moment)
{
    switch (moment.kind) {
    case HistoryEventKind::AlertReceived:
        return {(moment.isResolved ? StoryText::tr("%1: resolved") : StoryText::tr("%1: firing"))
                    .arg(sanitizeLine(moment.shortLabel)),
            moment.isResolved ? QStringLiteral("ok") : QStringLiteral("alert")};
    case HistoryEventKind::Flushed:
        return {StoryText::tr("flush"), {}};
    case HistoryEventKind::NflogChecked:
        return {StoryText::tr("checks its log: no entry yet"), {}, true};
    case HistoryEventKind::Skipped:
        return {StoryText::tr("stays quiet"), QStringLiteral("ok"), true};
    case HistoryEventKind::EntryReceived:
        return {StoryText::tr("log entry arrives"), QStringLiteral("gossip")};
    case HistoryEventKind::AttemptFailed:
        return {StoryText::tr("failed"), QStringLiteral("alert")};
    case HistoryEventKind::GaveUp:
        return {StoryText::tr("gives up"), QStringLiteral("alert")};
    case HistoryEventKind::Started:
        return {StoryText::tr("started"), {}, true};
    case HistoryEventKind::Unconfirmed:
        return {StoryText::tr("not confirmed"), QStringLiteral("alert")};
    case HistoryEventKind::ConfigLoaded:
        return {StoryText::tr("loads its configuration"), {}, true};
    case HistoryEventKind::Killed:
        return {StoryText::tr("killed"), {}, true};
    case HistoryEventKind::Stopping:
        return {StoryText::tr("stopping"), {}, true};
    default:
        return {};
    }
}

/// Returns the label priority of an event kind. If space is short, marks with lower values get their labels first.
int labelPriorityOf(HistoryEventKind kind)
{
    static constexpr std::array order{HistoryEventKind::NflogChecked, HistoryEventKind::GaveUp,
        HistoryEventKind::AttemptFailed, HistoryEventKind::Skipped, HistoryEventKind::AlertReceived,
        HistoryEventKind::EntryReceived, HistoryEventKind::Flushed};
    return int(std::ranges::find(order, kind) - order.begin());
}

} // namespace

StoryDiagram::StoryDiagram(const NotificationStory& story, const std::vector<std::string>& members)
    : m_story(story)
    , m_activities(findMemberActivities(story))
{
    const auto addLane = [this](const std::string& name) {
        if (std::ranges::find(m_lanes, name, &StoryLane::name) != m_lanes.end())
            return;
        const auto position = m_story.positions.find(name);
        m_lanes.push_back({.name = name, .position = position == m_story.positions.end() ? -1 : position->second});
    };
    std::ranges::for_each(members, addLane);
    for (const auto& moment : story.timeline) {
        addLane(moment.member);
        if (moment.writtenAt)
            addLane(moment.writer);
    }
    for (const auto& message : story.notifications)
        if (!message.isFromSnapshotOnly)
            addLane(message.member);
    std::ranges::stable_sort(m_lanes, {},
        [](const StoryLane& lane) { return std::tuple(lane.name.empty(), lane.position < 0, lane.position); });
    m_lanes.push_back({.name = story.target.receiver, .isReceiver = true});

    for (const auto& moment : story.timeline)
        m_anchors.push_back({.at = moment.at, .lane = laneOf(moment.member)});
    for (const auto& message : story.notifications)
        if (!message.isFromSnapshotOnly && !story.timeline.empty() && message.at >= story.timeline.front().at &&
            message.at <= story.timeline.back().at)
            m_anchors.push_back({.at = message.at, .lane = receiverLane()});
    for (const auto& activity : m_activities)
        for (const auto at : {activity.from, activity.until})
            m_anchors.push_back({.at = at, .lane = laneOf(activity.member)});
    std::ranges::stable_sort(m_anchors, {}, &StoryAxis::Anchor::at);
}

int StoryDiagram::laneOf(const std::string& member) const
{
    const auto found = std::ranges::find(m_lanes, member, &StoryLane::name);
    return int(found - m_lanes.begin());
}

qreal StoryDiagram::height(const StoryDiagramSizes& sizes) const
{
    // space for the label "first notification"
    const qreal belowLast = sizes.barHeight / 2 + 6 + QFontMetricsF(sizes.font).height();
    return sizes.rulerHeight + sizes.lanePitch * (qreal(m_lanes.size()) - 0.48) +
        std::max(sizes.lanePitch * 0.4, belowLast);
}

void StoryDiagram::layOut(const StoryDiagramSizes& sizes, Time from, Time until)
{
    m_marks.clear();
    m_bars.clear();
    m_messagePaths.clear();
    m_labels.clear();
    m_ruler.clear();
    m_folds.clear();
    m_occupiedBoxes.clear();
    m_lateEntryArrow = {};
    if (m_lanes.empty())
        return; // no story yet
    m_axis = StoryAxis(m_anchors, from, until, sizes.left, sizes.right);
    for (std::size_t i = 0; i < m_lanes.size(); ++i)
        m_lanes[i].y = sizes.rulerHeight + sizes.lanePitch * (qreal(i) + 0.52);
    placeRuler(sizes);
    placeFolds(sizes);
    placeBars(sizes);
    placeLateEntryArrow(sizes);
    placeMarks(sizes, from, until);
}

void StoryDiagram::placeRuler(const StoryDiagramSizes& sizes)
{
    const QFontMetricsF metrics(sizes.font);
    constexpr qreal labelSpacing = 14;
    qreal nextFreeX = 0;
    for (const auto& anchor : m_anchors) {
        const qreal x = m_axis.xOf(anchor.at);
        if (x < sizes.left || x > sizes.right)
            continue;
        auto text = QString::fromStdString(explain::formatTimeOfDay(anchor.at)); // 03:14:12.129
        text.chop(2); // tenths of a second are precise enough for the ruler
        const QRectF box(
            x - metrics.horizontalAdvance(text) / 2, 0, metrics.horizontalAdvance(text), sizes.rulerHeight - 8);
        if (box.left() < nextFreeX)
            continue;
        nextFreeX = box.right() + labelSpacing;
        m_ruler.push_back({.text = text, .box = box, .colorName = {}});
    }
}

/// Places the labels of the folds, the idle periods that are cut out of the time axis. Each label is vertical and
/// centred on the receiver's lane, or moved up as needed to fit.
void StoryDiagram::placeFolds(const StoryDiagramSizes& sizes)
{
    const QFontMetricsF metrics(sizes.font);
    for (const auto& fold : m_axis.folds()) {
        const auto text =
            StoryText::tr("%1 left out").arg(QString::fromStdString(formatHumanDuration(fold.omittedDuration)));
        const qreal length = metrics.horizontalAdvance(text);
        const qreal bottom = std::min(m_lanes.back().y + length / 2, height(sizes));
        m_folds.push_back({.text = text, .box = QRectF(fold.left, bottom - length, fold.right - fold.left, length)});
        m_occupiedBoxes.push_back(m_folds.back().box);
    }
}

void StoryDiagram::placeBars(const StoryDiagramSizes& sizes)
{
    const QFontMetricsF metrics(sizes.font);
    constexpr qreal padding = 14;
    for (std::size_t i = 0; i < m_activities.size(); ++i) {
        const auto& activity = m_activities[i];
        const qreal from = std::max(m_axis.xOf(activity.from), sizes.left);
        const qreal until = std::min(m_axis.xOf(activity.until), sizes.right);
        if (until <= from)
            continue;
        const qreal y = m_lanes[std::size_t(laneOf(activity.member))].y;
        const QRectF box(from, y - sizes.barHeight / 2, until - from, sizes.barHeight);
        StoryBar bar{
            .activityIndex = int(i), .box = box, .textBox = unobstructedPart(box, activity.member, sizes), .text = {}};
        const qreal availableWidth = bar.textBox.width() - padding;
        for (const auto& text : {activity.text, activity.shortText})
            if (bar.text.isEmpty() && metrics.horizontalAdvance(text) <= availableWidth)
                bar.text = text;
        m_occupiedBoxes.push_back(bar.box);
        m_bars.push_back(std::move(bar));
        if (m_bars.back().text.isEmpty() && activity.kind != MemberActivity::Kind::Notifying)
            label(sizes, {m_bars.back().box.center().x(), y},
                {.text = activity.text,
                    .colorName = MemberActivity::colorName(activity.kind),
                    .isObserved = activity.isObserved},
                true);
    }
}

/// Shrinks `box` horizontally so that it overlaps no collapsed section of the time axis and no event mark of the
/// Alertmanager `member`. Returns the result.
QRectF StoryDiagram::unobstructedPart(
    const QRectF& box, const std::string& member, const StoryDiagramSizes& sizes) const
{
    auto out = box.adjusted(sizes.markSize / 2, 0, -sizes.markSize / 2, 0);
    const auto exclude = [&](qreal left, qreal right) {
        if (left >= out.right() || right <= out.left())
            return;
        if (left - out.left() > out.right() - right)
            out.setRight(left);
        else
            out.setLeft(right);
    };
    for (const auto& fold : m_axis.folds())
        exclude(fold.left, fold.right);
    for (const auto& moment : m_story.timeline)
        if (const qreal x = m_axis.xOf(moment.at); moment.member == member && x > out.left() && x < out.right())
            exclude(x - sizes.markSize / 2, x + sizes.markSize / 2);
    return out;
}

/// Places the arrow that shows how late a notification log entry arrived. Had it arrived in time, the entry would have
/// prevented a duplicate notification.
void StoryDiagram::placeLateEntryArrow(const StoryDiagramSizes& sizes)
{
    const auto logCheck =
        std::ranges::find(m_story.timeline, HistoryEventKind::NflogChecked, &explain::StoryTimelineEntry::kind);
    if (logCheck == m_story.timeline.end())
        return;
    const auto entryArrival =
        std::find_if(logCheck, m_story.timeline.end(), [&](const explain::StoryTimelineEntry& other) {
            return other.kind == HistoryEventKind::EntryReceived && other.member == logCheck->member;
        });
    if (entryArrival == m_story.timeline.end() || entryArrival->at <= logCheck->at)
        return;
    const qreal from = m_axis.xOf(logCheck->at), until = m_axis.xOf(entryArrival->at);
    if (from < sizes.left || until > sizes.right)
        return;
    const qreal y = m_lanes[std::size_t(laneOf(logCheck->member))].y - sizes.barHeight * 0.5 - sizes.lanePitch * 0.2;
    m_lateEntryArrow = {from, y, until, y};
    m_lateEntryText =
        StoryText::tr("%1 too late").arg(QString::fromStdString(formatHumanDuration(entryArrival->at - logCheck->at)));
    m_occupiedBoxes.emplace_back(from, y - sizes.barHeight / 2, until - from, sizes.barHeight);
}

void StoryDiagram::placeMarks(const StoryDiagramSizes& sizes, Time from, Time until)
{
    const qreal receiverY = m_lanes.back().y;
    int number = 0;
    for (const auto& message : m_story.notifications) {
        ++number;
        const qreal x = m_axis.xOf(message.at);
        if (message.isFromSnapshotOnly || message.at < from || message.at > until || x < sizes.left || x > sizes.right)
            continue;
        const bool isSimultaneous = !m_messagePaths.empty() && m_messagePaths.back().line.x1() == x;
        // beside the previous notification
        const qreal end = isSimultaneous ? m_messagePaths.back().line.x2() + sizes.markSize * 1.6 : x;
        m_messagePaths.push_back({.line = {x, m_lanes[std::size_t(laneOf(message.member))].y, end, receiverY},
            .isLogEntry = false,
            .isResolved = message.isAllResolved});
        m_occupiedBoxes.emplace_back(
            end - sizes.markSize / 2, receiverY - sizes.markSize / 2, sizes.markSize, sizes.markSize);
        const auto ordinal = QString::fromStdString(explain::formatOrdinal(std::size_t(number)));
        const bool isUnwanted = message.kind && explain::isUnwanted(*message.kind);
        const auto name = StoryText::tr("%1 notification").arg(ordinal);
        const auto colorName = isUnwanted ? QStringLiteral("alert") : QStringLiteral("notification");
        const auto labelCountBefore = m_labels.size();
        if (isUnwanted)
            label(sizes, {end, receiverY},
                {.text =
                        QStringLiteral("%1 (%2)").arg(name, sanitizeLine(explain::notificationKindText(*message.kind))),
                    .colorName = colorName},
                true);
        if (m_labels.size() == labelCountBefore)
            label(sizes, {end, receiverY}, {.text = name, .colorName = colorName}, true);
    }
    for (std::size_t i = 0; i < m_story.timeline.size(); ++i) {
        const auto& moment = m_story.timeline[i];
        const qreal x = m_axis.xOf(moment.at);
        if (moment.at < from || moment.at > until || x < sizes.left || x > sizes.right)
            continue;
        const int lane = laneOf(moment.member);
        const QPointF at(x, m_lanes[std::size_t(lane)].y);
        m_marks.push_back({.momentIndex = int(i), .lane = lane, .at = at});
        if (moment.writtenAt && *moment.writtenAt >= from)
            m_messagePaths.push_back(
                {.line = {QPointF(m_axis.xOf(*moment.writtenAt), m_lanes[std::size_t(laneOf(moment.writer))].y), at},
                    .isLogEntry = true});
    }
    auto byPriority = m_marks;
    std::ranges::stable_sort(byPriority, {}, [this](const PlacedStoryMark& mark) {
        return labelPriorityOf(m_story.timeline[std::size_t(mark.momentIndex)].kind);
    });
    for (const auto& mark : byPriority) {
        const auto& moment = m_story.timeline[std::size_t(mark.momentIndex)];
        const auto caption = markCaptionOf(moment);
        if (!caption.text.isEmpty())
            label(sizes, mark.at,
                {.text = caption.text, .colorName = caption.colorName, .isObserved = moment.isObserved},
                caption.prefersBelow);
    }
}

void StoryDiagram::label(const StoryDiagramSizes& sizes, const QPointF& at, StoryLabel label, bool prefersBelow)
{
    const QFontMetricsF metrics(sizes.font);
    const qreal width = metrics.horizontalAdvance(label.text), height = metrics.height();
    const qreal offset = sizes.barHeight / 2 + 4;
    const QRectF around(at.x() - 1, at.y() - offset - 1, 2, 2 * offset + 2);
    const auto isDuplicate = [&](const StoryLabel& other) {
        return other.text == label.text && other.box.intersects(around);
    };
    if (std::ranges::any_of(m_labels, isDuplicate))
        return; // two groups had the same event at the same time
    for (const bool below : {prefersBelow, !prefersBelow}) {
        const qreal y = below ? at.y() + offset : at.y() - offset - height;
        // Try centred first, then to the right and to the left.
        for (const qreal shift : {0.5, 0.0, 1.0}) {
            const QRectF box(at.x() - width * shift, y, width, height);
            if (box.left() < sizes.left - sizes.markSize || box.right() > sizes.right + sizes.markSize || !isFree(box))
                continue;
            m_occupiedBoxes.push_back(box);
            label.box = box;
            m_labels.push_back(std::move(label));
            return;
        }
    }
}

bool StoryDiagram::isFree(const QRectF& box) const
{
    const auto padded = box.adjusted(-4, 0, 4, 0);
    return std::ranges::none_of(m_occupiedBoxes, [&](const QRectF& other) { return other.intersects(padded); });
}

} // namespace halab::app
