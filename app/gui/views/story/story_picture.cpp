#include "gui/views/story/story_picture.h"

#include "base/human_duration.h"
#include "explain/words.h"
#include "gui/kit/widgets/shown_text.h"

#include <QCoreApplication>
#include <QFontMetricsF>

#include <algorithm>
#include <array>
#include <tuple>

namespace halab::app {

namespace {

using explain::Moment;
using explain::Story;
using explain::What;

struct StoryText {
    Q_DECLARE_TR_FUNCTIONS(Story)
};

struct MarkWords {
    QString text, meaning;
    bool isBelow = false;
};

/// Returns the caption beside a moment's mark. It is empty for moments that their bar already explains.
MarkWords wordsOf(const Moment& moment)
{
    switch (moment.kind) {
    case What::AlertCame:
        return {(moment.isResolved ? StoryText::tr("%1: resolved") : StoryText::tr("%1: firing"))
                    .arg(shownLine(moment.brief)),
            moment.isResolved ? QStringLiteral("ok") : QStringLiteral("alert")};
    case What::Flushed:
        return {StoryText::tr("flush"), {}};
    case What::Looked:
        return {StoryText::tr("checks its log: no entry yet"), {}, true};
    case What::KeptSilent:
        return {StoryText::tr("stays quiet"), QStringLiteral("ok"), true};
    case What::EntryCame:
        return {StoryText::tr("log entry arrives"), QStringLiteral("gossip")};
    case What::AttemptFailed:
        return {StoryText::tr("failed"), QStringLiteral("alert")};
    case What::GaveUp:
        return {StoryText::tr("gives up"), QStringLiteral("alert")};
    case What::Started:
        return {StoryText::tr("started"), {}, true};
    case What::Unconfirmed:
        return {StoryText::tr("not confirmed"), QStringLiteral("alert")};
    case What::ConfigLoaded:
        return {StoryText::tr("loads its configuration"), {}, true};
    case What::Killed:
        return {StoryText::tr("killed"), {}, true};
    case What::Stopping:
        return {StoryText::tr("stopping"), {}, true};
    default:
        return {};
    }
}

/// Returns the order in which marks get a label if space is short. Lower values come first.
int rankOf(What kind)
{
    static constexpr std::array order{What::Looked, What::GaveUp, What::AttemptFailed, What::KeptSilent,
        What::AlertCame, What::EntryCame, What::Flushed};
    return int(std::ranges::find(order, kind) - order.begin());
}

} // namespace

StoryPicture::StoryPicture(const Story& story, const std::vector<std::string>& members)
    : m_story(story)
    , m_stretches(stretchesOf(story))
{
    const auto add = [this](const std::string& name) {
        if (std::ranges::find(m_lanes, name, &StoryLane::name) != m_lanes.end())
            return;
        const auto position = m_story.positions.find(name);
        m_lanes.push_back({.name = name, .position = position == m_story.positions.end() ? -1 : position->second});
    };
    std::ranges::for_each(members, add);
    for (const auto& moment : story.moments) {
        add(moment.member);
        if (moment.written)
            add(moment.writer);
    }
    for (const auto& message : story.messages)
        if (!message.isOnlyKept)
            add(message.member);
    std::ranges::stable_sort(m_lanes, {},
        [](const StoryLane& lane) { return std::tuple(lane.name.empty(), lane.position < 0, lane.position); });
    m_lanes.push_back({.name = story.target.receiver, .isReceiver = true});

    for (const auto& moment : story.moments)
        m_knots.push_back({.at = moment.at, .lane = laneOf(moment.member)});
    for (const auto& message : story.messages)
        if (!message.isOnlyKept && !story.moments.empty() && message.at >= story.moments.front().at &&
            message.at <= story.moments.back().at)
            m_knots.push_back({.at = message.at, .lane = receiverLane()});
    for (const auto& stretch : m_stretches)
        for (const auto at : {stretch.from, stretch.until})
            m_knots.push_back({.at = at, .lane = laneOf(stretch.member)});
    std::ranges::stable_sort(m_knots, {}, &StoryAxis::Knot::at);
}

int StoryPicture::laneOf(const std::string& member) const
{
    const auto found = std::ranges::find(m_lanes, member, &StoryLane::name);
    return int(found - m_lanes.begin());
}

qreal StoryPicture::height(const StorySizes& sizes) const
{
    // space for the label "first notification"
    const qreal belowLast = sizes.bar / 2 + 6 + QFontMetricsF(sizes.font).height();
    return sizes.top + sizes.pitch * (qreal(m_lanes.size()) - 0.48) + std::max(sizes.pitch * 0.4, belowLast);
}

void StoryPicture::arrange(const StorySizes& sizes, Time from, Time until)
{
    m_marks.clear();
    m_bars.clear();
    m_ways.clear();
    m_labels.clear();
    m_ruler.clear();
    m_folds.clear();
    m_taken.clear();
    m_late = {};
    if (m_lanes.empty())
        return; // no story yet
    m_axis = StoryAxis(m_knots, from, until, sizes.left, sizes.right);
    for (std::size_t i = 0; i < m_lanes.size(); ++i)
        m_lanes[i].y = sizes.top + sizes.pitch * (qreal(i) + 0.52);
    placeRuler(sizes);
    placeFolds(sizes);
    placeBars(sizes);
    placeLate(sizes);
    placeMarks(sizes, from, until);
}

void StoryPicture::placeRuler(const StorySizes& sizes)
{
    const QFontMetricsF metrics(sizes.font);
    constexpr qreal between = 14;
    qreal free = 0;
    for (const auto& knot : m_knots) {
        const qreal x = m_axis.xOf(knot.at);
        if (x < sizes.left || x > sizes.right)
            continue;
        auto text = QString::fromStdString(explain::clockWords(knot.at)); // 03:14:12.129
        text.chop(2); // tenths of a second are precise enough for the ruler
        const QRectF box(x - metrics.horizontalAdvance(text) / 2, 0, metrics.horizontalAdvance(text), sizes.top - 8);
        if (box.left() < free)
            continue;
        free = box.right() + between;
        m_ruler.push_back({.text = text, .box = box, .meaning = {}});
    }
}

/// Fold labels are vertical and centred on the receiver's lane, or moved up as needed to fit.
void StoryPicture::placeFolds(const StorySizes& sizes)
{
    const QFontMetricsF metrics(sizes.font);
    for (const auto& fold : m_axis.folds()) {
        const auto text = StoryText::tr("%1 left out").arg(QString::fromStdString(formatHumanDuration(fold.span)));
        const qreal length = metrics.horizontalAdvance(text);
        const qreal bottom = std::min(m_lanes.back().y + length / 2, height(sizes));
        m_folds.push_back({.text = text, .box = QRectF(fold.left, bottom - length, fold.right - fold.left, length)});
        m_taken.push_back(m_folds.back().box);
    }
}

void StoryPicture::placeBars(const StorySizes& sizes)
{
    const QFontMetricsF metrics(sizes.font);
    constexpr qreal padding = 14;
    for (std::size_t i = 0; i < m_stretches.size(); ++i) {
        const auto& stretch = m_stretches[i];
        const qreal from = std::max(m_axis.xOf(stretch.from), sizes.left);
        const qreal until = std::min(m_axis.xOf(stretch.until), sizes.right);
        if (until <= from)
            continue;
        const qreal y = m_lanes[std::size_t(laneOf(stretch.member))].y;
        const QRectF box(from, y - sizes.bar / 2, until - from, sizes.bar);
        StoryBar bar{.stretch = int(i), .box = box, .free = freePart(box, stretch.member, sizes), .text = {}};
        const qreal room = bar.free.width() - padding;
        for (const auto& text : {stretch.text, stretch.brief})
            if (bar.text.isEmpty() && metrics.horizontalAdvance(text) <= room)
                bar.text = text;
        m_taken.push_back(bar.box);
        m_bars.push_back(std::move(bar));
        if (m_bars.back().text.isEmpty() && stretch.doing != Stretch::Doing::Tells)
            label(sizes, {m_bars.back().box.center().x(), y},
                {.text = stretch.text, .meaning = Stretch::meaning(stretch.doing), .isObserved = stretch.isObserved},
                true);
    }
}

/// Returns the part of `box` that is clear of folds and of the member's marks.
QRectF StoryPicture::freePart(const QRectF& box, const std::string& member, const StorySizes& sizes) const
{
    auto out = box.adjusted(sizes.mark / 2, 0, -sizes.mark / 2, 0);
    const auto leaveOut = [&](qreal left, qreal right) {
        if (left >= out.right() || right <= out.left())
            return;
        if (left - out.left() > out.right() - right)
            out.setRight(left);
        else
            out.setLeft(right);
    };
    for (const auto& fold : m_axis.folds())
        leaveOut(fold.left, fold.right);
    for (const auto& moment : m_story.moments)
        if (const qreal x = m_axis.xOf(moment.at); moment.member == member && x > out.left() && x < out.right())
            leaveOut(x - sizes.mark / 2, x + sizes.mark / 2);
    return out;
}

/// Places the arrow that shows how late the log entry arrived that would have prevented a duplicate.
void StoryPicture::placeLate(const StorySizes& sizes)
{
    const auto looked = std::ranges::find(m_story.moments, What::Looked, &explain::Moment::kind);
    if (looked == m_story.moments.end())
        return;
    const auto came = std::find_if(looked, m_story.moments.end(),
        [&](const explain::Moment& other) { return other.kind == What::EntryCame && other.member == looked->member; });
    if (came == m_story.moments.end() || came->at <= looked->at)
        return;
    const qreal from = m_axis.xOf(looked->at), until = m_axis.xOf(came->at);
    if (from < sizes.left || until > sizes.right)
        return;
    const qreal y = m_lanes[std::size_t(laneOf(looked->member))].y - sizes.bar * 0.5 - sizes.pitch * 0.2;
    m_late = {from, y, until, y};
    m_lateText = StoryText::tr("%1 too late").arg(QString::fromStdString(formatHumanDuration(came->at - looked->at)));
    m_taken.emplace_back(from, y - sizes.bar / 2, until - from, sizes.bar);
}

void StoryPicture::placeMarks(const StorySizes& sizes, Time from, Time until)
{
    const qreal receiverY = m_lanes.back().y;
    int number = 0;
    for (const auto& message : m_story.messages) {
        ++number;
        const qreal x = m_axis.xOf(message.at);
        if (message.isOnlyKept || message.at < from || message.at > until || x < sizes.left || x > sizes.right)
            continue;
        const bool isAtOnce = !m_ways.empty() && m_ways.back().line.x1() == x;
        const qreal end = isAtOnce ? m_ways.back().line.x2() + sizes.mark * 1.6 : x; // beside the previous notification
        m_ways.push_back({.line = {x, m_lanes[std::size_t(laneOf(message.member))].y, end, receiverY},
            .isEntry = false,
            .isResolved = message.isOver});
        m_taken.emplace_back(end - sizes.mark / 2, receiverY - sizes.mark / 2, sizes.mark, sizes.mark);
        const auto word = QString::fromStdString(explain::ordinalWords(std::size_t(number)));
        const bool isUnwanted = message.kind && explain::isUnwanted(*message.kind);
        const auto name = StoryText::tr("%1 notification").arg(word);
        const auto meaning = isUnwanted ? QStringLiteral("alert") : QStringLiteral("notification");
        const auto labels = m_labels.size();
        if (isUnwanted)
            label(sizes, {end, receiverY},
                {.text = QStringLiteral("%1 (%2)").arg(name, shownLine(explain::wordOf(*message.kind))),
                    .meaning = meaning},
                true);
        if (m_labels.size() == labels)
            label(sizes, {end, receiverY}, {.text = name, .meaning = meaning}, true);
    }
    for (std::size_t i = 0; i < m_story.moments.size(); ++i) {
        const auto& moment = m_story.moments[i];
        const qreal x = m_axis.xOf(moment.at);
        if (moment.at < from || moment.at > until || x < sizes.left || x > sizes.right)
            continue;
        const int lane = laneOf(moment.member);
        const QPointF at(x, m_lanes[std::size_t(lane)].y);
        m_marks.push_back({.moment = int(i), .lane = lane, .at = at});
        if (moment.written && *moment.written >= from)
            m_ways.push_back(
                {.line = {QPointF(m_axis.xOf(*moment.written), m_lanes[std::size_t(laneOf(moment.writer))].y), at},
                    .isEntry = true});
    }
    auto byRank = m_marks;
    std::ranges::stable_sort(byRank, {},
        [this](const RunMarkPlace& mark) { return rankOf(m_story.moments[std::size_t(mark.moment)].kind); });
    for (const auto& mark : byRank) {
        const auto& moment = m_story.moments[std::size_t(mark.moment)];
        const auto words = wordsOf(moment);
        if (!words.text.isEmpty())
            label(sizes, mark.at, {.text = words.text, .meaning = words.meaning, .isObserved = moment.isObserved},
                words.isBelow);
    }
}

void StoryPicture::label(const StorySizes& sizes, const QPointF& at, StoryLabel label, bool isBelow)
{
    const QFontMetricsF metrics(sizes.font);
    const qreal width = metrics.horizontalAdvance(label.text), height = metrics.height();
    const qreal away = sizes.bar / 2 + 4;
    const QRectF around(at.x() - 1, at.y() - away - 1, 2, 2 * away + 2);
    const auto isTheSame = [&](const StoryLabel& other) {
        return other.text == label.text && other.box.intersects(around);
    };
    if (std::ranges::any_of(m_labels, isTheSame))
        return; // two groups had the same event at the same time
    for (const bool below : {isBelow, !isBelow}) {
        const qreal y = below ? at.y() + away : at.y() - away - height;
        // Try centred first, then to the right and to the left.
        for (const qreal shift : {0.5, 0.0, 1.0}) {
            const QRectF box(at.x() - width * shift, y, width, height);
            if (box.left() < sizes.left - sizes.mark || box.right() > sizes.right + sizes.mark || !isFree(box))
                continue;
            m_taken.push_back(box);
            label.box = box;
            m_labels.push_back(std::move(label));
            return;
        }
    }
}

bool StoryPicture::isFree(const QRectF& box) const
{
    const auto wide = box.adjusted(-4, 0, 4, 0);
    return std::ranges::none_of(m_taken, [&](const QRectF& other) { return other.intersects(wide); });
}

} // namespace halab::app
