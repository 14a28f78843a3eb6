#pragma once

#include <QFrame>
#include <QList>
#include <QTextCursor>
#include <QTextEdit>

class QLabel;
class QLineEdit;
class QPlainTextEdit;

namespace halab::app {

/// Finds text in an editor: a field over its upper right corner. Enter goes to the next place, Shift+Enter to the one
/// before, Esc closes it.
class FindBar : public QFrame {
    Q_OBJECT

public:
    explicit FindBar(QPlainTextEdit* editor);

    /// With the selected word in it.
    void open();
    void go(int by);
    /// The text has changed.
    void look();
    void place();
    /// All that was found, for the editor to mark; nothing while it is closed.
    QList<QTextEdit::ExtraSelection> marks() const;

Q_SIGNALS:
    void changed(); ///< other places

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
