#include "gui/kit/widgets/screens.h"

#include <QGuiApplication>
#include <QScreen>
#include <QWidget>

#include <algorithm>

namespace halab::app {

QScreen* otherScreen(const QScreen* current)
{
    const auto screens = QGuiApplication::screens();
    const auto found = std::ranges::find_if(screens, [current](const QScreen* screen) {
        return screen != current && !screen->geometry().intersects(current->geometry()); // skip mirrored screens
    });
    return found == screens.end() ? nullptr : *found;
}

void showFullScreenOn(QWidget& window, const QScreen* screen)
{
    window.setGeometry(screen->geometry());
    window.showFullScreen();
}

} // namespace halab::app
