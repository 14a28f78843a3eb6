// Compares our readers with the real helm, kustomize and Docker Compose, by checking each input with and without
// --render.

#include "export/export_support.h"
#include "oracle/processes.h"
#include "support/registry.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStandardPaths>

using namespace halab::test;

class RenderersOracleTest : public QObject {
    Q_OBJECT

    using Files = std::map<std::string, std::string>;

    /// Returns the number of Alertmanagers in the report, followed by the findings that the inputs differ in.
    static QString summarize(const Ran& ran)
    {
        const auto report = QJsonDocument::fromJson(ran.out).object();
        qsizetype count = 0;
        for (const auto& group : report["groups"].toArray())
            if (group.toObject()["kind"] == "alertmanager")
                count += group.toObject()["servers"].toArray().size();
        QStringList out{report.isEmpty() ? QString::fromUtf8(ran.err) : QString::number(count)};
        for (const QString rule : {"forgetful", "shared-data-folder", "nobody-is-told"})
            for (const auto& finding : report["findings"].toArray())
                if (finding.toObject()["rule"] == rule && !out.contains(rule))
                    out << rule;
        return out.join(' ');
    }

    static void compareWithTool(const Files& files, const QByteArray& renderedName)
    {
        const QTemporaryDir folder;
        writeTexts(files, folder.path());
        const auto emulated = run(ourProgram(), {"check", "--format=json", folder.path()});
        const auto rendered = run(ourProgram(), {"check", "--format=json", "--render", folder.path()});
        QTEST(summarize(rendered), "expected");
        QTEST(summarize(emulated), "expected");
        QVERIFY(rendered.out.contains(renderedName));
        QVERIFY(!emulated.out.contains(renderedName));
    }

    static void addRows(std::initializer_list<std::pair<const char*, const char*>> rows)
    {
        QTest::addColumn<QString>("expected");
        for (const auto& [input, expected] : rows)
            QTest::newRow(input) << expected;
    }

private Q_SLOTS:
    static void agreesWithKustomize_data()
    {
        addRows({{"patches: [{path: three.yaml, target: {labelSelector: tier!=db}}]", "3"},
            {"patches: [{path: three.yaml, target: {labelSelector: 'tier in (db, ops),!canary'}}]", "3"},
            {"patches: [{path: three.yaml, target: {labelSelector: tier notin (ops)}}]", "1"},
            {"patches: [{path: three.yaml, target: {version: v2}}]", "1"},
            {"replicas: [{name: fog-horn, count: 2}]", "2"}, {"patches: [{path: mounts.yaml}]", "1 forgetful"}});
    }
    static void agreesWithKustomize()
    {
        if (QStandardPaths::findExecutable("kustomize").isEmpty())
            QSKIP("no kustomize");
        const std::string head =
            "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: horn, labels: {tier: ops}}\nspec:\n";
        const Files files{{"base/kustomization.yaml", "resources: [horn.yaml]\nnamePrefix: fog-\n"},
            {"base/horn.yaml",
                head +
                    "  replicas: 1\n  volumeClaimTemplates: [{metadata: {name: data}}]\n  template: {spec: "
                    "{containers: [{name: a, image: prom/alertmanager, args: [--storage.path=/data], volumeMounts: "
                    "[{name: data, mountPath: /data}]}]}}\n"},
            {"live/three.yaml", "- {op: replace, path: /spec/replicas, value: 3}\n"},
            {"live/mounts.yaml",
                head +
                    "  template: {spec: {containers: [{name: a, volumeMounts: [{$patch: replace}, {name: data, "
                    "mountPath: /other}]}]}}\n"},
            {"live/kustomization.yaml", std::string("resources: [../base]\n") + QTest::currentDataTag() + "\n"}};
        compareWithTool(files, "kustomize build");
    }

    static void agreesWithCompose_data()
    {
        addRows({{"volumes: !reset []", "2 forgetful"}, {"volumes: !override ['two:/other']", "2 forgetful"},
            {"volumes: ['one:/alertmanager']", "2 shared-data-folder"},
            {"volumes: [{type: volume, source: one, target: /alertmanager, volume: {subpath: b}}]", "2"},
            {"volumes: ['./routes:/etc/alertmanager/alertmanager.yml']", "2 nobody-is-told"}});
    }
    static void agreesWithCompose()
    {
        if (!run("docker-compose", {"version"}).out.startsWith("Docker Compose version")) // release 1 has no tags
            QSKIP("no helm, kustomize and current docker-compose");
        compareWithTool(
            {{"compose.yaml",
                 "volumes: {one: {}, two: {}}\nservices:\n  east: {image: prom/alertmanager, volumes: "
                 "['one:/alertmanager']}\n  west: {image: prom/alertmanager, volumes: ['two:/alertmanager']}\n"},
                {"routes", "route: {receiver: crew}\nreceivers: [{name: crew}]\n"},
                {"more/live.yaml", std::string("services:\n  west:\n    ") + QTest::currentDataTag() + "\n"},
                {"up.sh", "docker compose -f compose.yaml -f more/live.yaml up\n"}},
            "docker compose config");
    }

    static void agreesWithHelm_data()
    {
        addRows({{"-f two.yaml,three.yaml", "3 forgetful"}, {"-f two.yaml -f off.yaml", "0 forgetful"},
            {R"(-f two.yaml --set-json 'alertmanager.alertmanagerSpec={"replicas":4}')", "4 forgetful"},
            {"-f two.yaml --set alertmanager.alertmanagerSpec.replicas=5 --set-json "
             "alertmanager.alertmanagerSpec.replicas=4",
                "5 forgetful"}});
    }
    /// The chart is a miniature of kube-prometheus-stack, so this compares how values are merged.
    static void agreesWithHelm()
    {
        const QString helm = QStandardPaths::findExecutable("helm");
        if (helm.isEmpty())
            QSKIP("no helm");
        const std::string resource = "---\napiVersion: monitoring.coreos.com/v1\nmetadata: {name: main}\nkind: ";
        const std::string arguments = std::string("x ./kube-prometheus-stack ") + QTest::currentDataTag();
        Files files{
            {"kube-prometheus-stack/Chart.yaml", "{apiVersion: v2, name: kube-prometheus-stack, version: 1.0.0}\n"},
            {"kube-prometheus-stack/templates/all.yaml",
                resource + "Prometheus\nspec: {}\n{{ if .Values.alertmanager.enabled }}\n" + resource +
                    "Alertmanager\nspec: {{ toJson .Values.alertmanager.alertmanagerSpec }}\n{{ end }}\n"},
            {"two.yaml", "alertmanager: {enabled: yes, alertmanagerSpec: {replicas: 2, useExistingSecret: true}}\n"},
            {"off.yaml", "alertmanager: {enabled: no}\n"}, {"up.sh", "helm install " + arguments + "\n"}};
        if (arguments.contains("three"))
            files["three.yaml"] = "alertmanager: {alertmanagerSpec: {replicas: 3}}\n";
        compareWithTool(files, "up.sh \\u003chelm template");

        // --render passes the values as we have merged them, so let Helm merge them, too.
        const QTemporaryDir folder;
        writeTexts(files, folder.path());
        QTEST(summarize(run("sh",
                  {"-c",
                      R"(cd "$0" && "$1" template )" + QString::fromStdString(arguments) +
                          R"( | "$2" check --format=json -)",
                      folder.path(), helm, ourProgram()})),
            "expected");
    }
};

HALAB_TEST(RenderersOracleTest, "renderers_oracle")

#include "renderers_oracle_test.moc"
