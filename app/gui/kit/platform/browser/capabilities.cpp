#include "gui/kit/platform/capabilities.h"

namespace halab::app {

bool hasCapability(Capability /*capability*/) { return false; }

} // namespace halab::app
