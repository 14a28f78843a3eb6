// For an author who wants to know what students read when they make mistakes: HALAB_SCRIPT=FILE has its commands done
// in the window, one line after the other, and prints what is new in the guide after each. script_player.h has the
// commands. Without HALAB_SCRIPT it plays a short example.

#include "app/script_player.h"
#include "support/registry.h"

#include <QFile>

#include <cstdio>

using halab::test::LabWindow;

class ScriptsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }

    /// Each exercise that the file opens is a test of its own, with time of its own.
    void played_data()
    {
        QTest::addColumn<QStringList>("lines");
        QFile script(qEnvironmentVariable("HALAB_SCRIPT"));
        if (script.fileName().isEmpty()) {
            QTest::newRow("an example") << QStringList{
                "open silence-sync", "page alertmanager-2 silences", "silence AppDown", "stop webhook"};
            return;
        }
        QVERIFY2(script.open(QIODevice::ReadOnly), qPrintable(script.errorString()));
        QStringList lines;
        const auto add = [&] {
            if (!lines.isEmpty())
                QTest::newRow(qPrintable(lines.front())) << lines;
            lines.clear();
        };
        for (const auto& line : QString::fromUtf8(script.readAll()).split(u'\n', Qt::SkipEmptyParts)) {
            if (line.startsWith(u'#'))
                continue;
            if (line.startsWith(QStringLiteral("open ")))
                add();
            lines << line.trimmed();
        }
        add();
    }

    void played()
    {
        QFETCH(QStringList, lines);
        halab::test::ScriptPlayer player;
        for (const auto& line : std::as_const(lines)) {
            const auto said = player.play(line);
            std::fputs(qPrintable(said), stdout);
            std::fflush(stdout);
            QVERIFY(qEnvironmentVariableIsSet("HALAB_SCRIPT") || !said.contains(u"!!")); // an author's may go wrong
        }
    }
};

HALAB_TEST(ScriptsTest, "scripts")
#include "scripts_test.moc"
