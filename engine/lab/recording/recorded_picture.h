#pragma once

// The picture of a recorded run. A recording has its changes; this is what they make.

#include "exercise/snapshot.h"
#include "lab/recording/recording.h"

namespace halab::lab {

class RecordedPicture {
public:
    explicit RecordedPicture(const RecordedLab& lab);

    void take(const ViewChange& change);
    /// Without a guide.
    const Snapshot& now() const { return m_now; }

private:
    Snapshot m_now;
};

} // namespace halab::lab
