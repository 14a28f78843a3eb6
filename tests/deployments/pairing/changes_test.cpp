// Tests what a pair changes in each kind of deployment, and what it refuses to change.

#include "cluster/design/cluster_design.h"
#include "convert/cluster_nodes.h"
#include "convert/design_deployment.h"
#include "deploy/setups.h"
#include "lint/server_facts.h"
#include "pairing/design_patch.h"
#include "pairing/pair_inputs.h"
#include "settings/static_targets.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

namespace {

struct ChangeCase {
    const char* name;
    std::string input;
    int machineCount;
    Replacements replacements;
    std::vector<std::string> expected; ///< Parts of printPair(). With a leading "!", it must lack the part.
};

const std::string prometheusImage = "    image: prom/prometheus:v3.5.3\n",
                  alertmanagerImage = "    image: prom/alertmanager:v0.33.1\n";
const Replacements::value_type remoteWrite{
    "rule_files:", "remote_write: [{url: 'http://store.example.org/write'}]\nrule_files:"};

Replacements::value_type addToPrometheus(const std::string& line)
{
    return {prometheusImage, prometheusImage + "    " + line + "\n"};
}
Replacements::value_type addToAlertmanager(const std::string& line)
{
    return {alertmanagerImage, alertmanagerImage + "    " + line + "\n"};
}
Replacements::value_type addToUnits(const std::string& lines)
{
    return {"User=monitor\n", "User=monitor\n" + lines + "\n"};
}
Replacements::value_type addService(const std::string& line) { return {"services:\n", "services:\n  " + line + "\n"}; }

const std::vector<ChangeCase> changeCases{
    {"default command is written out", "compose", 1, {},
        {"- --storage.path=/alertmanager\n      - --cluster.peer=alertmanager-2:9094", "samples-2:/prometheus",
            "127.0.0.1:9091:9090", "one machine", "compose exec prometheus kill -HUP 1", "!PrometheusDown"}},
    {"down alert is added", "compose", 1, {{"up == 0", "cranes == 0"}}, {"alert: PrometheusDown"}},
    {"taken name and port", "compose", 1, {addService("prometheus-2: {image: pushgateway, ports: ['9091:9091']}")},
        {"  prometheus-3:", "127.0.0.1:9092:9090"}},
    {"data folder", "compose", 1, {{"- samples:/prometheus", "- {type: bind, source: ./data/, target: /prometheus}"}},
        {"source: ./data-2\n", "data) data-2"}},
    {"data beside the configuration", "compose", 1,
        {addToPrometheus(
            "command: --config.file=/etc/prometheus/prometheus.yml --storage.tsdb.path /etc/prometheus/data")},
        {"--storage.tsdb.path=/etc/prometheus/data/replica-2"}},
    {"proxy routes stay with the first", "compose", 1, {addToPrometheus("labels: [traefik.enable=true, team=quay]")},
        {"- team=quay\n      - traefik.enable=false", "!- traefik.enable=true"}},
    {"files mounted alone", "compose", 2,
        {{"./conf:/etc/prometheus:ro",
             "./conf/prometheus.yml:/etc/prometheus/prometheus.yml\n      - ./conf/rules.yml:/rules/a.yml"},
            {"[rules.yml]", "[/rules/*.yml]"}},
        {"./conf/high-availability.yml:/rules/high-availability.yml", "[/rules/*.yml]",
            "add_tree file '' conf/high-availability.yml"}},
    {"gossip was off", "compose", 1,
        {addToAlertmanager("command: [--config.file=/etc/alertmanager/alertmanager.yml, --cluster.listen-address=]")},
        {"--cluster.listen-address=0.0.0.0:9094"}},
    {"external URL", "compose", 1,
        {addToPrometheus(
            "command: [--config.file=/etc/prometheus/prometheus.yml, '--web.external-url=http://quay:9090']")},
        {"http://quay:9091", "description: "}},
    {"no integration", "compose", 1, {{"- url: http://pager.example.org:8080/", ""}}, {"nobody is paged until"}},
    {"configuration in another folder", "units", 1,
        {{"/etc/prometheus/alertmanager.yml", "/etc/am/am.yml"},
            {"+configs/am/am.yml", "route: {receiver: a}\nreceivers: [{name: a}]\n"}},
        {"nobody is paged until"}},
    {"override file", "compose", 1, {{"+compose.override.yaml", "services:\n  prometheus:\n    mem_limit: 2g\n"}},
        {"prometheus-2:\n    mem_limit: 2g"}},
    {"host network", "compose", 1,
        {addToPrometheus("network_mode: host"), addToAlertmanager("network_mode: host"),
            {"'alertmanager:", "'localhost:"}, {"'exporter:", "'localhost:"}},
        {"--web.listen-address=:9091", "--cluster.peer=127.0.0.1:9096"}},
    {"half-built", "compose", 1,
        {addService("alertmanager-b:\n" + alertmanagerImage + "    volumes: ['./conf:/etc/alertmanager']")},
        {"--cluster.peer=alertmanager-b:9094", "alertmanager-b:9093", "!alertmanager-2"}},
    {"label of the host", "compose", 1,
        {addToPrometheus("hostname: quay"), {"global:\n", "global:\n  external_labels: {replica: '${HOSTNAME}'}\n"}},
        {"regex: replica", "Alerts lose the label replica"}},
    {"exporter is published", "compose", 2, {},
        {"- exporter:10.0.0.11", "10.0.0.11:9100:9100", "10.0.0.11:9100 (exporter)", "['exporter:9100']"}},
    {"two exporters with one port", "compose", 2,
        {addService("other: {image: exporter}"), {"'exporter:9100'", "'exporter:9100', 'other:9100'"}},
        {"10.0.0.11:9101:9100", "replacement: 10.0.0.11:9101"}},
    {"target on the host", "compose", 2,
        {addToPrometheus("extra_hosts: ['host.docker.internal:host-gateway']"),
            {"'exporter:", "'host.docker.internal:"}},
        {"- host.docker.internal:10.0.0.11", "!- host.docker.internal:host-gateway"}},
    {"chat bridge", "compose", 2, {addService("bridge: {image: chat}"), {"pager.example.org", "bridge"}},
        {"bridge:8080 runs only on the first machine", "- bridge:10.0.0.11"}},
    {"bridge on the only machine", "debian", 1, {{"pager.example.org", "localhost"}},
        {"localhost:8080 runs only once"}},
    {"local bridge", "debian", 2, {{"pager.example.org", "localhost"}},
        {"url: http://10.0.0.11:8080/", "localhost:8080 runs only on", "!== machine-2/etc/prometheus"}},
    {"several local targets", "debian", 2,
        {{"'localhost:9100'", "'localhost:9100', '127.0.0.1:9187', 'far.example.org:9100'"}},
        {"replacement: 10.0.0.11:9187", "9094, 9100, 9187 and UDP"}},
    {"listens on loopback", "debian", 2,
        {{"ARGS=\"\"", "ARGS=\"--web.listen-address=127.0.0.1:9093 --cluster.listen-address=\""}},
        {"--web.listen-address=10.0.0.12:9093", "127.0.0.1:9093 --cluster.listen-address=10.0.0.11:9094"}},
    {"only named files are copied", "units", 2, {},
        {"add_named alertmanager /etc/prometheus/alertmanager.yml", "add_tree program '' /usr/local/bin/alertmanager",
            "add_folder data /srv/prometheus", "!'' /etc/prometheus\n"}},
    {"wrapper of the program", "units", 2,
        {{"ExecStart=/usr/local/bin/prometheus", "ExecStart=/usr/bin/nice /usr/local/bin/prometheus"}},
        {"add_tree program '' /usr/local/bin/prometheus", "!program '' /usr/bin/nice", "printf '%s\\n' /usr/bin/nice",
            "systemctl restart prometheus\n", "first:prometheus) false"}},
    {"shell around the program", "compose", 1,
        {addToPrometheus("entrypoint: [sh, -c, 'prometheus --config.file=/etc/prometheus/prometheus.yml "
                         "--storage.tsdb.path=/prometheus | cat']")},
        {"compose restart prometheus", "!prometheus kill"}},
    {"variable without a value", "compose", 2,
        {addToPrometheus("environment: [HTTPS_PROXY]"), {"+.env", "HTTPS_PROXY=http://p:1\n"}},
        {"add_variables HTTPS_PROXY"}},
    {"features of the server", "units", 2,
        {{"--storage.tsdb.path", "--enable-feature=agent-x,promql-experimental-functions --storage.tsdb.path"}},
        {"--enable-feature=promql-experimental-functions check config"}},
    {"accounts and optional variables", "units", 2, {addToUnits("Group=quay\nEnvironmentFile=-/etc/proxy.env")},
        {"groupadd --system --force quay", "add_tree unit '' /etc/proxy.env"}},
    {"hooks act on their own server", "units", 1,
        {{"ReadWritePaths=/srv/prometheus\n",
            "ExecStartPre=/usr/bin/promtool check config p.yml\nExecReload=/usr/bin/curl -X POST \\\n  "
            "localhost:9090/-/reload\n"
            "StandardOutput=file:/var/log/p\n"}},
        {"config p.yml\nExecReload=/bin/kill -HUP $MAINPID\nExecStart=", "!/var/log/p"}},
    {"second unit outlives the first", "units", 1,
        {{"[Install]", "[Unit]\nBindsTo=alertmanager.service time-sync.target\n[Install]"}},
        {"BindsTo=time-sync.target"}},
    {"folder of another unit", "units", 1,
        {{"+systemd/db.service", "[Service]\nExecStart=/usr/bin/db --data=/srv/prometheus-2/tables\n"}},
        {"--storage.tsdb.path=/srv/prometheus-3"}},
    {"data in a variable with a slash", "compose", 1,
        {{"samples:/prometheus", "${SAMPLES}:/prometheus"}, {"+.env", "SAMPLES=/srv/samples/\n"}},
        {"- /srv/samples-2:/prometheus", "/srv/samples) /srv/samples-2"}},
    {"data below a variable", "compose", 1, {{"samples:/prometheus", "${DISK:-/srv}/samples:/prometheus"}},
        {"${DISK:-/srv}/samples-2:/prometheus", "/srv/samples) /srv/samples-2"}},
    {"override merges as Compose does", "compose", 2,
        {addToAlertmanager("environment: [TZ=UTC]"),
            {"+compose.override.yaml",
                "services:\n  alertmanager:\n    environment: {LANG: C}\n    volumes: ['/srv/am:/alertmanager']\n"}},
        {"TZ: ", "LANG: C", "add_folder data /srv/am /srv/am-2", "!silences-2"}},
    {"secret from a file", "compose", 2,
        {addToAlertmanager("secrets: [duty]"),
            {"volumes:\n  samples:", "secrets:\n  duty: {file: ./duty.txt}\nvolumes:\n  samples:"},
            {"+duty.txt", "q7Zk2mXw9Lp4\n"}},
        {"add_tree file '' duty.txt", "!q7Zk2mXw9Lp4"}},
    {"link under its own name", "compose", 2, {addToPrometheus("links: ['alertmanager:alertmanager']")},
        {"== conf/high-availability.yml"}},
    {"health check of the first", "compose", 1,
        {addToPrometheus("healthcheck: {test: 'wget -qO- prometheus:9090/-/ready'}")}, {"!healthcheck:\n"}},
    {"image without a release", "compose", 2, {{":v3.5.3", ""}}, {"prom/prometheus names no release"}},
    {"gossip port is taken", "compose", 2, {addService("broker: {image: kafka, ports: ['9094:9094']}")},
        {"--cluster.peer=10.0.0.12:9095", "10.0.0.11:9095:9095/udp", "UDP 9095"}},
    {"secret in a variable", "compose", 2, {addToPrometheus("environment: ['SMTP_PASSWORD=${SMTP_PASSWORD:-}']")},
        {"${SMTP_PASSWORD:-}"}},
    {"neighbour gets a new container", "compose", 2, {}, {"start commands run again: exporter"}},
    {"other machines' targets", "units", 2, {{"'localhost:9100'", "'pier:9100', 'a`id`:80', '[fd00::7]:9100'"}},
        {"for p in fd00::7/9100 pier/9100; do"}},
    {"second half below the configuration", "units", 2,
        {{"+prometheus.yml", "alerting: {alertmanagers: [{static_configs: [{targets: ['localhost:9093']}]}]}\n"},
            {"/etc/prometheus/prometheus.yml", "/opt/prometheus.yml"}},
        {"!/opt/machine-2"}},
    {"late address", "compose", 2, {}, {"ip_nonlocal_bind=1"}},
    {"rule that needs history", "compose", 1, {{"absent(tide)", "'increase(backups_total[26h]) == 0'"}},
        {"would page falsely: Flood", "--duration=27h 'alertname=\"Flood\"'"}},
    {"unused volume", "compose", 2, {{"silences:/alertmanager", "silences:/data"}}, {"silences: {}"}},
    {"hardened unit", "units", 1, {},
        {"ReadWritePaths=/srv/prometheus-2", "--storage.tsdb.path=/srv/prometheus-2 \\\n",
            "/srv/prometheus) /srv/prometheus-2"}},
    {"own claim and labels", "deployments", 1, {},
        {"claimName: prometheus-2", "app: prometheus-2", "--cluster.label=", "!replicas: 2"}},
    {"balancer is bypassed", "statefulsets", 1, {{"'exporter:9100'", "'alertmanager:9093'"}},
        {"regex: alertmanager:9093", "replacement: alertmanager-0."}},
    {"operator writes once", "operator", 1, {}, {"regex: .*-1", "replicas: 2 # so far"}},
    {"pod without a volume stays", "chart", 1, {},
        {"retention: 30d\n            replicas: 2\n          podDisruptionBudget", "may share a node"}},
};

const std::vector<ChangeCase> refusalCases{
    {"generated", "compose", 1, {{"# The harbour's only", "# Generated by a script. Our only"}},
        {"prometheus.yml is generated", "+  prometheus-2:"}},
    {"template", "compose", 1, {{"+compose.yaml.j2", "{{ services }}"}}, {"compose.yaml is generated"}},
    {"signed", "chart", 1, {{"metadata:", "sops:\n  version: 3.9.0\nmetadata:"}}, {"SOPS protects", "needs two"}},
    {"flags in an image", "compose", 2,
        {{alertmanagerImage, "    build: .\n"},
            {"+Dockerfile", "FROM prom/alertmanager\nCMD [\"--config.file=/etc/alertmanager/alertmanager.yml\"]\n"}},
        {"change Dockerfile"}},
    {"wrapper", "compose", 1, {addToAlertmanager("entrypoint: /start.sh")},
        {"do not show all flags", "--cluster.peer=SECOND:9094"}},
    {"secret for a new file", "compose", 2, {addToPrometheus("environment: {API_TOKEN: q7Zk2mXw9Lp4}")},
        {"compose.yaml:9: ", "copy of a secret", "!q7Zk2mXw9Lp4", "--cluster.advertise-address=ADDRESS:9094"}},
    {"secret in a unit", "units", 1, {{"User=", "Environment=API_TOKEN=q7Zk2mXw9Lp4\nUser="}},
        {"copy of a secret", "!q7Zk2mXw9Lp4"}},
    {"unknown key of a service", "compose", 1, {addToPrometheus("warp_drive: true")},
        {"compose.yaml:9: HA Lab does not know “warp_drive”"}},
    {"hook of a service", "compose", 1, {addToPrometheus("post_start: [{command: ./register}]")},
        {"compose.yaml:9: ", "post_start"}},
    {"unknown key of a unit", "units", 2, {addToUnits("WarpDrive=yes")},
        {"service:3: HA Lab does not know “Service.WarpDrive”"}},
    {"unknown hook", "units", 2, {addToUnits("ExecStopPost=/opt/leave-balancer")}, {"service:3: ", "ExecStopPost"}},
    {"hook that deletes elsewhere", "units", 1,
        {addToUnits("ExecStartPre=/bin/rm -rf /srv/alertmanager/../prometheus")}, {"service:3: "}},
    {"mount that the second machine lacks", "units", 2, {{"[Install]", "[Unit]\nRequires=srv.mount\n[Install]"}},
        {"“Requires”"}},
    {"override tag", "compose", 2, {{"+compose.override.yaml", "services:\n  prometheus:\n    ports: !reset []\n"}},
        {"compose.override.yaml:3: ", "ports: !reset"}},
    {"data in an unset variable", "compose", 1, {{"samples:/prometheus", "${DISK}/samples:/prometheus"}},
        {"Set the variable in .env"}},
    {"variables of another service", "compose", 2,
        {addToPrometheus("env_file: all.env"), addService("db: {image: postgres, env_file: all.env}"),
            {"+all.env", "DB_PASSWORD=q7Zk2mXw9Lp4\n"}},
        {"all.env, which may hold secrets of db", "!q7Zk2mXw9Lp4"}},
    {"internal network", "compose", 2,
        {{"  cap_drop: [ALL]\n", "  networks: [inner]\n"},
            {"volumes:\n  samples:", "networks:\n  inner: {internal: true}\nvolumes:\n  samples:"}},
        {"internal network"}},
    {"script of the user", "compose", 2, {{"+pair.sh", "#!/bin/sh\necho mine\n"}}, {"you have a file of that name"}},
    {"local discovery", "compose", 2,
        {{"metrics_path: /metrics.txt", "docker_sd_configs: [{host: 'unix:///var/run/docker.sock'}]"}},
        {"job cranes finds its targets"}},
    {"anchor", "compose", 2, {{"  exporter:\n", "  exporter: &exporter\n"}}, {"anchor shares services.exporter"}},
    {"remote read", "compose", 1,
        {remoteWrite, {"global:", "remote_read: [{url: 'http://store.example.org/read'}]\nglobal:"}},
        {"each sample to your remote store again"}},
    {"no Alertmanager", "compose", 1, {{"prom/alertmanager", "nginx"}, {"route:", "other:"}, {"receivers:", "more:"}},
        {"no Alertmanager"}},
    {"host path", "deployments", 1, {{"persistentVolumeClaim: {claimName: prometheus}", "hostPath: {path: /data}"}},
        {"hostPath"}},
    {"machines in Kubernetes", "chart", 2, {}, {"Kubernetes chooses"}},
    {"claim of a chart", "chart", 1,
        {{"chart: kube-prometheus-stack", "chart: prometheus"}, {"prometheus:\n          prometheusSpec:", "server:"}},
        {"share one claim"}},
};

/// Returns the labels of the static targets of the first Prometheus.
std::vector<model::Labels> listTargetLabels(const deploy::Deployment& deployment)
{
    std::vector<model::Labels> out;
    if (const auto* file = deploy::configurationFile(*deployment.serversOfKind(deploy::ServerKind::Prometheus).front()))
        for (const deploy::StaticTarget& target : deploy::listStaticTargets(deploy::readJobs(*file->document.root)))
            out.push_back(target.labels);
    return out;
}

} // namespace

class PairChangesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void changesOrRefuses_data()
    {
        QTest::addColumn<bool>("isRefused");
        QTest::addColumn<std::size_t>("index");
        for (const auto* cases : {&changeCases, &refusalCases})
            for (std::size_t i = 0; i < cases->size(); ++i)
                QTest::newRow(cases->at(i).name) << (cases == &refusalCases) << i;
    }
    void changesOrRefuses()
    {
        QFETCH(bool, isRefused);
        QFETCH(std::size_t, index);
        const ChangeCase& row = (isRefused ? refusalCases : changeCases).at(index);
        const pairing::PairOptions options{
            .machines = row.machineCount == 2 ? twoMachines : std::vector<std::string>()};
        const auto input = deploy::readDeployment(readPairInput(row.input, row.replacements));
        const auto result = pairing::planPair(input, options);
        const std::string text = printPair(result);
        QVERIFY2(result.problem.empty() != isRefused && result.files.empty() == isRefused, text.c_str());
        for (const std::string& part : row.expected)
            QVERIFY2((!text.contains(part.substr(part.starts_with('!') ? 1 : 0))) == part.starts_with('!'),
                (part + "\n" + text).c_str());
        if (isRefused)
            return;
        const auto before = listTargetLabels(input.deployment), after = listTargetLabels(result.deployment);
        QVERIFY(std::ranges::mismatch(before, after).in1 == before.end());
        const auto again = pairing::planPair(deploy::readDeployment(withChanges(input.files, result.files)), options);
        QVERIFY2(again.problem.empty() && again.files.empty(), printPair(again).c_str());
    }

    void storeGetsEachSampleOnceWithItsLabels_data()
    {
        QTest::addColumn<QString>("indent");
        for (const char* name : {"compose", "debian", "units"})
            QTest::newRow(name) << "";
        for (const char* name : {"deployments", "statefulsets"})
            QTest::newRow(name) << "    ";
    }
    void storeGetsEachSampleOnceWithItsLabels()
    {
        QFETCH(QString, indent);
        const auto files = readPairInput(QTest::currentDataTag(),
            {{"[rules.yml]\n",
                "[rules.yml]\n" + indent.toStdString() + "remote_write:\n" + indent.toStdString() +
                    "- url: http://store.example.org/write\n"}});
        const auto result = pairing::planPair(deploy::readDeployment(files), {});
        QCOMPARE(result.problem, "");
        for (const auto* server : result.deployment.serversOfKind(deploy::ServerKind::Prometheus)) {
            const model::Labels original{{"job", "cranes"}};
            model::Labels sample = original;
            for (const auto& [name, value] :
                lint::externalLabelsOf(*server).value_or(std::map<std::string, std::string>()))
                sample.set(name, value);
            model::Labels alert = sample;
            const yaml::Node& write =
                deploy::configurationFile(*server)->document.root->find("remote_write")->items.at(0);
            const bool isWritten = prometheus::relabel(sample,
                deploy::readRelabelling(write.find("write_relabel_configs")).value_or(prometheus::RelabelConfigs()));
            QCOMPARE(isWritten, !result.newServers.contains(server->name));
            QVERIFY(!isWritten || sample == original);
            QVERIFY(
                prometheus::relabel(alert, server->prometheus.value_or(deploy::PrometheusSetup()).alertRelabelling) &&
                alert == original);
        }
    }

    void stepsStartAtFolder_data()
    {
        QTest::addColumn<QString>("command");
        QTest::newRow("units") << "sudo cp systemd/alertmanager.service /etc/";
        QTest::newRow("deployments") << "kubectl -n dock apply -f monitoring.yaml";
    }
    void stepsStartAtFolder()
    {
        QFETCH(QString, command);
        edit::FileTexts files{{"ops/up.sh", "#!/bin/sh\nkubectl apply -n dock -f monitoring.yaml\n"}};
        for (const auto& [path, text] : readPairInput(QTest::currentDataTag()))
            files["ops/" + path] = text;
        const auto result = pairing::planPair(deploy::readDeployment(files), {.folder = "ops"});
        QVERIFY2(result.problem.empty() && result.files.at("ops/PAIR.md").contains(command.toStdString()),
            printPair(result).c_str());
    }

    void doublesOnlyAlertmanager_data()
    {
        QTest::addColumn<QString>("input");
        QTest::addColumn<bool>("hasTwoMachines");
        for (const char* input : {"compose", "debian", "units"})
            for (const int machines : {1, 2})
                QTest::addRow("%s on %d", input, machines) << input << (machines == 2);
    }
    void doublesOnlyAlertmanager()
    {
        QFETCH(QString, input);
        QFETCH(bool, hasTwoMachines);
        const auto files = readPairInput(input.toStdString());
        const auto half = pairing::planPair(deploy::readDeployment(files),
            {.machines = hasTwoMachines ? twoMachines : std::vector<std::string>(),
                .kinds = {deploy::ServerKind::Alertmanager}});
        QVERIFY2(
            half.newServers.size() == 1 && half.deployment.serversOfKind(deploy::ServerKind::Prometheus).size() == 1,
            printPair(half).c_str());
        const auto whole = pairing::planPair(deploy::readDeployment(withChanges(files, half.files)), {});
        QVERIFY2(whole.newServers.size() == 1, printPair(whole).c_str());
        const auto servers = whole.deployment.serversOfKind(deploy::ServerKind::Prometheus);
        QCOMPARE(servers.front()->machine != servers.back()->machine, hasTwoMachines);
    }

    void repairsLaterTarget_data()
    {
        QTest::addColumn<QString>("target");
        QTest::addColumn<QString>("repair");
        QTest::newRow("compose") << "tugs:9101"
                                 << "10.0.0.11:9101:9101";
        QTest::newRow("debian") << "localhost:9101"
                                << "replacement: 10.0.0.11:9101";
        QTest::newRow("units") << "127.0.0.1:9101"
                               << "replacement: 10.0.0.11:9101";
    }
    void repairsLaterTarget()
    {
        QFETCH(QString, target);
        QFETCH(QString, repair);
        auto files = readPairInput(QTest::currentDataTag());
        files = withChanges(files, pairing::planPair(deploy::readDeployment(files), {.machines = twoMachines}).files);
        for (auto& [name, text] : files) {
            replaceAll(text, ":9100']", ":9100', '" + target.toStdString() + "']");
            if (name == "compose.yaml")
                replaceAll(text, "services:\n", "services:\n  tugs:\n    image: example/tugs\n");
        }
        const auto result = pairing::planPair(deploy::readDeployment(files), {});
        const std::string text = printPair(result);
        QVERIFY2(text.contains(repair.toStdString()) && text.contains("sh pair.sh sync"), text.c_str());
        const auto again = pairing::planPair(deploy::readDeployment(withChanges(files, result.files)), {});
        QVERIFY2(again.problem.empty() && again.files.empty(), printPair(again).c_str());
    }

    void saysHowToMovePair_data()
    {
        QTest::addColumn<bool>("hasTwoMachines");
        QTest::newRow("from one machine") << false;
        QTest::newRow("from other machines") << true;
    }
    void saysHowToMovePair()
    {
        QFETCH(bool, hasTwoMachines);
        auto files = readPairInput("compose");
        const pairing::PairOptions options{.machines = hasTwoMachines ? twoMachines : std::vector<std::string>()};
        files = withChanges(files, pairing::planPair(deploy::readDeployment(files), options).files);
        const auto moved = pairing::planPair(deploy::readDeployment(files), {.machines = {"10.0.0.11", "10.0.0.13"}});
        QVERIFY2(moved.problem.contains("--undo") && moved.manualLines.empty(), printPair(moved).c_str());
    }

    void patchOfDesignHasAddedServers()
    {
        const auto input = deploy::readDeployment(readPairInput("compose"));
        auto design = lab::designOf(
            convert::loadLabFromFiles(convert::makeClusterFiles(input.deployment, "quay")->files).value());
        for (const char* name : {"prometheus", "alertmanager", "alertmanager"})
            QVERIFY(lab::applyDesignEdit(design, {.verb = lab::DesignEdit::replicate, .name = name}));
        const auto patch = pairing::makeDesignPatch(input, design).value();
        const auto files = withChanges(input.files, patch.files);
        const auto again = pairing::planPair(deploy::readDeployment(files), {});
        QVERIFY2(again.problem.empty() && again.files.empty(), (joined(patch.omissions) + printPair(again)).c_str());
        QVERIFY2(patch.omissions.size() == 1 && patch.omissions.front().starts_with("alertmanager-3"),
            joined(patch.omissions).c_str());
        QCOMPARE(patch.files, pairing::planPair(input, {}).files);
    }
};

HALAB_TEST(PairChangesTest, "changes")
#include "changes_test.moc"
