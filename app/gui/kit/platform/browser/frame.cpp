#include "gui/kit/platform/frame.h"

#include <emscripten.h>
#include <emscripten/val.h>

// clang-format off
EM_JS(void, halab_watch_frame, (), {
    keyboard.whenEntered((isForward) => _halab_frame_entered(isForward));
});
// clang-format on

namespace halab::app {

namespace {

/// Returns the stored callback for when the keyboard focus enters from the embedding web page. setFrameEnteredHandler()
/// sets it.
std::function<void(bool)>& enter()
{
    static std::function<void(bool)> handler;
    return handler;
}

} // namespace

bool isEmbedded()
{
    static const bool isOn = emscripten::val::global("embedding")["isOn"].as<bool>();
    return isOn;
}

void openFullPage() { emscripten::val::global("embedding").call<void>("openWholePage"); }

bool leaveFrame() { return emscripten::val::global("keyboard").call<bool>("leave"); }

void setFrameEnteredHandler(const std::function<void(bool)>& handler)
{
    enter() = handler;
    halab_watch_frame();
}

} // namespace halab::app

// NOLINTNEXTLINE(readability-identifier-naming): JavaScript calls it by this name
extern "C" EMSCRIPTEN_KEEPALIVE void halab_frame_entered(int isForward) { halab::app::enter()(isForward != 0); }
