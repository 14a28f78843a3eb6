#pragma once

// Runs slow work in the background, on platforms with and without threads.

#include <functional>

namespace halab::app {

/// Runs slow `work`, which would take longer than a frame, on a worker thread. On platforms without threads, runs it
/// later on the GUI thread. `work` should deliver its result with callLater() (gui/kit/platform/engine_thread.h).
void runAsync(std::function<void()> work);
/// Like runAsync(), but calls `step` repeatedly until it returns false. Without threads, the GUI paints and handles
/// input between steps.
void runAsyncInSteps(std::function<bool()> step);

} // namespace halab::app
