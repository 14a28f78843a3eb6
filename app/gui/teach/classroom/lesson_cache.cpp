#include "gui/teach/classroom/lesson_cache.h"

#include "gui/kit/widgets/text/display_text.h"

#include <algorithm>

namespace halab::app {

void LessonCache::setCourse(const QList<LabInfo>& labs)
{
    m_course = labs;
    m_cache.clear();
}

const LabInfo* LessonCache::info(const std::string& lab) const
{
    const auto found = std::ranges::find(m_course, QString::fromStdString(lab), &LabInfo::id);
    return found == m_course.end() ? nullptr : &*found;
}

const Lesson& LessonCache::lessonFor(const std::string& lab) const
{
    const auto id = sanitizeLine(lab);
    if (const auto pinned = m_pinned.find(id); pinned != m_pinned.end())
        return pinned->second;
    if (const auto cached = m_cache.find(id); cached != m_cache.end())
        return cached->second;
    if (m_cache.size() >= cacheSizeMax)
        m_cache.erase(m_cache.begin());
    const auto* labInfo = info(lab);
    auto lesson = labInfo ? readLesson(labInfo->folder.toStdString(), {}, 0, lab::LabPart::Short) : Lesson();
    if (lesson.isEmpty())
        lesson.title = id;
    lesson.id = id;
    return m_cache[id] = std::move(lesson);
}

const Lesson::Question* findLessonQuestion(const Lesson& lesson, const std::string& id)
{
    for (const auto& step : lesson.steps)
        for (const auto& question : step.questions)
            if (question.id == sanitizeLine(id))
                return &question;
    return nullptr;
}

QString answerText(const Lesson& lesson, const std::string& question, const std::string& value)
{
    const auto* definition = findLessonQuestion(lesson, question);
    const auto answer = sanitizeLine(value);
    return definition ? definition->choiceTexts.value(answer, answer) : answer;
}

} // namespace halab::app
