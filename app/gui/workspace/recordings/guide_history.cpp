#include "gui/workspace/recordings/guide_history.h"

#include "lab/recording/regrader.h"

#include <algorithm>

namespace halab::app {

Result<GuideHistory> GuideHistory::fromRecording(const lab::Recording& recording)
{
    GuideHistory out;
    if (recording.lab.isCluster)
        return out;
    const auto grade = lab::Regrader::create(recording);
    HALAB_TRY(grade);
    const auto storeGuide = [&] {
        out.m_changes.emplace_back((*grade)->currentTime(), std::make_shared<const lab::GuideView>((*grade)->guide()));
    };
    auto changes = (*grade)->guideRevision();
    storeGuide();
    while ((*grade)->step()) {
        if (const auto previous = std::exchange(changes, (*grade)->guideRevision()); previous != changes)
            storeGuide();
    }
    storeGuide();
    return out;
}

std::shared_ptr<const lab::GuideView> GuideHistory::at(Time moment) const
{
    const auto after = std::ranges::upper_bound(m_changes, moment, {}, [](const auto& change) { return change.first; });
    return after == m_changes.begin() ? nullptr : std::prev(after)->second;
}

} // namespace halab::app
