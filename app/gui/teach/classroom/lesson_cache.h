#pragma once

#include "gui/learn/course/lab_info.h"
#include "gui/teach/present/lesson.h"

#include <map>
#include <string>

namespace halab::app {

/// Looks up lessons by lab ID, loading them on demand and caching them. The teacher's window uses it to describe
/// whichever exercise a student has open.
class LessonCache {
public:
    /// Sets the available labs and clears the cache, because the teacher's own labs may have been added, removed or
    /// changed.
    void setCourse(const QList<LabInfo>& labs);
    /// Stores a lesson that was assigned to the class. It is never evicted or reloaded.
    void pin(const Lesson& lesson) { m_pinned[lesson.id] = lesson; }

    /// Returns the lesson of `lab`. If the lab is not installed here, the lesson is empty and has the ID as its title.
    const Lesson& lessonFor(const std::string& lab) const;
    /// Returns the course entry of `lab`, or nullptr if it is not installed here.
    const LabInfo* info(const std::string& lab) const;

private:
    /// Maximum number of cached lessons. A limit is needed because students' clients supply the lab IDs that are looked
    /// up.
    static constexpr std::size_t cacheSizeMax = 200;

    QList<LabInfo> m_course;
    std::map<QString, Lesson> m_pinned;
    mutable std::map<QString, Lesson> m_cache;
};

/// Returns the display text of the answer `value`, or `value` itself if the question defines none.
QString answerText(const Lesson& lesson, const std::string& question, const std::string& value);
/// Returns the question with this ID, or nullptr.
const Lesson::Question* findLessonQuestion(const Lesson& lesson, const std::string& id);

} // namespace halab::app
