// Tests `halab pair` end to end, and how a patch is applied.

#include "common/output/file_patch.h"
#include "oracle/processes.h"
#include "pairing/pair_inputs.h"
#include "support/registry.h"

#include <QTemporaryDir>

#include <sys/stat.h>

using namespace halab;
using namespace halab::test;

class PairCommandTest : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;

    /// An "@" in `arguments` stands for the folder.
    Ran runHalab(QString arguments) const
    {
        constexpr int simulationHangLimit = 5 * hangLimit; // sanitizers make the drill about ten times slower
        return run(ourProgram(), arguments.replace('@', m_folder->path()).split(' '), simulationHangLimit);
    }
    std::string readText(const char* name) const
    {
        return makeMachineHost()->host().disk().read(m_folder->filePath(name).toStdString()).value_or("missing");
    }
    auto readIdentity(const char* name) const
    {
        struct stat status { };
        ::stat(qPrintable(m_folder->filePath(name)), &status);
        return std::tuple(status.st_ino, status.st_mode, status.st_uid, status.st_gid);
    }

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        writeTexts(readPairInput("compose"), m_folder->path());
    }

    void rejectsWrongUse_data()
    {
        QTest::addColumn<QString>("message");
        QTest::newRow("pair") << "name one FOLDER";
        QTest::newRow("pair @/none") << "is not a folder";
        QTest::newRow("pair @ --machine=10.0.0.1") << "two different IP addresses";
        QTest::newRow("pair @ --machine=10.0.0.1 --machine=10.0.0.1") << "two different IP addresses";
        QTest::newRow("pair @ --machine=127.0.0.1 --machine=10.0.0.1") << "two different IP addresses";
        QTest::newRow("pair @ --only=grafana") << "alertmanager";
        QTest::newRow("pair @ --heartbeat=beat") << "starts with http";
    }
    void rejectsWrongUse()
    {
        QFETCH(QString, message);
        const Ran ran = runHalab(QTest::currentDataTag());
        QVERIFY2(ran.code == 2 && ran.out.isEmpty() && ran.err.contains(message.toUtf8()), ran.err.constData());
    }

    void appliesInPlaceAfterBackup()
    {
        QVERIFY(runHalab("check @").out.contains("halab pair " + m_folder->path().toUtf8()));
        QVERIFY(QFile::setPermissions(m_folder->filePath("conf/prometheus.yml"), QFile::ReadOwner | QFile::WriteOwner));
        const auto identity = readIdentity("conf/prometheus.yml");
        const std::string before = readText("conf/prometheus.yml");
        const Ran ran = runHalab("pair @ --apply --machine=10.0.0.11 --machine=10.0.0.12");
        QVERIFY2(ran.code == 0 && ran.out.isEmpty(), ran.err.constData());
        QVERIFY2(ran.err.simplified().contains(
                     "A Prometheus no page one page An Alertmanager no page one page A machine no page one page"),
            ran.err.constData());
        QVERIFY2(ran.err.contains("sh pair.sh sync"), ran.err.constData());
        QVERIFY(readText("conf/prometheus.yml") != before);
        QCOMPARE(readIdentity("conf/prometheus.yml"), identity);
        QCOMPARE(readText(".halab-backup/1/conf/prometheus.yml"), before);
        const Ran check = runHalab("check @");
        QVERIFY2(check.code == 0 && !check.out.contains("halab pair"), check.out.constData());
    }

    void terminalShowsEveryWarning()
    {
        writeTexts(
            readPairInput("compose", {{"absent(sight)", "'increase(backups_total[26h]) == 0'"}, {":v3.5.3", ""}}),
            m_folder->path());
        const QString command = "stty cols 80; exec '" + ourProgram() + "' pair '" + m_folder->path() +
            "' --apply --machine=10.0.0.11 --machine=10.0.0.12";
        const Ran ran = run("script", {"-qec", command, "/dev/null"}, 5 * hangLimit);
        const auto lines = QString::fromUtf8(ran.out.mid(ran.out.indexOf("Still single"))).split("\r\n");
        QVERIFY2(ran.code == 0 && lines.size() - lines.indexOf("Warnings") <= 24, ran.out.constData());
        QVERIFY2(ran.out.contains("No heartbeat"), ran.out.constData());
        QVERIFY(std::ranges::all_of(lines, [](const QString& line) { return line.size() <= 80; }));
        QVERIFY2(lines.indexOf("Warnings") > 0 && ran.out.indexOf("falsely: Fog") < ran.out.indexOf("If this fails") &&
                ran.out.contains("falsely: Fog"),
            ran.out.constData());
        for (const char* part : {"alertname=\"Fog\"", "sh pair.sh sync", "No heartbeat"})
            QVERIFY2(readText("PAIR.md").contains(part), part);
    }

    void namesExporterThatFailsWithItsMachine()
    {
        writeTexts(readPairInput("compose", {{"absent(tide)", "cranes_idle > 2"}}), m_folder->path());
        const Ran ran = runHalab("pair @ --machine=10.0.0.11 --machine=10.0.0.12");
        QVERIFY2(ran.code == 0 && ran.err.contains("some pages missing") && ran.err.contains("Flood need an exporter"),
            ran.err.constData());
    }

    void printsNoPatchIfNobodyIsNotified()
    {
        writeTexts(readPairInput("compose", {{"pager.example.org:8080/", "alertmanager:9093/api/v2/alerts"}}),
            m_folder->path());
        const Ran ran = runHalab("pair @");
        QVERIFY2(ran.code == 1 && ran.out.isEmpty() && ran.err.contains("even today"), ran.err.constData());
    }

    void changesAllFilesOrNone_data()
    {
        QTest::addColumn<QString>("obstacle");
        QTest::addColumn<QString>("message");
        QTest::newRow("changed") << "echo >>conf/rules.yml"
                                 << "conf/rules.yml has changed";
        QTest::newRow("read-only") << "chmod 444 conf/rules.yml"
                                   << "conf/rules.yml is read-only";
        QTest::newRow("appeared") << "mkdir new && touch new/file"
                                  << "new/file has changed";
        QTest::newRow("no folder") << "touch new"
                                   << "No file is changed";
    }
    void changesAllFilesOrNone()
    {
        QFETCH(QString, obstacle);
        QFETCH(QString, message);
        const std::string folder = m_folder->path().toStdString(), before = readText("compose.yaml");
        const auto patch = app::makeFilePatch({.folder = folder, .base = folder, .texts = readPairInput("compose")},
            {{"compose.yaml", "a\n"}, {"conf/rules.yml", "b\n"},
                {"new/file",
                    "c\n"}}).value();
        QCOMPARE(run("sh", {"-c", "cd \"$0\" && " + obstacle, m_folder->path()}).code, 0);
        const auto applied = patch.apply();
        QVERIFY(!applied && QString::fromStdString(applied.error().message).contains(message));
        QCOMPARE(readText("compose.yaml"), before);
    }
};

HALAB_TEST(PairCommandTest, "command")
#include "command_test.moc"
