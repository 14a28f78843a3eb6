#pragma once

// Scales pixel sizes, which were designed for a 13-pixel font, to the current font size.

#include "gui/kit/theme/theme.h"

namespace halab::app {

inline int scaledToFont(int pixels)
{
    constexpr int designFontSize = 13;
    return pixels * Theme::letter() / designFontSize;
}

} // namespace halab::app
