#include "base/flags.h"
#include "support/registry.h"

using namespace halab;

/// Tests the shell completions and the man page that Flags generates.
class FlagsPagesTest : public QObject {
    Q_OBJECT

    struct Options {
        std::string file, level = "info";
        bool solve = false, compress = true;
        std::vector<std::string> labs;
    };
    static Flags makeFlags(Options& options)
    {
        Flags flags("halab run", "Plays a lab. Exit code: 0 passed.");
        flags.string("file", options.file, "A file, e.g. 'a\\b'.");
        flags.choice("level", options.level, {"debug", "info"}, "How much to print. Or how little.");
        flags.boolean("solve", options.solve, "Do the steps.");
        flags.boolean("compress", options.compress, "Compress.");
        flags.arguments("LAB", options.labs, "A lab.");
        flags.offer("LAB", [&options] {
            return std::vector<Flags::Offer>{
                {options.labs.empty() ? "first" : "after-" + options.labs.front(), "A title"}};
        });
        return flags;
    }

private Q_SLOTS:
    void completesCommandLine_data()
    {
        QTest::addColumn<QString>("input");
        QTest::addColumn<QString>("expectedCompletions");
        const auto row = [](const char* typed, const char* offers) { QTest::newRow(typed) << typed << offers; };
        row("", "first\tA title\n");
        row("fi", "first\tA title\n");
        row("x", "");
        row("one ", "after-one\tA title\n"); // earlier arguments are taken into account
        row("--solve one ", "after-one\tA title\n"); // a boolean takes no value
        row("--le", "--level\tHow much to print\n"); // only the first sentence of the help
        row("--level ", "debug\t\ninfo\t\n");
        row("--level d", "debug\t\n");
        row("--level=d", "--level=debug\t\n");
        row("--solve=", "");
        row("--file ", ""); // the shell falls back to file names
        row("--c", "--compress\tCompress.\n");
        row("--no-c", "--no-compress\tTurn off: Compress.\n"); // --no- is offered only if it changes the default
        row("--no-s", "");
        row("--bogus ", "first\tA title\n"); // an unknown flag is reported only when the command runs
    }
    void completesCommandLine()
    {
        QFETCH(QString, input);
        QFETCH(QString, expectedCompletions);
        Options options;
        auto flags = makeFlags(options);
        std::vector<std::string> words{"--complete"};
        for (const auto& word : input.split(' '))
            words.push_back(word.toStdString());
        QVERIFY(flags.parse(words));
        QVERIFY(flags.helpWanted());
        QCOMPARE(QString::fromStdString(flags.help()), expectedCompletions);
    }

    void generatesManPage()
    {
        Options options;
        auto flags = makeFlags(options);
        QVERIFY(flags.parse({"--help-man"}));
        QVERIFY(flags.helpWanted());
        const auto page = flags.help();
        for (const char* part : {".TH HALAB\\-RUN 1 ", "\nhalab\\-run \\- Plays a lab\n", " [\\fILAB\\fR...]\n",
                 "\n.TP\n\\fB\\-\\-file\\fR=\\fIFILE\\fR\nA file, e.g. \\(aqa\\eb\\(aq.\n",
                 "\\fB\\-\\-level\\fR=\\fIinfo\\fR\n", "One of: debug, info.\n", "\\fB\\-\\-[no\\-]solve\\fR\n"})
            QVERIFY2(page.contains(part), (std::string(part) + "\nis not in\n" + page).c_str());
    }
};

HALAB_TEST(FlagsPagesTest, "flags_pages")
#include "flags_pages_test.moc"
