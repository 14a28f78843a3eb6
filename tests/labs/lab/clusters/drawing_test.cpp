// Tests the gestures of the cluster editor in the engine: links, renaming, replicas, undo and weak spots.
// HALAB_SEEDS=50 applies random gestures with 50 seeds, from HALAB_SEED on.

#include "base/text.h"
#include "cluster/design/link_edits.h"
#include "cluster/design/link_settings.h"
#include "cluster/design/node_rename.h"
#include "cluster/design/workshop.h"
#include "cluster/nodes/wiring.h"
#include "convert/design_deployment.h"
#include "drill/drill.h"
#include "drill/weak_spots.h"
#include "exercise/snapshot.h"
#include "export/target.h"
#include "lab/design_state.h"
#include "support/opened_cluster.h"
#include "support/random_design_edits.h"
#include "support/registry.h"
#include "verdict/drill_input.h"

#include <QTest>

#include <algorithm>

using namespace halab;
using namespace halab::lab;
using namespace std::chrono_literals;

class DrawingTest : public QObject {
    Q_OBJECT

    /// Returns unlinked nodes, named by the first letter of their kind. "o" is the store.
    static std::vector<NodeSpec> makeNodes()
    {
        using enum NodeKind;
        return {unlinkedWorkshopNode(Prometheus, "p"), unlinkedWorkshopNode(Alertmanager, "a"),
            unlinkedWorkshopNode(Receiver, "r"), unlinkedWorkshopNode(Target, "t"), unlinkedWorkshopNode(Store, "o")};
    }
    static std::string& configOf(std::vector<NodeSpec>& nodes, const std::string& name)
    {
        auto& node = *std::ranges::find(nodes, name, &NodeSpec::name);
        return node.files.at(mainConfigPathOf(node));
    }
    /// Parses an edit such as "link p a alert", with optional matchers as a fifth word.
    static DesignEdit parseEdit(const QString& text)
    {
        const auto word = [words = text.split(u' ')](int i) { return words.value(i).toStdString(); };
        return {.verb = word(0), .name = word(1), .to = word(2), .layer = word(3), .matchers = word(4)};
    }
    static void applyEdits(Session& session, const QStringList& edits)
    {
        for (const QString& edit : edits) {
            const auto result = session.redesign(parseEdit(edit), Actor::Student);
            QVERIFY2(result, qPrintable(edit + ": " + (result ? "" : result.error().toString().c_str())));
        }
    }
    static std::set<std::string> describeLinks(const std::vector<LinkView>& links)
    {
        std::set<std::string> out;
        for (const LinkView& link : links)
            out.insert(link.from + " " + link.to + " " + std::to_string(int(link.layer)));
        return out;
    }
    static drill::DrillReport searchWeakSpots(const Exercise& cluster)
    {
        using enum drill::DrillPromise; // These nodes lack the export's rules, which would notice a failure.
        drill::Drill drill({.nodes = cluster.nodes, .site = cluster.site},
            {.promises = {Notified, InTime, Once, Truthful, Silenced}, .isBrief = true});
        drill.finish();
        return drill.report();
    }

