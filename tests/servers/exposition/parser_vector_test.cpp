#include "base/json.h"
#include "exposition/parser.h"
#include "support/registry.h"
#include "support/vectors.h"

#include <QByteArray>

using namespace halab;
using exposition::EntryKind;
using exposition::Format;

/// Bodies that the real parsers were given, and a whole page of a real server.
class ParserVectorTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void faultsAreNamedAsByTheRealParser_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<int>("format");
        QTest::addColumn<int>("rowsAtLeast");
        QTest::newRow("text") << "promparse_errors" << static_cast<int>(Format::Text) << 24;
        QTest::newRow("OpenMetrics") << "openmetrics_errors" << static_cast<int>(Format::OpenMetrics) << 80;
    }

    void faultsAreNamedAsByTheRealParser()
    {
        if (!test::vectors::available())
            QSKIP("no vectors: set HALAB_VECTORS");
        QFETCH(QString, file);
        QFETCH(int, format);
        QFETCH(int, rowsAtLeast);
        int rows = 0;
        const auto text = test::vectors::read("prometheus/" + file + ".jsonl");
        for (const auto& line : QByteArray::fromStdString(text).split('\n')) {
            if (line.isEmpty())
                continue;
            const auto row = json::parse(line.toStdString());
            QVERIFY(row.has_value());
            const auto body = QByteArray::fromBase64(QByteArray::fromStdString((*row)["input"].text())).toStdString();
            const std::string wanted = (*row)["error"].text();
            // The original's parser ends with Go's io.EOF.
            QCOMPARE(QString::fromStdString(fault(body, static_cast<Format>(format))),
                QString::fromStdString(wanted == "EOF" ? "" : wanted));
            ++rows;
        }
        QVERIFY(rows >= rowsAtLeast);
    }

    void aRealPageParses()
    {
        if (!test::vectors::available())
            QSKIP("no vectors: set HALAB_VECTORS");
        const auto body = test::vectors::read("prometheus/metrics_page.prom");
        const auto lines = std::count(body.begin(), body.end(), '\n');
        const auto parser = exposition::makeParser(body, Format::Text);
        int entries = 0;
        for (;; ++entries) {
            const auto kind = parser->next();
            QVERIFY2(kind.has_value(), kind ? "" : kind.error().message.c_str());
            if (*kind == EntryKind::End)
                break;
            if (*kind == EntryKind::Series)
                QVERIFY(model::isValidMetricName(parser->labels().get(model::metricNameLabel)));
        }
        QCOMPARE(entries, static_cast<int>(lines)); // the page has no blank lines
    }

private:
    /// What the parser says at last; empty if it reaches the end.
    static std::string fault(const std::string& body, Format format)
    {
        const auto parser = exposition::makeParser(body, format);
        while (true) {
            const auto kind = parser->next();
            if (!kind)
                return kind.error().message;
            if (*kind == EntryKind::End)
                return {};
        }
    }
};

HALAB_TEST(ParserVectorTest, "parser_vector")
#include "parser_vector_test.moc"
