#pragma once

// Reconstructs the snapshots of a recorded run by applying its ViewChange entries in order.

#include "exercise/snapshot.h"
#include "lab/recording/recording.h"

namespace halab::lab {

class RecordedSnapshotBuilder {
public:
    explicit RecordedSnapshotBuilder(const RecordedLab& lab);

    void apply(const ViewChange& change);
    /// Returns the lab's state after the changes applied so far. Snapshot::guide, the progress of the exercise, is left
    /// empty.
    const Snapshot& snapshot() const { return m_snapshot; }

private:
    Snapshot m_snapshot;
};

} // namespace halab::lab
