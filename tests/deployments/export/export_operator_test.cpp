// Gives exports to the real prometheus-operator, and compares what it generates with their input. See
// export_operator.sh. export_losses_test.cpp keeps what this has taught, and needs no other program.

#include "base/edit/yaml_nodes.h"
#include "base/json.h"
#include "convert/selection.h"
#include "deploy/operator_inputs.h"
#include "export/plan.h"
#include "oracle/processes.h"
#include "settings/yaml_values.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <set>

using namespace halab;
using namespace halab::test;

class ExportOperatorTest : public QObject {
    Q_OBJECT

    struct Installation {
        deploy::Deployment input; ///< After withoutOperator().
        exports::ExportResult exported;
        QString folder;
    };

    const QString m_programs = upstreamReleasesDir() + "/kubernetes/bin";
    const QString m_operator = qEnvironmentVariable("HALAB_OPERATOR"), m_chart = qEnvironmentVariable("HALAB_CHART");
    QTemporaryDir m_folder;
    std::map<QString, Installation> m_installations; ///< By the name of the row.

    void addInput(const QString& name, const Result<deploy::Deployment>& deployment,
        std::initializer_list<const char*> targets = {"operator", "helm"})
    {
        QVERIFY2(deployment, qPrintable(name + ": " + (deployment ? "" : deployment.error().toString().c_str())));
        for (const char* target : targets) {
            exports::ExportOptions options;
            options.nameSpace = "export-" + std::to_string(m_installations.size());
            const auto exported = exports::exportDeployment(*deployment, *exports::findExportTarget(target), options);
            QVERIFY2(exported, qPrintable(name + ": " + (exported ? "" : exported.error().toString().c_str())));
            auto files = textsOf(*exported);
            for (const std::string& path : requestedSecretFiles(*exported))
                files[path] = "https://made-up.example/";
            for (const exports::MissingValue& value : exported->missingValues)
                if (value.name.starts_with("${") && files.contains("selected-resources.yaml"))
                    replaceAll(files["selected-resources.yaml"], value.name, "made-up");
            const QString folder = m_folder.filePath(options.nameSpace.c_str());
            writeTexts(files, folder);
            m_installations[name + " " + target] = {exports::withoutOperator(*deployment).value(), *exported, folder};
        }
    }

    static Result<deploy::Deployment> readFolder(const QString& folder)
    {
        auto files = deploy::collectFiles(makeMachineHost()->host().disk(), {folder.toStdString()});
        HALAB_TRY(files);
        auto selected = convert::selectDeployment(deploy::readDeployment(std::move(*files)));
        HALAB_TRY(selected);
        return std::move(selected->deployment);
    }

    static std::string generated(const Installation& installation, const char* name)
    {
        QFile file(installation.folder + "/generated/" + name);
        return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
    }

    static void addRuleTexts(const yaml::Node* file, std::set<std::string>& out)
    {
        for (const yaml::Node& group : yaml::itemsOf(yaml::memberOf(file, "groups")))
            for (const yaml::Node& rule : yaml::itemsOf(yaml::memberOf(&group, "rules")))
                out.insert(yaml::memberText(&rule, "alert") + yaml::memberText(&rule, "record") + ": " +
                    trimSpace(yaml::memberText(&rule, "expr")) + " " +
                    joined(yaml::stringMapOf(yaml::memberOf(&rule, "labels")), ",",
                        [](const auto& label) { return label.first + "=" + label.second; }));
    }

    /// Lists the routes without their timings, which an export may raise, and without the route that it adds.
    static std::string describeRoutes(const deploy::AlertmanagerSetup& setup, const deploy::DeployedRoute& route)
    {
        const deploy::DeployedReceiver* receiver = setup.receiver(route.receiver.value);
        std::multiset<std::string> parts;
        for (const auto& integration :
            receiver != nullptr ? receiver->integrations : std::vector<deploy::DeployedIntegration>())
            parts.insert(integration.type);
        for (const model::Matcher& matcher : route.matchers)
            parts.insert(matcher.toString());
        parts.insert(route.groupBy.begin(), route.groupBy.end());
        std::string out = route.receiver.value + "(" + joined(parts) + (route.continues ? " continue" : "") + ")[";
        for (const deploy::DeployedRoute& child : route.routes)
            if (!child.receiver.value.starts_with("heartbeat"))
                out += describeRoutes(setup, child);
        return out + "]";
    }

    static void compareRules(const Installation& installation, const deploy::DeployedServer& server)
    {
        std::set<std::string> expected, actual;
        for (const deploy::ServerFile* file : exports::filesReferencedBy(server, *exports::mainConfigFile(server)))
            addRuleTexts(file->document.root.get(), expected);
        const json::Value maps = json::parse(generated(installation, "rules.json")).value();
        for (const json::Value& map : *maps["items"].array())
            for (const auto& [name, text] :
                map["data"].object() != nullptr ? *map["data"].object() : json::Value::Object()) {
                const yaml::Node file = yaml::parseResolvedYaml(text.text());
                addRuleTexts(&file, actual);
            }
        for (const std::string& rule : expected)
            QVERIFY2(actual.contains(rule) || rule.contains("${"), rule.c_str());
    }

