// Tests how text is measured, wrapped and laid out for a terminal.

#include "base/text_wrap.h"
#include "cli/lesson/lesson_page.h"
#include "support/registry.h"

#include <QProcess>
#include <QRandomGenerator>
#include <QTest>

using halab::app::LessonPage;

class LessonPageTest : public QObject {
    Q_OBJECT

    static QString layOut(int columns, const std::function<void(LessonPage&)>& write)
    {
        QStringList rows;
        LessonPage page({.columns = [=] { return columns; },
            .writeLine = [&](const std::string& row) { rows << QString::fromStdString(row); }});
        write(page);
        return rows.join(u'\n');
    }

private Q_SLOTS:
    static void laysOutMarkdown_data()
    {
        QTest::addColumn<QString>("markdown");
        QTest::addColumn<QString>("expected");
        QTest::newRow("emphasis") << "Stop **app**, *now*."
                                  << "Stop app, now.";
        QTest::newRow("multiplication") << "2 * 15 s or 3 * 15 s"
                                        << "2 * 15 s or 3 * 15 s";
        QTest::newRow("command stays whole") << "First of all, do type `stop app-1`."
                                             << "First of all, do type\n`stop app-1`.";
        QTest::newRow("unit stays with its number") << "The peer then waits for all 15 s."
                                                    << "The peer then waits for all\n15 s.";
        QTest::newRow("paragraphs") << "one\ntwo\n\n\nthree"
                                    << "one two\n\nthree";
        QTest::newRow("list") << "1. an item that is too long for one row\n2. b"
                              << "1. an item that is too long\n   for one row\n2. b";
        QTest::newRow("code block") << "a\n```\nx:\n  y: *z*\n```\nb"
                                    << "a\n    x:\n      y: *z*\nb";
        QTest::newRow("control characters") << "a\033[0;31mb"
                                            << R"(a\x1b[0;31mb)";
        QTest::newRow("wide characters") << "監視監視監視監視監視監視監視監視"
                                         << "監視監視監視監視監視監視監視監\n視";
    }

    static void laysOutMarkdown()
    {
        QFETCH(const QString, markdown);
        QFETCH(const QString, expected);
        QCOMPARE(layOut(30, [&](LessonPage& page) { page.markdown(markdown.toStdString()); }), expected);
    }

    static void hidesPasswords()
    {
        const auto text = layOut(80, [](LessonPage& page) { page.response("url: http://admin:hunter2@example.org/"); });
        QVERIFY2(text.contains("example.org") && !text.contains("hunter2"), qPrintable(text));
    }

    static void wrappedShellCommandStillRuns()
    {
        const auto command = layOut(24, [](LessonPage& page) {
            page.shellCommand(R"(for a in one two three; do printf '%s and  %s,' $a "x  y" a\ b; done | tr -d ,)");
        });
        QVERIFY(command.contains("\\\n"));
        QProcess shell;
        shell.start("sh", {"-c", command});
        QVERIFY(shell.waitForFinished());
        QCOMPARE(shell.readAll(), "one and  x  ya b and  two and  x  ya b and  three and  x  ya b and  ");
    }

    static void wrappingKeepsEveryCharacterAndTheWidth()
    {
        const std::array pieces{" ", " ", "a", "word", "é", "監", "\033[1m", "a-very-long-word-without-any-space"};
        const auto withoutSpaces = [](std::string text) {
            std::erase(text, ' ');
            return text;
        };
        QRandomGenerator random(1);
        for (int round = 0; round < 500; ++round) {
            std::string text, all;
            for (int i = random.bounded(40); i > 0; --i)
                text += pieces.at(random.bounded(quint32(pieces.size())));
            const int width = random.bounded(4, 40);
            for (const auto& line : halab::wrapText(text, width, random.bounded(8))) {
                QVERIFY2(halab::displayWidth(line) <= width, text.c_str());
                all += line;
            }
            QCOMPARE(withoutSpaces(all), withoutSpaces(text));
            QVERIFY(halab::displayWidth(halab::elideText(text, width)) <= width);
        }
    }
};

HALAB_TEST(LessonPageTest, "page")
#include "page_test.moc"
