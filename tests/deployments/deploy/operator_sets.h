#pragma once

// Generates random sets of prometheus-operator resources for deploy.operator_oracle. Sets do not select each other's
// resources, so one cluster can hold them all.

#include "base/text.h"

#include <initializer_list>
#include <random>
#include <string>

namespace halab::test {

class OperatorSetGenerator {
public:
    /// The servers are in the namespace `name`, and some other resources in `name`-team.
    OperatorSetGenerator(std::string name, unsigned seed)
        : m_name(std::move(name))
        , m_random(seed)
    {
    }

    std::string generate()
    {
        for (const std::string suffix : {"", "-team"})
            m_text += "---\napiVersion: v1\nkind: Namespace\nmetadata: {name: SET" + suffix +
                ", labels: {set: SET, tier: tier" + suffix + "}}\n";
        addPrometheus();
        addAlertmanager();
        for (const std::string name : {"one", "two", "three"}) {
            addRule(name);
            addMonitor(name);
            addAlertmanagerConfig(name);
        }
        replaceAll(m_text, "SET", m_name);
        return m_text;
    }

private:
    using Choices = std::initializer_list<std::string>;

    std::string pick(Choices choices) { return std::data(choices)[m_random() % choices.size()]; }
    /// Returns one of `choices` once in `odds` calls, and otherwise an empty string.
    std::string maybe(unsigned odds, Choices choices) { return m_random() % odds == 0 ? pick(choices) : std::string(); }

    /// Returns a flow mapping of the members that are not empty. Braced arguments are evaluated in order.
    static std::string mapOf(Choices members)
    {
        std::string out;
        for (const std::string& member : members)
            if (!member.empty())
                out += (out.empty() ? "" : ", ") + member;
        return "{" + out + "}";
    }

    void add(const std::string& kind, const std::string& metadata, const std::string& spec)
    {
        const bool isAlpha = kind == "AlertmanagerConfig" || kind == "ScrapeConfig";
        m_text += "---\napiVersion: monitoring.coreos.com/" + std::string(isAlpha ? "v1alpha1" : "v1") +
            "\nkind: " + kind + "\nmetadata: " + metadata + "\nspec: " + spec + "\n";
    }

    void addSecret(const std::string& name, const std::string& key, const std::string& value, const char* suffix = "")
    {
        m_text += "---\napiVersion: v1\nkind: Secret\nmetadata: {name: " + name + ", namespace: SET" + suffix +
            "}\nstringData:\n  " + key + ": |-\n    " + value + "\n";
    }

    std::string metadataOf(const std::string& name)
    {
        return mapOf({"name: " + name, "namespace: " + pick({"SET", "SET", "SET-team"}),
            "labels: " + pick({"{}", "{team: red}", "{team: red}", "{team: blue, paid: 'true'}"})});
    }

    std::string selectorsFor(const std::string& prefix, unsigned absentOdds)
    {
        if (m_random() % absentOdds == 0)
            return {};
        std::string out = prefix + "Selector: " +
            pick({"{}", "{}", "{matchLabels: {}}", "{matchLabels: {team: red}}",
                "{matchExpressions: [{key: team, operator: In, values: [red, blue]}]}",
                "{matchExpressions: [{key: team, operator: NotIn, values: [blue]}]}",
                "{matchExpressions: [{key: paid, operator: DoesNotExist}]}",
                "{matchLabels: {team: blue}, matchExpressions: [{key: paid, operator: Exists}]}"});
        const std::string namespaces = pick({"", "{matchLabels: {set: SET}}", "{matchLabels: {set: SET}}",
            "{matchLabels: {set: SET, tier: tier-team}}", "{matchLabels: {kubernetes.io/metadata.name: SET}}"});
        return namespaces.empty() ? out : out + ", " + prefix + "NamespaceSelector: " + namespaces;
    }

