#include "lab/loading/lab_parts.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace halab::lab::loading {

namespace {

/// Each row replaces the suffixes 1, 2 and 3.
constexpr auto serverSuffixRows = std::to_array<std::array<std::string_view, 3>>(
    {{"east", "north", "west"}, {"blue", "green", "red"}, {"bern", "lyon", "oslo"}});

} // namespace

bool isInPart(const Step& step, LabPart part, const Exercise& exercise)
{
    if (part == LabPart::Goal || part == LabPart::Review)
        return step.challenge.has_value();
    if (step.onlyIn)
        return step.onlyIn == part;
    return part == LabPart::Short || !step.challenge || exercise.steps.size() == 1;
}

Status selectPart(LabPart part, Exercise& exercise)
{
    std::vector<Step> selected;
    for (const auto& step : exercise.steps) {
        if (isInPart(step, LabPart::Long, exercise) && !isInPart(step, part, exercise) && part == LabPart::Short)
            exercise.otherParts.insert(LabPart::Long);
        if (step.onlyIn == LabPart::Goal && countsAsProgress(part))
            exercise.otherParts.insert(LabPart::Goal);
        exercise.offersExport = exercise.offersExport || !step.rounds.empty();
        if (isInPart(step, part, exercise))
            selected.push_back(step);
        else
            exercise.omittedChecks.append_range(step.checks);
    }
    if (selected.empty() && !countsAsProgress(part))
        return fail(ErrorKind::NotFound, "this lab has no goal");
    if (exercise.otherParts.contains(LabPart::Long) || !countsAsProgress(part))
        exercise.demo.lessons.clear(); // they sum up steps that are left out, so the takeaways replace them
    if (!selected.empty() && selected.back().onlyIn == LabPart::Goal)
        exercise.finishText.clear(); // it sums up the guided steps
    exercise.part = part;
    exercise.steps = std::move(selected);
    if (part == LabPart::Long) // it has the steps that do the preparation
        for (auto& step : exercise.steps)
            step.preparation.clear();
    const auto isMissing = [&](const std::string& id) { return !std::ranges::contains(exercise.steps, id, &Step::id); };
    std::erase_if(exercise.forks, [&](const Fork& fork) { return isMissing(fork.from); });
    if (std::ranges::any_of(exercise.card.runs, isMissing, &CardSpec::Run::step))
        exercise.card = {};
    return {};
}

std::string renameServers(std::string text, std::uint64_t seed)
{
    const auto& suffixes = serverSuffixRows.at(seed % serverSuffixRows.size());
    for (const std::string_view prefix : {"alertmanager-", "prometheus-"}) {
        for (auto at = text.find(prefix); at != std::string::npos; at = text.find(prefix, at)) {
            at += prefix.size();
            const auto rest = std::string_view(text).substr(at);
            const auto index = rest.empty() ? std::string_view::npos : std::string_view("123").find(rest.front());
            if (index != std::string_view::npos && !rest.substr(1).starts_with(".y"))
                text.replace(at, 1, suffixes.at(index));
        }
    }
    return text;
}

void renameServersInFiles(Exercise& exercise)
{
    for (auto& node : exercise.nodes)
        for (auto* files : {&node.files, &node.originalFiles})
            for (auto& [path, text] : *files)
                text = renameServers(text, exercise.seed);
    for (auto& step : exercise.steps)
        for (auto* actions : {&step.preparation, &step.play, &step.solve})
            for (auto& action : *actions)
                action.command.text = renameServers(action.command.text, exercise.seed);
}

} // namespace halab::lab::loading
