#include "common/labs/new_lab.h"

#include "base/text.h"
#include "cluster/design/lab_text.h"
#include "common/data_folder.h"
#include "common/labs/user_labs.h"
#include "common/output/output_folder.h"
#include "host/world.h"
#include "lab/loading/lab_bundle.h"

#include <QDir>
#include <QFileInfo>
#include <QUrl>

namespace halab::app {

namespace {

constexpr char labYamlTemplate[] =
    R"(# Change this file, then run "halab lint" and "halab grade" with the name of this folder.
# docs/lab-format.md explains every key.
halab: 2
id: "@ID@"
title: "@TITLE@"
level: beginner # or intermediate, advanced
minutes: 5
objectives:
  - Follow an alert from a stopped app to the webhook
runtimes: [loopback, simulated] # a browser needs "simulated"
timings: {classroom: {}}

# The nodes. Each is reached by its name. "files" maps a path in the node to a file beside this one.
topology:
  defaults:
    alertmanager:
      files: {/etc/alertmanager/alertmanager.yml: alertmanager.yml}
      args: {config.file: /etc/alertmanager/alertmanager.yml, cluster.peer-timeout: 3s}
  nodes:
    app: {kind: target}
    prometheus:
      kind: prometheus
      files: {/etc/prometheus/prometheus.yml: prometheus.yml, /etc/prometheus/rules.yml: rules.yml}
      args: {config.file: /etc/prometheus/prometheus.yml}
    alertmanager-1: {kind: alertmanager}
    alertmanager-2: {kind: alertmanager, args: {cluster.peer: "alertmanager-1:9094"}}
    webhook: {kind: receiver}

# The first step begins when all of these are true.
ready:
  - id: scraped
    title: Prometheus has scraped the app
    prom.target: {at: prometheus, instance: "app:8080", health: up}
    eventually: {within: 20s}
  - id: joined
    title: both Alertmanagers are ready
    am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2, status: ready}
    eventually: {within: 20s}

# The points of all checks must add up to 100.
steps:
  - id: stop
    title: Stop the app
    text: "{{do stop app}}. Watch what the webhook receives."
    kind: do # the student acts
    anchor: {kind: node.stopped, at: app} # this event starts the clock of the checks
    solve: [{stop: {node: app}}] # what "Solve it" and "halab grade" do
    hints:
      - {after: 30s, say: Only app has to stop. Leave the other nodes running.}
    checks:
      - id: firing
        title: The alert is firing
        points: 30
        prom.alert: {at: prometheus, match: {alertname: AppDown}, state: firing}
        eventually: {within: 15s}
        pass: It fired {{elapsed}} after the stop.
        fail:
          - say: The alert did not fire. Leave the app stopped and Prometheus running.
      - id: notified
        title: The webhook receives a notification
        points: 30
        notification: {receiver: webhook, status: firing, match: {alertname: AppDown}}
        eventually: {within: 20s}
        pass: "{{from}} sent it {{elapsed}} after the stop."
        fail:
          - say: No notification arrived. Leave the Alertmanagers and the webhook running.

  - id: why
    title: The other Alertmanager
    text: Both Alertmanagers have the alert, but only one of them notifies.
    kind: quiz # the student answers
    solve: [{answer: {id: reason, value: log}}] # the ids of the question and of the right choice
    checks:
      - id: answered
        title: Why the other one sends nothing
        points: 40
        answer:
          id: reason
          ask: Why does the other Alertmanager not send a notification?
          choices:
            log: Its notification log says that its peer has sent one
            leader: The two have elected a leader
          is: log
          wrong:
            leader: Alertmanagers elect no leader. Look at the other one. {{do decisions NODE}}.
        pass: Yes. Gossip copies each entry of the notification log to the peers.

finish:
  text: Prometheus sent the alert to both Alertmanagers, and the webhook was notified.
grading: {pass: 70}
)";

constexpr char prometheusConfigTemplate[] = R"(# The intervals are short, so that nobody has to wait.
global:
  scrape_interval: 2s
  scrape_timeout: 1s
  evaluation_interval: 2s

rule_files: [rules.yml]

alerting:
  alertmanagers:
    - static_configs:
        - targets: ["alertmanager-1:9093", "alertmanager-2:9093"]

scrape_configs:
  - job_name: app
    static_configs:
      - targets: ["app:8080"]
)";

constexpr char rulesTemplate[] = R"(groups:
  - name: apps
    rules:
      - alert: AppDown
        expr: up{job="app"} == 0
        for: 4s
)";

constexpr char alertmanagerConfigTemplate[] = R"(route:
  receiver: webhook
  group_by: [alertname]
  group_wait: 2s
  group_interval: 6s

receivers:
  - name: webhook
    webhook_configs:
      - url: http://webhook:8080/
)";

/// Returns the YAML comment that points editors to the lab schema, or an empty string if the schema is not found. An
/// installation has the schema next to the labs folder. The source tree has it in resources/.
std::string schemaComment()
{
    const QDir labs(QString::fromStdString(labsFolder()));
    for (const auto* path : {"../halab-lab.schema.json", "../resources/halab-lab.schema.json"})
        if (const QFileInfo schema(labs, QLatin1String(path)); schema.isFile())
            return "# yaml-language-server: $schema=" +
                QUrl::fromLocalFile(schema.canonicalFilePath()).toEncoded().toStdString() + "\n";
    return {};
}

} // namespace

Result<std::string> folderForNewLab(const std::string& name)
{
    if (name != lab::labIdFromTitle(name))
        return fail(ErrorKind::InvalidInput,
            "“" + name +
                "” is not a name for a lab. Use up to 60 lowercase letters and digits, with a dash between words: "
                "first-steps");
    const auto builtInPath = QString::fromStdString(labsFolder() + "/" + name);
    if (QFileInfo::exists(builtInPath) || QFileInfo::exists(builtInPath + QStringLiteral(".yaml")))
        return fail(ErrorKind::InvalidInput, "HA Lab itself uses the name “" + name + "”. Choose another one");
    return userLabsFolder().toStdString() + "/" + name;
}

Status writeNewLab(const std::string& folder)
{
    if (const QFileInfo existing(QString::fromStdString(folder)); existing.exists() && !existing.isDir())
        return fail(ErrorKind::InvalidInput, folder + " is a file, not a folder");
    HALAB_TRY(recoverInterruptedWrite(folder));
    const auto id = lab::labIdFromTitle(std::string(fileNameOf(folder)));
    auto title = QString::fromStdString(id).replace(u'-', u' ');
    title.front() = title.front().toUpper();
    std::string exercise = labYamlTemplate;
    replaceAll(exercise, "@ID@", id);
    replaceAll(exercise, "@TITLE@", title.toStdString());
    const auto lab = lab::LabBundle::fromFiles(
        {{"lab.yaml", schemaComment() + exercise}, {"prometheus.yml", prometheusConfigTemplate},
            {"rules.yml", rulesTemplate}, {"alertmanager.yml", alertmanagerConfigTemplate}});
    HALAB_TRY(lab);
    const auto machine = makeMachineHost();
    return lab->extractTo(machine->host().disk(), folder);
}

} // namespace halab::app