    void addPrometheus()
    {
        const std::string target = mapOf({"name: alertmanager-operated", "port: " + pick({"web", "9093"}),
            maybe(2, {"namespace: SET"}), maybe(4, {"pathPrefix: /am"})});
        add("Prometheus", "{name: main, namespace: SET}",
            mapOf({"version: " + pick({"v2.42.0", "v2.53.4", "v3.5.0", "v3.7.3"}),
                maybe(2, {"replicas: 2", "replicas: 3"}), selectorsFor("rule", 8), selectorsFor("serviceMonitor", 4),
                selectorsFor("podMonitor", 2), selectorsFor("scrapeConfig", 2),
                "alerting: {alertmanagers: [" + target + "]}", maybe(3, {"retention: 10d"}),
                maybe(4, {"retentionSize: 5GB"}), maybe(4, {"routePrefix: /prom"}),
                maybe(4, {"externalUrl: 'http://eye.example/prom'"}), maybe(5, {"enableAdminAPI: true"}),
                maybe(5,
                    {"enableFeatures: [exemplar-storage]",
                        "enableFeatures: [exemplar-storage, no-default-scrape-port]"}),
                maybe(5, {"additionalArgs: [{name: rules.alert.resend-delay, value: 20s}]"}),
                maybe(3, {"scrapeInterval: 15s", "scrapeInterval: 2m"}), maybe(3, {"evaluationInterval: 1m"}),
                maybe(12, {"scrapeTimeout: 20s"}),
                maybe(3, {"externalLabels: {site: north}", "externalLabels: {prometheus: own, prometheus_replica: a}"}),
                maybe(4, {"replicaExternalLabelName: replica", "replicaExternalLabelName: ''"}),
                maybe(5, {"prometheusExternalLabelName: owner", "prometheusExternalLabelName: ''"}),
                maybe(4, {"additionalScrapeConfigs: {name: jobs, key: jobs.yaml}"}),
                maybe(4, {"additionalAlertRelabelConfigs: {name: relabel, key: relabel.yaml}"})}));
        addSecret("jobs", pick({"jobs.yaml", "jobs.yaml", "jobs.yaml", "other.yaml"}),
            "- {job_name: extra, static_configs: [{targets: ['far.example:80']}]}");
        addSecret("relabel", "relabel.yaml", "- {action: labeldrop, regex: site}");
    }

    void addAlertmanager()
    {
        add("Alertmanager", "{name: main, namespace: SET}",
            mapOf({"version: " + pick({"v0.24.0", "v0.25.0", "v0.26.0", "v0.28.1", "v0.29.0"}),
                maybe(2, {"replicas: 2", "replicas: 3"}), selectorsFor("alertmanagerConfig", 4),
                maybe(3,
                    {"alertmanagerConfigMatcherStrategy: {type: None}",
                        "alertmanagerConfigMatcherStrategy: {type: OnNamespaceExceptForAlertmanagerNamespace}"}),
                maybe(6, {"configSecret: own", "alertmanagerConfiguration: {name: base}"}),
                maybe(4, {"retention: 48h"}), maybe(4, {"routePrefix: /am"}),
                maybe(4, {"externalUrl: 'http://horn.example/am'"}), maybe(5, {"clusterLabel: ring"}),
                maybe(5, {"clusterPeerTimeout: 5s"}), maybe(6, {"clusterGossipInterval: 1s"}),
                maybe(6, {"clusterPushpullInterval: 2m"}), maybe(5, {"additionalPeers: ['far.example:9094']"}),
                maybe(5, {"forceEnableClusterMode: true"}), maybe(8, {"clusterAdvertiseAddress: '192.0.2.1:9094'"})}));
        const std::string configuration =
            mapOf({maybe(2, {"global: {smtp_smarthost: 'mail.example:25', smtp_from: a@b.example}"}),
                "route: " +
                    mapOf({"receiver: top", maybe(2, {"group_by: [alertname]"}), maybe(2, {"group_wait: 10s"}),
                        maybe(2, {"routes: [{matchers: ['severity=\"page\"'], repeat_interval: 1h}]"})}),
                "receivers: [{name: top, webhook_configs: [{url: 'http://top.example/'}]}]"});
        addSecret("own", "alertmanager.yaml", configuration);
        addSecret("alertmanager-main", m_random() % 12 == 0 ? "alertmanager.yml" : "alertmanager.yaml", configuration);
        add("AlertmanagerConfig", "{name: base, namespace: SET, labels: {team: red}}",
            "{route: {receiver: all, groupWait: 7s}, receivers: [{name: all, webhookConfigs: [{url: "
            "'http://all.example/'}]}]}");
        for (const char* suffix : {"", "-team"})
            addSecret("hook", "url", "https://hook.example/in", suffix);
    }

