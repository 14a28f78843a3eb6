#include "gui/inspector/configuration/likely_word.h"

#include <algorithm>
#include <vector>

namespace halab::app {

namespace {

constexpr qsizetype comparedMax = 100;

/// Returns the number of insertions, deletions and substitutions that turn `a` into `b`.
int lettersBetween(const QString& a, const QString& b)
{
    std::vector<int> row(std::size_t(b.size() + 1));
    for (std::size_t i = 0; i < row.size(); ++i)
        row[i] = int(i);
    for (qsizetype i = 1; i <= a.size(); ++i) {
        int before = row[0];
        row[0] = int(i);
        for (qsizetype j = 1; j <= b.size(); ++j) {
            const int changed = before + (a[i - 1] == b[j - 1] ? 0 : 1);
            before = row[std::size_t(j)];
            row[std::size_t(j)] = std::min({changed, before + 1, row[std::size_t(j - 1)] + 1});
        }
    }
    return row.back();
}

} // namespace

QString likelyWord(const QString& word, const QStringList& words)
{
    if (word.size() > comparedMax || words.contains(word))
        return {};
    QString best;
    int fewest = std::min(3, std::max(1, int(word.size()) / 3)) + 1;
    for (const auto& one : words)
        if (const int letters = lettersBetween(word, one.left(comparedMax)); letters < fewest) {
            fewest = letters;
            best = one;
        }
    return best;
}

} // namespace halab::app
