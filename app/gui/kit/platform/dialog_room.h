#pragma once

// Dialogs in a browser's tab, which may be that of a phone. Pure, so that each system can test it.

#include <QRect>

class QWidget;

namespace halab::app {

/// Hides a heading that says the same as the dialog's title bar.
void sayTitleOnce(QWidget& dialog);
/// Brings a dialog into the room: labels go above their fields, and what is still too large is scrolled. To be
/// called again when the room or the contents have changed.
void fitInto(QWidget& dialog, const QRect& room);

} // namespace halab::app
