// Tests that the two chart renderers agree: Qt Charts on the desktop, and PaintedChart in the browser.

#include "app/lab_window.h"
#include "gui/inspector/figures/cost_chart.h"
#include "gui/inspector/figures/spread_chart.h"
#include "gui/inspector/query/range_chart.h"
#include "gui/kit/charts/painted_chart.h"
#include "gui/kit/platform/charts.h"
#include "support/registry.h"

#include <QPainter>

#include <cmath>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;
using test::LabWindow;

namespace {

const Time labStart{std::chrono::seconds{1'767'225'600}};

QueryAnswerPtr makeSineWaveResult(int seriesCount)
{
    const double start = double(unixMilliseconds(labStart)) / 1000 + 60;
    auto result = std::make_shared<QueryAnswer>();
    result->question = {.expression = QStringLiteral("wave"),
        .isRange = true,
        .time = 0,
        .start = start,
        .end = start + 300,
        .step = 5};
    result->type = QueryAnswer::Type::Matrix;
    for (int i = 0; i < seriesCount; ++i) {
        AnswerSeries series;
        series.text = QString::number(i);
        for (int offset = 0; offset <= 300; offset += 5)
            if (i != 1 || offset < 100 || offset > 140) // the second series has a gap
                series.points << QPointF(start + offset, 1200 * (i + 1) + 500 * std::sin(offset / 30.0 + i));
        result->points += series.points.size();
        result->series << series;
    }
    return result;
}

SpreadFigure makeSpreadFigure()
{
    SpreadFigure figure;
    figure.memberCount = 5;
    figure.end = 1.2;
    const QList<double> times{0, 0.21, 0.24, 0.55};
    for (int i = 0; i < times.size(); ++i) {
        SpreadStep step;
        step.delay = times[i];
        step.reachedCount = i + 1;
        step.nodes = {QStringLiteral("alertmanager-%1").arg(i + 1)};
        figure.steps << step;
    }
    figure.estimate.earliest = {0, 0.1, 0.2, 0.3, 0.4};
    figure.estimate.latest = {0, 0.4, 0.6, 0.8, 1.1};
    for (int i = 0; i < 5; ++i)
        figure.estimate.average << QPointF(i * 0.2, i + 1);
    return figure;
}

ScrapeCost makeScrapeCost()
{
    ScrapeCost cost;
    cost.from = labStart;
    cost.barDuration = 2s;
    cost.servers = {QStringLiteral("prometheus-1"), QStringLiteral("prometheus-2")};
    cost.single.samples = 150;
    cost.rates = {QList<double>(20, 150), QList<double>(20, 150)};
    for (int bar = 8; bar < 13; ++bar)
        cost.rates[1][bar] = 0;
    return cost;
}

} // namespace

class ChartsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }

    void renderersProduceSimilarImages_data()
    {
        QTest::addColumn<int>("chart");
        QTest::newRow("lines") << 0;
        QTest::newRow("stack") << 1;
        QTest::newRow("spread") << 2;
        QTest::newRow("cost") << 3;
        QTest::newRow("nothing") << 4;
    }

    void renderersProduceSimilarImages()
    {
        QFETCH(int, chart);
        for (const auto mode : {Theme::Mode::Light, Theme::Mode::Dark}) {
            Theme::instance().apply(mode);
            const auto qtChartsImage = renderChart(chart, makeChartRenderer());
            const auto paintedImage = renderChart(chart, std::make_unique<PaintedChart>());
            saveSideBySide(qtChartsImage, paintedImage,
                QStringLiteral("charts-%1-%2")
                    .arg(QString::fromLatin1(QTest::currentDataTag()),
                        mode == Theme::Mode::Dark ? QStringLiteral("dark") : QStringLiteral("light")));
            const auto fraction = differingPixelFraction(qtChartsImage, paintedImage);
            QVERIFY2(fraction < 0.12, qPrintable(QString::number(fraction)));
        }
        Theme::instance().apply(Theme::Mode::Light);
    }

