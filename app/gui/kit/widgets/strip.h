#pragma once

#include <QFrame>

class QBoxLayout;
class QPushButton;

namespace halab::app {

class WrapLabel;

/// At the window's upper edge: a few sentences and their buttons, which stand below them on a phone. It keeps nobody
/// from working, and is hidden until it has something to say.
class Strip : public QFrame {
public:
    /// `name` is the object name of its text.
    Strip(const QString& name, QWidget* parent);

    QString text() const;

protected:
    QPushButton* addButton(const QString& name, const QString& text = {});
    /// `role` is the look of the text. Without a text the strip goes.
    void showText(const QString& text, const QString& role = {});
    /// Has a screen reader read the text at once.
    void announce();

    void resizeEvent(QResizeEvent* event) override;

private:
    QBoxLayout* m_parts;
    QBoxLayout* m_buttons;
    WrapLabel* m_text;
};

} // namespace halab::app
