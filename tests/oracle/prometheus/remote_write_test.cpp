// Tests remote write 1.0 and 2.0 in both directions between our Prometheus and real 3.5. During the test the store
// restarts, then responds slowly, then rejects requests. For a few selected series, the store must end up with exactly
// the samples that each sender has.

#include "oracle/processes.h"
#include "oracle/raw_server.h"
#include "support/real_time.h"

#include <QDateTime>
#include <QThread>

using namespace halab::test;

namespace remote_write_test {

/// Forwards remote-write requests to a store, and can delay or reject them.
class RemoteWriteProxy {
public:
    /// Slow delays each request by 300 ms. Overloaded rejects each with status 429 or 503.
    enum class Mode { Normal, Slow, Overloaded };

    explicit RemoteWriteProxy(int storePort)
        : m_storePort(storePort)
    {
    }

    int port() const { return m_server.port(); }
    Mode mode = Mode::Normal;
    /// The numbers of remote write requests that this proxy rejected, could not deliver because the remote store was
    /// down, and forwarded.
    int rejectedCount = 0, undeliveredCount = 0, forwardedCount = 0;

private:
    QByteArray handleRequest(const RawRequest& request)
    {
        if (mode == Mode::Overloaded) {
            ++rejectedCount;
            const QByteArray status = rejectedCount % 2 == 0 ? "503 Service Unavailable" : "429 Too Many Requests";
            return "HTTP/1.1 " + status + "\r\nRetry-After: 1\r\nContent-Length: 5\r\nConnection: close\r\n\r\nfull\n";
        }
        if (mode == Mode::Slow)
            QThread::msleep(300); // the input: a store that is slow on purpose
        QList<QPair<QByteArray, QByteArray>> headers;
        for (const char* name : {"Content-Type", "Content-Encoding", "X-Prometheus-Remote-Write-Version"})
            headers.append({name, request.header(name)});
        const auto response = http(m_storePort, "POST", "/api/v1/write", request.body, headers);
        ++(response.status == 0 ? undeliveredCount : forwardedCount);
        if (response.status == 0)
            return {}; // the store is down: close the connection
        QByteArray head = "HTTP/1.1 " + QByteArray::number(response.status) + " X\r\nConnection: close\r\n";
        for (const auto& [name, value] : response.headers)
            if (name.startsWith("X-Prometheus"))
                head += name + ": " + value + "\r\n";
        return head + "Content-Length: " + QByteArray::number(response.body.size()) + "\r\n\r\n" + response.body;
    }

    int m_storePort;
    RawServer m_server{[this](const RawRequest& request) { return handleRequest(request); }};
};

/// A real Prometheus or ours, with a data directory that survives restarts.
struct RemoteWriteServer {
    bool isOurs = false;
    QByteArray configuration;
    QTemporaryDir folder{};
    int port = freePort();
    std::unique_ptr<Program> program{};

    void start()
    {
        writeFile(folder.filePath("p.yml"), QByteArray(configuration).replace("{self}", local(port).toUtf8()));
        QStringList arguments{"--config.file=" + folder.filePath("p.yml"), "--web.listen-address=" + local(port),
            "--storage.tsdb.path=" + folder.filePath("data"), "--web.enable-remote-write-receiver"};
        if (isOurs)
            arguments = QStringList{"prometheus", "--like=3.5"} + arguments;
        program = std::make_unique<Program>(
            isOurs ? ourProgram() : upstreamReleasesDir() + "/sid/usr/bin/prometheus", arguments);
    }

    /// Returns the last ten minutes of samples for each series that matches `selector`. The key is the series' labels
    /// as JSON, without the external labels `replica` and `cluster`. The value is a JSON array of samples.
    QMap<QString, QString> samples(const QByteArray& selector) const
    {
        const auto response = http(port, "GET", "/api/v1/query?query=" + selector.toPercentEncoding() + "[10m]");
        QMap<QString, QString> out;
        for (const auto& item : response.json().object()["data"].toObject()["result"].toArray()) {
            const auto series = item.toObject();
            auto labels = series["metric"].toObject();
            for (const char* external : {"replica", "cluster"})
                labels.remove(external);
            const auto name = QJsonDocument(labels).toJson(QJsonDocument::Compact);
            out[name] = QJsonDocument(series["values"].toArray()).toJson(QJsonDocument::Compact);
        }
        return out;
    }
};

} // namespace remote_write_test

class OracleRemoteWriteTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (!QFileInfo::exists(upstreamReleasesDir() + "/sid/usr/bin/prometheus") || !QFileInfo::exists(ourProgram()))
            QSKIP("needs Prometheus 3.5 in HALAB_ORIGINALS, and halab");
    }

    void deliversEverySampleExactlyOnce_data()
    {
        QTest::addColumn<bool>("isOursTheSender");
        QTest::addColumn<QByteArray>("message");
        for (const bool isOurs : {true, false})
            for (const QByteArray message : {"prometheus.WriteRequest", "io.prometheus.write.v2.Request"})
                QTest::addRow("%s, %s", isOurs ? "two of ours to 3.5" : "two of 3.5 to ours", message.constData())
                    << isOurs << message;
    }
    void deliversEverySampleExactlyOnce()
    {
        using namespace remote_write_test;
        QFETCH(bool, isOursTheSender);
        QFETCH(QByteArray, message);
        RemoteWriteServer store{.isOurs = !isOursTheSender, .configuration = "global: {scrape_interval: 1h}\n"};
        store.start();
        QVERIFY2(store.program->isReady(store.port), store.program->why());
        RemoteWriteProxy proxy(store.port);
        RemoteWriteServer senders[2];
        for (int i = 0; i < 2; ++i) {
            senders[i].isOurs = isOursTheSender;
            senders[i].configuration =
                "global: {scrape_interval: 500ms, scrape_timeout: 500ms, external_labels: {cluster: c, replica: r" +
                QByteArray::number(i) +
                "}}\n"
                "scrape_configs: [{job_name: self, static_configs: [{targets: ['{self}']}]}]\n"
                "remote_write:\n- url: http://" +
                local(proxy.port()).toUtf8() +
                "/api/v1/write\n"
                "  protobuf_message: " +
                message +
                "\n"
                "  queue_config: {batch_send_deadline: 500ms, max_samples_per_send: 300, capacity: 1000, max_backoff: "
                "500ms, retry_on_http_429: true}\n";
            senders[i].start();
        }
        for (auto& sender : senders)
            QVERIFY2(sender.program->isReady(sender.port), sender.program->why());
        QVERIFY(eventually([&] { return !store.samples("up").isEmpty(); }));

        // Keep the store in each state until several requests have hit it.
        const auto waitForIncrease = [](const int& requests, int by) {
            const int expected = requests + by;
            return eventually([&] { return requests >= expected; });
        };
        QVERIFY2(store.program->stop(), store.program->why());
        QVERIFY(waitForIncrease(proxy.undeliveredCount, 16));
        store.start();
        QVERIFY2(store.program->isReady(store.port), store.program->why());
        QVERIFY(waitForIncrease(proxy.forwardedCount, 4));
        proxy.mode = RemoteWriteProxy::Mode::Slow;
        QVERIFY(waitForIncrease(proxy.forwardedCount, 12));
        proxy.mode = RemoteWriteProxy::Mode::Overloaded;
        QVERIFY(waitForIncrease(proxy.rejectedCount, 8));
        proxy.mode = RemoteWriteProxy::Mode::Normal;
        QVERIFY(waitForIncrease(proxy.forwardedCount, 8));

        for (int i = 0; i < 2; ++i) {
            // The store must eventually have every sample that the sender has now.
            const auto expected = senders[i].samples("{__name__=~\"up|scrape_.*|prometheus_tsdb_head_series\"}");
            QVERIFY(expected.size() >= 6);
            const auto selector =
                "{__name__=~\"up|scrape_.*|prometheus_tsdb_head_series\",replica=\"r" + QByteArray::number(i) + "\"}";
            const auto storeHasAllSamples = [&] {
                const auto stored = store.samples(selector);
                return std::ranges::all_of(expected.keys(), [&](const QString& series) {
                    return stored.value(series).startsWith(expected[series].chopped(1)); // newer samples may follow
                });
            };
            const bool isComplete = eventually(storeHasAllSamples);
            if (!isComplete)
                for (const auto& series : expected.keys())
                    qWarning().noquote() << series << "\n  sent  " << expected[series] << "\n  stored"
                                         << store.samples(selector).value(series);
            QVERIFY2(isComplete, senders[i].program->why());
        }
    }
};

HALAB_REAL_TIME_TEST(OracleRemoteWriteTest, "remote_write")
#include "remote_write_test.moc"