    /// Verifies that every node has loaded its files, and that the saved cluster has the links of the picture.
    static void verifyFilesMatchPicture(test::OpenedCluster& cluster, const std::string& story)
    {
        cluster.runFor(2s);
        const auto saved = verdict::loadLabDrillInput(cluster.session().asLabFiles());
        QVERIFY2(saved, (story + (saved ? "" : saved.error().toString())).c_str());
        Exercise reread;
        reread.nodes = saved->ownCluster().nodes;
        const auto snapshot = cluster.session().snapshot();
        QVERIFY2(describeLinks(wiringOf(reread)) == describeLinks(snapshot.links), story.c_str());
        for (const NodeView& node : snapshot.nodes)
            QVERIFY2(
                node.state != NodeState::Failed && node.state != NodeState::Killed && node.state != NodeState::Stopped,
                (story + node.name + ": " + node.stateText).c_str());
        QVERIFY2(cluster.count(kind::configReloaded, {{"ok", "false"}}) == 0, story.c_str());
    }

private Q_SLOTS:
    void editsOnlyTheLinesOfTheLink_data()
    {
        QTest::addColumn<QString>("edit");
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        const auto add = [](const char* name, const char* edit, const QString& before, const QString& after) {
            QTest::newRow(name) << edit << before << after;
        };
        const QString alerting = "alerting:   # who is told\n    alertmanagers:\n        - static_configs:\n"
                                 "            - targets: %1\n";
        add("flow list", "link p a alert", alerting.arg("[]"), alerting.arg("[\"a:9093\"]"));
        add("wrong port", "link p a alert", alerting.arg("[\"a:9095\"]"), alerting.arg("[\"a:9093\"]"));
        add("one of two", "unlink p a alert", alerting.arg("['x:1', 'a:9093']"), alerting.arg("['x:1']"));
        add("no section", "link p a alert", "global: {} \n",
            "global: {} \n\nalerting:\n  alertmanagers:\n  - static_configs:\n    - targets:\n      - a:9093\n");
        add("new job", "link p t scrape", "# mine\nscrape_configs: []\n",
            "# mine\nscrape_configs:\n- job_name: t\n  static_configs:\n  - targets:\n    - t:8080\n");
        add("remote write", "link p o write", "global: {}\n",
            "global: {}\nremote_write:\n- url: http://o:9090/api/v1/write\n");
        const QString nobody = "route:\n  receiver: unlinked\nreceivers:\n- name: unlinked\n";
        const QString onlyR =
            "route:\n  receiver: r\nreceivers:\n- name: r\n  webhook_configs:\n  - url: http://r:8080/\n";
        const QString pages = "route:\n  receiver: unlinked\n  routes:\n  - receiver: r\n    matchers:\n"
                              "    - severity=\"page\"\n    continue: true\n"
                              "receivers:\n- name: unlinked\n- name: r\n  webhook_configs:\n  - url: http://r:8080/\n";
        add("first receiver", "link a r notification", nobody, onlyR);
        add("last receiver", "unlink a r notification", onlyR, nobody);
        add("some alerts", "link a r notification severity=page", nobody, pages);
        add("route of its own", "unlink a r notification", pages, nobody);
        const QString boss =
            "route:\n  receiver: boss\n%1receivers:\n- name: boss\n  webhook_configs: [{url: 'http://x:1/'}]\n%2";
        const QString shared = boss.arg("  routes:\n  - receiver: r\n    continue: true\n"
                                        "  # All alerts that come this far, also after a route with continue: true.\n"
                                        "  - receiver: boss\n",
            "- name: r\n  webhook_configs:\n  - url: http://r:8080/\n");
        add("second receiver", "link a r notification", boss.arg("", ""), shared);
        add("second receiver deleted", "unlink a r notification", shared, boss.arg("", ""));
        const QString team = "route: {receiver: team}\nreceivers:\n- name: team\n  webhook_configs:\n%1"
                             "  - url: http://x:1/\n";
        add("one integration", "unlink a r notification", team.arg("  - url: http://r:8080/\n"), team.arg(""));
    }
    void editsOnlyTheLinesOfTheLink()
    {
        QFETCH(const QString, edit);
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        const auto change = parseEdit(edit);
        ClusterDesign design{.title = {}, .site = {}, .nodes = makeNodes()};
        configOf(design.nodes, change.name) = before.toStdString();
        const auto result = applyDesignEdit(design, change);
        QVERIFY2(result, result ? "" : result.error().toString().c_str());
        QCOMPARE(QString::fromStdString(configOf(design.nodes, change.name)), after);
    }

