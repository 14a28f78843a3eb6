#pragma once

// Fits dialogs into a browser tab, which may be as small as a phone's. Platform-independent, so that it can be tested
// everywhere.

#include <QRect>

class QWidget;

namespace halab::app {

/// Hides a heading that repeats the dialog's window title.
void hideDuplicateTitle(QWidget& dialog);
/// Fits a dialog into `available`: moves labels above their fields, and adds scrolling if it is still too large. Call
/// it again when the area or the contents change.
void fitDialogInto(QWidget& dialog, const QRect& available);

} // namespace halab::app
