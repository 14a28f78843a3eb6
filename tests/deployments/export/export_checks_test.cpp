// Validates exports with third-party tools such as promtool. Also validates them strictly against the Kubernetes and
// Compose schemas.

#include "convert/cluster.h"
#include "deploy/production_pair.h"
#include "export/strict_schema.h"
#include "oracle/processes.h"
#include "support/registry.h"

#include <QDirIterator>

#include <algorithm>
#include <map>

using namespace halab;
using namespace halab::test;

class ExportChecksTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        for (const auto& target : exports::exportTargets()) {
            const auto exported = exportLab("lose-one-prometheus", target.name.data());
            QVERIFY2(exported, exported ? "" : exported.error().toString().c_str());
            writeTexts(textsOf(*exported), tempPath(target.name.data()));
            writeTexts(textsOf(exportFiles(productionPairFiles(), target.name.data()).value()),
                tempPath(target.name.data() + QString("-own")));
        }
        const auto machine = makeMachineHost();
        auto& disk = machine->host().disk();
        QVERIFY(convert::writeCluster(
            disk, tempPath("zones").toStdString(), convert::buildCluster({.machines = 2, .zones = 2})));
        const auto inZones = convert::readLabFolder(disk, tempPath("zones").toStdString());
        QVERIFY(inZones);
        for (const char* target : {"kubernetes", "operator"}) {
            const auto exported = exports::exportDeployment(*inZones, *exports::findExportTarget(target), {});
            QVERIFY(exported && std::ranges::any_of(textsOf(*exported), [](const auto& file) {
                return file.first.ends_with(".yaml") && file.second.contains("kubernetes.io/zone");
            }));
            writeTexts(textsOf(*exported), tempPath(QString(target) + "-in-zones"));
        }
    }

    void passesPromtool()
    {
        const auto program = findInstalledProgram("promtool");
        if (program.isEmpty())
            QSKIP("promtool is not installed");
        for (const char* folder : {"compose/conf", "debian/machine-1/etc/prometheus", "kubernetes/conf"}) {
            expectSuccess(program, {"check", "config", tempPath(QString(folder) + "/prometheus.yml")});
            expectSuccess(program, {"check", "rules", "--lint=all", tempPath(QString(folder) + "/ha.yml")});
        }
        expectSuccess(program,
            {"check", "config", "--syntax-only", tempPath("debian-own/machine-1/etc/prometheus/prometheus.yml")});
        QVERIFY(QFile::copy(
            sourceFolder() + "/tests/deployments/export/ha.test.yml", tempPath("compose/conf/ha.test.yml")));
        expectSuccess(program, {"test", "rules", tempPath("compose/conf/ha.test.yml")});
    }

    void passesAmtool()
    {
        const auto program = findInstalledProgram("amtool");
        if (program.isEmpty())
            QSKIP("amtool is not installed");
        const auto file = tempPath("debian/machine-2/etc/prometheus/alertmanager.yml");
        expectSuccess(
            program, {"check-config", file, tempPath("debian-own/machine-1/etc/prometheus/alertmanager.yml")});
        const auto receiver = [&](const QString& label) {
            return run(program, {"config", "routes", "test", "--config.file=" + file, label}).out.trimmed();
        };
        QCOMPARE(receiver("alertname=Watchdog"), QByteArray("heartbeat"));
        QCOMPARE(receiver("alertname=InstanceDown"), QByteArray("web.hook"));
    }

    void passesComposeConfig_data()
    {
        QTest::addColumn<QString>("target");
        QTest::newRow("compose") << "compose";
        QTest::newRow("compose-two-machines") << "compose-two-machines";
        QTest::newRow("own files") << "compose-own";
        QTest::newRow("own files on two machines") << "compose-two-machines-own";
    }
    void passesComposeConfig()
    {
        QFETCH(QString, target);
        QStringList command{findInstalledProgram("docker-compose")};
        if (command.front().isEmpty() && run("docker", {"compose", "version"}).code == 0)
            command = {"docker", "compose"};
        if (command.front().isEmpty())
            QSKIP("docker-compose is not installed");
        command << "--project-directory" << tempPath(target) << "--file" << tempPath(target + "/compose.yaml");
        if (target.contains("two-machines"))
            command << "--env-file" << tempPath(target + "/machine-2.env");
        expectSuccess(command.front(), command.mid(1) + QStringList{"config", "--quiet"});
    }

    void passesShellcheck()
    {
        const auto program = findInstalledProgram("shellcheck");
        if (program.isEmpty())
            QSKIP("shellcheck is not installed");
        expectSuccess(program,
            {tempPath("docker/start.sh"), tempPath("docker-own/start.sh"),
                tempPath("docker/webhook/cgi-bin/index.cgi")});
    }

    /// Runs start.sh with a fake `docker` command that only prints its arguments. No container is started.
    void startScriptRunsAllContainers()
    {
        writeTexts({{"engine/docker", "#!/bin/sh\necho \"$@\"\n"}}, m_folder.path());
        const auto result = run(
            "env", {"PATH=" + tempPath("engine") + ":" + qEnvironmentVariable("PATH"), tempPath("docker/start.sh")});
        QVERIFY2(result.code == 0, result.err.constData());
        QCOMPARE(result.out.count("run --detach"), 5);
        for (const char* part : {"--publish 127.0.0.1:9094:9093 --volume alertmanager-2:/alertmanager",
                 "--env REPLICA=prometheus-2", "--publish 127.0.0.1:9091:9090",
                 "--cluster.peer=alertmanager-1:9094 --cluster.peer=alertmanager-2:9094\n"})
            QVERIFY2(result.out.contains(part), part);
    }

    /// The exported systemd units must pass systemd-analyze. The test checks the tool's output, because the tool exits
    /// with 0 even on an unknown key.
    void passesSystemdAnalyze()
    {
        const auto program = findInstalledProgram("systemd-analyze");
        if (program.isEmpty())
            QSKIP("systemd-analyze is not installed");
        const QString units = tempPath("root/etc/systemd/system");
        const QString packages = halab::test::upstreamReleasesDir() + "/bookworm/lib/systemd/system";
        QVERIFY(QDir().mkpath(units));
        QStringList names;
        for (const char* service : {"prometheus", "prometheus-alertmanager"}) {
            const QString name = QString(service) + ".service";
            if (!QFile::exists(packages + "/" + name))
                QSKIP("the packages prometheus and prometheus-alertmanager are not unpacked");
            QVERIFY(QDir().mkpath(units + "/" + name + ".d"));
            QVERIFY(QFile::copy(packages + "/" + name, units + "/" + name));
            QVERIFY(QFile::copy(tempPath("debian/machine-1/etc/systemd/system/" + name + ".d/ha.conf"),
                units + "/" + name + ".d/ha.conf"));
            names << units + "/" + name;
        }
        const auto result = run(program, QStringList{"verify", "--man=no"} + names);
        for (const auto& line : (result.out + result.err).split('\n'))
            QVERIFY2(!line.contains("ha.conf"), result.err.constData());
    }

    void buildsWithKustomize()
    {
        const auto program = findInstalledProgram("kubectl");
        if (program.isEmpty())
            QSKIP("kubectl is not installed");
        const auto result = run(program, {"kustomize", tempPath("kubernetes")});
        QVERIFY2(result.code == 0 && result.err.isEmpty(), result.err.constData());
        for (const char* part :
            {"kind: StatefulSet", "kind: PodDisruptionBudget", "kind: NetworkPolicy", "image: prom/prometheus:v3"})
            QVERIFY2(result.out.contains(part), part);
    }

    void manifestsMatchSchemas_data()
    {
        QTest::addColumn<QString>("folder");
        QTest::newRow("kubernetes") << "kubernetes";
        QTest::newRow("operator") << "operator";
        QTest::newRow("kubernetes in zones") << "kubernetes-in-zones";
        QTest::newRow("operator in zones") << "operator-in-zones";
    }
    void manifestsMatchSchemas()
    {
        QFETCH(QString, folder);
        const auto& kubernetes = schema("kubernetes/v1.36.0-definitions.json");
        if (kubernetes.isNull())
            QSKIP("no schemas: set HALAB_SCHEMAS");
        int objects = 0;
        for (const auto& name : QDir(tempPath(folder)).entryList({"*.yaml"}, QDir::Files)) {
            QFile file(tempPath(folder + "/" + name));
            QVERIFY(file.open(QIODevice::ReadOnly));
            for (const auto& text : QString::fromUtf8(file.readAll()).split("\n---\n")) {
                const auto node = yaml::load(text.toStdString(), name.toStdString());
                QVERIFY2(node, node ? "" : node.error().toString().c_str());
                if (node->find("kind")->scalar == "Kustomization")
                    continue;
                const auto error = validateManifest(*node, kubernetes);
                QVERIFY2(error.empty(), (name.toStdString() + " " + node->find("kind")->scalar + ": " + error).c_str());
                ++objects;
            }
        }
        QVERIFY(objects > 5);
    }

    void composeFileMatchesSchema()
    {
        const auto& document = schema("compose/compose-spec.json");
        if (document.isNull())
            QSKIP("no schemas: set HALAB_SCHEMAS");
        for (const char* target : {"compose", "compose-two-machines"}) {
            QFile file(tempPath(QString(target) + "/compose.yaml"));
            QVERIFY(file.open(QIODevice::ReadOnly));
            const auto node = yaml::load(file.readAll().toStdString(), "compose.yaml");
            QVERIFY(node);
            const auto error = StrictSchemaValidator(document).validate(document, *node);
            QVERIFY2(error.empty(), error.c_str());
        }
    }

