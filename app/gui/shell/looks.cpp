#include "gui/shell/looks.h"

#include "gui/kit/theme/theme.h"

#include <QSettings>

#include <algorithm>
#include <array>

namespace halab::app {

void toggleTheme()
{
    Theme::instance().toggle();
    QSettings().setValue(
        QStringLiteral("theme"), Theme::instance().isDark() ? QStringLiteral("dark") : QStringLiteral("light"));
}

void changeTextSize(int by)
{
    constexpr std::array sizes{80, 90, 100, 110, 125, 150, 175, 200};
    constexpr int usual = 100;
    const int now = qRound(Theme::instance().textScale() * usual);
    int wanted = usual;
    if (by > 0)
        wanted = *std::min(std::upper_bound(sizes.begin(), sizes.end(), now), std::prev(sizes.end()));
    else if (by < 0)
        wanted = *std::prev(std::max(std::lower_bound(sizes.begin(), sizes.end(), now), std::next(sizes.begin())));
    Theme::instance().setTextScale(double(wanted) / usual);
    QSettings().setValue(QStringLiteral("textSize"), wanted);
}

} // namespace halab::app
