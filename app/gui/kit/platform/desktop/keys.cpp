#include "gui/kit/platform/keys.h"

namespace halab::app {

QKeySequence keysHere(const QKeySequence& usual) { return usual; }
QString keysHere(const QString& text) { return text; }

} // namespace halab::app
