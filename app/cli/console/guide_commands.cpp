#include "cli/console/guide_commands.h"

#include "base/durations.h"
#include "base/gotext.h"
#include "base/i18n.h"
#include "base/ordinary_forms.h"
#include "base/text.h"
#include "cli/console/command_reader.h"
#include "exercise/exercise.h"
#include "lab/evidence/given_answers.h"
#include "lab/pilot/variation_run.h"
#include "lab/runner/runner.h"

#include <algorithm>
#include <cmath>
#include <ranges>

namespace halab::app {

namespace {

std::optional<double> parseNumericAnswer(const lab::GuideQuestionView& question, std::string text)
{
    std::erase(text, ' ');
    std::ranges::replace(text, ',', '.');
    if (double value = 0; goParseFloat(text, value) && std::isfinite(value))
        return value;
    const auto duration = parseAnyDuration(text);
    return question.isTime && duration ? std::optional(seconds(*duration)) : std::nullopt;
}

CommandResponse answerWithNumber(lab::Session& session, const lab::GuideQuestionView& question, const std::string& text)
{
    const auto value = parseNumericAnswer(question, text);
    if (!value || *value < question.min || *value > question.max)
        return rejectCommand(formatText(question.isTime ? I18n::tr("Type a number of seconds from %1 to %2.")
                                                        : I18n::tr("Type a number from %1 to %2."),
            {goFormatG(question.min), goFormatG(question.max)}));
    session.answer(question.id, goFormatG(*value));
    return {};
}

/// Simulates one value of the latest slider that the guide offers, and returns the outcome.
CommandResponse runSliderCommand(const CommandCall& call)
{
    const auto snapshot = call.session.snapshot();
    const auto& steps = snapshot.guide.steps;
    const auto step = std::ranges::find_if(std::views::reverse(steps), std::mem_fn(&lab::StepView::offersSlider));
    if (step == steps.rend() || !step->slider)
        return rejectCommand("No step has offered a slider so far.");
    const auto& slider = *step->slider;
    const auto wanted = parseAnyDuration(call.text);
    const auto value = std::ranges::find_if(slider.values,
        [&](const std::string& text) { return wanted && parseAnyDuration(text).value_or(Duration::max()) == *wanted; });
    if (value == slider.values.end()) {
        const auto help = slider.title + '\n' + (slider.description.empty() ? "" : slider.description + '\n') +
            "Type “slider” with one of these values of " + slider.setting + ": " + joined(slider.values, ", ") + ".";
        return call.words.empty() ? CommandResponse(help) : rejectCommand(help);
    }
    const auto result = lab::VariationRun::runToEnd({.labFolder = call.session.exercise().folder,
        .timing = snapshot.timing,
        .seed = snapshot.seed,
        .index = std::size_t(steps.rend() - step - 1),
        .sliderValueIndex = std::size_t(value - slider.values.begin()),
        .part = snapshot.guide.part});
    HALAB_TRY(result);
    return "In a separate run with " + slider.setting + ' ' + *value + ": " + result->summary +
        (result->details.empty() ? "" : '\n' + result->details);
}

} // namespace

void addGuideCommands(CommandSet& commands)
{
    commands.add({.name = "play",
        .summary = "Starts the test or the scenario of this step.",
        .scope = isExerciseLab,
        .actsOnStep = true,
        .run = [](const CommandCall& call) { return toCommandResponse(call.session.play()); }});
    commands.add({.name = "slider",
        .arguments = "VALUE",
        .summary = "Tries another value of this step's setting, in a separate simulated run.",
        .scope =
            [](const lab::Exercise& exercise) {
                return std::ranges::any_of(
                    exercise.steps, [](const lab::Step& step) { return step.slider.has_value(); });
            },
        .run = runSliderCommand});
    commands.add({.name = "skip",
        .summary = "Goes on to the next step without the points of this one.",
        .scope = isExerciseLab,
        .actsOnStep = true,
        .run = [](const CommandCall& call) { return toCommandResponse(call.session.skipStep()); }});
}

const lab::GuideQuestionView* findOpenQuestion(const lab::StepView& step)
{
    for (const auto& check : step.checks) {
        if (check.verdict == lab::ExerciseVerdict::Pass || check.questions.empty())
            continue;
        const auto& questions = check.questions;
        auto found = std::ranges::find_if(questions, [](const auto& question) { return question.answer.empty(); });
        if (found == questions.end())
            found = std::ranges::find_if(questions, [](const auto& question) { return !question.feedback.empty(); });
        return found == questions.end() ? &questions.front() : &*found;
    }
    return nullptr;
}

const lab::GuideQuestionView* findOpenQuestion(const lab::GuideView& guide)
{
    return guide.currentStep < 0 ? nullptr : findOpenQuestion(guide.steps[std::size_t(guide.currentStep)]);
}

std::optional<std::size_t> findNextHint(const lab::GuideView& guide)
{
    if (guide.currentStep < 0)
        return std::nullopt;
    const auto& hints = guide.steps[std::size_t(guide.currentStep)].hints;
    const auto found = std::ranges::find_if(hints, [](const auto& hint) { return hint.available && !hint.shown; });
    return found == hints.end() ? std::nullopt : std::optional(std::size_t(found - hints.begin()));
}

std::vector<std::string> numberChoices(const lab::GuideQuestionView& question)
{
    std::vector<std::string> out;
    for (std::size_t i = 1; i <= question.choices.size(); ++i)
        out.push_back(std::to_string(i));
    return out;
}

CommandResponse answerQuestion(lab::Session& session, const lab::GuideQuestionView& question,
    const std::vector<std::string>& choiceLabels, const std::string& text)
{
    if (question.choices.empty())
        return answerWithNumber(session, question, text);
    auto spaced = text;
    std::ranges::replace_if(
        spaced, [](char c) { return c == ',' || c == ')' || c == '.'; }, ' ');
    std::vector<std::string> chosen;
    for (const auto& word : splitCommandWords(spaced).words) {
        const auto label = std::ranges::find(choiceLabels, word);
        chosen.push_back(
            label == choiceLabels.end() ? "" : question.choices[std::size_t(label - choiceLabels.begin())]);
    }
    if (chosen.empty() || std::ranges::contains(chosen, "") || (chosen.size() > 1 && !question.requiresAllCorrect)) {
        const auto [lowest, highest] = std::ranges::minmax(
            choiceLabels, {}, [](const std::string& label) { return std::pair(label.size(), label); });
        return rejectCommand(
            formatText(I18n::tr("Enter the number of your choice, from %1 to %2."), {lowest, highest}));
    }
    // Wrong choices go first, because the right ones can end the step.
    if (const auto* asked = session.exercise().question(question.id); asked && chosen.size() > 1)
        std::ranges::stable_sort(chosen, {},
            [&](const std::string& choice) { return lab::isRightAnswer(*asked, choice, session.runner().evidence()); });
    for (const auto& choice : chosen)
        session.answer(question.id, choice);
    return {};
}

Result<Duration> parseWaitDuration(const std::string& text)
{
    constexpr Duration waitMax = std::chrono::hours{24};
    const auto time = parseAnyDuration(text);
    if (!time || *time < Duration::zero() || *time > waitMax)
        return rejectCommand("wait needs a duration such as 30s or 5m, of at most 24h.");
    return *time;
}

std::string formatSettingLocation(const std::string& node, const std::string& file, int line)
{
    if (file.empty())
        return formatText(I18n::tr("%1, flags"), {node});
    return formatText(I18n::tr("%1, %2, line %3"), {node, file.substr(file.rfind('/') + 1), std::to_string(line)});
}

} // namespace halab::app
