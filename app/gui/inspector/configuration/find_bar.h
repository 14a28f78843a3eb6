#pragma once

#include <QFrame>
#include <QList>
#include <QTextCursor>
#include <QTextEdit>

class QLabel;
class QLineEdit;
class QPlainTextEdit;

namespace halab::app {

/// A search bar over the top right corner of an editor. Enter goes to the next match, Shift+Enter to the previous one,
/// and Esc closes it. In the field for the replacement, Enter replaces one match.
class FindBar : public QFrame {
    Q_OBJECT

public:
    explicit FindBar(QPlainTextEdit* editor);

    /// Shows and focuses the bar, using the editor's selection as the query.
    void open(bool withReplacement);
    /// Selects the next (1) or previous (-1) match, wrapping around.
    void goToMatch(int direction);
    /// Searches again after the document or the query has changed.
    void updateMatches();
    void updatePosition();
    /// Returns the highlights for the editor to show. Empty while the bar is closed.
    QList<QTextEdit::ExtraSelection> matchHighlights() const;

Q_SIGNALS:
    void matchesChanged(); ///< Emitted when matchHighlights() changes.

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void close();
    void buildReplaceRow();
    /// Replaces the selected match, if there is one, and selects the next.
    void replaceMatch();
    void replaceAllMatches();
    void updateCountLabel();

    QPlainTextEdit& m_editor;
    QLineEdit* m_queryField;
    QLabel* m_countLabel;
    QWidget* m_replaceRow;
    QLineEdit* m_replacementField;
    QList<QTextCursor> m_matches;
};

} // namespace halab::app
