#pragma once

// The progress in a packed course, as a learning platform keeps it.

#include "base/result.h"
#include "gui/kit/platform/packing.h"
#include "gui/learn/course/lab_info.h"

namespace halab::app {

/// The score is the mean of the labs' points. The course is completed when all are finished, and passed when all are
/// passed. The data always has the points, and the steps of unfinished labs as far as they fit, first those of `last`.
LearningRecord learningRecordOf(const QList<LabInfo>& labs, const QString& last);

/// Makes it the progress of those labs that it knows.
Status bringLearningRecord(const LearningRecord& record, const QList<LabInfo>& labs);

} // namespace halab::app
