#pragma once

// Reconstructs the guide of a recorded run at any time, by grading the run again and storing every change.

#include "exercise/guide_view.h"
#include "lab/recording/recording.h"

#include <memory>
#include <utility>
#include <vector>

namespace halab::app {

class GuideHistory {
public:
    GuideHistory() = default;
    /// Builds the history of the exercise guide's states by grading `recording` again. Returns an error if the recorded
    /// lab cannot be loaded. A recording of a user's own cluster has no guide, and yields an empty history.
    static Result<GuideHistory> fromRecording(const lab::Recording& recording);

    /// Returns the guide as of `moment`, or nullptr if there is none.
    std::shared_ptr<const lab::GuideView> at(Time moment) const;
    std::shared_ptr<const lab::GuideView> last() const { return m_changes.empty() ? nullptr : m_changes.back().second; }

private:
    std::vector<std::pair<Time, std::shared_ptr<const lab::GuideView>>> m_changes;
};

} // namespace halab::app
