#include "gui/teach/classroom/class_workbook.h"

#include "base/workbook.h"
#include "classroom/results.h"
#include "classroom/vote_bars.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QCoreApplication>
#include <QDateTime>

namespace halab::app {

QDate localDay(Time at) { return QDateTime::fromMSecsSinceEpoch(unixMilliseconds(at)).date(); }

namespace {

/// Builds the sheets of the spreadsheet that holds the students' results.
class ClassTables {
    Q_DECLARE_TR_FUNCTIONS(ClassWorkbook)

public:
    ClassTables(const classroom::Roster& roster, const LessonCache& lessons)
        : m_lessons(lessons)
    {
        m_results = {.name = toCellText(tr("Results")),
            .columnTitles =
                toCellTexts({tr("Date"), tr("Seat"), tr("Name"), tr("Exercise"), tr("Minutes"), tr("Steps done"),
                    tr("Steps"), tr("Points"), tr("Sum of points"), tr("Hints used"), tr("Hints from the teacher")}),
            .rows = {}};
        m_students = {.name = toCellText(tr("Students")),
            .columnTitles =
                toCellTexts({tr("Seat"), tr("Name"), tr("Exercises finished"), tr("Minutes"), tr("Sum of points")}),
            .rows = {}};
        m_answers = {.name = toCellText(tr("Answers")),
            .columnTitles = toCellTexts({tr("Seat"), tr("Name"), tr("Exercise"), tr("Question"), tr("Answer"),
                tr("Right"), tr("Wrong answers before")}),
            .rows = {}};
        for (const auto& [number, seat] : roster.seats())
            add(seat);
        m_votes = {.name = toCellText(tr("Votes")),
            .columnTitles = toCellTexts({tr("Exercise"), tr("Question"), tr("Answer"), tr("Votes"), tr("Right")}),
            .rows = {}};
        for (const auto& poll : roster.audience().polls())
            if (!poll.answers.empty())
                addVotes(poll);
    }

    std::vector<Worksheet> sheets() const
    {
        std::vector<Worksheet> out{m_results, m_students, m_answers};
        if (!m_votes.rows.empty())
            out.push_back(m_votes);
        return out;
    }

private:
    static std::string toCellText(const QString& text) { return text.toStdString(); }
    static std::vector<std::string> toCellTexts(const QStringList& texts)
    {
        std::vector<std::string> cells;
        cells.reserve(std::size_t(texts.size()));
        for (const auto& text : texts)
            cells.push_back(text.toStdString());
        return cells;
    }
    static SheetCell dateCell(Time at)
    {
        return std::chrono::sys_days(std::chrono::days(QDate(1970, 1, 1).daysTo(localDay(at))));
    }

    void addVotes(const classroom::AudiencePoll& poll)
    {
        const auto& question = poll.question;
        for (const auto& bar : classroom::listVotes(question, poll.tally())) {
            const auto verdict = question.rightAnswers.empty() ? QString() : bar.isRight ? tr("yes") : tr("no");
            m_votes.rows.push_back({toCellText(m_lessons.lessonFor(question.lab).title), question.prompt, bar.label,
                double(bar.count), toCellText(verdict)});
        }
    }

    void add(const classroom::Seat& seat)
    {
        const auto results = classroom::resultsInOrder(seat);
        int points = 0, minutes = 0, finished = 0;
        for (const auto& result : results) {
            points += result.progress.points;
            minutes += classroom::minutesWorked(result);
            finished += int(result.progress.isDone());
        }
        const double number = seat.number;
        m_students.rows.push_back({number, seat.name, double(finished), double(minutes), double(points)});
        if (results.empty()) // list everyone who attended
            m_results.rows.push_back({dateCell(seat.joinedAt), number, seat.name, {}, {}, {}, {}, {}, double(points)});
        for (const auto& result : results)
            addExercise(seat, result, points);
    }

    void addExercise(const classroom::Seat& seat, const classroom::ExerciseResult& result, int totalPoints)
    {
        const auto& progress = result.progress;
        const auto& lesson = m_lessons.lessonFor(progress.lab);
        const auto title = toCellText(lesson.title);
        const auto sent = seat.hintsSent.find(progress.lab);
        const double number = seat.number;
        m_results.rows.push_back(
            {dateCell(result.begunAt), number, seat.name, title, double(classroom::minutesWorked(result)),
                double(progress.stepsDone()), double(progress.stepCount), double(progress.points), double(totalPoints),
                double(progress.hintsTaken), double(sent == seat.hintsSent.end() ? 0 : sent->second)});
        for (const auto& [id, answer] : progress.answers) {
            const auto* question = findLessonQuestion(lesson, id);
            m_answers.rows.push_back({number, seat.name, title, question ? toCellText(question->prompt) : id,
                toCellText(answerText(lesson, id, answer.value)), toCellText(answer.isRight ? tr("yes") : tr("no")),
                double(answer.wrongAttempts)});
        }
    }

    const LessonCache& m_lessons;
    Worksheet m_results, m_students, m_answers, m_votes;
};

} // namespace

std::string classWorkbook(const classroom::Roster& roster, const LessonCache& lessons)
{
    return makeXlsxWorkbook(ClassTables(roster, lessons).sheets());
}

} // namespace halab::app
