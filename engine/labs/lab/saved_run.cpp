#include "lab/saved_run.h"

#include "base/json.h"
#include "exercise/guide_view.h"

#include <algorithm>

namespace halab::lab {

namespace {

constexpr std::size_t savedStepsMax = 200, savedHintsMax = 50, savedRunBytesMax = 256 * 1024;
/// The largest random seed in a saved run. It is small enough for a JSON number to represent exactly.
constexpr double savedSeedMax = 1e15;

SavedStep parseSavedStep(const json::Value& value)
{
    SavedStep step;
    step.id = value["id"].text();
    step.solved = value["solved"].boolOr(false);
    step.skipped = value["skipped"].boolOr(false);
    if (const auto* points = value["points"].object()) {
        for (const auto& [check, count] : *points)
            step.points[check] = static_cast<int>(std::clamp(count.numberOr(0), 0.0, 100.0));
    }
    if (const auto* answers = value["answers"].object()) {
        for (const auto& [question, answer] : *answers)
            step.answers[question] = answer.text();
    }
    return step;
}

SavedStep captureSavedStep(const StepView& step)
{
    SavedStep out{
        .id = step.id, .solved = step.solved, .skipped = step.state == StepState::Skipped, .points = {}, .answers = {}};
    if (step.edits && !out.solved && !out.skipped)
        out.edits = *step.edits;
    for (const auto& check : step.checks) {
        out.points[check.id] = check.earned;
        for (const auto& question : check.questions) {
            if (!question.requiresAllCorrect) // for multi-answer questions, the lab's solution supplies all answers
                out.answers[question.id] = question.answer;
        }
    }
    return out;
}

std::vector<int> shownHintIndexes(const StepView& step)
{
    std::vector<int> out;
    for (std::size_t i = 0; i < step.hints.size(); ++i) {
        if (step.hints[i].shown)
            out.push_back(static_cast<int>(i));
    }
    return out;
}

} // namespace

bool SavedRun::hasEditsInFinishedSteps() const
{
    return std::ranges::any_of(steps, [](const SavedStep& step) { return !step.edits.empty(); });
}

int SavedRun::score() const
{
    int sum = -hintCost;
    for (const auto& step : steps) {
        for (const auto& [check, points] : step.points)
            sum += points;
    }
    return std::max(0, sum);
}

SavedRun captureSavedRun(const GuideView& guide, const std::string& timing, std::uint64_t seed)
{
    SavedRun out{.timing = timing, .seed = seed, .steps = {}, .hintCost = guide.hintCost, .part = guide.part};
    if (guide.finished || !guide.ready)
        return out;
    for (const auto& step : guide.steps) {
        if (step.state != StepState::Passed && step.state != StepState::Skipped) {
            out.shownHints = shownHintIndexes(step);
            out.hasFailedWithEdits = step.earnsNoPoints || (step.hasFailedAttempt && out.hasEditsInFinishedSteps());
            if (step.edits && !step.moves && !guide.incident) // a challenge or an incident always starts afresh
                out.openEdits = *step.edits;
            break;
        }
        out.steps.push_back(captureSavedStep(step));
    }
    out.editsIncludeLoads = out.hasEditsInFinishedSteps();
    return out;
}

LabCommand makeLoadCommand(const std::string& node, bool loadsFlags)
{
    return {.fault = loadsFlags ? "restart" : "reload", .node = node, .otherNode = {}};
}

SavedRun withAssumedLoads(SavedRun run)
{
    if (run.editsIncludeLoads)
        return run;
    for (auto& step : run.steps) {
        std::map<std::string, bool> changesFlags;
        for (const auto& edit : step.edits)
            changesFlags[edit.node] |= !edit.flags.empty();
        for (const auto& [node, loadsFlags] : changesFlags)
            step.edits.push_back(makeLoadCommand(node, loadsFlags));
    }
    run.editsIncludeLoads = run.hasEditsInFinishedSteps();
    return run;
}

std::string toJson(const SavedRun& run)
{
    json::Writer out;
    out.beginObject().field("timing", run.timing).field("hint_cost", run.hintCost);
    if (run.part.value_or(LabPart::Long) != LabPart::Long)
        out.field("part", labPartName(*run.part));
    if (run.hasFailedWithEdits)
        out.field("failed_with_edits", true);
    out.field("seed", static_cast<std::int64_t>(run.seed)).key("steps").beginArray();
    for (const auto& step : run.steps) {
        out.beginObject().field("id", step.id).field("solved", step.solved).field("skipped", step.skipped);
        out.key("points").objectOf(step.points).key("answers").objectOf(step.answers).endObject();
    }
    out.endArray().key("hints").beginArray();
    for (const int hint : run.shownHints)
        out.integer(hint);
    out.endArray().endObject();
    return out.take();
}

Result<SavedRun> parseSavedRun(const std::string& text)
{
    if (text.size() > savedRunBytesMax)
        return fail(ErrorKind::Limit,
            "a saved run of " + std::to_string(text.size()) +
                " bytes is too long (limit: " + std::to_string(savedRunBytesMax) + ")");
    const auto value = json::parse(text);
    HALAB_TRY(value);
    SavedRun out;
    out.timing = (*value)["timing"].text();
    out.part = labPartNamed((*value)["part"].text());
    out.seed = static_cast<std::uint64_t>(std::clamp((*value)["seed"].numberOr(0), 0.0, savedSeedMax));
    out.hintCost = static_cast<int>(std::clamp((*value)["hint_cost"].numberOr(0), 0.0, 100.0));
    out.hasFailedWithEdits = (*value)["failed_with_edits"].boolOr(false);
    const auto& steps = (*value)["steps"];
    for (std::size_t i = 0; i < std::min(steps.size(), savedStepsMax); ++i)
        out.steps.push_back(parseSavedStep(steps.at(i)));
    const auto& hints = (*value)["hints"];
    for (std::size_t i = 0; i < std::min(hints.size(), savedHintsMax); ++i)
        out.shownHints.push_back(static_cast<int>(std::clamp(hints.at(i).numberOr(0), 0.0, 100.0)));
    return out;
}

} // namespace halab::lab
