#include "gui/teach/present/moment_texts.h"

#include "exercise/code_blocks.h"
#include "gui/kit/widgets/display_text.h"

#include <QRegularExpression>

#include <algorithm>
#include <functional>

namespace halab::app {

namespace {

/// Splits Markdown into its paragraphs and list items, as plain text.
QStringList splitIntoParagraphs(const std::string& markdown)
{
    static const QRegularExpression separator(QStringLiteral("\\n\\s*\\n|\\n(?=\\s*(?:-|\\d+\\.)\\s)"));
    QStringList facts;
    for (const auto& part : sanitizeText(markdown).split(separator, Qt::SkipEmptyParts))
        if (const auto text = stripLabMarkdown(part); !text.isEmpty())
            facts << text;
    return facts;
}

LessonMoment momentFromCheck(LessonMoment::Kind kind, int step, const lab::CheckView& check)
{
    auto text = splitFirstSentence(stripLabMarkdown(sanitizeText(check.text)));
    // too short to stand alone, such as "Yes." or "Right."
    if (constexpr int sentenceLengthMin = 9; text.first.size() < sentenceLengthMin) {
        const auto rest = splitFirstSentence(text.rest);
        text = {.first = text.first + u' ' + rest.first, .rest = rest.rest};
    }
    return {.kind = kind, .step = step, .text = text.first, .details = text.rest, .key = sanitizeLine(check.title)};
}

} // namespace

LessonMoment stepMoment(const lab::GuideView& guide, int step)
{
    const auto& view = guide.steps[std::size_t(step)];
    const auto blocks = lab::findCodeBlocks(view.text); // a code block ends the sentence before it
    const auto prose = view.text.substr(0, blocks.empty() ? std::string::npos : blocks.front().begin);
    const auto intro = splitFirstSentence(stripLabMarkdown(sanitizeText(prose)));
    const auto title = sanitizeLine(view.title);
    return {.kind = LessonMoment::Kind::Step,
        .step = step,
        .text = intro.first.isEmpty() ? title : intro.first,
        .key = title};
}

std::optional<LessonMoment> resultMoment(const lab::GuideView& guide, int step)
{
    if (step < 0 || step >= int(guide.steps.size()))
        return std::nullopt;
    const lab::CheckView* bestCheck = nullptr;
    for (const auto& check : guide.steps[std::size_t(step)].checks)
        if (check.questions.empty() && check.verdict == lab::ExerciseVerdict::Pass && !check.text.empty() &&
            (!bestCheck || check.points >= bestCheck->points))
            bestCheck = &check;
    return bestCheck ? std::optional(momentFromCheck(LessonMoment::Kind::Answer, step, *bestCheck)) : std::nullopt;
}

QList<LessonMoment> endMoments(const lab::GuideView& guide, const QString& key)
{
    QList<LessonMoment> moments;
    const int last = int(guide.steps.size()) - 1;
    for (auto remaining = splitFirstSentence(stripLabMarkdown(sanitizeText(guide.finishText)));
         !remaining.first.isEmpty(); remaining = splitFirstSentence(remaining.rest))
        moments.append({.kind = LessonMoment::Kind::End, .step = last, .text = remaining.first, .key = key});
    return moments;
}

const lab::CheckView* findCheckWithQuestion(const lab::StepView& step, const QString& question)
{
    const auto id = question.toStdString();
    const auto found = std::ranges::find_if(step.checks, [&](const lab::CheckView& check) {
        return std::ranges::find(check.questions, id, &lab::GuideQuestionView::id) != check.questions.end();
    });
    return found == step.checks.end() ? nullptr : &*found;
}

LessonMoment questionMoment(
    const lab::StepView& step, int index, const lab::CheckView& check, const lab::GuideQuestionView& question)
{
    PresentedQuestion asked{.id = sanitizeLine(question.id),
        .prompt = stripLabMarkdown(sanitizeText(question.prompt)),
        .facts = splitIntoParagraphs(step.text),
        .choices = {},
        .isNumber = question.choices.empty(),
        .isTime = question.choices.empty() && question.isTime};
    for (const auto& choice : question.choices)
        asked.choices.append({.text = sanitizeLine(question.displayText(choice))});
    return {.kind = LessonMoment::Kind::Question,
        .step = index,
        .text = asked.prompt,
        .key = sanitizeLine(check.title),
        .question = asked};
}

LessonMoment answerMoment(int index, const lab::CheckView& check, const PresentedQuestion& asked)
{
    auto moment = momentFromCheck(LessonMoment::Kind::Answer, index, check);
    moment.question = asked;
    for (const auto& question : check.questions) {
        QStringList correct{sanitizeLine(question.displayText(question.answer))};
        for (const auto& found : question.correctChoices)
            correct << sanitizeLine(question.displayText(found));
        if (sanitizeLine(question.id) == asked.id)
            for (auto& choice : moment.question.choices)
                choice.isCorrect = correct.contains(choice.text);
    }
    return moment;
}

LessonMoment votesMoment(
    const LessonMoment& question, const lab::GuideQuestionView& view, const QMap<QString, int>& votes)
{
    auto moment = question;
    moment.kind = LessonMoment::Kind::Votes;
    moment.question.hasVotes = true;
    auto& choices = moment.question.choices;
    for (int i = 0; i < choices.size(); ++i) {
        const auto id = sanitizeLine(view.choices[std::size_t(i)]);
        choices[i].votes = votes.value(id) + (id == choices[i].text ? 0 : votes.value(choices[i].text));
    }
    if (!moment.question.isNumber)
        return moment;
    for (auto vote = votes.cbegin(); vote != votes.cend(); ++vote)
        choices.append({.text = vote.key(), .votes = vote.value()});
    constexpr int numbersMax = 8; // the most frequent ones
    std::ranges::stable_sort(choices, std::ranges::greater(), &PresentedQuestion::Choice::votes);
    choices = choices.mid(0, numbersMax);
    std::ranges::sort(choices, {}, [](const PresentedQuestion::Choice& choice) { return choice.text.toDouble(); });
    return moment;
}

} // namespace halab::app
