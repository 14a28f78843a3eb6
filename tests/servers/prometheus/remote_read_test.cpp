// Tests that remote read returns the samples of a time range. External labels are not stored, but they can be matched
// in a request and appear in the response.

#include "bench.h"
#include "model/wire_reader.h"
#include "prometheus/remote/write_request.h"
#include "support/registry.h"
#include "support/remote_write.h"

using namespace halab;
using namespace halab::test;
namespace wire = halab::test::wire;

class RemoteReadTest : public QObject {
    Q_OBJECT

    /// Formats the labels and sample values in the response to a single query, or the HTTP error.
    static QString formatReadResponse(const http::Response& response)
    {
        const auto body = unsnappy(response.body, 1'000'000);
        if (response.status != 200 || !body)
            return QString::fromStdString(std::to_string(response.status) + " " + response.body);
        model::WireReader reader(*body, "ReadResponse");
        std::string_view result;
        if (!reader.next() || !reader.bytes("Results", result))
            return "no result";
        // a QueryResult encodes its series like a WriteRequest
        const auto series = prometheus::readWriteRequest(result);
        QStringList parts;
        for (const auto& [name, value] : series.value().labels)
            parts << QString::fromStdString(std::string(name) + "=" + std::string(value));
        for (const auto& sample : series.value().samples)
            parts << QString::number(sample.v);
        return parts.join(' ');
    }

private Q_SLOTS:
    void matchesAndAddsExternalLabels_data()
    {
        QTest::addColumn<QString>("site");
        QTest::addColumn<QString>("series");
        QTest::newRow("nobody") << ""
                                << "__name__=a site=here 2";
        QTest::newRow("of this server") << "here"
                                        << "__name__=a site=here 2";
        QTest::newRow("of another one") << "there"
                                        << "";
    }

    void matchesAndAddsExternalLabels()
    {
        QFETCH(QString, site);
        QFETCH(QString, series);
        Bench bench;
        prometheus::Options options{prometheus::defaultRelease()};
        options.enableRemoteWriteReceiver = true;
        QVERIFY(bench.prometheus(
            "p", {{"prometheus.yml", "global: {scrape_interval: 1h, external_labels: {site: here}}\n"}}, options));
        const auto now = unixMilliseconds(bench.world->now());
        const auto samples = wire::series({{"__name__", "a"}}, {{now - 5000, 1}, {now, 2}});
        QCOMPARE(bench.ask("p", "/api/v1/write", "POST", wire::body(samples)).status, 204);
        const auto matcher = [](const std::string& name, const std::string& value) {
            return wire::bytes(3, wire::bytes(2, name) + wire::bytes(3, value));
        };
        auto query = wire::number(1, now - 1000) + wire::number(2, now + 1000) + matcher("__name__", "a");
        if (!site.isEmpty())
            query += matcher("site", site.toStdString());
        QCOMPARE(formatReadResponse(bench.ask("p", "/api/v1/read", "POST", wire::body(wire::bytes(1, query)))), series);
    }
};

HALAB_TEST(RemoteReadTest, "remote_read")
#include "remote_read_test.moc"
