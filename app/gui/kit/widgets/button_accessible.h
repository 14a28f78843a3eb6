#pragma once

namespace halab::app {

/// Has screen readers press buttons as a click does. Qt only ticks those that can be checked, and a tab or a choice
/// that is ticked without a click changes nothing. Once is enough, more do no harm.
void installButtonAccessible();

} // namespace halab::app
