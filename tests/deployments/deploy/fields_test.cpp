// Checks that the field tables classify every field of the formats' schemas, and what they make of a field that is set.

#include "base/json.h"
#include "base/text.h"
#include "deploy/fields/tables.h"
#include "export/export_support.h"
#include "settings/yaml_values.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::deploy;

class FieldsTest : public QObject {
    Q_OBJECT

    static std::string readText(const QString& path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
    }

    static const json::Value& resolvePointer(const json::Value& document, const std::string& pointer)
    {
        const json::Value* value = &document;
        for (const std::string& segment : splitAt(pointer.substr(2), '/'))
            value = value->array() != nullptr ? &value->at(std::stoul(segment)) : &(*value)[segment];
        return *value;
    }

    /// Adds the paths of the properties of `schema` that `table` does not classify. Returns how many were visited.
    static int collectUnclassified(const json::Value& document, const json::Value& schema, const FieldTable& table,
        const std::string& path, std::vector<std::string>& out)
    {
        if (const std::string* reference = schema["$ref"].string())
            return collectUnclassified(document, resolvePointer(document, *reference), table, path, out);
        if (!schema["items"].isNull())
            return collectUnclassified(document, schema["items"], table, path, out);
        const json::Value::Object* properties = schema["properties"].object();
        int count = 0;
        for (std::size_t i = 0; properties != nullptr && i < properties->size(); ++i, ++count) {
            const auto& [name, property] = (*properties)[i];
            if (!table.isClassified(path + name))
                out.push_back(path + name);
            else if (table.hasMembers(path + name))
                count += collectUnclassified(document, property, table, path + name + ".", out);
        }
        return count;
    }

    static void collectUnclassified(
        const yaml::Node& values, const FieldTable& table, const std::string& path, std::vector<std::string>& out)
    {
        for (const auto& [key, value] : values.members) {
            if (!table.isClassified(path + key.scalar))
                out.push_back(path + key.scalar);
            else if (table.hasMembers(path + key.scalar))
                collectUnclassified(value, table, path + key.scalar + ".", out);
        }
    }

private Q_SLOTS:
    static void classifiesEveryFieldOfTheSchemas()
    {
        if (!QFileInfo::exists(test::schemaFolder()))
            QSKIP("no schemas");
        const std::string resource = "#/spec/versions/0/schema/openAPIV3Schema/properties/spec";
        const std::string kubernetes = "#/definitions/io.k8s.api.";
        const char* const definitions = "kubernetes/v1.36.0-definitions.json";
        const std::tuple<const char*, std::string, const FieldTable&> schemas[] = {
            {"prometheus-operator/prometheuses-crd.json", resource, fields::prometheusResource()},
            {"prometheus-operator/alertmanagers-crd.json", resource, fields::alertmanagerResource()},
            {"prometheus-operator/alertmanagerconfigs-crd.json", resource, fields::alertmanagerConfigResource()},
            {"prometheus-operator/prometheusrules-crd.json", resource, fields::ruleResource()},
            {"prometheus-operator/servicemonitors-crd.json", resource, fields::monitorResource()},
            {"prometheus-operator/scrapeconfigs-crd.json", resource, fields::scrapeConfigResource()},
            {definitions, kubernetes + "core.v1.PodSpec", fields::podSpec()},
            {definitions, kubernetes + "core.v1.Container", fields::serverContainer()},
            {definitions, kubernetes + "apps.v1.StatefulSetSpec", fields::workloadSpec()},
            {definitions, kubernetes + "apps.v1.DeploymentSpec", fields::workloadSpec()},
            {definitions, kubernetes + "apps.v1.DaemonSetSpec", fields::workloadSpec()},
            {"compose/compose-spec.json", "#/definitions/service", fields::composeService()},
        };
        for (const auto& [file, pointer, table] : schemas) {
            const auto document = json::parse(readText(test::schemaFolder() + "/" + file));
            QVERIFY2(document, file);
            std::vector<std::string> unclassified;
            const int count =
                collectUnclassified(*document, resolvePointer(*document, pointer), table, {}, unclassified);
            QVERIFY2(count >= 5, pointer.c_str());
            QVERIFY2(unclassified.empty(), (file + (": " + joined(unclassified))).c_str());
        }
    }

