// Compares findHunks() with the textbook table for the longest common subsequence, and tries it on long texts.

#include "base/edit/line_diff.h"
#include "support/registry.h"

#include <QTest>

#include <algorithm>
#include <random>

using namespace halab;

namespace {

using TestLines = std::vector<std::string>;

TestLines makeRandomLines(std::mt19937& random, std::size_t count, unsigned distinctCount)
{
    TestLines out(count);
    std::ranges::generate(out, [&] { return std::to_string(random() % distinctCount); });
    return out;
}

int countCommonLines(const TestLines& first, const TestLines& second)
{
    std::vector<int> row(second.size() + 1);
    for (const std::string& line : first) {
        const auto above = row;
        for (std::size_t i = 0; i < second.size(); ++i)
            row[i + 1] = line == second[i] ? above[i] + 1 : std::max(row[i], above[i + 1]);
    }
    return row.back();
}

/// Returns the number of lines that the hunks keep, or -1 if they do not turn `old` into `updated`.
int countKeptLines(const TestLines& updated, const TestLines& old)
{
    TestLines rebuilt;
    int kept = int(old.size());
    auto next = old.begin();
    for (const edit::DiffHunk& hunk : edit::findHunks(updated, old)) {
        rebuilt.insert(rebuilt.end(), next, old.begin() + hunk.originalFrom);
        rebuilt.insert(rebuilt.end(), updated.begin() + hunk.from, updated.begin() + hunk.to);
        next = old.begin() + hunk.originalTo;
        kept -= hunk.originalTo - hunk.originalFrom;
    }
    rebuilt.insert(rebuilt.end(), next, old.end());
    return rebuilt == updated ? kept : -1;
}

} // namespace

class LineDiffTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void keepsLongestCommonSubsequence()
    {
        for (unsigned seed = 0; seed < 3000; ++seed) {
            std::mt19937 random(seed);
            const auto old = makeRandomLines(random, random() % 30, 1 + seed % 9);
            const auto updated = makeRandomLines(random, random() % 30, 1 + seed % 7);
            QVERIFY2(countKeptLines(updated, old) == countCommonLines(updated, old), std::to_string(seed).c_str());
        }
    }

    void addsRepeatedLinesLast()
    {
        const auto hunks = edit::findHunks(TestLines{"x", "a", "b", "a", "b", "y"}, TestLines{"a", "b"});
        QCOMPARE(hunks.size(), 2);
        QCOMPARE(hunks.back().from, 3);
    }

    void findsManyChangesInLongText()
    {
        std::mt19937 random(1);
        const auto old = makeRandomLines(random, 60'000, 500);
        auto updated = old;
        for (std::size_t i = 0; i < updated.size(); i += 4)
            updated[i] = "changed";
        QCOMPARE(countKeptLines(updated, old), 45'000);
        for (std::size_t i = 0; i < updated.size(); i += 20)
            updated[i] = old[i + 1];
        QVERIFY(countKeptLines(updated, old) >= 44'900);
    }

    void staysCorrectBeyondItsLimits()
    {
        std::mt19937 random(1);
        const auto old = makeRandomLines(random, 300'000, 4);
        QVERIFY(countKeptLines(makeRandomLines(random, 300'000, 4), old) > 0);
    }

    void changedLineKeepsItsEnding()
    {
        QCOMPARE(edit::encodeLikeOriginal("a\nB\nc\nd\n", "a\r\nb\nc\r\n").value(), "a\r\nB\nc\r\nd\r\n");
    }
};

HALAB_TEST(LineDiffTest, "line_diff")
#include "line_diff_test.moc"
