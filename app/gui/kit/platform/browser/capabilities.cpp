#include "gui/kit/platform/capabilities.h"

namespace halab::app {

bool hasCapability(Capability /*ability*/) { return false; }

} // namespace halab::app
