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

namespace {

/// Returns a filled circle, which is scaled down for use as a point marker.
QImage makeDotMarker(const QColor& color)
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
class QtChart : public ChartRenderer {
public:
    QtChart()
        : m_chart(new QChart)
        , m_xAxis(new QCategoryAxis)
        , m_yAxis(new QCategoryAxis)
    {
        m_scene.addItem(m_chart);
        m_chart->legend()->hide(); // Qt's legend truncates long names, so we draw our own
        m_chart->setBackgroundVisible(false);
        m_chart->setAnimationOptions(QChart::NoAnimation);
        m_chart->setMargins({marginLeft, marginTop, marginRight, marginBottom});
        m_chart->layout()->setContentsMargins(0, 0, 0, 0);
        m_chart->addAxis(m_xAxis, Qt::AlignBottom);
        m_chart->addAxis(m_yAxis, Qt::AlignLeft);
        for (auto* axis : {m_xAxis, m_yAxis}) {
            axis->setLabelsPosition(QCategoryAxis::AxisLabelsPositionOnValue);
            axis->setTruncateLabels(false);
            axis->setLineVisible(false);
            axis->setRange(0, 1); // otherwise the first attached series would set the range
        }
    }

    void setContents(const ChartContents& contents, const QSize& size) override
    {
        m_chart->resize(size);
        m_scene.setSceneRect(m_chart->geometry());
        if (contents.areas.size() > m_areas.size() || (m_bars == nullptr && !contents.bars.isEmpty()))
            removeAllSeries(); // series stack in insertion order, and areas and bars must stay below lines
        setAxis(*m_xAxis, contents.xAxis, contents);
        setAxis(*m_yAxis, contents.yAxis, contents);
        for (qsizetype i = 0; i < std::max(contents.areas.size(), m_areas.size()); ++i)
            updateArea(i, contents.areas.value(i));
        updateBars(contents);
        for (qsizetype i = 0; i < std::max(contents.lines.size(), m_lines.size()); ++i)
            updateLine(i, contents.lines.value(i));
        m_chart->layout()->activate();
    }

    void paint(QPainter& painter) override { m_scene.render(&painter, m_scene.sceneRect(), m_scene.sceneRect()); }
    QRectF plotArea() const override { return m_chart->plotArea(); }

private:
    void removeAllSeries()
    {
        m_chart->removeAllSeries();
        m_areas.clear();
        m_lines.clear();
        m_bars = nullptr;
    }

    template <class Series> Series* addSeries(Series* series)
    {
        m_chart->addSeries(series);
        series->attachAxis(m_xAxis);
        series->attachAxis(m_yAxis);
        return series;
    }

    static void setAxis(QCategoryAxis& axis, const ChartAxis& spec, const ChartContents& contents)
    {
        axis.setLabelsColor(contents.text);
        axis.setLabelsFont(contents.font);
        axis.setGridLinePen(QPen(contents.gridColor, 1));
        axis.setRange(spec.low, spec.high);
        for (const auto& label : axis.categoriesLabels())
            axis.remove(label);
        axis.setStartValue(spec.low - (spec.high - spec.low) * 1e-6); // must be below the first tick
        for (const auto& tick : spec.ticks)
            axis.append(tick.text, tick.at);
    }

    void updateArea(qsizetype index, const ChartArea& spec)
    {
        if (index == m_areas.size()) {
            auto* area = new QAreaSeries;
            area->setUpperSeries(new QLineSeries(area));
            area->setLowerSeries(new QLineSeries(area));
            area->setPen(Qt::NoPen);
            m_areas << addSeries(area);
        }
        auto& area = *m_areas[index];
        area.setVisible(!spec.upper.isEmpty());
        area.upperSeries()->replace(spec.upper);
        area.lowerSeries()->replace(spec.lower);
        area.setBrush(spec.brush);
    }

    void updateBars(const ChartContents& contents)
    {
        if (!m_bars && contents.bars.isEmpty())
            return;
        if (!m_bars) {
            m_bars = addSeries(new QStackedBarSeries);
            m_bars->setBarWidth(barWidth);
        }
        m_bars->clear();
        for (const auto& bars : contents.bars) {
            auto* set = new QBarSet(QString::number(m_bars->count()));
            set->append(bars.values);
            set->setBrush(bars.color);
            set->setPen(QPen(contents.barOutline, 1));
            m_bars->append(set);
        }
    }

    void updateLine(qsizetype index, const ChartLine& spec)
    {
        if (index == m_lines.size())
            m_lines << addSeries(new QLineSeries);
        auto& line = *m_lines[index];
        line.setVisible(!spec.points.isEmpty());
        line.setLightMarker(spec.isDots ? makeDotMarker(spec.pen.color()) : QImage());
        if (spec.isDots)
            line.setMarkerSize(dotDiameter);
        line.setPen(spec.isDots ? QPen(Qt::NoPen) : spec.pen);
        line.replace(spec.points);
    }

    QGraphicsScene m_scene; ///< owns the chart, which owns the axes and series
    QChart* m_chart;
    QCategoryAxis *m_xAxis, *m_yAxis;
    QList<QAreaSeries*> m_areas;
    QList<QLineSeries*> m_lines;
    QStackedBarSeries* m_bars = nullptr;
};

} // namespace

std::unique_ptr<ChartRenderer> makeChartRenderer() { return std::make_unique<QtChart>(); }

} // namespace halab::app
