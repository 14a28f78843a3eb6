#include "gui/kit/platform/own_address.h"

namespace halab::app {

QString currentPageUrl() { return {}; }

} // namespace halab::app
