// Tests the commands for lab authors (`halab new` and `halab lint`) and the example labs in the manual.

#include "app/waiting.h"
#include "support/real_time.h"

#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>
#include <QUrl>

#include <memory>

class NewLabTest : public QObject {
    Q_OBJECT

    struct ProcessResult {
        /// -1 if the process did not exit normally.
        int exitCode = -1;
        QString out, err;
        QByteArray combinedOutput;
    };

    ProcessResult runHalab(const QStringList& arguments) const
    {
        auto environment = QProcessEnvironment::systemEnvironment();
        environment.remove("HALAB_OWN_LABS");
        environment.insert("XDG_DATA_HOME", m_folder->filePath("data"));
        environment.insert("XDG_CONFIG_HOME", m_folder->filePath("config"));
        QProcess program;
        program.setProcessEnvironment(environment);
        program.setWorkingDirectory(m_folder->path());
        program.start(qEnvironmentVariable("HALAB_BIN_DIR") + "/halab", arguments);
        program.waitForFinished(halab::test::waitTimeoutMs);
        const auto out = program.readAllStandardOutput(), err = program.readAllStandardError();
        return {program.exitStatus() == QProcess::NormalExit ? program.exitCode() : -1, QString::fromUtf8(out),
            QString::fromUtf8(err), out + err};
    }

    static QString read(const QString& path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }
    static QString readSourceFile(const QString& path)
    {
        return read(qEnvironmentVariable("HALAB_SOURCE_DIR") + "/" + path);
    }

    void write(const QString& name, const QString& text) const
    {
        QFile file(m_folder->filePath(name));
        QVERIFY(QDir().mkpath(QFileInfo(file).path()) && file.open(QIODevice::WriteOnly));
        file.write(text.toUtf8());
    }

    void replaceInFile(const QString& name, const QString& oldText, const QString& newText) const
    {
        auto text = read(m_folder->filePath(name));
        QVERIFY2(text.contains(oldText), qPrintable(oldText));
        write(name, text.replace(text.indexOf(oldText), oldText.size(), newText));
    }

