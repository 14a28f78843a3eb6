// Tests the merge of two edited versions of a text, on examples and on random edits.

#include "base/edit/line_merge.h"
#include "base/text.h"
#include "support/registry.h"

#include <QTest>

#include <algorithm>
#include <map>
#include <random>
#include <set>

using namespace halab;

class LineMergeTest : public QObject {
    Q_OBJECT

    static std::string toLines(QString text) { return text.replace(u'|', u'\n').toStdString() + "\n"; }

private Q_SLOTS:
    static void mergesExamples_data()
    {
        for (const char* column : {"base", "ours", "theirs", "oursWins", "theirsWins"})
            QTest::addColumn<QString>(column); // A bar separates lines.
        const auto add = [](const char* name, const QStringList& texts) {
            QTest::newRow(name) << texts[0] << texts[1] << texts[2] << texts[3] << texts.back();
        };
        add("distant changes", {"a|b|c", "A|b|c", "a|b|C", "A|b|C"});
        add("adjacent changes", {"a|b", "A|b", "a|B", "A|B"});
        add("the same change", {"a|b", "a|B", "a|B", "a|B"});
        add("a deletion and a change", {"a|b|c", "b|c", "a|b|C", "b|C"});
        add("a new job after a new host",
            {"- job: a|  - x", "- job: a|  - x|- job: b", "- job: a|  - x|  - y", "- job: a|  - x|  - y|- job: b"});
        add("one line", {"a|b|c|d", "a|1|c|d", "a|2|c|D", "a|1|c|D", "a|2|c|D"});
        add("a change of a deleted line", {"a|b|c", "a|B|c", "a|c", "a|B|c", "a|c"});
        add("a new key of a deleted job",
            {"- job: a|- job: b", "- job: a|- job: b|  path: /m", "- job: a", "- job: a|- job: b|  path: /m",
                "- job: a"});
    }
    static void mergesExamples()
    {
        QFETCH(const QString, base);
        QFETCH(const QString, ours);
        QFETCH(const QString, theirs);
        QFETCH(const QString, oursWins);
        QFETCH(const QString, theirsWins);
        for (const auto& [winner, expected] :
            {std::pair{edit::MergeSide::Ours, oursWins}, std::pair{edit::MergeSide::Theirs, theirsWins}}) {
            const auto merged = edit::mergeLines(toLines(base), toLines(ours), toLines(theirs), winner);
            QCOMPARE(merged.text, toLines(expected));
            QCOMPARE(merged.conflicts.empty(), oursWins == theirsWins);
        }
    }

    static void losesNoLineWithoutAConflict()
    {
        int clean = 0, conflicting = 0;
        for (unsigned seed = 0; seed < 2000; ++seed) {
            std::mt19937 random(seed);
            std::string base;
            std::map<char, std::string> versions;
            std::set<std::string> expected;
            for (int i = 0; i < 12; ++i) {
                const std::string line = "line " + std::to_string(i);
                base += line + "\n";
                expected.insert(line);
                for (const char side : {'a', 'b'}) {
                    if (random() % 8 == 0)
                        expected.erase(line);
                    else
                        versions[side] += line + "\n";
                    if (random() % 8 == 0)
                        versions[side] += *expected.insert(side + line).first + "\n";
                }
            }
            const auto merged = edit::mergeLines(base, versions['a'], versions['b'], edit::MergeSide::Ours);
            ++(merged.conflicts.empty() ? clean : conflicting);
            auto lines = splitAt(merged.text, '\n');
            std::erase(lines, "");
            std::ranges::sort(lines);
            QVERIFY2(!merged.conflicts.empty() || std::ranges::equal(lines, expected), std::to_string(seed).c_str());
            QCOMPARE(edit::mergeLines(base, base, versions['b'], edit::MergeSide::Ours).text, versions['b']);
            QCOMPARE(edit::mergeLines(base, versions['a'], base, edit::MergeSide::Theirs).text, versions['a']);
        }
        QVERIFY(clean > 200 && conflicting > 200);
    }
};

HALAB_TEST(LineMergeTest, "line_merge")
#include "line_merge_test.moc"
