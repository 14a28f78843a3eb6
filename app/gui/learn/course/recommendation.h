#pragma once

// Recommends the exercise that a student should do next.

#include "gui/learn/course/lab_info.h"

#include <QList>

namespace halab::app {

struct LabRecommendation {
    enum class Reason {
        NoExercise,
        FirstExercise, ///< the student hasn't started the course
        Resume, ///< the student stopped in the middle of this lab
        NextUnfinished, ///< the first unfinished lab of the selected level and track
        BeyondSelection, ///< the selected level or track is done, so this lab is from outside it
        ImproveScore, ///< all labs are finished, and this one has the lowest score
    };

    Reason reason = Reason::NoExercise;
    int labIndex = -1; ///< index into the list of labs, or -1
};

/// Picks the lab to offer on the start page. Skipped challenges come after everything else, and labs outside the course
/// are only recommended for resuming.
///
/// `progress` has one entry per lab. `level` (as in lab.yaml) and `trackLabIds` are filters, which match everything
/// when empty. `interruptedLabId` is the lab that the student stopped in, or empty.
LabRecommendation recommendLab(const QList<LabInfo>& labs, const QList<LabProgress>& progress, const QString& level,
    const QString& interruptedLabId, const QStringList& trackLabIds = {});

/// Returns the index of the exercise to offer after the lab at `labIndex`, or -1 if no other is left. Searches the
/// course for the next unfinished exercise, wrapping around. Exercises of the given level and track are preferred.
/// After an own lab or a class lab, later unfinished exercises of the same LabInfo::Origin come first.
int nextLabAfter(int labIndex, const QList<LabInfo>& labs, const QList<LabProgress>& progress, const QString& level,
    const QStringList& trackLabIds = {});

} // namespace halab::app
