// What the expression page makes of a text, of times and of a node's answers: all without a window.

#include "gui/inspector/expression/expression_fault.h"
#include "gui/inspector/expression/expression_history.h"
#include "gui/inspector/query/answer_model.h"
#include "gui/inspector/query/answer_texts.h"
#include "gui/inspector/query/chart_legend.h"
#include "gui/inspector/query/chart_pieces.h"
#include "gui/inspector/query/chart_scale.h"
#include "gui/inspector/query/query_range.h"
#include "support/registry.h"

#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

#include <cmath>

using namespace halab;
using namespace halab::app;

namespace {

QueryAnswerPtr queryAnswerOf(QByteArray json, QueryQuestion question = {.expression = QStringLiteral("up")}, int status = 200)
{
    return readAnswer(question, status, json.replace('\'', '"'), 0.25);
}

const QByteArray twoSeries = "{'status':'success','data':{'resultType':'vector','result':["
                             "{'metric':{'__name__':'up','job':'b'},'value':[1,'10']},{'metric':{'__name__':'up','job':'a','x':'q\\'z'},'value':[1,'9']},"
                             "{'metric':{},'value':[1,'NaN']}]}}";

} // namespace

class ExpressionAnswerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QCoreApplication::setOrganizationName(QStringLiteral("halab-tests"));
        QCoreApplication::setApplicationName(QStringLiteral("halab-tests"));
        QSettings::setDefaultFormat(QSettings::IniFormat);
        static const QTemporaryDir folder;
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, folder.path());
    }

    /// The words are those of the real program; ^ marks what is underlined.
    void faults_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("marks");
        QTest::addColumn<QString>("message");
        const auto row = [](const char* text, const char* marks, const char* message) { QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(marks) << QString::fromUtf8(message); };
        row("up", "", "");
        row("  ", "", "");
        row("up +", "   ^", "1:5: parse error: unexpected end of input");
        row("sum(up", "     ^", "1:7: parse error: unclosed left parenthesis");
        row("foo(up)", "^^^", "1:1: parse error: unknown function with name \"foo\"");
        row("up{job=\"é\"} + foo(up)", "              ^^^", "1:16: parse error: unknown function with name \"foo\"");
        row("rate(up)", "     ^^", "1:6: parse error: expected type range vector in call to function \"rate\", got instant vector");
    }

    void faults()
    {
        QFETCH(QString, text);
        QFETCH(QString, marks);
        QFETCH(QString, message);
        const auto fault = faultOf(text, promql::Semantics::v2_42);
        QCOMPARE(fault.has_value(), !message.isEmpty());
        if (!fault)
            return;
        QCOMPARE(fault->message, message);
        QCOMPARE(QString(fault->start, u' ') + QString(fault->length, u'^'), marks);
    }

    void times()
    {
        const Time start = fromUnixMilliseconds(1'700'000'000'000), now = fromUnixMilliseconds(1'700'000'090'000);
        const auto moment = [&](const char* text) { return momentOf(QString::fromLatin1(text), now, start).value_or(-1); };
        QCOMPARE(moment(""), 1'700'000'090.0);
        QCOMPARE(moment("now"), 1'700'000'090.0);
        QCOMPARE(moment("01:15.5"), 1'700'000'075.5);
        QCOMPARE(moment("1:00:00"), 1'700'003'600.0);
        QCOMPARE(moment("1700000001.5"), 1'700'000'001.5);
        QCOMPARE(moment("2023-11-14T22:13:21Z"), 1'700'000'001.0);
        QCOMPARE(moment("soon"), -1.0);
        QCOMPARE(moment("1:-2"), -1.0);
        const Time later = now + std::chrono::hours{2};
        const auto range = rangeOf({.range = QStringLiteral("5m"), .end = {}, .step = {}}, later, start);
        QCOMPARE(range->start, range->end - 300);
        QCOMPARE(range->step, 1.0);
        QCOMPARE(rangeOf({.range = QStringLiteral("5m"), .end = {}, .step = {}}, now, start)->start,
            1'700'000'000.0); // the lab's begin
        QCOMPARE(rangeOf({.range = QStringLiteral("5m"), .end = QStringLiteral("1600000000"), .step = {}}, now, start)
                     ->start,
            1'599'999'700.0);
        QCOMPARE(rangeOf({.range = QStringLiteral("1h"), .end = {}, .step = {}}, later, start)->step, 14.0);
        QCOMPARE(rangeOf({.range = QStringLiteral("1h"), .end = {}, .step = QStringLiteral("250ms")}, now, start)->step, 0.25);
        for (const char* bad : {"", "x", "-5m", "0", "1e999"})
            QVERIFY2(!rangeOf({.range = QString::fromLatin1(bad), .end = {}, .step = {}}, now, start), bad);
        QCOMPARE(neighbourRange(QStringLiteral("5m"), 1), QStringLiteral("15m"));
        QCOMPARE(neighbourRange(QStringLiteral("7m"), -1), QStringLiteral("5m"));
        QCOMPARE(neighbourRange(QStringLiteral("10s"), -1), QStringLiteral("10s"));
        QCOMPARE(momentText(1'700'000'075.5, start, true), QStringLiteral("01:15.5"));
        QCOMPARE(momentText(1'699'999'970, start), QStringLiteral("−00:30"));
        QCOMPARE(momentText(1'700'003'665, start), QStringLiteral("1:01:05"));
    }

    void answers()
    {
        const auto vector = queryAnswerOf(twoSeries);
        QCOMPARE(vector->series.size(), 3);
        QCOMPARE(vector->series[1].text, QStringLiteral("up{job=\"a\", x=\"q\\\"z\"}"));
        QCOMPARE(vector->series[2].text, QStringLiteral("{}"));
        QVERIFY(std::isnan(vector->series[2].points[0].y()));
        QCOMPARE(vector->labelNames, (QStringList{"__name__", "job", "x"}));
        QCOMPARE(summaryText(*vector), QStringLiteral("3 series in 250 ms"));
        const auto scalar = queryAnswerOf("{'status':'success','data':{'resultType':'scalar','result':[1,'+Inf']}}");
        QCOMPARE(scalar->series[0].values, QStringList{"+Inf"});
        const auto stats = queryAnswerOf("{'status':'success','data':{'resultType':'matrix','result':[{'metric':{},'values':[[1,'1'],[2,'2']]}],"
                                    "'stats':{'timings':{'evalTotalTime':0.00042},'samples':{'totalQueryableSamples':12345,'peakSamples':7}}}}");
        QCOMPARE(summaryText(*stats), QStringLiteral("1 series in 0.4 ms, 12,345 sample reads"));
        QVERIFY2(detailText(*stats).contains(QStringLiteral("result: 2\n")) &&
                detailText(*stats).contains(QStringLiteral("at once: 7\n")),
            qPrintable(detailText(*stats)));
        QCOMPARE(queryAnswerOf("{'status':'error','errorType':'bad_data','error':'no'}", {}, 400)->error, QStringLiteral("no"));
        QCOMPARE(queryAnswerOf("gateway", {}, 502)->error, QStringLiteral("HTTP 502 gateway"));
        const auto unreachable = readAnswer({}, 0, "connection refused", 0);
        lab::NodeView view;
        view.state = lab::NodeState::Stopped;
        QCOMPARE(explainError(*unreachable, QStringLiteral("p"), &view).title, QStringLiteral("p is not running"));
        view.state = lab::NodeState::Paused;
        QCOMPARE(explainError(*unreachable, QStringLiteral("p"), &view).title, QStringLiteral("p is paused and does not answer"));
        for (const auto& [value, text] : {std::pair{0.1, "0.1"}, {1e21, "1e+21"}, {5e-7, "5e-07"}, {123456789.0, "123456789"}, {-0.5, "-0.5"}})
            QCOMPARE(valueText(value), QString::fromLatin1(text));
    }

    void whyThereIsNothing_data()
    {
        QTest::addColumn<QString>("expression");
        QTest::addColumn<QString>("says");
        const auto row = [](const char* expression, const char* says) { QTest::newRow(expression) << QString::fromLatin1(expression) << QString::fromLatin1(says); };
        row("upp", "has no metric named upp");
        row("ALERTS", "only while an alert is pending or firing");
        row("up > 5", "comparison is false for every series");
        row("rate(up[1s])", "need at least two");
        row("up * on (job) up", "matches a series on the right");
        row("up{job=\"none\"}", "in the 5 minutes before");
    }

    void whyThereIsNothing()
    {
        QFETCH(QString, expression);
        QFETCH(QString, says);
        QueryAnswer nothing;
        nothing.question.expression = expression;
        const auto said = explainEmpty(nothing, QStringLiteral("p"), {QStringLiteral("up")});
        QVERIFY2(said.text.contains(says), qPrintable(said.text));
    }

    void sorting()
    {
        AnswerModel model;
        model.show(queryAnswerOf(twoSeries), zeroTime);
        const auto column = [&](int c) {
            QStringList out;
            for (int row = 0; row < model.rowCount(); ++row)
                out << model.index(row, c).data().toString();
            return out;
        };
        QCOMPARE(column(1), (QStringList{"10", "9", "NaN"}));
        model.sort(1, Qt::AscendingOrder); // by number, and NaN last
        QCOMPARE(column(1), (QStringList{"9", "10", "NaN"}));
        model.sort(1, Qt::DescendingOrder);
        QCOMPARE(column(1), (QStringList{"10", "9", "NaN"}));
        model.setLabelColumns(true);
        model.sort(1, Qt::AscendingOrder);
        QCOMPARE(column(1), (QStringList{"", "a", "b"}));
        model.sort(-1, Qt::AscendingOrder);
        QCOMPARE(column(1), (QStringList{"b", "a", ""}));
    }

    void scales()
    {
        QCOMPARE(valueTicks(0, 1, 4), (QList<double>{0, 0.5, 1}));
        QCOMPARE(valueTicks(-3, 12, 3), (QList<double>{0, 5, 10}));
        QCOMPARE(valueTicks(1, 1, 3), QList<double>{});
        QCOMPARE(valueTicks(0, INFINITY, 3), QList<double>{});
        QVERIFY(valueTicks(1e300, 1.0000001e300, 5).size() < 50);
        QCOMPARE(timeTicks(100, 160, 95, 4), (QList<double>{110, 125, 140, 155}));
        QCOMPARE(tickText(1500, 500), QStringLiteral("1.5k"));
        QCOMPARE(tickText(1001, 1), QStringLiteral("1.001k"));
        QCOMPARE(tickText(2e6, 1e6), QStringLiteral("2M"));
        QCOMPARE(tickText(0.25, 0.05), QStringLiteral("0.25"));
    }

    /// A line is not drawn over what is missing.
    void pieces()
    {
        using Pieces = QList<QList<QPointF>>;
        QCOMPARE(chartPieces({}, 1.5), Pieces{});
        QCOMPARE(chartPieces({{0, NAN}, {1, 5}, {2, 6}, {3, INFINITY}, {4, 7}, {6, 8}, {7, NAN}}, 1.5), (Pieces{{{1, 5}, {2, 6}}, {{4, 7}}, {{6, 8}}}));
        QList<QPointF> wave;
        for (int i = 0; i < 10'000; ++i)
            wave << QPointF(i, i == 7777 ? 100 : i % 10);
        const auto few = thinned(wave, 100);
        QVERIFY(few.size() <= 400);
        QCOMPARE(few.front(), wave.front());
        QCOMPARE(few.back(), wave.back());
        QVERIFY(few.contains(QPointF(7777, 100)));
        QCOMPARE(thinned(wave, 1), wave);
    }

    void legends()
    {
        const auto series = [](const char* name, const QList<std::pair<QString, QString>>& labels) {
            AnswerSeries one;
            one.name = QString::fromLatin1(name);
            one.labels = labels;
            one.text = seriesText(one.name, labels);
            return one;
        };
        QCOMPARE(distinguishingTexts({series("up", {{"i", "1"}, {"job", "a"}}), series("up", {{"i", "2"}, {"job", "a"}})}, 9), (QStringList{"{i=\"1\"}", "{i=\"2\"}"}));
        QCOMPARE(distinguishingTexts({series("up", {{"i", "1"}})}, 9), QStringList{"up{i=\"1\"}"});
        QCOMPARE(distinguishingTexts({series("a", {{"i", "1"}}), series("b", {{"i", "1"}})}, 9), (QStringList{"a{i=\"1\"}", "b{i=\"1\"}"}));
    }

    void historyIsBoundedAndKept()
    {
        QSettings().clear();
        ExpressionHistory history;
        for (int i = 0; i < 60; ++i)
            history.add(QStringLiteral("up == %1").arg(i));
        history.add(QStringLiteral(" up == 58 "));
        QCOMPARE(history.entries().size(), ExpressionHistory::entriesMax);
        QCOMPARE(ExpressionHistory().entries(), history.entries());
        QCOMPARE(history.entries().mid(0, 3), (QStringList{"up == 58", "up == 59", "up == 57"}));
        QCOMPARE(history.step(-1, QStringLiteral("draft")), QStringLiteral("up == 58"));
        QCOMPARE(history.step(-1, QStringLiteral("up == 58")), QStringLiteral("up == 59"));
        QCOMPARE(history.step(1, QStringLiteral("up == 59")), QStringLiteral("up == 58"));
        QCOMPARE(history.step(1, QStringLiteral("up == 58")), QStringLiteral("draft"));
        QVERIFY(history.step(1, QStringLiteral("draft")).isNull());
        history.clear();
        QVERIFY(ExpressionHistory().entries().isEmpty());
    }
};

HALAB_TEST(ExpressionAnswerTest, "expression_answer")
#include "expression_answer_test.moc"
