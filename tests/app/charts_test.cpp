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

QueryAnswerPtr wave(int count)
{
    const double start = double(unixMilliseconds(labStart)) / 1000 + 60;
    auto answer = std::make_shared<QueryAnswer>();
    answer->question = {.expression = QStringLiteral("wave"),
        .isRange = true,
        .time = 0,
        .start = start,
        .end = start + 300,
        .step = 5};
    answer->type = QueryAnswer::Type::Matrix;
    for (int i = 0; i < count; ++i) {
        AnswerSeries one;
        one.text = QString::number(i);
        for (int at = 0; at <= 300; at += 5)
            if (i != 1 || at < 100 || at > 140) // the second series has a gap
                one.points << QPointF(start + at, 1200 * (i + 1) + 500 * std::sin(at / 30.0 + i));
        answer->points += one.points.size();
        answer->series << one;
    }
    return answer;
}

SpreadFigure spread()
{
    SpreadFigure figure;
    figure.members = 5;
    figure.end = 1.2;
    const QList<double> times{0, 0.21, 0.24, 0.55};
    for (int i = 0; i < times.size(); ++i) {
        SpreadStep step;
        step.after = times[i];
        step.known = i + 1;
        step.nodes = {QStringLiteral("alertmanager-%1").arg(i + 1)};
        figure.steps << step;
    }
    figure.theory.soonest = {0, 0.1, 0.2, 0.3, 0.4};
    figure.theory.latest = {0, 0.4, 0.6, 0.8, 1.1};
    for (int i = 0; i < 5; ++i)
        figure.theory.average << QPointF(i * 0.2, i + 1);
    return figure;
}

ScrapeCost cost()
{
    ScrapeCost cost;
    cost.from = labStart;
    cost.bar = 2s;
    cost.servers = {QStringLiteral("prometheus-1"), QStringLiteral("prometheus-2")};
    cost.one.samples = 150;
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

    void bothDrawTheSame_data()
    {
        QTest::addColumn<int>("chart");
        QTest::newRow("lines") << 0;
        QTest::newRow("stack") << 1;
        QTest::newRow("spread") << 2;
        QTest::newRow("cost") << 3;
        QTest::newRow("nothing") << 4;
    }

    void bothDrawTheSame()
    {
        QFETCH(int, chart);
        for (const auto mode : {Theme::Mode::Light, Theme::Mode::Dark}) {
            Theme::instance().apply(mode);
            const auto theirs = drawn(chart, makeChartDrawing());
            const auto ours = drawn(chart, std::make_unique<PaintedChart>());
            save(theirs, ours,
                QStringLiteral("charts-%1-%2")
                    .arg(QString::fromLatin1(QTest::currentDataTag()),
                        mode == Theme::Mode::Dark ? QStringLiteral("dark") : QStringLiteral("light")));
            const auto share = differing(theirs, ours);
            QVERIFY2(share < 0.12, qPrintable(QString::number(share)));
        }
        Theme::instance().apply(Theme::Mode::Light);
    }

    void placesAreThoseOfTheAxes()
    {
        for (const bool isOurs : {false, true}) {
            const auto drawing = isOurs ? std::make_unique<PaintedChart>() : makeChartDrawing();
            ChartContents contents;
            contents.font = Theme::font();
            contents.across = {.low = 0, .high = 10, .ticks = {{.at = 5, .text = QStringLiteral("5")}}};
            contents.up = {.low = 0, .high = 10, .ticks = {{.at = 5, .text = QStringLiteral("5")}}};
            contents.lines.append({.points = {{5, 0}, {5, 10}}, .pen = QPen(Qt::red, 3)});
            drawing->show(contents, {400, 300});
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

private:
    /// Renders a sample chart with `drawing`. `chartIndex` is 0 for lines, 1 stacked, 2 gossip spread, 3 scrape cost
    /// and 4 empty.
    static QImage drawn(int which, std::unique_ptr<ChartDrawing> drawing)
    {
        RangeChart range;
        SpreadChart members;
        CostChart work;
        LabChart* chart = &range;
        if (which < 2)
            range.show(wave(which == 0 ? 3 : 4), labStart);
        range.setStacked(which == 1);
        if (which == 2) {
            members.show(spread());
            chart = &members;
        } else if (which == 3) {
            work.show(cost(), labStart);
            chart = &work;
        }
        chart->setDrawing(std::move(drawing));
        chart->resize(560, 280);
        QImage image(chart->size(), QImage::Format_RGB32);
        image.fill(Theme::instance().colors().panel);
        chart->render(&image, {}, {}, QWidget::DrawChildren);
        return image;
    }

    /// Returns the fraction of pixels whose brightness differs noticeably. A slightly offset line counts as a
    /// difference.
    static double differing(const QImage& one, const QImage& other)
    {
        int count = 0;
        for (int y = 0; y < one.height(); ++y)
            for (int x = 0; x < one.width(); ++x)
                count += std::abs(qGray(one.pixel(x, y)) - qGray(other.pixel(x, y))) > 24 ? 1 : 0;
        return double(count) / (one.width() * one.height());
    }

    static void save(const QImage& theirs, const QImage& ours, const QString& name)
    {
        QPixmap picture(theirs.width() * 2 + 10, theirs.height());
        QPainter painter(&picture);
        painter.fillRect(picture.rect(), Theme::instance().colors().accent);
        painter.drawImage(0, 0, theirs);
        painter.drawImage(theirs.width() + 10, 0, ours);
        painter.end();
        const auto folder = qEnvironmentVariable("HALAB_SCREENSHOTS", QStringLiteral("screenshots"));
        QDir().mkpath(folder);
        QVERIFY(picture.save(folder + u'/' + name + QStringLiteral(".png")));
    }
};

HALAB_TEST(ChartsTest, "charts")
#include "charts_test.moc"
