#include "common/progress/incident_choice.h"

#include "base/i18n.h"
#include "common/data_folder.h"
#include "common/progress/earlier_attempts.h"
#include "common/progress/lab_progress.h"
#include "host/world.h"
#include "lab/loading/incident_catalog.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

namespace halab::app {

namespace {

/// Picks one of `candidates` with listSuitableCauses(), and returns a random incident number that selects it. `causes`
/// lists all causes of the lab.
std::uint64_t drawSuitableNumber(const std::vector<lab::IncidentCause>& causes,
    const std::vector<lab::IncidentCause>& candidates, const QString& labId, const std::string& avoided)
{
    constexpr auto first = lab::Incident::drawnNumberMin;
    const auto machine = makeMachineHost();
    auto& host = machine->host();
    const auto suitable = listSuitableCauses(
        candidates, lab::loadCoursePlan(host.disk(), labsFolder()).value_or(lab::CoursePlan()), labId, avoided);
    const auto& id = suitable[std::size_t(host.random().below(suitable.size()))];
    return lab::findIncidentNumber(causes, id, first + host.random().below(lab::Incident::drawnNumberMax - first));
}

} // namespace

std::vector<std::string> listSuitableCauses(const std::vector<lab::IncidentCause>& causes,
    const lab::CoursePlan& course, const QString& labId, const std::string& avoided)
{
    const auto isFinished = [](const std::string& name) {
        return LabProgress::load(QString::fromStdString(name)).finished;
    };
    std::set<std::string> learned;
    for (const auto& chapter : course.chapters)
        if (std::ranges::all_of(chapter.exercises, isFinished))
            learned.insert(chapter.exercises.begin(), chapter.exercises.end());
    const auto solved = LabProgress::load(labId).solvedCauses;
    std::map<std::tuple<bool, bool, int, bool>, std::vector<std::string>> byRank;
    for (const auto& cause : causes) {
        const bool isAhead = !learned.empty() && !cause.exercise.empty() && !learned.contains(cause.exercise);
        byRank[{cause.id == avoided, solved.contains(QString::fromStdString(cause.id)), cause.level, isAhead}]
            .push_back(cause.id);
    }
    return byRank.empty() ? std::vector<std::string>() : byRank.begin()->second;
}

void assignIncident(lab::SessionOptions& options, const QString& labId, std::uint64_t previousNumber)
{
    const auto catalog = lab::loadIncidentCatalog(makeMachineHost()->host().disk(), options.labFolder);
    if (!catalog)
        return;
    const auto& causes = catalog->causes;
    if (options.seed == 0)
        options.seed = options.resume.seed;
    if (options.seed == 0)
        options.seed = drawSuitableNumber(
            causes, causes, labId, previousNumber == 0 ? "" : lab::selectCause(causes, previousNumber).id);
    options.resume.earlierAttempts = loadEarlierAttempts(labId, lab::selectCause(causes, options.seed).id);
}

std::uint64_t drawIncidentNumber(const std::string& labFolder, const QString& labId, std::size_t caseIndex)
{
    const auto catalog = lab::loadIncidentCatalog(makeMachineHost()->host().disk(), labFolder);
    return catalog && caseIndex < catalog->cases.size()
        ? drawSuitableNumber(catalog->causes, catalog->cases[caseIndex].variants, labId, {})
        : 0;
}

std::string describeSolvedCauses(const QString& labId)
{
    const auto hints = LabProgress::load(labId).solvedCauses.values();
    return hints.isEmpty()
        ? std::string()
        : formatText(
              I18n::tr("You have solved %n cause, %1 without a hint.|You have solved %n causes, %1 without a hint.",
                  nullptr, int(hints.size())),
              {std::to_string(hints.count(0))});
}

} // namespace halab::app
