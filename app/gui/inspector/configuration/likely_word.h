#pragma once

#include <QString>
#include <QStringList>

namespace halab::app {

/// The one of `words` that somebody meant who wrote `word`; empty where none is close, or `word` is one of them.
QString likelyWord(const QString& word, const QStringList& words);

} // namespace halab::app
