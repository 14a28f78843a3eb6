#include "deploy/sources/dockerfile.h"

#include "base/ascii.h"
#include "base/i18n.h"
#include "deploy/paths.h"
#include "deploy/sources/other_tools.h"
#include "deploy/sources/shell/words.h"
#include "deploy/sources/variables.h"

#include <algorithm>
#include <map>
#include <utility>

namespace halab::deploy {

namespace {

struct DockerfileInstruction {
    std::string name; ///< The instruction's keyword in upper case, such as "COPY".
    SourceValue arguments;
};

std::vector<DockerfileInstruction> readInstructions(std::string_view text, const std::string& file)
{
    std::vector<DockerfileInstruction> out;
    bool isContinued = false;
    for (int line = 1; !text.empty(); ++line) {
        auto part = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(part.size() + 1, text.size()));
        part.remove_prefix(std::min(part.find_first_not_of(" \t"), part.size()));
        if (part.empty() || part.front() == '#')
            continue;
        const bool isFirst = !std::exchange(isContinued, part.ends_with('\\'));
        if (isContinued)
            part.remove_suffix(1);
        if (isFirst) {
            const auto end = std::min(part.find_first_of(" \t"), part.size());
            out.push_back({.name = upperAscii(std::string(part.substr(0, end))),
                .arguments = {.value = {}, .location = {.file = file, .line = line, .column = 1}}});
            part.remove_prefix(end);
        }
        out.back().arguments.value += part;
    }
    return out;
}

/// Splits a CMD or ENTRYPOINT value in exec form (["a", "b"]) or shell form into words.
std::vector<SourceValue> parseDockerfileCommand(const SourceValue& command)
{
    const auto list = yaml::load(command.value, command.location.file, yaml::Dialect::GoV3);
    if (!list || list->kind != yaml::Node::Kind::Sequence)
        return shell::splitWords(command);
    std::vector<SourceValue> out;
    for (const auto& item : list->items)
        out.push_back({.value = item.scalar, .location = command.location});
    return out;
}

/// Interprets Dockerfile instructions in order. Afterwards `currentStage` holds the settings of the last stage.
class StageReader {
public:
    StageReader(const DeploymentInput& input, const std::string& context)
        : m_input(input)
        , m_buildContext(context)
    {
    }

    void read(const DockerfileInstruction& instruction)
    {
        const SourceValue arguments =
            interpolateVariables(instruction.arguments.value, instruction.arguments.location, m_variables);
        const auto words = shell::splitWords(arguments);
        if (instruction.name == "FROM") {
            handleFrom(words);
        } else if (instruction.name == "ARG" || instruction.name == "ENV") {
            for (const SourceValue& word : words)
                if (const auto equals = word.value.find('='); equals != std::string::npos)
                    setVariable(instruction.name, word.value.substr(0, equals),
                        {.value = word.value.substr(equals + 1), .location = word.location, .known = word.known});
        } else if (instruction.name == "COPY" || instruction.name == "ADD") {
            handleCopy(words);
        } else if (instruction.name == "RUN" && mentionsServers(arguments.value) && arguments.value.contains(".y")) {
            addSkippedGap(
                arguments.location, I18n::tr("This command may change the configuration, and HA Lab does not run it."));
        } else if (instruction.name == "CMD") {
            currentStage.arguments = parseDockerfileCommand(arguments);
        } else if (instruction.name == "ENTRYPOINT") {
            currentStage.entrypoint = parseDockerfileCommand(arguments);
            currentStage.arguments.reset();
        }
    }

    DockerContainer currentStage;

private:
    void addSkippedGap(const SourceLocation& location, const std::string& text)
    {
        currentStage.gaps.push_back({.reason = Gap::Reason::Skipped,
            .aspect = ServerAspect::Configuration,
            .location = location,
            .text = text});
    }

    void handleFrom(const std::vector<SourceValue>& words)
    {
        const auto image =
            std::ranges::find_if_not(words, [](const SourceValue& word) { return word.value.starts_with("--"); });
        if (image == words.end())
            return;
        if (!m_stageName.empty())
            m_stages[m_stageName] = std::move(currentStage);
        const auto stage = m_stages.find(image->value);
        currentStage = stage == m_stages.end() ? DockerContainer{} : stage->second;
        if (stage == m_stages.end())
            currentStage.image = *image;
        m_stageName = words.end() - image > 2 ? (image + 2)->value : "";
    }

    /// Handles an ARG or ENV assignment.
    void setVariable(std::string_view instruction, const std::string& name, const SourceValue& value)
    {
        m_variables[name] = value;
        if (instruction == "ENV")
            currentStage.environment[name] = value;
    }

    void handleCopy(const std::vector<SourceValue>& words)
    {
        auto paths = words;
        std::erase_if(paths, [](const SourceValue& word) { return word.value.starts_with("--"); });
        if (paths.size() < 2)
            return;
        const bool copiesFromStage =
            std::ranges::any_of(words, [](const SourceValue& word) { return word.value.starts_with("--from="); });
        if (copiesFromStage || !paths.back().value.starts_with('/')) {
            if (paths.front().value.contains(".y") || paths.back().value.starts_with("/etc/"))
                addSkippedGap(paths.front().location,
                    I18n::tr("HA Lab does not follow copies from other stages, or to relative paths."));
            return;
        }
        const std::string target = paths.back().value;
        const bool isTargetFolder = target.ends_with('/') || paths.size() > 2;
        paths.pop_back();
        for (const SourceValue& path : paths) {
            ContainerVolume volume;
            volume.isCopied = true;
            volume.location = path.location;
            volume.source = {.value = resolvePath(m_buildContext, "./" + path.value), .location = path.location};
            volume.source.known = path.known && path.value.find_first_of("*?[") == std::string::npos;
            // As in Docker, a source file goes into the target folder. A source folder contributes only its content.
            const bool isFile = m_input.files.contains(volume.source.value);
            volume.target =
                normalizePath(isFile && isTargetFolder ? target + "/" + std::string(fileNameOf(path.value)) : target);
            currentStage.volumes.push_back(std::move(volume));
        }
    }

    const DeploymentInput& m_input;
    const std::string& m_buildContext;
    std::string m_stageName;
    VariableMap m_variables;
    std::map<std::string, DockerContainer> m_stages;
};

} // namespace

void applyDockerfile(
    DeploymentInput& input, const std::string& dockerfile, const std::string& context, DockerContainer& container)
{
    const auto file = input.files.find(dockerfile);
    if (file == input.files.end()) {
        container.gaps.push_back({.reason = Gap::Reason::Unknown,
            .location = container.location,
            .text = formatText(I18n::tr("Its image is built from %1, which is not among the files."), {dockerfile})});
        return;
    }
    input.usedFiles.insert(dockerfile);
    StageReader stage(input, context);
    for (const DockerfileInstruction& instruction : readInstructions(file->second, dockerfile))
        stage.read(instruction);
    DockerContainer& lastStage = stage.currentStage;
    container.image = lastStage.image;
    container.gaps.append_range(lastStage.gaps);
    if (!container.entrypoint && lastStage.entrypoint)
        container.entrypoint = lastStage.entrypoint;
    else if (container.entrypoint)
        lastStage.arguments.reset();
    if (!container.arguments)
        container.arguments = lastStage.arguments;
    container.environment.merge(lastStage.environment);
    // Mounts hide what was copied to the same path.
    for (ContainerVolume& volume : lastStage.volumes)
        if (!std::ranges::contains(container.volumes, volume.target, &ContainerVolume::target))
            container.volumes.push_back(std::move(volume));
}

} // namespace halab::deploy
