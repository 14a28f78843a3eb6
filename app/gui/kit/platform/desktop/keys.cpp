#include "gui/kit/platform/keys.h"

namespace halab::app {

QKeySequence platformKeys(const QKeySequence& desktopKeys) { return desktopKeys; }
QString platformKeys(const QString& text) { return text; }

} // namespace halab::app
