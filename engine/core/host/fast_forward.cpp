#include "host/fast_forward.h"

namespace halab {

void setFastForward(World& world, bool on)
{
    if (auto* control = dynamic_cast<FastForwardControl*>(&world))
        control->setFastForward(on);
}

bool isFastForwarding(const World& world)
{
    const auto* control = dynamic_cast<const FastForwardControl*>(&world);
    return control != nullptr && control->isFastForwarding();
}

void backdateClock(World& world, Duration duration)
{
    if (auto* control = dynamic_cast<FastForwardControl*>(&world))
        control->backdateClock(duration);
}

} // namespace halab
