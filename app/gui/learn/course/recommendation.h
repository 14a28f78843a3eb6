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
        /// The student has finished the selected level or track, so a lab outside that selection is recommended.
        BeyondSelection,
        ImproveScore, ///< all labs are finished, and this one has the lowest score
    };

    Reason reason = Reason::NoExercise;
    int labIndex = -1; ///< The index of the recommended lab in the list of labs, or -1 if no lab is recommended.
};

/// Picks the lab to offer on the start page. Skipped challenges come after everything else, and labs outside the course
/// are only recommended for resuming.
///
/// `progress` has one entry per lab. `level` (as in lab.yaml) and `trackLabIds` are filters, which match everything
/// when empty. `interruptedLabId` is the lab that the student stopped in, or empty.
LabRecommendation recommendLab(const QList<LabInfo>& labs, const QList<LabProgress>& progress, const QString& level,
    const QString& interruptedLabId, const QStringList& trackLabIds = {});

/// Returns the index of the unfinished exercise to offer after the lab at `labIndex`, or -1 if no other is left.
/// Searches in this order:
/// 1. If the lab is the user's own or was sent by a teacher, the later exercises from the same source.
/// 2. The course exercises of the given level and track, wrapping around.
/// 3. All course exercises, wrapping around.
int nextLabAfter(int labIndex, const QList<LabInfo>& labs, const QList<LabProgress>& progress, const QString& level,
    const QStringList& trackLabIds = {});

} // namespace halab::app
