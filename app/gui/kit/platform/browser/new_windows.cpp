#include "gui/kit/platform/browser/new_windows.h"

#include "gui/kit/platform/browser/page_integration.h"
#include "gui/kit/platform/dialog_geometry.h"

#include <QEvent>
#include <QGuiApplication>
#include <QInputMethod>
#include <QScreen>
#include <QWindow>

#include <utility>

namespace halab::app {

namespace {

bool isDialogWindow(const QWidget& window)
{
    return window.windowType() == Qt::Dialog || window.windowType() == Qt::Sheet;
}

void fitToScreen(QWidget& dialog)
{
    if (dialog.isVisible())
        fitDialogInto(dialog, dialog.screen()->availableGeometry() - dialog.windowHandle()->frameMargins());
}

/// Fits `dialog` to the screen from the event loop, after Qt has given the dialog a size and position.
void fitToScreenLater(QWidget& dialog)
{
    QMetaObject::invokeMethod(
        &dialog, [&dialog] { fitToScreen(dialog); }, Qt::QueuedConnection);
}

void onDialogShown(QWidget& dialog)
{
    styleDialogFrames();
    fitToScreen(dialog);
    fitToScreenLater(dialog);
    QObject::connect(dialog.screen(), &QScreen::availableGeometryChanged, &dialog, [&dialog] { fitToScreen(dialog); });
}

} // namespace

bool NewWindowFilter::eventFilter(QObject* watched, QEvent* event)
{
    const auto type = event->type();
    if ((type != QEvent::WindowActivate && type != QEvent::Show && type != QEvent::Polish &&
            type != QEvent::LayoutRequest) ||
        !watched->isWidgetType())
        return false;
    auto& window = *static_cast<QWidget*>(watched);
    if (!window.isWindow())
        return false;
    const bool isDialog = isDialogWindow(window);
    if (isDialog && type == QEvent::Polish)
        hideDuplicateTitle(window);
    if (isDialog && type == QEvent::LayoutRequest)
        fitToScreenLater(window);
    if (type == QEvent::Polish || type == QEvent::LayoutRequest)
        return false;
    if (type == QEvent::WindowActivate) {
        if (!window.isVisible())
            m_initialFocus = window.focusWidget();
        return false;
    }
    if (isDialog)
        onDialogShown(window);
    if (m_initialFocus && m_initialFocus->window() == &window)
        std::exchange(m_initialFocus, nullptr)->setFocus(Qt::ActiveWindowFocusReason);
    // A new window's canvas takes the browser's focus. Give it back to the separate element that receives text input.
    if (window.isActiveWindow())
        QMetaObject::invokeMethod(
            this, [] { QGuiApplication::inputMethod()->show(); }, Qt::QueuedConnection);
    return false;
}

} // namespace halab::app
