#pragma once

class QMenu;
class QToolButton;

namespace halab::app {

/// A press opens the menu below the button. QToolButton's own way would wait until it is closed, which nothing here
/// may.
void giveMenu(QToolButton& button, QMenu* menu);

} // namespace halab::app
