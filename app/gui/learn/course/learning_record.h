#pragma once

// Converts the progress in a packed course to and from the record that a learning platform (LMS) stores.

#include "base/result.h"
#include "gui/kit/platform/packing.h"
#include "gui/learn/course/lab_info.h"

namespace halab::app {

/// Builds the record for the learning platform from the student's stored progress. The score is the mean of the labs'
/// scores. The course is "incomplete" until all labs are passed. It is never "completed", because Moodle reopens a
/// completed attempt in review mode, in which the student cannot improve the score.
/// The record always holds the labs' scores. It also holds as many saved runs as fit, starting with the run of
/// `lastLabId`.
LearningRecord makeLearningRecord(const QList<LabInfo>& labs, const QString& lastLabId);

/// Restores the progress of those `labs` that appear in `record`.
Status importLearningRecord(const LearningRecord& record, const QList<LabInfo>& labs);

} // namespace halab::app
