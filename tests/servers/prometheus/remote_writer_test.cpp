// Tests the remote-write sender: each appended sample arrives once and in order, even if the store is slow or
// temporarily down.

#include "base/compression.h"
#include "host/http/server.h"
#include "host/vocabulary.h"
#include "host/world.h"
#include "prometheus/remote/remote_writer.h"
#include "prometheus/remote/write_request.h"
#include "support/registry.h"

#include <map>
#include <optional>
#include <vector>

using namespace halab;
using namespace halab::prometheus;
using namespace std::chrono_literals;

namespace {

/// A remote-write endpoint that decodes and records requests. It can delay or reject them, or stop listening.
class FakeRemoteStore {
public:
    explicit FakeRemoteStore(Host& host)
        : m_host(host)
    {
        open();
    }

    void open()
    {
        m_server =
            http::Server::listen(m_host, SocketAddress{{}, 80}, [this](const auto& request, const auto& responder) {
                if (responseDelay > Duration::zero())
                    m_responseTimers.push_back(m_host.clock().after(
                        responseDelay, [this, request, responder] { responder.send(handleRequest(request)); }));
                else
                    responder.send(handleRequest(request));
            }).value();
    }
    void close() { m_server.reset(); }

    /// Returns the timestamps received for `series` in order of arrival, without duplicate and out-of-order ones.
    const std::vector<std::int64_t>& timestampsOf(const std::string& series) const
    {
        static const std::vector<std::int64_t> none;
        const auto found = m_timestampsBySeries.find(series);
        return found == m_timestampsBySeries.end() ? none : found->second;
    }

    /// A queue of error responses. While it is not empty, each request takes its response from the front.
    std::vector<http::Response> errorResponses;
    std::vector<http::Request> requests;
    std::vector<std::string> seriesNames; ///< Every series received, formatted as name{labels}.
    /// Number of samples that were not newer than the last one of their series.
    std::size_t duplicateCount = 0;
    Duration responseDelay{};
    /// Responds with 204 and stores nothing, like a receiver that does not know the protocol version.
    bool ignoresPayload = false;

private:
    http::Response handleRequest(const http::Request& request)
    {
        requests.push_back(request);
        if (!errorResponses.empty()) {
            auto response = errorResponses.front();
            errorResponses.erase(errorResponses.begin());
            return response;
        }
        http::Response ok{.status = 204, .headers = {}, .body = {}};
        if (ignoresPayload)
            return ok;
        const bool isV2 = request.headers.value("X-Prometheus-Remote-Write-Version") == "2.0.0";
        const auto body = unsnappy(request.body, 100'000'000).value();
        const auto message = isV2 ? readWriteRequestV2(body).value() : readWriteRequest(body).value();
        for (const auto& series : message.series)
            recordSeries(message, series);
        if (isV2)
            ok.headers = {{"X-Prometheus-Remote-Write-Samples-Written", std::to_string(message.samples.size())}};
        return ok;
    }

    void recordSeries(const WriteRequest& message, const RemoteSeries& series)
    {
        const auto* const first = message.labels.data() + series.labels.first;
        const auto labels = model::Labels::fromViews({first, first + series.labels.count});
        auto& times = m_timestampsBySeries[labels.toMetricString()];
        if (times.empty())
            seriesNames.push_back(labels.toMetricString());
        for (std::uint32_t i = 0; i < series.samples.count; ++i) {
            const auto t = message.samples[series.samples.first + i].t;
            if (!times.empty() && t <= times.back())
                ++duplicateCount;
            else
                times.push_back(t);
        }
    }

    Host& m_host;
    std::unique_ptr<http::Server> m_server;
    std::map<std::string, std::vector<std::int64_t>> m_timestampsBySeries;
    std::vector<Timer> m_responseTimers;
};

/// A RemoteWriter with the Prometheus components that it needs and a fake store, in a simulated world.
struct RemoteWriterFixture {
    explicit RemoteWriterFixture(const std::string& release = "3.5")
    {
        options.like = release;
        options.remoteFlushDeadline = 1min;
        world->trace().subscribe([this](const Event& event) { events.push_back(event); });
        [[maybe_unused]] const auto opened = storage.open([](const Status&) {});
        config.global.externalLabels = model::Labels{{"replica", "a"}, {"own", "outer"}};
        RemoteWriteConfig write;
        write.url = "http://store/api/v1/write";
        write.name = "q";
        write.metadata.send = false;
        config.remoteWrites = {write};
    }
    ~RemoteWriterFixture() { storage.close(); }

