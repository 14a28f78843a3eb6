#pragma once

// Sound pairs for Compose, Debian and Kubernetes, as templates in which each address is a slot such as <alertPort>.

#include <map>
#include <string>

namespace halab::test::addressed {

using Texts = std::map<std::string, std::string>;

struct PairTemplate {
    Texts files; ///< By path.
    Texts soundValues; ///< By slot. A value may contain other slots.
};

inline constexpr auto prometheusYml = R"yaml(global: {scrape_interval: 30s, evaluation_interval: 30s}
rule_files: [rules.yml]
alerting:
  alertmanagers:
  - static_configs:
    - targets: ['<first>:<web>', '<alertHost>:<alertPort>']
scrape_configs:
- job_name: shop
  static_configs: [{targets: ['shop.example.org:9100']}]
)yaml";
inline constexpr auto rulesYml = "groups: [{name: shop, rules: [{alert: Down, expr: up == 0, for: 1m}]}]\n";
inline constexpr auto alertmanagerYml =
    "route: {receiver: pager}\nreceivers: [{name: pager, webhook_configs: [{url: 'http://<pager>/'}]}]\n";

inline constexpr auto composeYaml = R"yaml(services:
  eye-1: &eye
    image: prom/prometheus:v3.5.0
    volumes: [./conf:/etc/prometheus]
  eye-2: *eye
  horn-1:
    image: prom/alertmanager:v0.28.1
    command:
    - --config.file=/conf/alertmanager.yml
    - --web.listen-address=:<web>
    - --cluster.listen-address=<gossipListen>
    - --cluster.peer=<peerHost>:<peerPort>
    volumes: [./conf:/conf]
    ports: ['<firstPublished>:<web>']
  horn-2:
    image: prom/alertmanager:v0.28.1
    container_name: second-horn
    command:
    - --config.file=/conf/alertmanager.yml
    - --web.listen-address=<webListen>
    - --cluster.listen-address=<secondGossipListen>
    - --cluster.peer=<peerHost>:<peerPort>
    volumes: [./conf:/conf]
    ports: ['<publishing>']
  bridge:
    image: example/chat-bridge:1
    ports: ['<pagerPublished>:8060']
)yaml";

inline constexpr auto kubernetesYaml = R"yaml(apiVersion: v1
kind: Service
metadata: {name: horn}
spec:
  clusterIP: None
  selector: {<selector>}
  ports:
  - {name: web, port: <servicePort>}
  - {name: gossip-tcp, port: <gossip>, protocol: TCP}
  - {name: gossip-udp, port: <gossip>, protocol: UDP}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: horn}
spec:
  serviceName: horn
  replicas: 2
  selector: {matchLabels: {app: horn}}
  template:
    metadata: {labels: {app: horn, tier: alerting}}
    spec:
      containers:
      - name: alertmanager
        image: prom/alertmanager:v0.28.1
        args:
        - --config.file=/conf/alertmanager.yml
        - --web.listen-address=<webListen>
        - --cluster.listen-address=<gossipListen>
        - --cluster.peer=<peerHost>:<peerPort>
        volumeMounts: [{name: conf, mountPath: /conf}]
      volumes: [{name: conf, configMap: {name: conf}}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: eye}
spec:
  serviceName: eye
  replicas: 2
  selector: {matchLabels: {app: eye}}
  template:
    metadata: {labels: {app: eye}}
    spec:
      containers:
      - name: prometheus
        image: prom/prometheus:v3.5.0
        volumeMounts: [{name: conf, mountPath: /etc/prometheus}]
      volumes: [{name: conf, configMap: {name: conf}}]
)yaml";

/// Returns the template for "compose", "debian" or "kubernetes". The caller chooses the ports <web>, <gossip>,
/// <firstPublished>, <secondPublished> and <pagerPublished>.
inline PairTemplate makePairTemplate(const std::string& platform)
{
    PairTemplate out{.files = {},
        .soundValues = {{"alertHost", "<second>"}, {"alertPort", "<web>"}, {"peerHost", "<first>"},
            {"peerPort", "<gossip>"}, {"webListen", ":<web>"}, {"gossipListen", "0.0.0.0:<gossip>"},
            {"secondGossipListen", "0.0.0.0:<gossip>"}}};
    const auto addConfigs = [&](const std::string& folder) {
        out.files.insert({{folder + "prometheus.yml", prometheusYml}, {folder + "rules.yml", rulesYml},
            {folder + "alertmanager.yml", alertmanagerYml}});
    };
    if (platform == "compose") {
        addConfigs("conf/");
        out.files["compose.yaml"] = composeYaml;
        out.soundValues.insert({{"first", "horn-1"}, {"second", "horn-2"}, {"pager", "bridge:8060"},
            {"publishing", "<secondPublished>:<web>"}});
    } else if (platform == "kubernetes") {
        addConfigs("conf/");
        out.files["pair.yaml"] = kubernetesYaml;
        out.files["kustomization.yaml"] =
            "namespace: watch\nresources: [pair.yaml]\nconfigMapGenerator:\n- name: conf\n"
            "  files: [conf/prometheus.yml, conf/rules.yml, conf/alertmanager.yml]\n";
        out.soundValues.insert({{"first", "horn-0.horn"}, {"second", "horn-1.horn"}, {"pager", "pager.example.org"},
            {"selector", "app: horn"}, {"servicePort", "<web>"}});
    } else {
        const auto addMachine = [&](const std::string& name, const std::string& address, const std::string& listening) {
            addConfigs(name + "/etc/prometheus/");
            out.files[name + "/etc/default/prometheus"] = "ARGS=\"--web.listen-address=" + address + ":9090\"\n";
            out.files[name + "/etc/default/prometheus-alertmanager"] =
                "ARGS=\"" + listening + " --cluster.peer=<peerHost>:<peerPort>\"\n";
            out.files[name + "/etc/hosts"] = "127.0.0.1 localhost\n10.0.0.1 north\n10.0.0.2 south\n";
        };
        addMachine("north", "10.0.0.1", "--web.listen-address=:<web> --cluster.listen-address=<gossipListen>");
        addMachine(
            "south", "10.0.0.2", "--web.listen-address=<webListen> --cluster.listen-address=<secondGossipListen>");
        out.soundValues.insert({{"first", "10.0.0.1"}, {"second", "10.0.0.2"}, {"pager", "pager.example.org"}});
    }
    return out;
}

/// Returns `text` with each slot replaced by its value.
inline std::string fillSlots(std::string text, const Texts& values)
{
    for (auto start = text.find('<'); start != std::string::npos; start = text.find('<', start)) {
        const std::size_t length = text.find('>', start) - start + 1;
        text.replace(start, length, values.at(text.substr(start + 1, length - 2)));
    }
    return text;
}

} // namespace halab::test::addressed
