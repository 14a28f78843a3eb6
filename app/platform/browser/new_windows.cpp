#include "platform/browser/new_windows.h"

#include "platform/browser/page_manners.h"
#include "platform/dialog_room.h"

#include <QEvent>
#include <QGuiApplication>
#include <QInputMethod>
#include <QScreen>
#include <QWindow>

#include <utility>

namespace halab::app {

namespace new_windows_detail {

void fitTheScreen(QWidget& window)
{
    if (window.windowType() != Qt::Dialog && window.windowType() != Qt::Sheet)
        return;
    const auto fit = [&window] {
        if (window.isVisible())
            fitInto(window, window.screen()->availableGeometry() - window.windowHandle()->frameMargins());
    };
    dressFrames();
    fit();
    QMetaObject::invokeMethod(&window, fit, Qt::QueuedConnection); // it finds its place when it is shown
    QObject::connect(window.screen(), &QScreen::availableGeometryChanged, &window, fit); // the phone is turned
}

} // namespace new_windows_detail

bool NewWindows::eventFilter(QObject* watched, QEvent* event)
{
    const auto type = event->type();
    if ((type != QEvent::WindowActivate && type != QEvent::Show && type != QEvent::Polish) || !watched->isWidgetType())
        return false;
    auto& window = *static_cast<QWidget*>(watched);
    if (!window.isWindow())
        return false;
    if (type == QEvent::Polish) {
        sayTitleOnce(window);
        return false;
    }
    if (type == QEvent::WindowActivate) {
        if (!window.isVisible())
            m_chosen = window.focusWidget();
        return false;
    }
    new_windows_detail::fitTheScreen(window);
    if (m_chosen && m_chosen->window() == &window)
        std::exchange(m_chosen, nullptr)->setFocus(Qt::ActiveWindowFocusReason);
    // The window's picture takes the browser's focus when it appears; a field for text has an element of its own.
    if (window.isActiveWindow())
        QMetaObject::invokeMethod(
            this, [] { QGuiApplication::inputMethod()->show(); }, Qt::QueuedConnection);
    return false;
}

} // namespace halab::app
