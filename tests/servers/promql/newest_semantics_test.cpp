// Tests errors and annotations of PromQL 3.13. The expected values are those of Prometheus 3.12, whose source does not
// differ from 3.13 in these places.

#include "promql/annotations.h"
#include "promql/ast.h"
#include "promql/engine.h"
#include "promql/parser.h"
#include "promql/series.h"
#include "support/registry.h"

#include <QtTest>

#include <string>

class NewestSemanticsTest : public QObject {
    Q_OBJECT

    /// Returns the error of `expression`, or else its annotations, one per line.
    static std::string messagesOf(const std::string& expression)
    {
        using namespace halab;
        tsdb::Head head;
        test::load(head, "c 1 2 3 4 5 6 7\nh{le=\"1\"} 5\nh{le=\"2\"} 3.75\nh{le=\"+Inf\"} 4\n", 10);
        const promql::EngineOptions options{.semantics = promql::Semantics::v3_13};
        auto parsed = promql::parseExpr(expression, options.semantics);
        if (!parsed)
            return parsed.error().message;
        auto query = promql::Engine(options).prepareInstant(head, std::move(*parsed), 60'000).value();
        if (const auto result = query.run(promql::StopFlag()); !result)
            return result.error().message;
        std::string out;
        for (const auto* texts : {&query.annotations().warnings(), &query.annotations().infos()})
            for (const auto& annotation : *texts)
                out += promql::annotationText(annotation, expression) + "\n";
        return out;
    }

private Q_SLOTS:
    static void matchesUpstreamMessage_data()
    {
        QTest::addColumn<QString>("ending");
        const auto row = [](const char* expression, const char* ending) { QTest::newRow(expression) << ending; };
        row("@", "unexpected <op:@>");
        row("c[r5s:17s]", "unexpected character in duration expression: 'r'");
        row("c[5m:x]", "unexpected character: 'x', expected ':'");
        row("c[]", "in subquery or range selector, expected number, duration, step(), or range()");
        row("c[5m:*]", "in subquery selector, expected number, duration, step(), range(), or \"]\"");
        row("c offset", "in offset, expected number, duration, step(), or range()");
        row("topk(NaN, c)", "Parameter value is NaN");
        row("bottomk(NaN, missing)", "Parameter value is NaN");
        row("topk(Inf, c)", "Scalar value +Inf overflows int64");
        row("topk(-Inf, rate(c[1m]))", "\"c\" (1:17)\n");
        row("1 + rate(c[1m:10s])", "\"c\" (1:1)\n");
        row("histogram_quantile(1, c)", "has a malformed value of \"\" (1:23)\n");
        row("histogram_quantile(1, h)",
            "), from buckets 2 to +Inf, with a max diff of 1.2, over 1 samples from 1970-01-01T00:01:00Z to "
            "1970-01-01T00:01:00Z (1:23)\n");
    }
    static void matchesUpstreamMessage()
    {
        QFETCH(const QString, ending);
        const auto messages = QString::fromStdString(messagesOf(QTest::currentDataTag()));
        QVERIFY2(messages.endsWith(ending), qPrintable(messages));
    }
};

HALAB_TEST(NewestSemanticsTest, "newest_semantics")
#include "newest_semantics_test.moc"
