// Checks the verdict of the side panel against ordinary runs of the drawn cluster. HALAB_SEEDS=50 draws 50 clusters,
// from HALAB_SEED on.

#include "base/text.h"
#include "cluster/nodes/kinds.h"
#include "drill/weak_spots.h"
#include "support/opened_cluster.h"
#include "support/random_design_edits.h"
#include "support/registry.h"
#include "support/sweep.h"
#include "verdict/judge.h"

#include <QTest>

using namespace halab;
using namespace halab::lab;
using namespace std::chrono_literals;

class WeakSpotsTest : public QObject {
    Q_OBJECT

    /// Opens a pair on two machines, and applies `edits`, each of the form "link FROM TO LAYER".
    static std::unique_ptr<test::OpenedCluster> drawPair(const QStringList& edits)
    {
        auto out = std::make_unique<test::OpenedCluster>(convert::buildCluster({.machines = 2}));
        for (const QString& edit : edits) {
            const auto word = [words = edit.split(u' ')](int i) { return words.value(i).toStdString(); };
            const auto result = out->session().redesign(
                {.verb = word(0), .name = word(1), .to = word(2), .layer = word(3)}, Actor::Student);
            if (!result)
                qFatal("%s: %s", qPrintable(edit), result.error().toString().c_str());
        }
        return out;
    }

    static drill::DrillReport searchWeakSpots(Session& session)
    {
        verdict::DeploymentDrill runner(
            verdict::loadLabDrillInput(session.asLabFiles()).value(), optionsFor(verdict::JudgeDepth::EachFailure));
        runner.finish();
        return runner.result().report;
    }

    static bool isGreen(const drill::DrillReport& report)
    {
        return report.isComplete && report.outcome == drill::DrillReport::Outcome::NothingFound &&
            drill::findWeakSpots(report).empty();
    }

    /// Returns the faults for all servers, balancers, machines and zones of `design`.
    static std::vector<LabCommand> listFaults(const Exercise& design)
    {
        std::vector<LabCommand> out;
        for (const NodeSpec& node : design.nodes)
            if (node.kind == NodeKind::Prometheus || node.kind == NodeKind::Alertmanager ||
                node.kind == NodeKind::Balancer)
                out.push_back({.fault = "kill", .node = node.name, .otherNode = {}});
        for (const MachineSpec& machine : design.site.machines)
            out.push_back({.fault = "machine.off", .node = {}, .otherNode = {}, .machineOrZone = machine.name});
        for (const std::string& zone : design.site.zones)
            if (design.site.zones.size() > 1)
                out.push_back({.fault = "zone.off", .node = {}, .otherNode = {}, .machineOrZone = zone});
        return out;
    }

private Q_SLOTS:
    void findsBalancerInFrontOfAllAlertmanagers()
    {
        // Both Prometheus servers use one file, so they get the same links.
        const auto cluster = drawPair({"add-node balancer", "link balancer alertmanager-1 alert",
            "link balancer alertmanager-2 alert", "link prometheus-1 balancer alert",
            "unlink prometheus-1 alertmanager-1 alert", "unlink prometheus-1 alertmanager-2 alert"});
        const auto report = searchWeakSpots(cluster->session());
        const auto spots = drill::findWeakSpots(report);
        QVERIFY2(!spots.empty() && spots.front().harm == drill::WeakSpot::Harm::LosesAlerts, report.headline.c_str());
        QCOMPARE(std::ranges::count(spots.front().places, "balancer", &drill::WeakSpot::Place::name), 1);
    }

    void namesPartsThatItDoesNotTry()
    {
        const auto report = searchWeakSpots(drawPair({"add-node store", "unlink prometheus-1 app scrape"})->session());
        const std::string caveats = joined(describeCaveats(report), " ");
        QVERIFY2(QString::fromStdString(caveats).contains(QRegularExpression("Not tried: the failure of [^.]*store")) &&
                caveats.contains("No Prometheus scrapes"),
            caveats.c_str());
    }

    void greenClusterSurvivesEachFault_data()
    {
        QTest::addColumn<int>("seed");
        const int first = std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"));
        for (int i = 0; i < qEnvironmentVariable("HALAB_SEEDS", test::isWholeSweep() ? "3" : "1").toInt(); ++i)
            QTest::addRow("seed %d", first + i) << first + i;
    }
    void greenClusterSurvivesEachFault()
    {
        QFETCH(const int, seed);
        std::mt19937 random(static_cast<unsigned>(seed));
        const int zones = 1 + int(random() % 2);
        test::OpenedCluster drawn(convert::buildCluster({.machines = 2 + int(random() % 2), .zones = zones}));
        Session& session = drawn.session();
        for (auto count = 1 + random() % 5; count > 0; --count)
            (void)session.redesign(
                test::randomDesignEdit(session.exercise(), random), Actor::Student); // may be refused
        ++m_drawnCount;
        if (!isGreen(searchWeakSpots(session)))
            return;
        for (const LabCommand& fault : listFaults(session.exercise())) {
            test::OpenedCluster cluster(convert::ClusterFiles{.files = session.asLabFiles(), .notes = {}});
            cluster.runFor(60s);
            QVERIFY(cluster.session().perform(fault, Actor::Student));
            for (const NodeSpec& node : session.exercise().nodes)
                if (node.kind == NodeKind::Target) // may be down with its machine
                    (void)cluster.session().perform(
                        {.fault = "stop", .node = node.name, .otherNode = {}}, Actor::Student);
            const int before = cluster.count(kind::notificationSent);
            for (auto left = 300s; left > 0s && cluster.count(kind::notificationSent) == before; left -= 10s)
                cluster.runFor(10s);
            QVERIFY2(cluster.count(kind::notificationSent) > before,
                (fault.fault + " " + fault.node + fault.machineOrZone + "\n" + cluster.labYaml()).c_str());
            ++m_survivedFaultCount;
        }
    }

    void cleanupTestCase() const
    {
        QVERIFY2(m_drawnCount == 0 || m_survivedFaultCount > 0, "no random cluster was green: raise HALAB_SEEDS");
    }

private:
    int m_drawnCount = 0, m_survivedFaultCount = 0;
};

HALAB_TEST(WeakSpotsTest, "weak_spots")
#include "weak_spots_test.moc"
