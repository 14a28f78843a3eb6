// Sends the same remote-write requests to our store with --replicas=dedup and to real VictoriaMetrics, and tests that
// both return the same samples.

#include "oracle/processes.h"
#include "support/real_time.h"
#include "support/store_fixture.h"

#include <algorithm>

class VictoriaMetricsTest : public QObject {
    Q_OBJECT

    /// The samples of each series, formatted as "time:value". The key is the series' `case` and `replica` label values,
    /// separated by a space.
    using SamplesBySeries = QMap<QString, QStringList>;

    /// Returns the write requests of two replicas that scrape every 2 s, in order of arrival.
    static std::vector<std::string> makeWriteRequests(std::int64_t startMs)
    {
        namespace wire = halab::test::wire;
        QRandomGenerator random(1);
        std::vector<std::string> out;
        const auto send = [&](const char* name, const char* replica, std::int64_t offset, int jitter, int lossPercent) {
            std::vector<wire::Sample> samples;
            for (std::int64_t i = 0; i < 60; ++i)
                if (random.bounded(100) >= lossPercent)
                    samples.push_back({startMs + offset + i * 2000 + random.bounded(jitter + 1), double(offset + i)});
            out.push_back(wire::series({{"__name__", "m"}, {"case", name}, {"replica", replica}}, samples));
        };
        send("other labels", "a", 300, 0, 0);
        send("other labels", "b", 1100, 0, 0);
        send("equal labels", "a", 1100, 0, 0);
        send("equal labels", "a", 300, 0, 0);
        send("on the edge", "a", 0, 0, 0);
        send("on the edge", "a", 1, 0, 0);
        send("with gaps", "a", 1900, 200, 30);
        send("with gaps", "a", 700, 200, 30);
        return out;
    }

    static SamplesBySeries parseQueryResult(const halab::json::Value& result)
    {
        SamplesBySeries out;
        for (std::size_t i = 0; i < result.size(); ++i) {
            const auto& labels = result.at(i)["metric"];
            auto& samples = out[QString::fromStdString(labels["case"].text() + " " + labels["replica"].text())];
            const auto& values = result.at(i)["values"];
            for (std::size_t k = 0; k < values.size(); ++k)
                samples << QStringLiteral("%1:%2")
                               .arg(qRound64(values.at(k).at(0).numberOr(0) * 1000))
                               .arg(QString::fromStdString(values.at(k).at(1).text()));
        }
        return out;
    }

    static SamplesBySeries parseVictoriaExport(const QByteArray& exported)
    {
        SamplesBySeries out;
        for (const auto& line : exported.trimmed().split('\n')) {
            const auto series = QJsonDocument::fromJson(line).object();
            const auto labels = series["metric"].toObject();
            const auto times = series["timestamps"].toArray(), values = series["values"].toArray();
            for (qsizetype k = 0; k < times.size(); ++k)
                out[labels["case"].toString() + u' ' + labels["replica"].toString()]
                    << QStringLiteral("%1:%2").arg(times[k].toInteger()).arg(values[k].toDouble());
        }
        return out;
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (halab::test::findInstalledProgram("victoria-metrics").isEmpty())
            QSKIP("needs victoria-metrics");
    }

    void deduplicatesLikeVictoriaMetrics_data()
    {
        QTest::addColumn<QString>("interval");
        QTest::addColumn<int>("equal"); ///< Expected sample count of the series that both replicas write.
        QTest::newRow("off") << "0s" << 120;
        QTest::newRow("the scrape interval") << "2s" << 60;
        QTest::newRow("too short") << "1s" << 120;
        QTest::newRow("too long") << "5s" << 24;
    }
    void deduplicatesLikeVictoriaMetrics()
    {
        namespace test = halab::test;
        QFETCH(QString, interval);
        const auto flag = "--dedup.minScrapeInterval=" + interval;
        const QTemporaryDir folder;
        const int port = test::freePort();
        test::Program real(test::findInstalledProgram("victoria-metrics"),
            {flag, "-httpListenAddr=" + test::local(port), "-storageDataPath=" + folder.path(), "-retentionPeriod=100y",
                "-memory.allowedBytes=64MB"});
        QVERIFY2(
            test::eventually([&] { return !real.isRunning() || test::http(port, "GET", "/health").status == 200; }),
            real.why());
        test::StoreFixture ours;
        QVERIFY(ours.start({"--replicas=dedup", flag.toStdString()}));

        const auto startMs = ours.now() / 10'000 * 10'000;
        for (const auto& request : makeWriteRequests(startMs)) {
            QCOMPARE(ours.write(request), 204);
            const auto body = QByteArray::fromStdString(test::wire::body(request));
            QVERIFY2(test::http(port, "POST", "/api/v1/write", body).status == 204, real.why());
        }
        const auto ourSamples = parseQueryResult(ours.query("m[10m]", startMs + 300'000));
        QCOMPARE(ourSamples.size(), 5); // replicas with different labels remain two series
        QTEST(int(ourSamples["equal labels a"].size()), "equal");

        SamplesBySeries exported;
        const auto samplesMatch = [&] { // VictoriaMetrics exposes accepted samples with a delay
            test::http(port, "GET", "/internal/force_flush");
            exported = parseVictoriaExport(test::http(port, "GET", "/api/v1/export?match[]=m").body);
            return exported == ourSamples;
        };
        const bool hasConverged = test::eventually(samplesMatch);
        for (const auto& name : exported.keys())
            QCOMPARE(ourSamples[name], exported[name]);
        QVERIFY(hasConverged);
    }
};

HALAB_REAL_TIME_TEST(VictoriaMetricsTest, "victoria_metrics")
#include "victoria_metrics_test.moc"
