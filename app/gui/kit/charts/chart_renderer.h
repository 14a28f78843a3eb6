#pragma once

// A chart as plain data, and the interface for rendering it. There are two renderers: one that uses Qt Charts
// (platform/desktop/), and PaintedChart for platforms without it.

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
    /// The tick's value on its axis.
    double at = 0;
    QString text;
};

struct ChartAxis {
    double low = 0, high = 1;
    QList<ChartTick> ticks = {}; ///< The tick marks of the axis. They must lie between `low` and `high`.
};

/// A filled region between two lines.
struct ChartArea {
    QList<QPointF> upper, lower;
    QBrush brush;
};

struct ChartLine {
    QList<QPointF> points;
    QPen pen;
    bool isDots = false; ///< Draws unconnected dots in the pen's colour instead of a line.
};

/// One series of a stacked bar chart. Value i is centred at x = i.
struct ChartBars {
    QList<double> values;
    QColor color;
};

struct ChartContents {
    ChartAxis xAxis, yAxis;
    QList<ChartArea> areas; ///< Areas are painted in list order. Bars and lines are painted over them.
    QList<ChartBars> bars; ///< The chart's bar series. Each series is stacked on top of the earlier series.
    QList<ChartLine> lines;

    QFont font; ///< The font of the tick labels.
    /// The colours of the tick labels and of the grid lines.
    QColor text, gridColor;
    QColor barOutline; ///< The colour that separates adjacent bars.
};

class ChartRenderer {
public:
    /// The width of a bar, as a fraction of the horizontal space available for each bar.
    static constexpr double barWidth = 0.86;
    /// Pixels around the axis labels: space for the focus frame, and for half a time label beyond the end of the axis.
    static constexpr int marginLeft = 4, marginTop = 6, marginRight = 20, marginBottom = 2;
    static constexpr int dotDiameter = 4;

    ChartRenderer() = default;
    virtual ~ChartRenderer() = default;
    ChartRenderer(const ChartRenderer&) = delete;
    ChartRenderer& operator=(const ChartRenderer&) = delete;

    virtual void setContents(const ChartContents& contents, const QSize& size) = 0;
    /// Paints the contents last set, with the top left corner at (0, 0).
    virtual void paint(QPainter& painter) = 0;
    /// Returns the pixel rectangle that the ranges of the axes span.
    virtual QRectF plotArea() const = 0;
};

} // namespace halab::app
