#include "lab/prepared_run.h"

#include <algorithm>

namespace halab::lab {

SavedRun preparedRun(const std::vector<std::string>& stepIds, int step, const std::string& timing)
{
    SavedRun run;
    run.timing = timing;
    const auto count = std::min(stepIds.size(), std::size_t(std::max(0, step)));
    run.steps.reserve(count);
    for (std::size_t i = 0; i < count; ++i)
        run.steps.push_back({.id = stepIds[i], .solved = true, .points = {}, .answers = {}});
    return run;
}

std::vector<std::string> stepIdsOf(const GuideView& guide)
{
    std::vector<std::string> ids;
    ids.reserve(guide.steps.size());
    for (const auto& step : guide.steps)
        ids.push_back(step.id);
    return ids;
}

} // namespace halab::lab
