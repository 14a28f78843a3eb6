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
    static void setMarkedText(FileEditor& editor, QString text)
    {
        const auto anchor = int(text.indexOf(u'^'));
        text.remove(anchor, 1);
        const auto second = int(text.indexOf(u'^'));
        editor.loadText(text.remove(u'^'));
        auto cursor = editor.textCursor();
        cursor.setPosition(anchor);
        cursor.setPosition(second < 0 ? anchor : second, QTextCursor::KeepAnchor);
        editor.setTextCursor(cursor);
    }

    /// Returns the editor's text with `^` at the cursor, or at both ends of the selection.
    static QString markedText(const FileEditor& editor)
    {
        const auto cursor = editor.textCursor();
        auto text = editor.text().insert(cursor.selectionEnd(), u'^');
        return cursor.hasSelection() ? text.insert(cursor.selectionStart(), u'^') : text;
    }

private Q_SLOTS:
    void appliesLineCommands_data()
    {
        QTest::addColumn<int>("key");
        QTest::addColumn<int>("modifiers");
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        constexpr int control = Qt::ControlModifier, shift = Qt::ShiftModifier, alt = Qt::AltModifier;
        const auto addRow = [](const char* name, int key, int modifiers, const char* before, const char* after) {
            QTest::newRow(name) << key << modifiers << QString::fromLatin1(before) << QString::fromLatin1(after);
        };
        addRow("comment", Qt::Key_Slash, control, "a:\n  b^: 1\n", "a:\n  # b^: 1\n");
        addRow("comment no more", Qt::Key_Slash, control, "a:\n  # b^: 1\n", "a:\n  b^: 1\n");
        addRow("comment several", Qt::Key_Slash, control, "a^:\n\n  b: 1^\nc: 2\n", "# a^:\n\n#   b: 1^\nc: 2\n");
        addRow("one of them is one already", Qt::Key_Slash, control, "a^: 1\n# b^: 1\n", "# a^: 1\n# # b^: 1\n");
        addRow("delete", Qt::Key_K, control | shift, "a\nb^b\nc\n", "a\nc^\n");
        addRow("delete the last", Qt::Key_K, control | shift, "a\nb^", "a^");
        addRow("delete the only one", Qt::Key_K, control | shift, "a^", "^");
        addRow("delete what is selected", Qt::Key_K, control | shift, "a^a\nb\n^c\n", "^c\n");
        addRow("up", Qt::Key_Up, alt, "a\nb^b\nc", "b^b\na\nc");
        addRow("up at the top", Qt::Key_Up, alt, "a^\nb", "a^\nb");
        addRow("two down", Qt::Key_Down, alt, "^a\nb^\nc\nd", "c\n^a\nb^\nd");
        addRow("down at the end", Qt::Key_Down, alt, "a\nb^", "a\nb^");
        addRow("a copy below", Qt::Key_Down, alt | shift, "a^\nb", "a\na^\nb");
        addRow("a copy above", Qt::Key_Up, alt | shift, "a\nb^", "a\nb^\nb");
        addRow("to the first letter", Qt::Key_Home, Qt::NoModifier, "a:\n  b: 1^", "a:\n  ^b: 1");
        addRow("before its blanks", Qt::Key_Home, Qt::NoModifier, "a:\n  ^b: 1", "a:\n^  b: 1");
    }
    void appliesLineCommands()
    {
        QFETCH(int, key);
        QFETCH(int, modifiers);
        QFETCH(QString, before);
        FileEditor editor;
        editor.show();
        setMarkedText(editor, before);
        QTest::keyClick(&editor, Qt::Key(key), Qt::KeyboardModifiers(modifiers));
        QTEST(markedText(editor), "after");
        if (markedText(editor) != before) {
            editor.undo(); // the command is a single undo step
            QCOMPARE(editor.text(), before.remove(u'^'));
        }
    }

    void reindentsPastedText_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        const auto addRow = [](const char* name, const char* text, const char* before, const char* after) {
            QTest::newRow(name) << QString::fromLatin1(text) << QString::fromLatin1(before)
                                << QString::fromLatin1(after);
        };
        addRow("its own indentation", "  alert: A", "  ", "alert: A");
        addRow("lines from elsewhere", "    - a: 1\n      b: 2\n", "  ", "- a: 1\n    b: 2\n");
        addRow("from the first column", "- a: 1\n  b: 2", "  ", "- a: 1\n    b: 2");
        addRow("from the middle of a line", "- a: 1\n      b: 2", "  ", "- a: 1\n    b: 2");
        addRow("a key with its list", "targets:\n    - a\n    - b", "  ", "targets:\n  - a\n  - b");
        addRow("at a line's beginning", "  a: 1\n  b: 2", "", "  a: 1\n  b: 2");
        addRow("behind a word", "  a", "expr: ", "  a");
        addRow("an empty line between", "a: 1\n\nb: 2", "  ", "a: 1\n\n  b: 2");
    }
    void reindentsPastedText()
    {
        QFETCH(QString, text);
        QFETCH(QString, before);
        QTEST(reindentPastedYaml(text, before), "after");
    }

    /// Lists partly typed rules, the first completion offered, and the text after accepting it. `^` marks the cursor.
    void completesPromQl_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("first");
        QTest::addColumn<QString>("after");
        const auto addRow = [](const char* name, const char* text, const char* first, const char* after) {
            QTest::newRow(name) << QString::fromLatin1(text) << QString::fromLatin1(first)
                                << QString::fromLatin1(after);
        };
        addRow("a function", "- expr: rat^", "rate", "- expr: rate(^)");
        addRow("a metric", "- expr: app_req^ > 1", "app_requests_total", "- expr: app_requests_total^ > 1");
        addRow("a label", "- alert: A\n  expr: up{jo^}", "job", "- alert: A\n  expr: up{job=\"^\"}");
        addRow("on further lines", "- expr: |\n    sum(\n      app_req^)\n  for: 1m", "app_requests_total",
            "- expr: |\n    sum(\n      app_requests_total^)\n  for: 1m");
        addRow("in quotes of YAML", "- expr: \"up{jo^}\"", "job", "- expr: \"up{job='^'}\"");
        addRow("no PromQL", "- expr: up\n  fo^", "for: ", "- expr: up\n  for: ^");
    }
    void completesPromQl()
    {
        QFETCH(QString, text);
        QFETCH(QString, after);
        const auto rules = QStringLiteral("groups:\n- name: g\n  rules:\n");
        FileEditor editor;
        editor.resize(700, 400);
        editor.show();
        editor.setCompletionProvider([&editor](int line, int column) {
            return fileCompletions({.path = "/rules.yml", .isMainConfig = false, .text = editor.text()}, line, column,
                [](const CompletionContext&) {
                    return KnownNames{
                        .metrics = {"app_requests_total", "up"}, .metricHelp = {}, .labels = {"job"}, .values = {}};
                });
        });
        setMarkedText(
            editor, rules + QString(text).replace(u'\n', QStringLiteral("\n  ")).prepend(QStringLiteral("  ")));
        QTest::keyClick(&editor, Qt::Key_Space, Qt::ControlModifier);
        QVERIFY(editor.isPopupVisible());
        QTEST(editor.popup()->current().text, "first");
        QTest::keyClick(&editor, Qt::Key_Tab);
        QCOMPARE(
            markedText(editor), rules + after.replace(u'\n', QStringLiteral("\n  ")).prepend(QStringLiteral("  ")));
    }

    void findsTextAndWrapsAround()
    {
        FileEditor editor;
        editor.resize(700, 300);
        editor.show();
        editor.loadText(QStringLiteral("a: up\nb: down\nc: Up\n"));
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

    void foldsBlockAtCursor_data()
    {
        QTest::addColumn<QString>("text"); // `^` is the cursor
        QTest::addColumn<QString>("visibleLines");
        const auto addRow = [](const char* name, const char* text, const char* visibleLines) {
            QTest::newRow(name) << QString::fromLatin1(text) << QString::fromLatin1(visibleLines);
        };
        addRow("a key", "a^:\n  b: 1\n  c: 2\nd: 3\n", "a:|d: 3|");
        addRow("from within", "a:\n  b: 1^\n  c: 2\nd: 3\n", "a:|d: 3|");
        addRow("the inner one", "a:\n  b:\n    c: 1^\n  d: 2\n", "a:|  b:|  d: 2|");
        addRow("a list below its key", "a^:\n- b: 1\n- b: 2\nc: 3\n", "a:|c: 3|");
        addRow("an item", "a:\n- b: 1^\n  c: 2\n- b: 3\n", "a:|- b: 1|- b: 3|");
        addRow("comments and empty lines", "a^:\n  b: 1\n# d\n\n  c: 2\n\nd: 3\n", "a:||d: 3|");
        addRow("to the end", "a^:\n  b: 1", "a:");
        addRow("nothing to fold", "a: 1^\nb: 2\n", "a: 1|b: 2|");
    }
    void foldsBlockAtCursor()
    {
        QFETCH(QString, text);
        const auto visibleLines = [](const FileEditor& editor) {
            QStringList lines;
            for (auto line = editor.document()->begin(); line.isValid(); line = line.next())
                if (line.isVisible())
                    lines << line.text();
            return lines.join(u'|');
        };
        FileEditor editor;
        editor.resize(500, 300);
        editor.show();
        setMarkedText(editor, text);
        const auto fullText = editor.text();
        QTest::keyClick(&editor, Qt::Key_F4);
        QTEST(visibleLines(editor), "visibleLines");
        QVERIFY(editor.textCursor().block().isVisible());
        QCOMPARE(editor.text(), fullText);
        editor.replaceText(fullText + QStringLiteral("z: 1\n")); // as a reload does
        QVERIFY(editor.folds().isEmpty() || visibleLines(editor).size() < editor.text().size());
        editor.replaceText(fullText);
        QTest::keyClick(&editor, Qt::Key_F4);
        QCOMPARE(visibleLines(editor), QString(fullText).replace(u'\n', u'|'));
    }

    void unfoldsWhenCursorEntersBlock()
    {
        FileEditor editor;
        editor.resize(500, 300);
        editor.show();
        const auto text = QStringLiteral("a:\n  b: up\n  c: 2\nd: 3\n");
        editor.loadText(text);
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

    /// Applying the same fix twice changes the text only once. A second click can arrive before the linter has run
    /// again.
    void appliesRepairOnlyOnce()
    {
        FileEditor editor;
        editor.loadText(QStringLiteral("targets:\n- a:1\nother: x\n"));
        EditorFinding finding{.line = 1, .text = QStringLiteral("b is not told")};
        finding.repair =
            EditorRepair{.line = 1, .column = 2, .before = "a:1", .after = "a:1\n- b:1", .lineText = "- a:1"};
        editor.applyFix(finding);
        editor.applyFix(finding);
        QCOMPARE(editor.text(), QStringLiteral("targets:\n- a:1\n- b:1\nother: x\n"));
    }
};

HALAB_TEST(EditingTest, "editing")
#include "editing_test.moc"
