#include "gui/kit/platform/frame.h"

#include <emscripten.h>
#include <emscripten/val.h>

// clang-format off
EM_JS(void, halab_watch_frame, (), {
    keyboard.whenEntered((isForward) => _halab_frame_entered(isForward));
});
// clang-format on

namespace halab::app {

namespace frame_detail {

/// Returns the callback stored by setFrameEnteredHandler().
std::function<void(bool)>& enter()
{
    static std::function<void(bool)> kept;
    return kept;
}

} // namespace frame_detail

bool isEmbedded()
{
    static const bool isOn = emscripten::val::global("embedding")["isOn"].as<bool>();
    return isOn;
}

void openWholePage() { emscripten::val::global("embedding").call<void>("openWholePage"); }

bool leaveFrame() { return emscripten::val::global("keyboard").call<bool>("leave"); }

void whenFrameIsEntered(const std::function<void(bool)>& enter)
{
    frame_detail::enter() = enter;
    halab_watch_frame();
}

} // namespace halab::app

// NOLINTNEXTLINE(readability-identifier-naming): JavaScript calls it by this name
extern "C" EMSCRIPTEN_KEEPALIVE void halab_frame_entered(int isForward)
{
    halab::app::frame_detail::enter()(isForward != 0);
}
