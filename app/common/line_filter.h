#pragma once

// Narrows logs and metrics to the lines that a user asks for, in the window and at the prompt.

#include <QStringList>

#include <algorithm>

namespace halab::app {

/// Returns true if `line` contains each word of `filter`, in any case. A word that starts with "!" must be absent.
inline bool matchesLineFilter(const QString& line, const QString& filter)
{
    return std::ranges::all_of(filter.split(u' ', Qt::SkipEmptyParts), [&](const QString& word) {
        const bool isNegated = word.size() > 1 && word.startsWith(u'!');
        return line.contains(word.mid(isNegated ? 1 : 0), Qt::CaseInsensitive) != isNegated;
    });
}

} // namespace halab::app
