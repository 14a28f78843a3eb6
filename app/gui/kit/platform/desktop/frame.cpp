#include "gui/kit/platform/frame.h"

namespace halab::app {

namespace frame_detail {

bool isOn = false;

} // namespace frame_detail

bool isEmbedded() { return frame_detail::isOn; }

void setEmbedded(bool on) { frame_detail::isOn = on; }

void openWholePage() { }

bool leaveFrame() { return false; }

void whenFrameIsEntered(const std::function<void(bool)>&) { }

} // namespace halab::app
