// Tests that YamlEditor preserves the rest of a user's file, in any YAML style.

#include "base/edit/text_edit.h"
#include "deploy/yaml_editor.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::deploy;

class EditedYamlTest : public QObject {
    Q_OBJECT

    static YamlEditor openEditor(const std::string& text)
    {
        auto file = YamlEditor::open(text, "a.yml");
        if (!file)
            qFatal("%s", file.error().toString().c_str());
        return *file;
    }
    static std::string editedText(const YamlEditor& file) { return textOf(file.lines()); }

private Q_SLOTS:
    /// YAML counts these characters as line breaks, so every later edit would land on a wrong line.
    static void refusesLineBreaksInsideLines()
    {
        for (const std::string lineBreak : {"\u0085", "\u2028", "\u2029"}) {
            const auto editor = YamlEditor::open("a: 1\n# one" + lineBreak + "# two\nb: 2\n", "a.yml");
            QVERIFY(!editor);
            QCOMPARE(editor.error().message, std::string("a.yml:2: the lines of the file do not end with line feeds"));
        }
    }

    void addsMapMembers_data()
    {
        QTest::addColumn<std::string>("before");
        QTest::addColumn<std::string>("after");
        const auto row = [](const char* name, const char* before, const char* after) {
            QTest::newRow(name) << std::string(before) << std::string(after);
        };
        row("at the end of its map, before blank lines and the next section's comment",
            "global:\n  a: 1 # one\n\n# more\nother: x\n",
            "global:\n  a: 1 # one\n  # why\n  labels:\n    k: v\n  list:\n  - x\n\n# more\nother: x\n");
        row("four blanks, lists indented", "global:\n    a: 1\nrules:\n  - r\n",
            "global:\n    a: 1\n    # why\n    labels:\n        k: v\n    list:\n      - x\nrules:\n  - r\n");
        row("behind a comment of the map", "global:\n  a: 1\n  # b: 2\nother: x\n",
            "global:\n  a: 1\n  # b: 2\n  # why\n  labels:\n    k: v\n  list:\n  - x\nother: x\n");
        row("in braces", "global: {a: 1} # one\n", "# why\nglobal: {a: 1, labels: {k: v}, list: [x]} # one\n");
        row("in empty braces", "global: {}\n", "# why\nglobal: {labels: {k: v}, list: [x]}\n");
        row("into nothing", "global:\nother: x\n", "global:\n  # why\n  labels:\n    k: v\n  list:\n  - x\nother: x\n");
        row("instead of null", "global: null\n", "global:\n  # why\n  labels:\n    k: v\n  list:\n  - x\n");
        row("where it is missing", "other: x\n", "other: x\n\nglobal:\n  # why\n  labels:\n    k: v\n  list:\n  - x\n");
        row("behind a text of several lines", "global:\n  a: |\n    # no comment\n    b\nother: x\n",
            "global:\n  a: |\n    # no comment\n    b\n  # why\n  labels:\n    k: v\n  list:\n  - x\nother: x\n");
        row("before the next document", "global:\n  a: 1\n---\nb: 2\n",
            "global:\n  a: 1\n  # why\n  labels:\n    k: v\n  list:\n  - x\n---\nb: 2\n");
    }
    void addsMapMembers()
    {
        QFETCH(std::string, before);
        QFETCH(std::string, after);
        auto file = openEditor(before);
        QVERIFY(file.addMembers({"global"}, "# why\nlabels:\n  k: v\nlist:\n- x\n", {"so"}));
        QCOMPARE(editedText(file), after);
    }

    void editsItemsAroundOutdentedComments()
    {
        auto file =
            openEditor("jobs:\n- name: a\n# kept\n  old:\n  - 1\n# removed\n  - 2\n  # next\n  last: x\n- name: b\n");
        QVERIFY(file.editItems({"jobs"}, [](YamlEditor& job) { return job.removeMember({"old"}); }));
        QCOMPARE(editedText(file), std::string("jobs:\n- name: a\n  # kept\n  # next\n  last: x\n- name: b\n"));
    }

    void repairsLineWithNonAsciiCharacters()
    {
        const edit::FileTexts texts{{"a.yml", "{größe: 1, wait: 2s}\n"}};
        const auto repair = edit::SourceFiles(texts).replace({.file = "a.yml", .line = 1, .column = 12}, "2s", "15s");
        QVERIFY(repair);
        QCOMPARE(edit::withEdits(texts, {*repair})->at("a.yml"), std::string("{größe: 1, wait: 15s}\n"));
    }