    void refusesToDeleteDiscoveredLink()
    {
        auto nodes = makeNodes();
        configOf(nodes, "p") = "scrape_configs:\n- job_name: other\n  dns_sd_configs: [{names: [x]}]\n"
                               "- job_name: found\n  file_sd_configs: [{files: [/targets.yml]}]\n";
        nodes.front().files["/targets.yml"] = "- targets: ['t:8080']\n";
        const auto result = withLinkRemoved(nodes, {.from = "p", .to = "t", .layer = LinkLayer::Scrape});
        QVERIFY(!result);
        QCOMPARE(result.error().file, mainConfigPathOf(nodes.front()));
        QCOMPARE(result.error().line, 5);
    }

    void findsAddressesThatLeadNowhere()
    {
        auto nodes = makeNodes();
        QVERIFY(findDeadAddresses(nodes).empty());
        configOf(nodes, "p") = "alerting: {alertmanagers: [{static_configs: [{targets: ['a:9093', 'b:9093']}]}]}\n";
        setFlagValues(nodes[1], clusterPeerFlag, {"a:9093", "a:9094"});
        QVERIFY((findDeadAddresses(nodes) == std::vector<DeadAddress>{{"p", "b:9093"}, {"a", "a:9093"}}));
    }

    void renamesOnlyReferences()
    {
        auto nodes = makeNodes();
        const QString text = "global: {external_labels: {replica: %1, team: p-team}} # p is mine\n"
                             "scrape_configs: [{job_name: p, static_configs: [{targets: ['%1:9090', 'app:9090']}]}]\n";
        configOf(nodes, "p") = text.arg("p").toStdString();
        renameNode(nodes, "p", "east");
        QCOMPARE(QString::fromStdString(configOf(nodes, "east")), text.arg("east"));
    }

    void renamedNodesOfImportedClusterStillNotify()
    {
        test::OpenedCluster cluster(test::makeEditedCluster("kubernetes"));
        for (const NodeSpec& node : std::vector(cluster.session().exercise().nodes))
            QVERIFY(cluster.session().redesign(
                {.verb = DesignEdit::rename, .name = node.name, .to = "new-" + node.name}, Actor::Student));
        cluster.runFor(200s);
        QCOMPARE(cluster.count(kind::targetDown), 0);
        QVERIFY(cluster.count(kind::notificationSent, {{"node", "new-"}, {"to", "new-"}}) > 0);
    }

    void drawnPairNotifiesOnceWhenMachineFails()
    {
        test::OpenedCluster cluster(convert::buildEmptyCluster());
        applyEdits(cluster.session(),
            {"add-machine", "add-machine", "add-node prometheus", "add-node alertmanager", "add-node receiver"});
        QCOMPARE(listDesignLinks(cluster.session().exercise().nodes).size(), 2U); // alerts, and a scrape
        applyEdits(cluster.session(),
            {"link alertmanager-1 webhook notification", "replicate prometheus-1", "replicate alertmanager-1",
                "rename webhook pager"});
        cluster.runFor(60s);
        QCOMPARE(cluster.memberCount("alertmanager-1"), 2);
        QVERIFY(cluster.session().perform(
            {.fault = "machine.off", .node = {}, .otherNode = {}, .machineOrZone = "machine-1"}, Actor::Student));
        cluster.runFor(280s);
        QCOMPARE(cluster.count(kind::notificationSent, {{"receiver", "pager"}}), 1);
    }

    void clusterNameReachesTheExport()
    {
        test::OpenedCluster cluster(convert::buildCluster({}));
        Session& session = cluster.session();
        QVERIFY(session.redesign({.verb = DesignEdit::rename, .to = "Shop monitoring"}, Actor::Student));
        const auto deployment =
            convert::makeDesignDeployment(session.designState({}).design, session.exercise().folder);
        const auto exported = exports::exportDeployment(deployment, *exports::findExportTarget("compose"), {});
        QVERIFY(exported && std::ranges::any_of(exported->files, [](const exports::ExportedFile& file) {
            return edit::textOf(file.lines).contains("cluster: shop-monitoring\n");
        }));
    }

