#include "gui/shell/menus/appearance.h"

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

void changeTextSize(int direction)
{
    constexpr std::array sizes{80, 90, 100, 110, 125, 150, 175, 200};
    constexpr int defaultPercent = 100;
    const int currentPercent = qRound(Theme::instance().textScale() * defaultPercent);
    int newPercent = defaultPercent;
    if (direction > 0)
        newPercent = *std::min(std::ranges::upper_bound(sizes, currentPercent), std::prev(sizes.end()));
    else if (direction < 0)
        newPercent = *std::prev(std::max(std::ranges::lower_bound(sizes, currentPercent), std::next(sizes.begin())));
    Theme::instance().setTextScale(double(newPercent) / defaultPercent);
    QSettings().setValue(QStringLiteral("textSize"), newPercent);
}

} // namespace halab::app
