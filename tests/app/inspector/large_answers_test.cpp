// Tests that the table and chart stay responsive with large query results. Only the thread's CPU time is measured.

#include "app/thread_cpu_timer.h"
#include "gui/inspector/query/answer_model.h"
#include "gui/inspector/query/answer_table.h"
#include "gui/inspector/query/query_answer.h"
#include "gui/inspector/query/range_chart.h"
#include "gui/kit/theme/theme.h"
#include "support/registry.h"

#include <QScrollBar>

using namespace halab;
using namespace halab::app;

class LargeQueryResultsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { Theme::instance().apply(Theme::Mode::Light); }

    void tableIsResponsiveWithTenThousandSeries()
    {
        QByteArray body = "{'status':'success','data':{'resultType':'vector','result':[";
        for (int i = 0; i < 10'000; ++i)
            body += QByteArray(i > 0 ? "," : "") + "{'metric':{'__name__':'requests_total','path':'/a/" +
                QByteArray::number(i) + "','job':'shop'},'value':[1700000000,'" +
                QByteArray::number((i * 7919) % 10'000) + "']}";
        body += "]}}";
        body.replace('\'', '"');
        QueryQuestion query{.expression = QStringLiteral("requests_total")};
        const auto result = readAnswer(query, 200, body, 0.1);
        QCOMPARE(result->series.size(), 10'000);
        AnswerTable table;
        table.resize(340, 500);
        table.show();
        QVERIFY(QTest::qWaitForWindowExposed(&table));
        test::ThreadCpuTimer watch;
        table.answer()->show(result, zeroTime);
        table.fit();
        (void)table.grab();
        const auto showMs = watch.restart();
        table.sortByColumn(1, Qt::DescendingOrder);
        (void)table.grab();
        const auto sortMs = watch.restart();
        QCOMPARE(table.answer()->index(0, 1).data().toString(), QStringLiteral("9999"));
        constexpr int pages = 50;
        for (int i = 0; i < pages; ++i) {
            table.verticalScrollBar()->setValue(table.verticalScrollBar()->maximum() * i / pages);
            (void)table.grab();
        }
        const auto scrollMsPerPage = watch.restart() / pages;
        qInfo("10,000 rows: shown in %lld ms, sorted in %lld ms, a page scrolled in %lld ms",
            static_cast<long long>(showMs), static_cast<long long>(sortMs), static_cast<long long>(scrollMsPerPage));
        QVERIFY2(showMs < 1000 && sortMs < 1500 && scrollMsPerPage < 100, "the table is not fluid");
        table.answer()->setLabelColumns(true);
        QCOMPARE(table.answer()->columnCount(), 4);
        QCOMPARE(table.asText(true).count(u'\n'), 10'001);
    }

    /// Checks that drawing the chart, toggling series and moving the cursor stay within CPU time limits. The chart has
    /// the maximum number of series, and one series has many gaps. The limit for a cursor move is much lower, because a
    /// move should not redraw the lines.
    void chartIsResponsiveWithFiftySeries()
    {
        auto result = std::make_shared<QueryAnswer>();
        result->question = {.expression = QStringLiteral("up"),
            .isRange = true,
            .start = 1'700'000'000,
            .end = 1'700'000'300,
            .step = 1};
        result->type = QueryAnswer::Type::Matrix;
        for (int i = 0; i < RangeChart::seriesMax; ++i) {
            AnswerSeries series;
            series.text = QString::number(i);
            for (int offset = 0; offset <= 300; ++offset)
                if (i > 0 || offset % 3 > 0)
                    series.points << QPointF(result->question.start + offset, i * 10 + offset % (i + 5));
            result->points += series.points.size();
            result->series << series;
        }
        RangeChart chart;
        chart.resize(700, 400);
        static_cast<QWidget&>(chart).show();
        QVERIFY(QTest::qWaitForWindowExposed(&chart));
        for (const bool stacked : {false, true}) {
            chart.setStacked(stacked);
            test::ThreadCpuTimer watch;
            chart.show(result, fromUnixMilliseconds(1'700'000'000'000));
            (void)chart.grab();
            const auto drawMs = watch.restart();
            for (int i = 1; i < RangeChart::seriesMax; ++i)
                chart.setSeriesShown(i, false);
            for (int i = 1; i < RangeChart::seriesMax; ++i)
                chart.setSeriesShown(i, true);
            (void)chart.grab();
            const auto redrawMs = watch.restart();
            constexpr int cursorMoves = 50;
            for (int i = 0; i < cursorMoves; ++i) {
                QTest::keyClick(&chart, Qt::Key_Left);
                (void)chart.grab();
            }
            const auto msPerCursorMove = watch.restart() / cursorMoves;
            qInfo("50 lines of 300 points, %s: drawn in %lld ms, again in %lld ms, a reading in %lld ms",
                stacked ? "stacked" : "apart", static_cast<long long>(drawMs), static_cast<long long>(redrawMs),
                static_cast<long long>(msPerCursorMove));
            QVERIFY2(drawMs < 2000 && redrawMs < 1000 && msPerCursorMove < 100, "the chart is not fluid");
        }
    }
};

HALAB_TEST(LargeQueryResultsTest, "large_answers")
#include "large_answers_test.moc"
