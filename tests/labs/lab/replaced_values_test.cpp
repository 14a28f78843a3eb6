// Tests how `config.set` replaces a value in a YAML file that the student may have edited.

#include "exercise/substitute.h"
#include "support/registry.h"

using halab::lab::replaceValue;

class ReplacedValuesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void replacesValueAndPreservesFormatting_data()
    {
        QTest::addColumn<std::string>("before");
        QTest::addColumn<std::string>("path");
        QTest::addColumn<std::string>("value");
        QTest::addColumn<std::string>("after");
        const auto addRow = [](const char* name, const char* before, const char* path, const char* value,
                                const char* after) {
            QTest::newRow(name) << std::string(before) << std::string(path) << std::string(value) << std::string(after);
        };
        const auto addUnchangedRow = [&](const char* name, const char* file, const char* path, const char* value) {
            addRow(name, file, path, value, file);
        };
        const char* app = "up{job=\"app\"} == 0";
        addRow("a word", "r:\n  a: 1m # why\n  b: 2\n", "r.a", "13s", "r:\n  a: 13s # why\n  b: 2\n");
        addRow("an expression over a word", "- expr: up == 0\n  for: 1m\n", "0.expr", app,
            "- expr: up{job=\"app\"} == 0\n  for: 1m\n");
        addRow("a word over an expression", "- expr: up{job=\"app\"} == 0\n  for: 1m\n", "0.expr", "up == 0",
            "- expr: up == 0\n  for: 1m\n");
        addRow("an expression with commas and brackets", "- expr: sum by (a, b) (x{c=\"d\"}[5m])\n", "0.expr",
            "up == 0", "- expr: up == 0\n");
        addRow("one over several lines", "- expr: |\n    up{job=\"app\"}\n      == 0\n  for: 1m\n", "0.expr", app,
            "- expr: up{job=\"app\"} == 0\n  for: 1m\n");
        addRow("one that begins with a brace", "- expr: up == 0\n", "0.expr", "{job=\"app\"} == 0",
            "- expr: '{job=\"app\"} == 0'\n");
        addRow("a brace and no more", "- expr: up == 0\n", "0.expr", "{job=\"app\"}", "- expr: '{job=\"app\"}'\n");
        addRow("a colon and a blank", "a: 1\n", "a", "b: c", "a: 'b: c'\n");
        addRow("a quote", "a: 1\n", "a", "it's: so", "a: 'it''s: so'\n");
        addRow("in braces", "l: [{a: 1, b: 2}]\n", "l.0.a", "x{y=\"z\"}", "l: [{a: 'x{y=\"z\"}', b: 2}]\n");
        addRow("quotes go with their text", "a: \"x \\\" y\" # c\nb: 1\n", "a", "z", "a: z # c\nb: 1\n");
        addRow("a word over a list in a block", "r:\n  by:\n  - a\n  - b\n  c: 1\n", "r.by", "[x, y]",
            "r:\n  by: [x, y]\n  c: 1\n");
        addRow("over an indented one, with a comment", "r:\n  by: # why\n    - a\n\n  c: 1\n", "r.by", "[x]",
            "r:\n  by: [x] # why\n\n  c: 1\n");
        addRow("over the last of a file", "r:\n  by:\n  - a\n", "r.by", "[x]", "r:\n  by: [x]\n");
        addRow("over a list in brackets", "r: {by: [a, b], c: 1}\n", "r.by", "[x]", "r: {by: [x], c: 1}\n");
        addRow("over a map", "r:\n  a:\n    b: 1\n    c: 2\nd: 3\n", "r.a", "5s", "r:\n  a: 5s\nd: 3\n");
        addRow("over an item that is a map", "l:\n- a: 1\n  b: 2\n- c: 3\n", "l.0", "x", "l:\n- x\n- c: 3\n");
        addRow("over nothing", "r:\n  a:\n  b: 1\n", "r.a", "5s", "r:\n  a: 5s\n  b: 1\n");
        addRow("over null", "r: {a: null, b: 1}\n", "r.a", "5s", "r: {a: 5s, b: 1}\n");
        addRow("a key that was deleted", "r:\n  b: 1\n", "r.a", "5s", "r:\n  b: 1\n  a: 5s\n");
        addRow("a deleted block", "x: 1\n", "r.a", "5s", "x: 1\n\nr:\n  a: 5s\n");
        addUnchangedRow("the same word", "a: 'x'  # c\n\n", "a", "x");
        addUnchangedRow("the same with braces", "- expr: up{job=\"app\"} == 0\n", "0.expr", app);
        addUnchangedRow("the same in quotes", "- expr: 'up{job=\"app\"} == 0'\n", "0.expr", app);
        addUnchangedRow("the same over several lines", "- expr: >-\n    up{job=\"app\"}\n    == 0\n", "0.expr", app);
        addUnchangedRow("the same with a colon", "u: http://x:9093/\n", "u", "http://x:9093/");
        addUnchangedRow("the same list", "by:\n  - a\n  - b\n", "by", "[a, b]");
        addUnchangedRow("without a last line's end", "a: x", "a", "x");
    }
    void replacesValueAndPreservesFormatting()
    {
        QFETCH(std::string, before);
        QFETCH(std::string, path);
        QFETCH(std::string, value);
        QFETCH(std::string, after);
        const auto once = replaceValue(before, path, value);
        QVERIFY2(once.has_value(), once ? "" : once.error().toString().c_str());
        QCOMPARE(*once, after);
        QCOMPARE(*replaceValue(*once, path, value), after); // must be idempotent
    }

    void rejectsMissingListItemAndInvalidYaml()
    {
        QCOMPARE(replaceValue("l: [a]\n", "l.1", "b").error().message, std::string("the file has no “l.1”"));
        QVERIFY(!replaceValue("a: [\n", "a", "b").has_value());
    }

    /// A lab's timing profiles use substituteScalar() to override values in files. Such a value may be an expression
    /// with commas and braces.
    void substitutesEntireScalar()
    {
        const std::string file = "- expr: up{job=\"app\"} == 0, or so\n- {a: 1, b: 2}\n";
        QCOMPARE(*halab::lab::substituteScalar(file, "0.expr", "x"), std::string("- expr: x\n- {a: 1, b: 2}\n"));
        QCOMPARE(*halab::lab::substituteScalar(file, "1.a", "x"),
            std::string("- expr: up{job=\"app\"} == 0, or so\n- {a: x, b: 2}\n"));
    }
};

HALAB_TEST(ReplacedValuesTest, "replaced_values")

#include "replaced_values_test.moc"
