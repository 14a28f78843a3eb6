// Tests the root cause analysis of drills. Each planted flaw must be reported with its location. A repair may be marked
// as effective only if it was verified.

#include "base/edit/text_edit.h"
#include "base/text.h"
#include "explain/cause_catalog.h"
#include "explain/history/trace.h"
#include "host/world.h"
#include "redact/messages.h"
#include "support/registry.h"
#include "verdict/deployment_drill.h"

#include <QTest>

using namespace halab;
using namespace std::chrono_literals;

namespace causes_test {

using FailureKind = drill::DrillFailure::Kind;
using drill::DrillPromise;

/// Returns the Compose files of a correct HA pair. The sides "east" and "west" have separate config files, so that a
/// test can change only one side.
edit::FileTexts pairTexts()
{
    edit::FileTexts out{{"compose.yaml", "services:\n"}};
    for (const std::string side : {"east", "west"}) {
        out["compose.yaml"] += "  eye-" + side + ":\n    image: prom/prometheus:v3.5.0\n    volumes: ['./" + side +
            ":/etc/prometheus', '/srv/eye-" + side + ":/prometheus']\n  horn-" + side +
            ":\n    image: prom/alertmanager:v0.28.1\n    command:\n    - --config.file=/etc/horn/horn.yml\n"
            "    - --cluster.peer=horn-east:9094\n    - --cluster.peer=horn-west:9094\n    volumes: ['./" +
            side + ":/etc/horn', '/srv/horn-" + side + ":/alertmanager']\n";
        out[side + "/prometheus.yml"] = "global:\n  scrape_interval: 1m\n  evaluation_interval: 1m\n"
                                        "  external_labels: {side: " +
            side +
            "}\nalerting:\n  alert_relabel_configs:\n  - {regex: side, action: labeldrop}\n  alertmanagers:\n"
            "  - timeout: 10s\n    static_configs:\n    - targets: [horn-east:9093, horn-west:9093]\n"
            "rule_files:\n- own.yml\n- mill.yml\nscrape_configs:\n- job_name: horns\n  static_configs:\n"
            "  - targets: [horn-east:9093]\n- job_name: mill\n  static_configs:\n  - targets: [mill.example:9100]\n";
        out[side + "/mill.yml"] = "groups:\n- name: mill\n  rules:\n  - alert: MillStands\n"
                                  "    expr: mill_turns{job=\"mill\"} == 0\n    labels: {severity: page}\n";
        out[side + "/own.yml"] = "groups:\n- name: own\n  rules:\n  - alert: HornDown\n"
                                 "    expr: up{job=\"horns\"} == 0\n    for: 1m\n    labels:\n      severity: page\n";
        out[side + "/horn.yml"] = "route:\n  receiver: crew\n  group_by: [alertname]\n  routes:\n"
                                  "  - {matchers: [severity=chat], receiver: nobody}\nreceivers:\n- name: nobody\n"
                                  "- name: crew\n  webhook_configs:\n  - url: http://bell.example/s3cret\n"
                                  "    timeout: 12s\n";
    }
    return out;
}

/// Returns the files of a lab with two machines, each running one Prometheus and one Alertmanager. The configuration
/// files come from pairTexts().
edit::FileTexts labTexts()
{
    auto out = pairTexts();
    out.erase("compose.yaml");
    std::string& lab = out["lab.yaml"] =
        "halab: 2\nid: pair\ntitle: A pair\nlike: {alertmanager: \"0.28\", prometheus: "
        "\"3.5\"}\ntopology:\n  nodes:\n    mill: {kind: target, names: "
        "['mill.example:9100']}\n    bell: {kind: receiver, names: [bell.example]}\n";
    for (const std::string side : {"east", "west"})
        lab += "    horn-" + side + ":\n      kind: alertmanager\n      machine: " + side +
            "\n      volume: true\n      files: {/horn.yml: " + side +
            "/horn.yml}\n      args:\n        config.file: /horn.yml\n"
            "        cluster.peer: ['horn-east:9094', 'horn-west:9094']\n    eye-" +
            side + ":\n      kind: prometheus\n      machine: " + side + "\n      files: {/p/prometheus.yml: " + side +
            "/prometheus.yml, /p/own.yml: " + side + "/own.yml, /p/mill.yml: " + side +
            "/mill.yml}\n      args: {config.file: /p/prometheus.yml}\n";
    return out;
}

/// A test case for root cause analysis: a configuration flaw to plant, and the expected diagnosis. The flaw breaks
/// `promise` when `failures` occur.
struct Flaw {
    const char* name;
    /// The flaw is planted by replacing `before` with `after` in every file whose name starts with `filePrefix`.
    std::string filePrefix, before, after;
    std::vector<drill::DrillFailure> failures;
    DrillPromise promise;
    /// The expected cause's keyword, and a prefix of its location. A location consists of the file and the line's text,
    /// e.g. "east/own.yml: for: 1h".
    std::string keyword, location;
    /// A line that the expected repair adds. A removed line is written with a leading "-", and a setting that is only
    /// tried as "key=value". Empty if no repair is expected.
    std::string repair = {};
    /// The format of the test files that contain the flaw. True for a lab folder (labTexts()), false for a Compose
    /// deployment (pairTexts()).
    bool isLab = false;
};

drill::DrillFailure killFailure(const char* node) { return {.kind = FailureKind::Kill, .names = {node}}; }

std::vector<Flaw> flaws()
{
    const drill::DrillFailure slow{.kind = FailureKind::SlowReceiver, .names = {"webhook"}, .delay = 5s};
    const drill::DrillFailure east{.kind = FailureKind::MachineOff, .names = {"east"}};
    const auto restart = [](const char* node) {
        return drill::DrillFailure{.kind = FailureKind::Restart, .names = {node}};
    };
    const std::string peers = "    - --cluster.peer=horn-east:9094\n    - --cluster.peer=horn-west:9094\n";
    const std::string relabel = "  alert_relabel_configs:\n", drop = "  - {regex: side, action: labeldrop}\n";
    return {
        {"rule", "west", "- mill.yml\n", "", {killFailure("eye-east")}, DrillPromise::Notified, "rule-on-one-server",
            "west/prometheus.yml: - own.yml", "- mill.yml"},
        {"target", "west", "- job_name: mill\n  static_configs:\n  - targets: [mill.example:9100]\n", "",
            {killFailure("eye-east")}, DrillPromise::Notified, "target-on-one-server", "west/prometheus.yml",
            "- job_name: mill"},
        {"dropped", "west", relabel, relabel + "  - source_labels: [side]\n    regex: west\n    action: drop\n",
            {killFailure("eye-east")}, DrillPromise::Truthful, "alert-dropped",
            "west/prometheus.yml: - source_labels: [side]", "-    action: drop"},
        {"not told", "", "9093, horn-west:9093]", "9093]", {killFailure("horn-east")}, DrillPromise::Notified,
            "alertmanager-not-told", "east/prometheus.yml: - targets: [horn-east:9093]",
            "    - targets: [horn-east:9093, horn-west:9093]"},
        {"not told, and late", "", "9093, horn-west:9093]", "9093]", {restart("horn-east")}, DrillPromise::InTime,
            "alertmanager-not-told", "east/prometheus.yml: - targets: [horn-east:9093]",
            "    - targets: [horn-east:9093, horn-west:9093]"},
        {"replica label", "", relabel + drop, "", {}, DrillPromise::Once, "labels-differ", "east/prometheus.yml",
            "  alert_relabel_configs: [{regex: side, action: labeldrop}]"},
        {"label of a rule", "west", "labels: {severity: page}", "labels: {severity: page, site: b}", {},
            DrillPromise::Once, "labels-differ", "west/mill.yml: labels:", "    labels: {site: b, severity: page}"},
        {"two groupings", "west", "[alertname]", "[alertname, job]", {}, DrillPromise::Once, "routes-differ",
            "west/horn.yml"},
        {"send timeout", "", "timeout: 10s", "timeout: 6m", {{.kind = FailureKind::Pause, .names = {"horn-east"}}},
            DrillPromise::InTime, "send-timeout", "east/prometheus.yml: - timeout: 6m", "  - timeout: 10s"},
        {"slow replica", "west", "evaluation_interval: 1m", "evaluation_interval: 7m", {killFailure("eye-east")},
            DrillPromise::InTime, "replica-slower", "west/prometheus.yml: evaluation_interval: 7m",
            "  evaluation_interval: 1m"},
        {"rare evaluations", "", "evaluation_interval: 1m", "evaluation_interval: 2m", {killFailure("eye-east")},
            DrillPromise::InTime, "evaluation-interval-long", "east/prometheus.yml: evaluation_interval: 2m",
            "  evaluation_interval: 30s"},
        {"rare evaluations of a group", "", "- name: mill\n", "- name: mill\n  interval: 2m\n",
            {killFailure("eye-east")}, DrillPromise::InTime, "evaluation-interval-long", "east/mill.yml: interval: 2m",
            "  interval: 30s"},
        {"rare scrapes", "", "- job_name: mill\n", "- job_name: mill\n  scrape_interval: 4m\n  scrape_timeout: 1m\n",
            {killFailure("eye-west")}, DrillPromise::InTime, "scrape-interval-long",
            "east/prometheus.yml: scrape_interval: 4m", "  scrape_timeout: 30s"},
        {"default intervals", "", "global:\n  scrape_interval: 1m\n  evaluation_interval: 1m\n",
            "global:\n  scrape_interval: 4m\n", {killFailure("eye-west")}, DrillPromise::InTime, "scrape-interval-long",
            "east/prometheus.yml: scrape_interval: 4m", "  evaluation_interval: 30s"},
        {"no peers", "compose", peers, "", {}, DrillPromise::Once, "no-cluster", "compose.yaml",
            "    - --cluster.peer=horn-west:9094"},
        {"long turn", "compose", peers, peers + "    - --cluster.peer-timeout=4m\n", {killFailure("horn-east")},
            DrillPromise::InTime, "peer-timeout-long", "compose.yaml: - --cluster.peer-timeout=4m",
            "    - --cluster.peer-timeout=15s"},
        {"short turn", "compose", peers, peers + "    - --cluster.peer-timeout=2s\n", {slow}, DrillPromise::Once,
            "peer-timeout-short", "compose.yaml: - --cluster.peer-timeout=2s", "    - --cluster.peer-timeout=15s"},
        {"receiver's timeout", "", "timeout: 12s", "timeout: 2s", {slow}, DrillPromise::Once, "receiver-timeout",
            "east/horn.yml: timeout: 2s", "    timeout: 15s"},
        {"inhibited", "", "receivers:",
            "inhibit_rules:\n- {source_matchers: [alertname=HornDown], target_matchers: "
            "[alertname=MillStands]}\nreceivers:",
            {killFailure("horn-east")}, DrillPromise::Notified, "inhibited", "west/horn.yml: - {source_matchers"},
        {"to nobody", "", "      severity: page", "      severity: chat", {killFailure("horn-east")},
            DrillPromise::Noticed, "routed-to-nobody", "west/horn.yml: - {matchers: [severity=chat]",
            "      severity: page"},
        {"no rule", "", "up{job=\"horns\"} == 0", "horn_rust > 1", {killFailure("horn-east")}, DrillPromise::Noticed,
            "no-rule-for-up", "east/own.yml", "    expr: up{job=\"horns\"} == 0"},
        {"not scraped", "", "", "", {killFailure("horn-west")}, DrillPromise::Noticed, "not-scraped",
            "east/prometheus.yml"},
        {"long for", "", "for: 1m", "for: 1h", {killFailure("horn-east")}, DrillPromise::Noticed, "for-too-long",
            "east/own.yml: for: 1h", "for=2m"},
        {"scrape fails anyway", "", "- job_name: horns\n", "- job_name: horns\n  metrics_path: /other\n",
            {killFailure("horn-east")}, DrillPromise::Noticed, "not-scraped", "west/prometheus.yml: - job_name: horns"},
        {"bridge", "lab", "kind: receiver,", "kind: receiver, machine: east,", {east}, DrillPromise::Notified,
            "receiver-fails-too", "west/horn.yml: - url: http://bell.example/<secret>", "", true},
        {"one machine", "lab", "alertmanager\n      machine: west", "alertmanager\n      machine: east", {east},
            DrillPromise::Notified, "fail-together", "lab.yaml: horn-east:", "", true},
        {"no volume", "lab", "volume: true", "volume: false", {killFailure("horn-east"), restart("horn-west")},
            DrillPromise::Silenced, "no-volume", "lab.yaml: volume: false", "      volume: true", true},
        {"no peers in a lab", "lab", "        cluster.peer: ['horn-east:9094', 'horn-west:9094']\n", "", {},
            DrillPromise::Once, "no-cluster", "lab.yaml", "        cluster.peer: [horn-east:9094, horn-west:9094]",
            true},
    };
}

verdict::DrillInput drillInputWith(const Flaw& flaw)
{
    auto texts = flaw.isLab ? labTexts() : pairTexts();
    for (auto& [name, text] : texts)
        if (name.starts_with(flaw.filePrefix) && !flaw.before.empty())
            replaceAll(text, flaw.before, flaw.after);
    auto out = flaw.isLab ? verdict::loadLabDrillInput(texts) : verdict::makeDrillInput(deploy::readDeployment(texts));
    if (!out)
        qFatal("%s", out.error().toString().c_str());
    return std::move(*out);
}

drill::DrillOptions optionsFor(const Flaw& flaw)
{
    drill::DrillOptions out{.simultaneousFailures = 0, .promises = {flaw.promise}, .isBrief = true, .cores = 1};
    if (!flaw.failures.empty())
        out.explicitFailures = {flaw.failures};
    return out;
}

std::string formatCause(const verdict::RootCause& cause)
{
    std::string out = cause.keyword + "\n" + cause.explanation.text + "\n" + cause.advice + "\n";
    for (const auto& [location, line] : cause.locations)
        out += "@" + location.file + ": " + line + "\n";
    for (const auto& lines : cause.repair.value_or(verdict::DrillRepair{}).changedLines)
        out += joined(lines.before, "", [](const auto& line) { return "-" + line + "\n"; }) +
            joined(lines.after, "", [](const auto& line) { return line + "\n"; });
    for (const auto& setting : cause.repair.value_or(verdict::DrillRepair{}).settings)
        out += setting.key + "=" + setting.value + "\n";
    return out + (cause.repair ? cause.repair->resultText : "");
}

/// Returns the notification history in `report` that matches the test alert and receiver of `finding`. The *Why?*
/// button shows this history. Returns an empty NotificationStory if none matches.
explain::NotificationStory storyOf(const explain::DiagnosisReport& report, const drill::DrillFinding& finding)
{
    const std::string label =
        std::string(drill::alertIndexLabel) + "=\"" + std::to_string(finding.alertIndex.value()) + "\"";
    for (const explain::NotificationStory& story : report.stories)
        if (story.target.receiver == finding.receiver && story.target.group.contains(label))
            return story;
    return {};
}

void verifyExplanationMatchesFinding(
    const drill::Scenario& scenario, const drill::DrillFinding& finding, const verdict::RootCause& cause)
{
    std::vector<Event> events;
    QVERIFY(drill::replayRun(scenario, finding.run, [&](const Event& event) { events.push_back(event); }));
    const auto report = explain::explainTrace(events);
    const auto story = storyOf(report, finding);
    const Time start = SimulatedOptions{}.start, violationTime = start + finding.violationAt;
    const auto count = std::ranges::count_if(story.notifications, [&](const explain::StoryNotification& message) {
        return !message.isAllResolved && message.at < start + finding.run.failureEnd;
    });
    if (finding.promise == DrillPromise::Notified) {
        QCOMPARE(count, 0);
        return;
    }
    QVERIFY(std::ranges::contains(story.notifications, violationTime, &explain::StoryNotification::at));
    const auto answer = story.findExplanationAt(violationTime);
    const std::string name = answer ? story.explanations[*answer].cause : "no answer";
    if (finding.promise == DrillPromise::Truthful) // The drill additionally reports why the alert was not renewed.
        QCOMPARE(name.c_str(), "ran-out");
    if (finding.promise != DrillPromise::Once)
        return;
    QVERIFY2(explain::findCause(name) == explain::findCause(cause.keyword), name.c_str());
    const char* unit = count > 9 ? " times in this run." : " times.";
    const std::string counted = count == 1 ? " in one notification." : " " + std::to_string(count) + unit;
    QVERIFY2(finding.headline.ends_with(counted), (finding.headline + counted).c_str());
}

/// Injects `failures` into the deployment whose files are `texts`, and looks for duplicate notifications. Returns the
/// keyword of the first root cause, or the report's headline if there is no cause. The drill also waits for each
/// failure to be reported (DrillPromise::Noticed), so an unreported failure lasts 20 minutes.
std::string causeOfDuplicate(const edit::FileTexts& texts, const std::vector<drill::DrillFailure>& failures)
{
    drill::DrillOptions options{
        .simultaneousFailures = 0, .promises = {DrillPromise::Once, DrillPromise::Noticed}, .cores = 1};
    if (!failures.empty())
        options.explicitFailures = {failures};
    verdict::DeploymentDrill drill(verdict::makeDrillInput(deploy::readDeployment(texts)).value(), options);
    while (!drill.advance()) { }
    const auto result = drill.result();
    return result.causes.empty() ? result.report.headline : result.causes.front().keyword;
}

} // namespace causes_test

class CausesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void diagnosesPlantedFlaw_data()
    {
        QTest::addColumn<int>("number");
        int number = 0;
        for (const auto& flaw : causes_test::flaws())
            QTest::newRow(flaw.name) << number++;
    }
    void diagnosesPlantedFlaw()
    {
        QFETCH(const int, number);
        const auto flaw = causes_test::flaws().at(std::size_t(number));
        verdict::DeploymentDrill drill(causes_test::drillInputWith(flaw), causes_test::optionsFor(flaw));
        while (!drill.advance()) { }
        const auto drilled = drill.result();
        QVERIFY2(drilled.causes.size() == 1 && drilled.causeOf(0) != nullptr, drilled.report.headline.c_str());
        const verdict::RootCause& cause = drilled.causes.front();
        const std::string causeText = causes_test::formatCause(cause);
        QVERIFY2(explain::findCause(cause.keyword), cause.keyword.c_str());
        QVERIFY2(cause.keyword == flaw.keyword && causeText.contains("@" + flaw.location), causeText.c_str());
        const auto beforeLabels = cause.explanation.text.substr(0, cause.explanation.text.find('{'));
        for (const lab::NodeSpec& node : drill.scenario()->cluster.nodes) // the window highlights the subjects
            if (node.kind == lab::NodeKind::Prometheus || node.kind == lab::NodeKind::Alertmanager)
                QVERIFY2(lint::isAmongSubjects(node.name, cause.explanation.subjects) ==
                        lint::isAmongSubjects(node.name, {beforeLabels}),
                    (node.name + ": " + causeText).c_str());
        QVERIFY2(!causeText.contains("s3cret"), causeText.c_str());
        QVERIFY2(cause.repair.has_value() != flaw.repair.empty(), causeText.c_str());
        if (cause.repair)
            QVERIFY2(cause.repair->isEffective && causeText.contains("\n" + flaw.repair + "\n"), causeText.c_str());
        if (flaw.promise != causes_test::DrillPromise::Noticed)
            causes_test::verifyExplanationMatchesFinding(*drill.scenario(), drilled.report.findings.front(), cause);
    }

    /// One server has two flaws: it lacks an alerting rule, and it drops its alerts. Repairing only one of them is not
    /// enough.
    void marksInsufficientRepairAsNotWorking()
    {
        const auto flaws = causes_test::flaws();
        const auto withTwoFlaws = verdict::withRepairApplied(causes_test::drillInputWith(flaws.at(2)),
            {{.location = {.file = "west/prometheus.yml", .line = 17, .column = 1},
                .before = "- mill.yml\n",
                .after = {}}});
        QVERIFY2(withTwoFlaws, withTwoFlaws ? "" : withTwoFlaws.error().message.c_str());
        verdict::DeploymentDrill drill(*withTwoFlaws, causes_test::optionsFor(flaws.front()));
        drill.finish();
        const auto cause = drill.result().causes.at(0);
        QVERIFY2(cause.repair && !cause.repair->isEffective, causes_test::formatCause(cause).c_str());
    }

    void diagnosesReplicaLabelAcrossTwoAlertmanagers()
    {
        auto texts = causes_test::pairTexts();
        for (const std::string side : {"east", "west"}) {
            replaceAll(texts[side + "/prometheus.yml"], "regex: side", "regex: other");
            replaceAll(texts[side + "/prometheus.yml"], "horn-east:9093, horn-west:9093", "horn-" + side + ":9093");
        }
        QCOMPARE(causes_test::causeOfDuplicate(texts, {}), std::string("labels-differ"));
    }

    void copiesRuleIntoEmptyGroup()
    {
        auto texts = causes_test::pairTexts();
        texts["west/mill.yml"] = "groups:\n- name: mill\n  rules: []\n";
        replaceAll(texts["west/prometheus.yml"], "- own.yml\n", "");
        verdict::DeploymentDrill drill(verdict::makeDrillInput(deploy::readDeployment(texts)).value(),
            causes_test::optionsFor(causes_test::flaws().front()));
        drill.finish();
        const auto cause = drill.result().causes.at(0);
        QVERIFY2(cause.isAdviceProven() && cause.repair->hasEdits(), causes_test::formatCause(cause).c_str());
    }

    void proposesSecondReceiverForFailedNotifications()
    {
        auto texts = causes_test::pairTexts();
        for (const std::string side : {"east", "west"}) {
            texts[side + "/mill.yml"] += "  - alert: MillBurns\n    expr: mill_heat{job=\"mill\"} > 90\n";
            texts[side + "/own.yml"] += "  - alert: HornMute\n"
                                        "    expr: rate(alertmanager_notifications_failed_total[15m]) > 0\n";
            replaceAll(texts[side + "/horn.yml"], "{matchers: [severity=chat], receiver: nobody}",
                "{matchers: [alertname=MillBurns], receiver: smith}");
            texts[side + "/horn.yml"] += "- {name: smith, pagerduty_configs: [{routing_key: anvil}]}\n";
        }
        verdict::DeploymentDrill drill(verdict::makeDrillInput(deploy::readDeployment(texts)).value(),
            {.promises = {causes_test::DrillPromise::Noticed},
                .kinds = {causes_test::FailureKind::FailingReceiver},
                .isBrief = true,
                .cores = 1});
        drill.finish();
        const auto drilled = drill.result();
        QVERIFY2(drilled.causes.size() == 1, drilled.report.headline.c_str());
        const std::string causeText = causes_test::formatCause(drilled.causes.front());
        QVERIFY2(drilled.causes.front().isAdviceProven() && causeText.contains("receiver: smith"), causeText.c_str());
    }

    void drillsClusterWithTheIntervalsOfItsFiles()
    {
        auto texts = causes_test::labTexts();
        texts["lab.yaml"] += "timings:\n  classroom: {files: {/horn.yml: {route.group_wait: 2s}}}\n";
        const auto hasShortWait = [&](const char* timing) {
            const auto input = verdict::loadLabDrillInput(texts, timing).value();
            return std::ranges::find(input.cluster.nodes, "horn-east", &lab::NodeSpec::name)
                ->files.at("/horn.yml")
                .contains("group_wait");
        };
        QVERIFY(!hasShortWait("") && hasShortWait("classroom"));
    }

    void diagnosesReceiverWithTwoAddresses()
    {
        const causes_test::Flaw flaw{"", "west", "bell.example", "gong.example",
            {causes_test::killFailure("horn-east")}, drill::DrillPromise::Notified, "", ""};
        verdict::DeploymentDrill drill(causes_test::drillInputWith(flaw), causes_test::optionsFor(flaw));
        drill.finish();
        const std::string cause = causes_test::formatCause(drill.result().causes.at(0));
        QVERIFY2(cause.contains("@west/horn.yml: - url: http://gong.example"), cause.c_str());
    }

    void diagnosesAlertThatExpiredDuringAnOutage()
    {
        auto texts = causes_test::pairTexts();
        replaceAll(texts["west/prometheus.yml"], "- mill.yml\n", "");
        QCOMPARE(causes_test::causeOfDuplicate(texts, {causes_test::killFailure("eye-east")}), std::string("ran-out"));
    }

    void diagnosesHeartbeatOutlivingBothServers()
    {
        auto texts = causes_test::pairTexts();
        for (const std::string side : {"east", "west"}) {
            texts[side + "/own.yml"] += "  - alert: Watchdog\n    expr: vector(1)\n";
            replaceAll(texts[side + "/horn.yml"], "  routes:\n",
                "  routes:\n  - {matchers: [alertname=Watchdog], group_interval: 1m, repeat_interval: 50s}\n");
            replaceAll(texts["compose.yaml"], "  eye-" + side + ":\n",
                "  eye-" + side +
                    ":\n    command: [--config.file=/etc/prometheus/prometheus.yml, --rules.alert.resend-delay=10m]\n");
        }
        verdict::DeploymentDrill drill(verdict::makeDrillInput(deploy::readDeployment(texts)).value(),
            {.promises = {causes_test::DrillPromise::Noticed},
                .explicitFailures = {{causes_test::killFailure("eye-east"), causes_test::killFailure("eye-west")}},
                .isBrief = true,
                .cores = 1});
        drill.finish();
        const auto drilled = drill.result();
        QVERIFY2(drilled.causes.size() == 1, drilled.report.headline.c_str());
        const std::string causeText = causes_test::formatCause(drilled.causes.front());
        QVERIFY2(
            drilled.causes.front().keyword == "heartbeat-goes-on" && causeText.contains("Watchdog"), causeText.c_str());
    }

    static void diagnosesFailureAlertThatWaitsInItsGroup()
    {
        auto texts = causes_test::pairTexts();
        for (const std::string side : {"east", "west"}) {
            texts[side + "/own.yml"] += "  - alert: MillThere\n    expr: scrape_duration_seconds{job=\"mill\"} >= 0\n";
            replaceAll(texts[side + "/horn.yml"], "group_by: [alertname]", "group_interval: 30m");
        }
        verdict::DeploymentDrill drill(verdict::makeDrillInput(deploy::readDeployment(texts)).value(),
            {.promises = {causes_test::DrillPromise::Noticed},
                .explicitFailures = {{causes_test::killFailure("horn-east")}},
                .isBrief = true,
                .cores = 1});
        drill.finish();
        const auto drilled = drill.result();
        QVERIFY2(drilled.causes.size() == 1, drilled.report.headline.c_str());
        QVERIFY2(drilled.causes.front().keyword == "shared-group" && drilled.causes.front().isAdviceProven(),
            causes_test::formatCause(drilled.causes.front()).c_str());
    }

    void reportsSkippedCauseAnalysis()
    {
        const auto flaw = causes_test::flaws().front();
        verdict::DeploymentDrill drill(causes_test::drillInputWith(flaw), causes_test::optionsFor(flaw));
        drill.finish({}, [&] { return drill.runCount() > 1 && drill.completedRunCount() == drill.runCount(); });
        const auto drilled = drill.result();
        QVERIFY(!drilled.report.findings.empty() && drilled.causeOf(0) == nullptr);
        QVERIFY(drilled.report.notTested.back().contains("causes"));
    }

    void unreadRulesSuppressUnnoticedFailureFinding()
    {
        auto texts = causes_test::pairTexts();
        replaceAll(texts["east/prometheus.yml"], "- own.yml", "- /elsewhere/own.yml");
        replaceAll(texts["compose.yaml"], "'/srv/eye-east:/prometheus'", "'/srv/rules:/elsewhere'");
        verdict::DeploymentDrill drill(verdict::makeDrillInput(deploy::readDeployment(texts)).value(),
            {.explicitFailures = {{causes_test::killFailure("horn-west")}}, .isBrief = true, .cores = 1});
        drill.finish();
        const auto report = drill.result().report;
        QVERIFY2(report.isComplete && report.findings.empty(), report.headline.c_str());
        QVERIFY(joined(report.notTested).contains("not all rules were read"));
    }

    /// The drill must assume that a Compose service keeps its data across a restart, even without a declared volume.
    /// Compose reuses the anonymous volume for the next container.
    void composeRestartKeepsData()
    {
        auto texts = causes_test::pairTexts();
        replaceAll(texts["compose.yaml"], ", '/srv/horn-east:/alertmanager'", "");
        const auto input = verdict::makeDrillInput(deploy::readDeployment(texts)).value();
        QVERIFY(std::ranges::all_of(input.cluster.nodes, &lab::NodeSpec::hasVolume));
        QVERIFY(joined(input.untestedNotes).contains("the data of horn-east are gone"));
    }

    void rejectsMissingConfigAndMismatchedRepair()
    {
        auto texts = causes_test::pairTexts();
        texts.erase("west/horn.yml");
        const auto input = verdict::makeDrillInput(deploy::readDeployment(texts));
        QVERIFY(!input && input.error().message.contains("horn-west was not read"));
        QVERIFY(!verdict::withRepairApplied(causes_test::drillInputWith(causes_test::flaws().front()),
            {{.location = {.file = "west/own.yml", .line = 1, .column = 1}, .before = "other", .after = {}}}));
    }

    void redactsSecretsInExcerpts_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("path") << "url: 'https://a.example:8/T0/B0'"
                              << "url: 'https://a.example:8/<secret>'";
        QTest::newRow("user") << "url: http://me:word@a.example?key=1"
                              << "url: http://<secret>@a.example?key=<secret>";
        QTest::newRow("key") << "{routing_key: abc, timeout: 1s}"
                             << "{routing_key: <secret>, timeout: 1s}";
        QTest::newRow("quoted") << "auth_password: \"a, b\""
                                << "auth_password: \"<secret>\"";
        QTest::newRow("none") << "topologyKey: zone"
                              << "topologyKey: zone";
    }
    void redactsSecretsInExcerpts()
    {
        QFETCH(const QString, line);
        QFETCH(const QString, expectedText);
        QCOMPARE(QString::fromStdString(redact::redactExcerpt(line.toStdString())), expectedText);
    }
};

HALAB_TEST(CausesTest, "causes")
#include "causes_test.moc"
