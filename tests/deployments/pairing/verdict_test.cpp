// Tests the verdict of a pair after its simulation: what is completed, what is refused, and what is left single.

#include "pairing/pair_inputs.h"
#include "support/registry.h"
#include "support/sweep.h"

using namespace halab;
using namespace halab::test;

namespace {

/// A simulation takes seconds, so Patch is only planned, and TriedPatch is also simulated.
enum class PairVerdict { Patch, TriedPatch, Unchanged, Refusal };

struct VerdictCase {
    const char* name;
    std::string input; ///< "pair" is a sound pair in Compose.
    Replacements replacements;
    PairVerdict verdict;
    std::vector<std::string> expected; ///< Parts of printPair(). With a leading "!", it must lack the part.
    pairing::PairOptions options = {};
};

const Replacements soundPair{{"+compose.yaml", R"(services:
  prometheus: {image: 'prom/prometheus:v3.5.3', volumes: ['./conf:/etc/prometheus', 'p1:/prometheus']}
  prometheus-b: {image: 'prom/prometheus:v3.5.3', volumes: ['./conf:/etc/prometheus', 'p2:/prometheus']}
  alertmanager:
    image: prom/alertmanager:v0.33.1
    volumes: ['./conf:/etc/alertmanager', 'a1:/alertmanager']
    command:
      - --config.file=/etc/alertmanager/alertmanager.yml
      - --cluster.peer=alertmanager-b:9094
  alertmanager-b:
    image: prom/alertmanager:v0.33.1
    volumes: ['./conf:/etc/alertmanager', 'a2:/alertmanager']
    command:
      - --config.file=/etc/alertmanager/alertmanager.yml
      - --cluster.peer=alertmanager:9094
  exporter: {image: busybox}
volumes: {p1: {}, p2: {}, a1: {}, a2: {}}
)"},
    {"['alertmanager:9093']", "['alertmanager:9093', 'alertmanager-b:9093']"}};

const std::string firstPeer = "      - --cluster.peer=alertmanager-b:9094\n",
                  secondPeer = "      - --cluster.peer=alertmanager:9094\n";
const Replacements::value_type emptyRoot{"+conf/alertmanager.yml",
    "route:\n  receiver: nobody\n  routes:\n  - {matchers: [team=quay], receiver: pager}\nreceivers:\n- name: nobody\n"
    "- {name: pager, webhook_configs: [{url: 'http://pager.example.org/'}]}\n"};

const std::vector<VerdictCase> verdictCases{
    {"one Alertmanager gets no alerts", "pair", {{", 'alertmanager-b:9093'", ""}}, PairVerdict::TriedPatch,
        {"'alertmanager-b:9093']"}},
    {"no peers", "pair", {{firstPeer, ""}, {secondPeer, ""}}, PairVerdict::Patch, {firstPeer, secondPeer}},
    {"peers at the web port", "pair", {{":9094", ":9093"}}, PairVerdict::Patch, {":9094"}},
    {"alerts to the gossip port", "pair", {{"alertmanager-b:9093", "alertmanager-b:9094"}}, PairVerdict::Patch,
        {"'alertmanager-b:9093']", "!'alertmanager-b:9094'"}},
    {"gossip is off", "pair", {{secondPeer, secondPeer + "      - --cluster.listen-address=\n"}}, PairVerdict::Patch,
        {"!listen-address=\n"}},
    {"cluster labels differ", "pair",
        {{firstPeer, firstPeer + "      - --cluster.label=a\n"},
            {secondPeer, secondPeer + "      - --cluster.label=b\n"}},
        PairVerdict::Patch, {"!label=b"}},
    {"replica label in alerts", "pair",
        {{"global:\n", "global:\n  external_labels: {replica: '${REPLICA}'}\n"},
            {"  prometheus: {", "  prometheus: {environment: {REPLICA: a}, "},
            {"  prometheus-b: {", "  prometheus-b: {environment: {REPLICA: b}, "}},
        PairVerdict::Patch, {"labeldrop", "Alerts lose the label replica"}},
    {"pair waits too long", "pair", {{"group_interval: 20s", "group_interval: 10s"}}, PairVerdict::Patch,
        {"group_interval: 30s", "!peer-timeout"}},
    {"shared data", "pair", {{"'p2:/", "'p1:/"}}, PairVerdict::Refusal, {"compose.yaml:", "shared-data-folder"}},
    {"pair notifies twice", "pair",
        {{"      - url: http://pager.example.org:8080/\n",
            "      - url: http://pager.example.org:8080/\n      - url: http://pager.example.org:8080/\n"}},
        PairVerdict::Refusal, {"conf/alertmanager.yml:12", "keep only one"}},
    {"pods may share a node", "operator",
        {{"replicas: 1", "replicas: 2"}, {"  ruleSelector", "  replicas: 2\n  ruleSelector"}}, PairVerdict::Patch,
        {"podAntiAffinity"}},
    {"receiver in its own container", "compose", {{"pager.example.org", "localhost"}}, PairVerdict::Refusal,
        {"conf/alertmanager.yml:11", "own container", "!cluster.peer"}},
    {"mail server in its own container", "compose",
        {{"route:", "global: {smtp_smarthost: 'localhost:25', smtp_from: a@example.org}\nroute:"},
            {"webhook_configs:\n      - url: http://pager.example.org:8080/",
                "email_configs:\n      - to: b@example.org"}},
        PairVerdict::Refusal, {"conf/alertmanager.yml:12", "own container"}},
    {"template routes past the added alerts", "compose",
        {{"./conf/alertmanager.yml:", "./made/alertmanager.yml:"},
            {"./conf:/etc/prometheus:ro",
                "./conf/prometheus.yml:/etc/prometheus/prometheus.yml\n      - "
                "./conf/rules.yml:/etc/prometheus/rules.yml"},
            {"  routes:\n", "  routes:\n    - {matchers: [stage != live], receiver: mute}\n"},
            {"receivers:\n", "receivers:\n  - name: mute\n"}},
        PairVerdict::Patch, {"stage: live"}},
    {"receiver without a server", "pair", {{"pager.example.org", "bridge"}}, PairVerdict::Refusal,
        {"conf/alertmanager.yml:11", "bridge:8080"}},
    {"another integration works", "pair", {{"8080/\n", "8080/\n      - url: http://localhost:5001/\n"}},
        PairVerdict::Unchanged, {"own container"}},
    {"no integration yet", "compose", {{"- url: http://pager.example.org:8080/", ""}}, PairVerdict::TriedPatch,
        {"nobody is paged until"}},
    {"routes need a label", "compose", {emptyRoot, {"{severity: page}", "{severity: page, team: quay}"}},
        PairVerdict::Patch, {"severity: page\n      team: quay", "team=quay"}},
    {"no label reaches a receiver", "compose", {emptyRoot, {"team=quay", "'team=~\"q.+\"'"}}, PairVerdict::Refusal,
        {"conf/alertmanager.yml:2", "nobody"}},
    {"only Alertmanager", "compose", {{"up == 0", "cranes == 0"}}, PairVerdict::TriedPatch,
        {"alertmanager-2:", "Prometheus runs only once", "!prometheus-2", "!PrometheusDown"},
        {.kinds = {deploy::ServerKind::Alertmanager}}},
    {"units get a certain verdict", "units", {}, PairVerdict::TriedPatch, {"# halab: configuration in ../prometheus"}},
    {"Loki's ruler", "compose", {{"+loki.yml", "ruler:\n  alertmanager_url: http://alertmanager:9093\n"}},
        PairVerdict::Patch, {"loki.yml:2 sends alerts to only one Alertmanager"}},
    {"Thanos ruler", "compose",
        {{"  exporter:\n",
            "  ruler: {image: thanos, command: [rule, '--alertmanagers.url=http://alertmanager:9093']}\n  "
            "exporter:\n"}},
        PairVerdict::Patch, {"sends alerts to only one Alertmanager"}},
    {"ruler that knows both", "pair",
        {{"+loki.yml", "ruler:\n  alertmanager_url: http://alertmanager:9093,http://alertmanager-b:9093\n"}},
        PairVerdict::Unchanged, {"!only one Alertmanager"}},
    {"rule on remote write", "compose",
        {{"rule_files:", "remote_write: [{url: 'http://store.example.org/'}]\nrule_files:"},
            {"absent(sight)", "time() - prometheus_remote_storage_queue_highest_sent_timestamp_seconds > 120"}},
        PairVerdict::Patch, {"Fog may fire for good"}},
    {"lost in the simulation", "pair",
        {{", 'alertmanager-b:9093']",
            "]\n    - static_configs: [{targets: ['alertmanager-b:9093']}]\n      relabel_configs: [{action: drop}]"}},
        PairVerdict::Refusal, {"loses an alert", "!The drill can tell"}},
    {"other deployment is refused, too", "compose",
        {{"v0.33.1", "v0.14.0"}, {"+test/conf/alertmanager.yml", emptyRoot.second},
            {"+test/compose.yaml", "services:\n  alertmanager: {image: 'prom/alertmanager:v0.33.1'}\n"}},
        PairVerdict::Refusal, {"!--deployment=test"}},
};

} // namespace

class PairVerdictTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void completesOrRefuses_data()
    {
        QTest::addColumn<std::size_t>("index");
        for (std::size_t i = 0; i < verdictCases.size(); ++i)
            if (isRowSampled())
                QTest::newRow(verdictCases[i].name) << i;
    }
    static void completesOrRefuses()
    {
        QFETCH(std::size_t, index);
        const VerdictCase& row = verdictCases.at(index);
        const bool isPair = row.input == "pair";
        Replacements replacements = isPair ? soundPair : Replacements();
        replacements.append_range(row.replacements);
        const auto files = readPairInput(isPair ? "compose" : row.input, replacements);
        const auto input = deploy::readDeployment(files);
        const auto result = row.verdict == PairVerdict::Patch ? pairing::planPair(input, row.options)
                                                              : pairing::makePair(input, row.options);
        const bool isPatch = row.verdict == PairVerdict::Patch || row.verdict == PairVerdict::TriedPatch;
        const std::string text = printPair(result);
        QVERIFY2(result.problem.empty() == (row.verdict != PairVerdict::Refusal), text.c_str());
        QVERIFY2(result.files.empty() != isPatch, text.c_str());
        const std::string unmet = findUnmetExpectation(text, row.expected);
        QVERIFY2(unmet.empty(), unmet.c_str());
        if (!isPatch)
            return;
        QVERIFY(row.input != "units" || !joined(result.assumptions).contains("HA Lab assumes"));
        const auto again = pairing::planPair(deploy::readDeployment(withChanges(files, result.files)), row.options);
        QVERIFY2(again.problem.empty() && again.files.empty(), printPair(again).c_str());
    }
};

HALAB_TEST(PairVerdictTest, "verdict")
#include "verdict_test.moc"
