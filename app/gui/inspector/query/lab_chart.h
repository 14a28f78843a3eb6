#pragma once

// The base class of themed chart widgets. Changes are batched into one redraw, the chart is cached in a pixmap, and
// hover and selection effects are painted over it.

#include "gui/kit/charts/chart_renderer.h"

#include <QList>
#include <QPixmap>
#include <QWidget>

#include <functional>
#include <memory>

namespace halab::app {

class LabChart : public QWidget {
    Q_OBJECT

public:
    explicit LabChart(QWidget* parent = nullptr);

    /// Replaces the platform's default renderer.
    void setRenderer(std::unique_ptr<ChartRenderer> renderer);

    static QFont labelFont();
    /// Paints the chart without its cache and overlay. The widget need not be visible.
    void paintAtCurrentSize(QPainter& painter);

    QSize minimumSizeHint() const override;
    QSize sizeHint() const override;

protected:
    /// Fills `chart` with the current series, axis ranges and ticks.
    virtual void draw(ChartContents& chart) = 0;
    /// Paints over the cached chart. Called on every paint event.
    virtual void paintOver(QPainter&) { }

    /// Marks the chart as stale and schedules a repaint.
    void invalidate();
    /// Rebuilds the chart if it is stale. Call it before using the chart's geometry.
    void ensureUpToDate();

    QRectF plotArea() const { return m_renderer->plotArea(); }
    /// Converts data coordinates to widget coordinates.
    QPointF valueToPixel(const QPointF& value) const;
    QPointF pixelToValue(const QPointF& pixel) const;

    static QList<ChartTick> labelTicks(const QList<double>& ticks, const std::function<QString(double)>& text);
    /// Paints `text` in a box next to `at`, kept within the chart's width.
    void paintNote(QPainter& painter, const QPointF& at, const QString& text, const QColor& frame) const;

    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    std::unique_ptr<ChartRenderer> m_renderer;
    ChartAxis m_xAxis, m_yAxis; ///< The axes as of the chart's last rebuild.
    QPixmap m_cachedPixmap; ///< The chart without the overlay.
    bool m_isStale = false;
};

} // namespace halab::app
