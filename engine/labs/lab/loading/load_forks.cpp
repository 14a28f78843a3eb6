// Parses the variations that are tried in a separate run: the `forks` of an exercise and the `slider` of a step.

#include "base/durations.h"
#include "cluster/nodes/kinds.h"
#include "exercise/substitute.h"
#include "lab/loading/loading.h"
#include "lab/loading/theory.h"
#include "lab/loading/variation.h"

#include <algorithm>

namespace halab::lab::loading {

namespace {

constexpr Duration forkDurationMax = std::chrono::minutes{30};

Fork readFork(MapReader& fields, Reading& reading)
{
    Fork out;
    fields.requiredText("title", out.title);
    fields.text("say", out.say);
    fields.string("from", out.from);
    if (const auto* list = fields.required("do"))
        actions(*list, out.actions, reading);
    if (fields.duration("for", out.lasts) && (out.lasts == Duration::zero() || out.lasts > forkDurationMax))
        reading.complain(*fields.optional("for"), "“for” must be longer than 0s, and at most 30m");
    return out;
}

std::vector<std::string> readSliderValueList(const yaml::Node& list, Reading& reading)
{
    std::vector<std::string> out;
    if (list.items.size() < 2 || list.items.size() > Slider::valuesMax)
        reading.complain(
            list, "“values” must be a list of 2 to " + std::to_string(Slider::valuesMax) + " durations: [1s, 5s, 15s]");
    Duration previous{-1};
    for (const auto& item : list.items) {
        Duration value{};
        if (!readString(item, "a value of the slider", reading, out.emplace_back()) ||
            !readDuration(item, "a value of the slider", reading, value))
            continue;
        if (value <= previous)
            reading.complain(item, "each value of the slider must be longer than the one before it");
        previous = value;
    }
    return out;
}

/// Parses the slider's `values`: a single list, or a map with one list for each of the lab's timing profiles.
std::vector<std::string> readSliderValues(const yaml::Node& node, Reading& reading)
{
    if (node.kind != yaml::Node::Kind::Map)
        return readSliderValueList(node, reading);
    std::vector<std::string> out;
    MapReader fields(node, "“values”", reading);
    for (const auto& timing : reading.timings) {
        const auto* list = fields.required(timing);
        auto read = list ? readSliderValueList(*list, reading) : std::vector<std::string>();
        if (timing == reading.timing)
            out = std::move(read);
    }
    fields.finish();
    return out;
}

/// Returns the node's configured value for the slider's setting. An unset flag yields its default. A setting that is
/// missing from the node's file yields std::nullopt.
std::optional<Duration> configuredSliderValue(const NodeSpec& node, const Slider& slider)
{
    const auto durationOf = [](const std::string& text) {
        const auto parsed = parseGoDuration(text);
        return parsed ? std::optional(*parsed) : std::nullopt;
    };
    if (!slider.flag.empty()) {
        const auto knownFlags = kindOf(node.kind).flags();
        const auto flagInfo = std::ranges::find(knownFlags, slider.flag, &FlagInfo::name);
        const auto given = flagOf(node.arguments, slider.flag);
        return given || flagInfo == knownFlags.end() ? given : durationOf(flagInfo->defaultValue);
    }
    const auto root = yaml::load(node.files.at(slider.file), slider.file);
    const auto* value = root ? valueAt(*root, slider.path) : nullptr;
    return value ? durationOf(value->scalar) : std::nullopt;
}

} // namespace

void forks(const yaml::Node& list, Exercise& out, Reading& reading)
{
    for (const auto& item : list.items) {
        MapReader fields(item, "a fork", reading);
        auto& fork = out.forks.emplace_back(readFork(fields, reading));
        if (fork.from.empty() && !out.steps.empty())
            fork.from = out.steps.front().id;
        fields.finish();
    }
}

Slider slider(const yaml::Node& node, Reading& reading)
{
    MapReader fields(node, "the slider", reading);
    Slider out;
    out.fork = readFork(fields, reading);
    if (fields.requiredStrings("at", out.nodes) && out.nodes.empty())
        reading.complain(*fields.optional("at"), "“at” of the slider must name at least one node");
    fields.string("flag", out.flag);
    fields.string("file", out.file);
    fields.string("path", out.path);
    const bool isFlag = !out.flag.empty();
    if (node.kind == yaml::Node::Kind::Map && (out.file.empty() != isFlag || out.path.empty() != isFlag))
        reading.complain(node, "the slider needs either “flag”, or “file” and “path”");
    if (const auto* list = fields.required("values"))
        out.values = readSliderValues(*list, reading);
    fields.finish();
    return out;
}

void settleSlider(const yaml::Node& where, Slider& slider, const Exercise& exercise, Reading& reading)
{
    if (slider.fork.from.empty())
        slider.fork.from = exercise.steps.front().id;
    auto nodes = exercise.nodes;
    if (const auto set = applySliderValue(slider, slider.values.front(), nodes); !set)
        return reading.complain(where, set.error().message);
    const auto configured = configuredSliderValue(*exercise.node(slider.nodes.front()), slider);
    const auto isConfigured = [&](const std::string& value) { return configured == *parseGoDuration(value); };
    if (const auto found = std::ranges::find_if(slider.values, isConfigured); found != slider.values.end())
        slider.start = static_cast<std::size_t>(found - slider.values.begin());
}

} // namespace halab::lab::loading
