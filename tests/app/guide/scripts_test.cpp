// Lets lab authors see what students read when they make mistakes. HALAB_SCRIPT=FILE executes the file's commands in
// the window and prints the guide's new text after each. See script_player.h for the commands. Without HALAB_SCRIPT, a
// short example runs. HALAB_SCRIPT=- reads the commands from standard input.

#include "app/guide/script_player.h"
#include "support/registry.h"

#include <QFile>

#include <cstdio>
#include <iostream>

using halab::test::LabWindow;

class ScriptsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }

    /// Splits the script file named by HALAB_SCRIPT into data rows, or adds an example row if that variable is unset.
    /// Each `open` command starts a new row, which has its own time limit.
    void playsScript_data()
    {
        QTest::addColumn<QStringList>("lines");
        QFile script(qEnvironmentVariable("HALAB_SCRIPT"));
        if (script.fileName().isEmpty()) {
            QTest::newRow("an example") << QStringList{
                "open silence-sync", "page alertmanager-2 silences", "silence AppDown", "stop webhook"};
            return;
        }
        if (script.fileName() == u"-") {
            QTest::newRow("standard input") << QStringList();
            return;
        }
        QVERIFY2(script.open(QIODevice::ReadOnly), qPrintable(script.errorString()));
        QStringList lines;
        const auto flushRow = [&] {
            if (!lines.isEmpty())
                QTest::newRow(qPrintable(lines.front())) << lines;
            lines.clear();
        };
        for (const auto& line : QString::fromUtf8(script.readAll()).split(u'\n', Qt::SkipEmptyParts)) {
            if (line.startsWith(u'#'))
                continue;
            if (line.startsWith(QStringLiteral("open ")))
                flushRow();
            lines << line.trimmed();
        }
        flushRow();
    }

    void playsScript()
    {
        QFETCH(QStringList, lines);
        halab::test::ScriptPlayer player;
        for (std::string line; lines.isEmpty() && std::getline(std::cin, line);)
            std::cout << player.playAndFreeze(QString::fromStdString(line)).toStdString() << "(ready)" << std::endl;
        for (const auto& line : std::as_const(lines)) {
            const auto transcript = player.play(line);
            std::fputs(qPrintable(transcript), stdout);
            std::fflush(stdout);
            // Only the built-in example must run without errors. An author's script may contain failing commands.
            QVERIFY(qEnvironmentVariableIsSet("HALAB_SCRIPT") || !transcript.contains(u"!!"));
        }
    }
};

HALAB_TEST(ScriptsTest, "scripts")
#include "scripts_test.moc"
