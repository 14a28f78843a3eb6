// Tests how exposition parsing differs between Prometheus releases. Each row was scraped by the real 2.53.3 and 3.5.3.

#include "base/gotext.h"
#include "exposition/parser.h"
#include "exposition/release_rows.h"
#include "support/registry.h"

using namespace halab;
using exposition::EntryKind;
using exposition::Format;
using exposition::ParserVersion;

class ExpositionReleasesTest : public QObject {
    Q_OBJECT

    /// Parses `body` and returns the labels of all series, or the first error message.
    static QString parseSeries(const std::string& body, Format format, ParserVersion rules)
    {
        const auto parser = exposition::makeParser(body, format, rules);
        QStringList series;
        while (true) {
            const auto kind = parser->next();
            if (!kind)
                return QString::fromStdString(kind.error().message);
            if (*kind == EntryKind::End)
                return series.join(' ');
            if (*kind == EntryKind::Series)
                series << QString::fromStdString(parser->labels().toString());
        }
    }

    template <std::size_t count> static void addRows(const test::ScrapeBodyRow (&cases)[count])
    {
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QString>("expected");
        for (const auto& [body, expected] : cases)
            QTest::addRow("%s", goQuote(body).c_str()) << QByteArray(body) << QString::fromUtf8(expected);
    }

private Q_SLOTS:
    void parsesQuotedNames_data() { addRows(test::quotedNameRows); }
    void parsesQuotedNames()
    {
        QFETCH(QByteArray, body);
        QFETCH(QString, expected);
        QCOMPARE(parseSeries(body.toStdString(), Format::Text, ParserVersion::V2_53), expected);
        QCOMPARE(parseSeries(body.toStdString(), Format::Text, ParserVersion::V3), expected);
        // A repeated series must parse to the same labels.
        const std::string twice = body.toStdString() + body.toStdString();
        QCOMPARE(parseSeries(twice, Format::Text, ParserVersion::V3), expected + " " + expected);
        if (body.startsWith("{"))
            QCOMPARE(parseSeries(body.toStdString(), Format::Text, ParserVersion::V2_42),
                "\"INVALID\" is not a valid start token");
    }

    static void requiresQuotedNameInBracesSince311()
    {
        QCOMPARE(parseSeries("{a} 1\n", Format::Text, ParserVersion::V3).contains("while parsing"), false);
        QCOMPARE(parseSeries("a{zz,b=\"1\"} 1\n", Format::Text, ParserVersion::V3_11),
            "expected equal, got \",b\" (\"COMMA\") while parsing: \"a{zz,b\"");
        QCOMPARE(parseSeries("{\"a\"} 1\n", Format::Text, ParserVersion::V3_11),
            parseSeries("a 1\n", Format::Text, ParserVersion::V3_11));
    }

    void reportsTextFormatErrors_data() { addRows(test::textErrorRows); }
    void reportsTextFormatErrors()
    {
        QFETCH(QByteArray, body);
        QFETCH(QString, expected);
        QCOMPARE(parseSeries(body.toStdString(), Format::Text, ParserVersion::V2_53), expected);
        QCOMPARE(parseSeries(body.toStdString(), Format::Text, ParserVersion::V3), expected);
    }

    void parsesOpenMetrics_data() { addRows(test::openMetricsRows); }
    void parsesOpenMetrics()
    {
        QFETCH(QByteArray, body);
        QFETCH(QString, expected);
        QCOMPARE(parseSeries(body.toStdString(), Format::OpenMetrics, ParserVersion::V2_53), expected);
        QCOMPARE(parseSeries(body.toStdString(), Format::OpenMetrics, ParserVersion::V3), expected);
    }

    void acceptsQuotedExemplarLabelsSinceV3()
    {
        for (const auto& [body, expectedV2, expectedV3] : test::exemplarRows) {
            QCOMPARE(parseSeries(body, Format::OpenMetrics, ParserVersion::V2_53), expectedV2);
            QCOMPARE(parseSeries(body, Format::OpenMetrics, ParserVersion::V3), expectedV3);
        }
    }

    /// Prometheus 3 normalizes `le` and `quantile` label values, such as "1" to "1.0". It does so only for metrics
    /// declared as histograms or summaries. Prometheus 2 stores the values as they were exposed.
    void normalizesLeAndQuantileSinceV3_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QString>("label");
        QTest::addColumn<QString>("stored");
        const auto addRow = [](const char* type, const char* label, const char* stored) {
            QTest::addRow("%s %s", type, label) << type << label << stored;
        };
        addRow("histogram", "le=\"1\"", "1.0");
        addRow("histogram", "le=\"2.50\"", "2.5");
        addRow("histogram", "le=\"1e3\"", "1000.0");
        addRow("histogram", "le=\"0\"", "0.0");
        addRow("histogram", "le=\"1000000\"", "1e+06");
        addRow("histogram", "le=\"1e21\"", "1e+21");
        addRow("histogram", "le=\"+Inf\"", "+Inf");
        addRow("histogram", "le=\"Inf\"", "+Inf");
        addRow("histogram", "le=\"bad\"", "bad");
        addRow("histogram", "le=\"0x10\"", "0x10");
        addRow("histogram", "quantile=\"1\"", "1");
        addRow("summary", "quantile=\"1\"", "1.0");
        addRow("summary", "quantile=\"0.5\"", "0.5");
        addRow("summary", "le=\"1\"", "1");
        addRow("gauge", "le=\"1\"", "1");
    }
    void normalizesLeAndQuantileSinceV3()
    {
        QFETCH(QString, type);
        QFETCH(QString, label);
        QFETCH(QString, stored);
        const auto body = "# TYPE x " + type.toStdString() + "\nx{" + label.toStdString() + "} 1\n";
        const QString name = label.section('=', 0, 0), value = label.section('"', 1, 1);
        const auto expected = [&](const QString& text) { return "{__name__=\"x\", " + name + "=\"" + text + "\"}"; };
        QCOMPARE(parseSeries(body, Format::Text, ParserVersion::V3), expected(stored));
        QCOMPARE(parseSeries(body + "# EOF\n", Format::OpenMetrics, ParserVersion::V3), expected(stored));
        QCOMPARE(parseSeries(body, Format::Text, ParserVersion::V2_53), expected(value));
    }
};

HALAB_TEST(ExpositionReleasesTest, "releases")
#include "releases_test.moc"
