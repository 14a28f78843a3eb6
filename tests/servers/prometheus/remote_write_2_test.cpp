// Tests the remote-write receiver of 3.5: protocol 2.0, and the validation that 2.42 lacks. Expected responses come
// from real Prometheus 3.5.3.

#include "bench.h"
#include "support/registry.h"
#include "support/remote_write.h"

#include <map>

using namespace halab;
using namespace halab::test;
namespace wire = halab::test::wire;

namespace {

/// Builds a remote-write 2.0 message with its symbol table.
class WriteRequestV2Builder {
public:
    WriteRequestV2Builder& addSeries(
        const wire::Labels& labels, const std::vector<wire::Sample>& samples, const std::string& extraFields = {})
    {
        std::string out = wire::bytes(1, encodeLabelRefs(labels));
        for (const auto& sample : samples)
            out += wire::bytes(2, wire::real(1, sample.v) + wire::number(2, sample.t));
        m_encodedSeries += wire::bytes(5, out + extraFields);
        return *this;
    }
    std::string encodeExemplar(const wire::Labels& labels, wire::Sample sample)
    {
        return wire::bytes(
            4, wire::bytes(1, encodeLabelRefs(labels)) + wire::real(2, sample.v) + wire::number(3, sample.t));
    }
    std::string serialize() const
    {
        std::string out;
        for (const auto& text : m_symbols)
            out += wire::bytes(4, text);
        return out + m_encodedSeries;
    }

private:
    std::string encodeLabelRefs(const wire::Labels& labels)
    {
        std::string out;
        for (const auto& [name, value] : labels)
            for (const auto& text : {name, value}) {
                const auto found = std::ranges::find(m_symbols, text);
                out += wire::varint(static_cast<std::uint64_t>(found - m_symbols.begin()));
                if (found == m_symbols.end())
                    m_symbols.push_back(text);
            }
        return out;
    }

    std::vector<std::string> m_symbols{""};
    std::string m_encodedSeries;
};

constexpr char writeV2ContentType[] = "application/x-protobuf;proto=io.prometheus.write.v2.Request";

} // namespace

class RemoteWrite2Test : public QObject {
    Q_OBJECT

    std::unique_ptr<Bench> m_bench;
    std::int64_t m_now = 0;

    /// Returns the labels of the series m{x="<x>"}.
    static wire::Labels seriesLabels(const std::string& x) { return {{"__name__", "m"}, {"x", x}}; }

    void start(const prometheus::ReplicaOptions& replicas = {})
    {
        m_bench = std::make_unique<Bench>();
        prometheus::Options options{prometheus::defaultRelease()};
        options.like = "3.5";
        options.enableRemoteWriteReceiver = true;
        options.features = {"exemplar-storage"};
        options.replicas = replicas;
        const Status started =
            m_bench->prometheus("p", {{"prometheus.yml", "global: {scrape_interval: 1h}\n"}}, options);
        QVERIFY2(started.has_value(), started ? "" : started.error().message.c_str());
        m_now = unixMilliseconds(m_bench->world->host("p")->clock().now());
    }
    /// Posts a remote-write 2.0 message. Returns "STATUS SAMPLES/EXEMPLARS BODY", for example "204 3/0". The two counts
    /// say how many samples and exemplars the server wrote.
    std::string write(const std::string& message)
    {
        const auto response = m_bench->ask("p", "/api/v1/write", "POST", wire::body(message), writeV2ContentType);
        const auto count = [&](const char* itemType) {
            return response.headers.value(std::string("X-Prometheus-Remote-Write-") + itemType + "-Written");
        };
        return std::to_string(response.status) + " " + count("Samples") + "/" + count("Exemplars") +
            (response.body.empty() ? "" : " " + response.body.substr(0, response.body.size() - 1));
    }
    std::string instantQuery(const std::string& selector)
    {
        return m_bench
            ->ask("p", "/api/v1/query?query=" + queryEscape(selector) + "&time=" + std::to_string(m_now / 1000 + 60))
            .body;
    }

private Q_SLOTS:
    void init() { start(); }
    void cleanup() { m_bench.reset(); }

    void validatesContentType_data()
    {
        QTest::addColumn<QByteArray>("type");
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("text");
        const auto row = [](const char* type, int status, const char* text) {
            QTest::newRow(type) << QByteArray(type) << status << QByteArray(text);
        };
        row("application/x-protobuf", 204, "");
        row("application/x-protobuf;proto=prometheus.WriteRequest", 204, "");
        row("application/json", 415,
            "expected application/x-protobuf as the first (media) part, got application/json content-type\n");
        row("application/x-protobuf;proto=x", 415,
            "got application/x-protobuf;proto=x content type; unknown remote write protobuf message x, supported: "
            "prometheus.WriteRequest, "
            "io.prometheus.write.v2.Request\n");
        row("application/x-protobuf;a", 415,
            "as per https://www.rfc-editor.org/rfc/rfc9110#parameter expected parameters to be key-values, got a in "
            "application/x-protobuf;a "
            "content-type\n");
    }
    void validatesContentType()
    {
        QFETCH(QByteArray, type);
        QFETCH(int, status);
        QFETCH(QByteArray, text);
        const auto response = m_bench->ask("p", "/api/v1/write", "POST", wire::body(std::string()), type.constData());
        QCOMPARE(response.status, status);
        QCOMPARE(response.body, text.toStdString());
    }

