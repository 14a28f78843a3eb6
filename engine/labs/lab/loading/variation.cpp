#include "lab/loading/variation.h"

#include "cluster/nodes/kinds.h"
#include "exercise/substitute.h"
#include "lab/loading/loader.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

Status applySliderValue(const Slider& slider, const std::string& value, std::vector<NodeSpec>& nodes)
{
    for (const auto& name : slider.nodes) {
        const auto node = std::ranges::find(nodes, name, &NodeSpec::name);
        if (node == nodes.end())
            return fail(ErrorKind::NotFound, "the slider names the node “" + name + "”, which does not exist");
        if (!slider.flag.empty()) {
            node->arguments = withFlags(node->arguments, {{slider.flag, {value}}});
            if (const auto accepted = kindOf(node->kind).validateArguments(node->arguments); !accepted)
                return fail(ErrorKind::InvalidInput, name + " refuses the slider's flag: " + accepted.error().message);
            continue;
        }
        const auto file = node->files.find(slider.file);
        if (file == node->files.end())
            return fail(
                ErrorKind::NotFound, "the slider names the file " + slider.file + ", but " + name + " has none");
        auto text = replaceValue(file->second, slider.path, value);
        if (!text)
            return fail(ErrorKind::NotFound,
                "the slider cannot set “" + slider.path + "” on " + name + ": " + text.error().message);
        file->second = std::move(*text);
    }
    return {};
}

Result<Exercise> loadVariation(const Disk& disk, const Variation& variation)
{
    auto out = loadExercise(disk, variation.labFolder, variation.timing, variation.seed, variation.part);
    HALAB_TRY(out);
    auto& steps = out->steps;
    const auto index = variation.index;
    const auto* slider = index < steps.size() && steps[index].slider ? &*steps[index].slider : nullptr;
    if (variation.sliderValueIndex ? !slider || *variation.sliderValueIndex >= slider->values.size()
                                   : index >= out->forks.size())
        return fail(ErrorKind::NotFound, "the exercise has no such variation to try");
    const auto fork = variation.sliderValueIndex ? slider->fork : out->forks[index];
    if (variation.sliderValueIndex)
        HALAB_TRY(applySliderValue(*slider, slider->values[*variation.sliderValueIndex], out->nodes));
    const auto from = std::ranges::find(steps, fork.from, &Step::id);
    from->solve = fork.actions;
    out->picture = (variation.sliderValueIndex ? steps[index] : *from).picture.value_or(out->picture);
    out->picture.phone = true;
    out->forks = {fork};
    if (std::exchange(out->incident, nullptr)) { // The fork repeats the setup, now for all to see.
        out->setup.clear();
        from->kind = stepKindNamed("observe");
        out->picture.evidence = from->evidence.value_or(StepEvidence::Story);
        out->picture.evidenceSubject = from->evidenceSubject;
    }
    return out;
}

} // namespace halab::lab
