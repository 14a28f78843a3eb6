#pragma once

// Converts between a lab snapshot and the reduced preview that a student sends to a watching teacher.

#include "classroom/lab_preview.h"
#include "exercise/snapshot.h"

namespace halab::app {

/// Returns what a watching teacher may see of a lab: the topology, the latest narration and the checks of the
/// zero-based `step`. The preview includes neither node files nor the student's input fields.
classroom::LabPreview previewFromSnapshot(const lab::Snapshot& snapshot, int step, bool isPaused);

/// Converts a received preview to a snapshot for the teacher's views. Its texts are untrusted and are sanitized here.
/// Returns an empty snapshot if the kind or state of a node is invalid.
lab::SnapshotPtr snapshotFromPreview(const classroom::LabPreview& preview);

} // namespace halab::app
