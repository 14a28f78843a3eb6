// Tests the results of CLI commands: handling of write errors, report files, exit codes with their messages, and
// cleanup of temporary folders.

#include "app/waiting.h"
#include "common/output/output_file.h"
#include "support/real_time.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <csignal>
#include <sys/stat.h>

using namespace halab;

class OutputsTest : public QObject {
    Q_OBJECT

    struct ProcessResult {
        int exitCode = -1;
        QString out, err;
        /// Returns the exit code and output, for use as a failure message.
        const char* diagnostics()
        {
            diagnosticsBuffer = QStringLiteral("exit %1\n%2\n%3").arg(exitCode).arg(out, err).toUtf8();
            return diagnosticsBuffer.constData();
        }
        QByteArray diagnosticsBuffer = {};
    };

private Q_SLOTS:
    void initTestCase()
    {
        write(QStringLiteral("rules.yml"), "groups: [{name: g, rules: [{record: a, expr: '1'}]}]\n");
        write(QStringLiteral("tests.yml"),
            "rule_files: [rules.yml]\ntests: [{promql_expr_test: [{expr: a, eval_time: 1m, exp_samples: [{labels: a, "
            "value: 1}]}]}]\n");
        write(QStringLiteral("one-runtime/lab.yaml"), R"(halab: 1
id: one-runtime
title: One runtime
runtimes: [loopback]
timings: {classroom: {}}
topology: {nodes: {webhook: {kind: receiver}}}
ready: [{id: r, title: ready, node: {name: webhook, state: running}, eventually: {within: 10s}}]
steps:
  - {id: s, title: Wait, text: Wait., kind: do, solve: [{wait: 1s}], checks: [{id: c, title: it runs, points: 100, node: {name: webhook, state: running}, eventually: {within: 5s}}]}
)");
    }

    /// Lists commands that must fail if they cannot write to standard output. Otherwise lost output would look like
    /// success.
    void failsIfStdoutIsNotWritable_data()
    {
        QTest::addColumn<QString>("command");
        for (const char* command : {"--help", "--version", "run --help", "run silence-sync --solve --runtime=simulated",
                 "grade silence-sync --runtime=simulated", "test rules tests.yml", "test --help",
                 "prometheus --version", "alertmanager --help"})
            QTest::newRow(command) << QString::fromLatin1(command);
    }
    void failsIfStdoutIsNotWritable()
    {
        QFETCH(QString, command);
        auto full = runShell(QStringLiteral("$HALAB %1 > /dev/full").arg(command));
        QVERIFY2(full.exitCode != 0 && full.err.contains(QStringLiteral("standard output: No space left on device")),
            full.diagnostics());
        auto closed = runShell(QStringLiteral("$HALAB %1 >&-").arg(command));
        QVERIFY2(closed.exitCode != 0 && closed.err.contains(QStringLiteral("standard output: Bad file descriptor")),
            closed.diagnostics());
        auto good = runShell(QStringLiteral("$HALAB %1 > /dev/null").arg(command));
        QCOMPARE(good.exitCode, 0);
    }

    /// In a pipe, `halab labs` prints only the labs, for use in scripts. On a terminal, it also prints chapter
    /// headings.
    void listsLabsForPipesAndTerminals()
    {
        auto piped = runShell(QStringLiteral("$HALAB labs | cat"));
        QVERIFY2(piped.out.startsWith(QStringLiteral("why-two ")) && !piped.out.contains(QStringLiteral("\n\n")) &&
                !piped.out.contains(QStringLiteral("Foundations")),
            piped.diagnostics());
        auto terminal = runShell(QStringLiteral("script -qec \"$HALAB labs\" /dev/null < /dev/null"));
        QVERIFY2(terminal.out.remove(u'\r').startsWith(QStringLiteral("Foundations\n   0  Why two? ")),
            terminal.diagnostics());
    }

    void searchesLabsBySymptom()
    {
        auto found = runShell(QStringLiteral("$HALAB labs silences disappear"));
        QVERIFY2(found.exitCode == 0 && found.out.startsWith(QStringLiteral("lost-silences  ")), found.diagnostics());
        auto none = runShell(QStringLiteral("$HALAB labs kafka"));
        QVERIFY2(none.exitCode == 1 && none.out.isEmpty() && none.err.contains(u"no lab matches 'kafka'"),
            none.diagnostics());
    }

