// What a Prometheus still knows after it was stopped, killed or damaged, and what retention makes it forget.

#include "bench.h"
#include "host/vocabulary.h"
#include "prometheus/storage/retention.h"
#include "support/registry.h"
#include "tsdb/wal/write_ahead_log.h"

using namespace halab;
using namespace halab::test;
using namespace halab::prometheus;

namespace {

constexpr char storageConfig[] = R"(
global:
  scrape_interval: 5s
  evaluation_interval: 3s
rule_files: [rules.yml]
scrape_configs:
- job_name: page
  static_configs:
  - targets: ['page:80']
)";

constexpr char storageRules[] = R"(
groups:
- name: down
  rules:
  - alert: Short
    expr: up == 0
    for: 5s
  - alert: Fired
    expr: up == 0
    for: 15s
  - alert: Long
    expr: up == 0
    for: 45s
)";

} // namespace

class StorageTest : public QObject {
    Q_OBJECT

    struct Story {
        explicit Story(prometheus::Options options = prometheus::Options(prometheus::defaultRelease()))
        {
            started = bench.prometheus("p", {{"prometheus.yml", storageConfig}, {"rules.yml", storageRules}}, options);
        }
        Disk& disk() { return bench.world->host("p")->disk(); }
        Bench bench;
        Page& page = bench.page("page", 80, "a 1\n");
        Status started;

        QString one(const std::string& expression) { return bench.query("p", expression).join('|'); }
        void stop()
        {
            bool stopped = false;
            bench.nodes["p"]->stop([&] { stopped = true; });
            bench.world->runUntil([&] { return stopped; }, 60s);
            bench.nodes.erase("p");
            bench.world->powerOff("p", false);
        }
        std::map<std::string, std::string> activeAt()
        {
            std::map<std::string, std::string> out;
            const auto alerts = bench.data("p", "/api/v1/alerts")["alerts"];
            for (std::size_t i = 0; i < alerts.size(); ++i)
                out[alerts.at(i)["labels"]["alertname"].text()] = alerts.at(i)["activeAt"].text();
            return out;
        }
    };

private Q_SLOTS:
    /// A kill in a lab takes the power away; every commit was synced, so nothing is lost.
    void historySurvivesAKillAndAStop()
    {
        Story story;
        QVERIFY(story.started);
        story.bench.pass(60s);
        const auto before = story.one("count_over_time(up[1h])");
        QVERIFY2(before.endsWith(" 11") || before.endsWith(" 12") || before.endsWith(" 10"), qPrintable(before));
        story.bench.kill("p");
        QVERIFY(story.bench.start("p"));
        QCOMPARE(story.one("count_over_time(up[1h])"), before);
        QVERIFY(story.bench.find(kind::walReplayed));
        story.stop();
        QVERIFY(story.bench.start("p"));
        QCOMPARE(story.one("count_over_time(up[1h])"), before);
        // And it goes on with the same series.
        story.bench.pass(30s);
        QCOMPARE(story.bench.query("p", "up").size(), 1);
        QVERIFY(story.one("count_over_time(up[1h])") != before);
        // A wiped disk has nothing to remember.
        story.bench.kill("p");
        story.bench.world->wipeDisk("p");
        QVERIFY(story.bench.start("p"));
        QCOMPARE(story.one("count_over_time(up[1h])"), QString());
    }

    /// Spec: interval 3 s, grace 10 s, ten seconds down. A `for` below the grace is not restored; one that was over
    /// keeps its time; one that was under way goes on where it stood, the time down not counted.
    void alertsGoOnWhereTheyStood()
    {
        prometheus::Options options{prometheus::defaultRelease()};
        options.forGracePeriod = 10s;
        Story story(options);
        QVERIFY(story.started);
        story.bench.pass(20s);
        story.page.status = 500;
        story.bench.pass(33s);
        const auto before = story.activeAt();
        QCOMPARE(before.size(), 3U);
        story.bench.kill("p");
        story.bench.pass(10s);
        QVERIFY(story.bench.start("p"));
        // Two evaluations without ALERTS, then the restoration.
        story.bench.pass(18s);
        const auto after = story.activeAt();
        QCOMPARE(after.size(), 3U);
        QVERIFY(after.at("Short") != before.at("Short"));
        const auto whole = [](const std::string& text) { return text.substr(0, 19); };
        QCOMPARE(whole(after.at("Fired")), whole(before.at("Fired")));
        // Shifted by the outage, as far as it can be seen in the samples.
        QVERIFY2(whole(after.at("Long")) > whole(before.at("Long")),
            (after.at("Long") + ", was " + before.at("Long")).c_str());
        QVERIFY(after.at("Long") < after.at("Short"));
    }