    void storesValidSamplesAndReportsEachError()
    {
        const std::int64_t hour = 3'600'000;
        QCOMPARE(write(WriteRequestV2Builder()
                           .addSeries(seriesLabels("1"), {{m_now, 1}, {m_now + 1000, 2}})
                           .addSeries(seriesLabels("2"), {{m_now, 1}})
                           .serialize()),
            "204 3/0");
        QCOMPARE(write(WriteRequestV2Builder()
                           .addSeries(seriesLabels("3"), {{m_now, 1}})
                           .addSeries(seriesLabels("1"), {{m_now, 1}})
                           .addSeries(seriesLabels("2"), {{m_now, 9}})
                           .serialize()),
            "400 1/0 out of order sample for series {__name__=\"m\", x=\"1\"}\nduplicate sample for timestamp " +
                std::to_string(m_now) +
                "; overrides not allowed: existing 1, new value 9 for series {__name__=\"m\", x=\"2\"}");
        QCOMPARE(write(WriteRequestV2Builder()
                           .addSeries(seriesLabels("4"), {{m_now + hour, 1}})
                           .addSeries(seriesLabels("5"), {{m_now, 1}})
                           .serialize()),
            "400 1/0 out of bounds: timestamp is too far in the future for series {__name__=\"m\", x=\"4\"}");
        QVERIFY(instantQuery("count(m)").contains("\"4\"]")); // 1, 2, 3 and 5
    }

    void validatesLabels()
    {
        QCOMPARE(write(WriteRequestV2Builder()
                           .addSeries({{"x", "1"}}, {{m_now, 1}})
                           .addSeries(seriesLabels("1"), {{m_now, 1}})
                           .serialize()),
            "400 1/0 invalid metric name or labels, got {x=\"1\"}");
        QCOMPARE(write(WriteRequestV2Builder()
                           .addSeries({{"__name__", "m"}, {"x", "1"}, {"x", "2"}}, {{m_now, 1}})
                           .serialize()),
            "400 0/0 invalid labels for series, labels {__name__=\"m\", x=\"1\", x=\"2\"}, duplicated label x");
        QCOMPARE(
            write(WriteRequestV2Builder().addSeries({{"__name__", "a.b"}, {"c-d", "1"}}, {{m_now, 1}}).serialize()),
            "204 1/0");
        QCOMPARE(write(WriteRequestV2Builder().addSeries({{"__name__", "\xff"}}, {{m_now, 1}}).serialize()),
            "400 0/0 invalid metric name or labels, got {__name__=\"\\xff\"}");
    }

    void storesExemplarsUnlessOutOfOrder()
    {
        WriteRequestV2Builder message;
        const auto exemplar = message.encodeExemplar({{"id", "1"}}, {m_now, 5});
        QCOMPARE(write(message.addSeries(seriesLabels("1"), {{m_now, 1}}, exemplar).serialize()), "204 1/1");
        WriteRequestV2Builder older;
        const auto before = older.encodeExemplar({{"id", "2"}}, {m_now - 1000, 5});
        QCOMPARE(write(older.addSeries(seriesLabels("1"), {{m_now + 1000, 1}}, before).serialize()),
            "400 1/0 out of order exemplar for series {__name__=\"m\", x=\"1\"}");
    }

    /// An out-of-range label reference or an odd number of references must give status 400. Upstream's handler fails on
    /// these messages.
    void rejectsInvalidLabelRefs()
    {
        const auto message = [&](const std::string& references) {
            return wire::bytes(4, "") + wire::bytes(4, "a") +
                wire::bytes(5, wire::bytes(1, references) + wire::bytes(2, wire::number(2, m_now)));
        };
        QVERIFY(write(message(std::string("\x01\x63")))
                    .starts_with("400 / labelRefs 99 outside of symbols table (size 2)"));
        QVERIFY(write(message(std::string("\x01"))).starts_with("400 / invalid labelRefs length 1"));
    }

