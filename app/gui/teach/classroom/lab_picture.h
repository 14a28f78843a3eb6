#pragma once

#include "classroom/picture.h"
#include "exercise/snapshot.h"

namespace halab::app {

/// What a teacher sees of a lab who looks at it: the picture, the last sentence and the checks of the current step.
/// Nothing of the nodes' files, and nothing that was typed.
classroom::Picture pictureOf(const lab::Snapshot& snapshot, bool isPaused);

/// The same for a view on the teacher's side. All texts are somebody else's, and safe to be shown.
lab::SnapshotPtr snapshotOf(const classroom::Picture& picture);

} // namespace halab::app