    void rejectsUnknownChallenge_data()
    {
        QTest::addColumn<QString>("command");
        for (const char* command : {"check", "drill", "draw --output c9.svg", "grade", "lint", "run"})
            QTest::newRow(command) << QString::fromLatin1(command);
    }
    void rejectsUnknownChallenge()
    {
        QFETCH(QString, command);
        auto result = runShell(QStringLiteral("$HALAB %1 C9").arg(command));
        QVERIFY2(result.exitCode == 2 && result.err.contains(u"there is no challenge C9"), result.diagnostics());
    }

    void exitsCleanlyOnBrokenPipe()
    {
        auto result = runShell(QStringLiteral("{ $HALAB run silence-sync; echo exit $? >&2; } | head -1"));
        QVERIFY2(result.err.contains(QStringLiteral("exit 2")) && !result.err.contains(QStringLiteral("Broken pipe")),
            result.diagnostics());
        QCOMPARE(labTempFolders(), QStringList());
    }

    /// A failed write leaves the old report intact. Writing through a symbolic link replaces the target and keeps the
    /// link.
    void replacesReportAtomically()
    {
        const auto old = QByteArray::fromStdString(app::sealOutput(app::OutputKind::JUnit, "<testsuites/>\n"));
        write(QStringLiteral("report.xml"), old);
        const QString grade = QStringLiteral("$HALAB grade silence-sync --runtime=simulated --junit ");
        auto full = runShell(QStringLiteral("trap '' XFSZ; ulimit -f 0; ") + grade + QStringLiteral("report.xml"));
        QVERIFY2(
            full.exitCode == 2 && full.err.contains(QStringLiteral("report.xml: File too large")), full.diagnostics());
        QCOMPARE(read(QStringLiteral("report.xml")), old);
        QCOMPARE(QDir(m_workDir.path()).entryList({QStringLiteral("report.xml*")}),
            QStringList{QStringLiteral("report.xml")});

        QVERIFY(QFile::link(
            m_workDir.filePath(QStringLiteral("report.xml")), m_workDir.filePath(QStringLiteral("link.xml"))));
        auto good = runShell(grade + QStringLiteral("link.xml"));
        QVERIFY2(
            good.exitCode == 0 && read(QStringLiteral("report.xml")).contains("</testsuites>"), good.diagnostics());
        QVERIFY(QFileInfo(m_workDir.filePath(QStringLiteral("link.xml"))).isSymLink());
    }

    void handlesUnusualReportPaths_data()
    {
        QTest::addColumn<QString>("reportPath");
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("a full device") << "/dev/full"
                                       << "/dev/full: No space left on device";
        QTest::newRow("a folder") << "one-runtime"
                                  << "one-runtime: Is a directory";
        QTest::newRow("no such folder") << "nowhere/report.xml"
                                        << "nowhere/report.xml: No such file or directory";
        QTest::newRow("a file as a folder") << "rules.yml/report.xml"
                                            << "rules.yml/report.xml: Not a directory";
        QTest::newRow("the output") << "/dev/stdout"
                                    << "";
        QTest::newRow("a device that takes all") << "/dev/null"
                                                 << "";
    }
    void handlesUnusualReportPaths()
    {
        QFETCH(QString, reportPath);
        QFETCH(QString, expectedText);
        auto result = runShell(QStringLiteral("$HALAB grade silence-sync --runtime=simulated --junit ") + reportPath);
        QVERIFY2(result.exitCode == (expectedText.isEmpty() ? 0 : 2) && result.err.contains(expectedText),
            result.diagnostics());
        if (reportPath.endsWith(QStringLiteral("stdout")))
            QVERIFY2(
                result.out.startsWith(QStringLiteral("pass")) && result.out.contains(QStringLiteral("</testsuites>")),
                result.diagnostics());
        auto toFile =
            runShell(QStringLiteral("$HALAB grade silence-sync --runtime=simulated --junit /dev/stdout > all.txt"));
        QVERIFY2(toFile.exitCode == 0 && read(QStringLiteral("all.txt")).startsWith("pass"), toFile.diagnostics());
    }

