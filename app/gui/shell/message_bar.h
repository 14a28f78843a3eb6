#pragma once

#include <QFrame>

#include <functional>

class QPushButton;

namespace halab::app {

class WrapLabel;

/// Over the picture: a message that goes away by itself, and with it the chance to take back what was done.
class MessageBar : public QFrame {
    Q_OBJECT

public:
    explicit MessageBar(QWidget* parent);

    void say(const QString& text);
    void offerUndo(const QString& text, std::function<void()> undo);

Q_SIGNALS:
    void said(const QString& text);
    void undone(); ///< the button that had the focus goes

private:
    void showFor(int milliseconds);

    WrapLabel* m_text;
    QPushButton* m_undo;
    std::function<void()> m_undoCommand;
    int m_messages = 0; ///< that were shown
};

} // namespace halab::app
