#include "gui/kit/platform/frame.h"

namespace halab::app {

namespace {

bool isEmbeddedMode = false;

} // namespace

bool isEmbedded() { return isEmbeddedMode; }

void setEmbedded(bool on) { isEmbeddedMode = on; }

void openFullPage() { }

bool leaveFrame() { return false; }

void setFrameEnteredHandler(const std::function<void(bool)>&) { }

} // namespace halab::app