    void reportHonorsUmaskAndExistingMode()
    {
        const auto path = m_workDir.filePath(QStringLiteral("rights.xml")).toStdString();
        const auto mask = ::umask(027);
        QVERIFY(app::writeOutputFile(path, app::OutputKind::JUnit, "<testsuites name=\"halab grade\"/>").has_value());
        ::umask(mask);
        struct stat fileStat { };
        QVERIFY(::stat(path.c_str(), &fileStat) == 0);
        QCOMPARE(fileStat.st_mode & 0777U, 0640U);
        QVERIFY(::chmod(path.c_str(), 0604) == 0 &&
            app::writeOutputFile(path, app::OutputKind::JUnit, "b").has_value() &&
            ::stat(path.c_str(), &fileStat) == 0);
        QCOMPARE(fileStat.st_mode & 0777U, 0604U);
        QCOMPARE(read(QStringLiteral("rights.xml")).toStdString(), app::sealOutput(app::OutputKind::JUnit, "b"));
    }

    /// Every non-zero exit code comes with a message on stderr.
    void reportsErrorsWithExitCodeAndMessage_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<int>("code");
        QTest::addColumn<QString>("expectedText");
        const auto addRow = [](const char* command, int code, const char* message) {
            QTest::newRow(command) << command << code << message;
        };
        addRow("grade one-runtime --runtime=simulated", 2, "the lab runs on loopback only, not on simulated");
        addRow("run one-runtime --runtime=simulated --solve", 2, "halab run: error:");
        addRow("grade", 2, "at least one LAB is needed");
        addRow("grade nowhere", 2, "there is no lab 'nowhere'");
        addRow("run nowhere", 2, "there is no lab 'nowhere'");
        addRow("run silence-sync --speed nan", 2, "--speed must be from 0.1 to 50");
        addRow("grade silence-sync --speed=0", 2, "--speed must be from 0.1 to 50");
        addRow("run silence-sync --speed -1", 2, "--speed must be from 0.1 to 50");
        addRow("run silence-sync --seed=-1", 2, "--seed must be a whole number from 0 to");
        addRow("grade silence-sync --seed=nan", 2, "--seed must be a whole number from 0 to");
        addRow("grade silence-sync --timing=slowly", 2, "slowly");
        addRow("run silence-sync --solve < /dev/null --runtime=simulated --timing=slowly", 2, "slowly");
        addRow("--speed=inf", 2, "--speed must be from 0.1 to 50");
        addRow("nonsense", 2, "unknown subcommand 'nonsense'");
        addRow("test rules", 1, "required argument");
        addRow("prometheus --query.timeout=soon", 2, "not a valid duration string");
        addRow("prometheus --web.max-connections=many", 2, "strconv.ParseFloat");
        addRow("alertmanager --web.get-concurrency=nan", 1, "value out of range");
        addRow("receiver --web.listen-address=127.0.0.1:99999", 1, "99999");
    }
    void reportsErrorsWithExitCodeAndMessage()
    {
        QFETCH(QString, command);
        QFETCH(int, code);
        QFETCH(QString, expectedText);
        auto result = runShell(QStringLiteral("$HALAB ") + command + QStringLiteral(" > /dev/null"));
        QVERIFY2(result.exitCode == code && result.err.contains(expectedText), result.diagnostics());
    }

    /// The nodes' disks are in a temporary folder, which must be removed when the lab ends.
    void removesTempFolderOnSignal_data()
    {
        QTest::addColumn<QString>("program");
        QTest::addColumn<int>("signal");
        QTest::newRow("run, its terminal is closed") << "halab run silence-sync" << SIGHUP;
        QTest::newRow("run, Ctrl+C") << "halab run silence-sync" << SIGINT;
        QTest::newRow("grade, its terminal is closed") << "halab grade one-runtime" << SIGHUP;
        QTest::newRow("the window, ended") << "halab-window silence-sync" << SIGTERM;
        QTest::newRow("the window, its terminal is closed") << "halab-window silence-sync" << SIGHUP;
    }
    void removesTempFolderOnSignal()
    {
        QFETCH(QString, program);
        QFETCH(int, signal);
        auto running = start(program);
        QVERIFY2(test::waitFor([&] { return !labTempFolders().isEmpty(); }), "it has begun no lab");
        ::kill(static_cast<pid_t>(running->processId()), signal);
        QVERIFY2(running->waitForFinished(test::waitTimeoutMs), "it does not end");
        QCOMPARE(running->exitStatus(), QProcess::NormalExit);
        QCOMPARE(labTempFolders(), QStringList());
    }

    /// A killed process cannot remove its temporary folder. The next `halab run` removes that folder, and keeps the
    /// folders of running labs.
    void removesOrphanedTempFolders()
    {
        auto killed = start(QStringLiteral("halab run silence-sync"));
        QVERIFY(test::waitFor([&] { return labTempFolders().size() == 1; }));
        const auto orphan = labTempFolders();
        killed->kill();
        QVERIFY(killed->waitForFinished(test::waitTimeoutMs));
        QCOMPARE(labTempFolders(), orphan);

        auto alive = start(QStringLiteral("halab run silence-sync"));
        QVERIFY(test::waitFor([&] { return labTempFolders().size() == 1 && labTempFolders() != orphan; }));
        const auto used = labTempFolders();
        auto other = start(QStringLiteral("halab run silence-sync"));
        QVERIFY(test::waitFor([&] { return labTempFolders().size() == 2; }));
        QVERIFY2(labTempFolders().contains(used.front()), "the folder of a lab that runs was taken away");
        for (auto* process : {alive.get(), other.get()}) {
            process->terminate();
            QVERIFY(process->waitForFinished(test::waitTimeoutMs));
        }
        QCOMPARE(labTempFolders(), QStringList());
    }

