// Tests converting a deployment into a lab cluster: every server runs, an alert reaches the mock exactly once, and
// the generated folder can be checked and exported.

#include "convert/cluster.h"
#include "convert/lab_folder.h"
#include "exercise/snapshot.h"
#include "export/target.h"
#include "host/vocabulary.h"
#include "lab/loading/loader.h"
#include "lab/runner/runner.h"
#include "lab/session.h"
#include "lint/linter.h"
#include "support/registry.h"

#include <QDir>
#include <QTemporaryDir>
#include <QtTest>

#include <algorithm>

using namespace halab;
using namespace std::chrono_literals;

namespace deploy_clusters {

Result<convert::ClusterFiles> clusterFrom(const std::string& folder)
{
    const auto machine = makeMachineHost();
    auto files = deploy::collectFiles(machine->host().disk(), {folder});
    HALAB_TRY(files);
    return convert::makeClusterFiles(deploy::readDeployment(std::move(*files)).deployment, "Mine");
}

/// Returns the cluster's notes and lab.yaml, for failure messages.
std::string describeCluster(const convert::ClusterFiles& cluster)
{
    std::string out;
    for (const auto& note : convert::textsOf(cluster.notes))
        out += note + "\n";
    return out + cluster.files.at("lab.yaml");
}

/// Writes a cluster to a temporary folder, runs it in the simulated world, and counts its notifications.
struct SimulatedCluster {
    explicit SimulatedCluster(const convert::ClusterFiles& cluster, const std::string& timing = {})
    {
        const auto machine = makeMachineHost();
        const auto written = convert::writeCluster(machine->host().disk(), path(), cluster);
        auto opened = written
            ? lab::Session::open({.labFolder = path(),
                  .runtime = "simulated",
                  .timing = timing,
                  .headless = true,
                  .listener =
                      [this](const Event& event) {
                          if (event.kind == kind::notificationReceived && event.fieldText("status") != "resolved")
                              ++notificationCounts[event.node + " " + event.fieldText("service") + " " +
                                  event.fieldText("title") + event.fieldText("group")];
                      }})
            : std::unexpected(written.error());
        if (opened)
            session = std::move(*opened);
        else
            error = opened.error().toString();
    }

    std::string path() const { return folder.path().toStdString(); }

    /// Posts a test alert to every Alertmanager, as Prometheus does. Returns how many accepted it.
    int postTestAlert()
    {
        int accepted = 0;
        for (const auto& node : session->exercise().nodes) {
            if (node.kind != lab::NodeKind::Alertmanager)
                continue;
            http::Request request;
            request.method = "POST";
            request.path = "/api/v2/alerts";
            request.headers = {{"Content-Type", "application/json"}};
            request.body = R"([{"labels":{"alertname":"TryIt","severity":"critical"}}])";
            session->request(node.name, request, 10s, [&accepted](const Result<http::Response>& response) {
                accepted += response && response->status == 200;
            });
        }
        session->world().runUntil([] { return false; }, 10s);
        return accepted;
    }

    QTemporaryDir folder;
    std::unique_ptr<lab::Session> session;
    /// The error message if the cluster could not be written or opened. `session` is then nullptr.
    std::string error;
    /// The number of firing notifications, keyed by node, service, title and group.
    std::map<std::string, int> notificationCounts;
};

} // namespace deploy_clusters

using namespace deploy_clusters;

class DeployClustersTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void runsEachDeploymentFormat_data()
    {
        QTest::addColumn<int>("prometheis");
        QTest::addColumn<int>("alertmanagers");
        QTest::newRow("swarm") << 2 << 2;
        QTest::newRow("ansible") << 2 << 2;
        QTest::newRow("operator") << 2 << 3;
        QTest::newRow("k3s") << 1 << 1;
        QTest::newRow("script") << 1 << 1;
        QTest::newRow("two-hosts") << 2 << 2;
    }
    void runsEachDeploymentFormat()
    {
        QFETCH(const int, prometheis);
        QFETCH(const int, alertmanagers);
        const auto cluster = clusterFrom(qEnvironmentVariable("HALAB_SOURCE_DIR").toStdString() +
            "/tests/deployments/deploy/deployments/" + QTest::currentDataTag());
        QVERIFY2(cluster, cluster ? "" : cluster.error().toString().c_str());
        const auto description = describeCluster(*cluster);
        SimulatedCluster running(*cluster);
        QVERIFY2(running.session, (running.error + "\n" + description).c_str());
        auto& world = running.session->world();
        QVERIFY2(world.runUntil([&] { return running.session->runner().isReady(); }, 2min), description.c_str());
        const auto isRunning = [](const lab::NodeView& node) { return node.state == lab::NodeState::Running; };
        world.runUntil([&] { return std::ranges::all_of(running.session->snapshot().nodes, isRunning); }, 2min);
        const auto nodes = running.session->snapshot().nodes;
        const auto count = [&](lab::NodeKind kind) {
            return int(std::ranges::count(nodes, kind, &lab::NodeView::kind));
        };
        QVERIFY2(count(lab::NodeKind::Prometheus) == prometheis, description.c_str());
        QVERIFY2(count(lab::NodeKind::Alertmanager) == alertmanagers, description.c_str());
        for (const auto& node : nodes)
            QVERIFY2(isRunning(node), (node.name + " " + node.stateText).c_str());

        QCOMPARE(running.postTestAlert(), alertmanagers);
        world.runUntil([] { return false; }, 3min);
        QVERIFY2(!running.notificationCounts.empty(), description.c_str());
        for (const auto& [message, times] : running.notificationCounts)
            if (message.contains("TryIt"))
                QVERIFY2(times == 1, (message + ": " + std::to_string(times) + " times\n" + description).c_str());
    }

    /// Each test row has a single configuration file. One file does not describe a whole cluster, so the missing nodes
    /// must be added.
    void addsMissingNodesForSingleConfigFile_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("nodes");
        QTest::newRow("an alertmanager.yml") << "alertmanager.yml"
                                             << "route: {receiver: team}\nreceivers: [{name: team, slack_configs: "
                                                "[{api_url: 'https://hooks.slack.com/x', channel: a}]}]\n"
                                             << "alertmanager-1 alertmanager-2 prometheus-1 slack app";
        QTest::newRow("an address that is filled in later")
            << "alertmanager.yml"
            << "route: {receiver: team}\nreceivers: [{name: team, slack_configs: [{api_url: '${SLACK_HOOK}', channel: "
               "a}]}]\n"
            << "alertmanager-1 alertmanager-2 prometheus-1 slack app";
        QTest::newRow("ten services")
            << "alertmanager.yml"
            << "route: {receiver: team}\nreceivers: [{name: team, webhook_configs: [{url: 'http://h1/'}, {url: "
               "'http://h2/'}, "
               "{url: 'http://h3/'}, {url: 'http://h4/'}, {url: 'http://h5/'}, {url: 'http://h6/'}, {url: "
               "'http://h7/'}, "
               "{url: 'http://h8/'}, {url: 'http://h9/'}, {url: 'http://h10/'}]}]\n"
            << "alertmanager-1 alertmanager-2 prometheus-1 h1 h2 h3 h4 h5 h6 h7 other-services app";
        QTest::newRow("a prometheus.yml")
            << "prometheus.yml"
            << "alerting: {alertmanagers: [{static_configs: [{targets: ['am:9093']}]}]}\nscrape_configs: [{job_name: "
               "node, static_configs: [{targets: ['a:9100', 'b:9100']}]}]\n"
            << "alertmanager-1 prometheus webhook node";
        QTest::newRow("one that finds nobody")
            << "prometheus.yml"
            << "scrape_configs: [{job_name: pods, kubernetes_sd_configs: [{role: pod}]}]\n"
            << "prometheus";
    }
    void addsMissingNodesForSingleConfigFile()
    {
        QFETCH(const QString, name);
        QFETCH(const QString, text);
        QFETCH(const QString, nodes);
        const auto input =
            deploy::readDeployment(std::map<std::string, std::string>{{name.toStdString(), text.toStdString()}});
        const auto cluster = convert::makeClusterFiles(input.deployment, name.toStdString());
        QVERIFY2(cluster, cluster ? "" : cluster.error().toString().c_str());
        const SimulatedCluster running(*cluster);
        QVERIFY2(running.session, (running.error + "\n" + describeCluster(*cluster)).c_str());
        QStringList found;
        for (const auto& node : running.session->exercise().nodes)
            found << QString::fromStdString(node.name);
        QVERIFY2(found.join(u' ') == nodes,
            qPrintable(found.join(u' ') + "\n" + QString::fromStdString(describeCluster(*cluster))));
    }

    void configErrorNamesFile()
    {
        const auto input = deploy::readDeployment(std::map<std::string, std::string>{
            {"conf/alertmanager.yml", "route:\n  receiver: nobody\nreceivers:\n- name: team\n"}});
        const auto cluster = convert::makeClusterFiles(input.deployment, "Mine");
        QVERIFY(!cluster);
        QVERIFY2(cluster.error().toString().starts_with("conf/alertmanager.yml"), cluster.error().toString().c_str());
    }

    void builtClusterNotifiesOnce_data()
    {
        QTest::addColumn<int>("prometheis");
        QTest::addColumn<int>("alertmanagers");
        QTest::addColumn<int>("targets");
        QTest::newRow("one of each") << 1 << 1 << 1;
        QTest::newRow("the workshop's") << 2 << 2 << 1;
        QTest::newRow("many") << 4 << 6 << 3;
    }
    /// Stopping a target must cause exactly one firing notification at each of the tested cluster sizes.
    void builtClusterNotifiesOnce()
    {
        QFETCH(const int, prometheis);
        QFETCH(const int, alertmanagers);
        QFETCH(const int, targets);
        const auto cluster =
            convert::buildCluster({.prometheus = prometheis, .alertmanagers = alertmanagers, .targets = targets});
        SimulatedCluster running(cluster, "classroom");
        QVERIFY2(running.session, (running.error + "\n" + describeCluster(cluster)).c_str());
        QCOMPARE(int(running.session->exercise().nodes.size()), prometheis + alertmanagers + targets + 1);
        auto& world = running.session->world();
        world.runUntil([] { return false; }, 20s);
        QVERIFY(running.session->perform(
            {.fault = "stop", .node = targets == 1 ? "app" : "app-2", .otherNode = {}}, lab::Actor::Student));
        world.runUntil([] { return false; }, 1min);
        QCOMPARE(int(running.notificationCounts.size()), 1);
        QVERIFY2(running.notificationCounts.begin()->second == 1, running.notificationCounts.begin()->first.c_str());
    }

    void builtClusterPassesCheckAndExports()
    {
        const auto cluster = convert::buildCluster({});
        const QTemporaryDir folder;
        const auto machine = makeMachineHost();
        const auto path = folder.path().toStdString();
        QVERIFY(convert::writeCluster(machine->host().disk(), path, cluster));
        auto deployment = convert::readLabFolder(machine->host().disk(), path);
        QVERIFY(deployment.has_value());
        const auto* target = exports::findExportTarget("compose");
        const auto exported = exports::exportDeployment(*deployment, *target, {});
        QVERIFY2(exported, exported ? "" : exported.error().toString().c_str());
        deploy::DeploymentInput input;
        input.deployment = std::move(*deployment);
        for (const auto& finding : lint::checkDeployment(input))
            QVERIFY2(finding.severity != lint::Severity::Error, finding.message.c_str());
    }
};

HALAB_TEST(DeployClustersTest, "clusters")

#include "clusters_test.moc"
