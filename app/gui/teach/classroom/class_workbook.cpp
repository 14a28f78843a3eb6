#include "gui/teach/classroom/class_workbook.h"

#include "base/workbook.h"
#include "gui/kit/widgets/shown_text.h"

#include <QCoreApplication>
#include <QDateTime>

#include <algorithm>
#include <cmath>

namespace halab::app {

std::vector<classroom::Standing> resultsInOrder(const classroom::Seat& seat)
{
    std::vector<classroom::Standing> all;
    all.reserve(seat.results.size());
    for (const auto& [lab, result] : seat.results)
        all.push_back(result);
    std::ranges::stable_sort(all, {}, &classroom::Standing::begunAt);
    return all;
}

int minutesWorked(const classroom::Standing& result)
{
    return int(std::lround(seconds(result.workedUntil - result.begunAt) / 60));
}

QDate localDay(Time at) { return QDateTime::fromMSecsSinceEpoch(unixMilliseconds(at)).date(); }

namespace {

/// Builds the three sheets of the class workbook.
class ClassTables {
    Q_DECLARE_TR_FUNCTIONS(ClassWorkbook)

public:
    ClassTables(const classroom::Roster& roster, const Lessons& lessons)
        : m_lessons(lessons)
    {
        m_results = {.name = word(tr("Results")),
            .columns = words({tr("Date"), tr("Seat"), tr("Name"), tr("Exercise"), tr("Minutes"), tr("Steps done"),
                tr("Steps"), tr("Points"), tr("Sum of points"), tr("Hints used"), tr("Hints from the teacher")}),
            .rows = {}};
        m_students = {.name = word(tr("Students")),
            .columns = words({tr("Seat"), tr("Name"), tr("Exercises finished"), tr("Minutes"), tr("Sum of points")}),
            .rows = {}};
        m_answers = {.name = word(tr("Answers")),
            .columns = words({tr("Seat"), tr("Name"), tr("Exercise"), tr("Question"), tr("Answer"), tr("Right"),
                tr("Wrong answers before")}),
            .rows = {}};
        for (const auto& [number, seat] : roster.seats())
            add(seat);
    }

    std::vector<Sheet> sheets() const { return {m_results, m_students, m_answers}; }

private:
    static std::string word(const QString& text) { return text.toStdString(); }
    static std::vector<std::string> words(const QStringList& texts)
    {
        std::vector<std::string> all;
        all.reserve(std::size_t(texts.size()));
        for (const auto& text : texts)
            all.push_back(text.toStdString());
        return all;
    }
    static SheetCell day(Time at)
    {
        return std::chrono::sys_days(std::chrono::days(QDate(1970, 1, 1).daysTo(localDay(at))));
    }

    void add(const classroom::Seat& seat)
    {
        const auto results = resultsInOrder(seat);
        int points = 0, minutes = 0, finished = 0;
        for (const auto& result : results) {
            points += result.progress.points;
            minutes += minutesWorked(result);
            finished += int(result.progress.isDone());
        }
        const double number = seat.number;
        m_students.rows.push_back({number, seat.name, double(finished), double(minutes), double(points)});
        if (results.empty()) // list everyone who attended
            m_results.rows.push_back({day(seat.joinedAt), number, seat.name, {}, {}, {}, {}, {}, double(points)});
        for (const auto& result : results)
            addExercise(seat, result, points);
    }

    void addExercise(const classroom::Seat& seat, const classroom::Standing& result, int sum)
    {
        const auto& progress = result.progress;
        const auto& lesson = m_lessons.of(progress.lab);
        const auto title = word(lesson.title);
        const auto sent = seat.hintsSent.find(progress.lab);
        const double number = seat.number;
        m_results.rows.push_back({day(result.begunAt), number, seat.name, title, double(minutesWorked(result)),
            double(std::max(0, progress.step)), double(progress.steps), double(progress.points), double(sum),
            double(progress.hints), double(sent == seat.hintsSent.end() ? 0 : sent->second)});
        for (const auto& [id, answer] : progress.answers) {
            const auto* question = questionOf(lesson, id);
            m_answers.rows.push_back({number, seat.name, title, question ? word(question->ask) : id,
                word(answerText(lesson, id, answer.value)), word(answer.isRight ? tr("yes") : tr("no")),
                double(answer.wrong)});
        }
    }

    const Lessons& m_lessons;
    Sheet m_results, m_students, m_answers;
};

} // namespace

std::string classWorkbook(const classroom::Roster& roster, const Lessons& lessons)
{
    return workbookOf(ClassTables(roster, lessons).sheets());
}

} // namespace halab::app
