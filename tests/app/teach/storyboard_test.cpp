// Tests the key `demo.scenes` of lab.yaml, and the default scenes of a repair, on a small lab.

#include "common/demo/demo_player.h"
#include "support/registry.h"
#include "support/teachers_lab.h"

#include <QTemporaryDir>
#include <QTest>

using namespace halab;
using namespace halab::app;

class StoryboardTest : public QObject {
    Q_OBJECT

    /// Plays a lab whose first step edits a file and stops a node. Returns the captions and lines of that step,
    /// followed by the warnings, or else the error.
    static QString playFirstStep(const QByteArray& demo)
    {
        const QTemporaryDir folder;
        const auto yaml = test::teachersLabYaml().replace("    solve: [{answer: {id: who",
            "    demo: " + demo +
                "\n    solve: [{config.set: {node: alertmanager-1, file: /etc/am.yml, path: global.resolve_timeout, "
                "value: 47s}},"
                " {reload: alertmanager-1}, {stop: webhook}, {wait: 5s}, {answer: {id: who");
        if (!test::writeTeachersLab(
                folder.path(), yaml, "global:\n  resolve_timeout: 5m\n  smtp_auth_password: Xy7-kept-secret\n"))
            return {};
        QStringList out;
        DemoPlayer player({.onScene = [&](const PlayedScene& played) {
            const auto& scene = played.scene;
            if (scene.step != 0 || scene.kind == lab::Scene::Kind::Opening)
                return;
            out << QString::fromStdString(
                (scene.kind == lab::Scene::Kind::Question ? scene.lead + ' ' : "") + scene.caption);
            for (const auto& line : scene.lines)
                out << (lineSignOf(line) + QString::fromStdString(line.text)).simplified();
        }});
        if (const auto status = player.open({.labFolder = folder.path().toStdString(), .runtime = "simulated"});
            !status)
            return QString::fromStdString(status.error().message);
        while (player.advance()) { }
        for (const auto& warning : player.findMissedScenes())
            out << QString::fromStdString(warning);
        return out.join('|');
    }

private Q_SLOTS:
    static void cardsMissNoNotificationAndNoFiringAlert()
    {
        for (const char* name : {"watchdog", "rolling-upgrade", "four-mistakes"}) {
            std::map<std::string, int> seenCounts;
            const auto verifyCards = [&](const PlayedScene& played) {
                if (played.scene.subject != lab::SceneSubject::Picture)
                    return;
                const char* caption = played.scene.caption.c_str();
                for (const auto& [node, card] : played.state.cards) {
                    const auto phone = card.phone.value_or(PhoneState());
                    QVERIFY2(
                        phone.stepCount() >= phone.receivedCount - std::exchange(seenCounts[node], phone.receivedCount),
                        caption);
                }
                if (played.state.alertDetail == AlertDetail::TwoAlerts ||
                    played.scene.kind == lab::Scene::Kind::Question)
                    return;
                for (const auto& [node, tokens] : played.state.tokens)
                    QVERIFY2(std::ranges::none_of(tokens, &CardToken::isFiring) || !tokens.front().isResolved, caption);
            };
            DemoPlayer player({.onScene = verifyCards});
            QVERIFY(player.open({.labFolder = qEnvironmentVariable("HALAB_SOURCE_DIR").toStdString() + "/labs/" + name,
                .runtime = "simulated",
                .timing = "classroom"}));
            while (player.advance()) { }
            QVERIFY(player.failure().empty() && !seenCounts.empty());
        }
    }

    static void playsScenes_data()
    {
        QTest::addColumn<QByteArray>("demo");
        QTest::addColumn<QString>("expected");
        const auto addRow = [](const char* name, const QByteArray& scenes, const char* expected) {
            QTest::newRow(name) << QByteArray(scenes.isEmpty() ? "{}" : "{scenes: [" + scenes + "]}") << expected;
        };
        addRow("defaults", "",
            "We will change the configuration, then stop webhook.|These lines of am.yml change.|am.yml · "
            "alertmanager-1|"
            "global:|- resolve_timeout: 5m|+ resolve_timeout: 47s|Read the route. Who is paged?|Who is paged?");
        addRow("each moment",
            "{id: a, say: A}, {id: b, before: stop, say: B}, {id: c, on: {kind: node.stopped}, after: 1s, say: "
            "'{{from}}'},"
            "{id: d, say: D}, {id: e, ask: who, lead: E}, {id: f, answer: who, say: F}, {id: g, at: end, say: G}",
            "A|B|webhook|D|E Who is paged?|F|G");
        addRow("a delay ends with the step",
            "{id: a, on: {kind: node.stopped}, after: 1h, say: A}, {id: b, at: end, say: B}", "A|B");
        addRow("an event does not come", "{id: a, on: {kind: node.killed}, say: A}, {id: b, check: c1, say: B}",
            "B|scene/who/a: its moment did not come");
        addRow("no change yet", "{id: a, file: {}, say: A}", "A|scene/who/a:");
        addRow("a secret", "{id: a, file: {lines: [smtp]}, say: A}",
            "A|am.yml · alertmanager-1|global:|smtp_auth_password:");
        addRow("two moments", "{id: a, before: stop, at: end, say: A}", "a scene can have “before” or “at”, not both");
        addRow("same ID", "{id: a, say: A}, {id: a, say: B}", "two scenes are called “a”");
        addRow("unknown action", "{id: a, before: kill, say: A}", "the solution of this step has no action “kill”");
        addRow("another step's question", "{id: a, ask: when}", "this step has no question “when”");
        addRow("unknown node", "{id: a, point: [pager], say: A}", "there is no node “pager”");
        addRow("unknown file", "{id: a, file: {name: x.yml}, say: A}", "no node has a file “x.yml”");
    }

    static void playsScenes()
    {
        QFETCH(const QByteArray, demo);
        QFETCH(const QString, expected);
        const auto played = playFirstStep(demo);
        QVERIFY2(played.startsWith(expected) && !played.contains("kept-secret"), qPrintable(played));
    }
};

HALAB_TEST(StoryboardTest, "storyboard")
#include "storyboard_test.moc"
