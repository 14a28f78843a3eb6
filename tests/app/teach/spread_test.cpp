// Tests the figure that shows how a silence or notification log entry propagated through the cluster: the steps and
// summaries derived from trace events.

#include "app/sample_snapshot.h"
#include "gui/inspector/figures/spread_figure.h"
#include "host/vocabulary.h"
#include "support/registry.h"
#include "tracking/gossip_history.h"

#include <QTest>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;

class SpreadTest : public QObject {
    Q_OBJECT

    /// A cluster of three Alertmanagers with a synthetic trace. Event times are relative to `start`.
    struct ClusterFixture {
        tracking::GossipHistory history;
        lab::Snapshot lab;
        GossipSettingsByNode gossip;
        SpreadEstimateCache theories;
        Time start{std::chrono::seconds{1'767'225'600}};
        EventId lastEventId = 0;

        ClusterFixture()
        {
            lab.startedAt = start;
            lab.now = start + 1min;
            for (const char* name : {"am-1", "am-2", "am-3"}) {
                auto node = test::sampleNode(name, lab::NodeKind::Alertmanager, lab::NodeState::Running, "ready");
                node.stateSince = start;
                lab.nodes.push_back(node);
                for (const char* other : {"am-1", "am-2", "am-3"})
                    if (std::string_view(name) != other)
                        lab.links.push_back({.from = name, .to = other, .layer = lab::LinkLayer::Gossip});
                gossip[name] = {.interval = 200ms, .fanOut = 3};
            }
        }

        void addEvent(std::chrono::milliseconds at, const char* node, const char* kind, Fields fields = {})
        {
            history.add({.id = ++lastEventId,
                .at = start + at,
                .node = node,
                .kind = kind,
                .fields = std::move(fields),
                .reason = {},
                .text = {}});
        }
        void addSilenceEvent(std::chrono::milliseconds at, const char* node, const char* kind, const char* id = "s1")
        {
            addEvent(at, node, kind,
                {{"id", std::string(id)}, {"matchers", std::string("{alertname=\"AppDown\"}")},
                    {"by", std::string("api")}});
        }
        std::vector<GossipSpread> spreads() const { return history.spreads(Time::max()); }
        // Returns the figure of the latest update, as of `moment` if given.
        SpreadFigure figure(std::optional<std::chrono::milliseconds> moment = {})
        {
            return buildSpreadFigure(
                spreads().front(), lab, moment ? std::optional(start + *moment) : std::nullopt, gossip, theories);
        }
    };

private Q_SLOTS:
    void listsPropagationStepsOfSilence()
    {
        ClusterFixture fixture;
        fixture.addSilenceEvent(1000ms, "am-2", kind::silenceCreated);
        fixture.addSilenceEvent(1021ms, "am-1", kind::silenceMerged);
        fixture.addSilenceEvent(1150ms, "am-3", kind::silenceMerged);
        fixture.addSilenceEvent(1151ms, "am-3", kind::silenceMerged); // a gossip retransmission
        const auto figure = fixture.figure();
        QCOMPARE(figure.memberCount, 3);
        QCOMPARE(figure.steps.size(), 3);
        QCOMPARE(figure.steps[1].nodes, QStringList{QStringLiteral("am-1")});
        QCOMPARE(figure.steps[1].reachedCount, 2);
        QCOMPARE(figure.steps[2].event, EventId{3});
        QVERIFY2(figure.summary.startsWith(QStringLiteral("All 3 had it after 150 ms (expected: ")),
            qPrintable(figure.summary));
        QCOMPARE(figure.settingsText, QStringLiteral("Each one sends it to up to 2 others every 200 ms."));
        const auto table = figure.table();
        QCOMPARE(table.rows[0].cells, (QStringList{"1", "created", "am-2"}));
        QCOMPARE(table.rows[2].cells, (QStringList{"3", "150 ms", "am-3"}));
    }

    void mergesNearSimultaneousArrivalsIntoOneStep()
    {
        ClusterFixture fixture;
        fixture.addSilenceEvent(1000ms, "am-2", kind::silenceCreated);
        fixture.addSilenceEvent(1021ms, "am-1", kind::silenceMerged);
        fixture.addSilenceEvent(1022ms, "am-3", kind::silenceMerged);
        const auto figure = fixture.figure();
        QCOMPARE(figure.steps.size(), 2);
        QCOMPARE(figure.steps[1].reachedCount, 3);
        QCOMPARE(figure.steps[1].nodes.size(), 2);
    }

    void reportsPartitionedMember()
    {
        ClusterFixture fixture;
        for (auto& link : fixture.lab.links)
            link.cut = link.to == "am-3" || link.from == "am-3";
        fixture.addSilenceEvent(1000ms, "am-2", kind::silenceCreated);
        fixture.addSilenceEvent(1021ms, "am-1", kind::silenceMerged);
        QCOMPARE(fixture.figure().summary, QStringLiteral("2 of 3 have it. am-3 is disconnected."));
        QCOMPARE(fixture.figure().memberCount, 3);
        // The partition heals and the next push/pull delivers the silence, far beyond the chart's time range.
        fixture.addSilenceEvent(31'000ms, "am-3", kind::silenceMerged);
        const auto late = fixture.figure();
        QVERIFY2(late.summary.startsWith(QStringLiteral("All 3 had it after 30 s")), qPrintable(late.summary));
        QVERIFY2(late.end < 1, "what came late must not press the rest together");
    }

    void excludesStoppedMember()
    {
        ClusterFixture fixture;
        fixture.lab.nodes[2].state = lab::NodeState::Stopped;
        fixture.addSilenceEvent(1000ms, "am-2", kind::silenceCreated);
        fixture.addSilenceEvent(1021ms, "am-1", kind::silenceMerged);
        QVERIFY2(fixture.figure().summary.startsWith(QStringLiteral("Both had it after 21 ms")),
            qPrintable(fixture.figure().summary));
        // The member restarts and receives the silence in a full state sync. That delivery does not count as gossip
        // propagation.
        fixture.lab.nodes[2].state = lab::NodeState::Running;
        fixture.lab.nodes[2].stateSince = fixture.start + 9s;
        fixture.addEvent(8000ms, "am-3", kind::nodeStarted);
        fixture.addSilenceEvent(9000ms, "am-3", kind::silenceMerged);
        const auto figure = fixture.figure();
        QVERIFY2(figure.summary.startsWith(QStringLiteral("Both had it after 21 ms")), qPrintable(figure.summary));
        QVERIFY2(figure.summary.endsWith(QStringLiteral("am-3 joined later and received it then.")),
            qPrintable(figure.summary));
        QCOMPARE(figure.estimate.latest.size(), std::size_t{2});
    }

    void showsPropagationAtPastTime()
    {
        ClusterFixture fixture;
        fixture.addSilenceEvent(1000ms, "am-2", kind::silenceCreated);
        fixture.addSilenceEvent(1021ms, "am-1", kind::silenceMerged);
        fixture.addSilenceEvent(1150ms, "am-3", kind::silenceMerged);
        const auto figure = fixture.figure(1100ms);
        QCOMPARE(figure.summary, QStringLiteral("At that time, 2 of 3 had it."));
        QVERIFY(!figure.steps[1].isInFuture && figure.steps[2].isInFuture);
        QVERIFY(figure.table().rows[2].isDimmed);
    }

    void tracksEachSilenceUpdateSeparately()
    {
        ClusterFixture fixture;
        fixture.addSilenceEvent(1000ms, "am-2", kind::silenceCreated);
        fixture.addSilenceEvent(1021ms, "am-1", kind::silenceMerged);
        fixture.addSilenceEvent(5000ms, "am-1", kind::silenceExpired);
        fixture.addSilenceEvent(5100ms, "am-2", kind::silenceMerged);
        QCOMPARE(fixture.spreads().size(), std::size_t{2});
        QCOMPARE(fixture.spreads()[1].receipts.size(), std::size_t{2});
        QCOMPARE(fixture.spreads()[0].updateKind, GossipSpread::UpdateKind::ExpiredSilence);
        QCOMPARE(fixture.spreads()[0].receipts.back().node, std::string("am-2"));
    }

    void tracksNotificationLogEntry()
    {
        ClusterFixture fixture;
        const Fields entry{{"group", std::string("{}:{alertname=\"AppDown\"}")}, {"receiver", std::string("webhook")},
            {"integration", std::string("webhook[0]")}};
        fixture.addEvent(1000ms, "am-1", kind::nflogLogged, entry);
        fixture.addEvent(1100ms, "am-2", kind::nflogMerged, entry);
        const auto spread = fixture.spreads().front();
        QVERIFY(!spread.isSilence());
        QCOMPARE(spread.description, std::string("{alertname=\"AppDown\"} → webhook"));
        QCOMPARE(spread.receipts.size(), std::size_t{2});
    }

    void evictsOldestPropagations()
    {
        ClusterFixture fixture;
        for (std::size_t i = 0; i < tracking::GossipHistory::changesMax + 5; ++i)
            fixture.addSilenceEvent(
                std::chrono::milliseconds(i), "am-1", kind::silenceCreated, std::to_string(i).c_str());
        QCOMPARE(fixture.spreads().size(), tracking::GossipHistory::changesMax);
        QCOMPARE(fixture.spreads().back().id(), std::uint64_t{6});
    }

    void escapesCsvCells()
    {
        const FigureTable table{
            .headers = {"who", "what"}, .rows = {{.cells = {"a, b", "say \"no\""}}, {.cells = {"=1+1", "-2.5"}}}};
        QCOMPARE(table.toCsv(), QStringLiteral("who,what\r\n\"a, b\",\"say \"\"no\"\"\"\r\n'=1+1,-2.5\r\n"));
    }
};

HALAB_TEST(SpreadTest, "spread")
#include "spread_test.moc"