    RemoteWriteConfig& writeConfig() { return config.remoteWrites.front(); }
    void applyConfig() { writer.apply(config); }

    /// Appends one sample per second to each of `seriesCount` series, for `seconds` seconds.
    void append(int seconds, int seriesCount = 3)
    {
        for (int second = 0; second < seconds; ++second) {
            runFor(1s);
            const auto t = unixMilliseconds(host.clock().now());
            auto appender = head.appender();
            for (int i = 0; i < seriesCount; ++i)
                appender.append(0, {{"__name__", "m"}, {"i", std::to_string(i)}, {"own", "inner"}}, t, i);
            appender.append(0, {{"__name__", "dropped"}}, t, 1);
            QVERIFY(appender.commit());
            expectedTimestamps.push_back(t);
        }
    }
    void runFor(Duration duration) const
    {
        world->runUntil([] { return false; }, duration);
    }
    /// Returns the number of trace events of `kind`.
    std::size_t count(std::string_view kind) const
    {
        return static_cast<std::size_t>(std::ranges::count(events, kind, &Event::kind));
    }
    /// Returns the value of the first series that starts with prometheus_remote_storage_<name>, or -1 if there is none.
    double metric(const std::string& name) const
    {
        const auto page = registry.write();
        const auto found = page.find("\nprometheus_remote_storage_" + name);
        const auto value = found == std::string::npos ? found : page.find(' ', found + 1);
        return value == std::string::npos ? -1 : std::stod(page.substr(value));
    }
    /// Returns true if the store has received every expected sample of the first `seriesCount` "m" series, in order and
    /// without duplicates.
    bool storeHasAllSamples(int seriesCount = 3) const
    {
        for (int i = 0; i < seriesCount; ++i)
            if (store.timestampsOf("m{i=\"" + std::to_string(i) + "\", own=\"inner\", replica=\"a\"}") !=
                expectedTimestamps)
                return false;
        return store.duplicateCount == 0;
    }

    std::unique_ptr<World> world = makeSimulatedWorld({});
    Host& host = world->addHost({.name = "prometheus-1", .publishedPorts = {}, .mountedFiles = {}});
    FakeRemoteStore store{world->addHost({.name = "store", .publishedPorts = {}, .mountedFiles = {}})};
    Options options{defaultRelease()};
    tsdb::Head head;
    promql::Engine engine{promql::EngineOptions{.semantics = promql::Semantics::v2_42}};
    exposition::Registry registry;
    http::Client client{host};
    ScrapeCauses causes;
    Services services{host, options, head, engine, registry, client, causes};
    Storage storage{host, options.storage, head, registry};
    std::vector<OutgoingMetadata> metadata;
    RemoteWriter writer{services, storage, [this] { return metadata; }};
    Config config;
    std::vector<Event> events;
    std::vector<std::int64_t> expectedTimestamps; ///< Timestamps of the appended samples that the store should receive.
};

} // namespace

class RemoteWriterTest : public QObject {
    Q_OBJECT

    static void addProtocolRows()
    {
        QTest::addColumn<QString>("message");
        QTest::newRow("1.0") << QString::fromUtf8(messageNameV1.data());
        QTest::newRow("2.0") << QString::fromUtf8(messageNameV2.data());
    }

private Q_SLOTS:
    /// Tests SigV4 requests for Amazon Managed Service for Prometheus. The normalized path, credential scope and signed
    /// headers must match those of real 2.53. The signature value is not checked.
    void signsRequests()
    {
        RemoteWriterFixture sender;
        sender.writeConfig().url = "http://store/workspaces//w/./api/v1/remote_write/";
        sender.writeConfig().sigv4 = Sigv4Config{
            .region = "eu-west-1", .accessKey = "AKID", .secretKey = "SECRET", .profile = {}, .roleArn = {}};
        sender.applyConfig();
        sender.append(10);
        sender.runFor(10s);
        QVERIFY(!sender.store.requests.empty());
        const auto& request = sender.store.requests.front();
        QCOMPARE(request.path, std::string("/workspaces/w/api/v1/remote_write"));
        const auto signature = QString::fromStdString(request.headers.value("Authorization"));
        QVERIFY2(signature.startsWith("AWS4-HMAC-SHA256 Credential=AKID/") &&
                signature.contains(
                    "/eu-west-1/aps/aws4_request, SignedHeaders=content-encoding;content-length;content-type;"
                    "host;x-amz-date;x-prometheus-remote-write-version, Signature="),
            qPrintable(signature));
        QVERIFY(request.headers.find("X-Amz-Date"));
    }

