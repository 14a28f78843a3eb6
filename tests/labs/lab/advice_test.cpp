// Tests the advice for lab authors. Each rule warns about settings that are known to break lessons, unless the lab
// marks them as intended.

#include "lab/loading/advice.h"
#include "lab/loading/loader.h"
#include "support.h"
#include "support/registry.h"

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

namespace {

/// A lab.yaml that causes no authoring warnings. The lab has two Alertmanagers, a Prometheus and a webhook.
constexpr auto adviceLabYaml = R"yaml(halab: 1
id: house
title: House
runtimes: [simulated]
minutes: 5
timings:
  workshop: {}
topology:
  nodes:
    alertmanager-1:
      kind: alertmanager
      files: {/am.yml: am.yml}
      args: {config.file: /am.yml, cluster.peer-timeout: 3s, cluster.peer: "alertmanager-2:9094"}
    alertmanager-2:
      kind: alertmanager
      files: {/am.yml: am.yml}
      args: {config.file: /am.yml, cluster.peer-timeout: 3s, cluster.peer: "alertmanager-1:9094"}
    prometheus-1:
      kind: prometheus
      files: {/p.yml: p.yml, /rules.yml: rules.yml}
      args: {config.file: /p.yml, rules.alert.resend-delay: 5s}
    webhook: {kind: receiver}
ready:
  - {id: r, title: it scrapes, prom.target: {at: prometheus-1, instance: "webhook:8080", health: up}, eventually: {within: 30s}}
steps:
  - id: one
    title: One
    text: Stop the webhook.
    kind: do
    anchor: {kind: node.stopped, at: webhook}
    solve: [{stop: {node: webhook}}]
    checks:
      - {id: c, title: it fires, points: 100, prom.alert: {at: prometheus-1, state: firing}, eventually: {within: 20s}, pass: Yes.}
)yaml";

constexpr auto adviceAlertmanagerYaml = R"yaml(route: {receiver: hook, group_wait: 2s, group_interval: 6s}
receivers: [{name: hook}]
)yaml";

constexpr auto advicePrometheusYaml = R"yaml(global: {scrape_interval: 1s, evaluation_interval: 1s}
rule_files: [rules.yml]
scrape_configs: [{job_name: a, static_configs: [{targets: ["webhook:8080"]}]}]
)yaml";

constexpr auto adviceRulesYaml = R"yaml(groups: [{name: g, rules: [{alert: Down, expr: up == 0, for: 2s}]}]
)yaml";

} // namespace

class AdviceTest : public QObject {
    Q_OBJECT

    /// Text replacements as (old, new) pairs.
    using Changes = std::vector<std::pair<std::string, std::string>>;

