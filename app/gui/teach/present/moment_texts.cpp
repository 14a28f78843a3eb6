#include "gui/teach/present/moment_texts.h"

#include "exercise/code_blocks.h"
#include "gui/kit/widgets/shown_text.h"

#include <QRegularExpression>

#include <algorithm>
#include <functional>

namespace halab::app {

namespace {

/// Splits Markdown into its paragraphs and list items, as plain text.
QStringList factsOf(const std::string& markdown)
{
    static const QRegularExpression border(QStringLiteral("\\n\\s*\\n|\\n(?=\\s*(?:-|\\d+\\.)\\s)"));
    QStringList facts;
    for (const auto& part : shownText(markdown).split(border, Qt::SkipEmptyParts))
        if (const auto text = withoutMarks(part); !text.isEmpty())
            facts << text;
    return facts;
}

Moment toldMoment(Moment::Kind kind, int step, const lab::CheckView& check)
{
    auto text = firstSentence(withoutMarks(shownText(check.text)));
    if (constexpr int bare = 9; text.first.size() < bare) { // too short to stand alone, such as "Yes." or "Right."
        const auto rest = firstSentence(text.rest);
        text = {.first = text.first + u' ' + rest.first, .rest = rest.rest};
    }
    return {.kind = kind, .step = step, .text = text.first, .more = text.rest, .key = shownLine(check.title)};
}

} // namespace

Moment stepMoment(const lab::GuideView& guide, int step)
{
    const auto& view = guide.steps[std::size_t(step)];
    const auto blocks = lab::codeBlocksIn(view.text); // a code block ends the sentence before it
    const auto words = view.text.substr(0, blocks.empty() ? std::string::npos : blocks.front().begin);
    const auto about = firstSentence(withoutMarks(shownText(words)));
    const auto title = shownLine(view.title);
    return {
        .kind = Moment::Kind::Step, .step = step, .text = about.first.isEmpty() ? title : about.first, .key = title};
}

std::optional<Moment> resultMoment(const lab::GuideView& guide, int step)
{
    if (step < 0 || step >= int(guide.steps.size()))
        return std::nullopt;
    const lab::CheckView* most = nullptr;
    for (const auto& check : guide.steps[std::size_t(step)].checks)
        if (check.questions.empty() && check.verdict == lab::Verdict::Pass && !check.text.empty() &&
            (!most || check.points >= most->points))
            most = &check;
    return most ? std::optional(toldMoment(Moment::Kind::Answer, step, *most)) : std::nullopt;
}

QList<Moment> endMoments(const lab::GuideView& guide, const QString& key)
{
    QList<Moment> moments;
    const int last = int(guide.steps.size()) - 1;
    for (auto left = firstSentence(withoutMarks(shownText(guide.finishText))); !left.first.isEmpty();
         left = firstSentence(left.rest))
        moments.append({.kind = Moment::Kind::End, .step = last, .text = left.first, .key = key});
    return moments;
}

const lab::CheckView* checkAsking(const lab::StepView& step, const QString& question)
{
    const auto id = question.toStdString();
    const auto found = std::ranges::find_if(step.checks, [&](const lab::CheckView& check) {
        return std::ranges::find(check.questions, id, &lab::QuestionView::id) != check.questions.end();
    });
    return found == step.checks.end() ? nullptr : &*found;
}

Moment questionMoment(
    const lab::StepView& step, int index, const lab::CheckView& check, const lab::QuestionView& question)
{
    AskedQuestion asked{.id = shownLine(question.id),
        .ask = withoutMarks(shownText(question.ask)),
        .facts = factsOf(step.text),
        .choices = {},
        .isNumber = question.choices.empty(),
        .isTime = question.choices.empty() && question.isTime};
    for (const auto& choice : question.choices)
        asked.choices.append({.text = shownLine(question.shown(choice))});
    return {.kind = Moment::Kind::Question,
        .step = index,
        .text = asked.ask,
        .key = shownLine(check.title),
        .question = asked};
}

Moment answerMoment(int index, const lab::CheckView& check, const AskedQuestion& asked)
{
    auto moment = toldMoment(Moment::Kind::Answer, index, check);
    moment.question = asked;
    for (const auto& question : check.questions) {
        QStringList right{shownLine(question.shown(question.answer))};
        for (const auto& found : question.found)
            right << shownLine(question.shown(found));
        if (shownLine(question.id) == asked.id)
            for (auto& choice : moment.question.choices)
                choice.isRight = right.contains(choice.text);
    }
    return moment;
}

Moment votesMoment(const Moment& question, const lab::QuestionView& view, const QMap<QString, int>& votes)
{
    auto moment = question;
    moment.kind = Moment::Kind::Votes;
    moment.question.hasVotes = true;
    auto& choices = moment.question.choices;
    for (int i = 0; i < choices.size(); ++i) {
        const auto id = shownLine(view.choices[std::size_t(i)]);
        choices[i].votes = votes.value(id) + (id == choices[i].text ? 0 : votes.value(choices[i].text));
    }
    if (!moment.question.isNumber)
        return moment;
    for (auto vote = votes.cbegin(); vote != votes.cend(); ++vote)
        choices.append({.text = vote.key(), .votes = vote.value()});
    constexpr int numbersMax = 8; // the most frequent ones
    std::ranges::stable_sort(choices, std::ranges::greater(), &AskedQuestion::Choice::votes);
    choices = choices.mid(0, numbersMax);
    std::ranges::sort(choices, {}, [](const AskedQuestion::Choice& choice) { return choice.text.toDouble(); });
    return moment;
}

} // namespace halab::app
