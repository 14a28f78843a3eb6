#include "gui/shell/window_geometry.h"

#include "gui/kit/theme/theme.h"

#include <QGuiApplication>
#include <QScreen>
#include <QSettings>
#include <QWidget>

#include <algorithm>

namespace halab::app {

namespace {

constexpr char geometryKey[] = "window/place", maximizedKey[] = "window/maximized";

/// Default window size and title bar height, in font heights. The window is 1440 × 900 pixels at the default text size.
constexpr double defaultWindowWidth = 110.8, defaultWindowHeight = 69.3, titleHeight = 3;

qint64 areaOf(const QRect& box) { return box.isEmpty() ? 0 : qint64(box.width()) * box.height(); }

} // namespace

QRect fitToScreens(const QRect& requested, const QList<QRect>& screenAreas, int titleBarHeight)
{
    if (screenAreas.isEmpty())
        return requested;
    const auto area = *std::ranges::max_element(
        screenAreas, [&](const QRect& a, const QRect& b) { return areaOf(a & requested) < areaOf(b & requested); });
    const QRect available = area.adjusted(0, titleBarHeight, 0, 0);
    QRect geometry(requested.topLeft(), requested.size().boundedTo(available.size()));
    geometry.moveLeft(std::clamp(geometry.left(), available.left(), available.right() + 1 - geometry.width()));
    geometry.moveTop(std::clamp(geometry.top(), available.top(), available.bottom() + 1 - geometry.height()));
    return geometry;
}

void restoreWindowGeometry(QWidget& window)
{
    QList<QRect> screenAreas;
    for (const auto* screen : QGuiApplication::screens())
        screenAreas << screen->availableGeometry();
    const int titleBarHeight = qRound(titleHeight * Theme::letter());
    const QSettings settings;
    const auto saved = settings.value(QLatin1String(geometryKey)).toRect();
    const QSize defaultSize(
        qRound(defaultWindowWidth * Theme::letter()), qRound(defaultWindowHeight * Theme::letter()));
    QRect centered(QPoint(), defaultSize);
    centered.moveCenter(window.screen()->availableGeometry().center());
    const auto geometry = fitToScreens(saved.isValid() ? saved : centered, screenAreas, titleBarHeight);
    window.setGeometry(geometry);
    const bool tooLarge = !saved.isValid() && geometry.size() != defaultSize;
    if (tooLarge || settings.value(QLatin1String(maximizedKey), false).toBool())
        window.setWindowState(window.windowState() | Qt::WindowMaximized);
}

void saveWindowGeometry(const QWidget& window)
{
    QSettings settings;
    settings.setValue(QLatin1String(geometryKey), window.normalGeometry());
    settings.setValue(QLatin1String(maximizedKey), window.isMaximized());
}

} // namespace halab::app
