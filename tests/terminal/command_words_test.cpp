// Tests quoting at the prompt, and the wrapping of pages.

#include "base/text.h"
#include "base/text_wrap.h"
#include "cli/console/command_reader.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;

class CommandWordsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void splitsAsAShellDoes()
    {
        using Case = std::pair<const char*, std::string>;
        // NOLINTBEGIN(modernize-raw-string-literal): moc cannot read these as raw strings
        const std::vector<Case> cases{{"team='db ops' 1h", "team=db ops|1h"}, {"'a=b' ''", "a=b|"},
            {"a\\ b \"c\\\"d\" 'e\"f'", "a b|c\"d|e\"f"}, {"'it'\\''s'", "it's"},
            {"job=~a\\.b it's ['x']", "job=~a\\.b|it's|['x']"}};
        // NOLINTEND(modernize-raw-string-literal)
        for (const auto& [line, words] : cases) {
            const auto split = app::splitCommandWords(line);
            QVERIFY2(joined(split.words, "|") == words && split.openQuote == 0, line);
        }
        QCOMPARE(app::splitCommandWords("team='db 1h").openQuote, '\'');
    }

    static void continuesRowsAndItemsBelowTheirText()
    {
        QCOMPARE(
            QString::fromStdString(halab::wrapPage("  run  play a lab here now\n\n  - one two three four\nend", 20)),
            "  run  play a lab\n       here now\n\n  - one two three\n    four\nend");
    }
};

HALAB_TEST(CommandWordsTest, "command_words")
#include "command_words_test.moc"
