#include "common/progress/incident_board.h"

#include "base/i18n.h"
#include "common/progress/lab_progress.h"
#include "host/world.h"
#include "lab/loading/incident_catalog.h"

#include <algorithm>

namespace halab::app {

namespace {

IncidentTile makeIncidentTile(const lab::IncidentCause& cause, const LabProgress& progress)
{
    constexpr int secondsPerMinute = 60;
    const auto id = QString::fromStdString(cause.id);
    if (!progress.solvedCauses.contains(id))
        return {.causeId = cause.id, .title = cause.complaintName, .result = {}};
    const int hints = progress.solvedCauses.value(id);
    auto result = hints == 0 ? I18n::tr("no hint") : I18n::tr("%n hint|%n hints", nullptr, hints);
    if (progress.causeSeconds.contains(id))
        result = formatText(I18n::tr("%1 min, %2", "a time, and a number of hints"),
            {std::to_string(progress.causeSeconds.value(id) / secondsPerMinute + 1), result});
    return {.causeId = cause.id, .title = cause.name, .result = result};
}

std::string describeSolvedShare(std::ptrdiff_t solved, std::size_t all)
{
    return formatText(I18n::tr("%1 of %2 solved", "incidents"), {std::to_string(solved), std::to_string(all)});
}

} // namespace

IncidentBoard loadIncidentBoard(const std::string& labFolder, const QString& labId)
{
    auto catalog = lab::loadIncidentCatalog(makeMachineHost()->host().disk(), labFolder, I18n::language());
    if (!catalog)
        return {};
    std::ranges::sort(catalog->causes, {}, [](const lab::IncidentCause& cause) { return lab::rankCause(cause.id, 0); });
    const auto progress = LabProgress::load(labId);
    IncidentBoard out;
    out.levels.resize(catalog->levels.size());
    for (const auto& cause : catalog->causes)
        out.levels[std::size_t(cause.level - 1)].tiles.push_back(makeIncidentTile(cause, progress));
    std::ptrdiff_t solvedInAll = 0;
    for (std::size_t i = 0; i < out.levels.size(); ++i) {
        auto& level = out.levels[i];
        const auto solved = std::ranges::count_if(level.tiles, &IncidentTile::isSolved);
        const auto& title = catalog->levels[i];
        level.heading = (title.empty() ? "" : title + " · ") + describeSolvedShare(solved, level.tiles.size());
        solvedInAll += solved;
    }
    std::erase_if(out.levels, [](const IncidentBoard::Level& level) { return level.tiles.empty(); });
    out.heading = describeSolvedShare(solvedInAll, catalog->causes.size());
    return out;
}

} // namespace halab::app
