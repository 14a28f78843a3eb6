#pragma once

#include <QFrame>

namespace halab::app {

class WrapLabel;

/// A bar above the topology view that shows a message for a few seconds.
class MessageBar : public QFrame {
    Q_OBJECT

public:
    explicit MessageBar(QWidget* parent);

    void showMessage(const QString& text);

Q_SIGNALS:
    void messageShown(const QString& text);

private:
    WrapLabel* m_text;
    /// Incremented for each message, so that an earlier message's timer does not hide a later one.
    int m_messageCount = 0;
};

} // namespace halab::app