    std::unique_ptr<QTemporaryDir> m_folder;

private Q_SLOTS:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }

    void lintRejectsUnknownEvent()
    {
        QCOMPARE(runHalab({"new", "typo"}).exitCode, 0);
        QFile file(m_folder->filePath("data/halab/own-labs/typo/lab.yaml"));
        const auto text = read(file.fileName()).replace("kind: node.stopped", "kind: zone.off");
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text.toUtf8()) > 0 && file.flush());
        const auto linted = runHalab({"lint", "typo"});
        QVERIFY2(linted.exitCode == 1 && linted.out.contains("{fault: zone.off}"), linted.combinedOutput.constData());
    }

    void newLabPassesAndIsFoundByName()
    {
        const auto created = runHalab({"new", "first-steps"});
        QVERIFY2(created.exitCode == 0, created.combinedOutput.constData());
        const auto folder = m_folder->filePath("data/halab/own-labs/first-steps");
        QVERIFY2(created.out.contains(folder) && created.out.contains("halab lint first-steps"),
            created.combinedOutput.constData());
        const auto schema = read(folder + "/lab.yaml").section('\n', 0, 0).section("$schema=", 1);
        QCOMPARE(read(QUrl(schema).toLocalFile()), readSourceFile("resources/halab-lab.schema.json"));

        const auto linted = runHalab({"lint", "first-steps"});
        QVERIFY2(linted.exitCode == 0 && linted.combinedOutput.isEmpty(), linted.combinedOutput.constData());
        const auto graded = runHalab({"grade", "first-steps", "--speed=10"});
        QVERIFY2(graded.exitCode == 0 && graded.out.count("100 of 100 points") == 2 && graded.err.isEmpty(),
            graded.combinedOutput.constData());
        QCOMPARE(runHalab({"run", "own.first-steps", "--runtime=simulated", "--solve"}).exitCode, 0);
        QVERIFY(runHalab({"labs"}).out.contains(QRegularExpression("\nfirst-steps +First steps\n")));
        QCOMPARE(runHalab({"--complete", "grade", "first-"}).out, "first-steps\tFirst steps\n");

        write("data/halab/own-labs/first-steps/lab.yaml", "mine");
        const auto again = runHalab({"new", "first-steps"});
        QVERIFY2(again.exitCode == 1 && again.err.contains("already contains files"), again.combinedOutput.constData());
        QCOMPARE(read(folder + "/lab.yaml"), "mine");
        QVERIFY(runHalab({"labs"}).out.contains(QRegularExpression("\nfirst-steps +cannot be read: ")));
    }

    void usesLabsFolderFromSettings()
    {
        write("config/halab/halab.conf", "[General]\nownLabsFolder=" + m_folder->filePath("chosen") + "\n");
        QCOMPARE(runHalab({"new", "mine"}).exitCode, 0);
        QVERIFY(QDir(m_folder->filePath("chosen")).rename("mine", "ghost")); // the name of a built-in lab
        QVERIFY(runHalab({"labs"}).out.contains(QRegularExpression("\nown.ghost +Mine\n")));
        QVERIFY(runHalab({"grade", "own.ghost", "--runtime=simulated"}).out.contains(" mine (simulated"));
    }

    void validatesLabName_data()
    {
        QTest::addColumn<QStringList>("arguments");
        QTest::addColumn<int>("code");
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("a path") << QStringList{"./My lab's/"} << 0 << "halab lint './My lab'\\''s/'";
        QTest::newRow("digits") << QStringList{"2024"} << 0 << "halab lint 2024";
        QTest::newRow("nothing") << QStringList{} << 2 << "give one name";
        QTest::newRow("two") << QStringList{"my", "lab"} << 2 << "give one name";
        for (const auto& name : QStringList{"", "..", "My Lab", "übung", "a_b", "a-", QString(61, 'a')})
            QTest::addRow("name '%s'", qPrintable(name)) << QStringList{name} << 2 << "is not a name for a lab";
        QTest::newRow("one of ours") << QStringList{"ghost"} << 2 << "uses the name";
        QTest::newRow("the chapters") << QStringList{"course"} << 2 << "uses the name";
        QTest::newRow("a file") << QStringList{"./file"} << 1 << "is a file";
        QTest::newRow("below a file") << QStringList{"file/lab"} << 1 << "was not written";
        QTest::newRow("a folder with files") << QStringList{"."} << 1 << "already contains files";
    }
    void validatesLabName()
    {
        QFETCH(QStringList, arguments);
        QFETCH(int, code);
        QFETCH(QString, expectedText);
        write("file", "kept");
        const auto created = runHalab(QStringList{"new"} + arguments);
        QVERIFY2(created.exitCode == code && (code == 0 ? created.out : created.err).contains(expectedText),
            created.combinedOutput.constData());
        if (code == 0)
            QCOMPARE(runHalab(QStringList{"lint"} + arguments).exitCode, 0);
        else
            QCOMPARE(QDir(m_folder->path()).entryList(QDir::AllEntries | QDir::NoDotAndDotDot), QStringList{"file"});
    }

    void lintPrintsOneErrorPerLine()
    {
        QCOMPARE(runHalab({"new", "./a"}).exitCode, 0);
        replaceInFile(
            "a/lab.yaml", "timings: {classroom: {}}", "timings: {classroom: {}, slow: {files: {/none: {a: b}}}}");
        replaceInFile("a/lab.yaml", "kind: quiz", "kind: \"question\\nlab.yaml:1:1: forged\\e[2J\"");
        replaceInFile("a/lab.yaml", "{answer: {id: reason, value: log}}", "{answer: {why: log}}");
        replaceInFile("a/lab.yaml", "{stop: {node: app}}", "{stop: {node: ap}}");
        replaceInFile("a/lab.yaml", "points: 40", "points: 41");
        replaceInFile("a/prometheus.yml", "scrape_timeout", "scrape_timeot");
        write("a/lab.de.yaml", "language: fr\nmade_by: me\ntexts: []\n");
        const auto linted = runHalab({"lint", "a"});
        QCOMPARE(linted.exitCode, 1);
        auto lines = linted.out.split('\n', Qt::SkipEmptyParts);
        const QRegularExpression locationPrefix(
            "^" + QRegularExpression::escape(m_folder->path()) + "/a/[\\w.]+:\\d+:\\d+: ");
        QCOMPARE(lines.filter(locationPrefix), lines);
        QCOMPARE(lines.removeDuplicates(), 0);
        for (const char* piece : {"question\\nlab.yaml:1:1: forged", "unknown key “why”", "no node “ap”", "up to 101",
                 "“/none”", "prometheus.yml:4:3: error", "lab.de.yaml:1:", "lab.de.yaml:2:"})
            QVERIFY2(lines.filter(QString::fromUtf8(piece)).size() == 1, (linted.combinedOutput + piece).constData());
        QCOMPARE(linted.out.count("\\n"), 1);
        QVERIFY(!linted.out.contains(QChar(0x1b)));
        for (const auto* command : {"run", "grade", "check", "draw"}) {
            const auto other = runHalab({command, "a"});
            for (const auto& line : (other.out + other.err).split('\n'))
                QVERIFY2(line.count("/a/lab.yaml:") <= 1 && !line.trimmed().startsWith("lab.yaml"),
                    other.combinedOutput.constData());
        }
    }

    void lintReportsLocation_data()
    {
        QTest::addColumn<QString>("oldText");
        QTest::addColumn<QString>("newText");
        QTest::addColumn<int>("code");
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("no YAML") << "minutes: 5"
                                 << "minutes: [5" << 1 << "lab.yaml:\\d+:\\d+: ";
        QTest::newRow("a file is missing") << ": rules.yml"
                                           << ": rule.yml" << 1 << "lab.yaml:\\d+:\\d+: the file";
        QTest::newRow("a hint without its dash")
            << "- {after: 30s"
            << "{after: 30s" << 0 << "lab.yaml:\\d+:7: warning: .*\\[not-a-list\\]";
    }
    void lintReportsLocation()
    {
        QFETCH(QString, oldText);
        QFETCH(QString, newText);
        QFETCH(int, code);
        QFETCH(QString, expectedText);
        QCOMPARE(runHalab({"new", "./a"}).exitCode, 0);
        replaceInFile("a/lab.yaml", oldText, newText);
        const auto linted = runHalab({"lint", "a"});
        QVERIFY2(linted.exitCode == code && linted.out.count('\n') == 1 &&
                linted.out.contains(QRegularExpression(expectedText)),
            linted.combinedOutput.constData());
    }

    void manualExamplesLintAndPass()
    {
        QStringList labs;
        QMap<QString, QString> files;
        const QRegularExpression block("```yaml\n(.*?)```", QRegularExpression::DotMatchesEverythingOption);
        const QString pages = readSourceFile("docs/first-lab.md") + readSourceFile("docs/lab-format.md");
        for (const auto& match : block.globalMatch(pages)) {
            const auto text = match.captured(1), first = text.section('\n', 0, 0);
            if (text.contains("halab: 2\n"))
                labs << text;
            else if (first.startsWith("# ") && first.endsWith(".yml"))
                files[first.mid(2)] = text;
        }
        QVERIFY(labs.size() >= 2 && !labs.filter("kind: prometheus").isEmpty());
        for (auto file = files.cbegin(); file != files.cend(); ++file)
            write("example/" + file.key(), file.value());
        for (const auto& lab : labs) {
            write("example/lab.yaml", lab);
            const auto linted = runHalab({"lint", "example"});
            QVERIFY2(linted.exitCode == 0, linted.combinedOutput.constData());
            if (!lab.contains("\nsteps:"))
                continue;
            QVERIFY2(linted.combinedOutput.isEmpty(), linted.combinedOutput.constData());
            const auto graded = runHalab({"grade", "example", "--runtime=simulated"});
            QVERIFY2(
                graded.exitCode == 0 && graded.out.contains("100 of 100 points"), graded.combinedOutput.constData());
        }
    }

    /// The test obtains the valid step kinds from the error that `halab lint` prints for an unknown kind.
    void manualDocumentsEachStepKind()
    {
        QCOMPARE(runHalab({"new", "./a"}).exitCode, 0);
        replaceInFile("a/lab.yaml", "kind: quiz", "kind: none");
        const auto linted = runHalab({"lint", "a"});
        const auto kinds = QRegularExpression("do(, \\w+)+").match(linted.out).captured().split(", ");
        QVERIFY2(kinds.size() >= 8, linted.combinedOutput.constData());
        const auto table =
            readSourceFile("docs/lab-format.md").section("| `kind` | the student |", 1).section("\n\n", 0, 0);
        for (const auto& kind : kinds)
            QVERIFY2(table.contains("`" + kind + "`"), qPrintable(kind));
    }
};

HALAB_REAL_TIME_TEST(NewLabTest, "new_lab")

#include "new_lab_test.moc"
