// A storage over hours of its host's time: targets that come and go, stops and kills, a clock that jumps, a disk that
// is wiped. What it holds stays bounded, and a start brings back what was there.

#include "exposition/registry.h"
#include "host/world.h"
#include "prometheus/storage/storage.h"
#include "support/registry.h"
#include "tsdb/wal/segments.h"

#include <QTest>

#include <algorithm>
#include <limits>
#include <map>
#include <vector>

using namespace halab;
using namespace std::chrono_literals;

class StorageLifeTest : public QObject {
    Q_OBJECT

    static constexpr auto longAgo = std::numeric_limits<std::int64_t>::min();
    static constexpr auto forever = std::numeric_limits<std::int64_t>::max();

    struct Life {
        explicit Life(std::uint64_t seed) : world(makeSimulatedWorld({.seed = seed})), random(seed)
        {
            options.minBlockDuration = 10min;
            options.retentionTime = 1h;
            world->addHost({.name = "p"});
            start();
        }
        ~Life() { storage.reset(); }

        Host& host() const { return *world->host("p"); }
        void start()
        {
            head = std::make_unique<tsdb::Head>();
            metrics = std::make_unique<exposition::Registry>();
            storage = std::make_unique<prometheus::Storage>(host(), options, *head, *metrics);
            const auto opened = storage->open([](const Status&) { });
            QVERIFY2(opened, opened ? "" : opened.error().message.c_str());
            QVERIFY(world->runUntil([this] { return storage->isOpen(); }, 1min));
        }
        void end(bool isKill)
        {
            if (!isKill)
                storage->close();
            storage.reset();
            world->powerOff("p", isKill);
        }
        /// Twenty series that stay and thirty that change every five minutes; each comes again after three hours.
        void scrape()
        {
            const auto t = unixMilliseconds(host().clock().now());
            const auto generation = t / 300'000 % 36;
            auto appender = head->appender();
            for (int i = 0; i < 50; ++i) {
                const auto pod = i < 20 ? std::string("stays") : std::to_string(generation);
                appender.append(0, {{"__name__", "m"}, {"i", std::to_string(i)}, {"pod", pod}}, t,
                    static_cast<double>(t % 977 + i));
            }
            QVERIFY(appender.commit());
        }
        void pass(Duration time)
        {
            for (; time > Duration::zero(); time -= 15s) {
                world->runUntil([] { return false; }, 15s);
                scrape();
            }
        }
        using Samples = std::map<std::string, std::vector<std::pair<std::int64_t, double>>>;
        Samples samples(std::int64_t mint = longAgo) const
        {
            Samples out;
            const auto selection = head->select({}, mint, forever);
            for (std::size_t i = 0; i < selection.size(); ++i) {
                auto iterator = selection.samples(i);
                for (model::Sample sample; iterator.next(sample);)
                    if (sample.t >= mint)
                        out[selection.labels(i).toString()].emplace_back(sample.t, sample.v);
            }
            return out;
        }
        static Samples from(std::int64_t mint, Samples samples)
        {
            for (auto& [labels, points] : samples)
                std::erase_if(points, [mint](const auto& point) { return point.first < mint; });
            std::erase_if(samples, [](const auto& series) { return series.second.empty(); });
            return samples;
        }

        std::unique_ptr<World> world;
        Random random;
        prometheus::StorageOptions options;
        std::unique_ptr<tsdb::Head> head;
        std::unique_ptr<exposition::Registry> metrics;
        std::unique_ptr<prometheus::Storage> storage;
    };

private Q_SLOTS:
    void hoursOfChangeStayBounded()
    {
        for (std::uint64_t seed = 1; seed <= 2; ++seed) {
            Life life(seed);
            std::size_t bytesOnDisk = 0, bytesInMemory = 0, series = 0;
            for (int round = 0; round < 25; ++round) {
                life.pass(std::chrono::minutes{1 + life.random.below(40)});
                const auto oldest = life.head->stats().minTime;
                const auto before = life.samples(oldest);
                life.end(life.random.below(2) == 0);
                life.start();
                // What retention had dropped stays away; it may drop more now.
                const auto still = std::max(oldest, life.head->stats().minTime);
                QVERIFY2(life.head->stats().minTime >= oldest,
                    qPrintable(QString("seed %1: samples came back").arg(seed)));
                QVERIFY2(life.samples(still) == Life::from(still, before),
                    qPrintable(QString("seed %1, round %2").arg(seed).arg(round)));
                QCOMPARE(life.head->unknownReferences(), std::size_t{0});
                if (round == 9) {
                    bytesOnDisk = tsdb::wal::folderBytes(life.host().disk(), "data/wal");
                    bytesInMemory = life.head->memory().total();
                    series = life.head->stats().series;
                }
            }
            life.pass(30min);
            QVERIFY(tsdb::wal::folderBytes(life.host().disk(), "data/wal") < bytesOnDisk * 3 / 2);
            QVERIFY(life.head->memory().total() < bytesInMemory * 3 / 2);
            QVERIFY(life.head->stats().series < series * 3 / 2);
        }
    }

    /// Retention counts from the newest block that has samples, and a month ahead there is none yet.
    void aClockThatJumpsAheadCostsNoHistory()
    {
        Life life(1);
        life.pass(40min);
        const auto before = life.samples();
        life.world->setSkew("p", 30 * 24h);
        life.pass(5min);
        life.world->setSkew("p", 0s);
        life.pass(5min); // out of bounds, as in the original
        const auto isStillThere = [&] {
            const auto after = life.samples();
            return std::all_of(before.begin(), before.end(), [&](const auto& series) {
                const auto found = after.find(series.first);
                return found != after.end() && found->second.size() >= series.second.size()
                    && std::equal(series.second.begin(), series.second.end(), found->second.begin());
            });
        };
        QVERIFY(isStillThere());
        life.end(true);
        life.start();
        QVERIFY(isStillThere());
    }

    void aDiskWipedUnderARunningNode()
    {
        Life life(1);
        life.pass(10min);
        const auto series = life.samples().size();
        life.world->wipeDisk("p");
        life.pass(30min); // also into new segments
        QVERIFY(life.samples().size() > series);
        life.end(true);
        life.start();
        life.pass(1min);
        life.end(true);
        life.start();
        QCOMPARE(life.storage->corruptions(), std::uint64_t{0});
        // What was made since then, and what the last minute has seen.
        QCOMPARE(life.samples(unixMilliseconds(life.host().clock().now()) - 30'000).size(), std::size_t{50});
    }
};

HALAB_TEST(StorageLifeTest, "storage_life")
#include "storage_life_test.moc"
