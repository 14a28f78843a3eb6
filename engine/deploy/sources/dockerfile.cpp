#include "deploy/sources/dockerfile.h"

#include "base/ascii.h"
#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/sources/other_tools.h"
#include "deploy/sources/shell/words.h"
#include "deploy/sources/variables.h"

#include <algorithm>
#include <map>
#include <utility>

namespace halab::deploy {

namespace {

struct Instruction {
    std::string name; ///< In upper case, such as "COPY".
    Text rest;
};

std::vector<Instruction> readInstructions(std::string_view text, const std::string& file)
{
    std::vector<Instruction> out;
    bool goesOn = false;
    for (int line = 1; !text.empty(); ++line) {
        auto part = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(part.size() + 1, text.size()));
        part.remove_prefix(std::min(part.find_first_not_of(" \t"), part.size()));
        if (part.empty() || part.front() == '#')
            continue;
        const bool isFirst = !std::exchange(goesOn, part.ends_with('\\'));
        if (goesOn)
            part.remove_suffix(1);
        if (isFirst) {
            const auto end = std::min(part.find_first_of(" \t"), part.size());
            out.push_back({.name = upperAscii(std::string(part.substr(0, end))),
                .rest = {.value = {}, .place = {.file = file, .line = line, .column = 1}}});
            part.remove_prefix(end);
        }
        out.back().rest.value += part;
    }
    return out;
}

/// Splits a CMD or ENTRYPOINT value in exec form (["a", "b"]) or shell form into words.
std::vector<Text> readCommand(const Text& written)
{
    const auto list = yaml::load(written.value, written.place.file, yaml::Dialect::GoV3);
    if (!list || list->kind != yaml::Node::Kind::Sequence)
        return shell::splitWords(written);
    std::vector<Text> out;
    for (const auto& item : list->items)
        out.push_back({.value = item.scalar, .place = written.place});
    return out;
}

/// Interprets Dockerfile instructions in order. Afterwards `currentStage` holds the settings of the last stage.
class StageReader {
public:
    StageReader(const Reading& reading, const std::string& context)
        : m_reading(reading)
        , m_context(context)
    {
    }

    void read(const Instruction& instruction)
    {
        const Text rest = withVariables(instruction.rest.value, instruction.rest.place, m_variables);
        const auto words = shell::splitWords(rest);
        if (instruction.name == "FROM") {
            from(words);
        } else if (instruction.name == "ARG" || instruction.name == "ENV") {
            for (const Text& word : words)
                if (const auto equals = word.value.find('='); equals != std::string::npos)
                    set(instruction.name, word.value.substr(0, equals),
                        {.value = word.value.substr(equals + 1), .place = word.place, .known = word.known});
        } else if (instruction.name == "COPY" || instruction.name == "ADD") {
            copy(words);
        } else if (instruction.name == "RUN" && speaksOfServers(rest.value) &&
            rest.value.find(".y") != std::string::npos) {
            passOver(rest.place, Words::tr("This command may change the configuration, and HA Lab does not run it."));
        } else if (instruction.name == "CMD") {
            built.arguments = readCommand(rest);
        } else if (instruction.name == "ENTRYPOINT") {
            built.entrypoint = readCommand(rest);
            built.arguments.reset();
        }
    }

    Container built;

private:
    void passOver(const Place& place, const std::string& text)
    {
        built.gaps.push_back(
            {.why = Gap::Why::PassedOver, .aspect = Aspect::Configuration, .place = place, .text = text});
    }

    void from(const std::vector<Text>& words)
    {
        const auto image =
            std::ranges::find_if_not(words, [](const Text& word) { return word.value.starts_with("--"); });
        if (image == words.end())
            return;
        if (!m_name.empty())
            m_stages[m_name] = std::move(built);
        const auto stage = m_stages.find(image->value);
        built = stage == m_stages.end() ? Container{} : stage->second;
        if (stage == m_stages.end())
            built.image = *image;
        m_name = words.end() - image > 2 ? (image + 2)->value : "";
    }

    /// Handles an ARG or ENV assignment.
    void set(std::string_view instruction, const std::string& name, const Text& value)
    {
        m_variables[name] = value;
        if (instruction == "ENV")
            built.environment[name] = value;
    }

    void copy(const std::vector<Text>& words)
    {
        std::vector<Text> paths;
        for (const Text& word : words) {
            if (!word.value.starts_with("--"))
                paths.push_back(word);
        }
        if (paths.size() < 2)
            return;
        const bool isOfStage =
            std::ranges::any_of(words, [](const Text& word) { return word.value.starts_with("--from="); });
        if (isOfStage || !paths.back().value.starts_with('/')) {
            if (paths.front().value.find(".y") != std::string::npos || paths.back().value.starts_with("/etc/"))
                passOver(paths.front().place,
                    Words::tr("HA Lab does not follow copies from other stages, or to relative paths."));
            return;
        }
        const std::string target = paths.back().value;
        const bool isInto = target.ends_with('/') || paths.size() > 2;
        paths.pop_back();
        for (const Text& path : paths) {
            Volume volume;
            volume.isCopied = true;
            volume.place = path.place;
            volume.source = {.value = pathFrom(m_context, "./" + path.value), .place = path.place};
            volume.source.known = path.known && path.value.find_first_of("*?[") == std::string::npos;
            // A file is copied into the target folder; for a folder, only its content is.
            const bool isFile = m_reading.files.contains(volume.source.value);
            volume.target = tidyPath(isFile && isInto ? target + "/" + std::string(fileNameOf(path.value)) : target);
            built.volumes.push_back(std::move(volume));
        }
    }

    const Reading& m_reading;
    const std::string& m_context;
    std::string m_name;
    Variables m_variables;
    std::map<std::string, Container> m_stages;
};

} // namespace

void addBuilt(Reading& reading, const std::string& dockerfile, const std::string& context, Container& container)
{
    const auto file = reading.files.find(dockerfile);
    if (file == reading.files.end()) {
        container.gaps.push_back({.why = Gap::Why::Unknown,
            .place = container.place,
            .text = filled(Words::tr("Its image is built from %1, which is not among the files."), {dockerfile})});
        return;
    }
    reading.used.insert(dockerfile);
    StageReader stage(reading, context);
    for (const Instruction& instruction : readInstructions(file->second, dockerfile))
        stage.read(instruction);
    Container& built = stage.built;
    container.image = built.image;
    container.gaps.insert(container.gaps.end(), built.gaps.begin(), built.gaps.end());
    if (!container.entrypoint && built.entrypoint)
        container.entrypoint = built.entrypoint;
    else if (container.entrypoint)
        built.arguments.reset();
    if (!container.arguments)
        container.arguments = built.arguments;
    container.environment.merge(built.environment);
    // Mounts hide what was copied to the same path.
    for (Volume& volume : built.volumes)
        if (std::ranges::find(container.volumes, volume.target, &Volume::target) == container.volumes.end())
            container.volumes.push_back(std::move(volume));
}

} // namespace halab::deploy
