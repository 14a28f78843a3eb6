// Tests which targets a drill uses. Its test alerts must reach the receivers of the design's table, and leaving out
// idle targets must change no finding.

#include "convert/design_routing.h"
#include "drill/run_simulator.h"
#include "drill/servers.h"
#include "support/random_designs.h"
#include "support/registry.h"
#include "support/sweep.h"
#include "verdict/judge.h"

#include <QTest>

using namespace halab;
using namespace halab::test;

namespace drill_targets_test {

using ReceiversByRule = std::map<std::string, std::set<std::string>>;

void addToDesign(lab::ClusterDesign& design, lab::PartKind kind, lab::FormValues values)
{
    if (const auto result = applyDesignEdit(design, addPart(kind, std::move(values))); !result)
        qFatal("%s", result.error().toString().c_str());
}

verdict::DrillInput inputOf(const lab::ClusterDesign& design)
{
    return verdict::loadLabDrillInput(generateDesignFiles(design, lab::TimingPreset({}))).value();
}

verdict::DeploymentDrillResult runDrill(const lab::ClusterDesign& design, drill::DrillOptions options)
{
    options.cores = 1;
    verdict::DeploymentDrill drill(inputOf(design), std::move(options));
    drill.finish();
    return drill.result();
}

std::string describeFindings(const verdict::DeploymentDrillResult& result)
{
    return joined(makeVerdict(result).rows, "; ", drill::describeRow) + "\n" +
        joined(result.report.findings, " ", [](const drill::DrillFinding& finding) { return finding.id; });
}

/// Returns the number of targets that the first Prometheus scrapes in the runs of a drill.
std::size_t countSimulatedTargets(const lab::ClusterDesign& design)
{
    const auto scenario = drill::buildScenario(inputOf(design).cluster, 1).value();
    return drill::inspectServers(scenario.cluster, 1).value().prometheus.front().targets.size();
}

void addFleet(lab::ClusterDesign& design, int count)
{
    addToDesign(
        design, lab::PartKind::Targets, {{"name", "fleet"}, {"addresses", numberedAddresses("fleet", count, "9100")}});
}

/// Runs the design with its own rules. Each mock of a node exporter reports a host in trouble, and is later killed.
ReceiversByRule fireRulesFromMocks(const lab::ClusterDesign& design)
{
    using std::chrono::minutes;
    drill::Scenario scenario{.cluster = inputOf(design).ownCluster()};
    drill::DrillRun run{.failures = {}, .failureStart = minutes{20}, .failureEnd = minutes{25}, .end = minutes{25}};
    for (lab::NodeSpec& node : scenario.cluster.nodes) {
        if (node.kind != lab::NodeKind::Target)
            continue;
        run.failures.push_back({.names = {node.name}});
        // The mock appends the value 1 to the flag, so the flag ends with a series that may have it.
        if (std::ranges::any_of(node.names, [](const std::string& name) { return name.contains(":9100"); }))
            node.arguments.emplace_back("--series=node_load5 9\nnode_filesystem_avail_bytes -1\n"
                                        "node_memory_MemAvailable_bytes 0\nnode_memory_MemTotal_bytes 1\n"
                                        "node_filesystem_size_bytes");
    }
    drill::RunSimulator simulator(scenario);
    simulator.runUntil(run, run.end);
    ReceiversByRule out;
    for (const drill::DrillNotification& sent : simulator.result().notifications)
        for (const std::string& rule : sent.receiverNode.empty() ? std::vector<std::string>() : sent.firingNames)
            out[rule].insert(sent.receiver);
    return out;
}

} // namespace drill_targets_test

class DrillTargetsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void receiversAreThoseOfTheTable_data()
    {
        QTest::addColumn<unsigned>("seed");
        for (unsigned seed = 0; seed < (isWholeSweep() ? 100 : 8); ++seed)
            QTest::addRow("seed %u", seed) << seed;
    }
    /// Only the port tells which job has the metric of the added rule, and only that job's label selects its receiver.
    static void receiversAreThoseOfTheTable()
    {
        using namespace drill_targets_test;
        QFETCH(const unsigned, seed);
        const RandomDesign built(seed);
        lab::ClusterDesign design = built.design();
        addToDesign(design, lab::PartKind::Targets,
            {{"name", "ledger"}, {"addresses", "ledger.example.org:9187"}, {"labels", R"(desk="books")"}});
        addToDesign(design, lab::PartKind::Rule, {{"name", "LedgerDown"}, {"expression", "pg_up == 0"}});
        addToDesign(design, lab::PartKind::Receiver,
            {{"name", "books"}, {"service", "pagerduty"}, {"routing", "as-well"}, {"matchers", R"(desk="books")"}});
        ReceiversByRule drilled;
        for (const drill::DeliveryRow& row : runDrill(design, {.simultaneousFailures = 0}).report.deliveries)
            for (const std::string& rule : row.rules)
                for (const drill::DeliveryOutcome& outcome : row.outcomes)
                    if (outcome.state == drill::DeliveryOutcome::State::Arrives)
                        drilled[rule].insert(outcome.receiver);
        const exports::AlertRouting table = convert::evaluateRouting(design);
        QVERIFY(table.findRule("LedgerDown") != nullptr);
        for (const exports::RoutedRule& rule : table.rules) {
            if (rule.isAdded || rule.name == "Watchdog") // The export gives these further receivers.
                continue;
            std::set<std::string> expected;
            for (const exports::RoutedAlert& alert : rule.alerts)
                expected.merge(table.receiversOf(alert));
            QVERIFY2(drilled[rule.name] == expected,
                (rule.name + ": " + joined(drilled[rule.name]) + ", table: " + joined(expected) + "\n" + built.log())
                    .c_str());
        }
    }

    static void realAlertsRingTheReceiversOfTheTable_data() { receiversAreThoseOfTheTable_data(); }
    static void realAlertsRingTheReceiversOfTheTable()
    {
        using namespace drill_targets_test;
        QFETCH(const unsigned, seed);
        const RandomDesign built(seed);
        ReceiversByRule rung = fireRulesFromMocks(built.design());
        const exports::AlertRouting table = convert::evaluateRouting(built.design());
        QVERIFY(!rung["InstanceDown"].empty());
        for (const exports::RoutedRule& rule : table.rules) {
            std::set<std::string> expected;
            for (const exports::RoutedAlert& alert : rule.alerts)
                if (table.jobOf(alert) != "prometheus") // The servers stay up.
                    expected.merge(table.receiversOf(alert));
            QVERIFY2(rule.isAdded || rung[rule.name] == expected,
                (rule.name + ": " + joined(rung[rule.name]) + ", table: " + joined(expected) + "\n" + built.log())
                    .c_str());
        }
    }

    static void followsEachOperandOfOr()
    {
        using namespace drill_targets_test;
        lab::ClusterDesign design = RandomDesign(0).design();
        addToDesign(design, lab::PartKind::Targets,
            {{"name", "ledger"}, {"addresses", "ledger.example.org:9187"}, {"labels", R"(desk="books")"}});
        addToDesign(design, lab::PartKind::Rule, {{"name", "Busy"}, {"expression", "node_load1 > 9 or pg_up == 0"}});
        addToDesign(design, lab::PartKind::Receiver,
            {{"name", "books"}, {"service", "pagerduty"}, {"routing", "as-well"}, {"matchers", R"(desk="books")"}});
        const auto deliveries = runDrill(design, {.simultaneousFailures = 0}).report.deliveries;
        QVERIFY(std::ranges::any_of(deliveries, [](const drill::DeliveryRow& row) {
            return std::ranges::contains(row.rules, "Busy") &&
                std::ranges::contains(row.outcomes, "books", &drill::DeliveryOutcome::receiver);
        }));
    }

    static void heartbeatKeepsItsTargets()
    {
        using namespace drill_targets_test;
        constexpr int hostCount = 15;
        lab::ClusterDesign design = RandomDesign(0).design();
        addFleet(design, hostCount);
        addToDesign(design, lab::PartKind::Rule, {{"name", "Alive"}, {"expression", R"(up{job="fleet"} == 1)"}});
        QVERIFY(countSimulatedTargets(design) > hostCount);
    }

    static void idleTargetsChangeNoFinding_data()
    {
        QTest::addColumn<std::size_t>("flawIndex");
        for (std::size_t i = 0; i < (isWholeSweep() ? designFlawNames.size() : 1); ++i)
            QTest::newRow(designFlawNames.at(i)) << i;
    }
    /// A rule that counts the targets keeps them all in the simulation, so that design is the oracle.
    static void idleTargetsChangeNoFinding()
    {
        using namespace drill_targets_test;
        constexpr int hostCount = 15;
        QFETCH(const std::size_t, flawIndex);
        RandomDesign built(static_cast<unsigned>(flawIndex));
        built.plant(DesignFlaw(flawIndex));
        lab::ClusterDesign shortened = built.design();
        addFleet(shortened, hostCount);
        lab::ClusterDesign full = shortened;
        addToDesign(shortened, lab::PartKind::Rule, {{"name", "Odd"}, {"expression", R"(up{job="fleet"} > 99)"}});
        addToDesign(full, lab::PartKind::Rule,
            {{"name", "Odd"}, {"expression", R"(count by (job, instance) (up{job="fleet"}) > 99)"}});
        QVERIFY(countSimulatedTargets(full) > hostCount);
        QVERIFY(countSimulatedTargets(shortened) < hostCount);
        const auto options = optionsFor(verdict::JudgeDepth::EachPart);
        QCOMPARE(describeFindings(runDrill(shortened, options)), describeFindings(runDrill(full, options)));
    }
};

HALAB_TEST(DrillTargetsTest, "drill_targets")
#include "drill_targets_test.moc"
