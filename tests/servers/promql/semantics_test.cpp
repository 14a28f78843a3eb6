#include "promql/ast.h"
#include "promql/engine.h"
#include "promql/series.h"
#include "support/registry.h"

#include <QtTest>

// What versions differ in: the same expressions by the rules of 2.42 and of 3.x. And in which order series come.

using namespace halab;

class SemanticsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void versionsDiffer_data()
    {
        QTest::addColumn<QString>("expr");
        QTest::addColumn<QString>("v2");
        QTest::addColumn<QString>("v3");
        const auto row = [](const char* expr, const char* v2, const char* v3) {
            QTest::newRow(expr) << QString(expr) << QString(v2) << QString(v3);
        };
        // A window of 20 s at 60 s holds 40, 50, 60 when both ends belong to it, without 40 when it is open on the
        // left.
        row("count_over_time(c[20s])", "{}=3", "{}=2");
        row("count_over_time(c[20s:10s])", "{}=3", "{}=2");
        row("increase(c[20s])", "{}=20", "{}=20");
        // Half a step before the first sample, unless the counter would have been zero sooner; 2.42 goes to where it
        // would have been zero, if that is near.
        row("increase(late[1m])", "{}=38", "{}=35");
        // A sample that is exactly as old as the lookback allows.
        row("once", "once=1", "");
        row("c atan2 1", "c=1.55413", "{}=1.55413");
        // A comparison that holds for none of those that meet the same one.
        row("s == on() vector(5)", "",
            "error multiple matches for labels: many-to-one matching must be explicit (group_left/group_right)");
        // Ten times 0.1 and a number that swallows them, taken away again.
        row("sum(s)", "{}=0", "{}=1");
        row("avg(s)", "{}=0", "{}=0.0833333");
        row("avg_over_time(wild[2m]) == 0.5", "", "{}=0.5");
        row("lines{l=~\"a.b\"}", "", "lines{l=\"a\\nb\"}=1");
        row("(\"a\")", "error unexpected result in StepInvariantExpr evaluation: *parser.StepInvariantExpr", "a");
        row("label_replace(lines, \"l\", \"\", \"l\", \"a.b\")", "lines{l=\"a\\nb\"}=1", "lines=1");
        row("label_join(lines, \"a.b\", \"\", \"c d\")", "error invalid source label name in label_join(): c d",
            "lines{l=\"a\\nb\"}=1");
    }
    void versionsDiffer()
    {
        QFETCH(QString, expr);
        QFETCH(QString, v2);
        QFETCH(QString, v3);
        tsdb::Head head;
        fill(head);
        QCOMPARE(ask(head, expr, promql::Semantics::v2_42), v2);
        QCOMPARE(ask(head, expr, promql::Semantics::v3), v3);
    }

    void releasesDiffer_data()
    {
        QTest::addColumn<QString>("expr");
        QTest::addColumn<QString>("v2_42");
        QTest::addColumn<QString>("v2_53");
        QTest::addColumn<QString>("v3_5");
        const auto row = [](const char* expr, const char* v2_42, const char* v2_53, const char* v3_5) {
            QTest::newRow(expr) << QString(expr) << QString(v2_42) << QString(v2_53) << QString(v3_5);
        };
        const auto middle = [&](const char* expr, const char* v2_42, const char* later) {
            row(expr, v2_42, later, later);
        };
        const auto last = [&](const char* expr, const char* before, const char* v3_5) {
            row(expr, before, before, v3_5);
        };
        middle("c atan2 1", "c=1.55413", "{}=1.55413");
        middle("increase(late[1m])", "{}=38", "{}=35");
        last("count_over_time(c[20s])", "{}=3", "{}=2");
        last("once", "once=1", "");
        last("sum(s)", "{}=0", "{}=1");
        last("lines{l=~\"a.b\"}", "", "lines{l=\"a\\nb\"}=1");
        last("stddev(Inf * c)", "{}=0", "{}=nan");
        last("stdvar_over_time((1e200 * c)[40s:10s])", "{}=nan", "{}=inf");
        // Of values that are all NaN the last, or the first.
        middle("topk(1, NaN * s)", "{i=\"l\"}=nan", "{i=\"a\"}=nan");
        row("count(label_join(s, \"i\", \"\", \"none\"))",
            "error vector cannot contain metrics with the same labelset", "{}=12",
            "error vector cannot contain metrics with the same labelset");
        middle("abs(label_join(s, \"i\", \"\", \"none\"))",
            "error vector cannot contain metrics with the same labelset",
            "error vector cannot contain metrics with the same labelset");
        last("topk(NaN, nothing)", "error Scalar value NaN overflows int64", "");
        row("topk(NaN, c)", "error Scalar value NaN overflows int64", "error Scalar value NaN overflows int64",
            "error Scalar value NaN overflows int64");
        // Only the newest versions, beyond 3.5, look behind these parentheses, and at what a comparison leaves out.
        row("s == on() vector(5)", "", "", "");
    }
    void releasesDiffer()
    {
        QFETCH(QString, expr);
        tsdb::Head head;
        fill(head);
        QTEST(ask(head, expr, promql::Semantics::v2_42), "v2_42");
        QTEST(ask(head, expr, promql::Semantics::v2_53), "v2_53");
        QTEST(ask(head, expr, promql::Semantics::v3_5), "v3_5");
    }

    void rangesDiffer_data()
    {
        QTest::addColumn<QString>("expr");
        QTest::addColumn<QString>("v2_42");
        QTest::addColumn<QString>("v2_53");
        QTest::addColumn<QString>("v3_5");
        const auto row = [](const char* expr, const char* v2_42, const char* v2_53, const char* v3_5) {
            QTest::newRow(expr) << QString(expr) << QString(v2_42) << QString(v2_53) << QString(v3_5);
        };
        // Steps of 20 s from 20 s on, where c is 20, 40, 60. 2.53 takes the first step's k for all.
        row("count(topk(scalar(c / 20), s or c))", "1 2 3", "1 1 1", "1 2 3");
        // The window of an @ is that of its time at every step.
        row("predict_linear(c[30s] @ 30, 0)", "20 40", "20 40 60", "20 40 60");
    }
    void rangesDiffer()
    {
        QFETCH(QString, expr);
        tsdb::Head head;
        test::load(head, "c 0+10x6\ns{i=\"1\"} 5x6\ns{i=\"2\"} 6x6\n", 10);
        const auto ask = [&](const promql::Semantics& semantics) {
            const promql::EngineOptions options{.semantics = semantics};
            const auto parsed = promql::parseExpr(expr.toStdString(), semantics).value();
            const auto matrix = promql::Engine(options).range(head, *parsed, 20'000, 60'000, 20'000).value();
            QStringList values;
            for (const auto& point : matrix.at(0).points)
                values << QString::number(point.v);
            return values.join(' ');
        };
        QTEST(ask(promql::Semantics::v2_42), "v2_42");
        QTEST(ask(promql::Semantics::v2_53), "v2_53");
        QTEST(ask(promql::Semantics::v3_5), "v3_5");
    }

    void whatIsSaidBesideIt_data()
    {
        QTest::addColumn<QString>("expr");
        QTest::addColumn<QString>("v2_53");
        QTest::addColumn<QString>("v3_5");
        QTest::newRow("a name") << "rate(c[1m])"
                                << "W metric might not be a counter 1:6"
                                << "I metric might not be a counter 1:6";
        QTest::newRow("a subquery") << "1 + rate(c[1m:10s])"
                                    << "W metric might not be a counter 1:1"
                                    << "I metric might not be a counter 1:1";
        QTest::newRow("a quantile") << "quantile(2, c)"
                                    << "W quantile value should be between 0 and 1 1:10"
                                    << "W quantile value should be between 0 and 1 1:10";
        QTest::newRow("a quantile in parentheses") << "quantile_over_time((2), c[1m])"
                                                   << "W quantile value should be between 0 and 1 1:20"
                                                   << "W quantile value should be between 0 and 1 1:20";
    }
    void whatIsSaidBesideIt()
    {
        QFETCH(QString, expr);
        tsdb::Head head;
        fill(head);
        const auto said = [&](const promql::Semantics& semantics) {
            const promql::EngineOptions options{.semantics = semantics};
            const auto text = expr.toStdString();
            auto query = promql::Engine(options)
                             .prepareInstant(head, promql::parseExpr(text, promql::Semantics::v2_42).value(), 60'000)
                             .value();
            (void)query.run(promql::StopFlag());
            QStringList out;
            const auto add = [&](const char* kind, const promql::Annotations::Texts& texts) {
                for (const auto& one : texts) {
                    const auto whole = QString::fromStdString(promql::annotationText(one, text));
                    out << kind + whole.section(": ", 1, 1).section(',', 0, 0) +
                            whole.section(" (", -1).prepend(' ').chopped(1);
                }
            };
            add("W ", query.annotations().warnings());
            add("I ", query.annotations().infos());
            return out.join('\n');
        };
        QCOMPARE(said(promql::Semantics::v2_42), QString());
        QTEST(said(promql::Semantics::v2_53), "v2_53");
        QTEST(said(promql::Semantics::v3_5), "v3_5");
    }

    void aServerSortsSeriesByLabels()
    {
        tsdb::Head head;
        test::load(head, "m{i=\"3\"} 1\nm{i=\"1\"} 1\nm{i=\"2\"} 1\n", 10);
        const auto ask = [&](promql::SeriesOrder order, const char* expr) {
            promql::EngineOptions options{.semantics = promql::Semantics::v2_42};
            options.seriesOrder = order;
            return text(
                promql::Engine(options).instant(head, *promql::parseExpr(expr, promql::Semantics::v2_42).value(), 0));
        };
        // Seen where values tie, in the original as well.
        QCOMPARE(ask(promql::SeriesOrder::Labels, "topk(2, m)"), QString("m{i=\"1\"}=1 m{i=\"2\"}=1"));
        QCOMPARE(ask(promql::SeriesOrder::Creation, "topk(2, m)"), QString("m{i=\"3\"}=1 m{i=\"1\"}=1"));
        // A series that comes later finds its place.
        test::load(head, "m{i=\"0\"} 1\n", 10);
        QCOMPARE(
            ask(promql::SeriesOrder::Labels, "m < 2"), QString("m{i=\"0\"}=1 m{i=\"1\"}=1 m{i=\"2\"}=1 m{i=\"3\"}=1"));
    }

private:
    static void fill(tsdb::Head& head)
    {
        test::load(head, "c 0+10x6\nlate _ _ _ 8+10x3\nwild 1 1e100 1 -1e100\n", 10);
        auto appender = head.appender();
        const auto add = [&](model::Labels labels, std::int64_t t, double v) { appender.append(0, labels, t, v); };
        add({{"__name__", "once"}}, 60'000 - 300'000, 1);
        add({{"__name__", "lines"}, {"l", "a\nb"}}, 60'000, 1);
        for (int i = 0; i < 12; ++i)
            add({{"__name__", "s"}, {"i", std::string(1, static_cast<char>('a' + i))}}, 60'000,
                i == 0        ? 1e17
                    : i == 11 ? -1e17
                              : 0.1);
        QVERIFY(appender.commit());
    }

    static QString text(const Result<promql::QueryValue>& value)
    {
        if (!value)
            return "error " + QString::fromStdString(value.error().message);
        if (const auto* string = std::get_if<promql::StringValue>(&*value))
            return QString::fromStdString(string->v);
        QStringList parts;
        for (const auto& sample : std::get<promql::Vector>(*value)) {
            const auto metric = QString::fromStdString(sample.metric.toMetricString());
            parts << metric + "=" + QString::number(sample.point.v, 'g', 6);
        }
        return parts.join(' ');
    }

    static QString ask(const tsdb::Head& head, const QString& expr, const promql::Semantics& semantics)
    {
        const promql::EngineOptions options{.semantics = semantics};
        return text(
            promql::Engine(options).instant(head, *promql::parseExpr(expr.toStdString(), semantics).value(), 60'000));
    }
};

HALAB_TEST(SemanticsTest, "semantics")
#include "semantics_test.moc"
