#pragma once

// A chart as data, and who draws it. Two can: Qt Charts (platform/desktop/), and a painter of our own (painted_chart.h)
// where Qt Charts is not to be had.

#include <QBrush>
#include <QColor>
#include <QFont>
#include <QList>
#include <QPen>
#include <QPointF>
#include <QRectF>
#include <QSize>
#include <QString>

class QPainter;

namespace halab::app {

struct ChartTick {
    double at = 0;
    QString text;
};

struct ChartAxis {
    double low = 0, high = 1;
    QList<ChartTick> ticks = {}; ///< within the range
};

struct ChartArea {
    QList<QPointF> upper, lower;
    QBrush brush;
};

struct ChartLine {
    QList<QPointF> points;
    QPen pen;
    bool isDots = false; ///< each point by itself, in the pen's colour
};

/// The first value stands around 0 of the axis, the next around 1.
struct ChartBars {
    QList<double> values;
    QColor color;
};

struct ChartContents {
    ChartAxis across, up;
    QList<ChartArea> areas; ///< the lowest first, as with lines, which lie above all of them
    QList<ChartBars> bars; ///< each upon those before it
    QList<ChartLine> lines;

    QFont font; ///< of the ticks
    QColor text, grid;
    QColor gap; ///< between two bars
};

class ChartDrawing {
public:
    /// The part of its place that a bar fills.
    static constexpr double barWidth = 0.86;
    /// Around the axes' texts: room for the frame of the focus, and for half a time beyond the end.
    static constexpr int left = 4, top = 6, right = 20, bottom = 2;
    static constexpr int dotWidth = 4;

    ChartDrawing() = default;
    virtual ~ChartDrawing() = default;
    ChartDrawing(const ChartDrawing&) = delete;
    ChartDrawing& operator=(const ChartDrawing&) = delete;

    virtual void show(const ChartContents& contents, const QSize& size) = 0;
    /// What was shown last, from 0, 0 on.
    virtual void paint(QPainter& painter) = 0;
    /// Between the axes, from their lowest to their highest value.
    virtual QRectF plotArea() const = 0;
};

} // namespace halab::app
