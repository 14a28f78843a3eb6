// Tests that the names of servers, jobs, receivers and alerts change no verdict of an export, even if the export uses
// the same names for its own parts. HALAB_SEED chooses the names, and HALAB_CASES how many sets each target gets.

#include "export/filled_secrets.h"
#include "support/registry.h"
#include "support/sweep.h"
#include "verdict/export_trial.h"

#include <random>

using namespace halab;
using namespace halab::test;

class RenamingTest : public QObject {
    Q_OBJECT

    using Names = std::map<std::string, std::string>;

    static FileTextsByPath makeFiles(const Names& names)
    {
        auto files = composePairFiles({.prometheusConfig = R"(rule_files: [rules.yml]
alerting: {alertmanagers: [{static_configs: [{targets: ['alertmanager-1:9093', 'alertmanager-2:9093']}]}]}
scrape_configs:
- job_name: cranes
  static_configs: [{targets: ['crane.example:80']}]
- job_name: towers
  static_configs: [{targets: ['prometheus-1:9090', 'prometheus-2:9090']}]
)",
            .alertmanagerConfig = R"(route:
  receiver: crew
  group_by: [alertname]
  routes:
  - {matchers: [alertname=Overload], receiver: pilot}
receivers:
- {name: crew, pagerduty_configs: [{routing_key: Kq7Zt2Lm9Xx2}]}
- {name: pilot, pagerduty_configs: [{routing_key: Kq7Zt2Lm9Xx3}]}
)",
            .rules = "groups:\n- name: quay\n  rules:\n  - alert: Overload\n    expr: load{job=\"cranes\"} > 9\n"});
        for (auto& [path, text] : files) {
            for (const auto& [from, to] : names) // in two passes, because a new name may be another old one
                replaceAll(text, from, "<" + from + ">");
            for (const auto& [from, to] : names)
                replaceAll(text, "<" + from + ">", to);
        }
        return files;
    }

    static Names drawNames(unsigned seed)
    {
        std::mt19937 random(seed);
        Names out;
        const auto draw = [&](const std::vector<std::string>& originals, std::vector<std::string> pool) {
            std::ranges::shuffle(pool, random);
            for (std::size_t i = 0; i < originals.size(); ++i)
                out[originals[i]] = pool[i];
        };
        draw({"prometheus-1", "prometheus-2"}, {"prometheus", "prometheus-1", "prometheus-2", "machine-1"});
        draw({"alertmanager-1", "alertmanager-2"}, {"alertmanager", "alertmanager-1", "alertmanager-2", "heartbeat"});
        draw({"cranes", "towers"}, {"prometheus", "alertmanager", "ha", "heartbeat", "monitoring"});
        draw({"crew", "pilot"}, {"heartbeat", "Watchdog", "webhook", "web.hook"});
        draw({"Overload"}, {"Watchdog", "WatchdogReset", "PrometheusDown", "DeadMansSwitch", "TryIt"});
        return out;
    }

    static std::string verdictsFor(const Names& names)
    {
        const auto exported =
            verdict::runExportTrial(exportWithFilledSecrets(makeFiles(names), QTest::currentDataTag()));
        std::string out = joined(exported.newErrors);
        for (const exports::AlertVerdict& verdict : exported.alertVerdicts.alerts)
            out += verdict.fate == exports::AlertFate::Kept ? "kept " : verdict.reason;
        for (const drill::VerdictProblem& problem : exported.verdict->problems)
            out += problem.tone == drill::VerdictTone::Error ? describeProblem(problem) : "";
        using enum drill::FailedPart;
        for (const drill::FailedPart part : {Prometheus, Alertmanager, Everything}) {
            const drill::VerdictRow* row = exported.verdict->row(part);
            out += row != nullptr && row->tone == drill::VerdictTone::Good ? "+" : exported.verdict->sentence;
        }
        return out;
    }

private Q_SLOTS:
    static void namesChangeNoVerdict_data()
    {
        QTest::addColumn<unsigned>("firstSeed");
        unsigned seed = qEnvironmentVariable("HALAB_SEED", "1").toUInt();
        for (const auto& target : exports::exportTargets())
            addSampledRow(target.name.data(), std::exchange(seed, seed + 1000));
    }
    static void namesChangeNoVerdict()
    {
        QFETCH(const unsigned, firstSeed);
        std::vector<Names> cases{{{"prometheus-1", "prometheus"}, {"alertmanager-1", "alertmanager"}}};
        for (unsigned i = 0; i < qEnvironmentVariable("HALAB_CASES", "1").toUInt(); ++i)
            cases.push_back(drawNames(firstSeed + i));
        for (const Names& names : cases) {
            const std::string verdicts = verdictsFor(names);
            QVERIFY2(verdicts == "kept +++", (verdicts + "\n" + joined(names, ", ", [](const auto& name) {
                return name.first + "=" + name.second;
            })).c_str());
        }
    }
};

HALAB_TEST(RenamingTest, "renaming")
#include "renaming_test.moc"
