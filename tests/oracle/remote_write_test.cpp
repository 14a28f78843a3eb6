// Tests remote write 1.0 and 2.0 in both directions between our Prometheus and real 3.5, while the store restarts, is
// slow and is overloaded. The store must end up with exactly the samples that each sender has.

#include "oracle/processes.h"
#include "oracle/raw_server.h"
#include "support/real_time.h"

#include <QDateTime>
#include <QThread>

using namespace halab::test;

namespace remote_write_test {

/// Forwards remote-write requests to a store, and can delay or reject them.
class Middleman {
public:
    /// Slow delays each request by 300 ms. Overloaded rejects each with status 429 or 503.
    enum class Mood { Fair, Slow, Full };

    explicit Middleman(int store)
        : m_store(store)
    {
    }

    int port() const { return m_server.port(); }
    Mood mood = Mood::Fair;
    int refused = 0, lost = 0, passed = 0; ///< Request counters. A request is undelivered if the store is down.

private:
    QByteArray answer(const RawRequest& request)
    {
        if (mood == Mood::Full) {
            ++refused;
            const QByteArray status = refused % 2 == 0 ? "503 Service Unavailable" : "429 Too Many Requests";
            return "HTTP/1.1 " + status + "\r\nRetry-After: 1\r\nContent-Length: 5\r\nConnection: close\r\n\r\nfull\n";
        }
        if (mood == Mood::Slow)
            QThread::msleep(300); // the input: a store that is slow on purpose
        QList<QPair<QByteArray, QByteArray>> headers;
        for (const char* name : {"Content-Type", "Content-Encoding", "X-Prometheus-Remote-Write-Version"})
            headers.append({name, request.field(name)});
        const auto given = http(m_store, "POST", "/api/v1/write", request.body, headers);
        ++(given.status == 0 ? lost : passed);
        if (given.status == 0)
            return {}; // the store is down: close the connection
        QByteArray head = "HTTP/1.1 " + QByteArray::number(given.status) + " X\r\nConnection: close\r\n";
        for (const auto& [name, value] : given.headers)
            if (name.startsWith("X-Prometheus"))
                head += name + ": " + value + "\r\n";
        return head + "Content-Length: " + QByteArray::number(given.body.size()) + "\r\n\r\n" + given.body;
    }

    int m_store;
    RawServer m_server{[this](const RawRequest& request) { return answer(request); }};
};

/// A real Prometheus or ours, with a data directory that survives restarts.
struct Server {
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
            isOurs ? ourProgram() : unpackedOriginals() + "/sid/usr/bin/prometheus", arguments);
    }

    /// Returns the last ten minutes of samples matching `selector` as JSON, keyed by their labels without the external
    /// ones.
    QMap<QString, QString> samples(const QByteArray& selector) const
    {
        const auto answer = http(port, "GET", "/api/v1/query?query=" + selector.toPercentEncoding() + "[10m]");
        QMap<QString, QString> out;
        for (const auto& one : answer.json().object()["data"].toObject()["result"].toArray()) {
            const auto series = one.toObject();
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
        if (!QFileInfo::exists(unpackedOriginals() + "/sid/usr/bin/prometheus") || !QFileInfo::exists(ourProgram()))
            QSKIP("needs Prometheus 3.5 in HALAB_ORIGINALS, and halab");
    }

    void nothingIsMissingAndNothingComesTwice_data()
    {
        QTest::addColumn<bool>("isOursTheSender");
        QTest::addColumn<QByteArray>("message");
        for (const bool isOurs : {true, false})
            for (const QByteArray message : {"prometheus.WriteRequest", "io.prometheus.write.v2.Request"})
                QTest::addRow("%s, %s", isOurs ? "two of ours to 3.5" : "two of 3.5 to ours", message.constData())
                    << isOurs << message;
    }
    void nothingIsMissingAndNothingComesTwice()
    {
        using namespace remote_write_test;
        QFETCH(bool, isOursTheSender);
        QFETCH(QByteArray, message);
        Server store{.isOurs = !isOursTheSender, .configuration = "global: {scrape_interval: 1h}\n"};
        store.start();
        QVERIFY2(store.program->isReady(store.port), store.program->why());
        Middleman middleman(store.port);
        Server senders[2];
        for (int i = 0; i < 2; ++i) {
            senders[i].isOurs = isOursTheSender;
            senders[i].configuration =
                "global: {scrape_interval: 500ms, scrape_timeout: 500ms, external_labels: {cluster: c, replica: r" +
                QByteArray::number(i) +
                "}}\n"
                "scrape_configs: [{job_name: self, static_configs: [{targets: ['{self}']}]}]\n"
                "remote_write:\n- url: http://" +
                local(middleman.port()).toUtf8() +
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

        // Each state lasts for several requests from each sender.
        const auto grows = [](const int& requests, int by) {
            const int wanted = requests + by;
            return eventually([&] { return requests >= wanted; });
        };
        QVERIFY2(store.program->stop(), store.program->why());
        QVERIFY(grows(middleman.lost, 16));
        store.start();
        QVERIFY2(store.program->isReady(store.port), store.program->why());
        QVERIFY(grows(middleman.passed, 4));
        middleman.mood = Middleman::Mood::Slow;
        QVERIFY(grows(middleman.passed, 12));
        middleman.mood = Middleman::Mood::Full;
        QVERIFY(grows(middleman.refused, 8));
        middleman.mood = Middleman::Mood::Fair;
        QVERIFY(grows(middleman.passed, 8));

        for (int i = 0; i < 2; ++i) {
            // The store must eventually have every sample that the sender has now.
            const auto wanted = senders[i].samples("{__name__=~\"up|scrape_.*|prometheus_tsdb_head_series\"}");
            QVERIFY(wanted.size() >= 6);
            const auto selector =
                "{__name__=~\"up|scrape_.*|prometheus_tsdb_head_series\",replica=\"r" + QByteArray::number(i) + "\"}";
            const auto isThere = [&] {
                const auto got = store.samples(selector);
                return std::ranges::all_of(wanted.keys(), [&](const QString& series) {
                    return got.value(series).startsWith(wanted[series].chopped(1)); // newer samples may follow
                });
            };
            const bool isComplete = eventually(isThere);
            if (!isComplete)
                for (const auto& series : wanted.keys())
                    qWarning().noquote() << series << "\n  sent  " << wanted[series] << "\n  stored"
                                         << store.samples(selector).value(series);
            QVERIFY2(isComplete, senders[i].program->why());
        }
    }
};

HALAB_REAL_TIME_TEST(OracleRemoteWriteTest, "remote_write")
#include "remote_write_test.moc"
