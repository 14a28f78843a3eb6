#pragma once

// Test cases for the lint rules: for each rule, a mistake that it must report and similar configurations that it must
// accept.

#include "sound_pair.h"

namespace halab::test::deployed {

/// Changes to the valid deployment of valid_pair.h, and the lint rule that they should trigger.
struct RuleCase {
    const char* name;
    std::vector<TextChange> texts;
    ModelChange change;
    /// ID of the rule that must report a finding, or an empty string if no rule may report one.
    const char* expected;
};

inline ModelChange flagOf(const char* server, const char* flag, const char* value)
{
    return [=](Deployment& deployment) { setFlag(serverIn(deployment, server), flag, value); };
}

inline ModelChange flagOfBoth(const char* first, const char* second, const char* flag, const char* value)
{
    return [=](Deployment& deployment) {
        setFlag(serverIn(deployment, first), flag, value);
        setFlag(serverIn(deployment, second), flag, value);
    };
}

/// Returns a change that turns both servers of `kind` into pods of one Kubernetes resource, which `customize` can
/// adjust.
inline ModelChange podsOf(Kind kind, const std::function<void(Resource&)>& change)
{
    return [=](Deployment& deployment) {
        Resource resource;
        resource.name = "set";
        resource.site = "here";
        resource.kind = kind;
        resource.place = {.file = "set.yaml", .line = 3};
        resource.replicas = 2;
        resource.isKubernetes = true;
        resource.areKeptApart = Resource::Apart::Required;
        resource.mayBeDrainedTogether = Answer::No;
        change(resource);
        for (Server& server : deployment.servers)
            if (server.kind == kind) {
                server.resource = resource.name;
                if (kind == Kind::Alertmanager && server.flag("cluster.reconnect-timeout") == nullptr)
                    setFlag(server, "cluster.reconnect-timeout", "5m");
            }
        deployment.resources.push_back(resource);
    };
}

/// Returns a change that puts a load balancer or DNS name in front of `servers`.
inline ModelChange frontOf(
    const char* name, const std::vector<std::string>& servers, Front::Leads leads, Answer keepsToOne)
{
    return [=](Deployment& deployment) {
        Front front{.names = {name},
            .site = "here",
            .leads = leads,
            .keepsToOne = keepsToOne,
            .servers = servers,
            .ports = {},
            .place = {.file = "front.yaml", .line = 1}};
        deployment.fronts.push_back(std::move(front));
    };
}

/// Returns a change that records a key of values.yaml as having no effect, for the given reason.
inline ModelChange ignoring(Ignored::Why why)
{
    return [=](Deployment& deployment) {
        deployment.ignored.push_back(
            {.why = why, .key = {.value = "x", .place = {.file = "values.yaml", .line = 2}}, .about = "Down"});
    };
}

/// Returns a change that gives `server` its own copy of alertmanager.yml, with the (old, new) text replacements
/// applied.
inline ModelChange ownAlertmanagerYml(
    const char* server, const std::vector<std::pair<std::string, std::string>>& changes)
{
    return [=](Deployment& deployment) {
        for (File& file : serverIn(deployment, server).files) {
            if (file.path != "/etc/alertmanager.yml")
                continue;
            auto text = file.document.text;
            for (const auto& [before, after] : changes)
                text.replace(text.find(before), before.size(), after);
            file.document = makeDocument(text, {.file = "other.yml", .line = 1, .column = 1});
        }
    };
}

constexpr auto dropsReplica = "  - {regex: replica, action: labeldrop}\n";
constexpr auto targetsOfAlerts = "    - targets:\n      - am-1:9093\n      - am-2:9093\n";
constexpr auto secondTarget = "      - am-2:9093\n";
constexpr auto oneName = "    - targets: [lb:9093]\n";

inline const std::vector<RuleCase>& ruleCases()
{
    using Leads = Front::Leads;
    static const std::vector<RuleCase> cases{
        {"a sound pair", {}, {}, ""},

        {"the label stays on alerts", {{"prometheus.yml", dropsReplica, "  - {regex: other, action: labeldrop}\n"}}, {},
            "replica-label-in-alerts"},
        {"the label is made equal",
            {{"prometheus.yml", dropsReplica, "  - {target_label: replica, replacement: any}\n"}}, {}, ""},
        {"it is dropped for these Alertmanagers",
            {{"prometheus.yml", dropsReplica, "  - {regex: other, action: labeldrop}\n"},
                {"prometheus.yml", "  - static_configs:\n    - targets:\n      - am-1",
                    "  - alert_relabel_configs: [{regex: replica, action: labeldrop}]\n    static_configs:\n    - "
                    "targets:\n"
                    "      - am-1"}},
            {}, ""},
        {"equal labels", {{"prometheus.yml", "${REPLICA}", "a"}}, {}, "same-external-labels"},
        {"no variable", {}, [](Deployment& d) { serverIn(d, "prom-2").environment.clear(); }, "replica-variable-unset"},
        {"an environment that nobody knows", {},
            [](Deployment& d) {
                serverIn(d, "prom-2").environment.clear();
                serverIn(d, "prom-2").isEnvironmentKnown = false;
            },
            ""},
        {"a container's own name", {{"prometheus.yml", "${REPLICA}", "$HOSTNAME"}}, {}, ""},
        {"a 2.x", {},
            [](Deployment& d) {
                serverIn(d, "prom-1").version = serverIn(d, "prom-2").version = Version{.major = 2, .minor = 53};
            },
            "replica-variable-not-expanded"},
        {"a 2.x that does it", {},
            [](Deployment& d) {
                for (const char* name : {"prom-1", "prom-2"}) {
                    serverIn(d, name).version = Version{.major = 2, .minor = 53};
                    setFlag(serverIn(d, name), "enable-feature", "agent-x,expand-external-labels");
                }
            },
            ""},

        {"a balancer", {{"prometheus.yml", targetsOfAlerts, oneName}},
            frontOf("lb", {"am-1", "am-2"}, Leads::ToAnyOne, Answer::No), "alerts-through-load-balancer"},
        {"a balancer that keeps a client", {{"prometheus.yml", targetsOfAlerts, oneName}},
            frontOf("lb", {"am-1", "am-2"}, Leads::ToAnyOne, Answer::Yes), "alerts-through-load-balancer"},
        {"a name for each address, looked up",
            {{"prometheus.yml", "  - static_configs:\n    - targets:\n      - am-1:9093\n      - am-2:9093\n",
                "  - dns_sd_configs: [{names: [lb], type: A, port: 9093}]\n"}},
            frontOf("lb", {"am-1", "am-2"}, Leads::ToEach, Answer::No), ""},
        {"a balancer, looked up",
            {{"prometheus.yml", "  - static_configs:\n    - targets:\n      - am-1:9093\n      - am-2:9093\n",
                "  - dns_sd_configs: [{names: [lb], type: A, port: 9093}]\n"}},
            frontOf("lb", {"am-1", "am-2"}, Leads::ToAnyOne, Answer::No), "alerts-through-load-balancer"},
        {"one is not told", {{"prometheus.yml", secondTarget, ""}}, {}, "alertmanager-not-told"},
        {"the gossip port", {{"prometheus.yml", secondTarget, "      - am-2:9094\n"}}, {}, "gossip-port-as-target"},
        {"another path", {}, flagOf("am-2", "web.external-url", "http://am-2:9093/am/"), "path-prefix-missing"},
        {"another path, which is told",
            {{"prometheus.yml", "  - static_configs:\n    - targets:\n      - am-1",
                 "  - path_prefix: /am\n    static_configs:\n    - targets:\n      - am-1"},
                {"prometheus.yml", "am-1:9093, am-2:9093, node-1:9100]",
                    "node-1:9100]\n- job_name: am\n  metrics_path: /am/metrics\n  static_configs: [{targets: "
                    "['am-1:9093', 'am-2:9093']}]"}},
            flagOfBoth("am-1", "am-2", "web.route-prefix", "/am"), ""},
        {"a path that nothing answers at", {}, flagOf("prom-2", "web.route-prefix", "/eye"), "scrape-path-wrong"},
        {"another path outside only", {},
            [](Deployment& d) {
                setFlag(serverIn(d, "am-2"), "web.external-url", "http://am-2:9093/am/");
                setFlag(serverIn(d, "am-2"), "web.route-prefix", "/");
            },
            ""},
        {"a name that nobody has", {{"prometheus.yml", secondTarget, "      - am-3:9093\n"}}, {},
            "alertmanager-unknown"},
        {"a name that may be elsewhere", {{"prometheus.yml", secondTarget, "      - am-3:9093\n"}},
            [](Deployment& d) { d.sitesWithOtherNames.emplace_back("here"); }, ""},
        {"a container's own localhost", {{"prometheus.yml", secondTarget, "      - localhost:9093\n"}},
            [](Deployment& d) {
                for (Server& server : d.servers)
                    server.knowsItsAddress = Answer::Yes;
            },
            "alertmanager-unknown"},

        {"no peers", {},
            [](Deployment& d) {
                for (const char* name : {"am-1", "am-2"})
                    std::erase_if(serverIn(d, name).flags, [](const Flag& one) { return one.name == "cluster.peer"; });
            },
            "cluster-not-connected"},
        {"only one names the other", {},
            [](Deployment& d) {
                std::erase_if(serverIn(d, "am-2").flags, [](const Flag& one) { return one.name == "cluster.peer"; });
            },
            ""},
        {"the port of old", {}, flagOfBoth("am-1", "am-2", "cluster.listen-address", "0.0.0.0:6783"),
            "cluster-not-connected"},
        {"TCP alone", {}, [](Deployment& d) { serverIn(d, "am-2").gossipWays.front().udp = false; },
            "gossip-half-open"},
        {"TCP alone, by TLS", {},
            [](Deployment& d) {
                serverIn(d, "am-2").gossipWays.front().udp = false;
                setFlag(serverIn(d, "am-2"), "cluster.tls-config", "tls.yml");
            },
            ""},
        {"gossip is off", {}, flagOf("am-2", "cluster.listen-address", ""), "cluster-switched-off"},
        {"a peer too many", {},
            [](Deployment& d) {
                serverIn(d, "am-1").flags.push_back(
                    {.name = "cluster.peer", .value = {.value = "am-3:9094", .place = {}}});
            },
            "peer-not-resolvable"},
        {"a map of flags", {}, ignoring(Ignored::Why::MapHoldsOnlyTheLast), "cluster-peer-once"},

        {"an address of the inside", {}, [](Deployment& d) { serverIn(d, "am-1").knowsItsAddress = Answer::No; },
            "advertise-address-missing"},
        {"it is said outright", {},
            [](Deployment& d) {
                serverIn(d, "am-1").knowsItsAddress = Answer::No;
                setFlag(serverIn(d, "am-1"), "cluster.advertise-address", "192.0.2.11:9094");
            },
            ""},
        {"a name as address", {}, flagOf("am-1", "cluster.advertise-address", "am-1:9094"),
            "advertise-address-is-a-name"},
        {"every address", {}, flagOf("am-1", "cluster.advertise-address", "0.0.0.0:9094"),
            "advertised-address-unreachable"},
        {"an address of its own alone", {}, flagOf("am-1", "cluster.advertise-address", "127.0.0.1:9094"),
            "advertised-address-unreachable"},
        {"the port for browsers", {}, flagOf("am-1", "cluster.advertise-address", "192.0.2.11:9093"),
            "advertised-address-unreachable"},
        {"a port that is forwarded", {},
            [](Deployment& d) {
                setFlag(serverIn(d, "am-1"), "cluster.advertise-address", "192.0.2.11:9093");
                serverIn(d, "am-1").published = {{.port = 9094, .address = {}, .outside = 9093, .place = {}}};
            },
            ""},
        {"a port that may be forwarded", {}, flagOf("am-1", "cluster.advertise-address", "192.0.2.11:19094"), ""},
        {"different labels", {}, flagOf("am-2", "cluster.label", "b"), "cluster-labels-differ"},
        {"one label", {}, flagOfBoth("am-1", "am-2", "cluster.label", "b"), ""},
        {"one name for both", {}, flagOfBoth("am-1", "am-2", "cluster.peer-name", "am"), "peer-names-equal"},
        {"pods without a label", {}, podsOf(Kind::Alertmanager, [](Resource&) {}), "cluster-without-a-label"},

        {"another receiver", {{"alertmanager.yml", "[alertname = Watchdog]", "[alertname = Watchdog]"}},
            ownAlertmanagerYml("am-2", {{"receiver: pager", "receiver: phone"}, {"name: pager", "name: phone"}}),
            "alertmanager-configs-differ"},
        {"another time", {}, ownAlertmanagerYml("am-2", {{"receiver: pager", "group_wait: 10s\n  receiver: pager"}}),
            "alertmanager-configs-differ"},
        {"a long repeat", {{"alertmanager.yml", "4h", "6d"}}, {}, "repeat-beyond-retention"},
        {"a long repeat, remembered", {{"alertmanager.yml", "4h", "6d"}},
            flagOfBoth("am-1", "am-2", "data.retention", "240h"), ""},
        {"a short turn", {}, flagOfBoth("am-1", "am-2", "cluster.peer-timeout", "5s"), "peer-timeout-too-short"},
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
                Server webhook;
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
                for (Server& server : d.servers)
                    server.machine = "one";
            },
            "one-machine"},
        {"one zone", {},
            [](Deployment& d) {
                for (Server& server : d.servers)
                    server.placement.zone = "west";
            },
            "one-zone"},
        {"one of each",
            {{"prometheus.yml", secondTarget, ""},
                {"prometheus.yml", "prom-2:9090, am-1:9093, am-2:9093", "am-1:9093"}},
            [](Deployment& d) {
                std::erase_if(d.servers, [](const Server& one) { return one.name.ends_with("-2"); });
                std::erase_if(serverIn(d, "am-1").flags, [](const Flag& one) { return one.name == "cluster.peer"; });
                serverIn(d, "prom-1").prometheus.reset();
            },
            "single"},
        {"pods on any node", {}, podsOf(Kind::Prometheus, [](Resource& r) { r.areKeptApart = Resource::Apart::No; }),
            "same-node"},
        {"pods on nodes of their own", {}, podsOf(Kind::Prometheus, [](Resource&) {}), ""},
        {"pods that go together", {},
            podsOf(Kind::Prometheus, [](Resource& r) { r.mayBeDrainedTogether = Answer::Yes; }), "drained-together"},
        {"a budget that blocks", {}, podsOf(Kind::Prometheus, [](Resource& r) { r.blockingBudget = r.place; }),
            "budget-blocks-drains"},
        {"an invalid budget", {},
            podsOf(Kind::Prometheus,
                [](Resource& r) {
                    r.refusedBudget = {"invalid", r.place};
                }),
            "budget-refused"},
        {"a pending pod", {}, podsOf(Kind::Prometheus, [](Resource& r) { r.pendingPods = 1; }), "pod-unschedulable"},
        {"an impatient probe", {},
            [](Deployment& d) {
                serverIn(d, "prom-2").startLimit = {std::chrono::seconds{30}, "livenessProbe", {}};
            },
            "killed-while-replaying"},
        {"graphs that jump", {}, frontOf("q", {"prom-1", "prom-2"}, Leads::ToAnyOne, Answer::No), "queries-take-turns"},
        {"graphs that stay", {}, frontOf("q", {"prom-1", "prom-2"}, Leads::ToAnyOne, Answer::Yes), ""},

