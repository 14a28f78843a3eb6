#include "gui/teach/present/lesson.h"

#include "base/i18n.h"
#include "common/incident_texts.h"
#include "common/language.h"
#include "exercise/incident.h"
#include "exercise/predicate.h"
#include "exercise/question.h"
#include "gui/kit/widgets/text/display_text.h"
#include "host/world.h"
#include "lab/action_wording.h"
#include "lab/demo/note_keys.h"
#include "lab/loading/loader.h"
#include "lab/words/sentences.h"

#include <QRegularExpression>

namespace halab::app {

namespace {

const QString unknownValueMark = QStringLiteral("…");

QString fillLessonPlaceholders(const std::string& text, const lab::Exercise& exercise)
{
    static const QRegularExpression placeholder(QStringLiteral("\\{\\{([^}]*)\\}\\}"));
    const auto valueOf = [&](const std::string& name) {
        const auto value = exercise.values.find(name);
        return value == exercise.values.end() ? std::nullopt : std::optional(value->second);
    };
    QString filled = sanitizeText(exercise.shown(text));
    for (auto found = placeholder.match(filled); found.hasMatch();) {
        const auto name = found.captured(1).toStdString();
        auto replacement = sanitizeText(valueOf(name).value_or(unknownValueMark.toStdString()));
        if (auto action = lab::parseTextAction(name)) {
            lab::resolveActionVariables(*action, valueOf);
            const auto before = filled.left(found.capturedStart()).toStdString();
            replacement = sanitizeText(lab::wordAction(*action, exercise, lab::TextFormat::Markdown, before));
        }
        filled.replace(found.capturedStart(), found.capturedLength(), replacement);
        // skip the value, which may contain its own placeholder
        found = placeholder.match(filled, found.capturedStart() + replacement.size());
    }
    return filled;
}

/// Converts an exercise text to plain text that a teacher can send to students. Drops every sentence that contains "…",
/// which marks a value that is only known during a run.
QString toSendableText(const std::string& text, const lab::Exercise& exercise)
{
    const auto plain = stripLabMarkdown(fillLessonPlaceholders(text, exercise)).toStdString();
    return QString::fromStdString(lab::removeSentencesWith(plain, unknownValueMark.toStdString()));
}

QStringList choiceTextsOf(
    const std::vector<std::string>& choices, const lab::Question& question, const lab::Exercise& exercise)
{
    QStringList list;
    for (const auto& choice : choices)
        list << sanitizeLine(exercise.shown(question.choiceText(choice)));
    return list;
}

QMap<QString, QString> textsById(const lab::Question& question, const lab::Exercise& exercise)
{
    QMap<QString, QString> texts;
    for (const auto& [id, text] : question.choiceTexts)
        texts[sanitizeLine(id)] = sanitizeLine(exercise.shown(text));
    return texts;
}

Lesson::Step toLessonStep(const lab::Step& source, const lab::Exercise& exercise)
{
    Lesson::Step step;
    step.title = fillLessonPlaceholders(source.title, exercise);
    for (const auto& hint : source.hints)
        if (const auto text = toSendableText(hint.say, exercise); !text.isEmpty())
            step.hints << text;
    for (const auto& check : source.checks)
        for (const auto* const question : check.predicate->questions())
            step.questions.append({.id = sanitizeLine(question->id),
                .prompt = fillLessonPlaceholders(question->prompt, exercise),
                .name = fillLessonPlaceholders(check.title, exercise),
                .choices = choiceTextsOf(question->choices, *question, exercise),
                .choiceTexts = textsById(*question, exercise),
                .correctAnswers = choiceTextsOf(question->correctChoices, *question, exercise),
                .explanation = toSendableText(check.pass, exercise),
                .isPrediction = source.kind.isPrediction});
    return step;
}

/// The questions of an incident accept each choice, so their right answers come from its cause.
void addIncidentCause(Lesson& lesson, const lab::Exercise& exercise)
{
    const auto& incident = *exercise.incident;
    lesson.title += QStringLiteral(" · ") + sanitizeLine(incidentTitle(incident.number));
    QStringList faults;
    for (const auto& fault : incident.faults)
        faults << toSendableText(fault.title, exercise) + QStringLiteral(". ") +
                toSendableText(fault.explanation, exercise);
    lesson.cause = faults.join(u'\n');
    lesson.steps.front().questions.removeIf(
        [](const Lesson::Question& question) { return question.id == QLatin1String(lab::Incident::evidenceQuestion); });
    for (auto& question : lesson.steps.front().questions) {
        question.isPrediction = true;
        for (const auto& [id, choices] : incident.answers)
            if (sanitizeLine(id) == question.id)
                question.correctAnswers = choiceTextsOf(choices, *exercise.question(id), exercise);
    }
}

void addNoteTitles(Lesson& lesson, const lab::Exercise& exercise)
{
    for (const auto& [key, title] : lab::listNoteSubjects(exercise))
        lesson.noteTitles[QString::fromStdString(key)] << fillLessonPlaceholders(title, exercise).simplified()
                                                       << sanitizeText(title).simplified();
}

} // namespace

Lesson readLesson(const std::string& folder, const std::string& timing, std::uint64_t incident, lab::LabPart part)
{
    const auto machine = makeMachineHost();
    auto exercise = lab::loadExercise(machine->host().disk(), folder, timing, incident, part);
    Lesson lesson;
    if (!exercise)
        return lesson;
    lab::translate(machine->host().disk(), I18n::language(), *exercise);
    lesson.id = sanitizeLine(exercise->id);
    lesson.title = sanitizeLine(exercise->shown(exercise->title));
    lesson.folder = QString::fromStdString(folder);
    lesson.minutes = exercise->minutes;
    for (const auto& step : exercise->steps)
        lesson.steps.append(toLessonStep(step, *exercise));
    if (exercise->incident && incident != 0)
        addIncidentCause(lesson, *exercise);
    addNoteTitles(lesson, *exercise);
    for (const auto& language : languageCodes()) {
        exercise->translation = nullptr;
        lab::translate(machine->host().disk(), language, *exercise);
        addNoteTitles(lesson, *exercise);
    }
    return lesson;
}

} // namespace halab::app
