#pragma once

// What was evaluated before, the youngest first; kept between sessions.

#include <QStringList>

namespace halab::app {

class ExpressionHistory {
public:
    ExpressionHistory();

    /// The same text is kept once.
    void add(const QString& expression);
    const QStringList& entries() const { return m_entries; }
    void clear();

    /// Goes through the entries as a shell does. `current` is what stands in the editor when the way begins, and is come
    /// back to at its end. Null: there is nothing further.
    QString step(int direction, const QString& current);
    void leave() { m_at = -1; }

    static constexpr qsizetype entriesMax = 50;

private:
    QStringList m_entries;
    QString m_draft;
    qsizetype m_at = -1; ///< −1: at the draft
};

} // namespace halab::app