    /// Returns the advice for the test lab after applying `changes` to its files. Each piece of advice is formatted as
    /// "rule:line ". Returns an error message if a text to replace is missing or the lab does not load.
    static std::string adviceAfter(const Changes& changes)
    {
        const auto world = halab::makeSimulatedWorld();
        std::map<std::string, std::string> files{{"lab/lab.yaml", adviceLabYaml},
            {"lab/am.yml", adviceAlertmanagerYaml}, {"lab/p.yml", advicePrometheusYaml},
            {"lab/rules.yml", adviceRulesYaml}};
        for (const auto& [oldText, newText] : changes) {
            bool isFound = false;
            for (auto& [path, text] : files) {
                const auto offset = text.find(oldText);
                if (offset == std::string::npos)
                    continue;
                isFound = true;
                text.replace(offset, oldText.size(), newText);
            }
            if (!isFound)
                return "not there: " + oldText;
        }
        auto& host = world->addHost({.name = "desk", .publishedPorts = {}, .mountedFiles = files});
        const auto exercise = halab::lab::loadExercise(host.disk(), "lab");
        if (!exercise)
            return exercise.error().toString();
        std::string out;
        for (const auto& advice : halab::lab::adviceFor(*exercise))
            out += std::string(advice.rule) + ":" + std::to_string(advice.line) + " ";
        return out;
    }

private Q_SLOTS:
    void reportsExpectedAdvice_data()
    {
        QTest::addColumn<Changes>("changes");
        QTest::addColumn<QString>("expectedText");
        const std::pair<std::string, std::string> shortResendDelay{"resend-delay: 5s", "resend-delay: 2s"};
        const auto withExtraSolveAction = [](const char* command) {
            return std::pair<std::string, std::string>{
                "[{stop: {node: webhook}}]", std::string("[{stop: {node: webhook}}, ") + command + "]"};
        };
        const std::pair<std::string, std::string> shortInterval{"group_interval: 6s", "group_interval: 3s"};
        QTest::newRow("a good house") << Changes{} << "";
        QTest::newRow("a short group interval") << Changes{shortInterval} << "short-group-interval:7 ";
        QTest::newRow("the same, and it is meant")
            << Changes{shortInterval, {"timings:", "# halab: allow short-group-interval (the lesson)\ntimings:"}} << "";
        QTest::newRow("a reminder between tick and turn")
            << Changes{{"group_interval: 6s", "group_interval: 6s, repeat_interval: 14s"}} << "reminder-by-turns:7 ";
        QTest::newRow("a reminder after the turns")
            << Changes{{"group_interval: 6s", "group_interval: 6s, repeat_interval: 16s"}} << "";
        QTest::newRow("the only server restarts")
            << Changes{withExtraSolveAction("{restart: {node: prometheus-1}}")} << "";
        QTest::newRow("the only server restarts, and its alerts are soon given up")
            << Changes{shortResendDelay, withExtraSolveAction("{restart: {node: prometheus-1}}")} << "lone-restart:26 ";
        QTest::newRow("a sleeper") << Changes{withExtraSolveAction("{pause: {node: alertmanager-1}}")} << "";
        QTest::newRow("a sleeper and a hasty server")
            << Changes{shortResendDelay, withExtraSolveAction("{pause: {node: alertmanager-1}}")}
            << "sleep-needs-resend:26 ";
        QTest::newRow("a server without time to begin") << Changes{{"within: 30s", "within: 5s"}} << "short-ready:24 ";
        const Changes withoutPeers{
            {", cluster.peer: \"alertmanager-2:9094\"", ""}, {", cluster.peer: \"alertmanager-1:9094\"", ""}};
        QTest::newRow("a flaw that nobody expects") << withoutPeers << "flaw-not-expected:9 ";
        QTest::newRow("the same, and it is the lesson")
            << Changes{withoutPeers[0], withoutPeers[1], {"topology:", "expect: cluster-not-connected\ntopology:"}}
            << "";
        QTest::newRow("a lesson that is not there")
            << Changes{{"topology:", "expect: cluster-not-connected\ntopology:"}} << "expected-flaw-missing:8 ";
        QTest::newRow("a narrow window after a target stops")
            << Changes{{"within: 20s", "within: 3s"}, {"kind: receiver", "kind: target"}} << "narrow-window:26 ";
        QTest::newRow("a window that is too narrow") << Changes{{"within: 20s", "within: 3s"}} << "narrow-window:26 ";
    }

    void reportsExpectedAdvice()
    {
        QFETCH(Changes, changes);
        QFETCH(QString, expectedText);
        QCOMPARE(QString::fromStdString(adviceAfter(changes)), expectedText);
    }

    /// The bundled labs must cause no authoring warnings, because they serve as examples for lab authors.
    void bundledLabsTriggerNoAdvice()
    {
        const auto machine = halab::makeMachineHost();
        const auto& disk = machine->host().disk();
        const auto labs = halab::lab::listExercises(disk, lt::sourceFolder() + "/labs");
        QVERIFY(!labs.empty());
        for (const auto& lab : labs) {
            for (const auto& timing : lab.timings) {
                const auto exercise = halab::lab::loadExercise(disk, lab.folder, timing);
                QVERIFY2(exercise.has_value(), lab.folder.c_str());
                for (const auto& advice : halab::lab::adviceFor(*exercise))
                    QFAIL((lab.id + " (" + timing + "): " + advice.message).c_str());
            }
        }
    }
};

HALAB_TEST(AdviceTest, "advice")

#include "advice_test.moc"
