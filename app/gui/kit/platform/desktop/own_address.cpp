#include "gui/kit/platform/own_address.h"

namespace halab::app {

QString ownAddress() { return {}; }

} // namespace halab::app
