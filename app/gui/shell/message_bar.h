#pragma once

#include <QFrame>

#include <functional>

class QPushButton;

namespace halab::app {

class WrapLabel;

/// A bar above the topology view that shows a message for a few seconds, optionally with an Undo button.
class MessageBar : public QFrame {
    Q_OBJECT

public:
    explicit MessageBar(QWidget* parent);

    void showMessage(const QString& text);
    void offerUndo(const QString& text, std::function<void()> undo);

Q_SIGNALS:
    void messageShown(const QString& text);
    void undone(); ///< Emitted after Undo was clicked. The button disappears, so the focus must move elsewhere.

private:
    void showFor(int milliseconds);

    WrapLabel* m_text;
    QPushButton* m_undo;
    std::function<void()> m_undoCommand;
    /// Incremented for each message, so that an earlier message's timer does not hide a later one.
    int m_messageCount = 0;
};

} // namespace halab::app
