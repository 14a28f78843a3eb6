#include "deploy/sources/compose/machines.h"

#include "base/i18n.h"
#include "deploy/paths.h"

#include <algorithm>
#include <utility>

namespace halab::deploy::compose {

namespace {

/// Returns true if `name` has the form "NAME.env" or ".env.NAME", such as "machine-1.env". Returns false for plain
/// ".env", and for sample files such as ".env.example". NAME can be a host, as in "mon1.example.org.env".
bool isNamedEnvFile(std::string_view name)
{
    const auto stem = name.substr(0, name.size() - (name.ends_with(".env") ? 4 : 0));
    for (const std::string_view sample : {"example", "sample", "template", "dist", "default"})
        if (stem.find(sample, stem.rfind('.') + 1) != std::string_view::npos)
            return false;
    return name != ".env" && (name.ends_with(".env") || name.starts_with(".env."));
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
    for (auto it = input.files.lower_bound(project.folder); it != input.files.end(); ++it) {
        if (!project.folder.empty() && !it->first.starts_with(project.folder))
            break;
        const bool isServiceEnvFile = input.usedFiles.contains(it->first); // env_file of a service
        if (folderOf(it->first) == project.folder && isNamedEnvFile(fileNameOf(it->first)) && !isServiceEnvFile)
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
    for (ComposeMachine& machine : machines)
        for (const auto& [name, value] : input.variables) // the user's environment takes precedence
            machine.variables[name] = {.value = value, .location = {}};
    return machines;
}

} // namespace halab::deploy::compose
