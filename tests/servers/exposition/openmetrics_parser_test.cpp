#include "exposition/openmetrics_parser.h"
#include "support/registry.h"

using namespace halab;
using exposition::EntryKind;
using exposition::OpenMetricsParser;

/// OpenMetrics 1.0: the strict one of the two formats. One blank between tokens, no free comments, and an end that says
/// that it is the end, so that a page cut off on its way is never mistaken for a whole one.
class OpenMetricsParserTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aPageIsWalkedEntryByEntry()
    {
        const std::string body = "# HELP http_requests Requests, \\\"all\\\" of them.\n"
                                 "# TYPE http_requests counter\n"
                                 "# TYPE wait_seconds gauge\n"
                                 "# UNIT wait_seconds seconds\n"
                                 "http_requests_total{code=\"200\"} 17\n"
                                 "wait_seconds 0.5 1520879607.789\n"
                                 "# EOF\n";
        OpenMetricsParser parser(body);
        QCOMPARE(*parser.next(), EntryKind::Help);
        QCOMPARE(parser.metricName(), "http_requests");
        QCOMPARE(parser.help(), "Requests, \"all\" of them.");
        QCOMPARE(*parser.next(), EntryKind::Type);
        QCOMPARE(parser.metricType(), "counter");
        QCOMPARE(*parser.next(), EntryKind::Type);
        QCOMPARE(*parser.next(), EntryKind::Unit);
        QCOMPARE(parser.text(), "seconds");
        QCOMPARE(*parser.next(), EntryKind::Series);
        QCOMPARE(parser.series(), "http_requests_total{code=\"200\"}");
        QVERIFY(!parser.timestamp());
        QCOMPARE(*parser.next(), EntryKind::Series);
        QCOMPARE(*parser.timestamp(), 1520879607789); // seconds in the body, milliseconds here
        QCOMPARE(*parser.next(), EntryKind::End);
        QCOMPARE(*parser.next(), EntryKind::End);
    }

    /// An exemplar says which request, say, made a counter grow.
    void exemplars()
    {
        const std::string body = "x_bucket{le=\"0.1\"} 8 # {trace_id=\"4bf9\",note=\"a\\nb\"} 0.067 1520879607.5\n"
                                 "y_total 1 12.5 # {} 3\n"
                                 "y_total 2\n# EOF\n";
        OpenMetricsParser parser(body);
        QCOMPARE(*parser.next(), EntryKind::Series);
        const auto* exemplar = parser.exemplar();
        QVERIFY(exemplar);
        QCOMPARE(exemplar->labels.size(), 2U);
        QCOMPARE(exemplar->labels[0].second, "4bf9");
        QCOMPARE(exemplar->labels[1].second, "a\\nb"); // escapes stay in exemplars, as in the original
        QCOMPARE(exemplar->value, 0.067);
        QCOMPARE(*exemplar->timestamp, 1520879607500);
        QCOMPARE(*parser.next(), EntryKind::Series);
        QCOMPARE(*parser.timestamp(), 12500);
        QVERIFY(parser.exemplar());
        QVERIFY(!parser.exemplar()->timestamp);
        QCOMPARE(*parser.next(), EntryKind::Series);
        QVERIFY(!parser.exemplar());
    }

    void timestamps_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<qint64>("milliseconds");
        QTest::newRow("a part of a millisecond is cut off") << "1.0009" << qint64(1000);
        QTest::newRow("negative") << "-5" << qint64(-5000);
        QTest::newRow("exponent") << "1.5e9" << qint64(1500000000000);
        QTest::newRow("beyond what fits: the smallest, as Go converts on amd64") << "1e300" << std::numeric_limits<qint64>::min();
    }

    void timestamps()
    {
        QFETCH(QString, text);
        QFETCH(qint64, milliseconds);
        const auto body = "a 1 " + text.toStdString() + "\n# EOF";
        OpenMetricsParser parser(body);
        QCOMPARE(*parser.next(), EntryKind::Series);
        QCOMPARE(static_cast<qint64>(*parser.timestamp()), milliseconds);
    }

    void faults_data()
    {
        QTest::addColumn<QString>("body");
        QTest::addColumn<QString>("message");
        const std::vector<std::pair<const char*, const char*>> rows{
            {"a 1\n", "data does not end with # EOF"},
            {"a 1", "data does not end with # EOF"},
            {"a 1\n# EOF\nb 2\n", "unexpected data after # EOF"},
            {"a 1\n\n# EOF\n", "\"INVALID\" \"\\n\" is not a valid start token"},
            {"# a remark\n# EOF\n", "\"INVALID\" \"a\" is not a valid start token"},
            {"a{b=\"c\",} 1\n# EOF\n", "expected label name, got \"BCLOSE\""},
            {"a{b=\"c\" d=\"e\"} 1\n# EOF\n", "expected comma or left brace, got \"INVALID\""},
            {"a  1\n# EOF\n", "expected value after metric, got \"INVALID\""},
            {"a 1 NaN\n# EOF\n", "invalid timestamp"},
            {"# TYPE a untyped\n# EOF\n", "invalid metric type \"untyped\""},
            {"# UNIT a seconds\n# EOF\n", "unit not a suffix of metric \"a\""},
            {"a 1 # {b=\"c\"} 1\n# EOF\n", "metric name a does not support exemplars"},
            {"a_total 1 # {b=\"c\"} 1 2 3\n# EOF\n", "expected next entry after exemplar timestamp, got \"TIMESTAMP\""},
            {"a 1 # x\n# EOF\n", "expected timestamp or # symbol, got \"INVALID\""},
            {"\xc3\xbf 1\n# EOF\n", "\"INVALID\" \"\xc3\x83\" is not a valid start token"},
        };
        for (const auto& [body, message] : rows)
            QTest::newRow(body) << QString(body) << QString(message);
    }

    void faults()
    {
        QFETCH(QString, body);
        QFETCH(QString, message);
        const auto text = body.toStdString();
        OpenMetricsParser parser(text);
        auto kind = parser.next();
        while (kind && *kind != EntryKind::End)
            kind = parser.next();
        QVERIFY(!kind);
        QCOMPARE(QString::fromStdString(kind.error().message), message);
    }

    /// A scrape knows most lines from the one before: a right guess saves reading them, a wrong one costs nothing else.
    void guesses()
    {
        OpenMetricsParser wrong("a_total{b=\"c\"} 1\n# EOF\n");
        wrong.expect("a_total{b=\"d\"}", 7);
        QCOMPARE(*wrong.next(), EntryKind::Series);
        QVERIFY(!wrong.wasExpected());
        QCOMPARE(wrong.labels().get("b"), "c");
        OpenMetricsParser right("a_total{b=\"c\"} 1 # {x=\"y\"} 2\n# EOF\n");
        right.expect("a_total{b=\"c\"}", 7);
        QCOMPARE(*right.next(), EntryKind::Series);
        QVERIFY(right.wasExpected());
        QCOMPARE(right.metricName(), "a_total");
        QVERIFY(right.exemplar());
        OpenMetricsParser longer("a_total_more 1\n# EOF\n");
        longer.expect("a_total", 7);
        QCOMPARE(*longer.next(), EntryKind::Series);
        QVERIFY(!longer.wasExpected());
        QCOMPARE(longer.series(), "a_total_more");
    }

    void linesAndLabelsHaveBounds()
    {
        const auto long_ = "a{b=\"" + std::string(exposition::entryBytesMax, 'x') + "\"} 1\n# EOF\n";
        OpenMetricsParser longLine(long_);
        const auto kind = longLine.next();
        QVERIFY(!kind);
        QCOMPARE(kind.error().kind, ErrorKind::Limit);
        std::string many = "a{";
        for (std::size_t i = 0; i <= exposition::labelsMax; ++i)
            many += (i ? ",l" : "l") + std::to_string(i) + "=\"x\"";
        many += "} 1\n# EOF\n";
        OpenMetricsParser manyLabels(many);
        QCOMPARE(manyLabels.next().error().kind, ErrorKind::Limit);
    }

    /// Which parser a page gets is a matter of its Content-Type, read as strictly as Go's mime package reads it.
    void contentTypes_data()
    {
        QTest::addColumn<QString>("field");
        QTest::addColumn<bool>("isOpenMetrics");
        QTest::newRow("plain") << "application/openmetrics-text" << true;
        QTest::newRow("as real ones write it") << "application/openmetrics-text; version=1.0.0; charset=utf-8" << true;
        QTest::newRow("capitals and blanks") << "APPLICATION/OpenMetrics-Text ; version=1" << true;
        QTest::newRow("quoted") << "application/openmetrics-text; version=\"1.0.0\"" << true;
        QTest::newRow("semicolon at the end") << "application/openmetrics-text; v=1;" << true;
        QTest::newRow("no value") << "application/openmetrics-text; version" << false;
        QTest::newRow("empty value") << "application/openmetrics-text;v=" << false;
        QTest::newRow("twice") << "application/openmetrics-text; a=1; a=1" << false;
        QTest::newRow("open quote") << "application/openmetrics-text; version=\"1.0.0" << false;
        QTest::newRow("two semicolons") << "application/openmetrics-text;;version=1" << false;
        QTest::newRow("a list") << "application/openmetrics-text, text/plain" << false;
        QTest::newRow("text") << "text/plain; version=0.0.4" << false;
        QTest::newRow("HTML") << "text/html" << false;
        QTest::newRow("missing") << "" << false;
    }

    void contentTypes()
    {
        QFETCH(QString, field);
        QFETCH(bool, isOpenMetrics);
        const auto format = exposition::formatOf(field.toStdString());
        QVERIFY(format.has_value());
        QCOMPARE(*format == exposition::Format::OpenMetrics, isOpenMetrics);
    }
};

HALAB_TEST(OpenMetricsParserTest, "openmetrics_parser")
#include "openmetrics_parser_test.moc"
