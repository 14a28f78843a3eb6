#include "gui/kit/widgets/controls/button_menu.h"

#include <QMenu>
#include <QMouseEvent>
#include <QScreen>
#include <QToolButton>

namespace halab::app {

namespace {

/// Returns the global position for the menu: below the button, or above it if it only fits there.
QPoint popupMenuPosition(const QToolButton& button, const QMenu& menu)
{
    const auto below = button.mapToGlobal(QPoint(0, button.height()));
    const int menuHeight = menu.sizeHint().height();
    const bool overflowsScreen = below.y() + menuHeight > button.screen()->availableGeometry().bottom();
    const auto above = button.mapToGlobal(QPoint(0, -menuHeight));
    return overflowsScreen && above.y() >= button.screen()->availableGeometry().top() ? above : below;
}

/// Lets a click on a menu's button close the open menu. Without this guard, Qt would close the menu and then replay the
/// mouse press on the button, which reopens the menu.
class MenuReopenGuard : public QObject {
public:
    MenuReopenGuard(QToolButton& button, QMenu& menu)
        : QObject(&menu)
        , m_button(button)
        , m_menu(menu)
    {
        menu.installEventFilter(this);
    }

    bool eventFilter(QObject* /*watched*/, QEvent* event) override
    {
        if (event->type() == QEvent::MouseButtonPress) {
            const auto globalPos = static_cast<QMouseEvent*>(event)->globalPosition().toPoint();
            m_menu.setAttribute(Qt::WA_NoMouseReplay, m_button.rect().contains(m_button.mapFromGlobal(globalPos)));
        }
        return false;
    }

private:
    QToolButton& m_button;
    QMenu& m_menu;
};

} // namespace

void attachPopupMenu(QToolButton& button, QMenu* menu)
{
    button.setMenu(menu);
    button.setPopupMode(QToolButton::InstantPopup);
    QObject::disconnect(&button, SIGNAL(pressed()), &button, nullptr); // disable the blocking built-in popup
    new MenuReopenGuard(button, *menu);
    QObject::connect(menu, &QMenu::aboutToHide, &button, [&button] { button.setDown(false); });
    QObject::connect(
        &button, &QToolButton::pressed, menu, [&button, menu] { menu->popup(popupMenuPosition(button, *menu)); });
}

} // namespace halab::app
