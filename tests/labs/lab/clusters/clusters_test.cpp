// Tests labs without steps, which are free-play clusters: they become ready, never finish, and allow adding and
// removing nodes.

#include "cluster/design/cluster_scaling.h"
#include "cluster/design/lab_text.h"
#include "cluster/design/workshop.h"
#include "cluster/nodes/kinds.h"
#include "exercise/snapshot.h"
#include "host/vocabulary.h"
#include "lab/support.h"
#include "support/real_time.h"

#include <algorithm>

using namespace halab;
using namespace halab::lab;
using namespace std::chrono_literals;

namespace {

/// Returns the files of a cluster with a Prometheus pair, an Alertmanager pair, a receiver and a target. It uses the
/// workshop's configuration with shorter intervals.
std::map<std::string, std::string> smallClusterFiles()
{
    std::vector<NodeSpec> nodes{workshopNode(NodeKind::Receiver, {})};
    for (const auto kind :
        {NodeKind::Target, NodeKind::Alertmanager, NodeKind::Alertmanager, NodeKind::Prometheus, NodeKind::Prometheus})
        nodes = *withNodeAdded(nodes, makeAdditionalNode(nodes, kind, {}));
    auto files = generateLabFiles({.title = "Mine", .timingsYaml = {}}, nodes);
    for (auto& [path, text] : files) {
        for (const auto& [slow, quick] : {std::pair{"scrape_interval: 30s", "scrape_interval: 1s"},
                 {"scrape_timeout: 10s", "scrape_timeout: 1s\n  evaluation_interval: 1s"}, {"for: 1m", "for: 2s"},
                 {"group_wait: 10s", "group_wait: 1s"}})
            if (const auto at = text.find(slow); at != std::string::npos)
                text.replace(at, std::string(slow).size(), quick);
    }
    return files;
}

/// A temporary folder that contains the given files.
struct TempClusterFolder {
    explicit TempClusterFolder(const std::map<std::string, std::string>& files)
    {
        for (const auto& [path, text] : files) {
            const QFileInfo info(folder.filePath(QString::fromStdString(path)));
            QDir().mkpath(info.path());
            QFile file(info.filePath());
            if (file.open(QIODevice::WriteOnly))
                file.write(text.data(), qint64(text.size()));
        }
    }
    QTemporaryDir folder;
};

std::unique_ptr<Session> openClusterSession(const TempClusterFolder& folder, const QString& runtime)
{
    auto session = Session::open({.labFolder = folder.folder.path().toStdString(),
        .runtime = runtime.toStdString(),
        .speed = 5,
        .headless = true});
    if (!session)
        qWarning("%s", session.error().toString().c_str());
    return session ? std::move(*session) : nullptr;
}

NodeView nodeViewNamed(Session& session, const std::string& name)
{
    const auto nodes = session.snapshot().nodes;
    const auto found = std::ranges::find(nodes, name, &NodeView::name);
    return found == nodes.end() ? NodeView{} : *found;
}

} // namespace

class ClustersTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// Adds a data row for each runtime. Shared by the tests below.
    void runtimes_data()
    {
        QTest::addColumn<QString>("runtime");
        QTest::newRow("simulated") << "simulated";
        QTest::newRow("loopback") << "loopback";
    }

    void becomesReadyAndNeverFinishes()
    {
        const TempClusterFolder folder(smallClusterFiles());
        const auto session = openClusterSession(folder, QStringLiteral("simulated"));
        QVERIFY(session);
        QVERIFY(session->exercise().isCluster());
        QVERIFY(session->world().runUntil([&] { return session->runner().isReady(); }, 1min));
        session->world().runUntil([] { return false; }, 1min);
        const auto guide = session->snapshot().guide;
        QVERIFY(guide.isCluster && guide.ready && !guide.finished);
        QCOMPARE(guide.scoreMax, 0);
        QVERIFY(!session->solveStep());
    }

    void addsRemovesAndRestoresNodes_data() { runtimes_data(); }
    void addsRemovesAndRestoresNodes()
    {
        QFETCH(const QString, runtime);
        const TempClusterFolder folder(smallClusterFiles());
        const auto session = openClusterSession(folder, runtime);
        QVERIFY(session);
        auto& world = session->world();
        const auto runUntil = [&](const std::function<bool()>& condition) { return world.runUntil(condition, 90s); };
        const auto memberCount = [&](const std::string& node) { return nodeViewNamed(*session, node).members; };
        QVERIFY(runUntil([&] { return memberCount("alertmanager-1") == 2; }));

        const auto member = session->redesign(
            {.verb = DesignEdit::addLinkedNode, .name = std::string(kindOf(NodeKind::Alertmanager).keyword)},
            Actor::Student);
        QVERIFY2(member, member ? "" : member.error().message.c_str());
        QCOMPARE(*member, std::string("alertmanager-3"));
        QVERIFY(runUntil([&] { return memberCount("alertmanager-1") == 3 && memberCount("alertmanager-3") == 3; }));

        const auto server = session->redesign(
            {.verb = DesignEdit::addLinkedNode, .name = std::string(kindOf(NodeKind::Prometheus).keyword)},
            Actor::Student);
        QVERIFY(server.has_value());
        QVERIFY(runUntil(
            [&] { return nodeViewNamed(*session, *server).targetsUp == 7; })); // three of each program, and app
        QVERIFY(runUntil([&] { return nodeViewNamed(*session, "prometheus-1").targetsUp == 7; }));

        // All three Prometheus servers alert all three Alertmanagers, and only one notification is sent.
        QVERIFY(test::lab::act(*session, "stop", "app"));
        QVERIFY(runUntil([&] { return nodeViewNamed(*session, "webhook").notificationsFiring > 0; }));
        QVERIFY(runUntil([&] { return nodeViewNamed(*session, "alertmanager-3").alertsFiring > 0; }));
        world.runUntil([] { return false; }, 40s); // longer than the last member's peer wait
        QCOMPARE(nodeViewNamed(*session, "webhook").notificationsFiring, 1);

        const auto before = session->asLabFiles();
        QVERIFY(session->redesign({.verb = DesignEdit::remove, .name = "alertmanager-3"}, Actor::Student));
        QVERIFY(nodeViewNamed(*session, "alertmanager-3").name.empty());
        QVERIFY(!test::lab::act(*session, "start", "alertmanager-3"));
        QVERIFY(runUntil([&] { return memberCount("alertmanager-1") == 2; }));
        for (const auto& [path, text] : session->asLabFiles())
            QVERIFY2(!text.contains("alertmanager-3"), path.c_str());
        QVERIFY(session->redesign({.verb = DesignEdit::restore, .name = "alertmanager-3"}, Actor::Student));
        QCOMPARE(session->asLabFiles(), before);
        QVERIFY(runUntil([&] { return memberCount("alertmanager-1") == 3; }));
    }

    void addsNodeOfEveryKind_data()
    {
        QTest::addColumn<int>("kind");
        for (const auto& info : kinds())
            QTest::newRow(info.keyword.data()) << int(info.kind);
    }
    void addsNodeOfEveryKind()
    {
        QFETCH(const int, kind);
        const TempClusterFolder folder(smallClusterFiles());
        const auto session = openClusterSession(folder, QStringLiteral("simulated"));
        QVERIFY(session);
        const auto added = session->redesign(
            {.verb = DesignEdit::addLinkedNode, .name = std::string(kindOf(NodeKind(kind)).keyword)}, Actor::Student);
        QVERIFY2(added, added ? "" : added.error().message.c_str());
        const auto isRunning = [&] { return nodeViewNamed(*session, *added).state == NodeState::Running; };
        QVERIFY(session->world().runUntil(isRunning, 1min));
        QCOMPARE(nodeViewNamed(*session, *added).kind, NodeKind(kind));
        const TempClusterFolder copy(session->asLabFiles());
        QVERIFY(openClusterSession(copy, QStringLiteral("simulated")));
    }

    void labFilesRoundTrip()
    {
        const TempClusterFolder folder(smallClusterFiles());
        const auto session = openClusterSession(folder, QStringLiteral("simulated"));
        QVERIFY(session &&
            session->redesign(
                {.verb = DesignEdit::addLinkedNode, .name = std::string(kindOf(NodeKind::Target).keyword)},
                Actor::Student));
        const auto files = session->asLabFiles();
        const TempClusterFolder copy(files);
        const auto reopened = openClusterSession(copy, QStringLiteral("simulated"));
        QVERIFY(reopened);
        QCOMPARE(reopened->asLabFiles(), files);
        QCOMPARE(reopened->exercise().nodes.size(), session->exercise().nodes.size());
    }

    void exerciseRejectsAddingAndRemovingNodes()
    {
        const test::lab::LabFolder lab(test::lab::smallLab());
        const auto session = Session::open({.labFolder = lab.path(), .runtime = "simulated", .headless = true});
        QVERIFY(session.has_value());
        const auto added = (*session)->redesign(
            {.verb = DesignEdit::addLinkedNode, .name = std::string(kindOf(NodeKind::Receiver).keyword)},
            Actor::Student);
        QVERIFY(!added && added.error().message.contains("exercise"));
        QVERIFY(!(*session)->redesign({.verb = DesignEdit::remove, .name = "hook"}, Actor::Student));
    }

    void validatesLabFileWithoutSteps_data()
    {
        QTest::addColumn<QString>("extraYaml");
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("nothing else") << ""
                                      << "";
        QTest::newRow("an end") << "finish: {text: The end.}"
                                << "needs “steps”";
        QTest::newRow("points") << "grading: {pass: 70}"
                                << "needs “steps”";
        QTest::newRow("no name") << "  nodes: {a: {kind: receiver, names: ['a b']}}"
                                 << "is not a valid name";
    }
    void validatesLabFileWithoutSteps()
    {
        QFETCH(const QString, extraYaml);
        QFETCH(const QString, expectedText);
        std::string text = "halab: 1\nid: mine\ntitle: Mine\ntopology:\n";
        text += extraYaml.startsWith(u' ')
            ? extraYaml.toStdString()
            : "  nodes: {hook: {kind: receiver, names: [hooks.slack.com, 'mail:587']}}\n" + extraYaml.toStdString();
        const auto loaded = test::lab::load(text);
        QCOMPARE(loaded.has_value(), expectedText.isEmpty());
        QVERIFY2(loaded || QString::fromStdString(loaded.error().toString()).contains(expectedText),
            loaded ? "" : loaded.error().toString().c_str());
    }

    /// Host names and addresses in the user's files resolve to lab nodes, also for HTTPS and SMTP.
    void routesExternalNamesToMocks_data() { runtimes_data(); }
    void routesExternalNamesToMocks()
    {
        QFETCH(const QString, runtime);
        const TempClusterFolder folder(std::map<std::string, std::string>{{"lab.yaml", R"(halab: 1
id: names
title: Names
topology:
  nodes:
    am: {kind: alertmanager, files: {/am.yml: am.yml}, args: {config.file: /am.yml}, names: [192.0.2.11:9095:9093]}
    slack: {kind: receiver, plays: hooks.slack.com, names: [hooks.slack.com]}
    mail: {kind: receiver, plays: mail.example.org, names: ['mail.example.org:587:2525']}
    far: {kind: target, names: [db.example.org:9100]}
    prom: {kind: prometheus, files: {/p.yml: p.yml, /r.yml: r.yml}, args: {config.file: /p.yml}}
)"},
            {"am.yml", R"(route: {receiver: all, group_wait: 1s}
receivers:
- name: all
  slack_configs: [{api_url: 'https://hooks.slack.com/services/a/b', channel: c}]
  email_configs: [{to: team@example.org, from: am@example.org, smarthost: 'mail.example.org:587', auth_username: u, auth_password: p}]
)"},
            {"p.yml", R"(global: {scrape_interval: 1s, evaluation_interval: 1s}
alerting: {alertmanagers: [{static_configs: [{targets: ['192.0.2.11:9095']}]}]}
rule_files: [r.yml]
scrape_configs: [{job_name: node, static_configs: [{targets: ['db.example.org:9100']}]}]
)"},
            {"r.yml", "groups: [{name: a, rules: [{alert: Up, expr: up == 1}]}]\n"}});
        const auto session = openClusterSession(folder, runtime);
        QVERIFY(session);
        const auto isNotified = [&](const char* node) {
            return nodeViewNamed(*session, node).notificationsFiring == 1;
        };
        const bool areNotified =
            session->world().runUntil([&] { return isNotified("slack") && isNotified("mail"); }, 90s);
        QVERIFY2(areNotified, test::lab::describe(*session).constData());
        const auto links = session->snapshot().links;
        for (const auto& [from, to] : {std::pair{"prom", "far"}, {"prom", "am"}, {"am", "slack"}, {"am", "mail"}}) {
            const auto hasSameEndpoints = [&, &from = from, &to = to](
                                              const LinkView& link) { return link.from == from && link.to == to; };
            QVERIFY2(std::ranges::any_of(links, hasSameEndpoints), to);
        }
    }
};

HALAB_REAL_TIME_TEST(ClustersTest, "clusters")
#include "clusters_test.moc"
