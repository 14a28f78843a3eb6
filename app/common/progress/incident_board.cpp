#include "common/progress/incident_board.h"

#include "base/i18n.h"
#include "common/progress/earlier_attempts.h"
#include "common/progress/lab_progress.h"
#include "host/world.h"
#include "lab/loading/incident_catalog.h"

#include <algorithm>

namespace halab::app {

namespace {

std::string describeSolvedCause(const lab::IncidentCause& cause, const LabProgress& progress, const QString& labId)
{
    constexpr int secondsPerMinute = 60;
    const auto id = QString::fromStdString(cause.id);
    const int hints = progress.solvedCauses.value(id);
    auto result = hints == 0 ? I18n::tr("no hint") : I18n::tr("%n hint|%n hints", nullptr, hints);
    if (progress.causeSeconds.contains(id))
        result = formatText(I18n::tr("%1 min, %2", "a time, and a number of hints"),
            {std::to_string(progress.causeSeconds.value(id) / secondsPerMinute + 1), result});
    if (loadEarlierAttempts(labId, cause.id).hasSeenCause)
        result += ", " + I18n::tr("after a failed attempt");
    return formatText(I18n::tr("%1: %2"), {cause.name, result});
}

} // namespace

IncidentBoard loadIncidentBoard(const std::string& labFolder, const QString& labId)
{
    const auto catalog = lab::loadIncidentCatalog(makeMachineHost()->host().disk(), labFolder, I18n::language());
    if (!catalog)
        return {};
    const auto progress = LabProgress::load(labId);
    IncidentBoard out;
    for (const auto& title : catalog->levels)
        out.levels.push_back({.heading = title, .tiles = {}});
    int solvedCount = 0;
    for (std::size_t i = 0; i < catalog->cases.size(); ++i) {
        const auto& [title, story, variants] = catalog->cases[i];
        IncidentTile tile{.caseIndex = i, .title = title, .story = story, .share = {}, .results = {}};
        for (const auto& cause : variants)
            if (progress.solvedCauses.contains(QString::fromStdString(cause.id)))
                tile.results.push_back(describeSolvedCause(cause, progress, labId));
        tile.share = formatText(I18n::tr("Solved variants: %1 of %2"),
            {std::to_string(tile.results.size()), std::to_string(variants.size())});
        solvedCount += int(tile.isSolved());
        const int level = std::ranges::min(variants, {}, &lab::IncidentCause::level).level;
        out.levels[std::size_t(level - 1)].tiles.push_back(std::move(tile));
    }
    std::erase_if(out.levels, [](const IncidentBoard::Level& level) { return level.tiles.empty(); });
    out.heading = formatText(
        I18n::tr("%1 of %2 solved", "incidents"), {std::to_string(solvedCount), std::to_string(catalog->cases.size())});
    return out;
}

} // namespace halab::app