    void deliversAppendedSamples_data() { addProtocolRows(); }
    void deliversAppendedSamples()
    {
        QFETCH(QString, message);
        RemoteWriterFixture sender;
        sender.writeConfig().protobufMessage = message.toStdString();
        RelabelConfig drop;
        drop.sourceLabels = {"__name__"};
        drop.regex = *Regex::compileAnchored("dropped");
        drop.action = RelabelAction::Drop;
        sender.writeConfig().writeRelabelConfigs = {drop};
        sender.append(3); // appended before the queue starts, so not sent
        sender.expectedTimestamps.clear();
        sender.applyConfig();
        sender.append(20);
        sender.runFor(6s);
        QVERIFY(sender.storeHasAllSamples());
        QCOMPARE(sender.store.seriesNames.size(), std::size_t{3});
        QCOMPARE(sender.metric("samples_total"), 60.0);
        QCOMPARE(sender.metric("samples_dropped_total"), 20.0);
        QCOMPARE(sender.metric("samples_pending"), 0.0);
        // one request every 5 s
        QVERIFY(sender.count(kind::remoteWriteOk) >= 4 && sender.count(kind::remoteWriteOk) <= 5);
    }

    /// No sample is lost or duplicated, and the backlog stays in the WAL rather than in memory.
    void catchesUpAfterStoreOutage_data() { addProtocolRows(); }
    void catchesUpAfterStoreOutage()
    {
        QFETCH(QString, message);
        RemoteWriterFixture sender;
        sender.writeConfig().protobufMessage = message.toStdString();
        sender.writeConfig().queue.capacity = 100;
        sender.writeConfig().queue.maxSamplesPerSend = 50;
        sender.applyConfig();
        sender.append(10);
        sender.store.close();
        sender.append(600);
        QVERIFY2(
            sender.metric("samples_pending") <= 150, qPrintable(QString::number(sender.metric("samples_pending"))));
        QVERIFY(!sender.storeHasAllSamples());
        QCOMPARE(sender.count(kind::remoteWriteStuck), std::size_t{1});
        sender.store.open();
        sender.append(10);
        sender.runFor(20s);
        QVERIFY(sender.storeHasAllSamples());
        QCOMPARE(sender.count(kind::remoteWriteResumed), std::size_t{1});
        QCOMPARE(sender.count(kind::remoteWriteLost), std::size_t{0});
    }

    void retriesOrDropsByStatusCode_data()
    {
        QTest::addColumn<QString>("release");
        QTest::addColumn<int>("status");
        QTest::addColumn<bool>("retriesWhenBusy");
        QTest::addColumn<bool>("isLost");
        QTest::addColumn<double>("pause"); // expected retry delay in seconds, given `Retry-After: 7`
        QTest::newRow("500") << "3.5" << 500 << false << false << 7.0;
        QTest::newRow("500, 2.42") << "2.42" << 500 << false << false << 0.03;
        QTest::newRow("429") << "3.5" << 429 << false << true << 0.0;
        QTest::newRow("429, repeated") << "3.5" << 429 << true << false << 7.0;
        QTest::newRow("429, repeated, 2.42") << "2.42" << 429 << true << false << 7.0;
        QTest::newRow("400") << "3.5" << 400 << true << true << 0.0;
    }
    void retriesOrDropsByStatusCode()
    {
        QFETCH(QString, release);
        QFETCH(int, status);
        QFETCH(bool, retriesWhenBusy);
        QFETCH(bool, isLost);
        QFETCH(double, pause);
        RemoteWriterFixture sender(release.toStdString());
        sender.writeConfig().queue.retryOnRateLimit = retriesWhenBusy;
        sender.store.errorResponses = {{.status = status, .headers = {{"Retry-After", "7"}}, .body = "no room\nmore"}};
        sender.applyConfig();
        sender.append(5);
        sender.runFor(20s);
        const auto kind = isLost ? kind::remoteWriteLost : kind::remoteWriteFailed;
        const auto event = std::ranges::find(sender.events, std::string_view(kind), &Event::kind);
        QVERIFY(event != sender.events.end());
        QCOMPARE(event->fieldNumber("again"), pause);
        QVERIFY(event->fieldText("error").ends_with(release == "3.5" ? "no room\nmore" : ": no room"));
        QCOMPARE(sender.storeHasAllSamples(), !isLost);
        QCOMPARE(sender.metric("samples_failed_total") > 0, isLost);
        if (!isLost)
            QCOMPARE(
                sender.store.requests.at(1).headers.value("Retry-Attempt"), std::string(release == "3.5" ? "1" : ""));
    }

