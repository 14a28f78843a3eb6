// Tests that cached runs change neither the steps nor the report of a drill, and serve only an equal drill.

#include "drill/run_cache.h"
#include "lab/drilled_pair.h"
#include "support/registry.h"

#include <QTest>

#include <functional>

class RunCacheTest : public QObject {
    Q_OBJECT

    using DrillCluster = halab::drill::DrillCluster;
    using DrillOptions = halab::drill::DrillOptions;
    using FailureKind = halab::drill::DrillFailure::Kind;

    /// Counts the simulated runs, and exposes the entries.
    struct OpenCache final : halab::drill::RunCache {
        std::optional<std::string> find(const std::string& key) const override
        {
            return runs.contains(key) ? std::optional(runs.at(key)) : std::nullopt;
        }
        void store(const std::string& key, const std::string& run) override
        {
            runs[key] = run;
            ++simulatedCount;
        }

        std::map<std::string, std::string> runs;
        int simulatedCount = 0;
    };

    /// Drills a pair that loses an alert, so that a run is extended. Returns the progress after each step, and the
    /// report.
    static QString playDrill(std::shared_ptr<halab::drill::RunCache> cache)
    {
        halab::drill::Drill drill(halab::test::drilled::pairWithChanges("rules-2 | - {alert: DiskFull | # "),
            {.kinds = {FailureKind::Kill}, .targetNames = {"prom-1"}, .isBrief = true, .cache = std::move(cache)});
        QString progress;
        while (!drill.advance())
            progress += QString::number(drill.runsDone());
        return progress + u'\n' + halab::test::drilled::formatDrillReport(drill.report());
    }

private Q_SLOTS:
    void cachedDrillHasSameStepsAndReport()
    {
        const auto expected = playDrill(nullptr);
        QVERIFY2(expected.contains("notified:kill:prom-1"), qPrintable(expected));
        const auto cache = std::make_shared<OpenCache>();
        QCOMPARE(playDrill(cache), expected);
        QCOMPARE(cache->simulatedCount, 2);
        QCOMPARE(playDrill(cache), expected);
        QCOMPARE(cache->simulatedCount, 2);

        cache->runs.rbegin()->second.pop_back(); // a damaged entry is simulated again
        QCOMPARE(playDrill(cache), expected);
        QCOMPARE(cache->simulatedCount, 3);
    }

    void digestDependsOnEveryInput()
    {
        using Change = std::function<void(DrillCluster&, DrillOptions&)>;
        const std::vector<Change> changes{
            [](DrillCluster&, DrillOptions&) {},
            [](DrillCluster& cluster, DrillOptions&) { cluster.nodes[0].files["extra"] = "ab"; },
            [](DrillCluster& cluster, DrillOptions&) { cluster.nodes[0].files["extraa"] = "b"; },
            [](DrillCluster& cluster, DrillOptions&) { cluster.nodes[0].arguments.emplace_back(); },
            [](DrillCluster& cluster, DrillOptions&) { cluster.nodes[0].start = false; },
            [](DrillCluster& cluster, DrillOptions&) { cluster.site.machines.push_back({.name = "extra"}); },
            [](DrillCluster&, DrillOptions& options) { options.seed = 2; },
            [](DrillCluster&, DrillOptions& options) { options.promises = {halab::drill::DrillPromise::Once}; },
            [](DrillCluster&, DrillOptions& options) { options.explicitFailures = {{{.names = {"am-1"}}}}; },
            [](DrillCluster&, DrillOptions& options) { options.explicitFailures = {{{.names = {"am-2"}}}}; },
        };
        std::set<std::string> digests;
        for (const auto& change : changes) {
            auto cluster = halab::test::drilled::pairWithChanges({});
            DrillOptions options;
            change(cluster, options);
            digests.insert(halab::drill::digestDrillInputs(cluster, options));
        }
        QCOMPARE(digests.size(), changes.size());
    }

    void memoryCacheIsBounded()
    {
        halab::drill::MemoryRunCache cache(8);
        cache.store("a", "1234");
        cache.store("b", "5678");
        cache.store("large", "123456789");
        QVERIFY(cache.find("a") == "1234" && cache.find("b") == "5678" && !cache.find("large"));
        cache.store("c", "9");
        QVERIFY(!cache.find("a") && cache.find("c") == "9");
    }
};

HALAB_TEST(RunCacheTest, "run_cache")
#include "run_cache_test.moc"