    void damageIsRepairedAndTold()
    {
        Story story;
        QVERIFY(story.started);
        story.bench.pass(60s);
        story.bench.kill("p");
        auto bytes = *story.disk().read("data/wal/00000000");
        bytes[bytes.size() / 2] = static_cast<char>(bytes[bytes.size() / 2] ^ 1);
        QVERIFY(story.disk().replace("data/wal/00000000", bytes));
        QVERIFY(story.bench.start("p"));
        QVERIFY(story.bench.find(kind::walRepaired));
        QVERIFY(story.bench.ask("p", "/api/v1/status/runtimeinfo").body.find(R"("corruptionCount":1,)") != std::string::npos);
        QVERIFY(!story.one("count_over_time(up[1h])").isEmpty());
        story.bench.kill("p");
        QVERIFY(story.bench.start("p"));
        QVERIFY(story.bench.ask("p", "/api/v1/status/runtimeinfo").body.find(R"("corruptionCount":0,)") != std::string::npos);
    }

    /// Above 16 MiB the start returns before the node is ready; the rest takes no virtual time.
    void aLongLogIsReplayedInSlices()
    {
        Story story;
        QVERIFY(story.started);
        story.bench.kill("p");
        auto& host = *story.bench.world->host("p");
        const auto t0 = unixMilliseconds(host.clock().now()) - 3'600'000;
        {
            tsdb::wal::Replay replay(host, "data/wal", [](const tsdb::CommitRecords&) { });
            QVERIFY(replay.open());
            while (!replay.step(1 << 20)) { }
            tsdb::wal::WriteAheadLog log(host, {.compress = false});
            QVERIFY(log.open(replay));
            std::vector<tsdb::LoggedSeries> series;
            std::vector<tsdb::LoggedSample> samples;
            for (std::uint64_t i = 1; i <= 10'000; ++i) {
                series.push_back({i + 1'000, {{"__name__", "old"}, {"i", std::to_string(i)}}});
                samples.push_back({i + 1'000, t0, 1});
            }
            for (int scrape = 0; scrape < 180; ++scrape) {
                QVERIFY(log.log({.series = series, .samples = samples, .tombstones = {}, .exemplars = {}, .metadata = {}}));
                series.clear();
                for (auto& sample : samples)
                    sample.t += 15'000;
            }
            QVERIFY(log.bytes() > 16 * 1024 * 1024);
            QVERIFY(log.close());
        }
        const auto before = story.bench.events.size();
        QVERIFY(story.bench.start("p"));
        QVERIFY(!story.bench.find(kind::nodeReady, {}, {}, before));
        QVERIFY(story.bench.await(kind::nodeReady, {}, {}, 60s));
        QCOMPARE(story.one("count(count_over_time(old[2h]) == 180)"), QString("{} 10000"));
        // What fails behind a long replay ends the node, as it would have ended its start.
        story.bench.kill("p");
        QVERIFY(story.bench.start("p"));
        std::string why;
        story.bench.nodes["p"]->onQuit([&](const Status& status) { why = status ? "no error" : status.error().message; });
        QVERIFY(story.bench.world->host("p")->disk().replace("prometheus.yml", "no_such_key: 1\n"));
        QVERIFY(story.bench.world->runUntil([&] { return !why.empty(); }, 60s));
        QVERIFY2(why.find("field no_such_key not found") != std::string::npos, why.c_str());
    }

    void featuresAreNamed()
    {
        prometheus::Options options{prometheus::defaultRelease()};
        options.features = {"promql-3,promql3", "native-histograms"};
        Story story(options);
        QVERIFY(story.started);
        const auto said = [&](const char* feature) {
            const auto* event = story.bench.find(kind::log, "option", feature);
            return QString::fromStdString(event == nullptr ? "" : event->fieldText("msg"));
        };
        QCOMPARE(said("promql-3"), "");
        QCOMPARE(said("promql3"), "Unknown option for --enable-feature");
        QCOMPARE(said("native-histograms"), "This version does not have the feature");
    }

    void retentionBoundsTheDisk()
    {
        prometheus::Options options{prometheus::defaultRelease()};
        options.storage.minBlockDuration = 1min;
        options.storage.retentionTime = 5min;
        options.storage.walCompression = false;
        Story story(options);
        QVERIFY(story.started);
        story.bench.pass(12min);
        const auto after12 = tsdb::wal::folderBytes(story.disk(), "data/wal");
        story.bench.pass(30min);
        const auto after42 = tsdb::wal::folderBytes(story.disk(), "data/wal");
        QVERIFY2(after42 < after12 * 3 / 2, qPrintable(QString("%1 then %2").arg(after12).arg(after42)));
        QVERIFY(tsdb::wal::lastCheckpoint(story.disk(), "data/wal"));
        // Five minutes, and what the block being filled adds.
        const auto samples = story.one("count_over_time(up[1h])").section(' ', -1).toInt();
        QVERIFY2(samples >= 60 && samples <= 60 + 4 * 12, qPrintable(QString::number(samples)));
        story.bench.kill("p");
        QVERIFY(story.bench.start("p"));
        QCOMPARE(story.one("count_over_time(up[1h])").section(' ', -1).toInt(), samples);
    }

    void retentionBySizeBoundsTheDisk()
    {
        prometheus::Options options{prometheus::defaultRelease()};
        options.storage.minBlockDuration = 1min;
        options.storage.retentionSizeBytes = 40'000;
        options.storage.walCompression = false;
        Story story(options);
        QVERIFY(story.started);
        story.page.body.clear();
        for (int i = 0; i < 100; ++i)
            story.page.body += "m{i=\"" + std::to_string(i) + "\"} " + std::to_string(i) + "\n";
        story.bench.pass(30min);
        const auto bytes = tsdb::wal::folderBytes(story.disk(), "data/wal");
        // The segments of the newest minutes, as the head of the original, are not counted against it.
        QVERIFY2(bytes < 40'000 + 4 * 12 * 1'500, qPrintable(QString::number(bytes)));
        QCOMPARE(story.bench.data("p", "/api/v1/status/runtimeinfo")["storageRetention"].text(), std::string("39KiB64B"));
    }

    void blocksOfTheOriginalAreTold()
    {
        Story story;
        story.bench.kill("p");
        QVERIFY(story.disk().replace("data/01KAY3Z9V3Q6Z8T6X5J2W1N0AB/meta.json", "{}"));
        QVERIFY(story.bench.start("p"));
        QVERIFY(story.bench.find(kind::log, "blocks", "1"));
        QVERIFY(story.disk().exists("data/01KAY3Z9V3Q6Z8T6X5J2W1N0AB/meta.json"));
    }

    void retentionRules_data()
    {
        QTest::addColumn<qlonglong>("min");
        QTest::addColumn<qlonglong>("max");
        QTest::addColumn<int>("retentionHours");
        QTest::addColumn<qlonglong>("blockEnd");
        QTest::addColumn<qlonglong>("limit");
        // Hours; −1 stands for nothing. Blocks of two hours.
        QTest::newRow("three hours stay in the head") << 10LL << 13LL << 1 << -1LL << -1LL;
        QTest::newRow("more make a block") << 10LL << 14LL << 1 << 12LL << 10LL;
        QTest::newRow("a block stays that ends within the retention") << 10LL << 18LL << 2 << 16LL << 12LL;
        QTest::newRow("exactly the retention before the end stays") << 10LL << 18LL << 4 << 16LL << 10LL;
        QTest::newRow("nothing is old enough") << 10LL << 18LL << 48 << 16LL << -34LL;
        QTest::newRow("no time retention") << 10LL << 18LL << 0 << 16LL << -1LL;
    }
    void retentionRules()
    {
        QFETCH(qlonglong, min);
        QFETCH(qlonglong, max);
        QFETCH(int, retentionHours);
        QFETCH(qlonglong, blockEnd);
        QFETCH(qlonglong, limit);
        constexpr qlonglong hour = 3'600'000;
        const auto inHours = [](std::int64_t t) { return t == nothingToDrop ? -1LL : static_cast<qlonglong>(t / hour); };
        const auto end = newestBlockEnd(min * hour, max * hour, 2h);
        QCOMPARE(inHours(end), blockEnd);
        QCOMPARE(inHours(timeRetentionLimit(end, 2h, std::chrono::hours{retentionHours})), limit);
    }

    void flags_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("retention");
        QTest::newRow("none") << "" << "15d";
        QTest::newRow("time") << "--storage.tsdb.retention.time=2d" << "2d";
        QTest::newRow("old") << "--storage.tsdb.retention=3h" << "3h";
        QTest::newRow("new wins") << "--storage.tsdb.retention.time=2d --storage.tsdb.retention=3h" << "2d";
        QTest::newRow("size alone") << "--storage.tsdb.retention.size=512MB" << "512MiB";
        QTest::newRow("both") << "--storage.tsdb.retention.size=1536MB --storage.tsdb.retention.time=2d" << "2d or 1GiB512MiB";
    }
    void flags()
    {
        QFETCH(QString, line);
        QFETCH(QString, retention);
        prometheus::Options options{prometheus::defaultRelease()};
        Flags flags("prometheus", "");
        bindFlags(flags, options);
        std::vector<std::string> words;
        for (const auto& word : line.split(' ', Qt::SkipEmptyParts))
            words.push_back(word.toStdString());
        QVERIFY(flags.parse(words));
        QCOMPARE(QString::fromStdString(retentionOf(options.storage).toString()), retention);
    }

    void flagsAreChecked()
    {
        prometheus::Options options{prometheus::defaultRelease()};
        options.storage.walSegmentSizeBytes = 1 << 20;
        Story story(options);
        QVERIFY(!story.started);
        QCOMPARE(story.started.error().message,
            std::string("flag 'storage.tsdb.wal-segment-size' must be set between 10MB and 256MB"));
        StorageOptions blocks;
        blocks.retentionTime = 48h;
        QCOMPARE(maxBlockDurationOf(blocks), Duration(4h + 48min));
    }
};

HALAB_TEST(StorageTest, "storage")
#include "storage_test.moc"
