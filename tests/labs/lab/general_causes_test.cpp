// Tests three failure causes that the engine detects in any lab: a file that fails to load, a flag that needs a
// restart, and an unrequested silence. Their messages take precedence over the lab's own feedback.

#include "student.h"
#include "support/registry.h"

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class GeneralCausesTest : public QObject {
    Q_OBJECT

    static constexpr const char* configPath = "/etc/alertmanager/config.yml";

    /// Returns a lab with one Alertmanager, and a check that fails ten seconds after the first alert.
    static std::string labYaml(const std::string& solution)
    {
        return R"(halab: 1
id: causes
title: Causes
runtimes: [simulated]
timings: {only: {}}
topology:
  nodes:
    am:
      kind: alertmanager
      files: {/etc/alertmanager/config.yml: config.yml}
      args: {config.file: /etc/alertmanager/config.yml, cluster.listen-address: ""}
    webhook: {kind: receiver}
ready:
  - {id: up, title: it runs, node: {name: [am, webhook], state: running}, eventually: {within: 20s}}
steps:
  - id: fire
    title: Fire
    text: Fire an alert.
    kind: observe
    anchor: {kind: alert.received}
    solve: [)" +
            solution + R"(]
    checks:
      - id: told
        points: 100
        notification: {receiver: webhook, status: resolved}
        eventually: {within: 10s}
        fail: [{say: A guess.}]
finish: {text: The end.}
)";
    }

    /// Performs one student action on the Alertmanager, then advances the lab time. "break" makes its configuration
    /// invalid, and "mend" fixes it. "flag" changes a flag, "silence" creates a silence, and "fire" posts an alert. Any
    /// other word is a fault, such as "reload".
    static void performAction(halab::lab::Session& session, const QString& action)
    {
        const auto write = [&](const char* path, const char* text) {
            (void)session.perform(
                {.fault = "config.set", .node = "am", .otherNode = {}, .file = configPath, .path = path, .text = text},
                halab::lab::Actor::Student);
        };
        const auto sendRequest = [&](halab::http::Request request) {
            session.request("am", std::move(request), 5s, [](const auto& /*response*/) {});
        };
        if (action == u"break" || action == u"mend") {
            write("route.receiver", action == u"break" ? "nobody" : "webhook");
        } else if (action == u"flag") {
            QVERIFY(session.perform(
                {.fault = "args.set", .node = "am", .otherNode = {}, .flags = {{"data.retention", {"100h"}}}},
                halab::lab::Actor::Student));
        } else if (action == u"silence") {
            sendRequest(lt::makeSilenceRequest("App.*"));
        } else if (action == u"fire") {
            QVERIFY(
                session.fire({.nodes = {"am"}, .labels = {{"alertname", "AppDown"}}}, [](const auto& /*status*/) {}));
            session.world().runUntil([] { return false; }, 20s);
        } else {
            (void)lt::act(session, action.toStdString(), "am");
        }
        session.world().runUntil([] { return false; }, 3s);
    }

