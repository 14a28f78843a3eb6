#include "gui/learn/course/recommendation.h"

#include <algorithm>

namespace halab::app {

namespace {

bool labMatchesLevel(const LabInfo& lab, const QString& level) { return level.isEmpty() || lab.level == level; }

/// Returns the index of the first unfinished course lab at or after `from`, or -1. Ignores labs that fail to load or
/// don't match the level and track, and the prologue once any lab is finished. A challenge counts as skipped if the lab
/// after it is finished. A skipped challenge is returned only if nothing else is left.
int firstUnfinishedIndex(int from, const QList<LabInfo>& labs, const QList<LabProgress>& progress, const QString& level,
    const QStringList& trackLabIds)
{
    const bool isPastPrologue = std::ranges::any_of(progress, &LabProgress::finished);
    const auto matchesFilters = [&](int i) {
        return labs[i].isInCourse() && !(labs[i].isPrologue && isPastPrologue) && labMatchesLevel(labs[i], level) &&
            (trackLabIds.isEmpty() || trackLabIds.contains(labs[i].id));
    };
    int skippedChallenge = -1;
    for (int i = from; i < labs.size(); ++i) {
        if (progress[i].finished || !labs[i].error.isEmpty() || !matchesFilters(i))
            continue;
        int following = i + 1;
        while (following < labs.size() && !matchesFilters(following))
            ++following;
        if (!labs[i].isChallenge || !progress.value(following).finished)
            return i;
        skippedChallenge = skippedChallenge < 0 ? i : skippedChallenge;
    }
    return skippedChallenge;
}

int lowestScoreIndex(const QList<LabInfo>& labs, const QList<LabProgress>& progress, const QString& level)
{
    int lowest = -1;
    for (int i = 0; i < labs.size(); ++i)
        if (labs[i].isInCourse() && !labs[i].isPrologue && labs[i].error.isEmpty() && labMatchesLevel(labs[i], level))
            if (lowest < 0 || progress[i].score < progress[lowest].score)
                lowest = i;
    return lowest;
}

} // namespace

LabRecommendation recommendLab(const QList<LabInfo>& labs, const QList<LabProgress>& progress, const QString& level,
    const QString& interruptedLabId, const QStringList& trackLabIds)
{
    bool isNewStudent = true;
    for (int i = 0; i < labs.size(); ++i) {
        const bool isStarted = progress[i].score > 0 || progress[i].hasSavedRun;
        isNewStudent = isNewStudent && (!labs[i].isInCourse() || (!isStarted && !progress[i].finished));
        if (isStarted && !progress[i].finished && !interruptedLabId.isEmpty() && labs[i].id == interruptedLabId &&
            labs[i].error.isEmpty())
            return {LabRecommendation::Reason::Resume, i};
    }
    if (const int next = firstUnfinishedIndex(0, labs, progress, level, trackLabIds); next >= 0)
        return {
            isNewStudent ? LabRecommendation::Reason::FirstExercise : LabRecommendation::Reason::NextUnfinished, next};
    if (const int next = firstUnfinishedIndex(0, labs, progress, {}, {}); next >= 0)
        return {
            isNewStudent ? LabRecommendation::Reason::FirstExercise : LabRecommendation::Reason::BeyondSelection, next};
    const int worst = lowestScoreIndex(labs, progress, level);
    const int index = worst >= 0 ? worst : lowestScoreIndex(labs, progress, {});
    return {index >= 0 ? LabRecommendation::Reason::ImproveScore : LabRecommendation::Reason::NoExercise, index};
}

int nextLabAfter(int labIndex, const QList<LabInfo>& labs, const QList<LabProgress>& progress, const QString& level,
    const QStringList& trackLabIds)
{
    for (int i = labIndex + 1; labIndex >= 0 && !labs[labIndex].isInCourse() && i < labs.size(); ++i)
        if (labs[i].origin == labs[labIndex].origin && labs[i].isExercise() && !progress[i].finished)
            return i;
    for (const auto& [levelFilter, ids] : {std::pair(level, trackLabIds), std::pair(QString(), QStringList())}) {
        if (const int next = firstUnfinishedIndex(labIndex + 1, labs, progress, levelFilter, ids); next >= 0)
            return next;
        if (const int next = firstUnfinishedIndex(0, labs, progress, levelFilter, ids); next >= 0 && next != labIndex)
            return next;
    }
    return -1;
}

} // namespace halab::app
