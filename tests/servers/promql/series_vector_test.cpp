#include "promql/series_description.h"

#include "base/gotext.h"
#include "model/sample.h"
#include "promql/vector_rows.h"
#include "support/registry.h"
#include "support/vectors.h"

#include <cstdio>

using namespace halab;

/// Series descriptions, `foo{a="b"} 1 2+3x4 _ stale`: what test scripts and rule unit tests are fed with.
class SeriesVectorTest : public QObject {
    Q_OBJECT

    static std::string sixDigits(const std::optional<double>& value)
    {
        if (!value)
            return "_";
        if (model::isStaleNaN(*value))
            return "stale";
        char text[400];
        std::snprintf(text, sizeof text, "%f", *value);
        return text;
    }
    static std::string outcome(const std::string& input)
    {
        const auto parsed = promql::parseSeriesDescription(input, promql::Semantics::v2_42);
        if (!parsed)
            return promql::faultText(input, parsed.error());
        std::string out = parsed->labels.toString();
        for (const auto& value : parsed->values)
            out += " " + sixDigits(value);
        return out;
    }

private Q_SLOTS:
    void vectors()
    {
        if (!test::vectors::available())
            QSKIP("no vectors: set HALAB_VECTORS");
        int rows = 0;
        for (const auto& row : test::vectorRows("prometheus/parse_series.jsonl")) {
            auto expected = row["fail"].boolOr(false) ? row["error"].text() : row["metric"].text();
            if (const auto* values = row["values"].array())
                for (const auto& value : *values)
                    expected += " " + value.text();
            QCOMPARE(QString::fromStdString(outcome(row["input"].text())), QString::fromStdString(expected));
            ++rows;
        }
        QCOMPARE(rows, 20);
    }

    void notation_data()
    {
        QTest::addColumn<QString>("input");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* name, const char* input, const char* expected) {
            QTest::newRow(name) << input << expected;
        };
        row("V+SxN is N+1 values", "a 1+1x3", "{__name__=\"a\"} 1.000000 2.000000 3.000000 4.000000");
        row("VxN repeats", "a 5x2", "{__name__=\"a\"} 5.000000 5.000000 5.000000");
        row("_xN is N gaps", "a 1 _x2 4", "{__name__=\"a\"} 1.000000 _ _ 4.000000");
        row("stale", "a 1 stale", "{__name__=\"a\"} 1.000000 stale");
        row("Inf and NaN", "a Inf -Inf NaN", "{__name__=\"a\"} inf -inf nan");
        row("x is never hexadecimal", "a 0x3", "{__name__=\"a\"} 0.000000 0.000000 0.000000 0.000000");
        row("no metric at all", "", "{}");
        row("half a repetition", "a 1x", "1:5: parse error: unexpected end of input in series values");
        row("only stale is a word", "a old", "1:3: parse error: unexpected identifier \"old\" in series values, expected number or \"stale\"");
        row("a comma", "a 1, 2", "1:4: parse error: unexpected character in series sequence: ','");
        row("only = in labels", "a{b!=\"c\"} 1", "1:4: parse error: unexpected <op:!=> in label set, expected \"=\"");
    }
    void notation()
    {
        QFETCH(QString, input);
        QFETCH(QString, expected);
        QCOMPARE(QString::fromStdString(outcome(input.toStdString())), expected);
    }

    void endlessRepetitionsAreRefused()
    {
        QVERIFY(!promql::parseSeriesDescription("a 1x99999999999", promql::Semantics::v2_42).has_value());
        QVERIFY(!promql::parseSeriesDescription("a 1x9999999 1x9999999", promql::Semantics::v2_42).has_value());
    }
};

HALAB_TEST(SeriesVectorTest, "series_vector")
#include "series_vector_test.moc"
