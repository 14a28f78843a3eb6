#pragma once

#include <QFrame>

#include <functional>

class QPushButton;

namespace halab::app {

class WrapLabel;

/// Above every page: sentences that stay until they are dismissed, and that keep nobody from working.
class NoticeBar : public QFrame {
    Q_OBJECT

public:
    explicit NoticeBar(QWidget* parent);

    /// Below those that are there.
    void say(const QString& text);
    /// The same with a button.
    void offer(const QString& text, const QString& button, const std::function<void()>& then);
    void clear();
    QString text() const; ///< empty while nothing is shown

private:
    WrapLabel* m_text;
    QPushButton* m_offer;
    std::function<void()> m_then;
};

} // namespace halab::app
