#pragma once

// A page that `halab pack` has written, and the learning platform around it. web/page/pack.js has the other end.

#include <QString>

#include <string>

namespace halab::app {

/// What a learning platform keeps of a learner.
struct LearningRecord {
    static constexpr qsizetype dataLettersMax = 4096; ///< SCORM 1.2, cmi.suspend_data

    QString status; ///< incomplete, completed or passed
    int score = 0; ///< of 100
    QString location; ///< the id of the lab that was worked on last
    QString data; ///< all that is needed to go on

    bool operator==(const LearningRecord&) const = default;
};

/// The JSON of common/course_pack.h. Empty where the page is not packed, and on a desktop.
std::string packedCourse();
/// Location and data of the last visit; empty without one.
LearningRecord earlierLearning();
void reportLearning(const LearningRecord& record);

} // namespace halab::app
