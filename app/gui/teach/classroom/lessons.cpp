#include "gui/teach/classroom/lessons.h"

#include "gui/kit/widgets/shown_text.h"

#include <algorithm>

namespace halab::app {

void Lessons::setCourse(const QList<LabInfo>& labs)
{
    m_course = labs;
    m_read.clear();
}

const LabInfo* Lessons::info(const std::string& lab) const
{
    const auto found = std::ranges::find(m_course, QString::fromStdString(lab), &LabInfo::id);
    return found == m_course.end() ? nullptr : &*found;
}

const Lesson& Lessons::of(const std::string& lab) const
{
    const auto id = shownLine(lab);
    if (const auto given = m_given.find(id); given != m_given.end())
        return given->second;
    if (const auto known = m_read.find(id); known != m_read.end())
        return known->second;
    if (m_read.size() >= readMax)
        m_read.erase(m_read.begin());
    const auto* known = info(lab);
    auto lesson = known ? readLesson(known->folder.toStdString(), {}) : Lesson();
    if (lesson.isEmpty())
        lesson.title = id;
    lesson.id = id;
    return m_read[id] = std::move(lesson);
}

const Lesson::Question* questionOf(const Lesson& lesson, const std::string& id)
{
    for (const auto& step : lesson.steps)
        for (const auto& question : step.questions)
            if (question.id == shownLine(id))
                return &question;
    return nullptr;
}

QString answerText(const Lesson& lesson, const std::string& question, const std::string& value)
{
    const auto* asked = questionOf(lesson, question);
    const auto answer = shownLine(value);
    return asked ? asked->texts.value(answer, answer) : answer;
}

} // namespace halab::app