    /// A 1.0 request is written completely or not at all, except that series with invalid labels are skipped.
    void v1RequestIsAtomic()
    {
        const auto writeV1 = [&](const std::string& message) {
            const auto response =
                m_bench->ask("p", "/api/v1/write", "POST", wire::body(message), "application/x-protobuf");
            return std::to_string(response.status) + " " + response.body;
        };
        QCOMPARE(
            writeV1(wire::series({{"x", "1"}}, {{m_now, 1}}) + wire::series(seriesLabels("1"), {{m_now, 1}})), "204 ");
        QCOMPARE(writeV1(wire::series(seriesLabels("2"), {{m_now, 1}}) +
                     wire::series(seriesLabels("3"), {{m_now + 3'600'000, 1}})),
            "400 out of bounds: timestamp is too far in the future\n");
        QVERIFY(instantQuery("count(m)").contains("\"1\"]"));
    }

    static wire::Labels replicaLabels(const std::string& replica)
    {
        return {{"__name__", "m"}, {"cluster", "c"}, {"__replica__", replica}};
    }

    /// As in Mimir, only the elected replica's samples are accepted. Another replica takes over at the first election
    /// after the elected replica has been silent for 30 s.
    void acceptsOnlyElectedReplica()
    {
        start({.mode = prometheus::ReplicaOptions::Mode::Elect, .file = {}});
        const auto send = [&](const std::string& replica) {
            const auto t = unixMilliseconds(m_bench->world->now());
            return write(WriteRequestV2Builder().addSeries(replicaLabels(replica), {{t, 1}}).serialize()).substr(0, 3);
        };
        const auto runFor = [&](Duration time) { m_bench->world->runUntil([] { return false; }, time); };
        QCOMPARE(send("a"), "204");
        for (int i = 0; i < 10; ++i) {
            runFor(std::chrono::seconds{5});
            QCOMPARE(send("a"), "204");
            QCOMPARE(send("b"), "202");
        }
        runFor(std::chrono::seconds{39}); // a stopped at 50 s, and elections take place at 75 s and 90 s
        QCOMPARE(send("b"), "202");
        runFor(std::chrono::seconds{2});
        QCOMPARE(send("b"), "204");
        QCOMPARE(send("a"), "202");
        const auto stored = instantQuery("m");
        QVERIFY2(!stored.contains("__replica__"), stored.c_str());
        QVERIFY(stored.contains("\"cluster\":\"c\""));
    }

    /// With a state file, a restart changes neither the elected replica nor the time of the failover. Without the file,
    /// the first replica that writes after the restart is elected.
    void electionSurvivesRestartWithStateFile_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("expectedStatus");
        QTest::newRow("remembered") << "replicas.json"
                                    << "202";
        QTest::newRow("forgotten") << ""
                                   << "204";
    }
    void electionSurvivesRestartWithStateFile()
    {
        QFETCH(QString, file);
        start({.mode = prometheus::ReplicaOptions::Mode::Elect, .file = file.toStdString()});
        const auto send = [&](const std::string& replica) {
            const auto t = unixMilliseconds(m_bench->world->now());
            return QString::fromStdString(
                write(WriteRequestV2Builder().addSeries(replicaLabels(replica), {{t, 1}}).serialize()).substr(0, 3));
        };
        QCOMPARE(send("a"), QString("204"));
        m_bench->kill("p");
        QVERIFY(m_bench->start("p"));
        m_bench->pass(std::chrono::seconds{5});
        QTEST(send("b"), "expectedStatus");
        m_bench->pass(std::chrono::seconds{35});
        QTEST(send("b"), "expectedStatus");
        m_bench->pass(std::chrono::seconds{6});
        QCOMPARE(send("b"), QString("204"));
    }

    /// As in Thanos Querier, both replicas are stored, and queries return them as one series.
    void mergesReplicasOnRead()
    {
        start({.mode = prometheus::ReplicaOptions::Mode::Merge,
            .clusterLabel = "cluster",
            .replicaLabel = "replica",
            .file = {}});
        for (int i = 0; i < 20; ++i)
            for (const std::string replica : {"a", "b"})
                if (replica == "b" || i < 5 || i > 12) // a has a gap
                    QCOMPARE(write(WriteRequestV2Builder()
                                       .addSeries({{"__name__", "m"}, {"replica", replica}},
                                           {{m_now + i * 1000 + (replica == "b" ? 300 : 0), 1.0 * i}})
                                       .serialize()),
                        "204 1/0");
        const auto stored = instantQuery("count_over_time(m[2m])");
        const auto seriesCount = instantQuery("count(m)");
        QVERIFY2(seriesCount.contains("\"1\"]"), seriesCount.c_str());
        QVERIFY2(!stored.contains("replica"), stored.c_str());
        QVERIFY2(stored.contains("\"19\"]"), stored.c_str()); // 5 of a, then those of b
        QCOMPARE(
            m_bench->ask("p", "/api/v1/labels").body, std::string("{\"status\":\"success\",\"data\":[\"__name__\"]}"));
    }
};

HALAB_TEST(RemoteWrite2Test, "remote_write_2")
#include "remote_write_2_test.moc"
