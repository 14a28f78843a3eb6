#pragma once

#include "classroom/messages.h"
#include "exercise/guide_view.h"

namespace halab::app {

/// What a class's teacher is told of a lab: nothing of its nodes, and nothing that was typed but the answers.
classroom::Progress progressOf(const lab::GuideView& guide);

} // namespace halab::app
