// Tests the cost of redundant scraping, as aggregated from the trace's scrape events.

#include "gui/inspector/figures/scrape_cost_tracker.h"
#include "host/vocabulary.h"
#include "support/registry.h"

#include <QTest>

#include <cmath>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;

class ScrapeCostTest : public QObject {
    Q_OBJECT

    const Time m_start{std::chrono::seconds{1'767'225'600}};

    /// Simulates 60 s in which each of `count` servers scrapes three targets of 100 series every 2 s. The second server
    /// is down from `downFrom` to `downTo`, in seconds.
    ScrapeCostTracker simulateScrapes(int count, double downFrom = 0, double downTo = 0) const
    {
        ScrapeCostTracker scrapes;
        for (int tick = 0; tick < 600; ++tick) {
            const double atSeconds = tick * 0.1;
            for (int server = 0; server < count; ++server) {
                for (int target = 0; target < 3; ++target) {
                    const bool isDue = tick % 20 == (server * 7 + target * 5) % 20;
                    const bool isDown = server == 1 && atSeconds >= downFrom && atSeconds < downTo;
                    if (isDue && !isDown)
                        addScrape(scrapes, atSeconds, server, target);
                }
            }
        }
        return scrapes;
    }

    void addScrape(ScrapeCostTracker& scrapes, double atSeconds, int server, int target) const
    {
        scrapes.add({.id = 1,
            .at = m_start + Duration(std::int64_t(atSeconds * 1e9)),
            .node = "prometheus-" + std::to_string(server + 1),
            .kind = kind::scrapeOk,
            .fields = {{"job", std::string("lab")}, {"instance", "t" + std::to_string(target)},
                {"samples", std::int64_t{100}}, {"bytes", std::int64_t{10'000}}},
            .reason = {},
            .text = {}});
    }

private Q_SLOTS:
    void twoServersDoTwiceTheWork()
    {
        const auto cost = simulateScrapes(2).costAt(m_start + 60s, m_start);
        QCOMPARE(cost.servers, (QStringList{"prometheus-1", "prometheus-2"}));
        QCOMPARE(cost.targetCount, 3);
        QCOMPARE(cost.interval, 2.0);
        QCOMPARE(std::round(cost.single.samples), 150.0);
        QCOMPARE(std::round(cost.combined.samples), 300.0);
        QCOMPARE(cost.single.series, 300.0);
        QCOMPARE(cost.combined.series, 300.0);
        QCOMPARE(cost.single.gap, 0.0);
        QCOMPARE(cost.rates.size(), 2);
        QCOMPARE(cost.rates[0].size(), ScrapeCostTracker::barsMax);
        for (const auto& rates : cost.rates)
            for (const double rate : rates.mid(1))
                QVERIFY2(std::abs(rate - 150) < 1, qPrintable(QString::number(rate)));
        QVERIFY(cost.summary().startsWith(QStringLiteral("Twice the work, no additional series.")));
        QCOMPARE(cost.table().rows[0].cells, (QStringList{"samples per second", "150", "300"}));
        QCOMPARE(cost.table().rows[1].cells, (QStringList{"read from targets", "15 kB/s", "30 kB/s"}));
    }

    void outageOfOneServerLeavesNoGap()
    {
        const auto cost = simulateScrapes(2, 30, 40).costAt(m_start + 60s, m_start);
        QVERIFY2(cost.single.gap > 9 && cost.single.gap < 13, qPrintable(QString::number(cost.single.gap)));
        QCOMPARE(cost.combined.gap, 0.0);
        QCOMPARE(cost.outages.size(), 1);
        QCOMPARE(cost.outages[0].server, 1);
        const auto barAt = [&](double atSeconds) {
            return qsizetype((atSeconds - seconds(cost.from - m_start)) / seconds(cost.barDuration));
        };
        QCOMPARE(cost.rates[1][barAt(35)], 0.0);
        QVERIFY(cost.rates[0][barAt(35)] > 149);
        QVERIFY(cost.rates[1][barAt(45)] > 149);
        QVERIFY(cost.summary().endsWith(QStringLiteral("In return, the graph has no gap.")));
        // During the outage, the total still counts both servers.
        const auto duringOutage = simulateScrapes(2, 30, 40).costAt(m_start + 39s, m_start);
        QCOMPARE(std::round(duringOutage.combined.samples), 300.0);
        QVERIFY(duringOutage.single.gap > 8);
    }

    void estimatesCostOfSecondServer()
    {
        const auto cost = simulateScrapes(1).costAt(m_start + 60s, m_start);
        const auto table = cost.table();
        QCOMPARE(table.headers.last(), QStringLiteral("two (estimate)"));
        QCOMPARE(table.rows[0].cells, (QStringList{"samples per second", "150", "300"}));
        QCOMPARE(table.rows[2].cells, (QStringList{"different series", "300", "300"}));
        QVERIFY(cost.summary().startsWith(QStringLiteral("A second server would")));
    }

    void isEmptyWithTooFewScrapes()
    {
        QVERIFY(ScrapeCostTracker().costAt(m_start, m_start).isEmpty());
        ScrapeCostTracker once;
        addScrape(once, 1, 0, 0);
        QVERIFY(once.costAt(m_start + 2s, m_start).isEmpty());
        // Scrapes after the requested time are ignored.
        QVERIFY(simulateScrapes(2).costAt(m_start + 500ms, m_start).isEmpty());
    }

    void barDurationFollowsLongScrapeInterval()
    {
        ScrapeCostTracker scrapes;
        for (int i = 0; i < 10; ++i)
            for (int server = 0; server < 2; ++server)
                addScrape(scrapes, 30 * i + server * 11, server, 0);
        const auto cost = scrapes.costAt(m_start + 300s, m_start);
        QCOMPARE(cost.interval, 30.0);
        QCOMPARE(cost.barDuration, Duration(30s));
        QVERIFY(!cost.rates[0].isEmpty());
    }

    void handlesLargestCluster()
    {
        ScrapeCostTracker scrapes;
        for (int i = 0; i < 3 * 4000; ++i)
            addScrape(scrapes, i * 15.0 / 4000, i % 8, i / 8 % 500);
        const auto cost = scrapes.costAt(m_start + 45s, m_start);
        QCOMPARE(cost.targetCount, 500);
        QCOMPARE(cost.interval, 15);
    }

    void limitsNumberOfBars()
    {
        ScrapeCostTracker scrapes;
        for (std::size_t i = 0; i < ScrapeCostTracker::capacityMin + 1000; ++i)
            addScrape(scrapes, 2 * double(i), 0, 0);
        const auto cost = scrapes.costAt(
            m_start + Duration(std::int64_t(2e9 * double(ScrapeCostTracker::capacityMin + 1000))), m_start);
        QCOMPARE(cost.rates[0].size(), ScrapeCostTracker::barsMax);
    }
};

HALAB_TEST(ScrapeCostTest, "scrape_cost")
#include "scrape_cost_test.moc"
