// Tests what an export preserves from an existing deployment (targets, services, intervals) and what it omits, such as
// secrets.

#include "deploy/export_support.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

namespace {

/// Returns a Compose deployment with an Alertmanager and a Prometheus that use these configs, and a user's service
/// "bridge".
Texts deploymentWith(const std::string& alertmanager, const std::string& prometheus)
{
    return {{"compose.yaml",
                "services:\n  horn:\n    image: prom/alertmanager:v0.28.1\n    volumes: ['./horn:/etc/alertmanager']\n"
                "  eye:\n    image: prom/prometheus:v3.5.0\n    volumes: ['./eye:/etc/prometheus']\n"
                "  bridge: {image: example/bridge}\n"},
        {"horn/alertmanager.yml", alertmanager}, {"eye/prometheus.yml", prometheus}};
}

const std::string route = "route: {receiver: crew}\nreceivers:\n- name: crew\n"
                          "  webhook_configs: [{url: 'http://bridge:9095/'}]\n";

deploy::Export exported(const Texts& texts, const std::string& target)
{
    auto made = deploy::exportDeployment(deploy::readDeployment(texts).deployment, *deploy::targetNamed(target), {});
    if (!made)
        qFatal("%s", made.error().toString().c_str());
    return std::move(*made);
}

/// Concatenates all exported files, each preceded by its name.
std::string allOf(const deploy::Export& what)
{
    std::string out;
    for (const auto& [name, text] : textsOf(what))
        out += "== " + name + "\n" + text;
    return out;
}

} // namespace

class ExportPracticeTest : public QObject {
    Q_OBJECT

    static void eachTarget()
    {
        QTest::addColumn<QString>("target");
        for (const auto& target : deploy::targets())
            QTest::newRow(target.name.data()) << target.name.data();
    }

private Q_SLOTS:
    void listsOfTargetsComeAlong_data() { eachTarget(); }
    void listsOfTargetsComeAlong()
    {
        QFETCH(QString, target);
        auto texts = deploymentWith(route,
            "scrape_configs:\n- job_name: piers\n  file_sd_configs: [{files: ['lists/*.yml']}]\n"
            "- job_name: boats\n  file_sd_configs: [{files: [/srv/boats.json]}]\n");
        texts["eye/lists/north.yml"] = "# the north side\n- targets: ['198.51.100.7:9100']\n";
        const auto made = exported(texts, target.toStdString());
        const auto all = allOf(made);
        QVERIFY2(all.find("- targets: ['198.51.100.7:9100']") != std::string::npos, all.c_str());
        QVERIFY2(all.find("# the north side") != std::string::npos, all.c_str());
        const bool isLeftOut = std::ranges::any_of(
            made.leftOut, [](const auto& one) { return one.find("`/srv/boats.json`") != std::string::npos; });
        QVERIFY(isLeftOut);
        if (target == "operator" || target == "helm") {
            QVERIFY2(all.find("configMaps: [prometheus-ha-targets]") != std::string::npos, all.c_str());
            QVERIFY2(all.find("/etc/prometheus/configmaps/prometheus-ha-targets/lists-*.yml") != std::string::npos,
                all.c_str());
            QVERIFY2(all.find("  lists-north.yml: |") != std::string::npos, all.c_str());
        }
    }

    /// These targets split jobs and rules into operator resources, which must work for block and flow style.
    void listsMayStandInBraces_data()
    {
        QTest::addColumn<QString>("target");
        QTest::newRow("operator") << "operator";
        QTest::newRow("helm") << "helm";
    }
    void listsMayStandInBraces()
    {
        QFETCH(QString, target);
        auto texts = deploymentWith(route,
            "rule_files: [rules.yml]\nscrape_configs: [{job_name: piers, honor_labels: true, "
            "static_configs: [{targets: ['198.51.100.7:9100']}]}]\n");
        texts["eye/rules.yml"] = "groups: [{name: tide, rules: [{alert: TideIsHigh, expr: 'tide > 4', for: 5m}]}]\n";
        const auto all = allOf(exported(texts, target.toStdString()));
        QVERIFY2(all.find("alert: TideIsHigh") != std::string::npos, all.c_str());
        QVERIFY2(all.find("198.51.100.7:9100") != std::string::npos, all.c_str());
        for (const auto& [name, text] : textsOf(exported(texts, "helm")))
            QVERIFY2(!name.ends_with(".yaml") || yaml::load(text, name, yaml::Dialect::GoV2), text.c_str());
    }

    void aServiceOfTheUserIsNoStandIn_data() { eachTarget(); }
    void aServiceOfTheUserIsNoStandIn()
    {
        QFETCH(QString, target);
        const auto made = exported(deploymentWith(route, "scrape_configs: []\n"), target.toStdString());
        const auto all = allOf(made);
        QVERIFY2(all.find("http://bridge:9095/") != std::string::npos, all.c_str());
        QVERIFY2(all.find("\n  bridge:\n") == std::string::npos, all.c_str());
        QVERIFY(std::ranges::any_of(made.leftOut, [](const auto& one) { return one.starts_with("`bridge`"); }));
    }

