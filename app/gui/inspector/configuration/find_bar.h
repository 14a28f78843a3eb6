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
/// and Esc closes it.
class FindBar : public QFrame {
    Q_OBJECT

public:
    explicit FindBar(QPlainTextEdit* editor);

    /// Shows and focuses the bar, using the editor's selection as the query.
    void open();
    /// Selects the next (1) or previous (-1) match, wrapping around.
    void go(int by);
    /// Searches again after the document or the query has changed.
    void look();
    void place();
    /// Returns the highlights for the editor to show. Empty while the bar is closed.
    QList<QTextEdit::ExtraSelection> marks() const;

Q_SIGNALS:
    void changed(); ///< Emitted when matchHighlights() changes.

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void close();
    void tell();

    QPlainTextEdit& m_editor;
    QLineEdit* m_text;
    QLabel* m_count;
    QList<QTextCursor> m_found;
};

} // namespace halab::app
