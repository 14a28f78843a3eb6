#pragma once

#include <QFrame>

class QMenu;
class QPushButton;

namespace halab::app {

class WrapLabel;

/// A card of the start page with a title, one sentence, and the buttons that act on it.
class ActionCard : public QFrame {
public:
    explicit ActionCard(QWidget* parent);

    void setTexts(const QString& title, const QString& description);
    void setDescriptionVisible(bool isVisible);
    QPushButton* addButton(const char* name, const QString& text);
    /// Adds a button that opens `menu` below itself.
    QPushButton* addMenuButton(const char* name, const QString& text, QMenu* menu);

private:
    WrapLabel* m_title;
    WrapLabel* m_description;
    QWidget* m_buttons;
};

} // namespace halab::app
