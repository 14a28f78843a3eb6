#include "pairing/systemd/systemd_unit.h"

#include "deploy/paths.h"
#include "deploy/sources/shell/words.h"

#include <algorithm>
#include <array>

namespace halab::pairing {

std::map<std::string, std::string> ServerUnit::installedPaths(const std::string& name) const
{
    const std::string unit = "systemd/system/" + name + ".service";
    std::map<std::string, std::string> out{{files.defaultsFile, "default/" + name}, {files.unitFile, unit}};
    for (const std::string& file : files.dropIns)
        out[file] = unit + ".d/" + std::string(fileNameOf(file));
    out.erase("");
    return out;
}

std::string ServerUnit::setting(std::string_view name) const
{
    std::string out;
    for (const auto& entry : entries)
        if (entry.key == name)
            out = entry.value.value;
    return out;
}

std::vector<std::string> ServerUnit::listWords(std::string_view name) const
{
    std::vector<std::string> out;
    for (const auto& entry : entries) {
        if (entry.key != name)
            continue;
        if (entry.value.value.empty())
            out.clear();
        for (const deploy::SourceValue& word : deploy::shell::splitWords(entry.value))
            out.push_back(word.value.substr(word.value.starts_with('-') ? 1 : 0));
    }
    return out;
}

bool ServerUnit::isOn(std::string_view name) const
{
    return std::ranges::contains(std::array{"1", "on", "true", "yes"}, setting(name));
}

std::string ServerUnit::user() const
{
    const std::string name = setting("User");
    if (name == "root" || name == "0" || isOn("DynamicUser"))
        return {};
    return name.empty() && isPackaged() ? "prometheus" : name;
}

std::string ServerUnit::resolve(const std::string& path) const
{
    const auto folders = listWords("WorkingDirectory");
    return deploy::resolvePath(folders.empty() ? "/" : folders.back(), path);
}

std::string ServerUnit::dataFolderOf(const PairMember& member) const
{
    return resolve(member->storage.path.empty() ? "data" : member->storage.path);
}

ServerUnit findUnit(const PairDraft& draft, const PairMember& member)
{
    for (const auto& [key, files] : deploy::systemd::findUnits(draft.input())) {
        ServerUnit unit{key, files};
        const auto paths = unit.installedPaths(key.name);
        if (!paths.contains(member->location.file))
            continue;
        auto unitFiles = files.dropIns;
        unitFiles.insert(unitFiles.begin(), files.unitFile);
        for (const std::string& file : unitFiles)
            std::ranges::move(deploy::systemd::readEntries(draft.text(file), file), std::back_inserter(unit.entries));
        const std::string defaults = deploy::resolvePath(key.etcFolder, "default/" + key.name);
        if (draft.exists(defaults))
            unit.files.defaultsFile = defaults;
        return unit;
    }
    return {};
}

std::vector<std::string> splitUnitCommand(const std::string& command)
{
    std::vector<std::string> out;
    for (const deploy::SourceValue& word : deploy::shell::splitWords({.value = command, .location = {}}))
        out.push_back(word.value);
    if (!out.empty())
        out.front().erase(0, out.front().find_first_not_of("-@:+!"));
    return out;
}

} // namespace halab::pairing
