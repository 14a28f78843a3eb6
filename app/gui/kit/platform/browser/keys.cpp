#include "gui/kit/platform/keys.h"

#include "gui/kit/platform/browser_keys.h"

namespace halab::app {

QKeySequence keysHere(const QKeySequence& usual) { return browserKeys(usual); }
QString keysHere(const QString& text) { return browserKeys(text); }

} // namespace halab::app
