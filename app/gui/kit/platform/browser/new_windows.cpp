#include "gui/kit/platform/browser/new_windows.h"

#include "gui/kit/platform/browser/page_manners.h"
#include "gui/kit/platform/dialog_room.h"

#include <QEvent>
#include <QGuiApplication>
#include <QInputMethod>
#include <QScreen>
#include <QWindow>

#include <utility>

namespace halab::app {

namespace new_windows_detail {

bool isDialog(const QWidget& window) { return window.windowType() == Qt::Dialog || window.windowType() == Qt::Sheet; }

void fitTheScreen(QWidget& dialog)
{
    if (dialog.isVisible())
        fitInto(dialog, dialog.screen()->availableGeometry() - dialog.windowHandle()->frameMargins());
}

/// Fits the dialog after Qt has given it a size and position.
void fitSoon(QWidget& dialog)
{
    QMetaObject::invokeMethod(
        &dialog, [&dialog] { fitTheScreen(dialog); }, Qt::QueuedConnection);
}

void receive(QWidget& dialog)
{
    dressFrames();
    fitTheScreen(dialog);
    fitSoon(dialog);
    QObject::connect(dialog.screen(), &QScreen::availableGeometryChanged, &dialog, [&dialog] { fitTheScreen(dialog); });
}

} // namespace new_windows_detail

bool NewWindows::eventFilter(QObject* watched, QEvent* event)
{
    const auto type = event->type();
    if ((type != QEvent::WindowActivate && type != QEvent::Show && type != QEvent::Polish &&
            type != QEvent::LayoutRequest) ||
        !watched->isWidgetType())
        return false;
    auto& window = *static_cast<QWidget*>(watched);
    if (!window.isWindow())
        return false;
    const bool isDialog = new_windows_detail::isDialog(window);
    if (isDialog && type == QEvent::Polish)
        sayTitleOnce(window);
    if (isDialog && type == QEvent::LayoutRequest)
        new_windows_detail::fitSoon(window);
    if (type == QEvent::Polish || type == QEvent::LayoutRequest)
        return false;
    if (type == QEvent::WindowActivate) {
        if (!window.isVisible())
            m_chosen = window.focusWidget();
        return false;
    }
    if (isDialog)
        new_windows_detail::receive(window);
    if (m_chosen && m_chosen->window() == &window)
        std::exchange(m_chosen, nullptr)->setFocus(Qt::ActiveWindowFocusReason);
    // A new window's canvas takes the browser's focus. Give it back to the separate element that receives text input.
    if (window.isActiveWindow())
        QMetaObject::invokeMethod(
            this, [] { QGuiApplication::inputMethod()->show(); }, Qt::QueuedConnection);
    return false;
}

} // namespace halab::app
