#pragma once

// The glossary of alerting terms, loaded from resources/glossary.yaml in the UI language.

#include <QHash>
#include <QList>
#include <QRegularExpression>
#include <QString>
#include <QStringList>

#include <string>

namespace halab::app {

struct Term {
    /// The term and its definition.
    QString name, text;
    QString english; ///< Empty unless it differs from `name`.
    QStringList forms; ///< The word forms to recognize in texts: "peer", "peers".
};

class Glossary {
public:
    /// Returns the glossary for the current UI language.
    static const Glossary& instance();
    /// Loads the glossary in `language`, falling back to English for untranslated terms.
    explicit Glossary(const std::string& language);

    const QList<Term>& terms() const { return m_terms; } ///< Sorted alphabetically.
    /// Returns the terms whose name contains `query`, followed by those whose definition does. An empty query matches
    /// all terms.
    QList<Term> search(const QString& letters) const;

    struct Use {
        qsizetype at = 0, size = 0;
        int term = 0; ///< Index into terms().
    };
    /// Finds the glossary terms in `text`, ignoring case. Parts of longer words, such as "peer-timeout", do not match.
    QList<Use> usesIn(const QString& text) const;

private:
    QList<Term> m_terms;
    QHash<QString, int> m_places; ///< Maps a lowercase word form to its index in terms().
    /// Matches any word form of any term.
    QRegularExpression m_forms;
};

} // namespace halab::app
