#include "gui/inspector/configuration/closest_word.h"

#include <algorithm>
#include <vector>

namespace halab::app {

namespace {

constexpr qsizetype comparedLengthMax = 100;

/// Returns the number of insertions, deletions and substitutions that turn `a` into `b`.
int levenshteinDistance(const QString& a, const QString& b)
{
    std::vector<int> row(std::size_t(b.size() + 1));
    for (std::size_t i = 0; i < row.size(); ++i)
        row[i] = int(i);
    for (qsizetype i = 1; i <= a.size(); ++i) {
        int diagonal = row[0];
        row[0] = int(i);
        for (qsizetype j = 1; j <= b.size(); ++j) {
            const int substitutionCost = diagonal + (a[i - 1] == b[j - 1] ? 0 : 1);
            diagonal = row[std::size_t(j)];
            row[std::size_t(j)] = std::min({substitutionCost, diagonal + 1, row[std::size_t(j - 1)] + 1});
        }
    }
    return row.back();
}

} // namespace

QString closestWord(const QString& word, const QStringList& words)
{
    if (word.size() > comparedLengthMax || words.contains(word))
        return {};
    QString best;
    int bestDistance = std::min(3, std::max(1, int(word.size()) / 3)) + 1;
    for (const auto& candidate : words)
        if (const int distance = levenshteinDistance(word, candidate.left(comparedLengthMax));
            distance < bestDistance) {
            bestDistance = distance;
            best = candidate;
        }
    return best;
}

} // namespace halab::app
