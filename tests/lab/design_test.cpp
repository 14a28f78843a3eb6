// Tests changing the machines, zones and receivers of a running cluster.

#include "base/text.h"
#include "cluster/design/design.h"
#include "cluster/design/receiver_route.h"
#include "cluster/design/workshop.h"
#include "lab/journal/replay.h"
#include "support/opened_cluster.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;
using namespace halab::lab;
using namespace std::chrono_literals;

class DesignTest : public QObject {
    Q_OBJECT

    static std::string valueOrError(const Result<std::string>& result)
    {
        return result ? *result : result.error().message;
    }

private Q_SLOTS:
    void appliesSavesAndUndoesEachChange()
    {
        test::OpenedCluster cluster(deploy::buildCluster({.machines = 2, .zones = 2}));
        Session& session = cluster.session();
        const std::vector<std::pair<SiteEdit, std::string>> changes{
            {{.verb = "add-zone"}, "zone-c"},
            {{.verb = "add-machine"}, "machine-3"},
            {{.verb = "move", .name = "alertmanager-2", .to = "zone-c"}, "machine-3"},
            {{.verb = "move", .name = "prometheus-2", .to = "zone-c"}, "machine-4"},
            {{.verb = "remove", .name = "machine-2"}, "machine-2"},
            {{.verb = "move", .name = "app", .to = "machine-1"}, "machine-1"},
            {{.verb = "move", .name = "machine-4", .to = "zone-b"}, "zone-b"},
            {{.verb = "remove", .name = "zone-a"}, "zone-a"},
            {{.verb = "move", .name = "prometheus-1"}, ""},
        };
        std::vector<std::map<std::string, std::string>> before;
        for (const auto& [change, result] : changes) {
            before.push_back(session.asLabFiles());
            QCOMPARE(valueOrError(session.redesign(change, Actor::Student)), result);
            QVERIFY(session.asLabFiles() != before.back());
        }
        test::OpenedCluster saved(deploy::ClusterFiles{.files = session.asLabFiles(), .notes = {}});
        QVERIFY(saved.session().snapshot().site == session.snapshot().site);
        QCOMPARE(saved.session().exercise().node("alertmanager-2")->machine, std::string("machine-3"));
        for (; !before.empty(); before.pop_back()) {
            QVERIFY(session.redesign({.verb = "undo"}, Actor::Student));
            QCOMPARE(session.asLabFiles(), before.back());
        }
        QVERIFY(!session.redesign({.verb = "undo"}, Actor::Student));
    }

    void movedNodeFailsWithItsNewMachine()
    {
        test::OpenedCluster cluster(deploy::buildCluster({.machines = 3}));
        Session& session = cluster.session();
        QVERIFY(session.redesign({.verb = "move", .name = "app", .to = "machine-2"}, Actor::Student));
        QVERIFY(session.perform(
            {.fault = "machine.off", .node = {}, .otherNode = {}, .machineOrZone = "machine-2"}, Actor::Student));
        const auto snapshot = session.snapshot();
        QCOMPARE(std::ranges::find(snapshot.nodes, "app", &NodeView::name)->state, NodeState::Killed);
        const auto files = session.asLabFiles();
        for (const auto& [change, expectedError] : std::vector<std::pair<SiteEdit, std::string>>{
                 {{.verb = "move", .name = "app", .to = "machine-1"}, "machine-2 is switched off"},
                 {{.verb = "move", .name = "webhook", .to = "machine-2"}, "machine-2 is switched off"},
                 {{.verb = "undo"}, "machine-2 is switched off"},
                 {{.verb = "move", .name = "nobody", .to = "machine-1"}, "no node or machine “nobody”"},
                 {{.verb = "move", .name = "webhook", .to = "moon"}, "no machine or zone “moon”"},
                 {{.verb = "move", .name = "prometheus-1", .to = "machine-1"}, "there already"},
                 {{.verb = "remove", .name = "machine-1"}, "nodes run on machine-1"},
                 {{.verb = "add-machine", .to = "moon"}, "no zone “moon”"}, {{.verb = "paint"}, "no change"}}) {
            const auto result = session.redesign(change, Actor::Student);
            QVERIFY2(
                !result && valueOrError(result).find(expectedError) != std::string::npos, valueOrError(result).c_str());
        }
        QCOMPARE(session.asLabFiles(), files);
        const auto added = session.addNode(NodeKind::Prometheus, Actor::Student);
        QVERIFY(added);
        QCOMPARE(session.exercise().node(*added)->machine, std::string("machine-3"));
    }

    /// In the older format, only nodes that share localhost have a machine, and its name comes from the deployment
    /// reader.
    void loadsClusterSavedInOlderFormat()
    {
        const std::string machine = "      machine: \"Docker of compose project .\"\n";
        test::OpenedCluster cluster(deploy::ClusterFiles{
            .files = {{"lab.yaml",
                          "halab: 2\nid: old\ntitle: Old\ntopology:\n  nodes:\n    horn:\n      kind: alertmanager\n"
                          "      names: [localhost:9093]\n" +
                              machine +
                              "      files: {/a.yml: conf/a.yml}\n      args: {config.file: /a.yml}\n"
                              "    eye:\n      kind: prometheus\n" +
                              machine + "      files: {/p.yml: conf/p.yml}\n      args: {config.file: /p.yml}\n"},
                {"conf/a.yml", "route: {receiver: a}\nreceivers: [{name: a}]\n"},
                {"conf/p.yml", "scrape_configs: [{job_name: a, static_configs: [{targets: ['localhost:9093']}]}]\n"}},
            .notes = {}});
        cluster.runFor(70s);
        QCOMPARE(cluster.count(kind::targetUp, {{"node", "eye"}, {"to", "horn"}}), 1);
        QVERIFY(cluster.session().exercise().node("horn")->hasVolume);
        QVERIFY(cluster.session().asLabFiles().at("lab.yaml").find("machines:") == std::string::npos);
    }

