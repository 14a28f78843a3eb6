// Tests FileEditor: line commands, pasting, PromQL completion, search and folding.

#include "app/screenshots.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/inspector/configuration/find_bar.h"
#include "gui/inspector/configuration/pasted_text.h"
#include "gui/inspector/expression/completion_popup.h"
#include "support/registry.h"

#include <QLabel>
#include <QLineEdit>
#include <QTest>

using namespace halab;
using namespace halab::app;

class EditingTest : public QObject {
    Q_OBJECT

    /// Sets the editor's text. `^` marks the cursor; two of them mark the start and end of a selection.
    static void write(FileEditor& editor, QString text)
    {
        const auto anchor = int(text.indexOf(u'^'));
        text.remove(anchor, 1);
        const auto second = int(text.indexOf(u'^'));
        editor.showText(text.remove(u'^'));
        auto cursor = editor.textCursor();
        cursor.setPosition(anchor);
        cursor.setPosition(second < 0 ? anchor : second, QTextCursor::KeepAnchor);
        editor.setTextCursor(cursor);
    }

    /// Returns the editor's text with `^` at the cursor, or at both ends of the selection.
    static QString written(const FileEditor& editor)
    {
        const auto cursor = editor.textCursor();
        auto text = editor.text().insert(cursor.selectionEnd(), u'^');
        return cursor.hasSelection() ? text.insert(cursor.selectionStart(), u'^') : text;
    }

private Q_SLOTS:
    void lines_data()
    {
        QTest::addColumn<int>("key");
        QTest::addColumn<int>("with");
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        constexpr int control = Qt::ControlModifier, shift = Qt::ShiftModifier, alt = Qt::AltModifier;
        const auto row = [](const char* name, int key, int with, const char* before, const char* after) {
            QTest::newRow(name) << key << with << QString::fromLatin1(before) << QString::fromLatin1(after);
        };
        row("comment", Qt::Key_Slash, control, "a:\n  b^: 1\n", "a:\n  # b^: 1\n");
        row("comment no more", Qt::Key_Slash, control, "a:\n  # b^: 1\n", "a:\n  b^: 1\n");
        row("comment several", Qt::Key_Slash, control, "a^:\n\n  b: 1^\nc: 2\n", "# a^:\n\n#   b: 1^\nc: 2\n");
        row("one of them is one already", Qt::Key_Slash, control, "a^: 1\n# b^: 1\n", "# a^: 1\n# # b^: 1\n");
        row("delete", Qt::Key_K, control | shift, "a\nb^b\nc\n", "a\nc^\n");
        row("delete the last", Qt::Key_K, control | shift, "a\nb^", "a^");
        row("delete the only one", Qt::Key_K, control | shift, "a^", "^");
        row("delete what is selected", Qt::Key_K, control | shift, "a^a\nb\n^c\n", "^c\n");
        row("up", Qt::Key_Up, alt, "a\nb^b\nc", "b^b\na\nc");
        row("up at the top", Qt::Key_Up, alt, "a^\nb", "a^\nb");
        row("two down", Qt::Key_Down, alt, "^a\nb^\nc\nd", "c\n^a\nb^\nd");
        row("down at the end", Qt::Key_Down, alt, "a\nb^", "a\nb^");
        row("a copy below", Qt::Key_Down, alt | shift, "a^\nb", "a\na^\nb");
        row("a copy above", Qt::Key_Up, alt | shift, "a\nb^", "a\nb^\nb");
        row("to the first letter", Qt::Key_Home, Qt::NoModifier, "a:\n  b: 1^", "a:\n  ^b: 1");
        row("before its blanks", Qt::Key_Home, Qt::NoModifier, "a:\n  ^b: 1", "a:\n^  b: 1");
    }
    void lines()
    {
        QFETCH(int, key);
        QFETCH(int, with);
        QFETCH(QString, before);
        FileEditor editor;
        editor.show();
        write(editor, before);
        QTest::keyClick(&editor, Qt::Key(key), Qt::KeyboardModifiers(with));
        QTEST(written(editor), "after");
        if (written(editor) != before) {
            editor.undo(); // the command is a single undo step
            QCOMPARE(editor.text(), before.remove(u'^'));
        }
    }