private:
    QString tempPath(const QString& name) const { return m_folder.filePath(name); }

    static void expectSuccess(const QString& program, const QStringList& arguments)
    {
        const auto result = run(program, arguments, 60'000);
        QVERIFY2(result.code == 0, (arguments.join(' ').toUtf8() + "\n" + result.out + result.err).constData());
    }

    /// Returns the schema `name`, or a null value if it is missing. Schemas are cached, because some are a megabyte in
    /// size.
    static const json::Value& schema(const QString& name)
    {
        static std::map<QString, json::Value> cache;
        const auto [found, isNew] = cache.try_emplace(name);
        if (QFile file(schemaFolder() + "/" + name); isNew && file.open(QIODevice::ReadOnly))
            found->second = json::parse(file.readAll().toStdString()).value_or(json::Value());
        return found->second;
    }

    /// Returns the schema violation of a Kubernetes object, or an empty string if it is valid.
    static std::string validateManifest(const yaml::Node& object, const json::Value& kubernetes)
    {
        const std::string version = object.find("apiVersion")->scalar, kind = object.find("kind")->scalar;
        const auto slash = version.find('/');
        const std::string group = slash == std::string::npos ? "" : version.substr(0, slash);
        const std::string name = slash == std::string::npos ? version : version.substr(slash + 1);
        if (group == "monitoring.coreos.com")
            return validateCustomResource(object, kind, name);
        const auto& definitions = kubernetes["definitions"];
        for (const auto& [id, definition] : *definitions.object())
            for (std::size_t i = 0; i < definition["x-kubernetes-group-version-kind"].size(); ++i) {
                const auto& groupVersionKind = definition["x-kubernetes-group-version-kind"].at(i);
                if (groupVersionKind["group"].text() == group && groupVersionKind["version"].text() == name &&
                    groupVersionKind["kind"].text() == kind)
                    return StrictSchemaValidator(kubernetes).validate(definition, object);
            }
        return "no schema for " + version + " " + kind;
    }

    /// Validates `object` against the Prometheus Operator's CRD for `kind` and `version`. Returns an error message, or
    /// an empty string if the object is valid.
    static std::string validateCustomResource(
        const yaml::Node& object, const std::string& kind, const std::string& version)
    {
        QDirIterator files(schemaFolder() + "/prometheus-operator", {"*-crd.json"});
        while (files.hasNext()) {
            const auto& document = schema("prometheus-operator/" + QFileInfo(files.next()).fileName());
            const auto& versions = document["spec"]["versions"];
            for (std::size_t i = 0; i < versions.size(); ++i)
                if (document["spec"]["names"]["kind"].text() == kind && versions.at(i)["name"].text() == version)
                    return StrictSchemaValidator(document).validate(
                        versions.at(i)["schema"]["openAPIV3Schema"], object);
        }
        return "no schema for " + kind;
    }

    QTemporaryDir m_folder;
};

HALAB_TEST(ExportChecksTest, "export_checks")
#include "export_checks_test.moc"
