#include "gui/kit/widgets/screens.h"

#include <QGuiApplication>
#include <QScreen>
#include <QWidget>

#include <algorithm>

namespace halab::app {

QScreen* otherScreen(const QScreen* own)
{
    const auto screens = QGuiApplication::screens();
    const auto found = std::ranges::find_if(screens, [own](const QScreen* one) {
        return one != own && !one->geometry().intersects(own->geometry()); // skip mirrored screens
    });
    return found == screens.end() ? nullptr : *found;
}

void fillScreen(QWidget& window, const QScreen* screen)
{
    window.setGeometry(screen->geometry());
    window.showFullScreen();
}

} // namespace halab::app
