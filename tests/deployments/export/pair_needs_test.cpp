// Tests what an export and `halab pair` must both know. Each row is asserted for the result of both.

#include "base/edit/yaml_nodes.h"
#include "base/yaml_access.h"
#include "deploy/image_user.h"
#include "deploy/setups.h"
#include "export/configuration/pair_needs.h"
#include "export/configuration/second_receiver.h"
#include "lint/linter.h"
#include "lint/rule_table.h"
#include "pairing/pair_inputs.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

namespace {

using deploy::ServerKind;
using PairedFiles = deploy::DeploymentInput;

bool hasFindingOf(const PairedFiles& input, const lint::LintRule& rule)
{
    return std::ranges::contains(lint::checkDeployment(input), rule.id, &lint::CheckFinding::rule);
}

const deploy::DeployedServer& firstServerOf(const PairedFiles& input, ServerKind kind)
{
    return *input.deployment.serversOfKind(kind).at(0);
}

bool waitsLessThanGroupInterval(const PairedFiles& input)
{
    return input.deployment.serversOfKind(ServerKind::Alertmanager).size() > 1 &&
        !hasFindingOf(input, lint::peerWaitExceedsGroupInterval);
}

bool routesSuitRelease(const PairedFiles& input)
{
    const deploy::DeployedServer& server = firstServerOf(input, ServerKind::Alertmanager);
    return server.alertmanager->route.namesReceiver("heartbeat") &&
        (server.version >= deploy::Version{.minor = 22} ||
            !deploy::configurationFile(server)->document.text.contains("matchers"));
}

bool heartbeatKeepsOnlyProxy(const PairedFiles& input)
{
    const auto& root = deploy::configurationFile(firstServerOf(input, ServerKind::Alertmanager))->document.root;
    const yaml::Node& webhook = yaml::itemsOf(&yaml::itemsOf(root.get(), "receivers").back(), "webhook_configs").at(0);
    const yaml::Node* own = webhook.find("http_config");
    return own != nullptr && own->members.size() == 1 && own->find("proxy_url") != nullptr;
}

bool alertNamesAreUnique(const PairedFiles& input)
{
    const auto& alerts = firstServerOf(input, ServerKind::Prometheus).prometheus->alerts;
    const auto countOf = [&](const std::string& name) {
        return std::ranges::count(alerts, name, [](const deploy::AlertRule& alert) { return alert.name.value; });
    };
    return countOf("AlertmanagerAlone") == 1 && countOf("PairAlertmanagerAlone") == 1;
}

bool failedNotificationsReachBothReceivers(const PairedFiles& input)
{
    std::set<std::string> receivers;
    for (const deploy::DeployedRoute* route :
        firstServerOf(input, ServerKind::Alertmanager)
            .alertmanager->matchingRoutes(
                {{"alertname", exports::failedNotificationsAlert}, {exports::integrationLabel, "webhook"}}))
        receivers.insert(route->receiver.value);
    return receivers == std::set<std::string>{"pager", "quay"};
}

struct PairNeedCase {
    const char* name;
    std::string input;
    Replacements replacements;
    bool (*holds)(const PairedFiles& input);
    std::string patchPart = {}; ///< A part of the files that `pair` changes.
};

const Replacements::value_type hastyGroups{"group_interval: 20s", "group_interval: 10s"},
    oldRoute{R"(matchers: ['alertname =~ "Flood|Fog"'])", "match: {alertname: Fog}"};

const std::vector<PairNeedCase> pairNeedCases{
    {"short interval", "compose", {hastyGroups}, waitsLessThanGroupInterval, "group_interval: 30s"},
    {"interval equals the wait", "units", {{"group_interval: 20s", "group_interval: 15s"}}, waitsLessThanGroupInterval,
        "group_interval: 30s"},
    {"interval of a child route", "statefulsets", {{"repeat_interval: 30s", "group_interval: 12s"}},
        waitsLessThanGroupInterval, "group_interval: 30s"},
    {"interval of one second", "compose", {{"group_interval: 20s", "group_interval: 1s"}}, waitsLessThanGroupInterval,
        "group_interval: 30s"},
    {"short interval, operator", "operator", {hastyGroups}, waitsLessThanGroupInterval, "group_interval: 30s"},
    {"short interval, chart", "chart", {hastyGroups}, waitsLessThanGroupInterval, "group_interval: 30s"},
    {"release without matchers", "compose", {{"v0.33.1", "v0.21.0"}, oldRoute}, routesSuitRelease,
        "match: {alertname: Watchdog}"},
    {"release with matchers", "compose", {{"v0.33.1", "v0.22.0"}, oldRoute}, routesSuitRelease, "matchers: "},
    {"global token", "compose",
        {{"route:\n",
            "global:\n  http_config:\n    bearer_token_file: /etc/alertmanager/token\n"
            "    proxy_url: http://proxy.example.org:3128\nroute:\n"}},
        heartbeatKeepsOnlyProxy},
    {"name of an added alert", "compose", {{"alert: Fog", "alert: AlertmanagerAlone"}}, alertNamesAreUnique},
    {"receiver of a team", "compose",
        {{"repeat_interval: 30s}", "receiver: quay}"},
            {"receivers:\n", "receivers:\n  - {name: quay, webhook_configs: [{url: 'http://quay.example.org/'}]}\n"}},
        failedNotificationsReachBothReceivers, "continue: true"},
};

} // namespace

class PairNeedsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void holdsForPairAndExport_data()
    {
        QTest::addColumn<std::size_t>("index");
        for (std::size_t i = 0; i < pairNeedCases.size(); ++i)
            QTest::newRow(pairNeedCases[i].name) << i;
    }
    static void holdsForPairAndExport()
    {
        QFETCH(std::size_t, index);
        const PairNeedCase& row = pairNeedCases.at(index);
        const std::string url = "https://beat.example.org/";
        const auto files = readPairInput(row.input, row.replacements);
        const auto single = deploy::readDeployment(files);
        const auto pair = pairing::planPair(single, {.heartbeatUrl = url});
        const std::string text = printPair(pair);
        QVERIFY2(pair.problem.empty() && text.contains(row.patchPart), text.c_str());
        QVERIFY2(row.holds(deploy::readDeployment(withChanges(files, pair.files))), text.c_str());

        deploy::Deployment doubled = single.deployment;
        for (const deploy::DeployedServer& server : single.deployment.servers)
            if (server.kind == ServerKind::Alertmanager)
                doubled.servers.emplace_back(server).name += "-b";
        exports::ExportOptions options;
        options.heartbeatUrl = url;
        const auto exported = exports::exportDeployment(doubled, *exports::findExportTarget("compose"), options);
        QVERIFY2(exported, exported ? "" : exported.error().toString().c_str());
        QVERIFY(row.holds(deploy::readDeployment(textsOf(*exported))));
    }

    static void choosesSecondReceiver_data()
    {
        QTest::addColumn<QString>("routes");
        QTest::addColumn<QString>("expected"); // with a star if the root route must be repeated
        const auto row = [](const char* name, const QString& routes, const QString& expected) {
            QTest::newRow(name) << routes << expected;
        };
        row("only one receiver", "", "");
        row("same destination", "{receiver: twin, match: {team: a}}", "");
        row("another path of the host", "{receiver: path, match: {team: a}}", "path*");
        row("another host is better", "{receiver: path, match: {team: a}}, {receiver: host, match: {team: b}}",
            "host*");
        row("another service is better", "{receiver: path, match: {team: a}}, {receiver: mail, match: {team: b}}",
            "mail*");
        row("the default as the second", "{receiver: mail, match: {severity: page}}", "main");
        row("two services already", "{receiver: mail, continue: true}, {receiver: main}", "");
        row("added before", "{receiver: mail, match: {integration: webhook}, continue: true}, {receiver: main}", "");
        row("reaches nobody", "{receiver: nobody, match: {severity: page}}", "");
        row("no integration", "{receiver: nobody, match: {team: a}}", "");
        row("heartbeat by its rule", "{receiver: beat, match: {team: a}}", "");
        row("heartbeat by its name", "{receiver: host, match: {alertname: Watchdog}}", "");
    }
    static void choosesSecondReceiver()
    {
        QFETCH(const QString, routes);
        QFETCH(const QString, expected);
        const auto setup = deploy::readRoutes(
            yaml::parseResolvedYaml("route: {receiver: main, routes: [" + routes.toStdString() + R"(]}
receivers:
- {name: main, webhook_configs: [{url: 'http://a.example/'}]}
- {name: twin, webhook_configs: [{url: 'http://a.example/'}]}
- {name: path, webhook_configs: [{url: 'http://a.example/other'}]}
- {name: host, webhook_configs: [{url: 'http://b.example/'}]}
- {name: beat, webhook_configs: [{url: 'http://c.example/'}]}
- {name: mail, email_configs: [{to: crew@example.org}]}
- {name: nobody}
)"));
        const auto second = exports::chooseSecondReceiver(
            setup, {{"alertname", "Failed"}, {"severity", "page"}, {exports::integrationLabel, ""}}, {"beat"});
        QCOMPARE(second ? second->name + (second->isFirstDefault ? "*" : "") : "", expected.toStdString());
    }

    static void startsBeforeAddressExists_data()
    {
        QTest::addColumn<QString>("target");
        QTest::addColumn<QString>("exportedRemedy");
        QTest::newRow("compose") << "compose-two-machines"
                                 << "ip_nonlocal_bind=1";
        QTest::newRow("debian") << "debian"
                                << "After=network-online.target";
    }
    static void startsBeforeAddressExists()
    {
        QFETCH(QString, target);
        QFETCH(QString, exportedRemedy);
        const Replacements listensLocally{{"ARGS=\"\"", "ARGS=\"--web.listen-address=127.0.0.1:9093\""}};
        const auto single = deploy::readDeployment(
            readPairInput(QTest::currentDataTag(), target == "debian" ? listensLocally : Replacements()));
        std::set<std::string> preparedMachines;
        for (const pairing::RolloutStep& step : pairing::planPair(single, {.machines = twoMachines}).rollout)
            if (joined(formatCommands(step)).contains("net.ipv4.ip_nonlocal_bind=1"))
                preparedMachines.insert(step.machine);
        QCOMPARE(preparedMachines.size(), 2U);

        const auto texts = textsOf(
            exports::exportDeployment(single.deployment, *exports::findExportTarget(target.toStdString()), {}).value());
        QVERIFY(std::ranges::any_of(
            texts, [&](const auto& file) { return file.second.contains(exportedRemedy.toStdString()); }));
    }

    static void knowsFirstReleaseOfEachFeature()
    {
        using enum exports::PairFeature;
        using Case = std::tuple<exports::PairFeature, ServerKind, std::string, std::string>;
        for (const auto& [feature, kind, without, with] :
            {Case{ClusterFlags, ServerKind::Alertmanager, "v0.14.0", "v0.15.0"},
                {RouteMatchers, ServerKind::Alertmanager, "v0.21.0", "latest"},
                {SeveralListenAddresses, ServerKind::Alertmanager, "v0.24.0", "v0.25.0"},
                {SeveralListenAddresses, ServerKind::Prometheus, "v2.54.1", "v2.55.0"},
                {LabelVariables, ServerKind::Prometheus, "v2.26.0", "v2.27.0"}})
            for (const std::string& tag : {without, with}) {
                const auto input = deploy::readDeployment(
                    readPairInput("compose", {{kind == ServerKind::Prometheus ? "v3.5.3" : "v0.33.1", tag}}));
                QCOMPARE(exports::hasFeature(firstServerOf(input, kind), feature),
                    tag == with ? deploy::Tristate::Yes : deploy::Tristate::No);
            }
        const auto units = deploy::readDeployment(readPairInput("units"));
        QCOMPARE(exports::hasFeature(firstServerOf(units, ServerKind::Alertmanager), SeveralListenAddresses),
            deploy::Tristate::Unknown);
    }

    static void knowsUserOfImage()
    {
        QCOMPARE(deploy::imageUserId("prom/prometheus:v3.10.0-distroless"), 65532);
        const std::string setting = "runAsUser: " + std::to_string(deploy::imageUserId("prom/prometheus:v3.10.0"));
        QCOMPARE(setting, "runAsUser: 65534");
        const auto input = deploy::readDeployment(readPairInput("compose"));
        for (const char* target : {"kubernetes", "operator"}) {
            const auto texts =
                textsOf(exports::exportDeployment(input.deployment, *exports::findExportTarget(target), {}).value());
            QVERIFY2(
                std::ranges::any_of(texts, [&](const auto& file) { return file.second.contains(setting); }), target);
        }
    }
};

HALAB_TEST(PairNeedsTest, "pair_needs")
#include "pair_needs_test.moc"
