#pragma once

#include <functional>

namespace halab::app {

/// Does what takes longer than a frame may: on another thread, or later on this one where there is no other. `work`
/// brings its result back with callLater (gui/kit/platform/engine_thread.h).
void workAside(std::function<void()> work);
/// The same for work that goes on while `step` says so. Where there is no other thread, the window draws and takes
/// input between two steps.
void workAsideInSteps(std::function<bool()> step);

} // namespace halab::app
