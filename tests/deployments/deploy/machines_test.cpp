#include "deploy/describe_deployment.h"
#include "support/registry.h"

using namespace halab;
using test::describeServers;

/// Tests reading servers from package defaults, systemd and Podman units, and standalone config files.
class MachinesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void readsExpectedServers_data()
    {
        /// The input files, as a flat list in which each file name is followed by the file's content.
        QTest::addColumn<QStringList>("files");
        QTest::addColumn<QString>("propertyNames");
        QTest::addColumn<QStringList>("expected");
        const auto row = [](const char* name, const QStringList& files, const char* asked,
                             const QStringList& expected) { QTest::newRow(name) << files << asked << expected; };
        const QString config = "scrape_configs: []\n";
        const QString alerts = "route: {receiver: a}\nreceivers: [{name: a}]\n";
        row("a default file",
            {"default/prometheus", "# ARGS=no\nARGS=\"--log.level=warn \\\n  --a='1 2'\"\nREPLICA=a\n"}, "flags env",
            {"prometheus on this machine: log.level=warn a=1 2 | ARGS=--log.level=warn   --a='1 2' REPLICA=a"});
        row("the machine itself",
            {"/etc/default/prometheus-alertmanager", "ARGS=--cluster.peer=b:9094", "/etc/prometheus/alertmanager.yml",
                alerts},
            "machine flags files",
            {"alertmanager on this machine: this machine | cluster.peer=b:9094 "
             "config.file=/etc/prometheus/alertmanager.yml | "
             "/etc/prometheus/alertmanager.yml"});
        row("a unit",
            {"m/etc/systemd/system/prom.service",
                "[Service]\nEnvironment=LEVEL=warn \"X=a b\"\nExecStart=/opt/prometheus/prometheus \\\n"
                "  --config.file=/opt/prometheus/p.yml \\\n  --log.level=${LEVEL}\n",
                "m/opt/prometheus/p.yml", config},
            "flags env files",
            {"prometheus on m: config.file=/opt/prometheus/p.yml log.level=warn | LEVEL=warn X=a b | "
             "/opt/prometheus/p.yml"});
        row("a drop-in",
            {"etc/systemd/system/prometheus.service", "[Service]\nExecStart=/usr/bin/prometheus --a=1\n",
                "etc/systemd/system/prometheus.service.d/x.conf",
                "[Service]\nExecStart=\nExecStart=/usr/bin/prometheus --a=2\n"},
            "flags", {"prometheus on this machine: a=2"});
        row("a unit beside its configuration",
            {"prometheus.service", "ExecStart=/bin/prometheus --config.file=/etc/prometheus/prometheus.yml",
                "prometheus.yml", config},
            "files", {"prometheus on this machine: /etc/prometheus/prometheus.service /etc/prometheus/prometheus.yml"});
        row("a unit in the folder next to its configuration",
            {"repo/systemd/am.service", "ExecStart=/bin/alertmanager --config.file=/etc/alertmanager/alertmanager.yml",
                "repo/alertmanager/alertmanager.yml", alerts},
            "files", {"alertmanager on repo: /etc/alertmanager/alertmanager.yml"});
        row("a unit that starts a container",
            {"am.service", "ExecStart=/usr/bin/docker run --name am prom/alertmanager:v0.28.0 --cluster.peer=x:9094"},
            "version flags", {"alertmanager on this machine: 0.28.0 | cluster.peer=x:9094"});
        row("a variable from a file that is not here",
            {"p.service", "EnvironmentFile=/etc/p\nExecStart=/bin/prometheus $MORE --a=$B"}, "flags env",
            {"prometheus on this machine: a=? … | …"});
        row("other units",
            {"x.service", "ExecStart=/bin/node_exporter", "y.service.d/a.conf", "[Service]\nRestart=always"}, "kind",
            {});
        row("names",
            {"hosts", "10.0.0.1 prometheus-a am-a # first\n10.0.0.2 b\n", "m1/etc/default/prometheus",
                "ARGS=--web.listen-address=10.0.0.1:9090"},
            "names", {"prometheus-a: 10.0.0.1 prometheus-a am-a"});
        row("Podman's units",
            {"prometheus.container",
                "[Unit]\nDescription=P\n\n[Container]\nImage=docker.io/prom/prometheus:v3.5.0\n"
                "Network=ha.network:alias=main\nVolume=./prometheus.yml:/etc/prometheus/prometheus.yml:ro\n"
                "Volume=data.volume:/prometheus\nPublishPort=127.0.0.1:9090:9090\nEnvironment=REPLICA=%N \"B=1 2\"\n"
                "Exec=--config.file=/etc/prometheus/prometheus.yml \\\n  --log.level=${LEVEL}\n\n"
                "[Service]\nEnvironment=LEVEL=warn\n",
                "ha.network", "[Network]\nInternal=true\n", "data.volume", "[Volume]\n", "prometheus.yml", config},
            "version names flags env files ports data address",
            {"systemd-prometheus: 3.5.0 | systemd-prometheus main | config.file=/etc/prometheus/prometheus.yml "
             "log.level=warn | B=1 2 REPLICA=prometheus | /etc/prometheus/prometheus.yml! | 127.0.0.1:9090:9090t | "
             "/prometheus/data yes | no"});
        row("Podman's units of two machines",
            {"m1/etc/containers/systemd/am.container",
                "[Container]\nContainerName=am\nImage=prom/alertmanager\nVolume=/etc/am:/etc/"
                "alertmanager\nNetwork=host\n",
                "m1/etc/am/alertmanager.yml", alerts, "m2/etc/containers/systemd/am.container",
                "[Container]\nContainerName=am\nImage=prom/alertmanager\nExec=--cluster.peer=m1:9094\n",
                "m2/etc/containers/systemd/am.container.d/more.conf", "[Container]\nExec=--cluster.peer=m3:9094\n"},
            "machine flags files",
            {"am on m1: Podman of m1 | config.file=/etc/alertmanager/alertmanager.yml storage.path=/alertmanager | "
             "/etc/alertmanager/alertmanager.yml",
                "am on m2: Podman of m2 | cluster.peer=m3:9094 | "});
        row("templates of Podman's units",
            {"p@.container", "[Container]\nImage=prom/prometheus\nExec=--a=%i\n", "p@1.container",
                "[Container]\nImage=prom/prometheus\nExec=--a=%i\n", "q@.container",
                "[Container]\nImage=prom/prometheus\nExec=--a=%i --b=%h/x\n"},
            "flags", {"systemd-p_1: a=1", "systemd-q_: a=? b=~/x"});
        row("plain", {"prometheus.yml", config, "rules/a.yml", "groups: []", "alertmanager.yml", alerts},
            "kind files flags env names",
            {"alertmanager: A | /etc/alertmanager/alertmanager.yml /etc/alertmanager/prometheus.yml "
             "/etc/alertmanager/rules/a.yml | "
             "config.file=/etc/alertmanager/alertmanager.yml … | … | …",
                "prometheus: P | /etc/prometheus/alertmanager.yml /etc/prometheus/prometheus.yml "
                "/etc/prometheus/rules/a.yml | "
                "config.file=/etc/prometheus/prometheus.yml … | … | …"});
        row("folders of plain files",
            {"one/prometheus.yml", config, "two/prometheus.yml", config, "three.yaml", config}, "kind",
            {"one: P", "three: P", "two: P"});
        row("nothing", {"a.yml", "receivers: x", "b.yml", "{{ scrape_configs }}", "c.yml", ""}, "kind", {});
    }
    void readsExpectedServers()
    {
        QFETCH(QStringList, files);
        QFETCH(QString, propertyNames);
        QFETCH(QStringList, expected);
        std::map<std::string, std::string> texts;
        for (qsizetype i = 0; i + 1 < files.size(); i += 2)
            texts[files[i].toStdString()] = files[i + 1].toStdString();
        std::vector<std::string> properties;
        for (const auto& propertyName : propertyNames.split(' '))
            properties.push_back(propertyName.toStdString());
        QStringList found;
        for (const auto& line : describeServers(deploy::readDeployment(texts).deployment, properties))
            found << QString::fromStdString(line);
        QCOMPARE(found, expected);
    }

    void argumentsKeepSourceLocations()
    {
        const std::map<std::string, std::string> texts{
            {"default/prometheus", "\nARGS=\"--a=1 \\\n --log.level=warn\"\n"}};
        const auto input = deploy::readDeployment(texts);
        QCOMPARE(input.deployment.servers.at(0).flag("log.level")->location,
            (SourceLocation{.file = "default/prometheus", .line = 3, .column = 2}));
    }

    void reportsUnparsableFiles()
    {
        const std::map<std::string, std::string> texts{{"a/compose.yaml", "services:\n  a: [\n"},
            {"b/compose.yaml", "services: {p: {image: prom/prometheus, volumes: ['./conf:/etc/prometheus']}}"},
            {"b/conf/prometheus.yml", "global:\n  a: b: c\n"}, {"b/conf/filled-in-later.yml", "{{ x }}: [\n"}};
        std::vector<std::string> files;
        for (const Error& error : deploy::readDeployment(texts).errors)
            files.push_back(error.file + ":" + std::to_string(error.line));
        QCOMPARE(files, (std::vector<std::string>{"a/compose.yaml:3", "b/conf/prometheus.yml:2"}));
    }

    // A rule file is reported as missing only if its folder was scanned and does not contain it. If the user names only
    // prometheus.yml, the neighbouring files are unknown.
    void doesNotReportUnseenRuleFilesAsMissing()
    {
        const std::map<std::string, std::string> texts{{"prometheus.yml", "rule_files: [rules.yml]\n"}};
        const auto missing = [](const deploy::DeploymentInput& input) {
            return input.deployment.servers.at(0).prometheus.value().missingRuleFiles.size();
        };
        QCOMPARE(missing(deploy::readDeployment(texts)), std::size_t{1});
        QCOMPARE(missing(deploy::readDeployment(
                     deploy::InputFiles{.texts = texts, .unread = {}, .individualFiles = {"prometheus.yml"}})),
            std::size_t{0});
        QCOMPARE(missing(deploy::readDeployment(
                     deploy::InputFiles{.texts = texts, .unread = {"rules.yml"}, .individualFiles = {}})),
            std::size_t{0});
    }
};

HALAB_TEST(MachinesTest, "machines")
#include "machines_test.moc"
