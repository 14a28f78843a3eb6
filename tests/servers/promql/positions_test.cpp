#include "promql/ast.h"
#include "promql/parser.h"

#include "support/registry.h"

#include <functional>

using namespace halab;
using namespace halab::promql;

/// Where expressions and faults are: what the window underlines.
class PositionsTest : public QObject {
    Q_OBJECT

    static QString cut(const QString& text, std::size_t begin, std::size_t end)
    {
        return QString::fromUtf8(text.toUtf8().mid(static_cast<qsizetype>(begin), static_cast<qsizetype>(end - begin)));
    }

private Q_SLOTS:
    void everyExpressionKnowsItsText()
    {
        const QString text = " sum by (a) (rate(x{y=\"z\"}[5m] offset 1m)) + -(3 * foo @ end()) ";
        const auto expr = parse(text.toStdString(), Semantics::v2_42);
        QVERIFY(expr.has_value());
        QStringList found;
        const std::function<void(const Expr&)> walk = [&](const Expr& node) {
            found << cut(text, node.position, node.end);
            for (const auto* child : childrenOf(node))
                walk(**child);
        };
        walk(**expr);
        QCOMPARE(found,
            (QStringList{"sum by (a) (rate(x{y=\"z\"}[5m] offset 1m)) + -(3 * foo @ end())",
                "sum by (a) (rate(x{y=\"z\"}[5m] offset 1m))", "rate(x{y=\"z\"}[5m] offset 1m)",
                "x{y=\"z\"}[5m] offset 1m", "x{y=\"z\"}", "-(3 * foo @ end())", "(3 * foo @ end())", "3 * foo @ end()", "3",
                "foo @ end()"}));
    }

    void everyFaultKnowsItsText_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("underlined");
        const auto row = [](const char* text, const char* underlined) { QTest::newRow(text) << text << underlined; };
        row("foo bar", "bar");
        row("rate(foo)", "foo");
        row("1 == 1", "==");
        row("sum(x) + unknown(foo)", "unknown");
        row("foo{a=~\"(\"}", "a=~\"(\"");
        row("topk(foo) + 1", "topk(foo)");
        row("1 +", "");
        row("foo[5x]", "5");
        row("a and 1", "a and 1");
    }
    void everyFaultKnowsItsText()
    {
        QFETCH(QString, text);
        QFETCH(QString, underlined);
        const auto expr = parse(text.toStdString(), Semantics::v2_42);
        QVERIFY(!expr.has_value());
        QCOMPARE(cut(text, expr.error().position, expr.error().end), underlined);
    }

    void stepInvariance_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<bool>("invariant");
        const auto row = [](const char* text, bool invariant) { QTest::newRow(text) << text << invariant; };
        row("1 + 2", true);
        row("foo", false);
        row("foo @ 5 * 2", true);
        row("rate(foo[5m] @ end())", true);
        row("rate(foo[5m] @ end()) + foo", false);
        row("time()", false);
        row("timestamp(foo @ 5)", false);
        row("sum_over_time(foo[5m:1m] @ 5)", true);
        row("sum_over_time((foo @ 5)[5m:1m])", false);
    }
    void stepInvariance()
    {
        QFETCH(QString, text);
        QFETCH(bool, invariant);
        const auto expr = parse(text.toStdString(), Semantics::v2_42);
        QVERIFY(expr.has_value());
        QCOMPARE((*expr)->stepInvariant, invariant);
    }
};

HALAB_TEST(PositionsTest, "positions")
#include "positions_test.moc"
