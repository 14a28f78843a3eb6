#include "gui/kit/platform/abilities.h"

namespace halab::app {

bool hasCapability(Capability /*ability*/) { return true; }

} // namespace halab::app
