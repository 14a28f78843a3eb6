#pragma once

// A chart in the window's look. Many changes at once are drawn once; what stands still is kept as a picture, and what
// follows the mouse or the keyboard is painted over it.

#include "gui/kit/charts/chart_drawing.h"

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
    ~LabChart() override;

    /// Another one than that of the platform.
    void setDrawing(std::unique_ptr<ChartDrawing> drawing);

    QSize minimumSizeHint() const override;
    QSize sizeHint() const override;

protected:
    /// Series, ranges and ticks, as they are to be shown now.
    virtual void draw(ChartContents& chart) = 0;
    /// Over the chart, with each painting.
    virtual void paintOver(QPainter&) { }

    /// It shows what is old.
    void invalidate();
    /// Draws what has changed; before anything is measured.
    void settle();

    QRectF plotArea() const { return m_drawing->plotArea(); }
    /// Where a value is drawn, and what is drawn there.
    QPointF placeOf(const QPointF& value) const;
    QPointF valueOf(const QPointF& place) const;

    static QList<ChartTick> textsAt(const QList<double>& ticks, const std::function<QString(double)>& text);
    /// A text in a box beside `at`, within the chart.
    void paintNote(QPainter& painter, const QPointF& at, const QString& text, const QColor& frame) const;

    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    std::unique_ptr<ChartDrawing> m_drawing;
    ChartAxis m_across, m_up; ///< as drawn last
    QPixmap m_base; ///< all but what is painted over it
    bool m_isStale = false;
};

} // namespace halab::app
