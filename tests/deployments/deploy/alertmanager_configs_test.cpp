// Tests that AlertmanagerConfig resources are merged into the file that the Prometheus Operator would generate, and
// that clusters and exports include them.

#include "alertmanager/config/config.h"
#include "base/text.h"
#include "convert/cluster.h"
#include "export/target.h"
#include "kubernetes_texts.h"
#include "support/registry.h"

#include <QtTest>

using namespace halab;
using namespace halab::deploy;
using namespace halab::convert;
using namespace halab::exports;

namespace alertmanager_configs_test {

const std::string stackValuesYaml =
    "prometheus: {prometheusSpec: {replicas: 2}}\nalertmanager:\n  alertmanagerSpec:\n    replicas: 2\n";

std::string alertmanagerConfigYaml(const std::string& name, const std::string& spec)
{
    return "---\napiVersion: monitoring.coreos.com/v1alpha1\nkind: AlertmanagerConfig\nmetadata: {name: " + name +
        ", namespace: quay}\nspec: {" + spec + "}\n";
}

std::string specWithReceiver(const std::string& integration)
{
    return "route: {receiver: desk}, receivers: [{name: desk, " + integration + "}]";
}

const std::string webhookSpec = specWithReceiver("webhookConfigs: [{url: 'http://desk.example/in'}]");

Deployment deploymentOf(const std::string& resources, const std::string& extraValues = {})
{
    return test::deployed::readManifestFiles(
        {{"values.yaml", stackValuesYaml + extraValues}, {"routes.yaml", resources}})
        .deployment;
}

std::string mergedConfigOf(const Deployment& deployment)
{
    const auto& generated = deployment.serversOfKind(ServerKind::Alertmanager).front()->operatorGeneratedFiles;
    return generated.empty() ? std::string() : generated.back().document.text;
}

bool hasGap(const Deployment& deployment, std::string_view text)
{
    return std::ranges::any_of(
        gapsOf(deployment), [&](const GapWithServers& listed) { return listed.gap.text.contains(text); });
}

} // namespace alertmanager_configs_test

class AlertmanagerConfigsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void convertsResourceFieldsToConfig_data()
    {
        using namespace alertmanager_configs_test;
        QTest::addColumn<std::string>("spec");
        QTest::addColumn<std::string>("expectedText");
        const auto row = [](const char* name, const std::string& spec, const char* written) {
            QTest::newRow(name) << spec << std::string(written);
        };
        const std::string secret = "{name: keys, key: one}";
        row("webhook",
            specWithReceiver("webhookConfigs: [{urlSecret: " + secret + ", sendResolved: true, maxAlerts: 3}]"),
            "url_file: /etc/alertmanager/secrets/keys/one");
        row("Slack",
            specWithReceiver("slackConfigs: [{apiURL: " + secret + ", iconURL: 'http://i.example', channel: '#a'}]"),
            "icon_url:");
        row("Discord", specWithReceiver("discordConfigs: [{apiURL: " + secret + "}]"), "webhook_url_file:");
        row("Teams", specWithReceiver("msteamsv2Configs: [{webhookURL: " + secret + "}]"), "webhook_url_file:");
        row("Telegram",
            specWithReceiver("telegramConfigs: [{botToken: " + secret + ", chatID: -7, messageThreadID: 2}]"),
            "chat_id: -7");
        row("Pushover", specWithReceiver("pushoverConfigs: [{token: " + secret + ", userKey: " + secret + "}]"),
            "user_key_file:");
        row("Opsgenie",
            specWithReceiver("opsgenieConfigs: [{apiKey: " + secret + ", details: [{key: runBook, value: b}]}]"),
            "runBook: b");
        row("PagerDuty",
            specWithReceiver(
                "pagerdutyConfigs: [{routingKey: " + secret + ", pagerDutyLinkConfigs: [{href: a, alt: b}]}]"),
            "text: b");
        row("mail",
            specWithReceiver(
                "emailConfigs: [{to: a@b.example, from: c@d.example, smarthost: 'm.example:25', requireTLS: "
                "false, authPassword: " +
                secret + ", headers: [{key: Subject, value: 'a: b'}]}]"),
            "require_tls: false");
        row("a client",
            specWithReceiver("webhookConfigs: [{url: 'https://a.example', httpConfig: {basicAuth: {username: " +
                secret + ", password: " + secret + "}, tlsConfig: {ca: {configMap: " + secret + "}}}}]"),
            "ca_file: /etc/alertmanager/configmaps/keys/one");
        row("times",
            "route: {receiver: desk, muteTimeIntervals: [night]}, receivers: [{name: desk}], muteTimeIntervals: "
            "[{name: "
            "night, timeIntervals: [{times: [{startTime: '01:00', endTime: '05:00'}], daysOfMonth: [{start: 1, end: "
            "9}]}]}]",
            "name: quay/team/night");
        row("a pattern with a backslash",
            "route: {receiver: desk, matchers: [{name: code, matchType: '=~', value: '5\\d: x'}]}, receivers: [{name: "
            "desk}]",
            "code=~\"5\\\\d: x\"");
        row("an inhibition alone",
            "inhibitRules: [{sourceMatch: [{name: a, value: b}], targetMatch: [{name: c, value: d}]}]",
            "namespace=\"quay\"");
    }
    static void convertsResourceFieldsToConfig()
    {
        using namespace alertmanager_configs_test;
        QFETCH(std::string, spec);
        QFETCH(std::string, expectedText);
        const auto text = mergedConfigOf(deploymentOf(alertmanagerConfigYaml("team", spec)));
        QVERIFY2(text.contains(expectedText), text.c_str());
        const auto loaded = alertmanager::loadConfig(text, "merged", alertmanager::newestRelease());
        QVERIFY2(loaded, loaded ? "" : loaded.error().message.c_str());
    }

    /// Lint rules use the parsed routing model, while a cluster runs the merged configuration file. The test checks the
    /// route order in both.
    static void prependsRoutesInNameOrder()
    {
        using namespace alertmanager_configs_test;
        const auto deployment =
            deploymentOf(alertmanagerConfigYaml("b", webhookSpec) + alertmanagerConfigYaml("a", webhookSpec));
        const auto fromFile = readAlertmanagerSetup(makeDocument(mergedConfigOf(deployment), {}));
        for (const auto* setup :
            {&fromFile, &*deployment.serversOfKind(ServerKind::Alertmanager).front()->alertmanager}) {
            const auto receiversOf = [&](const char* nameSpace) {
                return joined(setup->matchingRoutes({{"alertname", "Watchdog"}, {"namespace", nameSpace}}), " ",
                    [](const DeployedRoute* route) { return route->receiver.value; });
            };
            QCOMPARE(receiversOf("quay"), std::string("quay/a/desk quay/b/desk null"));
            QCOMPARE(receiversOf("other"), std::string("null"));
        }
    }

    static void usesResourceAsBaseConfiguration()
    {
        using namespace alertmanager_configs_test;
        const std::string base = "    alertmanagerConfiguration: {name: all, global: {smtp: {from: a@b.example, "
                                 "smartHost: {host: m.example, port: '25'}}}}\n";
        const auto text = mergedConfigOf(
            deploymentOf(alertmanagerConfigYaml("all", specWithReceiver("emailConfigs: [{to: c@d.example}]")), base));
        QVERIFY(alertmanager::loadConfig(text, "merged", alertmanager::newestRelease()));
        QVERIFY2(!text.contains("namespace") && !text.contains("null"), text.c_str());

        // The chart's default configuration does not replace a missing base resource.
        const auto without = deploymentOf({}, base);
        QVERIFY(!without.serversOfKind(ServerKind::Alertmanager).front()->alertmanager);
        QVERIFY(hasGap(without, "AlertmanagerConfig all, which is not among the files"));
    }

    static void skipsAndReportsInvalidResource()
    {
        using namespace alertmanager_configs_test;
        const auto deployment = deploymentOf(
            alertmanagerConfigYaml("a", "route: {receiver: nobody}") + alertmanagerConfigYaml("b", webhookSpec));
        QVERIFY(hasGap(deployment, "undefined receiver"));
        QVERIFY(!mergedConfigOf(deployment).contains("quay/a/"));
        QVERIFY(mergedConfigOf(deployment).contains("quay/b/desk"));
    }

    static void clustersAndExportsIncludeMergedConfig()
    {
        using namespace alertmanager_configs_test;
        const auto deployment = deploymentOf(
            alertmanagerConfigYaml("team", specWithReceiver("webhookConfigs: [{urlSecret: {name: keys, key: one}}]")) +
            "---\napiVersion: v1\nkind: Secret\nmetadata: {name: keys}\nstringData: {one: "
            "'http://a.example/hidden'}\n");
        const auto verifyContent = [](const std::string& content) {
            QVERIFY(content.contains("name: quay/team/desk"));
            QVERIFY(!content.contains("a.example/hidden"));
        };
        const auto cluster = makeClusterFiles(deployment, "Mine");
        QVERIFY2(cluster, cluster ? "" : cluster.error().message.c_str());
        verifyContent(joined(cluster->files, "", [](const auto& file) { return file.second; }));
        for (const auto* target : {"compose", "helm"}) {
            const auto generated = exportDeployment(deployment, *findExportTarget(target), {});
            QVERIFY2(generated, generated ? "" : generated.error().message.c_str());
            verifyContent(joined(generated->files, "", [](const auto& file) { return edit::textOf(file.lines); }));
        }
    }
};

HALAB_TEST(AlertmanagerConfigsTest, "alertmanager_configs")
#include "alertmanager_configs_test.moc"
