#pragma once

// Spelling suggestions for mistyped keys and node names.

#include <QString>
#include <QStringList>

namespace halab::app {

/// Returns the entry of `words` closest to the misspelled `word`. Empty if none is close enough, or if `word` is in the
/// list.
QString closestWord(const QString& word, const QStringList& words);

} // namespace halab::app
