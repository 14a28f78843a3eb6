// Tests that `halab check` does not advise what `halab pair` or an export has left out on purpose. After either, a rule
// may report only what it reported before, or what the user was told is still to do.

#include "lint/linter.h"
#include "lint/rule_table.h"
#include "pairing/pair_inputs.h"
#include "support/examples.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

namespace check_agrees_test {

struct SingleInput {
    const char *name, *input;
    Replacements replacements = {};
    bool hasMachines = false;
};

const std::vector<SingleInput> singleInputs{
    {"compose", "compose"},
    {"compose on two machines", "compose", {}, true},
    {"relabelled alerts", "compose",
        {{"alerting:\n", "alerting:\n  alert_relabel_configs: [{target_label: site, replacement: harbour}]\n"}}, true},
    {"short group_interval", "compose", {{"group_interval: 20s", "group_interval: 10s"}}},
    {"debian", "debian", {}, true},
    {"units", "units", {}, true},
    {"deployments", "deployments"},
    {"statefulsets", "statefulsets"},
    {"operator", "operator"},
    {"chart", "chart"},
};

/// Returns the findings in `after` whose rule reports nothing in `before`.
std::vector<lint::CheckFinding> findNewAdvice(
    const deploy::DeploymentInput& before, const deploy::DeploymentInput& after)
{
    const auto known = lint::checkDeployment(before);
    auto out = lint::checkDeployment(after);
    std::erase_if(out, [&](const lint::CheckFinding& finding) {
        return std::ranges::contains(known, finding.rule, &lint::CheckFinding::rule);
    });
    return out;
}

/// Returns true if the summary of the pair lists the same weakness as still single.
bool isListedAsSingle(const lint::CheckFinding& finding, const pairing::PairResult& pair)
{
    static const std::map<std::string_view, std::string> phrases{{lint::replicasOnOneMachine.id, "machine"},
        {lint::replicasOnSameNode.id, "share a node"}, {lint::queriesAlternateBetweenReplicas.id, "Grafana"}};
    return phrases.contains(finding.rule) && joined(pair.stillSingle).contains(phrases.at(finding.rule));
}

/// Returns true if the finding follows from the chosen target, or if the export asks the user for the same change.
bool isAnnounced(const lint::CheckFinding& finding, const exports::ExportResult& exported, std::string_view target)
{
    const auto isAtValue = [&](const exports::MissingValue& value) {
        return std::ranges::any_of(value.places, [&](const exports::ExportedLine& place) {
            return place.file == finding.location.file && place.line == finding.location.line;
        });
    };
    return std::ranges::any_of(exported.missingValues, isAtValue) ||
        (finding.rule == lint::replicasOnOneMachine.id && (target == "docker" || target == "compose")) ||
        (finding.rule == lint::routeUnreached.id && exported.alertVerdicts.losesChartAlerts);
}

} // namespace check_agrees_test

class CheckAgreesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void pairGetsNoNewAdvice_data()
    {
        QTest::addColumn<std::size_t>("index");
        for (std::size_t i = 0; i < check_agrees_test::singleInputs.size(); ++i)
            QTest::newRow(check_agrees_test::singleInputs[i].name) << i;
    }
    static void pairGetsNoNewAdvice()
    {
        QFETCH(const std::size_t, index);
        const check_agrees_test::SingleInput& row = check_agrees_test::singleInputs.at(index);
        const auto files = readPairInput(row.input, row.replacements);
        const auto single = deploy::readDeployment(files);
        const auto pair =
            pairing::planPair(single, {.machines = row.hasMachines ? twoMachines : std::vector<std::string>()});
        QCOMPARE(pair.problem, "");
        for (const lint::CheckFinding& finding :
            check_agrees_test::findNewAdvice(single, deploy::readDeployment(withChanges(files, pair.files))))
            QVERIFY2(check_agrees_test::isListedAsSingle(finding, pair),
                (finding.rule + ": " + finding.message + "\n" + joined(pair.stillSingle, "\n")).c_str());
    }

    static void exportGetsNoNewAdvice_data()
    {
        QTest::addColumn<QString>("input");
        QTest::addColumn<bool>("isSingle");
        for (const char* name : {"compose", "debian", "statefulsets", "operator", "chart"})
            QTest::addRow("single %s", name) << name << true;
        for (const char* name : {"compose", "debian", "kubernetes", "operator", "helm"})
            QTest::addRow("pair %s", name) << name << false;
    }
    static void exportGetsNoNewAdvice()
    {
        QFETCH(const QString, input);
        QFETCH(const bool, isSingle);
        const auto source = deploy::readDeployment(
            isSingle ? readPairInput(input.toStdString()) : examples::filesForTarget(input.toStdString()));
        exports::ExportOptions options;
        options.heartbeatUrl = "https://beat.example.org/";
        for (const exports::ExportTarget& target : exports::exportTargets()) {
            const auto exported = exports::exportDeployment(source.deployment, target, options).value();
            for (const lint::CheckFinding& finding : check_agrees_test::findNewAdvice(source, readExportBack(exported)))
                QVERIFY2(check_agrees_test::isAnnounced(finding, exported, target.name),
                    (std::string(target.name) + ": " + finding.rule + ": " + finding.message).c_str());
        }
    }
};

HALAB_TEST(CheckAgreesTest, "check_agrees")
#include "check_agrees_test.moc"