private Q_SLOTS:
    /// The check requires that a key is absent from the configuration. An unparsable file must not count as lacking the
    /// key.
    void unparsableFileDoesNotSatisfyAbsenceCheck()
    {
        auto text = QString::fromStdString(labYaml("{wait: 1s}"));
        text.replace("    anchor: {kind: alert.received}\n", "").replace("within: 10s", "within: 10m");
        text.replace("notification: {receiver: webhook, status: resolved}",
            "not: {config: {at: am, file: /etc/alertmanager/config.yml, path: route.group_wait}}");
        const lt::LabFolder folder(text.toStdString());
        QFile config(folder.folder.filePath(QStringLiteral("config.yml")));
        QVERIFY(config.open(QIODevice::WriteOnly));
        config.write("route: {receiver: a, group_wait: 1s}\nreceivers: [{name: a}]\n");
        config.close();
        const auto session = halab::lab::Session::open({.labFolder = folder.path(), .runtime = "simulated"});
        QVERIFY2(session, session ? "" : session.error().toString().c_str());
        auto& run = **session;
        QVERIFY(run.world().runUntil([&] { return run.runner().isReady(); }, 1min));
        const auto passesWith = [&](const char* content) {
            return run.perform(
                       {.fault = "config.set", .node = "am", .otherNode = {}, .file = configPath, .text = content},
                       halab::lab::Actor::Student) &&
                run.world().runUntil([&] { return run.snapshot().guide.finished; }, 5s);
        };
        QVERIFY(!passesWith("route: {receiver: a, group_wait: 1s\nreceivers: [{name: a}]\n"));
        QVERIFY(passesWith("route: {receiver: a}\nreceivers: [{name: a}]\n"));
    }

    void detectsGeneralCause_data()
    {
        QTest::addColumn<QString>("actions");
        QTest::addColumn<QString>("solution");
        QTest::addColumn<QString>("obstacle"); // expected prefix of its text
        QTest::addColumn<QString>("check");
        const auto addRow = [](const char* actions, const char* obstacle, const char* check,
                                const char* solution = "{wait: 1s}") {
            QTest::addRow("%s, solved by %s", actions, solution) << actions << solution << obstacle << check;
        };
        const auto* const unloaded = "am could not load the file";
        const auto* const flags = "am still runs with its old flags";
        const auto* const silence = "The silence ";
        addRow("fire", "", "A guess.");
        addRow("break fire", "", "A guess.");
        addRow("break reload fire", unloaded, unloaded);
        addRow("break reload mend reload fire", "", "A guess.");
        addRow("break reload fire mend reload", "", "The cause is gone.");
        addRow("break restart", "am did not start after you changed its file", "");
        addRow("flag fire", "", "A guess.");
        addRow("flag reload fire", flags, flags);
        addRow("flag reload restart fire", "", "A guess.");
        addRow("silence", "", "");
        addRow("silence fire", silence, silence);
        addRow("silence fire", silence, silence, "{silence.create: {at: am, match: {alertname: Backup}, for: 1h}}");
        addRow("silence fire", "", "A guess.", "{silence.create: {at: am, match: {alertname: AppDown}, for: 1h}}");
    }

    void detectsGeneralCause()
    {
        QFETCH(QString, actions);
        QFETCH(QString, solution);
        QFETCH(QString, obstacle);
        QFETCH(QString, check);
        const lt::LabFolder folder(labYaml(solution.toStdString()));
        QFile config(folder.folder.filePath(QStringLiteral("config.yml")));
        QVERIFY(config.open(QIODevice::WriteOnly));
        config.write("route:\n  receiver: webhook\n  group_by: [alertname]\n  group_wait: 1s\n"
                     "receivers:\n- name: webhook\n  webhook_configs:\n  - url: http://webhook:8080/\n");
        config.close();
        const auto session = halab::lab::Session::open({.labFolder = folder.path(), .runtime = "simulated"});
        QVERIFY2(session, session ? "" : session.error().toString().c_str());
        auto& run = **session;
        QVERIFY(run.world().runUntil([&] { return run.runner().isReady(); }, 1min));
        for (const auto& action : actions.split(u' '))
            performAction(run, action);
        const auto guide = run.snapshot().guide;
        const auto matchesPrefix = [](const std::string& text, const QString& prefix) {
            return prefix.isEmpty() ? text.empty() : text.starts_with(prefix.toStdString());
        };
        QCOMPARE(guide.obstacles.size(), std::size_t(obstacle.isEmpty() ? 0 : 1));
        for (const auto& reported : guide.obstacles)
            QVERIFY2(matchesPrefix(reported.text, obstacle), reported.text.c_str());
        const auto& text = guide.steps.front().checks.front().text;
        QVERIFY2(matchesPrefix(text, check), text.c_str());
    }
};

HALAB_TEST(GeneralCausesTest, "general_causes")
#include "general_causes_test.moc"
