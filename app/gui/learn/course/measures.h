#pragma once

// Scales pixel sizes, which were designed for a 13-pixel font, to the current font size.

#include "gui/kit/theme/theme.h"

namespace halab::app {

inline int atTextSize(int pixels)
{
    constexpr int drawnFor = 13;
    return pixels * Theme::letter() / drawnFor;
}

} // namespace halab::app