        {"one folder for two", {}, [](Deployment& d) { serverIn(d, "prom-2").data.identity = "prom-1"; },
            "shared-data-folder"},
        {"no volume", {}, [](Deployment& d) { serverIn(d, "am-2").data.outlivesServer = Answer::No; }, "forgetful"},
        {"a file by itself", {},
            [](Deployment& d) {
                for (File& file : serverIn(d, "prom-2").files)
                    file.isMountedAlone = true;
            },
            "file-mounted-alone"},
        {"NFS", {}, [](Deployment& d) { serverIn(d, "prom-2").data.isNetworkFileSystem = Answer::Yes; },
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
        {"a short wait", {{"rules.yml", "for: 2m", "for: 59s"}}, {}, "for-shorter-than-a-scrape"},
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
                for (Server& server : d.servers)
                    server.areFilesKnown = false;
            },
            ""},

        {"another rule", {},
            [](Deployment& d) {
                for (File& file : serverIn(d, "prom-2").files)
                    if (file.path == "/etc/rules.yml")
                        file.document = makeDocument(file.document.text + "  - {alert: More, expr: x > 1}\n",
                            {.file = "other.yml", .line = 1, .column = 1});
            },
            "prometheus-servers-differ"},
        {"nobody watches", {{"prometheus.yml", "am-1:9093, am-2:9093, node", "am-1:9093, node"}}, {}, "nobody-watches"},

        {"nobody is alerted", {{"rules.yml", "expr: up == 0", "expr: up{job=\"web\"} == 0"}}, {}, "down-without-alert"},
        {"alerted by a count",
            {{"rules.yml", "expr: up == 0",
                "expr: count(prometheus_build_info) < 2 or count(alertmanager_build_info) < 2"}},
            {}, ""},
        {"alerted by a recording rule",
            {{"rules.yml", "expr: up == 0", "expr: job:up:min == 0"},
                {"rules.yml", "  - alert: Watchdog",
                    "  - {record: 'job:up:min', expr: min by (job) (up)}\n  - alert: Watchdog"}},
            {}, ""},

        {"a flag of old", {}, flagOf("prom-1", "storage.tsdb.retention", "15d"), "flag-refused"},
        {"a flag of today", {}, flagOf("prom-1", "storage.tsdb.retention.time", "15d"), ""},
        {"a flag of the other program", {}, flagOf("prom-1", "cluster.label", "a"), "flag-refused"},
        {"a flag of a release that nobody here knows", {},
            [](Deployment& d) {
                setFlag(serverIn(d, "prom-1"), "storage.tsdb.next-idea", "1");
                serverIn(d, "prom-1").version = Version{.major = 3, .minor = 99};
            },
            ""},
        {"a flag for a wrapper", {},
            [](Deployment& d) {
                setFlag(serverIn(d, "prom-1"), "storage.tsdb.retention", "15d");
                serverIn(d, "prom-1").getsFlags = false;
            },
            ""},
        {"a key that no release has", {{"alertmanager.yml", "route:\n  receiver", "cluster: {}\nroute:\n  receiver"}},
            {}, "key-refused"},
        {"a receiver that is not there", {{"alertmanager.yml", "receiver: pager", "receiver: Pager"}}, {},
            "file-refused"},
        {"a value in a label", {{"rules.yml", "{severity: page}", "{severity: page, up: '{{ $value }}'}"}}, {},
            "value-in-label"},
        {"an API that is gone",
            {{"prometheus.yml", "  - static_configs:\n    - targets:\n      - am-1",
                "  - api_version: v1\n    static_configs:\n    - targets:\n      - am-1"}},
            {}, "alert-api-refused"},

        {"a chart", {}, ignoring(Ignored::Why::ChartDoesNotReadIt), "chart-ignores-it"},
        {"a namespace", {}, ignoring(Ignored::Why::NamespaceMatcher), "namespace-matcher"},
        {"an open switch", {},
            [](Deployment& d) {
                setFlag(serverIn(d, "prom-1"), "web.enable-lifecycle", "");
                serverIn(d, "prom-1").published = {{.port = 9090, .address = {}, .outside = 9090, .place = {}}};
            },
            "open-to-be-stopped"},
        {"a switch within reach of this machine only", {},
            [](Deployment& d) {
                setFlag(serverIn(d, "prom-1"), "web.enable-lifecycle", "");
                serverIn(d, "prom-1").published = {
                    {.port = 9090, .address = "127.0.0.1", .outside = 9090, .place = {}}};
            },
            ""},
    };
    return cases;
}

} // namespace halab::test::deployed
