// Tests the unsaved work at the prompt: the draft of a cluster, saving in place, and writes that fail.

#include "convert/cluster.h"
#include "host/world.h"
#include "support/registry.h"
#include "terminal/typed_lesson.h"

#include <QDir>
#include <QFile>
#include <QSettings>

#include <map>
#include <string>

class ClusterDraftsTest : public QObject {
    Q_OBJECT

    using TypedLesson = halab::test::TypedLesson;

    static QString dataPath(const QString& name) { return qEnvironmentVariable("XDG_DATA_HOME") + '/' + name; }
    static std::string ownFolder() { return dataPath("own").toStdString(); }
    static TypedLesson::Options ownCluster()
    {
        return {.labFolder = ownFolder(), .timing = {}, .ownFolder = ownFolder()};
    }
    static qsizetype draftCount() { return QDir(dataPath("halab/drafts")).entryList({"*.draft"}).size(); }
    static std::string readFile(const std::string& path)
    {
        return halab::makeMachineHost()->host().disk().read(path).value_or("");
    }
    static void writeFile(const std::string& path, const std::string& text)
    {
        QVERIFY(halab::makeMachineHost()->host().disk().replace(path, text));
    }
    static std::string configName(const TypedLesson& lesson)
    {
        return lesson.session().settings("alertmanager-1").files.front().path;
    }

private Q_SLOTS:
    static void init()
    {
        QFile::remove(dataPath("halab/drafts"));
        for (const char* folder : {"halab/drafts", "own", "copy"})
            QDir(dataPath(folder)).removeRecursively();
        QVERIFY(halab::convert::writeCluster(halab::makeMachineHost()->host().disk(), ownFolder(),
            halab::convert::buildCluster({.prometheus = 1, .alertmanagers = 2, .targets = 1})));
    }

    static void restoresEachKindOfEdit_data()
    {
        QTest::addColumn<QString>("commands");
        for (const char* commands :
            {"add receiver", "remove alertmanager-2", "add machine", "set alertmanager-1 CONFIG route.group_wait 4711s",
                "set alertmanager-1 CONFIG route.receiver nobody", "flag alertmanager-1 cluster.peer-timeout=7s",
                "set alertmanager-1 CONFIG route.group_wait 4711s;reload alertmanager-1;add alertmanager"})
            QTest::newRow(commands) << commands;
    }
    static void restoresEachKindOfEdit()
    {
        QFETCH(const QString, commands);
        std::map<std::string, std::string> edited;
        {
            TypedLesson first(ownCluster());
            for (auto command : commands.split(';'))
                first.type(command.replace("CONFIG", configName(first).c_str()).toStdString());
            edited = first.session().asLabFiles();
            QVERIFY2(first.lesson().hasDraft() && draftCount() == 1, first.transcriptEnd().constData());
            QVERIFY(TypedLesson(ownCluster()).type("draft restore").contains("has no draft")); // it is in use
        }
        TypedLesson second(ownCluster());
        QVERIFY(second.textSince().contains("draft restore"));
        second.lesson().enter("draft restore");
        QVERIFY2(
            second.runUntil([&] { return second.session().runner().isReady(); }), second.transcriptEnd().constData());
        QCOMPARE(second.session().asLabFiles(), edited);
        QVERIFY2(second.type("save").startsWith("Saved to") && draftCount() == 0, second.transcriptEnd().constData());
        for (const auto& [path, text] : edited)
            QCOMPARE(readFile(ownFolder() + '/' + path), text);
    }

    static void removesDraftOnlyOnRequest()
    {
        TypedLesson(ownCluster()).type("add receiver");
        TypedLesson lesson(ownCluster());
        lesson.type("add target");
        QCOMPARE(draftCount(), 2);
        lesson.type("undo");
        QCOMPARE(draftCount(), 1);
        lesson.type("add target");
        lesson.type("startover");
        lesson.lesson().enter("yes");
        QCOMPARE(draftCount(), 1);
        QVERIFY(lesson.type("draft nonsense").contains("draft [restore|discard]"));
        QVERIFY(lesson.type("draft discard").contains("deleted") && draftCount() == 0);
    }

    static void savesRevisionsToTheSameFolder()
    {
        TypedLesson lesson({.labFolder = ownFolder(), .timing = {}});
        QVERIFY(lesson.type("save").contains("Name a folder"));
        QVERIFY(lesson.type("save " + ownFolder()).contains("already contains a lab"));
        const auto copy = dataPath("copy").toStdString();
        QVERIFY(lesson.type("save " + copy).startsWith("Saved to"));
        lesson.type("add alertmanager");
        QVERIFY(lesson.type("save " + copy + '/').startsWith("Saved to"));
        QVERIFY(readFile(copy + "/lab.yaml").contains("alertmanager-3"));
    }

    static void keepsFilesThatWereChangedElsewhere()
    {
        TypedLesson(ownCluster()).type("add receiver");
        const auto path = ownFolder() + "/lab.yaml", theirs = readFile(path) + "# a colleague's\n";
        writeFile(path, theirs);
        TypedLesson lesson(ownCluster());
        lesson.lesson().enter("draft restore");
        QVERIFY(lesson.type("save").contains("Changed outside this run: lab.yaml"));
        QCOMPARE(readFile(path), theirs);
        QVERIFY(lesson.type("save --replace").startsWith("Saved to") && readFile(path) != theirs);
        const QDir backups(dataPath("own/.halab-backup"));
        const auto backup = backups.entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot).value(0).filePath();
        QCOMPARE(readFile(backup.toStdString() + "/lab.yaml"), theirs);
    }

    static void neverSavesOverAnExercise()
    {
        const auto folder = TypedLesson::courseLab("silence-sync");
        QVERIFY(TypedLesson({.labFolder = folder, .ownFolder = ownFolder()}).type("save").contains("Name a folder"));
    }

    static void reportsFailedWritesOnce()
    {
        writeFile(dataPath("halab/drafts").toStdString(), "a file, which also stops root");
        TypedLesson cluster(ownCluster());
        QVERIFY(cluster.type("add receiver").contains("could not write a draft"));
        QVERIFY(!cluster.type("add target").contains("could not write") && !cluster.lesson().hasDraft());
        QVERIFY(cluster.type("quit").contains("you lose the changes") && !cluster.lesson().isOver());
        cluster.lesson().enter("yes");
        QVERIFY(cluster.lesson().isOver());
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, dataPath("halab/drafts"));
        TypedLesson exercise({.labFolder = TypedLesson::courseLab("silence-sync"), .progressId = "unwritable"});
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, dataPath("settings"));
        QCOMPARE(exercise.textSince().count("could not save your progress"), 1);
        QVERIFY(!exercise.lesson().storesProgress());
    }
};

HALAB_TEST(ClusterDraftsTest, "cluster_drafts")
#include "cluster_drafts_test.moc"