    static void classifiesEveryValueOfTheCharts_data()
    {
        QTest::addColumn<QString>("folder");
        const QString stack = qEnvironmentVariable("HALAB_CHART");
        QTest::newRow("kube-prometheus-stack") << stack;
        QTest::newRow("prometheus") << stack + "/../prometheus";
        QTest::newRow("alertmanager") << stack + "/../alertmanager";
    }
    static void classifiesEveryValueOfTheCharts()
    {
        QFETCH(const QString, folder);
        const std::string text = readText(folder + "/values.yaml");
        if (text.empty())
            QSKIP("no chart: set HALAB_CHART to the folder of the chart kube-prometheus-stack");
        const std::map<std::string, const FieldTable*> tables{{"kube-prometheus-stack", &fields::stackChart()},
            {"prometheus", &fields::prometheusChart()}, {"alertmanager", &fields::alertmanagerChart()}};
        std::vector<std::string> unclassified;
        collectUnclassified(*makeDocument(text, {}).root, *tables.at(QTest::currentDataTag()), {}, unclassified);
        QCOMPARE(joined(unclassified), std::string());
    }

    static void reportsFieldsOfOtherResourcesThatMayMatter()
    {
        const auto countGaps = [](const FieldTable& table, const char* text) {
            return table.findGaps(makeDocument(text, {}).root.get(), {}).size();
        };
        QCOMPARE(countGaps(fields::monitorResource(), "{fallbackScrapeProtocol: PrometheusText0.0.4}"), 1U);
        QCOMPARE(countGaps(fields::alertmanagerResource(), "{web: {timeout: 30}}"), 1U);
        QCOMPARE(countGaps(fields::stackChart(), "{global: {rbac: {create: false}}}"), 1U);
        QCOMPARE(countGaps(fields::stackChart(), "{global: {rbac: {create: true}, ours: 1}}"), 0U);
    }

    static void reportsFieldsThatMayMatter_data()
    {
        QTest::addColumn<QString>("expected");
        QTest::newRow("{replicas: 2, logLevel: debug}") << "";
        QTest::newRow("{futureField: 1}") << "4 HA Lab does not apply futureField.";
        QTest::newRow("{futureField: false, other: '', empty: {}, off: {enabled: false, size: 1}}") << "";
        QTest::newRow("{x-anchors: {a: 1}}") << "";
        QTest::newRow("{rules: {alert: {resendDelay: 1m}}}") << "";
        QTest::newRow("{rules: {alert: {resendDelay: 9m}}}") << "2 HA Lab does not apply rules.alert.resendDelay.";
        QTest::newRow("{rules.alert.resendDelay: 1m}") << "4 HA Lab does not apply rules.alert.resendDelay.";
        QTest::newRow("{tag: v2.0.0}") << "4 HA Lab does not apply tag.";
        QTest::newRow("{sampleLimit: 10}") << "1 HA Lab does not apply sampleLimit.";
        QTest::newRow("{automountServiceAccountToken: false}")
            << "4 HA Lab does not apply automountServiceAccountToken.";
        QTest::newRow("{alerting: {alertmanagers: [{name: a}, {sigv4: {region: b}}]}}")
            << "4 HA Lab does not apply alerting.alertmanagers.sigv4.";
    }
    static void reportsFieldsThatMayMatter()
    {
        const auto gaps =
            fields::prometheusResource().findGaps(makeDocument(QTest::currentDataTag(), {}).root.get(), {});
        const auto describe = [](const Gap& gap) {
            return std::to_string(static_cast<int>(impactOf(gap, ServerKind::Prometheus))) + " " + gap.text;
        };
        QTEST(QString::fromStdString(joined(gaps, "; ", describe)), "expected");
    }
};

HALAB_TEST(FieldsTest, "fields")
#include "fields_test.moc"
