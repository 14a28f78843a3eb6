#include "gui/workspace/recordings/guide_history.h"

#include "lab/recording/regrade.h"

#include <algorithm>

namespace halab::app {

Result<GuideHistory> GuideHistory::of(const lab::Recording& recording)
{
    GuideHistory out;
    if (recording.lab.isCluster)
        return out;
    const auto grade = lab::Regrade::begin(recording);
    HALAB_TRY(grade);
    const auto keep = [&] {
        out.m_changes.emplace_back((*grade)->at(), std::make_shared<const lab::GuideView>((*grade)->guide()));
    };
    auto changes = (*grade)->changes();
    keep();
    while ((*grade)->step()) {
        if (const auto previous = std::exchange(changes, (*grade)->changes()); previous != changes)
            keep();
    }
    keep();
    return out;
}

std::shared_ptr<const lab::GuideView> GuideHistory::at(Time moment) const
{
    const auto after = std::ranges::upper_bound(m_changes, moment, {}, [](const auto& one) { return one.first; });
    return after == m_changes.begin() ? nullptr : std::prev(after)->second;
}

} // namespace halab::app
