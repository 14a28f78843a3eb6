#pragma once

#include "gui/learn/course/lab_info.h"
#include "gui/teach/present/lesson.h"

#include <map>
#include <string>

namespace halab::app {

/// What the teacher's window knows of every exercise that somebody in the class has open, by its id.
class Lessons {
public:
    /// Its exercises are read anew: a teacher's own may have come, gone or changed.
    void setCourse(const QList<LabInfo>& labs);
    /// One that the class was given. It stays as it was then.
    void put(const Lesson& lesson) { m_given[lesson.id] = lesson; }

    /// One that is not installed here has its id as its title.
    const Lesson& of(const std::string& lab) const;
    /// The same as the start page has it; null if it is not installed here.
    const LabInfo* info(const std::string& lab) const;

private:
    static constexpr std::size_t readMax = 200; ///< students name them

    QList<LabInfo> m_course;
    std::map<QString, Lesson> m_given;
    mutable std::map<QString, Lesson> m_read;
};

/// What was answered, in the exercise's words instead of an id.
QString answerText(const Lesson& lesson, const std::string& question, const std::string& value);
const Lesson::Question* questionOf(const Lesson& lesson, const std::string& id);

} // namespace halab::app