    /// Prometheus 2.42 responds to a remote write 2.0 message with status 204, but stores nothing. The sender must
    /// count those samples as failed.
    void detectsStoreThatIgnoresV2()
    {
        RemoteWriterFixture sender;
        sender.writeConfig().protobufMessage = messageNameV2;
        sender.store.ignoresPayload = true;
        sender.applyConfig();
        sender.append(5);
        sender.runFor(6s);
        QVERIFY(sender.metric("samples_failed_total") > 0);
        QVERIFY(sender.count(kind::remoteWriteLost) > 0);
    }

    void scalesShardsWithStoreLatency()
    {
        RemoteWriterFixture sender;
        sender.writeConfig().queue.maxSamplesPerSend = 10;
        sender.writeConfig().queue.capacity = 100;
        sender.store.responseDelay = 400ms;
        sender.applyConfig();
        sender.append(120, 60);
        QVERIFY2(sender.metric("shards{") > 2, qPrintable(QString::number(sender.metric("shards{"))));
        QVERIFY(sender.count(kind::remoteWriteShards) > 0);
        sender.store.responseDelay = 1ms;
        sender.runFor(60s);
        QVERIFY(sender.storeHasAllSamples(60));
        sender.append(120, 60);
        sender.runFor(10s);
        QVERIFY(sender.storeHasAllSamples(60));
        QCOMPARE(sender.metric("shards{"), 1.0);
    }

    void flushesPendingSamplesOnStop()
    {
        RemoteWriterFixture sender;
        sender.applyConfig();
        sender.append(8);
        bool hasStopped = false;
        sender.writer.stop([&] { hasStopped = true; });
        QVERIFY(sender.world->runUntil([&] { return hasStopped; }, 1s));
        QVERIFY(sender.storeHasAllSamples());
    }

    void stopGivesUpAtFlushDeadline()
    {
        RemoteWriterFixture sender;
        sender.applyConfig();
        sender.store.close();
        sender.append(8);
        bool hasStopped = false;
        sender.writer.stop([&] { hasStopped = true; });
        sender.runFor(59s);
        QVERIFY(!hasStopped);
        sender.runFor(2s);
        QVERIFY(hasStopped);
    }

    void reloadLosesNoSamples()
    {
        RemoteWriterFixture sender;
        sender.applyConfig();
        sender.append(3);
        sender.applyConfig();
        sender.append(3);
        sender.writeConfig().queue.batchSendDeadline = 1s; // starts a new queue; the old one flushes and stops
        sender.applyConfig();
        sender.append(3);
        sender.runFor(6s);
        QVERIFY(sender.storeHasAllSamples());
        sender.config.remoteWrites.clear();
        sender.applyConfig();
        sender.runFor(1s);
        QCOMPARE(sender.metric("samples_total"), -1.0); // the queue's metrics are removed
    }

    void sendsMetadataInBatches()
    {
        RemoteWriterFixture sender;
        sender.writeConfig().metadata = {.send = true, .sendInterval = 60s, .maxSamplesPerSend = 2};
        sender.metadata = {{"a", {"counter", "A.", ""}}, {"b", {"gauge", "B.", "seconds"}}, {"c", {"unknown", "", ""}}};
        sender.applyConfig();
        sender.runFor(61s);
        QCOMPARE(sender.store.requests.size(), std::size_t{2});
        QCOMPARE(sender.metric("metadata_total"), 3.0);
        QCOMPARE(unsnappy(sender.store.requests[0].body, 1000).value(),
            std::string("\x1a\x09\x08\x01\x12\x01"
                        "a\x22\x02"
                        "A.\x1a\x12\x08\x02\x12\x01"
                        "b\x22\x02"
                        "B.\x2a\x07"
                        "seconds"));
    }
};

HALAB_TEST(RemoteWriterTest, "remote_writer")
#include "remote_writer_test.moc"