    /// Names such as tasks.horn resolve only inside a Swarm.
    void whatWasLookedUpIsNamed_data() { eachTarget(); }
    void whatWasLookedUpIsNamed()
    {
        QFETCH(QString, target);
        const Texts texts{{"stack.yml",
                              "services:\n  horn:\n    image: prom/alertmanager:v0.28.1\n"
                              "    configs: [{source: horn, target: /etc/alertmanager/alertmanager.yml}]\n"
                              "    deploy: {mode: global}\n  eye:\n    image: prom/prometheus:v3.5.0\n"
                              "    configs: [{source: eye, target: /etc/prometheus/prometheus.yml}]\n"
                              "    deploy: {placement: {constraints: [node.role == manager]}}\n"
                              "configs: {horn: {file: horn.yml}, eye: {file: eye.yml}}\n"
                              "networks: {default: {driver: overlay}}\n"},
            {"horn.yml", route},
            {"eye.yml",
                "alerting:\n  alertmanagers:\n    - dns_sd_configs:\n        - names:\n            - tasks.horn\n"
                "          type: A\n          port: 9093\n      timeout: 5s\nscrape_configs:\n- job_name: horns\n"
                "  dns_sd_configs: [{names: [tasks.horn], type: A, port: 9093}]\n- job_name: boats\n"
                "  dns_sd_configs: [{names: [tasks.boats], type: A, port: 9100}]\n"}};
        const auto all = allOf(exported(texts, target.toStdString()));
        QVERIFY2(all.find("tasks.horn") == std::string::npos, all.c_str());
        QVERIFY2(all.find("tasks.boats") != std::string::npos, all.c_str());
        QCOMPARE(all.find("timeout: 5s") != std::string::npos, target != "operator" && target != "helm");
    }

    void whatIsLookedUpTwiceIsWrittenOnce()
    {
        auto texts = deploymentWith(route,
            "scrape_configs:\n- &horns\n  job_name: horns\n  dns_sd_configs:\n  - names: [horn]\n    type: A\n"
            "    port: 9093\n  scheme: http\n  scrape_timeout: 7s\n- <<: *horns\n  job_name: again\n");
        const auto text = textsOf(exported(texts, "compose")).at("conf/prometheus.yml");
        QVERIFY2(text.find("\n  scheme: http\n  scrape_timeout: 7s\n- <<: *horns") != std::string::npos, text.c_str());
    }

    /// The chart deploys every component that is not explicitly disabled.
    void aChartStartsNoMore()
    {
        const Texts texts{{"compose.yaml",
                              "services: {horn: {image: 'prom/alertmanager:v0.28.1', volumes: "
                              "['./horn:/etc/alertmanager']}}\n"},
            {"horn/alertmanager.yml", route}};
        const auto all = allOf(exported(texts, "helm"));
        QVERIFY2(all.find("\nprometheus:\n  enabled: false\n") != std::string::npos, all.c_str());
    }

    void thePagerIsThereWhereItIsNeeded()
    {
        const std::string prometheus = "scrape_configs: []\n";
        const auto readmeOf = [](const deploy::Export& what) { return textsOf(what).at("README.md"); };
        const auto beating = exported(deploymentWith(route, prometheus), "compose");
        QVERIFY(allOf(beating).find("\n  webhook:\n") != std::string::npos);
        QVERIFY(readmeOf(beating).find("Notifications go to your own receivers") != std::string::npos);
        auto alone = deploymentWith(route, prometheus);
        alone["compose.yaml"].erase(alone["compose.yaml"].find("  eye:"),
            alone["compose.yaml"].find("  bridge:") - alone["compose.yaml"].find("  eye:"));
        alone.erase("eye/prometheus.yml");
        for (const char* target : {"docker", "compose"}) {
            const auto all = allOf(exported(alone, target));
            QVERIFY2(all.find("busybox") == std::string::npos && all.find("pager") == std::string::npos, all.c_str());
        }
    }

    /// Inside a container, localhost cannot reach another server.
    void theOwnMachineIsAServer()
    {
        const auto texts = deploymentWith(route,
            "alerting: {alertmanagers: [{static_configs: [{targets: ['localhost:9093']}]}]}\nscrape_configs: []\n");
        const auto text = textsOf(exported(texts, "compose")).at("conf/prometheus.yml");
        QVERIFY2(text.find("targets: ['horn:9093']") != std::string::npos, text.c_str());
        QVERIFY(text.find("localhost") == std::string::npos);
    }

