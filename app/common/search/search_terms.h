#pragma once

// Reduces English, German and French text to search terms, so that "paged twice" and "duplicate notifications" are
// equal. LabSearch applies it to the query and to the labs.

#include <QString>
#include <QStringList>

namespace halab::app {

/// Splits `text` into lowercase words without accents, and drops filler words such as "why" and "my". An identifier
/// such as cluster.peer or group_wait stays one word.
QStringList splitSearchWords(const QString& text);

/// Removes the endings of plurals, tenses and nouns from a result of splitSearchWords().
QString stemSearchWord(QString word);

/// Returns the term that all forms and synonyms of `word` share.
QString toSearchTerm(const QString& word);

/// Returns all words that have a synonym.
const QStringList& synonymWords();

/// Returns true for a word that operators use in any report, such as "pods". It says little about the symptom.
bool isGenericSearchWord(const QString& word);

} // namespace halab::app
