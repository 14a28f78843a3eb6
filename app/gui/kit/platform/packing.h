#pragma once

// Access to the course embedded by `halab pack`, and to the SCORM learning platform that hosts it. The JavaScript side
// is in web/page/pack.js.

#include <QString>

#include <string>

namespace halab::app {

/// The progress that a learning platform stores for a learner.
struct LearningRecord {
    static constexpr qsizetype dataLengthMax = 4096; ///< The SCORM 1.2 limit for cmi.suspend_data, in characters.

    QString status; ///< The learner's SCORM status: "incomplete" or "passed".
    int score = 0; ///< The learner's average score over the course's labs, from 0 to 100.
    QString location; ///< The ID of the lab last worked on.
    QString data; ///< The learner's serialized progress, from which the course can be resumed.

    bool operator==(const LearningRecord&) const = default;
};

/// Returns the embedded CoursePack as JSON. Empty if the page has none, and on the desktop.
std::string packedCourse();
/// Returns the SCORM record saved during the learner's previous visit, with `location` and `data` filled in. Both are
/// empty on the first visit.
LearningRecord loadLearningRecord();
void saveLearningRecord(const LearningRecord& record);

} // namespace halab::app
