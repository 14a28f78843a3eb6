// Numbers, times and parameters as API v1 writes and reads them.

#include "base/compression.h"
#include "prometheus/api/answer.h"
#include "prometheus/api/reply.h"
#include "promql/ast.h"
#include "support/registry.h"

#include <QTest>

#include <cmath>
#include <limits>

using namespace halab;
using namespace halab::prometheus;

class AnswerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void writesValues_data()
    {
        QTest::addColumn<double>("value");
        QTest::addColumn<QString>("text");
        const auto row = [](double value, const char* text) { QTest::newRow(text) << value << text; };
        row(0, "0");
        row(-0.0, "-0");
        row(1, "1");
        row(-1.5, "-1.5");
        row(0.1, "0.1");
        row(1.0 / 3, "0.3333333333333333");
        row(1e-6, "0.000001");
        row(9.999e-7, "9.999e-07");
        row(1e20, "100000000000000000000");
        row(1e21, "1e+21");
        row(-2.5e-7, "-2.5e-07");
        row(9007199254740993.0, "9007199254740992");
        row(123456789012345680.0, "123456789012345680");
        row(5e-324, "5e-324");
        row(1.7976931348623157e308, "1.7976931348623157e+308");
        row(std::numeric_limits<double>::infinity(), "+Inf");
        row(-std::numeric_limits<double>::infinity(), "-Inf");
        row(std::numeric_limits<double>::quiet_NaN(), "NaN");
    }
    void writesValues()
    {
        QFETCH(double, value);
        QFETCH(QString, text);
        std::string out;
        appendSampleValue(out, value);
        QCOMPARE(QString::fromStdString(out), text);
    }

    void writesAnnotations()
    {
        promql::Annotations annotations;
        QCOMPARE(annotationFields(annotations, "a"), std::string());
        const auto expr = promql::parseExpr("sum(\n  quantile(2, a)\n)", promql::Semantics::v2_42).value();
        const auto& quantile = **promql::childrenOf(*expr).front();
        const auto two = promql::placeOf(*quantile.as<promql::Aggregate>()->parameter);
        annotations.checkQuantile(2, two);
        const auto response = apiResponse("1", annotationFields(annotations, "sum(\n  quantile(2, a)\n)"));
        QCOMPARE(QString::fromStdString(response.body),
            QString(R"-({"status":"success","data":1,"warnings":["PromQL warning: )-"
                    R"-(quantile value should be between 0 and 1, got 2 (2:12)"]})-"));
        for (int q = 10; q < 22; ++q)
            annotations.checkQuantile(q, two);
        QVERIFY(annotationFields(annotations, "").ends_with(R"(,"3 more warning annotations omitted"])"));
    }

    void writesTimes_data()
    {
        QTest::addColumn<qint64>("t");
        QTest::addColumn<QString>("text");
        QTest::newRow("zero") << qint64{0} << "0";
        QTest::newRow("whole") << qint64{1'435'781'451'000} << "1435781451";
        QTest::newRow("tenths have three digits") << qint64{1'795'343'793'700} << "1795343793.700";
        QTest::newRow("one millisecond") << qint64{1} << "0.001";
        QTest::newRow("before 1970") << qint64{-1500} << "-1.500";
        QTest::newRow("the first") << std::numeric_limits<qint64>::min() << "-9223372036854775.808";
    }
    void writesTimes()
    {
        QFETCH(qint64, t);
        QFETCH(QString, text);
        std::string out;
        appendSampleTime(out, t);
        QCOMPARE(QString::fromStdString(out), text);
    }

    void readsTimes_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<qint64>("ofQueries");
        QTest::addColumn<qint64>("ofStorage");
        const auto row = [](const char* text, qint64 query, qint64 storage) { QTest::newRow(text) << text << query << storage; };
        row("1.5", 1500, 1500);
        row("0.0006", 1, 1);
        row("-1.5", -1500, -1500);
        row("2015-07-01T20:10:51.781Z", 1'435'781'451'781, 1'435'781'451'781);
        // Go's nanoseconds since 1970 end in 2262, and begin anew.
        row("253402300800", -4'852'116'231'933, 253'402'300'800'000);
        row("1e15", 2'003'764'205'206, 1'000'000'000'000'000'000);
        row("NaN", -9'223'372'036'854, -9'223'372'036'855);
    }
    void readsTimes()
    {
        QFETCH(QString, text);
        QFETCH(qint64, ofQueries);
        const auto time = parseApiTime(text.toStdString());
        QVERIFY(time.has_value());
        QCOMPARE(qint64{time->queryMilliseconds()}, ofQueries);
        if (text != "NaN") {
            QFETCH(qint64, ofStorage);
            QCOMPARE(qint64{time->milliseconds()}, ofStorage);
        }
    }

    /// Who reads a compressed text of no length waits for its end: a Prometheus that federates says `EOF`.
    void nothingHasACompressedFormToo_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QString>("coding");
        QTest::addColumn<bool>("hasBody");
        QTest::newRow("gzip") << 200 << "gzip" << true;
        QTest::newRow("deflate") << 200 << "deflate" << true;
        QTest::newRow("plain") << 200 << "" << false;
        QTest::newRow("no content") << 204 << "gzip" << false;
    }
    void nothingHasACompressedFormToo()
    {
        QFETCH(int, status);
        QFETCH(QString, coding);
        QFETCH(bool, hasBody);
        http::Response response;
        response.status = status;
        compress(response, coding.toStdString());
        QCOMPARE(!response.body.empty(), hasBody);
        QCOMPARE(response.headers.value("Content-Encoding"), coding.toStdString());
        if (coding == "gzip" && hasBody)
            QCOMPARE(gunzip(response.body, 100).value_or("damaged"), std::string());
    }

    void choosesACoding_data()
    {
        QTest::addColumn<QString>("accepted");
        QTest::addColumn<QString>("coding");
        QTest::newRow("none") << "" << "";
        QTest::newRow("gzip") << "gzip" << "gzip";
        QTest::newRow("the first that is known") << "br, deflate, gzip" << "deflate";
        QTest::newRow("qualities are not read") << "gzip;q=1" << "";
        QTest::newRow("nor other cases") << "GZIP" << "";
    }
    void choosesACoding()
    {
        QFETCH(QString, accepted);
        QFETCH(QString, coding);
        QCOMPARE(QString::fromStdString(acceptedCoding(accepted.toStdString())), coding);
    }

    void allowsOrigins()
    {
        http::Request request;
        request.headers.set("Origin", "https://lab.example");
        const auto allowed = [&](const char* pattern) {
            http::Response response;
            const auto origins = AllowedOrigins::make(pattern);
            if (origins)
                origins->allow(request, response);
            return QString::fromStdString(response.headers.value("Access-Control-Allow-Origin"));
        };
        QCOMPARE(allowed(".*"), QString("*"));
        QCOMPARE(allowed("https?://.*example"), QString("https://lab.example"));
        QCOMPARE(allowed("https?://.*exam"), QString());
        QVERIFY(!AllowedOrigins::make("("));
    }
};

HALAB_TEST(AnswerTest, "answer")
#include "answer_test.moc"
