#include "common/closest_word.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace halab::app {

namespace {

constexpr qsizetype comparedLengthMax = 100;

/// Returns the number of insertions, deletions, substitutions and swaps of adjacent characters that turn `a` into `b`.
int typoDistance(const QString& a, const QString& b)
{
    QList<int> row(b.size() + 1), previous, beforePrevious;
    // NOLINTNEXTLINE(modernize-use-ranges): the web build lacks std::ranges::iota
    std::iota(row.begin(), row.end(), 0);
    for (qsizetype i = 1; i <= a.size(); ++i) {
        beforePrevious = std::exchange(previous, row);
        row[0] = int(i);
        for (qsizetype j = 1; j <= b.size(); ++j) {
            row[j] = std::min({previous[j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1), previous[j] + 1, row[j - 1] + 1});
            if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
                row[j] = std::min(row[j], beforePrevious[j - 2] + 1);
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
        if (const int distance = typoDistance(word, candidate.left(comparedLengthMax)); distance < bestDistance) {
            bestDistance = distance;
            best = candidate;
        }
    return best;
}

std::string formatSuggestion(const std::string& word, const QStringList& words)
{
    const auto closest = closestWord(QString::fromStdString(word), words);
    return closest.isEmpty() ? std::string() : " (did you mean '" + closest.toStdString() + "'?)";
}

} // namespace halab::app
