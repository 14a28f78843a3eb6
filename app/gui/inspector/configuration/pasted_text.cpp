#include "gui/inspector/configuration/pasted_text.h"

#include <QStringList>

#include <algorithm>
#include <limits>

namespace halab::app {

namespace {

/// Estimates the original indentation of the first pasted line from the lines after it. That indentation is lost if the
/// copied selection started in the middle of the line.
int guessFirstLineIndent(const QStringList& lines, int followingIndent)
{
    constexpr int step = 2;
    const bool opensList = lines[0].trimmed().endsWith(u':') && lines.value(1).trimmed().startsWith(u'-');
    const bool goesDeeper = lines[0].startsWith(QStringLiteral("- ")) || lines[0].trimmed().endsWith(u':');
    return std::max(0, followingIndent - (goesDeeper && !opensList ? step : 0));
}

} // namespace

QString reindentPastedYaml(const QString& text, const QString& linePrefix)
{
    if (linePrefix.isEmpty() || !linePrefix.trimmed().isEmpty())
        return text;
    auto lines = text.split(u'\n');
    int followingIndent = std::numeric_limits<int>::max();
    for (qsizetype i = 1; i < lines.size(); ++i)
        if (!lines[i].trimmed().isEmpty())
            followingIndent = std::min(followingIndent, countLeadingSpaces(lines[i]));
    const bool isSingleLine = followingIndent == std::numeric_limits<int>::max();
    const int firstIndent = countLeadingSpaces(lines[0]);
    const int sourceIndent =
        firstIndent > 0 || isSingleLine ? firstIndent : guessFirstLineIndent(lines, followingIndent);
    lines[0] = lines[0].mid(firstIndent);
    for (qsizetype i = 1; i < lines.size(); ++i) {
        const int spaces = std::max(0, int(linePrefix.size()) + countLeadingSpaces(lines[i]) - sourceIndent);
        lines[i] = lines[i].trimmed().isEmpty() ? QString()
                                                : QString(spaces, u' ') + lines[i].mid(countLeadingSpaces(lines[i]));
    }
    return lines.join(u'\n');
}

int countLeadingSpaces(const QString& line)
{
    int spaces = 0;
    while (spaces < line.size() && line[spaces] == u' ')
        ++spaces;
    return spaces;
}

} // namespace halab::app