    void drawsValuesAtAxisPositions()
    {
        for (const bool usePaintedChart : {false, true}) {
            const auto drawing = usePaintedChart ? std::make_unique<PaintedChart>() : makeChartRenderer();
            ChartContents contents;
            contents.font = Theme::font();
            contents.xAxis = {.low = 0, .high = 10, .ticks = {{.at = 5, .text = QStringLiteral("5")}}};
            contents.yAxis = {.low = 0, .high = 10, .ticks = {{.at = 5, .text = QStringLiteral("5")}}};
            contents.lines.append({.points = {{5, 0}, {5, 10}}, .pen = QPen(Qt::red, 3)});
            drawing->setContents(contents, {400, 300});
            QImage image(400, 300, QImage::Format_ARGB32_Premultiplied);
            image.fill(Qt::white);
            QPainter painter(&image);
            drawing->paint(painter);
            painter.end();
            const auto plot = drawing->plotArea();
            QVERIFY(QRectF(image.rect()).contains(plot) && plot.width() > 300 && plot.height() > 200);
            QCOMPARE(image.pixelColor(plot.center().toPoint()), QColor(Qt::red));
        }
    }

    void axesOfFlatLineShowZeroAndSeconds()
    {
        struct InspectedChart : RangeChart {
            using RangeChart::draw;
        } chart;
        const auto answer = std::make_shared<QueryAnswer>(*makeSineWaveResult(1));
        for (auto& point : answer->series[0].points)
            point.setY(1);
        chart.show(answer, labStart);
        ChartContents contents;
        chart.draw(contents);
        QCOMPARE(contents.yAxis.low, 0.0);
        QCOMPARE(contents.xAxis.ticks.value(0).text, QStringLiteral("01:00.0"));
    }

private:
    /// Renders a sample chart with `drawing`. `chartIndex` is 0 for a line chart, 1 for a stacked chart, 2 for gossip
    /// propagation times, 3 for scrape cost and 4 for an empty chart.
    static QImage renderChart(int chartIndex, std::unique_ptr<ChartRenderer> drawing)
    {
        RangeChart rangeChart;
        SpreadChart spreadChart;
        CostChart costChart;
        LabChart* chart = &rangeChart;
        if (chartIndex < 2)
            rangeChart.show(makeSineWaveResult(chartIndex == 0 ? 3 : 4), labStart);
        rangeChart.setStacked(chartIndex == 1);
        if (chartIndex == 2) {
            spreadChart.show(makeSpreadFigure());
            chart = &spreadChart;
        } else if (chartIndex == 3) {
            costChart.show(makeScrapeCost(), labStart);
            chart = &costChart;
        }
        chart->setRenderer(std::move(drawing));
        chart->resize(560, 280);
        QImage image(chart->size(), QImage::Format_RGB32);
        image.fill(Theme::instance().colors().panel);
        chart->render(&image, {}, {}, QWidget::DrawChildren);
        return image;
    }

    /// Returns the fraction of pixels whose brightness differs noticeably. A slightly offset line counts as a
    /// difference.
    static double differingPixelFraction(const QImage& first, const QImage& second)
    {
        int count = 0;
        for (int y = 0; y < first.height(); ++y)
            for (int x = 0; x < first.width(); ++x)
                count += std::abs(qGray(first.pixel(x, y)) - qGray(second.pixel(x, y))) > 24 ? 1 : 0;
        return double(count) / (first.width() * first.height());
    }

    static void saveSideBySide(const QImage& qtChartsImage, const QImage& paintedImage, const QString& name)
    {
        QPixmap picture(qtChartsImage.width() * 2 + 10, qtChartsImage.height());
        QPainter painter(&picture);
        painter.fillRect(picture.rect(), Theme::instance().colors().accent);
        painter.drawImage(0, 0, qtChartsImage);
        painter.drawImage(qtChartsImage.width() + 10, 0, paintedImage);
        painter.end();
        const auto folder = qEnvironmentVariable("HALAB_SCREENSHOTS", QStringLiteral("screenshots"));
        QDir().mkpath(folder);
        QVERIFY(picture.save(folder + u'/' + name + QStringLiteral(".png")));
    }
};

HALAB_TEST(ChartsTest, "charts")
#include "charts_test.moc"
