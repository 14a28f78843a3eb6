// Tests that a drill which ends clean runs early, and simulates only one of several alike failures, finds the same as
// an exhaustive one.

#include "drill/symmetry.h"
#include "support/random_designs.h"
#include "support/registry.h"
#include "support/sweep.h"
#include "verdict/judge.h"
#include "verdict/planted_flaws.h"

#include <QTest>

using namespace halab;
using namespace halab::test;

namespace drill_shortcuts_test {

constexpr unsigned seedWithThreeAlertmanagers = 2;

drill::DrillCluster clusterOf(const std::map<std::string, std::string>& files)
{
    return verdict::loadLabDrillInput(files).value().cluster;
}

drill::DrillReport runDrill(const drill::DrillCluster& cluster, bool isExhaustive)
{
    drill::Drill drill(cluster, {.isExhaustive = isExhaustive, .cores = 1});
    drill.finish();
    return drill.report();
}

QStringList describeResults(const drill::DrillReport& report)
{
    QStringList out{QString::fromStdString(report.headline)};
    for (const drill::VerdictRow& row : listVerdictRows(report))
        out << QString::fromStdString(describeRow(row));
    for (const drill::DrillFinding& finding : report.findings)
        out << QString::fromStdString(finding.id + ": " + finding.headline);
    for (const drill::DrillRow& row : report.rows)
        out << QString::fromStdString(row.title + ": " +
            joined(row.cells, " ", [](const drill::DrillCell& cell) { return std::to_string(int(cell.verdict)); }));
    return out;
}

/// Returns the simulated time of the first run of each failure.
Duration sumOfFirstRuns(const drill::DrillReport& report)
{
    Duration out{};
    for (const drill::DrillRow& row : report.rows)
        out += row.firstRun.end - row.firstRun.failureStart;
    return out;
}

} // namespace drill_shortcuts_test

class DrillShortcutsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void findsWhatTheExhaustiveDrillFinds_data()
    {
        QTest::addColumn<unsigned>("seed");
        for (unsigned seed = 0; seed < seededDesignCount; ++seed)
            if (isWholeSweep() || seed == drill_shortcuts_test::seedWithThreeAlertmanagers)
                QTest::addRow("%u", seed) << seed;
    }
    static void findsWhatTheExhaustiveDrillFinds()
    {
        using namespace drill_shortcuts_test;
        QFETCH(const unsigned, seed);
        const RandomDesign built = makeSeededDesign(seed);
        const auto cluster = clusterOf(generateDesignFiles(built.design(), lab::TimingPreset({})));
        const auto shortened = runDrill(cluster, false), exhaustive = runDrill(cluster, true);
        QCOMPARE(describeResults(shortened), describeResults(exhaustive));
        if (seed == seedWithThreeAlertmanagers)
            QVERIFY(shortened.runs < exhaustive.runs);
        if (seed < soundDesignCount)
            QVERIFY(sumOfFirstRuns(shortened) < sumOfFirstRuns(exhaustive));
    }

    static void findsPlantedFlawsAsTheExhaustiveDrillDoes_data()
    {
        QTest::addColumn<int>("index");
        const int count = int(ferry::mutations().size());
        for (int index = isWholeSweep() ? 0 : count - 1; index < count; ++index)
            QTest::addRow("%d", index) << index;
    }
    static void findsPlantedFlawsAsTheExhaustiveDrillDoes()
    {
        using namespace drill_shortcuts_test;
        QFETCH(const int, index);
        std::mt19937 random(static_cast<unsigned>(index));
        const auto [platform, before, after] = ferry::instantiate(ferry::mutations().at(std::size_t(index)), random);
        const auto files = ferry::changed(ferry::filesOf(platform), before, after);
        const auto cluster = verdict::makeDrillInput(deploy::readDeployment(files)).value().cluster;
        QCOMPARE(describeResults(runDrill(cluster, false)), describeResults(runDrill(cluster, true)));
    }

    static void onlyEqualServersAreInterchangeable_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::addColumn<QString>("replacement");
        const auto row = [](const char* name, const char* file, const char* before, const char* after,
                             const char* replacement) {
            QTest::newRow(name) << file << before << after << replacement;
        };
        row("equal", "lab.yaml", "kind: alertmanager", "kind: alertmanager", "alertmanager-1");
        row("another flag", "lab.yaml", "    alertmanager-3:\n",
            "    alertmanager-3:\n      args: {data.retention: 1h}\n", "alertmanager-3");
        row("gets no alerts", "conf/prometheus.yml", "      - alertmanager-3:9093\n", "", "alertmanager-3");
        row("a rule names it", "conf/rules.yml", "expr: up == 0", R"(expr: up{instance!="alertmanager-3:9093"} == 0)",
            "alertmanager-3");
    }
    static void onlyEqualServersAreInterchangeable()
    {
        QFETCH(const QString, file);
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        auto files = convert::buildCluster({.alertmanagers = 3, .machines = 3}).files;
        std::string& text = files.at(file.toStdString());
        QVERIFY2(text.contains(before.toStdString()), text.c_str());
        text.replace(text.find(before.toStdString()), std::size_t(before.size()), after.toStdString());
        const auto scenario = drill::buildScenario(drill_shortcuts_test::clusterOf(files), 1).value();
        QTEST(QString::fromStdString(scenario.interchangeableNodes.at("alertmanager-3")), "replacement");
    }

    static void firstAlertmanagerStandsForNoOther()
    {
        const auto cluster =
            drill_shortcuts_test::clusterOf(convert::buildCluster({.alertmanagers = 3, .machines = 3}).files);
        const auto scenario = drill::buildScenario(cluster, 1).value();
        drill::RunResult baseline;
        const auto keyOfKill = [&](const char* node) { return symmetryKeyOf(scenario, baseline, {.names = {node}}); };
        QCOMPARE(keyOfKill("alertmanager-2"), keyOfKill("alertmanager-3"));
        QVERIFY(keyOfKill("alertmanager-1") != keyOfKill("alertmanager-2"));
        QCOMPARE(keyOfKill("prometheus-1"), keyOfKill("prometheus-2"));
        baseline.testFiringTimes[0] = {{"prometheus-1", std::chrono::minutes{1}}, {"prometheus-2", Duration{}}};
        QVERIFY(keyOfKill("prometheus-1") != keyOfKill("prometheus-2"));
    }
};

HALAB_TEST(DrillShortcutsTest, "drill_shortcuts")
#include "drill_shortcuts_test.moc"
