#pragma once

// User commands that change the window's appearance and save the choice in the settings.

namespace halab::app {

// Switches between the light and the dark theme.

void toggleTheme();
/// Selects the next larger (positive `direction`) or smaller (negative) text size. 0 restores the default.
void changeTextSize(int direction);

} // namespace halab::app
