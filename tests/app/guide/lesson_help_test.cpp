// Tests the guide's aids in the window: trials, Undo, forbidden actions, due hints and a track's ending.

#include "app/guide/script_player.h"
#include "gui/learn/course/course_progress.h"
#include "gui/shell/home_page.h"
#include "gui/workspace/recordings/recording_page.h"
#include "support/registry.h"

class LessonHelpTest : public QObject {
    Q_OBJECT

    static QString playAll(halab::test::ScriptPlayer& player, const QStringList& lines)
    {
        QString out;
        for (const auto& line : lines)
            out += player.play(line);
        return out;
    }

    template <class T> static T* findShown(const QString& name = {})
    {
        for (auto* widget : QApplication::allWidgets())
            if (qobject_cast<T*>(widget) && widget->isVisible() && (name.isEmpty() || widget->objectName() == name))
                return qobject_cast<T*>(widget);
        return nullptr;
    }

private Q_SLOTS:
    void initTestCase() { halab::test::LabWindow::useOwnSettings(); }

    void challengeForbidsUndoesAndCelebrates()
    {
        halab::test::ScriptPlayer player;
        QVERIFY(playAll(player, {"open page-twice", "stop app"}).contains("Stop is not in the menu"));
        QVERIFY(playAll(player, {"kill prometheus-1", "wait 1"}).contains("Actions: 1."));
        (void)player.play("click undoMove");
        QVERIFY(halab::test::waitFor(
            [] { return findShown<QLabel>("moves") && findShown<QLabel>("moves")->text().startsWith("Actions: 0."); }));
        const auto won = playAll(
            player, {"cut alertmanager-1 alertmanager-2", "click play", "until finished", "pictures challenge-won"});
        QVERIFY2(won.contains("Challenge won") && won.contains("1 of 2 known ways"), qPrintable(won));
    }

    void listsTrialsAndReplaysOne()
    {
        halab::test::ScriptPlayer player;
        const auto shown = playAll(player, {"open fewest-lines", "click play", "wait 10", "pictures trials"});
        QVERIFY2(shown.contains("prometheus-2 is killed") && shown.contains("Failed drills"), qPrintable(shown));
        findShown<QAbstractButton>("watchTrial:1")->click();
        QVERIFY(halab::test::waitFor([] { return findShown<halab::app::RecordingPage>() != nullptr; }));
    }

    void replaysScriptedTrial()
    {
        halab::test::ScriptPlayer player;
        const auto shown = playAll(player,
            {"open safe-drain",
                "do {config.set: {node: kubernetes, file: /manifests/budget.yaml, path: spec.selector.matchLabels.app, "
                "value: prometheus}}",
                "do {config.set: {node: kubernetes, file: /manifests/prometheus.yaml, path: "
                "spec.template.spec.containers.0.readinessProbe.initialDelaySeconds, value: 14}}",
                "do {reload: kubernetes}", "wait 35", "click play", "wait 45", "pictures scripted-trials"});
        QVERIFY2(shown.contains("Failed drills: 1 of 2"), qPrintable(shown));
        findShown<QAbstractButton>("watchTrial:0")->click();
        QVERIFY(halab::test::waitFor([] { return findShown<halab::app::RecordingPage>() != nullptr; }));
        (void)player.play("pictures scripted-trial-replay");
    }

    void saysWhyButtonOfStepEndedEarly()
    {
        halab::test::ScriptPlayer player;
        const auto shown = playAll(player,
            {"open build-a-pair", "number 2", "click nextStep", "stop app", "wait 1", "click play", "wait 1",
                "picture play-ended-early"});
        QVERIFY2(shown.contains("“Play an outage” ended early"), qPrintable(shown));
    }

    void highlightsHintOnceItIsDue()
    {
        halab::test::ScriptPlayer player;
        (void)player.play("open page-twice");
        QVERIFY(findShown<QAbstractButton>("hint")->property("kind") != "primary");
        (void)player.play("wait 62");
        QCOMPARE(findShown<QAbstractButton>("hint")->property("kind"), "primary");
    }

    void trackEndsWithItsLastOpenLab()
    {
        QSettings().clear();
        QSettings().setValue("course/way", "way-hour");
        halab::test::LabWindow lab;
        const auto* home = lab.window().findChild<halab::app::HomePage*>();
        const auto ids = home->trackLabIds();
        QCOMPARE(ids.last(), "split-brain");
        QVERIFY(home->trackEndingAfter(ids.last()).isEmpty());
        for (const auto& id : ids.first(ids.size() - 1))
            halab::app::LabProgress{.score = 100, .finished = true, .step = {}}.save(id);
        QVERIFY(home->trackEndingAfter(ids.last()).contains("halab check"));
    }
};

HALAB_TEST(LessonHelpTest, "lesson_help")
#include "lesson_help_test.moc"
