// Tests how exposition parsing differs between Prometheus releases. Each row was scraped by the real 2.53.3 and 3.5.3.

#include "base/gotext.h"
#include "exposition/parser.h"
#include "exposition/release_rows.h"
#include "support/registry.h"

using namespace halab;
using exposition::EntryKind;
using exposition::Format;
using exposition::Rules;

class ExpositionReleasesTest : public QObject {
    Q_OBJECT

    /// Parses `body` and returns the labels of all series, or the first error message.
    static QString read(const std::string& body, Format format, Rules rules)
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

    template <std::size_t count> static void rows(const test::PageRow (&all)[count])
    {
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QString>("told");
        for (const auto& [body, told] : all)
            QTest::addRow("%s", goQuote(body).c_str()) << QByteArray(body) << QString::fromUtf8(told);
    }

private Q_SLOTS:
    void namesInQuotes_data() { rows(test::quotedNameRows); }
    void namesInQuotes()
    {
        QFETCH(QByteArray, body);
        QFETCH(QString, told);
        QCOMPARE(read(body.toStdString(), Format::Text, Rules::V2_53), told);
        QCOMPARE(read(body.toStdString(), Format::Text, Rules::V3), told);
        // A repeated series must parse to the same labels.
        const std::string twice = body.toStdString() + body.toStdString();
        QCOMPARE(read(twice, Format::Text, Rules::V3), told + " " + told);
        if (body.startsWith("{"))
            QCOMPARE(read(body.toStdString(), Format::Text, Rules::V2_42), "\"INVALID\" is not a valid start token");
    }

    void faultsOfText_data() { rows(test::textFaultRows); }
    void faultsOfText()
    {
        QFETCH(QByteArray, body);
        QFETCH(QString, told);
        QCOMPARE(read(body.toStdString(), Format::Text, Rules::V2_53), told);
        QCOMPARE(read(body.toStdString(), Format::Text, Rules::V3), told);
    }

    void openMetrics_data() { rows(test::openMetricsRows); }
    void openMetrics()
    {
        QFETCH(QByteArray, body);
        QFETCH(QString, told);
        QCOMPARE(read(body.toStdString(), Format::OpenMetrics, Rules::V2_53), told);
        QCOMPARE(read(body.toStdString(), Format::OpenMetrics, Rules::V3), told);
    }

    void exemplars()
    {
        for (const auto& [body, early, late] : test::exemplarRows) {
            QCOMPARE(read(body, Format::OpenMetrics, Rules::V2_53), early);
            QCOMPARE(read(body, Format::OpenMetrics, Rules::V3), late);
        }
    }

    /// Only declared histograms and summaries are normalized. Version 2.x stores the values as they were exposed.
    void boundsAreFloats_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QString>("label");
        QTest::addColumn<QString>("stored");
        const auto bound = [](const char* type, const char* label, const char* stored) {
            QTest::addRow("%s %s", type, label) << type << label << stored;
        };
        bound("histogram", "le=\"1\"", "1.0");
        bound("histogram", "le=\"2.50\"", "2.5");
        bound("histogram", "le=\"1e3\"", "1000.0");
        bound("histogram", "le=\"0\"", "0.0");
        bound("histogram", "le=\"1000000\"", "1e+06");
        bound("histogram", "le=\"1e21\"", "1e+21");
        bound("histogram", "le=\"+Inf\"", "+Inf");
        bound("histogram", "le=\"Inf\"", "+Inf");
        bound("histogram", "le=\"bad\"", "bad");
        bound("histogram", "le=\"0x10\"", "0x10");
        bound("histogram", "quantile=\"1\"", "1");
        bound("summary", "quantile=\"1\"", "1.0");
        bound("summary", "quantile=\"0.5\"", "0.5");
        bound("summary", "le=\"1\"", "1");
        bound("gauge", "le=\"1\"", "1");
    }
    void boundsAreFloats()
    {
        QFETCH(QString, type);
        QFETCH(QString, label);
        QFETCH(QString, stored);
        const auto page = "# TYPE x " + type.toStdString() + "\nx{" + label.toStdString() + "} 1\n";
        const QString name = label.section('=', 0, 0), value = label.section('"', 1, 1);
        const auto expected = [&](const QString& text) { return "{__name__=\"x\", " + name + "=\"" + text + "\"}"; };
        QCOMPARE(read(page, Format::Text, Rules::V3), expected(stored));
        QCOMPARE(read(page + "# EOF\n", Format::OpenMetrics, Rules::V3), expected(stored));
        QCOMPARE(read(page, Format::Text, Rules::V2_53), expected(value));
    }
};

HALAB_TEST(ExpositionReleasesTest, "releases")
#include "releases_test.moc"
