#include "lab/demo/note_keys.h"

#include "base/i18n.h"

#include <algorithm>
#include <cassert>

namespace halab::lab {

namespace {

/// Joins the non-empty parts with slashes. Replaces the characters that would end the ID in a Markdown heading.
std::string makeNoteKey(const std::vector<std::string>& parts)
{
    std::string key;
    for (const auto& part : parts)
        if (!part.empty())
            key += (key.empty() ? "" : "/") + part;
    std::ranges::replace_if(
        key, [](unsigned char c) { return c <= ' ' || c == '{' || c == '}'; }, '_');
    return key;
}

std::string triggerKey(const EventPattern& trigger)
{
    std::vector<std::string> parts{trigger.kind, trigger.node, trigger.reason};
    for (const auto& [name, value] : trigger.fields)
        parts.push_back(name + '=' + value);
    return makeNoteKey(parts);
}

/// Returns the key of the caption's trigger, followed by a number from 2 on if earlier captions have the same trigger.
template <class Caption> std::string captionKey(const std::vector<Caption>& captions, const Caption& caption)
{
    assert(&caption >= captions.data() && &caption < captions.data() + captions.size());
    const auto key = triggerKey(caption.on);
    const auto earlier =
        std::count_if(captions.data(), &caption, [&](const Caption& other) { return triggerKey(other.on) == key; });
    return makeNoteKey({key, earlier > 0 ? std::to_string(earlier + 1) : std::string()});
}

} // namespace

std::string stepNoteKey(const std::string& stepId) { return makeNoteKey({"step", stepId}); }
std::string checkNoteKey(const std::string& checkId) { return makeNoteKey({"check", checkId}); }

std::string roundNoteKey(const std::string& stepId, const std::string& roundName)
{
    return makeNoteKey({"round", stepId, roundName});
}

std::string sceneNoteKey(const std::string& stepId, const std::string& sceneId)
{
    return makeNoteKey({"scene", stepId, sceneId});
}

std::string changeNoteKey(const std::string& stepId) { return makeNoteKey({"change", stepId}); }

std::string chartNoteKey(const std::string& stepId, std::size_t index)
{
    return makeNoteKey({"chart", stepId, std::to_string(index + 1)});
}

std::string pauseNoteKey(const Step& step, const Pause& pause)
{
    return makeNoteKey({"pause", step.id, captionKey(step.pauses, pause)});
}

std::string narrationNoteKey(const Exercise& exercise, const Narration& line)
{
    return makeNoteKey({"narration", captionKey(exercise.narration, line)});
}

std::vector<NoteSubject> listNoteSubjects(const Exercise& exercise)
{
    std::vector<NoteSubject> out{{openingNoteKey, exercise.title}, {summaryNoteKey, I18n::tr("End", "of a demo")},
        {interruptionNoteKey, I18n::tr("Trouble")}};
    for (const auto& line : exercise.narration)
        out.push_back({narrationNoteKey(exercise, line), line.say});
    // Older notes are matched by their titles, so these titles must differ from those of the other parts.
    const auto addScenes = [&](const std::string& stepId, const Storyboard& scenes) {
        for (const auto& scene : scenes)
            out.push_back({sceneNoteKey(stepId, scene.id), formatText(I18n::tr("Scene “%1”"), {scene.id})});
    };
    addScenes({}, exercise.demo.opening);
    for (const auto& step : exercise.steps) {
        addScenes(step.id, step.storyboard.value_or(Storyboard()));
        out.push_back({changeNoteKey(step.id), formatText(I18n::tr("Changes in “%1”"), {step.id})});
        out.push_back({stepNoteKey(step.id), step.title});
        for (const auto& check : step.checks)
            out.push_back({checkNoteKey(check.id), check.title});
        for (const auto& round : step.rounds)
            out.push_back({roundNoteKey(step.id, round.name), round.title});
        for (const auto& pause : step.pauses)
            out.push_back({pauseNoteKey(step, pause), pause.say});
        const auto& charts = step.demo.charts.empty() ? step.charts : step.demo.charts;
        for (std::size_t i = 0; i < StepChart::countMax; ++i) // the note of a removed chart stays with its step
            out.push_back({chartNoteKey(step.id, i), i < charts.size() ? charts[i].title : chartNoteKey(step.id, i)});
    }
    return out;
}

} // namespace halab::lab
