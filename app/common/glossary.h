#pragma once

// The glossary of alerting terms, loaded from resources/glossary.yaml in the UI language.

#include <QHash>
#include <QList>
#include <QRegularExpression>
#include <QString>
#include <QStringList>

#include <string>

namespace halab::app {

struct GlossaryTerm {
    /// The term and its definition.
    QString name, text;
    QString englishName; ///< The term's English name. Empty if it is the same as `name`.
    QStringList forms; ///< The word forms to recognize in texts: "peer", "peers".
};

class Glossary {
public:
    /// Returns the glossary for the current UI language.
    static const Glossary& instance();
    /// Loads the glossary in `language`, falling back to English for untranslated terms.
    explicit Glossary(const std::string& language);

    const QList<GlossaryTerm>& terms() const { return m_terms; } ///< Returns all glossary terms, sorted alphabetically.
    /// Returns the terms whose name contains `query`, followed by those whose definition does. An empty query matches
    /// all terms.
    QList<GlossaryTerm> search(const QString& query) const;

    struct Occurrence {
        qsizetype offset = 0, size = 0;
        int termIndex = 0; ///< The glossary term that was found, as an index into Glossary::terms().
    };
    /// Finds the glossary terms in `text`, ignoring case. Parts of longer words, such as "peer-timeout", do not match.
    QList<Occurrence> findOccurrences(const QString& text) const;

private:
    QList<GlossaryTerm> m_terms;
    QHash<QString, int> m_indexByForm; ///< Maps a lowercase word form to its index in terms().
    /// Matches any word form of any term.
    QRegularExpression m_formsPattern;
};

} // namespace halab::app
