#include "gui/inspector/configuration/pasted_text.h"

#include <QStringList>

#include <algorithm>
#include <limits>

namespace halab::app {

namespace {

int blanksBefore(const QString& line)
{
    int blanks = 0;
    while (blanks < line.size() && line[blanks] == u' ')
        ++blanks;
    return blanks;
}

/// Estimates the first line's original indentation from the following lines. It is lost when a selection starts
/// mid-line.
int blanksLeftBehind(const QStringList& lines, int nextBlanks)
{
    constexpr int step = 2;
    const bool opensList = lines[0].trimmed().endsWith(u':') && lines.value(1).trimmed().startsWith(u'-');
    const bool goesDeeper = lines[0].startsWith(QStringLiteral("- ")) || lines[0].trimmed().endsWith(u':');
    return std::max(0, nextBlanks - (goesDeeper && !opensList ? step : 0));
}

} // namespace

QString pastedText(const QString& text, const QString& before)
{
    if (before.isEmpty() || !before.trimmed().isEmpty())
        return text;
    auto lines = text.split(u'\n');
    int nextBlanks = std::numeric_limits<int>::max();
    for (qsizetype i = 1; i < lines.size(); ++i)
        if (!lines[i].trimmed().isEmpty())
            nextBlanks = std::min(nextBlanks, blanksBefore(lines[i]));
    const bool isAlone = nextBlanks == std::numeric_limits<int>::max();
    const int own = blanksBefore(lines[0]);
    const int brought = own > 0 || isAlone ? own : blanksLeftBehind(lines, nextBlanks);
    lines[0] = lines[0].mid(own);
    for (qsizetype i = 1; i < lines.size(); ++i) {
        const int blanks = std::max(0, int(before.size()) + blanksBefore(lines[i]) - brought);
        lines[i] =
            lines[i].trimmed().isEmpty() ? QString() : QString(blanks, u' ') + lines[i].mid(blanksBefore(lines[i]));
    }
    return lines.join(u'\n');
}

} // namespace halab::app
