#pragma once

// Spelling suggestions for mistyped keys, names, commands and flags.

#include <QString>
#include <QStringList>

#include <string>

namespace halab::app {

/// Returns the entry of `words` closest to the misspelled `word`. Empty if none is close enough, or if `word` is in the
/// list.
QString closestWord(const QString& word, const QStringList& words);

/// Returns " (did you mean 'check'?)" for a command-line error, or an empty string if no entry of `words` is close.
std::string formatSuggestion(const std::string& word, const QStringList& words);

} // namespace halab::app