private:
    QProcessEnvironment environment() const
    {
        auto variables = QProcessEnvironment::systemEnvironment();
        variables.insert(QStringLiteral("HALAB"), qEnvironmentVariable("HALAB_BIN_DIR") + QStringLiteral("/halab"));
        variables.insert(QStringLiteral("TMPDIR"), m_tmpDir.path());
        variables.insert(QStringLiteral("HOME"), m_workDir.path());
        return variables;
    }

    /// Runs `command` with /bin/sh and waits for it. $HALAB is the path of the program.
    ProcessResult runShell(const QString& command)
    {
        QProcess program;
        program.setProcessEnvironment(environment());
        program.setWorkingDirectory(m_workDir.path());
        program.start(QStringLiteral("/bin/sh"), {QStringLiteral("-c"), command});
        program.waitForFinished(test::waitTimeoutMs);
        return {program.exitStatus() == QProcess::NormalExit ? program.exitCode() : -1,
            QString::fromUtf8(program.readAllStandardOutput()), QString::fromUtf8(program.readAllStandardError())};
    }

    /// Starts `command`, whose first word is a program in HALAB_BIN_DIR, without waiting.
    std::unique_ptr<QProcess> start(const QString& command)
    {
        auto program = std::make_unique<QProcess>();
        auto arguments = command.split(u' ');
        program->setProcessEnvironment(environment());
        program->setWorkingDirectory(m_workDir.path());
        program->start(qEnvironmentVariable("HALAB_BIN_DIR") + u'/' + arguments.takeFirst(), arguments);
        return program;
    }

    QStringList labTempFolders() const
    {
        return QDir(m_tmpDir.path()).entryList({QStringLiteral("halab-*")}, QDir::Dirs);
    }

    void write(const QString& name, const QByteArray& text) const
    {
        QFile file(m_workDir.filePath(name));
        QVERIFY(QDir().mkpath(QFileInfo(file).path()));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
    }

    QByteArray read(const QString& name) const
    {
        QFile file(m_workDir.filePath(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray("cannot be read");
    }

    QTemporaryDir m_workDir, m_tmpDir;
};

HALAB_REAL_TIME_TEST(OutputsTest, "outputs")
#include "outputs_test.moc"