    static void compareRetention(const Installation& installation, const deploy::DeployedServer& server)
    {
        const deploy::SourceValue* time = server.flag("storage.tsdb.retention.time");
        if (time == nullptr && server.flag("storage.tsdb.retention.size") != nullptr)
            return;
        const std::string value = time != nullptr ? time->value : "15d";
        const yaml::Node configuration = yaml::parseResolvedYaml(generated(installation, "prometheus.yml"));
        QVERIFY2(generated(installation, "statefulsets.json").contains("retention.time=" + value + "\"") ||
                yaml::memberText(yaml::memberAt(&configuration, "storage.tsdb.retention"), "time") == value,
            value.c_str());
    }

    /// Requires each monitor and each target of the input, unless the export lists it.
    static void compareJobs(const Installation& installation, const deploy::DeployedServer& server)
    {
        const std::string configuration = generated(installation, "prometheus.yml");
        const std::string listed =
            joined(installation.exported.changeNotes) + joined(installation.exported.runbook.prerequisites);
        std::vector<std::string> parts;
        for (const deploy::ScrapeJob& job : server.prometheus->jobs) {
            for (const deploy::SourceValue& target : job.targets.staticTargets)
                parts.push_back(target.value);
            if (!server.isOperatorManaged && job.targets.staticTargets.empty())
                parts.push_back(job.name.value);
        }
        if (server.platform.selectedResources)
            for (const deploy::SelectedResource& resource : *server.platform.selectedResources)
                if (resource.kind != "PrometheusRule")
                    parts.push_back(resource.name);
        for (const std::string& part : parts)
            QVERIFY2(deploy::isTemplate(part) || configuration.contains(part) || listed.contains(part), part.c_str());
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (m_operator.isEmpty())
            QSKIP("no operator: set HALAB_OPERATOR to the program of prometheus-operator");
        if (m_chart.isEmpty())
            QSKIP("no chart: set HALAB_CHART to the folder of the chart kube-prometheus-stack");
        if (!QFile::exists(m_programs + "/kube-apiserver"))
            QSKIP("no Kubernetes control plane");
        if (findInstalledProgram("helm").isEmpty())
            QSKIP("no helm");
        if (const QString own = qEnvironmentVariable("HALAB_DEPLOYMENTS"); !own.isEmpty()) {
            for (const QFileInfo& folder : QDir(own).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot))
                addInput(folder.fileName(), readFolder(folder.filePath()));
        } else {
            for (const QString& lab : halab::test::guidedLabs())
                addInput(lab, readLabDeployment(lab.toStdString()));
            auto receivers = everyReceiverFiles();
            addInput("every receiver", deploy::readDeployment(receivers).deployment, {"operator"});
            for (const char* key :
                {"incidentio_configs", "mattermost_configs"}) // 0.87 is older than the chart's operator
                replaceAll(receivers["conf/alertmanager.yml"], key, std::string("# ") + key);
            addInput("every receiver", deploy::readDeployment(receivers).deployment, {"helm"});
            for (const auto& [name, files] : {std::pair("1000 rules", thousandRulesFiles(20)),
                     std::pair("monitors", operatorWithMonitorsFiles()), std::pair("chart", chartWithMonitorsFiles())})
                addInput(name, deploy::readDeployment(files).deployment);
        }
        const auto result = run("env",
            {"NODES=0", sourceFolder() + "/tests/support/control_plane.sh", m_programs,
                sourceFolder() + "/tests/deployments/export/export_operator.sh", m_folder.path(), m_chart, m_operator},
            14 * hangLimit);
        QVERIFY2(result.code == 0, result.err.right(900).constData());
    }

    void operatorGeneratesTheInput_data()
    {
        QTest::addColumn<QString>("name");
        for (const auto& [name, installation] : m_installations)
            QTest::newRow(qPrintable(name)) << name;
    }
    void operatorGeneratesTheInput()
    {
        QFETCH(const QString, name);
        const Installation& installation = m_installations.at(name);
        const QByteArray log = QByteArray::fromStdString(generated(installation, "log"));
        QVERIFY2(QFile::exists(installation.folder + "/generated/accepted"), log.right(900).constData());
        QCOMPARE(joined(installation.exported.newErrors), std::string());
        // All pods get the files of the first server. The report names the others if theirs differ.
        if (const auto servers = installation.input.serversOfKind(deploy::ServerKind::Prometheus); !servers.empty()) {
            compareRules(installation, *servers.front());
            compareRetention(installation, *servers.front());
            compareJobs(installation, *servers.front());
        }
        if (const auto servers = installation.input.serversOfKind(deploy::ServerKind::Alertmanager); !servers.empty()) {
            const auto expected = deploy::readAlertmanagerSetup(exports::mainConfigFile(*servers.front())->document);
            const auto actual =
                deploy::readAlertmanagerSetup(deploy::makeDocument(generated(installation, "alertmanager.yml"), {}));
            QVERIFY(!generated(installation, "alertmanager.yml").contains(".invalid/"));
            QCOMPARE(describeRoutes(actual, actual.route), describeRoutes(expected, expected.route));
        }
    }
};

HALAB_TEST(ExportOperatorTest, "export_operator")
#include "export_operator_test.moc"
