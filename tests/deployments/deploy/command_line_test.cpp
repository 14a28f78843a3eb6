// Tests the conventions that all subcommands share, by running the program.

#include "export/export_support.h"
#include "oracle/processes.h"
#include "support/registry.h"

#include <QRegularExpression>
#include <QTemporaryDir>

using namespace halab::test;

class CommandLineTest : public QObject {
    Q_OBJECT

    /// Runs halab. "@" in `arguments` stands for the test's folder.
    Ran runHalab(QString arguments) const
    {
        return run(ourProgram(), arguments.replace('@', m_folder.path() + '/').split(' '));
    }

    QTemporaryDir m_folder;

private Q_SLOTS:
    void suggestsCorrection_data()
    {
        QTest::addColumn<int>("code");
        QTest::addColumn<QString>("suggestion");
        const auto row = [](const char* command, int code, const char* suggestion) {
            QTest::newRow(command) << code << suggestion;
        };
        row("dirll", 2, "drill");
        row("help expotr", 0, "export");
        row("split-brian", 2, "split-brain");
        row("run split-brian", 2, "split-brain");
        row("run half-dya", 2, "half-day");
        row("run two-day --demo", 2, "two-days");
        row("--tehme=dark", 2, "--theme");
        row("drill --bugdet=1m", 2, "--budget");
        row("export --no-trail", 2, "--no-trial");
        row("test rulse a.yml", 1, "rules");
        row("check rules a.yml", 2, "halab check a.yml");
        row("quagga", 2, "");
        row("alertmanager --config.fiel=a", 1, "");
    }
    void suggestsCorrection()
    {
        const auto result = runHalab(QTest::currentDataTag());
        const auto text = QString::fromUtf8(result.out + result.err);
        QTEST(result.code, "code");
        QTEST(QRegularExpression("did you mean '(.*)'").match(text).captured(1), "suggestion");
    }

    void everyCommandHasWrappedHelp()
    {
        const auto overview = QString::fromUtf8(runHalab("help --all").out);
        QVERIFY(overview.contains("\nOperate:\n  check "));
        QStringList commands{"test rules", "test notifications"};
        for (const auto& match : QRegularExpression("\n  ([a-z]+) ").globalMatch(overview))
            commands << match.captured(1);
        QVERIFY(commands.contains("labs") && commands.contains("receiver"));
        auto pages = overview;
        for (const auto& command : commands) {
            const auto help = runHalab("help " + command);
            QVERIFY2(help.code == 0 && help.out.startsWith("usage: halab " + command.toUtf8()), qPrintable(command));
            pages += QString::fromUtf8(help.out);
        }
        // A flag with its default value is one word, which cannot be wrapped.
        pages.remove(QRegularExpression("--\\S{90,}"));
        for (const auto& line : pages.split('\n'))
            QVERIFY2(line.size() <= 100, qPrintable(line));
    }

    void helpFitsOneScreenAndLeadsToTheStart()
    {
        const auto help = QString::fromUtf8(runHalab("--help").out);
        const auto lines = help.trimmed().split('\n');
        QVERIFY2(lines.size() < 24, qPrintable(help)); // the shell's prompt needs a line
        for (const auto& line : lines)
            QVERIFY2(line.size() < 80, qPrintable(line));
        const auto all = QString::fromUtf8(runHalab("help --all").out);
        QVERIFY(all.contains("--present"));
        for (const auto& match : QRegularExpression("\n  ([a-z]+) ").globalMatch(all))
            QVERIFY2(help.contains(QRegularExpression(" " + match.captured(1) + "\\b")), qPrintable(match.captured(1)));
        for (const auto& line : lines.last(3))
            QVERIFY2(line.startsWith("  halab "), qPrintable(line));
    }

    void acceptsCurrentAndReleasedSpellings()
    {
        for (const char* command : {"draw ghost --output=@new.svg", "draw ghost --to @old.svg",
                 "export silence-sync --no-trial --timing=lab --output @new",
                 "export silence-sync --no-trial --timings lab --to=@old"})
            QVERIFY2(runHalab(command).code == 0, command);
        for (const char* file : {"new.svg", "old.svg", "new/README.md", "old/README.md"})
            QVERIFY2(QFile::exists(m_folder.filePath(file)), file);
        QVERIFY(runHalab("draw ghost --to=@a.svg --output=@b.svg").err.contains("cannot be repeated"));
        QCOMPARE(runHalab("--complete export --timing ").out, QByteArray("production\t\nlab\t\n"));
    }

    void printsOnlyXmlInJunitFormat()
    {
        writeTexts({{"broken.yml", "tests: [\n"}}, m_folder.path());
        for (const QString command :
            {"grade silence-sync --runtime=simulated", "test rules @broken.yml", "test notifications @broken.yml"}) {
            const auto result = runHalab(command + " --format=junit");
            QCOMPARE(result.code, command.startsWith("grade") ? 0 : 1);
            QVERIFY2(
                result.out.startsWith('<') && result.out.trimmed().endsWith("</testsuites>"), result.out.constData());
        }
    }

    void completesCommandsAndLabs()
    {
        QVERIFY(runHalab("--complete help dri").out.startsWith("drill\t"));
        QVERIFY(runHalab("--complete drill silence-s").out.startsWith("silence-sync\t"));
        writeTexts({{"monitoring/a.yml", ""}}, m_folder.path());
        QCOMPARE(run("env", {"-C", m_folder.path(), ourProgram(), "--complete", "drill", "mo"}).out, QByteArray());
        QVERIFY(runHalab("--complete draw silence-s").out.startsWith("silence-sync\t"));
    }
};

HALAB_TEST(CommandLineTest, "command_line")
#include "command_line_test.moc"