    void rejectsMovingNodeReachedViaLocalhost()
    {
        std::vector nodes{workshopNode(NodeKind::Alertmanager, {}), workshopNode(NodeKind::Receiver, {})};
        for (auto& [path, text] : nodes[0].files)
            replaceAll(text, "//webhook:", "//localhost:");
        nodes[1].names = {"localhost:8080"};
        nodes[0].machine = nodes[1].machine = "a";
        Site site{.machines = {{.name = "a"}, {.name = "b"}}};
        const auto error = valueOrError(applySiteEdit(site, nodes, {.verb = "move", .name = "webhook", .to = "b"}));
        QVERIFY2(error.starts_with("alertmanager-1 reaches webhook at localhost"), error.c_str());
    }

    void notifiesBothAddedAndExistingReceiver()
    {
        test::OpenedCluster cluster(deploy::buildCluster({.prometheus = 1}));
        Session& session = cluster.session();
        const auto before = session.asLabFiles();
        cluster.runFor(1s);
        QCOMPARE(valueOrError(session.addNode(NodeKind::Receiver, Actor::Student)), std::string("webhook-2"));
        cluster.stop("app");
        cluster.runFor(200s);
        for (const char* receiver : {"web.hook", "webhook-2"})
            QCOMPARE(cluster.count(kind::notificationSent, {{"receiver", receiver}}), 1);
        const auto snapshot = session.snapshot();
        QCOMPARE(std::ranges::find(snapshot.nodes, "webhook-2", &NodeView::name)->notificationsFiring, 1);
        QVERIFY(session.removeNode("webhook-2", Actor::Student));
        QCOMPARE(session.asLabFiles(), before);
    }

    /// An alert that matches a child route with `continue` does not reach the root receiver. Adding a route must not
    /// change that.
    void addedRoutePreservesExistingRouting()
    {
        const std::string nested =
            "route:\n  routes:\n  - receiver: extra\n    continue: true\n  - receiver: a\n    routes:\n"
            "    - {receiver: b, matchers: [x=y], continue: true}\n  receiver: a\n";
        auto receiver = workshopNode(NodeKind::Receiver, {});
        receiver.name = "extra";
        NodeSpec node;
        const std::string& text = node.files["/a.yml"] =
            "route:\n  routes:\n  - {receiver: b, matchers: [x=y], continue: true}\n"
            "  receiver: a\nreceivers: [{name: a}, {name: b}]\n";
        QVERIFY(addReceiverRoute(node, receiver));
        QCOMPARE(text.substr(0, nested.size()), nested);
        node.files["/a.yml"] =
            "route:\n  receiver: a\n  routes: [{receiver: a, continue: true}]\nreceivers: [{name: a}]\n";
        const auto result = addReceiverRoute(node, receiver);
        QVERIFY(!result && result.error().message.find("by hand") != std::string::npos);
    }

    void replaysDesignChangeFromJournal()
    {
        const QTemporaryDir folder;
        const SessionOptions options{.labFolder = folder.path().toStdString(), .runtime = "simulated"};
        QVERIFY(deploy::writeCluster(
            makeMachineHost()->host().disk(), options.labFolder, deploy::buildCluster({.machines = 2})));
        const auto first = halab::lab::journal::open(options);
        QVERIFY(first && (*first)->redesign({.verb = "move", .name = "app", .to = "machine-2"}, Actor::Student));
        (*first)->world().runUntil([] { return false; }, 1s);
        const auto parsed = halab::lab::journal::parseJournal(halab::lab::journal::toJson((*first)->journal()));
        QVERIFY(parsed);
        const auto replayed = halab::lab::journal::replay(*parsed, (*first)->position(), options);
        QVERIFY(replayed);
        QCOMPARE((*replayed)->exercise().node("app")->machine, std::string("machine-2"));
    }

    void addsRouteToBlockAndFlowStyleYaml()
    {
        auto receiver = workshopNode(NodeKind::Receiver, {});
        receiver.name = "extra";
        const std::string receivers = "receivers:\n  - name: a\n  - name: b\n";
        struct RouteCase {
            std::string text, expectedReceivers;
            bool canRemoveRoute = true;
        };
        for (const RouteCase& testCase : std::vector<RouteCase>{{"route:\n  receiver: a\n" + receivers, "extra a"},
                 {"route:\n  receiver: a\n  routes: []\n" + receivers, "extra a", false},
                 {"route:\n  routes:\n    # first\n    - receiver: b\n      matchers: [x=y]\n  receiver: a\n" +
                         receivers,
                     "extra b a"},
                 {"route: {receiver: a, routes: [{receiver: b, matchers: [x=y]}]}\nreceivers: [{name: a}, {name: b}]\n",
                     "extra b a", false}}) {
            NodeSpec node;
            std::string& text = node.files["/a.yml"] = testCase.text;
            const auto added = addReceiverRoute(node, receiver);
            QVERIFY2(added, added ? "" : (added.error().message + "\n" + testCase.text).c_str());
            const auto root = yaml::load(text, "a.yml", yaml::Dialect::GoV2);
            QVERIFY2(root, text.c_str());
            QCOMPARE(joined(root->find("route")->find("routes")->items, " ",
                         [](const yaml::Node& route) { return route.find("receiver")->scalar; }),
                testCase.expectedReceivers);
            QVERIFY(removeReceiverRoute(node, "extra"));
            QVERIFY2((text.find("extra") == std::string::npos) == testCase.canRemoveRoute, text.c_str());
        }
    }
};

HALAB_TEST(DesignTest, "design")
#include "design_test.moc"
