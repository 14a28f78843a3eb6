// Tests the results of CLI commands: handling of write errors, report files, exit codes with their messages, and
// cleanup of temporary folders.

#include "app/waiting.h"
#include "common/report_file.h"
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

    struct Ran {
        int code = -1;
        QString out, err;
        /// Returns the exit code and output, for use as a failure message.
        const char* story()
        {
            text = QStringLiteral("exit %1\n%2\n%3").arg(code).arg(out, err).toUtf8();
            return text.constData();
        }
        QByteArray text = {};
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

    /// Lost output must not look like success.
    void aFullDisk_data()
    {
        QTest::addColumn<QString>("command");
        for (const char* command : {"--help", "--version", "run --help", "run silence-sync --solve --runtime=simulated",
                 "grade silence-sync --runtime=simulated", "test rules tests.yml", "test --help",
                 "prometheus --version", "alertmanager --help"})
            QTest::newRow(command) << QString::fromLatin1(command);
    }
    void aFullDisk()
    {
        QFETCH(QString, command);
        auto full = shell(QStringLiteral("$HALAB %1 > /dev/full").arg(command));
        QVERIFY2(full.code != 0 && full.err.contains(QStringLiteral("standard output: No space left on device")),
            full.story());
        auto closed = shell(QStringLiteral("$HALAB %1 >&-").arg(command));
        QVERIFY2(closed.code != 0 && closed.err.contains(QStringLiteral("standard output: Bad file descriptor")),
            closed.story());
        auto good = shell(QStringLiteral("$HALAB %1 > /dev/null").arg(command));
        QCOMPARE(good.code, 0);
    }

    /// Prints one lab per line in course order, for scripts. A terminal also gets chapter headings.
    void theListOfLabs()
    {
        auto piped = shell(QStringLiteral("$HALAB labs | cat"));
        QVERIFY2(piped.out.startsWith(QStringLiteral("silence-sync ")) && !piped.out.contains(QStringLiteral("\n\n")) &&
                !piped.out.contains(QStringLiteral("Foundations")),
            piped.story());
        auto terminal = shell(QStringLiteral("script -qec \"$HALAB labs\" /dev/null < /dev/null"));
        QVERIFY2(
            terminal.out.remove(u'\r').startsWith(QStringLiteral("Foundations\n  silence-sync ")), terminal.story());
    }

    void aReaderThatLeaves()
    {
        auto ran = shell(QStringLiteral("{ $HALAB run silence-sync; echo exit $? >&2; } | head -1"));
        QVERIFY2(
            ran.err.contains(QStringLiteral("exit 2")) && ran.err.contains(QStringLiteral("Broken pipe")), ran.story());
        QCOMPARE(leftovers(), QStringList());
    }

    /// The old report is kept until the new one is complete.
    void aReport()
    {
        const QByteArray old = "<old/>\n";
        write(QStringLiteral("report.xml"), old);
        const QString grade = QStringLiteral("$HALAB grade silence-sync --runtime=simulated --junit ");
        auto full = shell(QStringLiteral("trap '' XFSZ; ulimit -f 0; ") + grade + QStringLiteral("report.xml"));
        QVERIFY2(full.code == 2 && full.err.contains(QStringLiteral("report.xml: File too large")), full.story());
        QCOMPARE(read(QStringLiteral("report.xml")), old);
        QCOMPARE(QDir(m_folder.path()).entryList({QStringLiteral("report.xml*")}),
            QStringList{QStringLiteral("report.xml")});

        QVERIFY(QFile::link(
            m_folder.filePath(QStringLiteral("report.xml")), m_folder.filePath(QStringLiteral("link.xml"))));
        auto good = shell(grade + QStringLiteral("link.xml"));
        QVERIFY2(good.code == 0 && read(QStringLiteral("report.xml")).contains("</testsuites>"), good.story());
        QVERIFY(QFileInfo(m_folder.filePath(QStringLiteral("link.xml"))).isSymLink());
    }

    void placesForAReport_data()
    {
        QTest::addColumn<QString>("place");
        QTest::addColumn<QString>("says");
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
    void placesForAReport()
    {
        QFETCH(QString, place);
        QFETCH(QString, says);
        auto ran = shell(QStringLiteral("$HALAB grade silence-sync --runtime=simulated --junit ") + place);
        QVERIFY2(ran.code == (says.isEmpty() ? 0 : 2) && ran.err.contains(says), ran.story());
        if (place.endsWith(QStringLiteral("stdout")))
            QVERIFY2(ran.out.startsWith(QStringLiteral("pass")) && ran.out.contains(QStringLiteral("</testsuites>")),
                ran.story());
        auto toFile =
            shell(QStringLiteral("$HALAB grade silence-sync --runtime=simulated --junit /dev/stdout > all.txt"));
        QVERIFY2(toFile.code == 0 && read(QStringLiteral("all.txt")).startsWith("pass"), toFile.story());
    }

    void rightsOfAReport()
    {
        const auto path = m_folder.filePath(QStringLiteral("rights.xml")).toStdString();
        const auto mask = ::umask(027);
        QVERIFY(app::writeReportFile(path, "a").has_value());
        ::umask(mask);
        struct stat about { };
        QVERIFY(::stat(path.c_str(), &about) == 0);
        QCOMPARE(about.st_mode & 0777U, 0640U);
        QVERIFY(::chmod(path.c_str(), 0604) == 0 && app::writeReportFile(path, "b").has_value() &&
            ::stat(path.c_str(), &about) == 0);
        QCOMPARE(about.st_mode & 0777U, 0604U);
        QCOMPARE(read(QStringLiteral("rights.xml")), QByteArray("b"));
    }

    /// Every non-zero exit code comes with a message on stderr.
    void exitCodes_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<int>("code");
        QTest::addColumn<QString>("says");
        const auto row = [](const char* command, int code, const char* says) {
            QTest::newRow(command) << command << code << says;
        };
        row("grade one-runtime --runtime=simulated", 2, "the lab runs on loopback only, not on simulated");
        row("run one-runtime --runtime=simulated --solve", 2, "halab run: error:");
        row("grade", 2, "at least one LAB is needed");
        row("grade nowhere", 2, "there is no lab 'nowhere'");
        row("run nowhere", 2, "there is no lab 'nowhere'");
        row("run silence-sync --speed nan", 2, "--speed must be from 0.1 to 50");
        row("grade silence-sync --speed=0", 2, "--speed must be from 0.1 to 50");
        row("run silence-sync --speed -1", 2, "--speed must be from 0.1 to 50");
        row("run silence-sync --seed=-1", 2, "--seed must be a whole number from 0 to");
        row("grade silence-sync --seed=nan", 2, "--seed must be a whole number from 0 to");
        row("grade silence-sync --timing=slowly", 2, "slowly");
        row("run silence-sync --solve < /dev/null --runtime=simulated --timing=slowly", 2, "slowly");
        row("--speed=inf", 2, "--speed must be from 0.1 to 50");
        row("nonsense", 2, "unknown subcommand 'nonsense'");
        row("test rules", 1, "required argument");
        row("prometheus --query.timeout=soon", 2, "not a valid duration string");
        row("prometheus --web.max-connections=many", 2, "strconv.ParseFloat");
        row("alertmanager --web.get-concurrency=nan", 1, "value out of range");
        row("receiver --web.listen-address=127.0.0.1:99999", 1, "99999");
    }
    void exitCodes()
    {
        QFETCH(QString, command);
        QFETCH(int, code);
        QFETCH(QString, says);
        auto ran = shell(QStringLiteral("$HALAB ") + command + QStringLiteral(" > /dev/null"));
        QVERIFY2(ran.code == code && ran.err.contains(says), ran.story());
    }

    /// The nodes' disks are in a temporary folder, which must be removed when the lab ends.
    void endings_data()
    {
        QTest::addColumn<QString>("program");
        QTest::addColumn<int>("signal");
        QTest::newRow("run, its terminal is closed") << "halab run silence-sync" << SIGHUP;
        QTest::newRow("run, Ctrl+C") << "halab run silence-sync" << SIGINT;
        QTest::newRow("grade, its terminal is closed") << "halab grade one-runtime" << SIGHUP;
        QTest::newRow("the window, ended") << "halab-window silence-sync" << SIGTERM;
        QTest::newRow("the window, its terminal is closed") << "halab-window silence-sync" << SIGHUP;
    }
    void endings()
    {
        QFETCH(QString, program);
        QFETCH(int, signal);
        auto running = start(program);
        QVERIFY2(test::waitFor([&] { return !leftovers().isEmpty(); }), "it has begun no lab");
        ::kill(static_cast<pid_t>(running->processId()), signal);
        QVERIFY2(running->waitForFinished(test::patience), "it does not end");
        QCOMPARE(running->exitStatus(), QProcess::NormalExit);
        QCOMPARE(leftovers(), QStringList());
    }

    /// A killed process cannot clean up. The next run removes its folder, but not folders that are in use.
    void orphans()
    {
        auto killed = start(QStringLiteral("halab run silence-sync"));
        QVERIFY(test::waitFor([&] { return leftovers().size() == 1; }));
        const auto orphan = leftovers();
        killed->kill();
        QVERIFY(killed->waitForFinished(test::patience));
        QCOMPARE(leftovers(), orphan);

        auto alive = start(QStringLiteral("halab run silence-sync"));
        QVERIFY(test::waitFor([&] { return leftovers().size() == 1 && leftovers() != orphan; }));
        const auto used = leftovers();
        auto other = start(QStringLiteral("halab run silence-sync"));
        QVERIFY(test::waitFor([&] { return leftovers().size() == 2; }));
        QVERIFY2(leftovers().contains(used.front()), "the folder of a lab that runs was taken away");
        for (auto* one : {alive.get(), other.get()}) {
            one->terminate();
            QVERIFY(one->waitForFinished(test::patience));
        }
        QCOMPARE(leftovers(), QStringList());
    }

private:
    QProcessEnvironment environment() const
    {
        auto all = QProcessEnvironment::systemEnvironment();
        all.insert(QStringLiteral("HALAB"), qEnvironmentVariable("HALAB_BIN_DIR") + QStringLiteral("/halab"));
        all.insert(QStringLiteral("TMPDIR"), m_temporary.path());
        all.insert(QStringLiteral("HOME"), m_folder.path());
        return all;
    }

    /// Runs `command` with /bin/sh and waits for it. $HALAB is the path of the program.
    Ran shell(const QString& command)
    {
        QProcess program;
        program.setProcessEnvironment(environment());
        program.setWorkingDirectory(m_folder.path());
        program.start(QStringLiteral("/bin/sh"), {QStringLiteral("-c"), command});
        program.waitForFinished(test::patience);
        return {program.exitStatus() == QProcess::NormalExit ? program.exitCode() : -1,
            QString::fromUtf8(program.readAllStandardOutput()), QString::fromUtf8(program.readAllStandardError())};
    }

    /// Starts `command`, whose first word is a program in HALAB_BIN_DIR, without waiting.
    std::unique_ptr<QProcess> start(const QString& command)
    {
        auto program = std::make_unique<QProcess>();
        auto words = command.split(u' ');
        program->setProcessEnvironment(environment());
        program->setWorkingDirectory(m_folder.path());
        program->start(qEnvironmentVariable("HALAB_BIN_DIR") + u'/' + words.takeFirst(), words);
        return program;
    }

    QStringList leftovers() const
    {
        return QDir(m_temporary.path()).entryList({QStringLiteral("halab-*")}, QDir::Dirs);
    }

    void write(const QString& name, const QByteArray& text) const
    {
        QFile file(m_folder.filePath(name));
        QVERIFY(QDir().mkpath(QFileInfo(file).path()));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
    }

    QByteArray read(const QString& name) const
    {
        QFile file(m_folder.filePath(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray("cannot be read");
    }

    QTemporaryDir m_folder, m_temporary;
};

HALAB_REAL_TIME_TEST(OutputsTest, "outputs")
#include "outputs_test.moc"
