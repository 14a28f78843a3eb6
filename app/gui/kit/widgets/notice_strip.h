#pragma once

#include <QFrame>

class QBoxLayout;
class QPushButton;

namespace halab::app {

class WrapLabel;

/// A non-modal bar at the top of the window, with a short message and buttons. In narrow windows the buttons move below
/// the text. The bar is hidden while it has no message.
class NoticeStrip : public QFrame {
public:
    /// Creates the notice bar, initially hidden. `name` becomes the Qt object name of its message label.
    NoticeStrip(const QString& name, QWidget* parent);

    QString text() const;

protected:
    QPushButton* addButton(const QString& name, const QString& text = {});
    /// Shows `text`, styled by the style sheet property `role`. An empty text hides the bar.
    void showText(const QString& text, const QString& role = {});
    /// Makes screen readers announce the message immediately.
    void announce();

    void resizeEvent(QResizeEvent* event) override;

private:
    QBoxLayout* m_layout;
    QBoxLayout* m_buttonLayout;
    WrapLabel* m_label;
};

} // namespace halab::app
