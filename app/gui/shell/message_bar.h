#pragma once

#include <QFrame>

class QBoxLayout;

namespace halab::app {

class WrapLabel;

/// A bar above the topology view that shows a message for a few seconds.
class MessageBar : public QFrame {
    Q_OBJECT

public:
    explicit MessageBar(QWidget* parent);

    /// Shows a refusal or a warning.
    void showMessage(const QString& text) { display(text, "warning"); }
    void showHint(const QString& text) { display(text, "soft"); }
    /// Puts the bar into a column, where it takes room of its own.
    void placeIn(QBoxLayout& column, int index);
    /// Puts the bar over the upper edge of `view`, so that a message moves nothing. Clicks pass through it.
    void placeOver(QWidget& view);

Q_SIGNALS:
    void messageShown(const QString& text);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void display(const QString& text, const char* look);
    void followView();

    QWidget* m_view = nullptr; ///< Set by placeOver().

    WrapLabel* m_text;
    /// Incremented for each message, so that an earlier message's timer does not hide a later one.
    int m_messageCount = 0;
};

} // namespace halab::app
