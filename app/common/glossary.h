#pragma once

// What the words of alerting mean: resources/glossary.yaml, in the program's language.

#include <QHash>
#include <QList>
#include <QRegularExpression>
#include <QString>
#include <QStringList>

#include <string>

namespace halab::app {

struct Term {
    QString name, text;
    QString english; ///< its English name where the program speaks another language and the name differs
    QStringList forms; ///< as texts have it: "peer", "peers"
};

class Glossary {
public:
    /// In the language that the program speaks now.
    static const Glossary& instance();
    /// In English where there is no such language.
    explicit Glossary(const std::string& language);

    const QList<Term>& terms() const { return m_terms; } ///< in the order of the alphabet
    /// The terms whose name has these letters, then those whose explanation has them. Without letters all terms.
    QList<Term> search(const QString& letters) const;

    struct Use {
        qsizetype at = 0, size = 0;
        int term = 0; ///< its place in terms()
    };
    /// Where a text uses terms, in any case of letters. Parts of longer words, such as "peer-timeout", do not count.
    QList<Use> usesIn(const QString& text) const;

private:
    QList<Term> m_terms;
    QHash<QString, int> m_places; ///< in terms(), by form in small letters
    QRegularExpression m_forms;
};

} // namespace halab::app