    void addRule(const std::string& name)
    {
        const std::string rule =
            mapOf({"alert: " + name, "expr: " + (m_random() % 15 == 0 ? "'up =='" : std::string("up == 0")),
                maybe(2, {"for: 5m"}), maybe(2, {"labels: {severity: page}"})});
        add("PrometheusRule", metadataOf(name),
            "{groups: [{name: a, rules: [" + rule + ", {alert: " + name + "Too, expr: vector(1)}]}]}");
    }

    void addMonitor(const std::string& name)
    {
        const std::string kind = pick({"ServiceMonitor", "ServiceMonitor", "PodMonitor", "ScrapeConfig"});
        const std::string endpoint = mapOf({"port: web", maybe(3, {"interval: 10s", "interval: 1m"}),
            maybe(6, {"scrapeTimeout: 5s", "scrapeTimeout: 45s"})});
        const std::string metadata = metadataOf(name);
        add(kind, metadata,
            kind == "ScrapeConfig" ? "{staticConfigs: [{targets: ['far.example:80']}]}"
                                   : "{selector: {matchLabels: {app: a}}, " +
                    std::string(kind == "PodMonitor" ? "podMetricsEndpoints" : "endpoints") + ": [" + endpoint + "]}");
    }

    void addAlertmanagerConfig(const std::string& name)
    {
        const Choices matchers{"[{name: severity, value: page, matchType: '='}]",
            "[{name: job, value: 'a|b', matchType: '=~'}]", "[{name: namespace, value: other, matchType: '='}]",
            "[{name: job, value: a, matchType: '!='}]", "[{name: job, value: a}]",
            "[{name: job, value: 'a.*', regex: true}]"};
        const std::string child = mapOf({"matchers: " + pick(matchers), maybe(2, {"receiver: quiet"}),
            maybe(3, {"continue: true"}), maybe(3, {"groupInterval: 1m"}),
            maybe(5, {"muteTimeIntervals: [night]", "activeTimeIntervals: [night]"})});
        const std::string route = mapOf({m_random() % 15 == 0 ? pick({"", "receiver: missing"}) : "receiver: crew",
            m_random() % 2 == 0 ? "matchers: " + pick(matchers) : "", maybe(3, {"groupBy: [job]", "groupBy: ['...']"}),
            maybe(3, {"groupWait: 1m"}), maybe(3, {"repeatInterval: 12h"}), maybe(4, {"continue: false"}),
            maybe(2, {"routes: [" + child + "]"})});
        const std::string integration = pick({"webhookConfigs: [{url: 'http://crew.example/'}]",
            "webhookConfigs: [{url: 'http://crew.example/', sendResolved: false}]",
            "webhookConfigs: [{urlSecret: {name: hook, key: url}}]", "slackConfigs: [{apiURL: {name: hook, key: url}}]",
            "pagerdutyConfigs: [{routingKey: {name: hook, key: url}}]", "emailConfigs: [{to: a@b.example}]",
            "discordConfigs: [{apiURL: {name: hook, key: url}}]",
            m_random() % 3 == 0 ? "slackConfigs: [{apiURL: {name: hook, key: missing}}]" : "webhookConfigs: []"});
        const std::string inhibition =
            mapOf({"sourceMatch: " + pick(matchers), "targetMatch: " + pick(matchers), "equal: [job]"});
        const std::string metadata = metadataOf(name);
        add("AlertmanagerConfig", metadata,
            mapOf({m_random() % 8 == 0 ? "" : "route: " + route,
                "receivers: [{name: crew, " + integration + "}, {name: quiet}]",
                "muteTimeIntervals: [{name: night, timeIntervals: [{times: [{startTime: '01:00', endTime: "
                "'05:00'}]}]}]",
                maybe(3, {"inhibitRules: [" + inhibition + "]"})}));
    }

    std::string m_name, m_text;
    std::mt19937 m_random;
};

} // namespace halab::test
