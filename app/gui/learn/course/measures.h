#pragma once

// The course is drawn for letters of 13 pixels; with larger ones all its measures grow.

#include "gui/kit/theme/theme.h"

namespace halab::app {

inline int atTextSize(int pixels)
{
    constexpr int drawnFor = 13;
    return pixels * Theme::letter() / drawnFor;
}

} // namespace halab::app
