#include "gui/kit/platform/keys.h"

#include "gui/kit/platform/browser_keys.h"

namespace halab::app {

QKeySequence platformKeys(const QKeySequence& desktopKeys) { return mapKeysForBrowser(desktopKeys); }
QString platformKeys(const QString& text) { return mapKeysForBrowser(text); }

} // namespace halab::app
