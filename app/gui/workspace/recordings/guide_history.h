#pragma once

// The guide of a recorded run as it was at each moment: the checks judge the run once more, and each change is kept.

#include "exercise/guide_view.h"
#include "lab/recording/recording.h"

#include <memory>
#include <utility>
#include <vector>

namespace halab::app {

class GuideHistory {
public:
    GuideHistory() = default;
    /// The error is that of the recorded lab. A cluster to play with has no guide, and that is none.
    static Result<GuideHistory> of(const lab::Recording& recording);

    /// Null: there is none.
    std::shared_ptr<const lab::GuideView> at(Time moment) const;
    std::shared_ptr<const lab::GuideView> last() const { return m_changes.empty() ? nullptr : m_changes.back().second; }

private:
    std::vector<std::pair<Time, std::shared_ptr<const lab::GuideView>>> m_changes;
};

} // namespace halab::app
