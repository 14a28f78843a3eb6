#pragma once

namespace halab::app {

/// Has screen readers see the story of a step as a list, an entry a block. Once is enough, more do no harm.
void installStoryAccessible();

} // namespace halab::app