    void intervals_data()
    {
        QTest::addColumn<QString>("written");
        QTest::addColumn<QString>("kept");
        QTest::newRow("an hour") << "repeat_interval: 1h"
                                 << "repeat_interval: 1h";
        QTest::newRow("ten minutes") << "repeat_interval: 10m"
                                     << "repeat_interval: 10m";
        QTest::newRow("a short wait") << "group_wait: 5s"
                                      << "group_wait: 5s";
        QTest::newRow("longer than it is remembered") << "repeat_interval: 6d"
                                                      << "repeat_interval: 4h";
    }
    void intervals()
    {
        QFETCH(QString, written);
        QFETCH(QString, kept);
        const auto made = exported(
            deploymentWith("route:\n  receiver: crew\n  " + written.toStdString() + "\nreceivers:\n- name: crew\n",
                "scrape_configs: []\n"),
            "compose");
        const auto text = textsOf(made).at("conf/alertmanager.yml");
        QVERIFY2(text.find("  " + kept.toStdString() + "\n") != std::string::npos, text.c_str());
        QCOMPARE(text.find("Shorter than --data.retention") != std::string::npos, written != kept);
    }

    void addsNoSecondHeartbeat()
    {
        for (const std::string matcher : {"alertname=StillHere", "kind=pulse"}) {
            auto texts = deploymentWith("route:\n  receiver: crew\n  routes: [{matchers: [" + matcher +
                    "], receiver: crew}]\nreceivers:\n- name: crew\n",
                "rule_files: [own.yml]\n");
            texts["eye/own.yml"] =
                "groups:\n- name: own\n  rules:\n  - {alert: StillHere, expr: vector(1), labels: {kind: pulse}}\n";
            for (const auto& target : deploy::targets()) {
                const auto all = QString::fromStdString(allOf(exported(texts, std::string(target.name))));
                QVERIFY(all.contains("alert: StillHere") && !all.contains("alert: Watchdog") &&
                    !all.contains("name: heartbeat"));
                QCOMPARE(all.contains("Watchdog: true"), target.name == "helm");
            }
        }
    }

    void secretsInPassing_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("kept"); ///< the text that the exported line must contain
        const auto row = [](const char* name, const char* line, const char* kept) {
            QTest::newRow(name) << line << kept;
        };
        row("a parameter of an address", "  http_sd_configs: [{url: 'https://x.example/t?site=a&token=SECRET'}]",
            "https://x.example/t?site=a&token=REPLACE-ME");
        row("a user in an address", "  http_sd_configs: [{url: 'https://u:SECRET@x.example/t'}]", "@x.example/t");
        row("a comment in braces", "  # basic_auth: {username: u, password: SECRET}", "# basic_auth: {username: u, ");
        row("a commented field", "  #bearer_token: SECRET", "#bearer_token: REPLACE-ME");
        row("a hook in a comment", "  # once https://hooks.example/services/T1/B2/SECRET (ours)",
            "# once https://hooks.example/REPLACE-ME (ours)");
        row("a made word in a comment", "  # see https://x.example/a/7fK2SECRET9x0Lq81ZpB4",
            "# see https://x.example/");
        row("a header in a comment", "  # Authorization: Bearer SECRET", "# Authorization: ");
        row("an option in a comment", "  # try with token=SECRET", "# try with token=");
        row("beside a secret", "  bearer_token: SECRET # was SECRET", "bearer_token_file: ");
        row("no secret", "  # see https://x.example/docs/key-words#token (it's about \"keys\")",
            "# see https://x.example/docs/key-words#token (it's about \"keys\")");
        row("no comment", "  metrics_path: '/a#password: b'", "metrics_path: '/a#password: b'");
    }
    void secretsInPassing()
    {
        QFETCH(QString, line);
        QFETCH(QString, kept);
        const auto texts =
            deploymentWith(route, "scrape_configs:\n- job_name: piers\n" + line.toStdString() + "\n  scheme: https\n");
        for (const auto& target : deploy::targets()) {
            const auto all = allOf(exported(texts, std::string(target.name)));
            QVERIFY2(all.find("SECRET") == std::string::npos, all.c_str());
        }
        const auto text = textsOf(exported(texts, "compose")).at("conf/prometheus.yml");
        QVERIFY2(text.find(kept.toStdString()) != std::string::npos, text.c_str());
    }

    void secretsInOtherFiles()
    {
        auto texts = deploymentWith(route, "scrape_config_files: [more/*.yml]\n");
        texts["eye/more/a.yml"] = "scrape_configs:\n- job_name: piers\n  basic_auth: {username: u, password: SECRET}\n";
        const auto all = allOf(exported(texts, "compose"));
        QVERIFY2(all.find("job_name: piers") != std::string::npos, all.c_str());
        QVERIFY2(all.find("SECRET") == std::string::npos, all.c_str());
    }
};

HALAB_TEST(ExportPracticeTest, "export_practice")
#include "export_practice_test.moc"
