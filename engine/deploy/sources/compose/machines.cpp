#include "deploy/sources/compose/machines.h"

#include "base/words.h"
#include "deploy/paths.h"

#include <algorithm>
#include <utility>

namespace halab::deploy::compose {

namespace {

/// Returns true for names such as "machine-1.env" and ".env.production", but not for ".env" or sample files.
bool isVariant(std::string_view name)
{
    for (const std::string_view sample : {"example", "sample", "template", "dist", "default"})
        if (name.find(sample) != std::string_view::npos)
            return false;
    return name != ".env" && (name.ends_with(".env") || name.starts_with(".env."));
}

std::string machineName(std::string_view file)
{
    const auto name = fileNameOf(file);
    return std::string(name.ends_with(".env") ? name.substr(0, name.size() - 4) : name.substr(5));
}

bool isSame(const Variables& a, const Variables& b, const std::set<std::string>& asked)
{
    return std::ranges::all_of(asked, [&](const std::string& name) {
        const auto one = a.find(name);
        const auto other = b.find(name);
        return (one == a.end()) == (other == b.end()) && (one == a.end() || one->second.value == other->second.value);
    });
}

/// Returns true if a variable differs between the two and its value in `a` appears in `b` under another name.
bool nameEachOther(const Variables& a, const Variables& b, const std::set<std::string>& asked)
{
    for (const std::string& name : asked) {
        const auto mine = a.find(name);
        const auto its = b.find(name);
        if (mine == a.end() || its == b.end() || mine->second.value.empty() || mine->second.value == its->second.value)
            continue;
        for (const std::string& other : asked)
            if (const auto found = b.find(other);
                other != name && found != b.end() && found->second.value == mine->second.value)
                return true;
    }
    return false;
}

/// Returns the variables of all machines. Those with conflicting values are marked as unknown.
Variables common(const std::vector<Machine>& all)
{
    Variables out;
    for (const Machine& one : all)
        for (const auto& [name, value] : one.variables)
            if (auto [known, isNew] = out.try_emplace(name, value); !isNew && known->second.value != value.value)
                known->second.known = false;
    return out;
}

} // namespace

std::vector<Machine> findMachines(Reading& reading, const Project& project, const std::set<std::string>& asked)
{
    std::vector<Machine> variants;
    std::vector<Gap> gaps;
    const auto take = [&](const std::string& name, std::string machine) {
        const auto file = reading.files.find(name);
        constexpr std::size_t machinesMax = 100;
        if (file == reading.files.end())
            return;
        if (variants.size() >= machinesMax) {
            gaps = {{.why = Gap::Why::CutOff,
                .place = {.file = name},
                .text = filled(Words::tr("HA Lab reads only %1 files with variables for a project."),
                    {std::to_string(machinesMax)})}};
            return;
        }
        Machine one{.name = std::move(machine), .variables = readEnvironmentFile(file->second, name, {}, &gaps)};
        const bool isAsked =
            std::ranges::any_of(asked, [&](const std::string& variable) { return one.variables.contains(variable); });
        const bool isCopy = std::ranges::any_of(
            variants, [&](const Machine& other) { return isSame(one.variables, other.variables, asked); });
        if (isAsked && !isCopy)
            variants.push_back(std::move(one));
    };
    for (auto it = reading.files.lower_bound(project.folder); it != reading.files.end(); ++it) {
        if (!project.folder.empty() && !it->first.starts_with(project.folder))
            break;
        const bool isOther = reading.used.contains(it->first); // env_file of a service
        if (folderOf(it->first) == project.folder && isVariant(fileNameOf(it->first)) && !isOther)
            take(it->first, machineName(it->first));
    }
    take(pathFrom(project.folder, ".env"), "this machine");

    std::vector<Machine> machines;
    for (const Machine& one : variants)
        if (std::ranges::any_of(
                variants, [&](const Machine& other) { return nameEachOther(one.variables, other.variables, asked); }))
            machines.push_back(one);
    if (machines.size() < 2) {
        machines.clear();
        const auto own = reading.files.find(pathFrom(project.folder, ".env"));
        machines.push_back({.name = {},
            .variables = own == reading.files.end() ? common(variants) : readEnvironmentFile(own->second, own->first)});
        if (own == reading.files.end() && !variants.empty())
            gaps.push_back({.why = Gap::Why::Assumed,
                .place = {.file = project.files.front()},
                .text = Words::tr(
                    "There is no .env. HA Lab takes the values on which the other files with variables agree.")});
    }
    for (Machine& machine : machines)
        machine.gaps = gaps;
    for (Machine& machine : machines)
        for (const auto& [name, value] : reading.variables) // the user's environment takes precedence
            machine.variables[name] = {.value = value, .place = {}};
    return machines;
}

} // namespace halab::deploy::compose
