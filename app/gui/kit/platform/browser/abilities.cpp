#include "gui/kit/platform/abilities.h"

namespace halab::app {

bool can(Ability /*ability*/) { return false; }

} // namespace halab::app