    void pasted_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        const auto row = [](const char* name, const char* text, const char* before, const char* after) {
            QTest::newRow(name) << QString::fromLatin1(text) << QString::fromLatin1(before)
                                << QString::fromLatin1(after);
        };
        row("its own indentation", "  alert: A", "  ", "alert: A");
        row("lines from elsewhere", "    - a: 1\n      b: 2\n", "  ", "- a: 1\n    b: 2\n");
        row("from the first column", "- a: 1\n  b: 2", "  ", "- a: 1\n    b: 2");
        row("from the middle of a line", "- a: 1\n      b: 2", "  ", "- a: 1\n    b: 2");
        row("a key with its list", "targets:\n    - a\n    - b", "  ", "targets:\n  - a\n  - b");
        row("at a line's beginning", "  a: 1\n  b: 2", "", "  a: 1\n  b: 2");
        row("behind a word", "  a", "expr: ", "  a");
        row("an empty line between", "a: 1\n\nb: 2", "  ", "a: 1\n\n  b: 2");
    }
    void pasted()
    {
        QFETCH(QString, text);
        QFETCH(QString, before);
        QTEST(pastedText(text, before), "after");
    }

    /// `^` is the cursor.
    void promql_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("first");
        QTest::addColumn<QString>("after");
        const auto row = [](const char* name, const char* text, const char* first, const char* after) {
            QTest::newRow(name) << QString::fromLatin1(text) << QString::fromLatin1(first)
                                << QString::fromLatin1(after);
        };
        row("a function", "- expr: rat^", "rate", "- expr: rate(^)");
        row("a metric", "- expr: app_req^ > 1", "app_requests_total", "- expr: app_requests_total^ > 1");
        row("a label", "- alert: A\n  expr: up{jo^}", "job", "- alert: A\n  expr: up{job=\"^\"}");
        row("on further lines", "- expr: |\n    sum(\n      app_req^)\n  for: 1m", "app_requests_total",
            "- expr: |\n    sum(\n      app_requests_total^)\n  for: 1m");
        row("in quotes of YAML", "- expr: \"up{jo^}\"", "job", "- expr: \"up{job='^'}\"");
        row("no PromQL", "- expr: up\n  fo^", "for: ", "- expr: up\n  for: ^");
    }
    void promql()
    {
        QFETCH(QString, text);
        QFETCH(QString, after);
        const auto rules = QStringLiteral("groups:\n- name: g\n  rules:\n");
        FileEditor editor;
        editor.resize(700, 400);
        editor.show();
        editor.setCompletions([&editor](int line, int column) {
            return fileCompletions({.path = "/rules.yml", .isMain = false, .text = editor.text()}, line, column,
                [](const CompletionContext&) {
                    return KnownNames{
                        .metrics = {"app_requests_total", "up"}, .metricHelp = {}, .labels = {"job"}, .values = {}};
                });
        });
        write(editor, rules + QString(text).replace(u'\n', QStringLiteral("\n  ")).prepend(QStringLiteral("  ")));
        QTest::keyClick(&editor, Qt::Key_Space, Qt::ControlModifier);
        QVERIFY(editor.isOffering());
        QTEST(editor.popup()->current().text, "first");
        QTest::keyClick(&editor, Qt::Key_Tab);
        QCOMPARE(written(editor), rules + after.replace(u'\n', QStringLiteral("\n  ")).prepend(QStringLiteral("  ")));
    }

    void found()
    {
        FileEditor editor;
        editor.resize(700, 300);
        editor.show();
        editor.showText(QStringLiteral("a: up\nb: down\nc: Up\n"));
        QTest::keyClick(&editor, Qt::Key_F, Qt::ControlModifier);
        auto* field = editor.findChild<QLineEdit*>(QStringLiteral("findText"));
        const auto* count = editor.findChild<QLabel*>(QStringLiteral("findCount"));
        QVERIFY(field && field->isVisible());
        QTest::keyClicks(field, QStringLiteral("up"));
        QCOMPARE(count->text(), QStringLiteral("1 of 2"));
        QTest::keyClick(field, Qt::Key_Return);
        QCOMPARE(editor.textCursor().blockNumber(), 2);
        QCOMPARE(count->text(), QStringLiteral("2 of 2"));
        QTest::keyClick(field, Qt::Key_Return); // wraps around
        QCOMPARE(editor.textCursor().blockNumber(), 0);
        QTest::keyClick(field, Qt::Key_Return, Qt::ShiftModifier);
        QCOMPARE(editor.textCursor().blockNumber(), 2);
        QTest::keyClicks(field, QStringLiteral("x"));
        QCOMPARE(count->text(), QStringLiteral("No match"));
        QTest::keyClick(field, Qt::Key_Escape);
        QVERIFY(!field->isVisible());
    }

    void folded_data()
    {
        QTest::addColumn<QString>("text"); // `^` is the cursor
        QTest::addColumn<QString>("seen");
        const auto row = [](const char* name, const char* text, const char* seen) {
            QTest::newRow(name) << QString::fromLatin1(text) << QString::fromLatin1(seen);
        };
        row("a key", "a^:\n  b: 1\n  c: 2\nd: 3\n", "a:|d: 3|");
        row("from within", "a:\n  b: 1^\n  c: 2\nd: 3\n", "a:|d: 3|");
        row("the inner one", "a:\n  b:\n    c: 1^\n  d: 2\n", "a:|  b:|  d: 2|");
        row("a list below its key", "a^:\n- b: 1\n- b: 2\nc: 3\n", "a:|c: 3|");
        row("an item", "a:\n- b: 1^\n  c: 2\n- b: 3\n", "a:|- b: 1|- b: 3|");
        row("comments and empty lines", "a^:\n  b: 1\n# d\n\n  c: 2\n\nd: 3\n", "a:||d: 3|");
        row("to the end", "a^:\n  b: 1", "a:");
        row("nothing to fold", "a: 1^\nb: 2\n", "a: 1|b: 2|");
    }
    void folded()
    {
        QFETCH(QString, text);
        const auto seen = [](const FileEditor& editor) {
            QStringList lines;
            for (auto line = editor.document()->begin(); line.isValid(); line = line.next())
                if (line.isVisible())
                    lines << line.text();
            return lines.join(u'|');
        };
        FileEditor editor;
        editor.resize(500, 300);
        editor.show();
        write(editor, text);
        const auto whole = editor.text();
        QTest::keyClick(&editor, Qt::Key_F4);
        QTEST(seen(editor), "seen");
        QVERIFY(editor.textCursor().block().isVisible());
        QCOMPARE(editor.text(), whole);
        editor.replaceText(whole + QStringLiteral("z: 1\n")); // as a reload does
        QVERIFY(editor.folds().isEmpty() || seen(editor).size() < editor.text().size());
        editor.replaceText(whole);
        QTest::keyClick(&editor, Qt::Key_F4);
        QCOMPARE(seen(editor), QString(whole).replace(u'\n', u'|'));
    }

    void foldsOpenWhereOneGoes()
    {
        FileEditor editor;
        editor.resize(500, 300);
        editor.show();
        const auto text = QStringLiteral("a:\n  b: up\n  c: 2\nd: 3\n");
        editor.showText(text);
        auto* gutter = editor.findChild<QWidget*>(QStringLiteral("lineGutter"));
        const auto mark = QPoint(gutter->width() - 6, editor.cursorRect().center().y());
        const auto line = [&] { return editor.textCursor().blockNumber(); };
        const auto isOpen = [&] { return editor.document()->findBlockByNumber(1).isVisible(); };
        QTest::mouseClick(gutter, Qt::LeftButton, {}, mark);
        QVERIFY(!isOpen());
        test::saveScreenshot(editor, QStringLiteral("folded"));
        QTest::keyClick(&editor, Qt::Key_Down); // skips the fold, then moves back
        QCOMPARE(line(), 3);
        QTest::keyClick(&editor, Qt::Key_Up);
        QCOMPARE(line(), 0);
        QVERIFY(!isOpen());

        QTest::keyClick(&editor, Qt::Key_F, Qt::ControlModifier);
        QTest::keyClicks(editor.findChild<QLineEdit*>(QStringLiteral("findText")), QStringLiteral("up"));
        QVERIFY(isOpen());
        QCOMPARE(line(), 1);

        const auto fold = [&] {
            editor.setFolds({{0, QStringLiteral("a:")}});
            QVERIFY(!isOpen());
        };
        editor.goToLine(0);
        fold();
        editor.goToLine(2);
        QVERIFY(isOpen());
        editor.goToLine(0);
        fold();
        QTest::keyClick(&editor, Qt::Key_End);
        QTest::keyClick(&editor, Qt::Key_Return); // inserts a line inside the fold
        QVERIFY(isOpen());
        editor.undo();
        QCOMPARE(editor.text(), text);
    }

    /// A second click can arrive before the linter has run again.
    void aRepairIsDoneOnce()
    {
        FileEditor editor;
        editor.showText(QStringLiteral("targets:\n- a:1\nother: x\n"));
        Finding finding{.line = 1, .text = QStringLiteral("b is not told")};
        finding.repair = Repair{.line = 1, .column = 2, .before = "a:1", .after = "a:1\n- b:1", .lineText = "- a:1"};
        editor.fix(finding);
        editor.fix(finding);
        QCOMPARE(editor.text(), QStringLiteral("targets:\n- a:1\n- b:1\nother: x\n"));
    }
};

HALAB_TEST(EditingTest, "editing")
#include "editing_test.moc"
