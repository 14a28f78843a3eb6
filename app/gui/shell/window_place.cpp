#include "gui/shell/window_place.h"

#include "gui/kit/theme/theme.h"

#include <QGuiApplication>
#include <QScreen>
#include <QSettings>
#include <QWidget>

#include <algorithm>

namespace halab::app {

namespace {

constexpr char placeKey[] = "window/place", maximizedKey[] = "window/maximized";

/// In characters. The window is 1440 × 900 pixels at the default text size.
constexpr double usualWidth = 110.8, usualHeight = 69.3, titleHeight = 3;

qint64 areaOf(const QRect& box) { return box.isEmpty() ? 0 : qint64(box.width()) * box.height(); }

} // namespace

QRect placeWithin(const QRect& wanted, const QList<QRect>& freeAreas, int title)
{
    if (freeAreas.isEmpty())
        return wanted;
    const auto area = *std::max_element(freeAreas.begin(), freeAreas.end(),
        [&](const QRect& a, const QRect& b) { return areaOf(a & wanted) < areaOf(b & wanted); });
    const QRect room = area.adjusted(0, title, 0, 0);
    QRect place(wanted.topLeft(), wanted.size().boundedTo(room.size()));
    place.moveLeft(std::clamp(place.left(), room.left(), room.right() + 1 - place.width()));
    place.moveTop(std::clamp(place.top(), room.top(), room.bottom() + 1 - place.height()));
    return place;
}

void placeWindow(QWidget& window)
{
    QList<QRect> free;
    for (const auto* screen : QGuiApplication::screens())
        free << screen->availableGeometry();
    const int title = qRound(titleHeight * Theme::letter());
    const QSettings settings;
    const auto kept = settings.value(QLatin1String(placeKey)).toRect();
    const QSize usual(qRound(usualWidth * Theme::letter()), qRound(usualHeight * Theme::letter()));
    QRect wanted(QPoint(), usual);
    wanted.moveCenter(window.screen()->availableGeometry().center());
    const auto place = placeWithin(kept.isValid() ? kept : wanted, free, title);
    window.setGeometry(place);
    const bool tooLarge = !kept.isValid() && place.size() != usual;
    if (tooLarge || settings.value(QLatin1String(maximizedKey), false).toBool())
        window.setWindowState(window.windowState() | Qt::WindowMaximized);
}

void keepPlace(const QWidget& window)
{
    QSettings settings;
    settings.setValue(QLatin1String(placeKey), window.normalGeometry());
    settings.setValue(QLatin1String(maximizedKey), window.isMaximized());
}

} // namespace halab::app
