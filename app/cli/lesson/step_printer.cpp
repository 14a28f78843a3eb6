#include "cli/lesson/step_printer.h"

#include "base/ascii.h"
#include "base/clock_text.h"
#include "base/gotext.h"
#include "base/human_duration.h"
#include "base/i18n.h"
#include "base/text.h"
#include "cli/console/guide_commands.h"
#include "cli/lab_play.h"
#include "common/guide/step_results.h"
#include "common/incident_texts.h"
#include "common/lab_time.h"
#include "exercise/exercise.h"
#include "exercise/incident_report.h"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

namespace halab::app {

namespace {

using Tone = LessonPage::Tone;
using StepVerdict = lab::ExerciseVerdict;

/// A message on an open check is printed only once it has lasted this long. The window can replace one that holds for a
/// moment, but a terminal keeps it.
constexpr Duration messageLifetimeMin = std::chrono::seconds{1};
/// The question is repeated if this many rows have been printed since.
constexpr int questionDistanceMax = 10;

bool isNumberChoice(const std::string& text) { return !text.empty() && std::ranges::all_of(text, isAsciiDigit<char>); }

/// Returns `text` without digits, so that a message with a running count does not count as new.
std::string withoutDigits(std::string text)
{
    std::erase_if(text, isAsciiDigit<char>);
    return text;
}

Tone verdictTone(StepVerdict verdict)
{
    return verdict == StepVerdict::Pass ? Tone::Good : verdict == StepVerdict::Fail ? Tone::Bad : Tone::Plain;
}

std::string titleAndText(const std::string& title, const std::string& text)
{
    return text.empty() ? title : title + '\n' + text;
}

bool isListedCheck(const lab::CheckView& check) { return check.questions.empty() && check.round.empty(); }

} // namespace

std::vector<std::string> labelChoices(const lab::GuideQuestionView& question)
{
    std::vector<std::string> texts;
    texts.reserve(question.choices.size());
    for (const auto& choice : question.choices)
        texts.push_back(question.displayText(choice));
    return std::ranges::all_of(texts, isNumberChoice) ? texts : numberChoices(question);
}

std::string timedPrefix(const lab::Snapshot& snapshot, Time at, const char* mark)
{
    return "  " + labTime(at, snapshot.startedAt).section(u'.', 0, 0).toStdString() + "  " + mark + ' ';
}

StepPrinter::StepPrinter(LessonPage& page, int index)
    : m_page(page)
    , m_index(index)
{
}

void StepPrinter::printTask(const lab::Snapshot& snapshot, const std::vector<std::string>& commandNotes)
{
    const auto& steps = snapshot.guide.steps;
    const auto& step = steps.at(std::size_t(m_index));
    const auto points = I18n::tr("%n point|%n points", nullptr, step.points);
    m_page.gap();
    m_page.heading(step.title,
        step.moves || snapshot.guide.incident
            ? points
            : formatText(
                  I18n::tr("Step %1 of %2, %3"), {std::to_string(m_index + 1), std::to_string(steps.size()), points}));
    m_page.gap();
    m_page.markdown(step.text);
    for (const auto& note : commandNotes)
        m_page.text(note);
    if (!step.browser.url.empty() && !step.isDone()) {
        m_page.markdown(step.browser.text);
        m_page.shellCommand(step.browser.url); // never wrapped, so a terminal can open it
    }
    if (std::ranges::any_of(step.checks, isListedCheck) || !step.rounds.empty())
        m_page.gap();
    for (const auto& check : step.checks) {
        if (!isListedCheck(check))
            continue;
        m_checks[check.id] = {.verdict = check.verdict, .text = check.text};
        m_page.text(check.title, check.verdict == StepVerdict::Unknown ? Tone::Dim : verdictTone(check.verdict),
            std::string("  ") + verdictMark(check.verdict) + ' ');
        if (!check.text.empty() &&
            (check.verdict != StepVerdict::Pass || step.isDone())) // the task must fit the screen
            m_page.text(check.text, check.reportsMistake ? Tone::Warning : Tone::Plain, "    ");
    }
    for (const auto& round : step.rounds)
        m_page.text(round.title, Tone::Dim, std::string("  ") + verdictMark(round.verdict) + ' ');
    m_askedQuestion.clear();
    m_moves.clear();
    m_retryInstructions.clear();
    printChanges(snapshot);
}

void StepPrinter::printChanges(const lab::Snapshot& snapshot)
{
    const auto& view = snapshot.guide.steps.at(std::size_t(m_index));
    const auto step = withoutDuplicateExplanations(view);
    const int rowsBefore = m_page.rowCount();
    for (const auto& check : step.checks) {
        if (!check.questions.empty())
            printAnswerFeedback(step, check);
        else if (check.round.empty())
            printCheckChange(snapshot, step, check);
    }
    printRounds(snapshot, step);
    if (step.isDone())
        return;
    for (const auto& check : step.checks)
        printFindings(check);
    printCountdown(snapshot, step);
    printAdvice(step);
    const auto* question = findOpenQuestion(step);
    const bool isOutOfSight = m_page.rowCount() > rowsBefore && m_page.rowCount() - m_questionRow > questionDistanceMax;
    if (question != nullptr && (std::exchange(m_askedQuestion, question->id) != question->id || isOutOfSight))
        printQuestion(*question);
    if (const auto& incident = snapshot.guide.incident; incident && !incident->report->evidencePrompt.empty() &&
        std::exchange(m_askedQuestion, lab::Incident::evidenceQuestion) != lab::Incident::evidenceQuestion) {
        m_page.gap();
        m_page.text(incident->report->evidencePrompt, Tone::Bold, "? ");
        m_page.text(evidenceSourcesText() + ' ' +
                I18n::tr("Search with `evidence WORD …`, and then type the number of a line."),
            Tone::Dim, "  ");
    }
}

void StepPrinter::printCheckChange(
    const lab::Snapshot& snapshot, const lab::StepView& step, const lab::CheckView& check)
{
    auto& printed = m_checks[check.id];
    const auto message = withoutDigits(check.text);
    if (std::exchange(printed.pendingText, message) != message)
        printed.pendingSince = snapshot.now;
    const bool hasNewVerdict = std::exchange(printed.verdict, check.verdict) != check.verdict;
    const bool hasLasted =
        snapshot.now >= printed.pendingSince + messageLifetimeMin || (snapshot.speed <= 0 && check.reportsMistake);
    const bool hasNewMessage =
        check.verdict != StepVerdict::Pass && hasLasted && message != withoutDigits(printed.text);
    if (hasNewVerdict && check.verdict == StepVerdict::Unknown) { // a new attempt
        printed.text.clear();
        printed.hasCountdown = false;
        return;
    }
    if (!hasNewVerdict && (!hasNewMessage || step.isDone()))
        return;
    printed.text = check.text;
    if (!hasNewVerdict && check.text.empty())
        return;
    if (check.verdict == StepVerdict::Unknown && check.reportsMistake) // the title would state the opposite
        return m_page.text(check.text, Tone::Warning, timedPrefix(snapshot, snapshot.now, "!"));
    m_page.text(
        check.title, verdictTone(check.verdict), timedPrefix(snapshot, snapshot.now, verdictMark(check.verdict)));
    if (!check.text.empty())
        m_page.text(check.text, Tone::Plain, std::string(timedPrefix(snapshot, snapshot.now, " ").size(), ' '));
    if (check.verdict == StepVerdict::Pass)
        printLatencyParts(check.latencyParts);
}

void StepPrinter::printAnswerFeedback(const lab::StepView& step, const lab::CheckView& check)
{
    for (const auto& question : check.questions) {
        const bool isRight = check.verdict == StepVerdict::Pass;
        const auto state = question.answer + '\n' +
            std::to_string(check.wrongAnswers + question.correctChoices.size()) + (isRight ? "right" : "");
        if (question.answer.empty() || std::exchange(m_answers[question.id], state) == state)
            continue;
        const auto& replies = question.earlierReplies;
        for (auto i = std::exchange(m_replyCounts[question.id], replies.size() + 1); i < replies.size(); ++i)
            m_page.text(titleAndText(question.answerText(replies[i].choice), replies[i].feedback),
                replies[i].isWrong ? Tone::Bad : Tone::Good, replies[i].isWrong ? "  ✖ " : "  ✔ ");
        const bool isWrong = check.isAnswerWrong(question);
        const auto& text = isRight || question.feedback.empty() ? check.text : question.feedback;
        const auto* mark = step.kind.isPrediction ? "  → " : isWrong ? "  ✖ " : "  ✔ ";
        m_page.text(question.answerText(question.answer),
            step.kind.isPrediction ? Tone::Bold
                : isWrong          ? Tone::Bad
                                   : Tone::Good,
            mark);
        if (!text.empty())
            m_page.text(text, Tone::Plain, "    ");
        if (isWrong)
            m_page.text(I18n::tr("Try another answer."), Tone::Dim, "    ");
    }
}

void StepPrinter::printFindings(const lab::CheckView& check)
{
    auto& printed = m_checks[check.id].findings;
    const auto isPrinted = [&](const lab::LintFinding& finding) {
        return std::ranges::any_of(
            printed, [&](const auto& other) { return other.node == finding.node && other.message == finding.message; });
    };
    for (const auto& finding : check.findings)
        if (!isPrinted(finding))
            m_page.text(finding.message + " (" + formatSettingLocation(finding.node, finding.file, finding.line) + ')',
                Tone::Plain, "    ! ");
    if (printed.size() > check.findings.size() && !check.findings.empty())
        m_page.text(I18n::tr("%n finding is left.|%n findings are left.", nullptr, int(check.findings.size())),
            Tone::Dim, "    ");
    printed = check.findings;
}

/// Says once how long the student has to wait for the slowest running check.
void StepPrinter::printCountdown(const lab::Snapshot& snapshot, const lab::StepView& step)
{
    constexpr Duration waitMin = std::chrono::seconds{4};

    Duration longest{};
    for (const auto& check : step.checks) {
        auto& printed = m_checks[check.id];
        const bool isRunning = check.running && check.verdict == StepVerdict::Unknown && !check.reportsMistake;
        if (isRunning && snapshot.speed > 0 && !std::exchange(printed.hasCountdown, true))
            longest = std::max(longest, check.timeLeft());
    }
    if (longest >= waitMin)
        m_page.text(
            formatText(I18n::tr("The lab is watching, for up to %1 s."), {goFormatG(std::ceil(seconds(longest)))}),
            Tone::Dim, timedPrefix(snapshot, snapshot.now, "◷"));
}

void StepPrinter::printRounds(const lab::Snapshot& snapshot, const lab::StepView& step)
{
    const auto firstNew = std::ranges::mismatch(step.trials, m_trials).in1;
    m_trials = step.trials;
    for (const auto& [title, finding] : std::span(firstNew, step.trials.end()))
        m_page.text(titleAndText(title, finding), finding.empty() ? Tone::Good : Tone::Bad,
            finding.empty() ? "    ✔ " : "    ✖ ");
    for (const auto& round : step.rounds) {
        const auto printed = m_rounds.try_emplace(round.name, StepVerdict::Unknown).first;
        if (std::exchange(printed->second, round.verdict) == round.verdict || round.verdict == StepVerdict::Unknown)
            continue;
        auto title = round.title;
        if (round.notificationCount >= 0)
            title += ": " + I18n::tr("%n notification|%n notifications", nullptr, round.notificationCount);
        m_page.text(titleAndText(title, round.verdict == StepVerdict::Fail ? round.text : ""),
            verdictTone(round.verdict), timedPrefix(snapshot, snapshot.now, verdictMark(round.verdict)));
    }
}

void StepPrinter::printAdvice(const lab::StepView& step)
{
    if (step.moves && std::exchange(m_moves, step.moves->text) != step.moves->text)
        m_page.text(step.moves->text, Tone::Plain, "  ");
    const auto& advice = step.retryInstructions;
    if (std::exchange(m_retryInstructions, advice) != advice && !advice.empty())
        m_page.text(advice, Tone::Bold, "  ");
    const auto isDue = [](const lab::HintView& hint) { return hint.due && !hint.shown; };
    if (!onlyWaitsForTime(step) && std::ranges::any_of(step.hints, isDue) && !std::exchange(m_hasOfferedHint, true))
        m_page.text(I18n::tr("Stuck? `hint` helps, and `task` repeats the task."), Tone::Dim, "  ");
}

void StepPrinter::printQuestion(const lab::GuideQuestionView& question)
{
    m_page.gap();
    m_page.text(question.prompt, Tone::Bold, "? ");
    auto labels = labelChoices(question);
    if (question.choices.empty()) {
        m_page.text(formatText(question.isTime ? I18n::tr("Type a number of seconds from %1 to %2.")
                                               : I18n::tr("Type a number from %1 to %2."),
                        {goFormatG(question.min), goFormatG(question.max)}),
            Tone::Dim, "  ");
    } else if (labels != numberChoices(question) || isNumberChoice(question.displayText(question.choices.front()))) {
        std::ranges::sort(labels, {}, [](const std::string& label) { return std::pair(label.size(), label); });
        m_page.text(formatText(I18n::tr("Type one of these numbers: %1."), {joined(labels, ", ")}), Tone::Dim, "  ");
    } else {
        for (std::size_t i = 0; i < labels.size(); ++i) {
            auto text = question.displayText(question.choices[i]);
            if (const auto place = question.choiceLocations.find(question.choices[i]);
                place != question.choiceLocations.end())
                text += " (" + formatSettingLocation(place->second.node, place->second.file, place->second.line) + ')';
            m_page.text(text, Tone::Plain, "  " + labels[i] + ") ");
        }
        m_page.text(question.requiresAllCorrect ? I18n::tr("Several answers are right. Type their numbers.")
                                                : I18n::tr("Type the number of your answer."),
            Tone::Dim, "  ");
    }
    m_questionRow = m_page.rowCount();
}

void StepPrinter::printLatencyParts(const std::vector<lab::LatencyPart>& parts)
{
    std::vector<std::string> items;
    items.reserve(parts.size());
    for (const auto& part : parts)
        items.push_back(formatHumanDuration(part.duration) + ' ' + part.text);
    if (!items.empty())
        m_page.list("    " + I18n::tr("The delay:") + ' ', items);
}

void StepPrinter::printResult(const lab::Snapshot& snapshot)
{
    const auto& step = snapshot.guide.steps.at(std::size_t(m_index));
    if (snapshot.guide.incident) // its debrief follows
        return;
    m_page.gap();
    m_page.heading(step.takeaway.empty() ? step.title : step.takeaway,
        step.state == lab::StepState::Skipped
            ? I18n::tr("skipped")
            : formatText(I18n::tr("%1 of %2 points"), {std::to_string(step.earned), std::to_string(step.points)}));
    if (step.solved)
        m_page.text(I18n::tr("The lab did this step.") + ' ' + joined(step.commands, " "), Tone::Dim, "  ");
    for (const auto& question : step.predictions) {
        if (question.actualAnswer.empty())
            continue;
        m_page.text(question.prompt, Tone::Plain, "  ");
        const auto outcome = question.choices.empty()
            ? formatText(I18n::tr("Result: %1."), {question.answerText(question.actualAnswer)}) + ' '
            : "";
        m_page.text(outcome + question.predictionVerdict(), question.isPredictionCorrect() ? Tone::Good : Tone::Warning,
            "    ");
        printLatencyParts(question.latencyParts);
        if (question.latencyParts.empty() && !question.explanation.empty())
            m_page.text(question.explanation, Tone::Plain, "    ");
    }
}

} // namespace halab::app
