#pragma once

// Test cases for the lint rules. Every rule has a case with a mistake that the rule must report. Many rules also have
// similar, correct configurations that must cause no finding.

#include "deploy/kubernetes_workload.h"
#include "valid_pair.h"

namespace halab::test::deployed {

/// Changes to the valid deployment of valid_pair.h, and the lint rule that they should trigger.
struct RuleCase {
    const char* name;
    std::vector<TextReplacement> textChanges;
    ModelChange modelChange;
    /// ID of the rule that must report a finding, or an empty string if no rule may report one.
    const char* expectedRule;
};

inline ModelChange withFlag(const char* server, const char* flag, const char* value)
{
    return [=](Deployment& deployment) { setFlag(serverNamed(deployment, server), flag, value); };
}

inline ModelChange withAlertmanagerRelease(int minor)
{
    return [=](Deployment& deployment) {
        for (auto& server : deployment.servers)
            if (server.kind == deploy::ServerKind::Alertmanager)
                server.version = deploy::Version{.minor = minor};
    };
}

inline TextReplacement mailToPort465(const std::string& more)
{
    return {"alertmanager.yml", "- name: pager",
        "- name: pager\n  email_configs: [{to: a@b.example, from: a@b.example, smarthost: 'mail.example:465'" + more +
            "}]"};
}

inline TextReplacement ruleReading(const std::string& selector)
{
    return {"rules.yml", "  - alert: Watchdog",
        "  - {alert: Off, expr: '" + selector + " == 0', for: 5m}\n  - alert: Watchdog"};
}

inline TextReplacement jobScraping(const std::string& address, const std::string& path = "/metrics")
{
    return {"prometheus.yml", "scrape_configs:\n",
        "scrape_configs:\n- job_name: more\n  metrics_path: " + path + "\n  static_configs: [{targets: ['" + address +
            "'], labels: {team: db}}]\n"};
}

inline ModelChange withFlagOnBoth(
    const char* firstServer, const char* secondServer, const char* flag, const char* value)
{
    return [=](Deployment& deployment) {
        setFlag(serverNamed(deployment, firstServer), flag, value);
        setFlag(serverNamed(deployment, secondServer), flag, value);
    };
}

/// Returns a change that turns both servers of `kind` into pods of one Kubernetes workload. By default the pods have
/// required anti-affinity and cannot be drained together. `customize` can alter the workload.
inline ModelChange asPods(ServerKind kind, const std::function<void(WorkloadResource&)>& customize)
{
    return [=](Deployment& deployment) {
        WorkloadResource resource;
        resource.name = "set";
        resource.site = "here";
        resource.kind = kind;
        resource.location = {.file = "set.yaml", .line = 3};
        resource.replicas = 2;
        resource.isKubernetes = true;
        resource.antiAffinity = WorkloadResource::AntiAffinity::Required;
        resource.mayBeDrainedTogether = Tristate::No;
        customize(resource);
        for (DeployedServer& server : deployment.servers)
            if (server.kind == kind) {
                server.resource = resource.name;
                if (kind == ServerKind::Alertmanager && server.flag("cluster.reconnect-timeout") == nullptr)
                    setFlag(server, "cluster.reconnect-timeout", "5m");
            }
        deployment.resources.push_back(resource);
    };
}

/// Like asPods() for Prometheus, with the facts that a reader of manifests records.
inline ModelChange asWorkload(int replicas, const deploy::KubernetesWorkload& workload)
{
    return asPods(ServerKind::Prometheus, [=](WorkloadResource& resource) {
        resource.replicas = replicas;
        resource.kubernetes = std::make_shared<const deploy::KubernetesWorkload>(workload);
    });
}

/// Returns a change that puts a load balancer or DNS name in front of `servers`.
inline ModelChange withFrontend(const char* name, const std::vector<std::string>& servers,
    ServiceFrontend::Routing routing, Tristate hasSessionAffinity)
{
    return [=](Deployment& deployment) {
        ServiceFrontend frontend{.names = {name},
            .site = "here",
            .routing = routing,
            .hasSessionAffinity = hasSessionAffinity,
            .servers = servers,
            .ports = {},
            .location = {.file = "front.yaml", .line = 1}};
        deployment.frontends.push_back(std::move(frontend));
    };
}

/// Returns a function that modifies a test deployment. The function marks a key of the Helm values.yaml as having no
/// effect, for the given `reason`.
inline ModelChange withIgnoredKey(IgnoredSetting::Reason reason)
{
    return [=](Deployment& deployment) {
        deployment.ignoredSettings.push_back({.reason = reason,
            .key = {.value = "x", .location = {.file = "values.yaml", .line = 2}},
            .subject = "Down"});
    };
}

/// Returns a change that gives `server` its own copy of alertmanager.yml, with the (old, new) text replacements
/// applied.
inline ModelChange withSeparateAlertmanagerConfig(
    const char* server, const std::vector<std::pair<std::string, std::string>>& replacements)
{
    return [=](Deployment& deployment) {
        for (ServerFile& file : serverNamed(deployment, server).files) {
            if (file.path != "/etc/alertmanager.yml")
                continue;
            auto text = file.document.text;
            for (const auto& [before, after] : replacements)
                text.replace(text.find(before), before.size(), after);
            file.document = makeDocument(text, {.file = "other.yml", .line = 1, .column = 1});
        }
    };
}

constexpr auto replicaLabelDropYaml = "  - {regex: replica, action: labeldrop}\n";
constexpr auto alertmanagerTargetsYaml = "    - targets:\n      - am-1:9093\n      - am-2:9093\n";
constexpr auto secondAlertmanagerTargetYaml = "      - am-2:9093\n";
constexpr auto loadBalancerTargetYaml = "    - targets: [lb:9093]\n";

inline const std::vector<RuleCase>& ruleCases()
{
    using Routing = ServiceFrontend::Routing;
    static const std::vector<RuleCase> cases{
        {"a sound pair", {}, {}, ""},

        {"the label stays on alerts",
            {{"prometheus.yml", replicaLabelDropYaml, "  - {regex: other, action: labeldrop}\n"}}, {},
            "replica-label-in-alerts"},
        {"the label is made equal",
            {{"prometheus.yml", replicaLabelDropYaml, "  - {target_label: replica, replacement: any}\n"}}, {}, ""},
        {"it is dropped for these Alertmanagers",
            {{"prometheus.yml", replicaLabelDropYaml, "  - {regex: other, action: labeldrop}\n"},
                {"prometheus.yml", "  - static_configs:\n    - targets:\n      - am-1",
                    "  - alert_relabel_configs: [{regex: replica, action: labeldrop}]\n    static_configs:\n    - "
                    "targets:\n"
                    "      - am-1"}},
            {}, ""},
        {"equal labels", {{"prometheus.yml", "${REPLICA}", "a"}}, {}, "same-external-labels"},
        {"no variable", {}, [](Deployment& d) { serverNamed(d, "prom-2").environment.clear(); },
            "replica-variable-unset"},
        {"an environment that nobody knows", {},
            [](Deployment& d) {
                serverNamed(d, "prom-2").environment.clear();
                serverNamed(d, "prom-2").isEnvironmentKnown = false;
            },
            ""},
        {"a container's own name", {{"prometheus.yml", "${REPLICA}", "$HOSTNAME"}}, {}, ""},
        {"a 2.x", {},
            [](Deployment& d) {
                serverNamed(d, "prom-1").version = serverNamed(d, "prom-2").version = Version{.major = 2, .minor = 53};
            },
            "replica-variable-not-expanded"},
        {"a 2.x that does it", {},
            [](Deployment& d) {
                for (const char* name : {"prom-1", "prom-2"}) {
                    serverNamed(d, name).version = Version{.major = 2, .minor = 53};
                    setFlag(serverNamed(d, name), "enable-feature", "agent-x,expand-external-labels");
                }
            },
            ""},

        {"a balancer", {{"prometheus.yml", alertmanagerTargetsYaml, loadBalancerTargetYaml}},
            withFrontend("lb", {"am-1", "am-2"}, Routing::LoadBalanced, Tristate::No), "alerts-through-load-balancer"},
        {"a balancer that keeps a client", {{"prometheus.yml", alertmanagerTargetsYaml, loadBalancerTargetYaml}},
            withFrontend("lb", {"am-1", "am-2"}, Routing::LoadBalanced, Tristate::Yes), "alerts-through-load-balancer"},
        {"a name for each address, looked up",
            {{"prometheus.yml", "  - static_configs:\n    - targets:\n      - am-1:9093\n      - am-2:9093\n",
                "  - dns_sd_configs: [{names: [lb], type: A, port: 9093}]\n"}},
            withFrontend("lb", {"am-1", "am-2"}, Routing::AddressPerServer, Tristate::No), ""},
        {"a balancer, looked up",
            {{"prometheus.yml", "  - static_configs:\n    - targets:\n      - am-1:9093\n      - am-2:9093\n",
                "  - dns_sd_configs: [{names: [lb], type: A, port: 9093}]\n"}},
            withFrontend("lb", {"am-1", "am-2"}, Routing::LoadBalanced, Tristate::No), "alerts-through-load-balancer"},
        {"one is not told", {{"prometheus.yml", secondAlertmanagerTargetYaml, ""}}, {}, "alertmanager-not-told"},
        {"the gossip port", {{"prometheus.yml", secondAlertmanagerTargetYaml, "      - am-2:9094\n"}}, {},
            "gossip-port-as-target"},
        {"another path", {}, withFlag("am-2", "web.external-url", "http://am-2:9093/am/"), "path-prefix-missing"},
        {"another path, which is told",
            {{"prometheus.yml", "  - static_configs:\n    - targets:\n      - am-1",
                 "  - path_prefix: /am\n    static_configs:\n    - targets:\n      - am-1"},
                {"prometheus.yml", "am-1:9093, am-2:9093, node-1:9100]",
                    "node-1:9100]\n- job_name: am\n  metrics_path: /am/metrics\n  static_configs: [{targets: "
                    "['am-1:9093', 'am-2:9093']}]"}},
            withFlagOnBoth("am-1", "am-2", "web.route-prefix", "/am"), ""},
        {"a path that nothing answers at", {}, withFlag("prom-2", "web.route-prefix", "/eye"), "scrape-path-wrong"},
        {"another path outside only", {},
            [](Deployment& d) {
                setFlag(serverNamed(d, "am-2"), "web.external-url", "http://am-2:9093/am/");
                setFlag(serverNamed(d, "am-2"), "web.route-prefix", "/");
            },
            ""},
        {"a name that nobody has", {{"prometheus.yml", secondAlertmanagerTargetYaml, "      - am-3:9093\n"}}, {},
            "alertmanager-unknown"},
        {"a name that may be elsewhere", {{"prometheus.yml", secondAlertmanagerTargetYaml, "      - am-3:9093\n"}},
            [](Deployment& d) { d.sitesWithExternalNames.emplace_back("here"); }, ""},
        {"a container's own localhost", {{"prometheus.yml", secondAlertmanagerTargetYaml, "      - localhost:9093\n"}},
            [](Deployment& d) {
                for (DeployedServer& server : d.servers)
                    server.detectsOwnAddress = Tristate::Yes;
            },
            "alertmanager-unknown"},

        {"no peers", {},
            [](Deployment& d) {
                for (const char* name : {"am-1", "am-2"})
                    std::erase_if(
                        serverNamed(d, name).flags, [](const ServerFlag& flag) { return flag.name == "cluster.peer"; });
            },
            "cluster-not-connected"},
        {"only one names the other", {},
            [](Deployment& d) {
                std::erase_if(
                    serverNamed(d, "am-2").flags, [](const ServerFlag& flag) { return flag.name == "cluster.peer"; });
            },
            ""},
        {"the port of old", {}, withFlagOnBoth("am-1", "am-2", "cluster.listen-address", "0.0.0.0:6783"),
            "cluster-not-connected"},
        {"TCP alone", {}, [](Deployment& d) { serverNamed(d, "am-2").gossipIngressPorts.front().udp = false; },
            "gossip-half-open"},
        {"TCP alone, by TLS", {},
            [](Deployment& d) {
                serverNamed(d, "am-2").gossipIngressPorts.front().udp = false;
                setFlag(serverNamed(d, "am-2"), "cluster.tls-config", "tls.yml");
            },
            ""},
        {"gossip is off", {}, withFlag("am-2", "cluster.listen-address", ""), "cluster-switched-off"},
        {"a peer too many", {},
            [](Deployment& d) {
                serverNamed(d, "am-1").flags.push_back(
                    {.name = "cluster.peer", .value = {.value = "am-3:9094", .location = {}}});
            },
            "peer-not-resolvable"},
        {"a map of flags", {}, withIgnoredKey(IgnoredSetting::Reason::DuplicateMapKey), "cluster-peer-once"},

        {"an address of the inside", {}, [](Deployment& d) { serverNamed(d, "am-1").detectsOwnAddress = Tristate::No; },
            "advertise-address-missing"},
        {"it is said outright", {},
            [](Deployment& d) {
                serverNamed(d, "am-1").detectsOwnAddress = Tristate::No;
                setFlag(serverNamed(d, "am-1"), "cluster.advertise-address", "192.0.2.11:9094");
            },
            ""},
        {"a name as address", {}, withFlag("am-1", "cluster.advertise-address", "am-1:9094"),
            "advertise-address-is-a-name"},
        {"every address", {}, withFlag("am-1", "cluster.advertise-address", "0.0.0.0:9094"),
            "advertised-address-unreachable"},
        {"an address of its own alone", {}, withFlag("am-1", "cluster.advertise-address", "127.0.0.1:9094"),
            "advertised-address-unreachable"},
        {"the port for browsers", {}, withFlag("am-1", "cluster.advertise-address", "192.0.2.11:9093"),
            "advertised-address-unreachable"},
        {"a port that is forwarded", {},
            [](Deployment& d) {
                setFlag(serverNamed(d, "am-1"), "cluster.advertise-address", "192.0.2.11:9093");
                serverNamed(d, "am-1").publishedPorts = {
                    {.port = 9094, .address = {}, .hostPort = 9093, .location = {}}};
            },
            ""},
        {"a port that may be forwarded", {}, withFlag("am-1", "cluster.advertise-address", "192.0.2.11:19094"), ""},
        {"different labels", {}, withFlag("am-2", "cluster.label", "b"), "cluster-labels-differ"},
        {"one label", {}, withFlagOnBoth("am-1", "am-2", "cluster.label", "b"), ""},
        {"one name for both", {}, withFlagOnBoth("am-1", "am-2", "cluster.peer-name", "am"), "peer-names-equal"},
        {"pods without a label", {}, asPods(ServerKind::Alertmanager, [](WorkloadResource&) {}),
            "cluster-without-a-label"},

        {"another receiver", {{"alertmanager.yml", "[alertname = Watchdog]", "[alertname = Watchdog]"}},
            withSeparateAlertmanagerConfig(
                "am-2", {{"receiver: pager", "receiver: phone"}, {"name: pager", "name: phone"}}),
            "alertmanager-configs-differ"},
        {"another time", {},
            withSeparateAlertmanagerConfig("am-2", {{"receiver: pager", "group_wait: 10s\n  receiver: pager"}}),
            "alertmanager-configs-differ"},
        {"a long repeat", {{"alertmanager.yml", "4h", "6d"}}, {}, "repeat-beyond-retention"},
        {"a long repeat, remembered", {{"alertmanager.yml", "4h", "6d"}},
            withFlagOnBoth("am-1", "am-2", "data.retention", "240h"), ""},
        {"a long wait", {{"alertmanager.yml", "group_interval: 5m", "group_interval: 5m\n  group_wait: 10m"}}, {},
            "long-group-wait"},
        {"a range with one sample",
            {{"rules.yml", "  - alert: Watchdog",
                "  - {alert: Slow, expr: 'rate(jobs[5s]) < 1'}\n  - alert: Watchdog"}},
            {}, "range-too-short"},
        {"a secret that is not mounted",
            {{"alertmanager.yml", "url: \"https://pager.example.com/\"", "url_file: /run/secrets/pager"}},
            [](Deployment& d) { serverNamed(d, "am-1").syntax = halab::deploy::ServerSyntax::Compose; },
            "secret-not-mounted"},
        {"a short turn", {}, withFlagOnBoth("am-1", "am-2", "cluster.peer-timeout", "5s"), "peer-timeout-too-short"},
        {"a slow receiver",
            {{"alertmanager.yml", "{url: \"https://pager.example.com/\"}",
                "{url: \"https://pager.example.com/\", timeout: 20s}"}},
            {}, "peer-timeout-too-short"},
        {"an early round", {{"alertmanager.yml", "group_interval: 5m", "group_interval: 15s"}}, {},
            "flush-before-last-in-line"},
        {"a short round that is long enough", {{"alertmanager.yml", "group_interval: 5m", "group_interval: 16s"}}, {},
            ""},
        {"the lab's webhook", {{"alertmanager.yml", "https://pager.example.com/", "http://webhook:8080/"}}, {},
            "lab-receiver-left"},
        {"a webhook that is here", {{"alertmanager.yml", "https://pager.example.com/", "http://webhook:8080/"}},
            [](Deployment& d) {
                DeployedServer webhook;
                webhook.name = "webhook";
                webhook.names = {"webhook"};
                webhook.site = "here";
                d.servers.push_back(std::move(webhook));
            },
            ""},
        {"nobody at the root",
            {{"alertmanager.yml", "- name: pager\n  webhook_configs: [{url: \"https://pager.example.com/\"}]",
                "- name: pager"}},
            {}, "nobody-is-told"},
        {"nobody for pages",
            {{"alertmanager.yml", "  - matchers: [alertname = Watchdog]",
                 "  - {matchers: [severity = page], receiver: chat}\n  - matchers: [alertname = Watchdog]"},
                {"alertmanager.yml", "- name: heartbeat", "- name: chat\n- name: heartbeat"}},
            {}, "nobody-is-told"},
        {"nobody, as the name says",
            {{"alertmanager.yml", "  - matchers: [alertname = Watchdog]",
                 "  - {matchers: [severity = page], receiver: blackhole}\n  - matchers: [alertname = Watchdog]"},
                {"alertmanager.yml", "- name: heartbeat", "- name: blackhole\n- name: heartbeat"}},
            {}, ""},

        {"a blocked sender", {},
            [](Deployment& d) { serverNamed(d, "am-1").blockedSenders["prom-1"] = {.file = "policy.yaml"}; },
            "alerts-not-accepted"},
        {"a mistyped severity",
            {{"alertmanager.yml", "receivers:",
                "  - {matchers: [severity = paeg], receiver: desk}\nreceivers:\n- {name: desk, webhook_configs: [{url: "
                "'http://desk.example/'}]}"}},
            {}, "receiver-unreached"},
        {"a second route of the pager for an unknown job",
            {{"alertmanager.yml", "receivers:", "  - {matchers: [job = gone], receiver: pager}\nreceivers:"}}, {},
            "route-unreached"},
        {"a route for a label of the series",
            {{"rules.yml", "    expr: vector(1)\n", "    expr: vector(1)\n  - {alert: Busy, expr: disk_busy > 1}\n"},
                {"alertmanager.yml", "receivers:",
                    "  - {matchers: [disk = sda], receiver: desk}\nreceivers:\n- {name: desk, webhook_configs: [{url: "
                    "'http://desk.example/'}]}"}},
            {}, ""},
        {"the heartbeat inhibits",
            {{"alertmanager.yml", "receivers:",
                "inhibit_rules: [{source_matchers: [severity != page], target_matchers: [severity = "
                "page]}]\nreceivers:"}},
            {}, "always-inhibited"},
        {"an alert is inhibited on purpose",
            {{"alertmanager.yml", "receivers:", "inhibit_rules: [{target_matchers: [alertname = Down]}]\nreceivers:"}},
            {}, ""},
        {"the heartbeat has no job",
            {{"alertmanager.yml", "receivers:",
                "inhibit_rules: [{source_matchers: [severity != page], target_matchers: [severity = page], equal: "
                "[job]}]\nreceivers:"}},
            {}, ""},
        {"no page on Sundays",
            {{"alertmanager.yml", "receivers:",
                "  - {mute_time_intervals: [rest]}\ntime_intervals: [{name: rest, time_intervals: [{weekdays: "
                "[sunday]}]}]\nreceivers:"}},
            {}, "alert-muted"},
        {"another route on Sundays",
            {{"alertmanager.yml", "receivers:",
                "  - {mute_time_intervals: [rest], continue: true}\n  - {active_time_intervals: "
                "[rest]}\ntime_intervals: [{name: rest, time_intervals: [{weekdays: [sunday]}]}]\nreceivers:"}},
            {}, ""},
        {"pages are dropped",
            {{"prometheus.yml",
                "  alertmanagers:", "  - {action: drop, source_labels: [severity], regex: page}\n  alertmanagers:"}},
            {}, "always-dropped"},
        {"some series are dropped",
            {{"prometheus.yml",
                "  alertmanagers:", "  - {action: drop, source_labels: [stage], regex: test}\n  alertmanagers:"}},
            {}, ""},
        {"an undefined template",
            {{"alertmanager.yml", "- name: pager",
                "- name: pager\n  pagerduty_configs: [{routing_key: a, description: '{{ template \"mine\" . }}'}]"}},
            {}, "template-undefined"},
        {"port 465 before 0.31", {mailToPort465("")}, withAlertmanagerRelease(28), "mail-needs-tls-twice"},
        {"port 465 without STARTTLS", {mailToPort465(", require_tls: False")}, withAlertmanagerRelease(28), ""},
        {"port 465 since 0.31", {mailToPort465("")}, withAlertmanagerRelease(31), ""},
        {"a default template",
            {{"alertmanager.yml", "- name: pager",
                "- name: pager\n  pagerduty_configs: [{routing_key: a, description: '{{ template \"__subject\" . "
                "}}'}]"}},
            {}, ""},
        {"a webhook in the container", {{"alertmanager.yml", "pager.example.com", "localhost:5001"}},
            [](Deployment& d) { serverNamed(d, "am-1").detectsOwnAddress = Tristate::Yes; }, "receiver-on-localhost"},
        {"a rule for no job",
            {{"rules.yml", "  - alert: Watchdog",
                "  - {alert: Full, expr: 'free{job=\"al\"} < 1', for: 5m}\n  - alert: Watchdog"}},
            {}, "series-not-scraped"},
        {"a rule for no exporter", {ruleReading("pg_up")}, {}, "series-not-scraped"},
        {"a rule for an exporter", {ruleReading("pg_up"), jobScraping("db.example:9187")}, {}, ""},
        {"a rule for an unknown program", {ruleReading("pg_up"), jobScraping("db.example:8080")}, {}, ""},
        {"a rule that names the job of a text file", {ruleReading("pg_up{job=\"all\"}")}, {}, ""},
        {"a probe at /metrics", {ruleReading("probe_success{job=\"more\"}"), jobScraping("web.example:9115")}, {},
            "series-not-scraped"},
        {"a probe at /probe", {ruleReading("probe_success"), jobScraping("web.example:9115", "/probe")}, {}, ""},
        {"a team that only the servers could have",
            {ruleReading("pg_up"), jobScraping("db.example:9187"),
                {"alertmanager.yml", "  routes:\n", "  routes:\n  - {matchers: [team = bd], receiver: team}\n"},
                {"alertmanager.yml", "receivers:\n",
                    "receivers:\n- {name: team, webhook_configs: [{url: 'https://team.example.com/'}]}\n"}},
            {}, "receiver-unreached"},

        {"Opsgenie",
            {{"alertmanager.yml", "webhook_configs: [{url: \"https://pager.example.com/\"}]",
                "opsgenie_configs: [{api_key: a}]"}},
            {}, "opsgenie-ends"},
        {"Opsgenie in Europe",
            {{"alertmanager.yml", "webhook_configs: [{url: \"https://pager.example.com/\"}]",
                "opsgenie_configs: [{api_key: a, api_url: \"https://api.eu.opsgenie.com/\"}]"}},
            {}, "opsgenie-ends"},
        {"Opsgenie's successor",
            {{"alertmanager.yml", "webhook_configs: [{url: \"https://pager.example.com/\"}]",
                "opsgenie_configs: [{api_key: a, api_url: \"https://api.atlassian.com/jsm/ops/integration/\"}]"}},
            {}, ""},
        {"the successor for all receivers",
            {{"alertmanager.yml", "webhook_configs: [{url: \"https://pager.example.com/\"}]",
                 "opsgenie_configs: [{api_key: a}]"},
                {"alertmanager.yml", "route:",
                    "global: {opsgenie_api_url: \"https://api.atlassian.com/jsm/ops/integration/\"}\nroute:"}},
            {}, ""},
        {"old webhooks of Teams",
            {{"alertmanager.yml", "webhook_configs: [{url: \"https://pager.example.com/\"}]",
                "msteams_configs: [{webhook_url: \"https://example.webhook.office.com/webhookb2/a\"}]"}},
            {}, "teams-webhooks-ended"},
        {"old webhooks of Teams in a file",
            {{"alertmanager.yml", "webhook_configs: [{url: \"https://pager.example.com/\"}]",
                "msteams_configs: [{webhook_url_file: secrets/teams}]"}},
            {}, "teams-webhooks-ended"},
        {"a translator for Teams",
            {{"alertmanager.yml", "webhook_configs: [{url: \"https://pager.example.com/\"}]",
                "msteams_configs: [{webhook_url: \"http://teams-cards:2000/\"}]"}},
            {}, ""},
        {"workflows of Teams",
            {{"alertmanager.yml", "webhook_configs: [{url: \"https://pager.example.com/\"}]",
                "msteamsv2_configs: [{webhook_url: \"https://prod.logic.azure.com/workflows/a\"}]"}},
            {}, ""},

        {"no heartbeat", {{"rules.yml", "vector(1)", "absent(up)"}}, {}, "no-dead-mans-switch"},
        {"a heartbeat in other words", {{"rules.yml", "vector(1)", "up{job=\"all\"} == 1"}}, {}, ""},
        {"an alert of the evening", {{"rules.yml", "vector(1)", "hour() > 18"}}, {}, "no-dead-mans-switch"},
        {"a rare heartbeat", {{"alertmanager.yml", "    repeat_interval: 5m\n", ""}}, {}, "dead-mans-switch-muted"},
        {"a heartbeat for nobody",
            {{"alertmanager.yml", "\n  webhook_configs: [{url: \"https://heartbeat.example.com/\"}]", ""}}, {},
            "dead-mans-switch-muted"},

        {"one machine", {},
            [](Deployment& d) {
                for (DeployedServer& server : d.servers)
                    server.machine = "one";
            },
            "one-machine"},
        {"one zone", {},
            [](Deployment& d) {
                for (DeployedServer& server : d.servers)
                    server.placement.zone = "west";
            },
            "one-zone"},
        {"one of each",
            {{"prometheus.yml", secondAlertmanagerTargetYaml, ""},
                {"prometheus.yml", "prom-2:9090, am-1:9093, am-2:9093", "am-1:9093"}},
            [](Deployment& d) {
                std::erase_if(d.servers, [](const DeployedServer& flag) { return flag.name.ends_with("-2"); });
                std::erase_if(
                    serverNamed(d, "am-1").flags, [](const ServerFlag& flag) { return flag.name == "cluster.peer"; });
                serverNamed(d, "prom-1").prometheus.reset();
            },
            "single"},
        {"pods on any node", {},
            asPods(ServerKind::Prometheus,
                [](WorkloadResource& r) { r.antiAffinity = WorkloadResource::AntiAffinity::No; }),
            "same-node"},
        {"pods on nodes of their own", {}, asPods(ServerKind::Prometheus, [](WorkloadResource&) {}), ""},
        {"pods that go together", {},
            asPods(ServerKind::Prometheus, [](WorkloadResource& r) { r.mayBeDrainedTogether = Tristate::Yes; }),
            "drained-together"},
        {"a budget that blocks", {},
            asPods(ServerKind::Prometheus, [](WorkloadResource& r) { r.blockingBudget = r.location; }),
            "budget-blocks-drains"},
        {"an invalid budget", {},
            asPods(ServerKind::Prometheus,
                [](WorkloadResource& r) {
                    r.rejectedBudget = {"invalid", r.location};
                }),
            "budget-refused"},
        {"a pending pod", {}, asPods(ServerKind::Prometheus, [](WorkloadResource& r) { r.pendingPods = 1; }),
            "pod-unschedulable"},
        {"one volume for two claims", {},
            asWorkload(2, {.volumeSupply = deploy::KubernetesWorkload::VolumeSupply::VolumeTaken}),
            "claim-never-binds"},
        {"volumes outside the files", {},
            asWorkload(2, {.volumeSupply = deploy::KubernetesWorkload::VolumeSupply::Unknown}), ""},
        {"a rolling update with a claim", {},
            asWorkload(1, {.update = deploy::KubernetesWorkload::Update::StartsNewPodFirst, .holdsVolumeAlone = true}),
            "update-waits-for-volume"},
        {"updates on delete", {}, asWorkload(2, {.update = deploy::KubernetesWorkload::Update::WaitsForDelete}),
            "update-skips-pods"},
        {"a pod below an ordinary Service", {},
            [](Deployment& d) {
                asPods(ServerKind::Alertmanager, [](WorkloadResource&) {})(d);
                withFrontend("am", {"am-1", "am-2"}, Routing::LoadBalanced, Tristate::No)(d);
                serverNamed(d, "am-2").names.emplace_back("am-2.am");
                setFlag(serverNamed(d, "am-1"), "cluster.peer", "am-2.am:9094");
                withFlagOnBoth("am-1", "am-2", "cluster.label", "quay")(d);
            },
            "service-not-headless"},
        {"an impatient probe", {},
            [](Deployment& d) {
                serverNamed(d, "prom-2").startupDeadline = {std::chrono::seconds{30}, "livenessProbe", {}};
            },
            "killed-while-replaying"},
        {"graphs that jump", {}, withFrontend("q", {"prom-1", "prom-2"}, Routing::LoadBalanced, Tristate::No),
            "queries-take-turns"},
        {"graphs that stay", {}, withFrontend("q", {"prom-1", "prom-2"}, Routing::LoadBalanced, Tristate::Yes), ""},

        {"one folder for two", {}, [](Deployment& d) { serverNamed(d, "prom-2").storage.identity = "prom-1"; },
            "shared-data-folder"},
        {"no volume", {}, [](Deployment& d) { serverNamed(d, "am-2").storage.outlivesServer = Tristate::No; },
            "forgetful"},
        {"a file by itself", {},
            [](Deployment& d) {
                for (ServerFile& file : serverNamed(d, "prom-2").files)
                    file.isMountedAlone = true;
            },
            "file-mounted-alone"},
        {"NFS", {}, [](Deployment& d) { serverNamed(d, "prom-2").storage.isNetworkFileSystem = Tristate::Yes; },
            "network-file-system"},

        {"targets that vanish",
            {{"prometheus.yml", "  static_configs:\n  - targets: [prom-1",
                "  dns_sd_configs: [{names: [x], type: A, port: 1}]\n  static_configs:\n  - targets: [prom-1"}},
            {}, "gone-target-not-down"},
        {"targets in files",
            {{"prometheus.yml", "  static_configs:\n  - targets: [prom-1",
                "  file_sd_configs: [{files: [x.json]}]\n  static_configs:\n  - targets: [prom-1"}},
            {}, ""},
        {"targets that are counted",
            {{"prometheus.yml", "  static_configs:\n  - targets: [prom-1",
                 "  dns_sd_configs: [{names: [x], type: A, port: 1}]\n  static_configs:\n  - targets: [prom-1"},
                {"rules.yml", "  - alert: Watchdog",
                    "  - {alert: Few, expr: 'count(up{job=\"all\"}) < 5', for: 5m}\n  - alert: Watchdog"}},
            {}, ""},
        {"a short wait", {{"rules.yml", "for: 2m", "for: 20s"}, {"rules.yml", "  rules:", "  interval: 10s\n  rules:"}},
            {}, "for-shorter-than-a-scrape"},
        {"a short wait that ends after the next scrape", {{"rules.yml", "for: 2m", "for: 20s"}}, {}, ""},
        {"two scrapes", {{"rules.yml", "for: 2m", "for: 1m"}}, {}, ""},
        {"no wait", {{"rules.yml", "    for: 2m\n", ""}}, {}, "for-shorter-than-a-scrape"},
        {"no wait, and no need",
            {{"rules.yml", "    expr: up == 0\n    for: 2m\n", "    expr: increase(errors_total[5m]) > 0\n"}}, {},
            "down-without-alert"},
        {"rare scrapes",
            {{"prometheus.yml", "- job_name: all\n", "- job_name: all\n  scrape_interval: 3m\n"},
                {"rules.yml", "for: 2m", "for: 10m"}},
            {}, "for-shorter-than-a-scrape"},
        {"a rule file that is not there", {{"prometheus.yml", "[rules.yml]", "[rules.yml, more.yml]"}}, {},
            "rule-file-missing"},
        {"a pattern for none", {{"prometheus.yml", "[rules.yml]", "[rules.yml, 'more/*.yml']"}}, {},
            "rule-file-missing"},
        {"a folder that nobody can look into", {{"prometheus.yml", "[rules.yml]", "[rules.yml, 'more/*.yml']"}},
            [](Deployment& d) {
                for (DeployedServer& server : d.servers)
                    server.areFilesKnown = false;
            },
            ""},

        {"another rule", {},
            [](Deployment& d) {
                for (ServerFile& file : serverNamed(d, "prom-2").files)
                    if (file.path == "/etc/rules.yml")
                        file.document = makeDocument(file.document.text + "  - {alert: More, expr: x > 1}\n",
                            {.file = "other.yml", .line = 1, .column = 1});
            },
            "prometheus-servers-differ"},
        {"nobody watches", {{"prometheus.yml", "am-1:9093, am-2:9093, node", "am-1:9093, node"}}, {}, "nobody-watches"},

        {"nobody is alerted", {{"rules.yml", "expr: up == 0", "expr: up{job=\"web\"} == 0"}}, {},
            "down-without-alert series-not-scraped"},
        {"only another target is alerted", {{"rules.yml", "expr: up == 0", "expr: node_load1 > 9"}}, {},
            "down-without-alert"},
        {"alerted by a count",
            {{"rules.yml", "expr: up == 0",
                "expr: count(prometheus_build_info) < 2 or count(alertmanager_build_info) < 2"}},
            {}, ""},
        {"alerted by a recording rule",
            {{"rules.yml", "expr: up == 0", "expr: job:up:min == 0"},
                {"rules.yml", "  - alert: Watchdog",
                    "  - {record: 'job:up:min', expr: min by (job) (up)}\n  - alert: Watchdog"}},
            {}, ""},

        {"a flag of old", {}, withFlag("prom-1", "storage.tsdb.retention", "15d"), "flag-refused"},
        {"a flag of today", {}, withFlag("prom-1", "storage.tsdb.retention.time", "15d"), ""},
        {"a flag of the other program", {}, withFlag("prom-1", "cluster.label", "a"), "flag-refused"},
        {"a flag of a release that nobody here knows", {},
            [](Deployment& d) {
                setFlag(serverNamed(d, "prom-1"), "storage.tsdb.next-idea", "1");
                serverNamed(d, "prom-1").version = Version{.major = 3, .minor = 99};
            },
            ""},
        {"a flag for a wrapper", {},
            [](Deployment& d) {
                setFlag(serverNamed(d, "prom-1"), "storage.tsdb.retention", "15d");
                serverNamed(d, "prom-1").receivesFlagsDirectly = false;
            },
            ""},
        {"a key that no release has", {{"alertmanager.yml", "route:\n  receiver", "cluster: {}\nroute:\n  receiver"}},
            {}, "key-refused"},
        {"a receiver that is not there", {{"alertmanager.yml", "receiver: pager", "receiver: Pager"}}, {},
            "file-refused"},
        {"samples expire before the alert fires",
            {{"prometheus.yml", "scrape_configs:\n", "scrape_configs:\n- {job_name: slow, scrape_interval: 8m}\n"},
                {"rules.yml", "expr: up == 0", "expr: up{job='all'} == 0"},
                {"rules.yml", "  - alert: Watchdog",
                    "  - {alert: Low, expr: 'level{job=\"slow\"} < 1', for: 20m}\n  - alert: Watchdog"}},
            {}, "alert-never-fires"},
        {"a range bridges slow scrapes",
            {{"prometheus.yml", "scrape_configs:\n", "scrape_configs:\n- {job_name: slow, scrape_interval: 8m}\n"},
                {"rules.yml", "expr: up == 0", "expr: up{job='all'} == 0"},
                {"rules.yml", "  - alert: Watchdog",
                    "  - {alert: Low, expr: 'last_over_time(level{job=\"slow\"}[20m]) < 1', for: 20m}\n  - alert: "
                    "Watchdog"}},
            {}, ""},
        {"a mounted rule file is not listed", {},
            [](Deployment& d) {
                serverNamed(d, "prom-1")
                    .files.push_back({.path = "/etc/more.yml",
                        .document = makeDocument("groups: [{name: a, rules: [{alert: Low, expr: level < 1}]}]",
                            {.file = "more.yml", .line = 1}),
                        .mountLocation = {}});
            },
            "rule-not-loaded"},
        {"a scrape target with a wrong port", {{"prometheus.yml", "prom-2:9090", "prom-2:9091"}}, {},
            "scrape-address-wrong"},
        {"a container that publishes no port to the second machine", {},
            [](Deployment& deployment) {
                serverNamed(deployment, "node-1").image = "prom/node-exporter";
                serverNamed(deployment, "node-1").machine = "machine-1";
                serverNamed(deployment, "prom-1").publishedPorts = {
                    {.port = 9090, .address = "10.0.0.1", .hostPort = 9090, .location = {}}};
                serverNamed(deployment, "prom-2").extraHostNames = {"node-1"};
                serverNamed(deployment, "prom-2").addressByName = {{"node-1", "10.0.0.1"}};
            },
            "reached-by-one-replica"},
        {"one instance label for two targets",
            {{"prometheus.yml", ", node-1:9100]",
                "]\n  - {targets: [node-1:9100, node-1:9101], labels: {instance: a}}"}},
            {}, "targets-with-same-labels"},
        {"one target twice", {{"prometheus.yml", "node-1:9100]", "node-1:9100, node-1:9100]"}}, {}, ""},
        {"a webhook with a wrong port", {{"alertmanager.yml", "https://pager.example.com/", "http://prom-1:9091/"}}, {},
            "receiver-address-wrong"},
        {"one port for the API and for gossip",
            {{"prometheus.yml", "      - am-1:9093\n      - am-2:9093", "      - am-1:9094\n      - am-2:9094"},
                {"prometheus.yml", "am-1:9093, am-2:9093", "am-1:9094, am-2:9094"}},
            withFlagOnBoth("am-1", "am-2", "web.listen-address", ":9094"), "port-taken-twice"},
        {"one destination twice",
            {{"alertmanager.yml", "[{url: \"https://pager.example.com/\"}]",
                "[{url: 'https://pager.example.com/'}, {url: 'https://pager.example.com/'}]"}},
            {}, "two-integrations"},
        {"two destinations",
            {{"alertmanager.yml", "[{url: \"https://pager.example.com/\"}]",
                "[{url: 'https://pager.example.com/'}, {url: 'https://chat.example.com/'}]"}},
            {}, ""},
        {"a heartbeat's name on a rule that does not fire", {{"rules.yml", "vector(1)", "vector(1) > 2"}}, {},
            "no-dead-mans-switch"},
        {"an Alertmanager without a port", {{"prometheus.yml", "- am-2:9093", "- am-2"}}, {}, "alertmanager-unknown"},
        {"a balancer besides each Alertmanager", {{"prometheus.yml", "- am-2:9093", "- am-2:9093\n      - lb:9093"}},
            withFrontend("lb", {"am-1", "am-2"}, Routing::LoadBalanced, Tristate::No), ""},
        {"a value in a label", {{"rules.yml", "{severity: page}", "{severity: page, up: '{{ $value }}'}"}}, {},
            "value-in-label"},
        {"an API that is gone",
            {{"prometheus.yml", "  - static_configs:\n    - targets:\n      - am-1",
                "  - api_version: v1\n    static_configs:\n    - targets:\n      - am-1"}},
            {}, "alert-api-refused"},

        {"a chart", {}, withIgnoredKey(IgnoredSetting::Reason::NotReadByChart), "chart-ignores-it"},
        {"a refused key", {}, withIgnoredKey(IgnoredSetting::Reason::RefusedByOperator), "operator-refuses-key"},
        {"no selector", {}, withIgnoredKey(IgnoredSetting::Reason::NoScrapeSelector), "operator-writes-no-config"},
        {"a Secret's key", {}, withIgnoredKey(IgnoredSetting::Reason::SecretWithoutKey), "operator-ignores-secret"},
        {"a top route", {}, withIgnoredKey(IgnoredSetting::Reason::RouteWithoutReceiver), "operator-skips-config"},
        {"a namespace", {}, withIgnoredKey(IgnoredSetting::Reason::NamespaceMatcher), "namespace-matcher"},
        {"an open switch", {},
            [](Deployment& d) {
                setFlag(serverNamed(d, "prom-1"), "web.enable-lifecycle", "");
                serverNamed(d, "prom-1").publishedPorts = {
                    {.port = 9090, .address = {}, .hostPort = 9090, .location = {}}};
            },
            "open-to-be-stopped"},
        {"a switch within reach of this machine only", {},
            [](Deployment& d) {
                setFlag(serverNamed(d, "prom-1"), "web.enable-lifecycle", "");
                serverNamed(d, "prom-1").publishedPorts = {
                    {.port = 9090, .address = "127.0.0.1", .hostPort = 9090, .location = {}}};
            },
            ""},
    };
    return cases;
}

} // namespace halab::test::deployed
