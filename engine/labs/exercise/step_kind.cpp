#include "exercise/step_kind.h"

#include <algorithm>
#include <array>
#include <cassert>

namespace halab::lab {

namespace {

constexpr auto stepKindTable = std::to_array<StepKind>({
    {.keyword = "do", .asksForCommands = true},
    {.keyword = "goal", .asksForCommands = true, .isOpenEnded = true},
    {.keyword = "observe", .watchesPreviousStep = true},
    {.keyword = "predict", .onlyAsksQuestions = true, .isPrediction = true, .hasTimedVerdict = false},
    {.keyword = "quiz", .onlyAsksQuestions = true, .hasTimedVerdict = false},
    {.keyword = "explain", .onlyAsksQuestions = true},
    {.keyword = "repair", .asksForCommands = true, .judgesEdits = true},
    {.keyword = "diagnose", .asksForCommands = true, .hidesCause = true},
    {.keyword = "challenge", .hasMoveRules = true},
});

} // namespace

std::span<const StepKind> stepKinds() { return stepKindTable; }

const StepKind& stepKindNamed(std::string_view keyword)
{
    const auto kinds = stepKinds();
    const auto found = std::ranges::find(kinds, keyword, &StepKind::keyword);
    assert(found != kinds.end());
    return *found;
}

} // namespace halab::lab
