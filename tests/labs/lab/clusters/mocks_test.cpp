// Tests values in a lab that are resolved at run time: the role "holder", a timing's variables, and a node's
// environment.

#include "exercise/snapshot.h"
#include "lab/support.h"
#include "support/registry.h"

using namespace std::chrono_literals;
using halab::lab::NodeState;
using halab::lab::Session;
namespace lt = halab::test::lab;

namespace {

/// Returns a lab with two unclustered Alertmanagers. In step 1, one of them receives an alert and so gets the role
/// "holder". Step 2 asks the student to kill the holder.
std::string holderLabYaml()
{
    return R"(halab: 1
id: holder
title: Who has it
runtimes: [simulated]
seed: 3
timings: {only: {}}
topology:
  defaults: {alertmanager: {files: {/etc/am.yml: am.yml}, args: {config.file: /etc/am.yml, cluster.listen-address: ""}}}
  nodes:
    am-1: {kind: alertmanager}
    am-2: {kind: alertmanager}
ready: [{id: up, title: both run, node: {name: [am-1, am-2], state: running}, eventually: {within: 5s}}]
steps:
  - id: tell
    title: Tell one
    text: Tell one.
    kind: do
    solve: [{alert.post: {at: am-2, labels: {alertname: Fire}}}]
    checks: [{id: one, points: 50, am.alert: {at: [am-1, am-2], match: {alertname: Fire}, exactly: 1}, eventually: {within: 5s}, pass: "It is {{holder}}."}]
  - id: kill
    title: Kill it
    text: Kill **{{holder}}**.
    kind: do
    anchor: {kind: node.killed, at: holder}
    solve: [{kill: {node: holder}}]
    checks: [{id: gone, points: 50, node: {name: holder, state: killed}, eventually: {within: 5s}, pass: Gone.}]
finish: {text: The end.}
grading: {pass: 70}
)";
}

std::unique_ptr<Session> openWithAlertmanagerConfig(
    const lt::LabFolder& lab, const std::string& timing = {}, std::function<void(const halab::Event&)> listener = {})
{
    QFile file(lab.folder.filePath("am.yml"));
    if (file.open(QIODevice::WriteOnly))
        file.write("route: {receiver: nobody}\nreceivers: [{name: nobody}]\n");
    file.close();
    auto session = Session::open({.labFolder = lab.path(),
        .runtime = "simulated",
        .timing = timing,
        .headless = true,
        .listener = std::move(listener)});
    if (!session)
        qWarning("%s", session.error().toString().c_str());
    return session ? std::move(*session) : nullptr;
}

} // namespace

class MocksTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// The user's environment variables must not leak into a node's environment.
    void nodeHasItsOwnEnvironment()
    {
        qputenv("HALAB_TEST_OUTSIDE", "secret");
        auto text = lt::with(holderLabYaml(), "  nodes:\n", R"(  nodes:
    prom-1: {kind: prometheus, files: {/p.yml: p.yml}, args: {config.file: /p.yml, enable-feature: expand-external-labels}, environment: {REPLICA: a}}
)");
        const lt::LabFolder lab(text);
        QFile file(lab.folder.filePath("p.yml"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("global: {external_labels: {labels: '$REPLICA $HOSTNAME ${HALAB_TEST_OUTSIDE}.'}}\n");
        file.close();
        std::string expanded;
        const auto session = openWithAlertmanagerConfig(lab, {}, [&](const halab::Event& event) {
            if (event.fieldText("msg") == "External label replaced")
                expanded = event.fieldText("output");
        });
        QVERIFY(session);
        QCOMPARE(expanded, std::string("a prom-1 ."));
    }

    void holderResolvesToNodeWithAlert_data()
    {
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("the first") << "am-1";
        QTest::newRow("the second") << "am-2";
    }

    void holderResolvesToNodeWithAlert()
    {
        QFETCH(QString, expectedText);
        const lt::LabFolder lab(
            lt::with(holderLabYaml(), "post: {at: am-2", "post: {at: " + expectedText.toStdString()));
        const auto session = openWithAlertmanagerConfig(lab);
        QVERIFY(session);
        QVERIFY2(lt::playSolved(*session, 1min), lt::describe(*session).constData());
        QVERIFY2(session->runner().allPassed(), lt::describe(*session).constData());
        for (const auto& node : session->snapshot().nodes)
            QCOMPARE(node.state == NodeState::Killed, node.name == expectedText.toStdString());
        QCOMPARE(
            session->snapshot().guide.steps.front().checks.front().text, "It is " + expectedText.toStdString() + ".");
    }

    /// "holder" is also the name of a role, which refers to the node that holds an alert. A node with that name takes
    /// precedence, so that existing labs stay valid.
    void nodeMayBeNamedHolder()
    {
        auto text = lt::smallLab();
        for (auto at = text.find("hook"); at != std::string::npos; at = text.find("hook", at))
            text.replace(at, 4, "holder");
        const lt::LabFolder lab(text);
        const auto session = openWithAlertmanagerConfig(lab, "fast");
        QVERIFY(session);
        QVERIFY2(lt::playSolved(*session, 1min), lt::describe(*session).constData());
        QVERIFY2(session->runner().allPassed(), lt::describe(*session).constData());
    }

    void expandsTimingVariablesInFlags_data()
    {
        QTest::addColumn<QString>("timing");
        QTest::addColumn<QString>("flag");
        QTest::newRow("slow") << "slow"
                              << "--answer.delay=20s";
        QTest::newRow("fast") << "fast"
                              << "--answer.delay=2s";
    }

    void expandsTimingVariablesInFlags()
    {
        QFETCH(QString, timing);
        QFETCH(QString, flag);
        auto text = lt::with(lt::smallLab(), "{patience: ten seconds}", "{patience: long, delay: 20s}");
        text = lt::with(text, "{patience: two seconds}", "{patience: short, delay: 2s}");
        text = lt::with(text, "solve: [{stop: {node: hook}}]",
            R"(solve: [{args.set: {node: hook, args: {answer.delay: "{{delay}}"}}}, {stop: {node: hook}}])");
        text = lt::with(
            text, "node: {name: hook, state: stopped}", R"(config: {at: hook, flag: answer.delay, has: "={{delay}}"})");
        const lt::LabFolder lab(text);
        const auto session = openWithAlertmanagerConfig(lab, timing.toStdString());
        QVERIFY(session);
        QVERIFY2(lt::playSolved(*session, 1min), lt::describe(*session).constData());
        QVERIFY2(session->runner().allPassed(), lt::describe(*session).constData());
        QCOMPARE(session->settings("hook").flags, std::vector<std::string>{flag.toStdString()});
    }
};

HALAB_TEST(MocksTest, "mocks")
#include "mocks_test.moc"
