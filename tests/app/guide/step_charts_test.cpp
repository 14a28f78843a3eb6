// Tests the charts that a step offers. In the window, the peak of a chart must match what the remote storage exercises
// claim. In a terminal, charts are drawn as text.

#include "app/lab_window.h"
#include "cli/text_chart.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/inspector/query/query_page.h"
#include "gui/inspector/query/range_chart.h"
#include "support/registry.h"

#include <QPushButton>

#include <algorithm>

class StepChartsTest : public QObject {
    Q_OBJECT

    /// Clicks the first chart button of the current step and returns the highest plotted value, or -1 if no chart
    /// appears.
    static double highestChartValue(halab::test::LabWindow& lab, halab::test::Student& student)
    {
        auto* card = student.find<QWidget>(QStringLiteral("step:") + student.step());
        auto* button = card != nullptr ? student.find<QPushButton>(QStringLiteral("chart:0"), card) : nullptr;
        if (button == nullptr)
            return -1;
        student.click(button);
        const auto* page = lab.page().inspector()->queryPage();
        if (!student.waitFor([&] { return !page->isRunning(); }) || !page->chart()->isVisible())
            return -1;
        double highest = -1;
        for (const auto& series : page->chart()->answer()->series)
            for (const auto& point : series.points)
                highest = std::max(highest, point.y());
        return highest;
    }

private Q_SLOTS:
    void initTestCase() { halab::test::LabWindow::useOwnSettings(); }

    void chartButtonPlotsExpectedPeak_data()
    {
        QTest::addColumn<QString>("exercise");
        QTest::addColumn<QString>("step");
        QTest::addColumn<double>("minPeak");
        QTest::addColumn<double>("maxPeak");
        const auto row = [](const char* name, const char* exercise, const char* step, double least, double most) {
            QTest::newRow(name) << exercise << step << least << most;
        };
        row("the gap at a failover", "elected-replica", "why", 14, 20);
        row("the merged total", "merged-replicas", "correct", 9, 11);
    }
    void chartButtonPlotsExpectedPeak()
    {
        QFETCH(QString, exercise);
        QFETCH(QString, step);
        QFETCH(double, minPeak);
        QFETCH(double, maxPeak);
        halab::test::LabWindow lab;
        halab::test::Student student(lab.window());
        lab.open(exercise);
        QVERIFY2(student.waitFor([&] { return !student.step().isEmpty(); }), student.story());
        QVERIFY2(student.getsSolvedUpTo(step), student.story());
        const double highest = highestChartValue(lab, student);
        QVERIFY2(highest >= minPeak && highest <= maxPeak, qPrintable(QString::number(highest)));
        lab.picture(QStringLiteral("step-chart-") + exercise);
    }

    void rendersTextChartAsBars_data()
    {
        QTest::addColumn<QByteArray>("result");
        QTest::addColumn<QString>("text");
        const auto row = [](const char* name, const char* result, const char* text) {
            QTest::newRow(name) << QByteArray(result).replace('\'', '"') << QString::fromUtf8(text);
        };
        row("nothing", "[]", "The expression finds no series.");
        row("a gap", "[{'metric': {'a': 'b'}, 'values': [[100, '0'], [101, '7'], [102, 'NaN'], [103, '3']]}]",
            "{a=\"b\"}\n▁█·▄\nThe last 4 s. ▁ is 0, █ is 7, and · has no value.");
        row("one scale", "[{'metric': {}, 'values': [[100, '-7']]}, {'metric': {}, 'values': [[104, '0']]}]",
            "{}\n▁···\n{}\n···█\nThe last 4 s. ▁ is -7, █ is 0, and · has no value.");
        row("all zero, and times outside", "[{'metric': {}, 'values': [[1, '0'], [999, '0'], 5]}]",
            "{}\n▁··▁\nThe last 4 s. ▁ is 0, █ is 0, and · has no value.");
    }
    void rendersTextChartAsBars()
    {
        QFETCH(QByteArray, result);
        const auto parsed = halab::json::parse(result.toStdString());
        QVERIFY(parsed);
        QTEST(QString::fromStdString(halab::app::renderTextChart(*parsed, 100, 104)), "text");
    }

    void continuousSeriesHasNoGaps()
    {
        std::string values = "[0, \"1\"]";
        for (int end = 1; end < 200; ++end) {
            values += ", [" + std::to_string(end) + ", \"1\"]";
            const auto text =
                halab::app::renderTextChart(*halab::json::parse("[{\"values\": [" + values + "]}]"), 0, end);
            QVERIFY2(!QString::fromStdString(text).section(u'\n', 1, 1).contains(u'·'), text.c_str());
        }
    }
};

HALAB_TEST(StepChartsTest, "step_charts")
#include "step_charts_test.moc"
