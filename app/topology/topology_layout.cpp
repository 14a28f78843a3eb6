#include "topology/topology_layout.h"

#include "theme/kind_looks.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>
#include <utility>

namespace halab::app {

namespace {

using Columns = std::array<std::vector<QString>, kindColumns>;

constexpr qreal margin = 20;
/// What the lines need between two columns, at least.
constexpr qreal gapLeast = 24;
/// Nodes that are further apart are harder to see at one glance.
constexpr qreal gapMax = 260;
constexpr qreal rowGapMax = 110;
/// The share of the free width before each column: alerts fan out, notifications come together.
constexpr std::array<qreal, kindColumns> gapShares{0, 1.2, 1.0, 1.6, 1.0};

Columns columnsOf(const std::vector<lab::NodeView>& nodes)
{
    Columns columns;
    for (const auto& node : nodes)
        columns[std::size_t(lookOf(node.kind).column)].push_back(QString::fromStdString(node.name));
    return columns;
}

int usedColumns(const Columns& columns)
{
    return int(std::count_if(columns.begin(), columns.end(), [](const auto& column) { return !column.empty(); }));
}

constexpr std::size_t columnMax = 5;
constexpr qreal ringMargin = 8;

const std::vector<QString>* ringOf(const Columns& columns)
{
    const auto longest = std::max_element(columns.begin() + 1, columns.end(), [](const auto& a, const auto& b) { return a.size() < b.size(); });
    return longest->size() > columnMax ? &*longest : nullptr;
}

/// The widest cards that do not touch their neighbours, with room for two side by side within the ring.
qreal ringCardWidth(std::size_t count, qreal width)
{
    const qreal apart = std::sin(2 * M_PI / qreal(count)) / 2; // of the ring's width: the first from the second
    const qreal inRing = ((width - 2 * ringMargin) * apart - 4) / (1 + apart);
    return std::min(inRing, (width - 5 * margin) / 4.4);
}

QMap<QString, QRectF> layoutRing(const Columns& columns, const std::vector<QString>& ring, const QRectF& room, const QSizeF& card)
{
    QMap<QString, QRectF> places;
    const QPointF middle = room.center();
    const auto place = [&](const QString& name, const QPointF& centre) {
        places[name] = QRectF(centre - QPointF(card.width() / 2, card.height() / 2), card);
    };
    const qreal wide = (room.width() - card.width()) / 2 - ringMargin, high = (room.height() - card.height()) / 2 - ringMargin / 2;
    for (std::size_t i = 0; i < ring.size(); ++i) {
        const qreal angle = 2 * M_PI * qreal(i) / qreal(ring.size()) - M_PI / 2; // the first at the top, on as a clock goes
        place(ring[i], middle + QPointF(wide * std::cos(angle), high * std::sin(angle)));
    }
    std::vector<QString> inside;
    for (const auto& column : columns)
        if (&column != &ring)
            inside.insert(inside.end(), column.begin(), column.end());
    const auto rows = (inside.size() + 1) / 2;
    const qreal pitch = std::min(card.height() + margin, (room.height() - 2 * card.height()) / qreal(std::max<std::size_t>(rows, 1)));
    for (std::size_t i = 0; i < inside.size(); ++i) {
        const bool isAlone = i + 1 == inside.size() && i % 2 == 0;
        const qreal x = isAlone ? 0 : (i % 2 == 0 ? -1 : 1) * (card.width() + margin) / 2;
        place(inside[i], middle + QPointF(x, (qreal(i / 2) - qreal(rows - 1) / 2) * pitch));
    }
    return places;
}

/// The free width before each column: what all need first, and the rest by their shares.
std::array<qreal, kindColumns> gapsBefore(const Columns& columns, qreal free)
{
    std::array<qreal, kindColumns> gaps{};
    qreal shares = 0;
    int count = 0;
    bool isFirst = true;
    for (std::size_t i = 0; i < columns.size(); ++i) {
        if (columns[i].empty() || std::exchange(isFirst, false))
            continue;
        gaps[i] = gapShares[i];
        shares += gapShares[i];
        ++count;
    }
    const qreal whole = std::clamp(free, 0.0, count * gapMax), least = count == 0 ? 0 : std::min(gapLeast, whole / count);
    for (auto& gap : gaps)
        gap = gap == 0 ? 0 : least + (whole - count * least) * gap / shares;
    return gaps;
}

/// From the middle of `room` up and down.
void placeColumn(const std::vector<QString>& column, const QRectF& room, qreal x, QSizeF card, bool mayShrink, QMap<QString, QRectF>& places)
{
    const auto count = qreal(column.size());
    const qreal pitch = std::min(room.height() / count, card.height() + rowGapMax);
    if (mayShrink)
        card.setHeight(std::min(card.height(), pitch - 2));
    qreal y = room.center().y() - pitch * (count - 1) / 2 - card.height() / 2;
    for (const auto& name : column) {
        places[name] = QRectF(QPointF(x, y), card);
        y += pitch;
    }
}

} // namespace

bool needsRing(const std::vector<lab::NodeView>& nodes) { return ringOf(columnsOf(nodes)) != nullptr; }

QSizeF largestCard(const std::vector<lab::NodeView>& nodes, const QSizeF& room, const QSizeF& target, qreal gap)
{
    const auto columns = columnsOf(nodes);
    if (const auto* ring = ringOf(columns))
        return {ringCardWidth(ring->size(), room.width()), room.height()};
    const int used = usedColumns(columns);
    const bool hasTargets = !target.isEmpty() && !columns.front().empty();
    const int cards = std::max(1, hasTargets ? used - 1 : used);
    const qreal free = room.width() - 2 * margin - (hasTargets ? target.width() : 0) - std::max(0, used - 1) * gap;
    std::size_t rows = 1;
    for (std::size_t i = hasTargets ? 1 : 0; i < columns.size(); ++i)
        rows = std::max(rows, columns[i].size());
    return {free / cards, room.height() / qreal(rows) - gap / 2};
}

QMap<QString, QRectF> layoutTopology(
    const std::vector<lab::NodeView>& nodes, const QRectF& room, const QSizeF& card, const QSizeF& target)
{
    const auto columns = columnsOf(nodes);
    const int used = usedColumns(columns);
    if (used == 0)
        return {};
    if (const auto* ring = ringOf(columns))
        return layoutRing(columns, *ring, room, card);
    const QSizeF small = target.isEmpty() ? card : target;
    const qreal cards = used * card.width() - (columns.front().empty() ? 0 : card.width() - small.width());
    const auto gaps = gapsBefore(columns, room.width() - 2 * margin - cards);
    qreal x = room.center().x() - (std::accumulate(gaps.begin(), gaps.end(), cards)) / 2;
    QMap<QString, QRectF> places;
    for (std::size_t i = 0; i < columns.size(); ++i) {
        if (columns[i].empty())
            continue;
        x += gaps[i];
        placeColumn(columns[i], room, x, i == 0 ? small : card, i == 0, places);
        x += (i == 0 ? small : card).width();
    }
    return places;
}

QMap<QString, QRectF> layoutTopology(
    const std::vector<lab::NodeView>& nodes, const QRectF& room, const QMap<QString, QSizeF>& sizes)
{
    constexpr qreal side = 14;
    const auto columns = columnsOf(nodes);
    qreal cards = 0;
    for (const auto& column : columns)
        cards += column.empty() ? 0 : sizes.value(column.front()).width();
    const auto gaps = gapsBefore(columns, room.width() - 2 * side - cards);
    qreal x = room.center().x() - std::accumulate(gaps.begin(), gaps.end(), cards) / 2;
    QMap<QString, QRectF> places;
    for (std::size_t i = 0; i < columns.size(); ++i) {
        if (columns[i].empty())
            continue;
        x += gaps[i];
        const auto between = qreal(columns[i].size() - 1);
        qreal high = 0;
        for (const auto& name : columns[i])
            high += sizes.value(name).height();
        const qreal gap = std::min(rowGapMax, (room.height() - high) / std::max(1.0, between));
        qreal y = room.center().y() - (high + between * gap) / 2;
        for (const auto& name : columns[i]) {
            places[name] = QRectF(QPointF(x, y), sizes.value(name));
            y += sizes.value(name).height() + gap;
        }
        x += sizes.value(columns[i].front()).width();
    }
    return places;
}

} // namespace halab::app
