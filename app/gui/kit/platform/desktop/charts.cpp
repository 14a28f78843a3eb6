#include "gui/kit/platform/charts.h"

#include <QGraphicsLayout>
#include <QGraphicsScene>
#include <QPainter>
#include <QtCharts/QAreaSeries>
#include <QtCharts/QBarSet>
#include <QtCharts/QCategoryAxis>
#include <QtCharts/QChart>
#include <QtCharts/QLegend>
#include <QtCharts/QLineSeries>
#include <QtCharts/QStackedBarSeries>

namespace halab::app {

namespace charts_detail {

/// Returns a filled circle, which is scaled down for use as a point marker.
QImage dot(const QColor& color)
{
    QImage image(16, 16, QImage::Format_ARGB32_Premultiplied);
    image.fill(Qt::transparent);
    QPainter painter(&image);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawEllipse(image.rect().adjusted(1, 1, -1, -1));
    return image;
}

/// Draws a chart with Qt Charts. Series objects are reused across updates, because creating them costs more than
/// refilling them.
class QtChart : public ChartDrawing {
public:
    QtChart()
        : m_chart(new QChart)
        , m_across(new QCategoryAxis)
        , m_up(new QCategoryAxis)
    {
        m_scene.addItem(m_chart);
        m_chart->legend()->hide(); // Qt's legend truncates long names, so we draw our own
        m_chart->setBackgroundVisible(false);
        m_chart->setAnimationOptions(QChart::NoAnimation);
        m_chart->setMargins({left, top, right, bottom});
        m_chart->layout()->setContentsMargins(0, 0, 0, 0);
        m_chart->addAxis(m_across, Qt::AlignBottom);
        m_chart->addAxis(m_up, Qt::AlignLeft);
        for (auto* axis : {m_across, m_up}) {
            axis->setLabelsPosition(QCategoryAxis::AxisLabelsPositionOnValue);
            axis->setTruncateLabels(false);
            axis->setLineVisible(false);
            axis->setRange(0, 1); // otherwise the first attached series would set the range
        }
    }

    void show(const ChartContents& contents, const QSize& size) override
    {
        m_chart->resize(size);
        m_scene.setSceneRect(m_chart->geometry());
        if (contents.areas.size() > m_areas.size() || (m_bars == nullptr && !contents.bars.isEmpty()))
            removeAll(); // series stack in insertion order, and areas and bars must stay below lines
        setAxis(*m_across, contents.across, contents);
        setAxis(*m_up, contents.up, contents);
        for (qsizetype i = 0; i < std::max(contents.areas.size(), m_areas.size()); ++i)
            showArea(i, contents.areas.value(i));
        showBars(contents);
        for (qsizetype i = 0; i < std::max(contents.lines.size(), m_lines.size()); ++i)
            showLine(i, contents.lines.value(i));
        m_chart->layout()->activate();
    }

    void paint(QPainter& painter) override { m_scene.render(&painter, m_scene.sceneRect(), m_scene.sceneRect()); }
    QRectF plotArea() const override { return m_chart->plotArea(); }

private:
    void removeAll()
    {
        m_chart->removeAllSeries();
        m_areas.clear();
        m_lines.clear();
        m_bars = nullptr;
    }

    template <class Series> Series* add(Series* series)
    {
        m_chart->addSeries(series);
        series->attachAxis(m_across);
        series->attachAxis(m_up);
        return series;
    }

    static void setAxis(QCategoryAxis& axis, const ChartAxis& wanted, const ChartContents& look)
    {
        axis.setLabelsColor(look.text);
        axis.setLabelsFont(look.font);
        axis.setGridLinePen(QPen(look.grid, 1));
        axis.setRange(wanted.low, wanted.high);
        for (const auto& label : axis.categoriesLabels())
            axis.remove(label);
        axis.setStartValue(wanted.low - (wanted.high - wanted.low) * 1e-6); // must be below the first tick
        for (const auto& tick : wanted.ticks)
            axis.append(tick.text, tick.at);
    }

    void showArea(qsizetype index, const ChartArea& wanted)
    {
        if (index == m_areas.size()) {
            auto* area = new QAreaSeries;
            area->setUpperSeries(new QLineSeries(area));
            area->setLowerSeries(new QLineSeries(area));
            area->setPen(Qt::NoPen);
            m_areas << add(area);
        }
        auto& area = *m_areas[index];
        area.setVisible(!wanted.upper.isEmpty());
        area.upperSeries()->replace(wanted.upper);
        area.lowerSeries()->replace(wanted.lower);
        area.setBrush(wanted.brush);
    }

    void showBars(const ChartContents& contents)
    {
        if (!m_bars && contents.bars.isEmpty())
            return;
        if (!m_bars) {
            m_bars = add(new QStackedBarSeries);
            m_bars->setBarWidth(barWidth);
        }
        m_bars->clear();
        for (const auto& bars : contents.bars) {
            auto* set = new QBarSet(QString::number(m_bars->count()));
            set->append(bars.values);
            set->setBrush(bars.color);
            set->setPen(QPen(contents.gap, 1));
            m_bars->append(set);
        }
    }

    void showLine(qsizetype index, const ChartLine& wanted)
    {
        if (index == m_lines.size())
            m_lines << add(new QLineSeries);
        auto& line = *m_lines[index];
        line.setVisible(!wanted.points.isEmpty());
        line.setLightMarker(wanted.isDots ? dot(wanted.pen.color()) : QImage());
        if (wanted.isDots)
            line.setMarkerSize(dotWidth);
        line.setPen(wanted.isDots ? QPen(Qt::NoPen) : wanted.pen);
        line.replace(wanted.points);
    }

    QGraphicsScene m_scene; ///< owns the chart, which owns the axes and series
    QChart* m_chart;
    QCategoryAxis *m_across, *m_up;
    QList<QAreaSeries*> m_areas;
    QList<QLineSeries*> m_lines;
    QStackedBarSeries* m_bars = nullptr;
};

} // namespace charts_detail

std::unique_ptr<ChartDrawing> makeChartDrawing() { return std::make_unique<charts_detail::QtChart>(); }

} // namespace halab::app
