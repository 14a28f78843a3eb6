// What is offered at each place of an expression, and what accepting it writes. In the tables | is the cursor.

#include "gui/inspector/expression/completion_context.h"
#include "gui/inspector/expression/completions.h"
#include "gui/inspector/expression/expression_words.h"
#include "gui/inspector/expression/function_help.h"
#include "promql/functions.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;
using namespace halab::app;
using Place = CompletionContext::Place;

Q_DECLARE_METATYPE(halab::app::CompletionContext::Place)

namespace {

std::pair<QString, qsizetype> withCursor(QString text)
{
    const auto cursor = text.indexOf(u'|');
    text.remove(cursor, 1);
    return {text, cursor};
}

KnownNames names()
{
    KnownNames known;
    known.metrics = QStringList{"http_requests_total", "process_start_time_seconds", "up"};
    known.labels = QStringList{"instance", "job"};
    known.values = QStringList{"prometheus", "say \"hi\""};
    return known;
}

QStringList offered(const QString& marked)
{
    const auto [text, cursor] = withCursor(marked);
    QStringList out;
    for (const auto& one : completionsFor(completionContext(text, cursor), names(), promql::Semantics::v2_42))
        out << one.text;
    return out;
}

} // namespace

class ExpressionCompletionTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void places_data()
    {
        QTest::addColumn<QString>("marked");
        QTest::addColumn<Place>("place");
        QTest::addColumn<QString>("typed");
        const auto row = [](const char* marked, Place place, const char* typed = "") { QTest::newRow(marked) << QString::fromUtf8(marked) << place << QString::fromUtf8(typed); };
        row("|", Place::Operand);
        row("ra|", Place::Operand, "ra");
        row("ra|te", Place::Operand, "ra");
        row("sum(|", Place::Operand);
        row("topk(3, |)", Place::Operand);
        row("up + |", Place::Operand);
        row("up == bool |", Place::Operand);
        row("up and on (job) |", Place::Operand);
        row("up |", Place::AfterOperand);
        row("up o|", Place::AfterOperand, "o");
        row("sum(up) |", Place::AfterOperand);
        row("rate(up[5m]) |", Place::AfterOperand);
        row("sum |", Place::AfterAggregation);
        row("sum b|", Place::AfterAggregation, "b");
        row("up{|", Place::LabelName);
        row("up{|}", Place::LabelName);
        row("up{jo|}", Place::LabelName, "jo");
        row("up{job=\"a\",|}", Place::LabelName);
        row("up{job|=\"a\"}", Place::LabelName, "job");
        row("sum by (|", Place::LabelName);
        row("sum by (job, i|) (up)", Place::LabelName, "i");
        row("a / on (|) b", Place::LabelName);
        row("a / on (job) group_left (|) b", Place::LabelName);
        row("label_replace(up, \"|\"", Place::LabelName);
        row("up{job=|", Place::LabelValue);
        row("up{job=\"|\"}", Place::LabelValue);
        row("up{job=~\"pro|\"}", Place::LabelValue, "pro");
        row("up{job!=\"|", Place::LabelValue);
        row("rate(up[|", Place::Duration);
        row("rate(up[5|])", Place::Duration, "5");
        row("rate(up[5m:|])", Place::Duration);
        row("up offset |", Place::Duration);
        row("up @ |", Place::AtTime);
        row("up @ st|", Place::AtTime, "st");
        // Where nothing can be offered.
        row("12|", Place::Nothing);
        row("up{job=\"a\"|}", Place::Nothing);
        row("up{job |}", Place::Nothing);
        row("up # remar|", Place::Nothing);
        row("\"free te|xt\"", Place::Nothing);
        row("sum by (job |) (up)", Place::Nothing);
    }

    void places()
    {
        QFETCH(QString, marked);
        QFETCH(Place, place);
        QFETCH(QString, typed);
        const auto [text, cursor] = withCursor(marked);
        const auto context = completionContext(text, cursor);
        QCOMPARE(int(context.place), int(place));
        QCOMPARE(context.typed, typed);
    }

    /// Labels are asked for of the metrics that are meant.
    void metricsOfAPlace_data()
    {
        QTest::addColumn<QString>("marked");
        QTest::addColumn<QString>("metrics");
        QTest::addColumn<QString>("label");
        QTest::addColumn<QString>("used");
        const auto row = [](const char* marked, const char* metrics, const char* label = "", const char* used = "") {
            QTest::newRow(marked) << QString::fromUtf8(marked) << QString::fromUtf8(metrics) << QString::fromUtf8(label) << QString::fromUtf8(used);
        };
        row("up{|}", "up");
        row("a + up{job=\"x\", |}", "up", "", "job");
        row("{__name__=\"up\", |}", "up", "", "__name__");
        row("up{job=\"|\"}", "up", "job");
        row("up{job=\"x\", instance=\"|\"}", "up", "instance", "job");
        row("sum by (|) (rate(up[5m]))", "up");
        row("sum(rate(up[5m]) / down) by (|)", "up down");
        row("sum(a) by (|) + b", "a");
        row("a / on (|) b", "a b");
        row("sum by (job, |) (up)", "up", "", "job");
        row("label_replace(up, \"|\", \"\", \"\", \"\")", "up");
    }

    void metricsOfAPlace()
    {
        QFETCH(QString, marked);
        QFETCH(QString, metrics);
        QFETCH(QString, label);
        QFETCH(QString, used);
        const auto [text, cursor] = withCursor(marked);
        const auto context = completionContext(text, cursor);
        QCOMPARE(context.metrics.join(u' '), metrics);
        QCOMPARE(context.label, label);
        QCOMPARE(context.used.join(u' '), used);
    }

    void whatIsOffered()
    {
        QCOMPARE(offered(QStringLiteral("ra|")).mid(0, 2), (QStringList{"rad", "rate"}));
        QCOMPARE(offered(QStringLiteral("up|")), QStringList()); // all is typed
        QVERIFY(offered(QStringLiteral("requ|")).startsWith(QStringLiteral("http_requests_total")));
        QVERIFY(offered(QStringLiteral("hreqto|")).contains(QStringLiteral("http_requests_total")));
        QCOMPARE(offered(QStringLiteral("up{job=\"x\",|}")), QStringList{"instance"});
        QCOMPARE(offered(QStringLiteral("up{job=\"pr|\"}")), QStringList{"prometheus"});
        QCOMPARE(offered(QStringLiteral("rate(up[5|])")).mid(0, 3), (QStringList{"5s", "5m", "5h"}));
        QCOMPARE(offered(QStringLiteral("up @ |")), (QStringList{"start()", "end()"}));
        QVERIFY(!offered(QStringLiteral("up |")).contains(QStringLiteral("by")));
        QCOMPARE(offered(QStringLiteral("sum(up) |")).mid(0, 2), (QStringList{"by", "without"}));
        QVERIFY(offered(QStringLiteral("up == |")).contains(QStringLiteral("bool")));
        QVERIFY(!offered(QStringLiteral("|")).contains(QStringLiteral("bool")));
        QVERIFY(offered(QStringLiteral("a / on (job) |")).contains(QStringLiteral("group_left")));
    }

    void accepting_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("word");
        QTest::addColumn<QString>("after");
        const auto row = [](const char* before, const char* word, const char* after) { QTest::newRow(before) << QString::fromUtf8(before) << QString::fromUtf8(word) << QString::fromUtf8(after); };
        row("ra|", "rate", "rate(|)");
        row("ra|(up[5m])", "rate", "rate|(up[5m])");
        row("ti|", "time", "time()|");
        row("h| + 1", "http_requests_total", "http_requests_total| + 1");
        row("sum |", "by", "sum by (|)");
        row("up{j|}", "job", "up{job=\"|\"}");
        row("up{j|=\"a\"}", "job", "up{job|=\"a\"}");
        row("sum by (j|) (up)", "job", "sum by (job|) (up)");
        row("up{job=|}", "prometheus", "up{job=\"prometheus\"|}");
        row("up{job=\"p|\"}", "prometheus", "up{job=\"prometheus\"|}");
        row("up{job=\"s|", "say \"hi\"", "up{job=\"say \\\"hi\\\"\"|");
        row("rate(up[5|])", "5m", "rate(up[5m|])");
        row("up @ s|", "start()", "up @ start()|");
    }

    void accepting()
    {
        QFETCH(QString, before);
        QFETCH(QString, word);
        QFETCH(QString, after);
        auto [text, cursor] = withCursor(before);
        const auto context = completionContext(text, cursor);
        for (const auto& one : completionsFor(context, names(), promql::Semantics::v2_42)) {
            if (one.text != word)
                continue;
            const auto edit = editFor(text, context, one);
            text.replace(edit.start, edit.end - edit.start, edit.text);
            QCOMPARE(text.insert(edit.cursor, u'|'), after);
            return;
        }
        QFAIL("the word is not offered");
    }

    /// Whoever offers a function must be able to say what it does.
    void eachFunctionIsExplained()
    {
        for (const auto& function : promql::allFunctions()) {
            const auto name = QString::fromStdString(function.name);
            QVERIFY2(!functionHelp(name).isEmpty(), qPrintable(name));
            QVERIFY2(functionSignature(function).startsWith(name + u'('), qPrintable(name));
        }
        QCOMPARE(functionSignature(*promql::findFunction("round")), QStringLiteral("round(v instant-vector, [to scalar])"));
        QCOMPARE(functionSignature(*promql::findFunction("label_join")),
            QStringLiteral("label_join(v instant-vector, target string, separator string, source string, …)"));
        for (const auto& word : aggregationWords())
            QVERIFY2(promql::isAggregator(promql::keyword(word.word.toStdString())), qPrintable(word.word));
    }

    /// Half typed or wrong, a text is always cut into words that lie in it, one behind the other.
    void wordsOfAnyText()
    {
        const QString whole = QStringLiteral("sum by (job) (rate(http_requests_total{code=~\"5..\", path!='/é\\'x'}[5m:1m] offset 1h)) > bool 0x1F # end\n+ inf");
        for (qsizetype cut = 0; cut <= whole.size(); ++cut) {
            const auto text = whole.left(cut);
            qsizetype at = 0;
            for (const auto& word : scanExpression(text).words) {
                QVERIFY(word.start >= at && word.length > 0 && word.end() <= text.size());
                at = word.end();
            }
            for (qsizetype cursor = 0; cursor <= cut; ++cursor) {
                const auto context = completionContext(text, cursor);
                QVERIFY(context.start <= cursor && cursor <= context.end && context.end <= text.size());
            }
        }
        using Kind = ExpressionWord::Kind;
        QList<Kind> kinds;
        for (const auto& word : scanExpression(QStringLiteral("sum by (job) (rate(x{a=\"b\"}[5m])) > 1")).words)
            kinds << word.kind;
        QCOMPARE(kinds, (QList<Kind>{Kind::Aggregation, Kind::Keyword, Kind::Open, Kind::Label, Kind::Close, Kind::Open, Kind::Function, Kind::Open, Kind::Metric,
                            Kind::Open, Kind::Label, Kind::Operator, Kind::String, Kind::Close, Kind::Open, Kind::Duration, Kind::Close, Kind::Close, Kind::Close,
                            Kind::Operator, Kind::Number}));
    }
};

HALAB_TEST(ExpressionCompletionTest, "expression_completion")
#include "expression_completion_test.moc"