    void appendsListItem_data()
    {
        QTest::addColumn<std::string>("before");
        QTest::addColumn<std::string>("after");
        const auto row = [](const char* name, const char* before, const char* after) {
            QTest::newRow(name) << std::string(before) << std::string(after);
        };
        row("a list as far left as its key", "l:\n- a\n- b\nother: x\n", "l:\n- a\n- b\n- k: v\n  m: w\nother: x\n");
        row("an indented one", "l:\n  - a\n\nother: x\n", "l:\n  - a\n  - k: v\n    m: w\n\nother: x\n");
        row("in brackets", "l: ['a', \"b\"]\n", "l: ['a', \"b\", {k: v, m: w}]\n");
        row("over several lines", "l: [\n  a,\n  b]\n", "l: [\n  a,\n  b, {k: v, m: w}]\n");
        row("the bracket in a line of its own", "l: [\n  a,\n  b,\n]\n", "l: [\n  a,\n  b, {k: v, m: w}\n]\n");
        row("a bracket in a text", "l: [']', a] # ]\n", "l: [']', a, {k: v, m: w}] # ]\n");
    }
    void appendsListItem()
    {
        QFETCH(std::string, before);
        QFETCH(std::string, after);
        auto file = openEditor(before);
        QVERIFY(file.addItem({"l"}, "- k: v\n  m: w\n", {"so"}));
        QCOMPARE(editedText(file), after);
    }

    void replacesScalarValue_data()
    {
        QTest::addColumn<std::string>("before");
        QTest::addColumn<std::string>("after");
        const auto row = [](const char* name, const char* before, const char* after) {
            QTest::newRow(name) << std::string(before) << std::string(after);
        };
        row("plain, with a comment", "a:\n  p: old  # mine\n  q: 1\n", "a:\n  p: new  # mine\n  q: 1\n");
        row("its quotes stay", "a: {p: 'old', q: 1}\n", "a: {p: 'new', q: 1}\n");
        row("in braces", "a: {p: old, q: 1}\n", "a: {p: new, q: 1}\n");
        row("a comma in a plain one", "a:\n  p: o,l}d\n", "a:\n  p: new\n");
        row("over several lines", "a:\n  p: old\n    and more\n  q: 1\n", "a:\n  p: new\n  q: 1\n");
        row("a block", "a:\n  p: |\n    old\n\n    more\n  q: 1\n", "a:\n  p: new\n  q: 1\n");
        row("quoted over several lines", "a:\n  p: \"old\n    \\\" more\" # c\n  q: 1\n",
            "a:\n  p: \"new\" # c\n  q: 1\n");
        row("behind letters of two bytes", "a: {ä: ö, p: old}\n", "a: {ä: ö, p: new}\n");
    }
    void replacesScalarValue()
    {
        QFETCH(std::string, before);
        QFETCH(std::string, after);
        auto file = openEditor(before);
        QVERIFY(file.replace({"a", "p"}, "new", {"so"}));
        QCOMPARE(editedText(file), after);
    }

    void doesNotDuplicateComments()
    {
        auto file = openEditor("l:\n  - a: 1\n  - b: 1\n");
        file.addCommentAbove({"l", "1"}, "why\nand more", {"so"});
        file.addCommentAbove({"l", "1"}, "why\nand more", {"so"});
        QCOMPARE(editedText(file), std::string("l:\n  - a: 1\n  # why\n  # and more\n  - b: 1\n"));
        file.addHeaderComment("top", {"so"});
        file.addHeaderComment("top", {"so"});
        QCOMPARE(editedText(file), std::string("# top\nl:\n  - a: 1\n  # why\n  # and more\n  - b: 1\n"));
    }

    /// The GUI uses each line's origin and reason to highlight and explain the edited lines.
    void recordsOriginAndReasonPerLine()
    {
        auto file = openEditor("a: 1\nb: 2\n");
        QVERIFY(file.replace({"a"}, "3", {"longer", true}));
        QVERIFY(file.addMembers({}, "c: 4\n", {"needed"}));
        const auto& lines = file.lines();
        QCOMPARE(lines.size(), std::size_t{3});
        QVERIFY(lines[0].origin == AnnotatedLine::Origin::Changed && lines[0].reason.isMeasured);
        QCOMPARE(lines[0].originalText, std::string("a: 1"));
        QVERIFY(lines[1].origin == AnnotatedLine::Origin::Unchanged);
        QVERIFY(lines[2].origin == AnnotatedLine::Origin::Added && lines[2].reason.text == "needed");
    }

    void normalizesLineEndingsAndTrailingSpaces()
    {
        QCOMPARE(editedText(openEditor("a: 1  \r\nb: |\r\n  x  \r\n")),
            // a block scalar ends in spaces, so trailing spaces are kept in the whole file
            std::string("a: 1  \nb: |\n  x  \n"));
        QCOMPARE(editedText(openEditor("a: 1  \r\nb: 2\r\n")), std::string("a: 1\nb: 2\n"));
        QCOMPARE(editedText(openEditor("\xff\xfe" + std::string("a\0:\0 \0001\0", 8))), std::string("a: 1\n"));
    }

    void reportsInvalidYamlAndUnsupportedEdit()
    {
        QVERIFY(!YamlEditor::open("a: [", "a.yml"));
        auto file = openEditor("x: &x {a: 1}\ny: *x\n");
        const auto status = file.addMembers({"y"}, "b: 2\n", {});
        QVERIFY(!status);
        QVERIFY2(status.error().message.find("a.yml:2") == 0, status.error().message.c_str());
    }
};

HALAB_TEST(EditedYamlTest, "edited_yaml")
#include "edited_yaml_test.moc"
