#pragma once

#include <QAccessible>

namespace halab::app {

/// Has screen readers see the lanes as a list, an entry a thing. Once is enough, more do no harm.
void installSequenceAccessible();

} // namespace halab::app
