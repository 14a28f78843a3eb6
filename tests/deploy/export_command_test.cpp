// Tests the `halab export` command end to end: what it writes, what it rejects, and what it never overwrites.

#include "deploy/export_support.h"
#include "oracle/processes.h"
#include "support/registry.h"

using namespace halab::test;

class ExportCommandTest : public QObject {
    Q_OBJECT

    static Ran play(const QStringList& arguments) { return run(ourProgram(), QStringList{"export"} + arguments); }
    QString in(const QString& name) const { return m_folder.filePath(name); }

private Q_SLOTS:
    void wrongUse_data()
    {
        QTest::addColumn<QString>("arguments");
        QTest::addColumn<int>("code");
        QTest::addColumn<QString>("says");
        const auto row = [](const char* arguments, int code, const char* says) {
            QTest::newRow(arguments) << QString(arguments) << code << QString(says);
        };
        row("", 2, "one lab or folder is needed");
        row("silence-sync", 2, "--to=FOLDER is needed");
        row("no-such-lab --to=x", 1, "there is no lab 'no-such-lab'");
        row("silence-sync --to=x --target=nomad", 2, "must be one of docker,compose");
        row("silence-sync --to=x --target=debian --machine=pager", 2, "--machine takes an IPv4 address");
        row("silence-sync --to=x --target=debian --machine=192.0.2.1", 1, "2 machines are needed");
        row("silence-sync --to=x --machine=192.0.2.1", 1, "does not need machine addresses");
        row("silence-sync --to=x --heartbeat=pager", 2, "--heartbeat takes a URL");
    }
    void wrongUse()
    {
        QFETCH(QString, arguments);
        QFETCH(int, code);
        QFETCH(QString, says);
        const auto ran = play(arguments.split(' ', Qt::SkipEmptyParts));
        QVERIFY2(ran.code == code && ran.err.contains(says.toUtf8()), ran.err.constData());
        QVERIFY(!QFile::exists("x"));
    }

    void theTargets()
    {
        const auto ran = play({"--list"});
        QCOMPARE(ran.code, 0);
        for (const auto& target : halab::deploy::targets())
            QVERIFY(ran.out.contains(QByteArray(target.name.data()) + "  "));
    }

    void foldersOfOthersStay()
    {
        writeTexts({{"taken/mine", "x"}}, m_folder.path());
        const auto taken = play({"silence-sync", "--to=" + in("taken"), "--replace"});
        QVERIFY2(taken.code == 1 && taken.err.contains("already contains other files"), taken.err.constData());
        QCOMPARE(QDir(in("taken")).entryList(QDir::AllEntries | QDir::NoDotAndDotDot), QStringList{"mine"});
        const auto file = play({"silence-sync", "--to=" + in("taken/mine")});
        QVERIFY2(file.code == 1 && file.err.contains("is not a folder"), file.err.constData());
    }

    void anOlderExport()
    {
        const QStringList command{"lose-one-prometheus", "--target=docker", "--no-trial", "--to=" + in("pair")};
        const auto first = play(command);
        QVERIFY2(first.code == 0 && first.out.contains("15 added") && first.out.contains("were not tried"),
            first.err.constData());
        QVERIFY(QFileInfo(in("pair/start.sh")).isExecutable() && !QFileInfo(in("pair/README.md")).isExecutable());
        const auto second = play(command);
        QVERIFY2(second.code == 1 && second.err.contains("add --replace to overwrite it"), second.err.constData());
        writeTexts({{"pair/conf/secrets/a", "mine"}}, m_folder.path());
        const auto third = play(command + QStringList{"--replace"});
        QVERIFY2(third.code == 0 && third.out.contains("conf/secrets/a"), third.err.constData());
        QVERIFY(QFile::exists(in("pair/conf/secrets/a")));
    }

    /// Converts Kubernetes manifests to a Compose file.
    void aFolderWithADeployment()
    {
        QCOMPARE(play({"lose-one-prometheus", "--target=kubernetes", "--no-trial", "--to=" + in("own")}).code, 0);
        const auto ran = play({in("own"), "--to=" + in("from-own")});
        QVERIFY2(ran.code == 0 && ran.out.contains("compose.yaml"), ran.err.constData());
        QVERIFY2(ran.out.count("Holds") == 8, ran.out.constData());
        const auto nothing = play({in("from-own/webhook"), "--to=" + in("from-nothing")});
        QVERIFY2(
            nothing.code == 1 && nothing.err.contains("no file here describes a Prometheus"), nothing.err.constData());
    }

private:
    QTemporaryDir m_folder;
};

HALAB_TEST(ExportCommandTest, "export_command")
#include "export_command_test.moc"