    void gossipLinkChangesMembership()
    {
        test::OpenedCluster cluster(convert::buildCluster({.alertmanagers = 3}));
        const auto members = [&] {
            cluster.runFor(90s);
            return QList{cluster.memberCount("alertmanager-1"), cluster.memberCount("alertmanager-2")};
        };
        QCOMPARE(members(), QList({3, 3}));
        applyEdits(cluster.session(), {"unlink alertmanager-1 alertmanager-2 gossip"});
        QCOMPARE(members(), QList({2, 1}));
        applyEdits(cluster.session(), {"link alertmanager-2 alertmanager-3 gossip"});
        QCOMPARE(members(), QList({3, 3}));
    }

    void randomGesturesKeepFilesAndPictureEqual_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<int>("seed");
        const int first = std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"));
        for (const char* name : test::editedClusterNames)
            for (int i = 0; i < std::max(1, qEnvironmentVariableIntValue("HALAB_SEEDS")); ++i)
                QTest::addRow("%s, seed %d", name, first + i) << name << first + i;
    }
    void randomGesturesKeepFilesAndPictureEqual()
    {
        QFETCH(const QString, name);
        QFETCH(const int, seed);
        constexpr std::size_t gestures = 25;
        test::OpenedCluster cluster(test::makeEditedCluster(name.toStdString()));
        Session& session = cluster.session();
        std::mt19937 random(static_cast<unsigned>(seed));
        std::vector files{session.asLabFiles()};
        std::string story;
        while (files.size() <= gestures && !QTest::currentTestFailed()) {
            const auto edit = test::randomDesignEdit(session.exercise(), random);
            const auto result = session.redesign(edit, Actor::Student);
            story += joined(std::vector{edit.verb, edit.name, edit.to, edit.layer, edit.matchers}, " ") +
                (result ? "\n" : "refused: " + result.error().toString() + "\n");
            const auto link = linkOfEdit(edit);
            QVERIFY2(result || (!link && session.asLabFiles() == files.back()), story.c_str());
            QVERIFY2(!link ||
                    std::ranges::contains(listDesignLinks(session.exercise().nodes), *link) ==
                        (edit.verb == DesignEdit::link),
                story.c_str());
            if (result)
                files.push_back(session.asLabFiles());
            verifyFilesMatchPicture(cluster, story);
        }
        for (std::size_t i = files.size() - 1; i > 0; --i)
            QVERIFY2(
                session.redesign({.verb = DesignEdit::undo}, Actor::Student) && session.asLabFiles() == files[i - 1],
                story.c_str());
        verifyFilesMatchPicture(cluster, story + "all undone\n");
        for (std::size_t i = 1; i < files.size(); ++i)
            QVERIFY2(session.redesign({.verb = DesignEdit::redo}, Actor::Student) && session.asLabFiles() == files[i],
                story.c_str());
        verifyFilesMatchPicture(cluster, story + "all redone\n");
    }

    void suggestedFixesRemoveAllWeakSpots()
    {
        test::OpenedCluster cluster(convert::buildEmptyCluster());
        const Exercise& design = cluster.session().exercise();
        applyEdits(cluster.session(),
            {"add-machine", "add-node prometheus", "add-node alertmanager", "add-node receiver", "add-node target",
                "link prometheus-1 app scrape"});
        QStringList fixes;
        for (auto report = searchWeakSpots(design); fixes.size() < 10; report = searchWeakSpots(design)) {
            const auto spots = drill::findWeakSpots(report);
            QVERIFY2(report.isComplete, report.headline.c_str());
            if (spots.empty())
                break;
            const auto& finding = report.findings[spots.front().findingIndex];
            QCOMPARE(spots.front().places.empty(), finding.run.failures.empty());
            const auto fix =
                drill::suggestDesignFix({.title = {}, .site = design.site, .nodes = design.nodes}, finding);
            QVERIFY2(fix && cluster.session().redesign(*fix, Actor::Student), finding.id.c_str());
            fixes << QString::fromStdString(fix->verb);
        }
        QCOMPARE(fixes.join(u' '), QStringLiteral("link replicate replicate spread"));
    }
};

HALAB_TEST(DrawingTest, "drawing")
#include "drawing_test.moc"
