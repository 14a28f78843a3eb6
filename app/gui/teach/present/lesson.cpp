#include "gui/teach/present/lesson.h"

#include "base/words.h"
#include "exercise/predicate.h"
#include "exercise/question.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/teach/present/moment.h"
#include "host/world.h"
#include "lab/loading/loader.h"

#include <QRegularExpression>

namespace halab::app {

namespace {

const QString unknown = QStringLiteral("…");

QString withValues(const std::string& text, const lab::Exercise& exercise)
{
    static const QRegularExpression name(QStringLiteral("\\{\\{([^}]*)\\}\\}"));
    QString filled = shownText(exercise.shown(text));
    for (auto found = name.match(filled); found.hasMatch();) {
        const auto value = exercise.values.find(found.captured(1).toStdString());
        const auto put = value == exercise.values.end() ? unknown : shownText(value->second);
        filled.replace(found.capturedStart(), found.capturedLength(), put);
        // skip the value, which may contain its own placeholder
        found = name.match(filled, found.capturedStart() + put.size());
    }
    return filled;
}

/// Returns `text` as plain sentences for a teacher to send, omitting those with values that are only known during a
/// run.
QString sendable(const std::string& text, const lab::Exercise& exercise)
{
    QStringList whole;
    for (auto left = firstSentence(withoutMarks(withValues(text, exercise))); !left.first.isEmpty();
         left = firstSentence(left.rest))
        if (!left.first.contains(unknown))
            whole << left.first;
    return whole.join(u' ');
}

QStringList textsOf(
    const std::vector<std::string>& choices, const lab::Question& question, const lab::Exercise& exercise)
{
    QStringList list;
    for (const auto& choice : choices)
        list << shownLine(exercise.shown(question.textOf(choice)));
    return list;
}

QMap<QString, QString> textsById(const lab::Question& question, const lab::Exercise& exercise)
{
    QMap<QString, QString> texts;
    for (const auto& [id, text] : question.texts)
        texts[shownLine(id)] = shownLine(exercise.shown(text));
    return texts;
}

Lesson::Step stepOf(const lab::Step& from, const lab::Exercise& exercise)
{
    Lesson::Step step;
    step.title = withValues(from.title, exercise);
    step.asksFirst = !from.solve.empty() && from.solve.front().kind == lab::Action::Kind::Answer;
    for (const auto& hint : from.hints)
        if (const auto text = sendable(hint.say, exercise); !text.isEmpty())
            step.hints << text;
    for (const auto& check : from.checks)
        for (const auto* const question : check.predicate->questions())
            step.questions.append({.id = shownLine(question->id),
                .ask = withValues(question->ask, exercise),
                .name = withValues(check.title, exercise),
                .choices = textsOf(question->choices, *question, exercise),
                .texts = textsById(*question, exercise),
                .right = textsOf(question->right, *question, exercise),
                .why = sendable(check.pass, exercise),
                .isPrediction = from.kind == "predict"});
    return step;
}

} // namespace

Lesson readLesson(const std::string& folder, const std::string& timing)
{
    const auto machine = makeMachineHost();
    auto exercise = lab::loadExercise(machine->host().disk(), folder, timing);
    Lesson lesson;
    if (!exercise)
        return lesson;
    lab::translate(machine->host().disk(), Words::language(), *exercise);
    lesson.id = shownLine(exercise->id);
    lesson.title = shownLine(exercise->shown(exercise->title));
    lesson.folder = QString::fromStdString(folder);
    lesson.minutes = exercise->minutes;
    for (const auto& line : exercise->narration)
        lesson.narration.append({.key = shownText(line.say), .text = withValues(line.say, *exercise)});
    for (const auto& step : exercise->steps)
        lesson.steps.append(stepOf(step, *exercise));
    return lesson;
}

} // namespace halab::app
