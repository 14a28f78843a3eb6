#include "deploy/sources/compose/machines.h"

#include "base/i18n.h"
#include "base/regex.h"
#include "base/text.h"
#include "deploy/paths.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

namespace halab::deploy::compose {

namespace {

/// Returns true if `name` has the form "NAME.env" or ".env.NAME", such as "machine-1.env". Returns false for plain
/// ".env". NAME can be a host, as in "mon1.example.org.env".
bool isNamedEnvFile(std::string_view name)
{
    return name != ".env" && (name.ends_with(".env") || name.starts_with(".env."));
}

/// Returns true for names such as ".env.example" and "sample.env", but also for the file of a host "mon1.example".
bool isNamedLikeSample(std::string_view name)
{
    const auto stem = name.substr(0, name.size() - (name.ends_with(".env") ? 4 : 0));
    return std::ranges::any_of(std::array{"example", "sample", "template", "dist", "default"},
        [&](const char* sample) { return stem.find(sample, stem.rfind('.') + 1) != std::string_view::npos; });
}

/// Returns the words with which the scripts in `folder` may name a file for `--env-file`: those of a line with that
/// flag, or of an assignment. A sample is named elsewhere, as in `cp example.env .env`.
std::set<std::string> listEnvFileWords(const DeploymentInput& input, const std::string& folder)
{
    static const Regex passesFile = *Regex::compile(R"(^\s*\w+=|^[^#]*--env-file)");
    std::set<std::string> out;
    for (auto it = input.files.lower_bound(folder); it != input.files.end() && it->first.starts_with(folder); ++it) {
        if (!it->first.ends_with(".sh") || folderOf(it->first) != folder || !it->second.contains("--env-file"))
            continue;
        for (std::string line : splitAt(it->second, '\n')) {
            if (!passesFile.matches(line))
                continue;
            std::ranges::replace_if(
                line, [](char c) { return std::string_view("'\"=/()\t\r").contains(c); }, ' ');
            std::ranges::move(splitAt(line, ' '), std::inserter(out, out.end()));
        }
    }
    return out;
}

std::string machineName(std::string_view file)
{
    const auto name = fileNameOf(file);
    return std::string(name.ends_with(".env") ? name.substr(0, name.size() - 4) : name.substr(5));
}

bool haveSameValues(const VariableMap& a, const VariableMap& b, const std::set<std::string>& referencedVariables)
{
    return std::ranges::all_of(referencedVariables, [&](const std::string& name) {
        const auto inA = a.find(name);
        const auto inB = b.find(name);
        return (inA == a.end()) == (inB == b.end()) && (inA == a.end() || inA->second.value == inB->second.value);
    });
}

/// Returns true if the env file `a` appears to refer to the machine of the env file `b`. For example, PEER in `a`
/// equals ADDRESS in `b`, while PEER in `b` has a different value. Only `referencedVariables` are compared.
bool haveCrossReference(const VariableMap& a, const VariableMap& b, const std::set<std::string>& referencedVariables)
{
    for (const std::string& name : referencedVariables) {
        const auto inA = a.find(name);
        const auto inB = b.find(name);
        if (inA == a.end() || inB == b.end() || inA->second.value.empty() || inA->second.value == inB->second.value)
            continue;
        for (const std::string& other : referencedVariables)
            if (const auto found = b.find(other);
                other != name && found != b.end() && found->second.value == inA->second.value)
                return true;
    }
    return false;
}

/// Merges the variables of all machines into one map. A variable whose value differs between machines is marked as
/// unknown.
VariableMap mergeVariables(const std::vector<ComposeMachine>& machines)
{
    VariableMap out;
    for (const ComposeMachine& machine : machines)
        for (const auto& [name, value] : machine.variables)
            if (auto [existing, isNew] = out.try_emplace(name, value); !isNew && existing->second.value != value.value)
                existing->second.known = false;
    return out;
}

} // namespace

std::vector<ComposeMachine> findMachines(
    DeploymentInput& input, const ComposeProject& project, const std::set<std::string>& referencedVariables)
{
    std::vector<ComposeMachine> candidates;
    std::vector<Gap> gaps;
    const auto addCandidate = [&](const std::string& name, std::string machine) {
        const auto file = input.files.find(name);
        constexpr std::size_t machinesMax = 100;
        if (file == input.files.end())
            return;
        if (candidates.size() >= machinesMax) {
            gaps = {{.reason = Gap::Reason::Truncated,
                .location = {.file = name},
                .text = formatText(I18n::tr("HA Lab reads only %1 files with variables for a project."),
                    {std::to_string(machinesMax)})}};
            return;
        }
        ComposeMachine candidate{.name = std::move(machine),
            .variables = readEnvironmentFile(file->second, name, {}, &gaps),
            .envFile = name};
        const bool isRelevant = std::ranges::any_of(
            referencedVariables, [&](const std::string& variable) { return candidate.variables.contains(variable); });
        const bool isCopy = std::ranges::any_of(candidates, [&](const ComposeMachine& other) {
            return haveSameValues(candidate.variables, other.variables, referencedVariables);
        });
        if (isRelevant && !isCopy)
            candidates.push_back(std::move(candidate));
    };
    const auto scriptWords = listEnvFileWords(input, project.folder);
    for (auto it = input.files.lower_bound(project.folder); it != input.files.end(); ++it) {
        if (!project.folder.empty() && !it->first.starts_with(project.folder))
            break;
        const bool isServiceEnvFile = input.usedFiles.contains(it->first); // env_file of a service
        const std::string name(fileNameOf(it->first));
        if (folderOf(it->first) == project.folder && isNamedEnvFile(name) && !isServiceEnvFile &&
            (!isNamedLikeSample(name) || scriptWords.contains(name)))
            addCandidate(it->first, machineName(it->first));
    }
    addCandidate(resolvePath(project.folder, ".env"), "this machine");

    std::vector<ComposeMachine> machines;
    for (const ComposeMachine& candidate : candidates)
        if (std::ranges::any_of(candidates, [&](const ComposeMachine& other) {
                return haveCrossReference(candidate.variables, other.variables, referencedVariables);
            }))
            machines.push_back(candidate);
    if (machines.size() < 2) {
        machines.clear();
        const auto dotEnv = input.files.find(resolvePath(project.folder, ".env"));
        machines.push_back({.name = {},
            .variables = dotEnv == input.files.end() ? mergeVariables(candidates)
                                                     : readEnvironmentFile(dotEnv->second, dotEnv->first)});
        if (dotEnv == input.files.end() && !candidates.empty())
            gaps.push_back({.reason = Gap::Reason::Assumed,
                .location = {.file = project.files.front()},
                .text = I18n::tr(
                    "There is no .env. HA Lab takes the values on which the other files with variables agree.")});
    }
    for (ComposeMachine& machine : machines)
        machine.gaps = gaps;
    return machines;
}

} // namespace halab::deploy::compose
