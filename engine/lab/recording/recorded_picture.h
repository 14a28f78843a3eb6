#pragma once

// Reconstructs the snapshots of a recorded run by applying its ViewChange entries in order.

#include "exercise/snapshot.h"
#include "lab/recording/recording.h"

namespace halab::lab {

class RecordedPicture {
public:
    explicit RecordedPicture(const RecordedLab& lab);

    void take(const ViewChange& change);
    /// Returns the state after the changes applied so far. Its guide is empty.
    const Snapshot& now() const { return m_now; }

private:
    Snapshot m_now;
};

} // namespace halab::lab
