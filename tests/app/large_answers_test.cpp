// Tests that the table and chart stay responsive with large query results. Only the thread's CPU time is measured.

#include "app/thread_watch.h"
#include "gui/inspector/query/answer_model.h"
#include "gui/inspector/query/answer_table.h"
#include "gui/inspector/query/query_answer.h"
#include "gui/inspector/query/range_chart.h"
#include "gui/kit/theme/theme.h"
#include "support/registry.h"

#include <QScrollBar>

using namespace halab;
using namespace halab::app;

class LargeAnswersTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { Theme::instance().apply(Theme::Mode::Light); }

    void tenThousandSeries()
    {
        QByteArray body = "{'status':'success','data':{'resultType':'vector','result':[";
        for (int i = 0; i < 10'000; ++i)
            body += QByteArray(i > 0 ? "," : "") + "{'metric':{'__name__':'requests_total','path':'/a/" +
                QByteArray::number(i) + "','job':'shop'},'value':[1700000000,'" +
                QByteArray::number((i * 7919) % 10'000) + "']}";
        body += "]}}";
        body.replace('\'', '"');
        QueryQuestion question{.expression = QStringLiteral("requests_total")};
        const auto answer = readAnswer(question, 200, body, 0.1);
        QCOMPARE(answer->series.size(), 10'000);
        AnswerTable table;
        table.resize(340, 500);
        table.show();
        QVERIFY(QTest::qWaitForWindowExposed(&table));
        test::ThreadWatch watch;
        table.answer()->show(answer, zeroTime);
        table.fit();
        (void)table.grab();
        const auto shown = watch.restart();
        table.sortByColumn(1, Qt::DescendingOrder);
        (void)table.grab();
        const auto sorted = watch.restart();
        QCOMPARE(table.answer()->index(0, 1).data().toString(), QStringLiteral("9999"));
        constexpr int pages = 50;
        for (int i = 0; i < pages; ++i) {
            table.verticalScrollBar()->setValue(table.verticalScrollBar()->maximum() * i / pages);
            (void)table.grab();
        }
        const auto page = watch.restart() / pages;
        qInfo("10,000 rows: shown in %lld ms, sorted in %lld ms, a page scrolled in %lld ms",
            static_cast<long long>(shown), static_cast<long long>(sorted), static_cast<long long>(page));
        QVERIFY2(shown < 1000 && sorted < 1500 && page < 100, "the table is not fluid");
        table.answer()->setLabelColumns(true);
        QCOMPARE(table.answer()->columnCount(), 4);
        QCOMPARE(table.asText(true).count(u'\n'), 10'001);
    }

    /// Uses the maximum number of series, one with many gaps. Moving the cursor must not redraw the lines.
    void fiftyLines()
    {
        auto answer = std::make_shared<QueryAnswer>();
        answer->question = {.expression = QStringLiteral("up"),
            .isRange = true,
            .start = 1'700'000'000,
            .end = 1'700'000'300,
            .step = 1};
        answer->type = QueryAnswer::Type::Matrix;
        for (int i = 0; i < RangeChart::seriesMax; ++i) {
            AnswerSeries one;
            one.text = QString::number(i);
            for (int at = 0; at <= 300; ++at)
                if (i > 0 || at % 3 > 0)
                    one.points << QPointF(answer->question.start + at, i * 10 + at % (i + 5));
            answer->points += one.points.size();
            answer->series << one;
        }
        RangeChart chart;
        chart.resize(700, 400);
        static_cast<QWidget&>(chart).show();
        QVERIFY(QTest::qWaitForWindowExposed(&chart));
        for (const bool stacked : {false, true}) {
            chart.setStacked(stacked);
            test::ThreadWatch watch;
            chart.show(answer, fromUnixMilliseconds(1'700'000'000'000));
            (void)chart.grab();
            const auto first = watch.restart();
            for (int i = 1; i < RangeChart::seriesMax; ++i)
                chart.setSeriesShown(i, false);
            for (int i = 1; i < RangeChart::seriesMax; ++i)
                chart.setSeriesShown(i, true);
            (void)chart.grab();
            const auto again = watch.restart();
            constexpr int readings = 50;
            for (int i = 0; i < readings; ++i) {
                QTest::keyClick(&chart, Qt::Key_Left);
                (void)chart.grab();
            }
            const auto reading = watch.restart() / readings;
            qInfo("50 lines of 300 points, %s: drawn in %lld ms, again in %lld ms, a reading in %lld ms",
                stacked ? "stacked" : "apart", static_cast<long long>(first), static_cast<long long>(again),
                static_cast<long long>(reading));
            QVERIFY2(first < 2000 && again < 1000 && reading < 100, "the chart is not fluid");
        }
    }
};

HALAB_TEST(LargeAnswersTest, "large_answers")
#include "large_answers_test.moc"
