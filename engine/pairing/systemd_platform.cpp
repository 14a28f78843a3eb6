#include "pairing/systemd_platform.h"

#include "base/regex.h"
#include "deploy/paths.h"
#include "deploy/setups.h"
#include "deploy/sources/container.h"
#include "deploy/sources/folders.h"
#include "export/plan.h"

#include <algorithm>

namespace halab::pairing {

namespace {

/// Returns the path of the folder of `to`, as seen from the folder of `from`.
std::string relativeFolder(const std::string& from, const std::string& to)
{
    const std::size_t common = deploy::commonFolder(from, to).size();
    std::string out;
    for (const char c : from.substr(common))
        out += c == '/' ? "../" : "";
    return out + folderOf(to.substr(common));
}

std::string withServiceSetting(std::string text, const std::string& line)
{
    replaceAll(text, "[Service]\n", "[Service]\n" + line + "\n");
    return text;
}

std::string withFinalLine(const std::string& text, const std::string& line)
{
    return text + (text.empty() || text.ends_with('\n') ? "" : "\n") + line + "\n";
}

} // namespace

std::map<std::string, std::string> SystemdPlatform::Unit::installedPaths(const std::string& name) const
{
    const std::string unit = "systemd/system/" + name + ".service";
    std::map<std::string, std::string> out{{files.defaultsFile, "default/" + name}, {files.unitFile, unit}};
    for (const std::string& file : files.dropIns)
        out[file] = unit + ".d/" + std::string(fileNameOf(file));
    out.erase("");
    return out;
}

std::string SystemdPlatform::Unit::setting(std::string_view name) const
{
    std::string out;
    for (const auto& entry : entries)
        if (entry.key == name)
            out = entry.value.value;
    return out;
}

SystemdPlatform::SystemdPlatform(PairDraft& draft)
    : PairPlatform(draft)
    , m_secondFolder(nameSibling(deploy::resolvePath(draft.options().folder, "machine"),
          [&](const std::string& name) { return deploy::hasInputPath(draft.original(), name); }))
{
}

SystemdPlatform::Unit SystemdPlatform::unitOf(const PairMember& member) const
{
    for (const auto& [key, files] : deploy::systemd::findUnits(draft().input())) {
        Unit unit{key, files};
        const auto paths = unit.installedPaths(key.name);
        if (!paths.contains(member->location.file))
            continue;
        for (const auto& entry : paths)
            if (entry.first != files.defaultsFile)
                std::ranges::move(deploy::systemd::readEntries(draft().text(entry.first), entry.first),
                    std::back_inserter(unit.entries));
        const std::string defaults = deploy::resolvePath(key.etcFolder, "default/" + key.name);
        if (draft().exists(defaults))
            unit.files.defaultsFile = defaults;
        return unit;
    }
    return {};
}

Status SystemdPlatform::copyToSecondMachine(const PairMember& first, const Unit& unit)
{
    HALAB_TRY(draft().configurations(first->kind));
    const std::string& configuration = deploy::configurationFile(*first.server)->document.location.file;
    for (const auto& [file, path] : unit.installedPaths(unit.key.name)) {
        const std::string copy = m_secondFolder + "/etc/" + path;
        const std::string comment =
            std::string(deploy::systemd::configurationFolderComment) + relativeFolder(copy, configuration) + "\n";
        draft().write(copy, (file == first->location.file ? comment : "") + draft().text(file), describeSibling());
    }
    return {};
}

Status SystemdPlatform::copyOnSameMachine(const PairMember& first, const Unit& unit)
{
    static const Regex identity = *Regex::compile(R"((?m)^(Alias|PIDFile|SyslogIdentifier)=.*\n)");
    if (!unit.setting("DynamicUser").empty() || !unit.setting("RuntimeDirectory").empty())
        return refuseToCopy(unit.key.name, unit.setting("DynamicUser").empty() ? "RuntimeDirectory" : "DynamicUser");
    const auto units = deploy::systemd::findUnits(draft().input());
    const std::string name = nameSibling(unit.key.name, [&](const std::string& other) {
        return units.contains({unit.key.etcFolder, unit.key.folder, other});
    });
    const auto pathOf = [&](const std::string& path) {
        return unit.key.etcFolder == "-"
            ? deploy::resolvePath(unit.key.folder, deploy::relativeToFolder("systemd/system", path))
            : deploy::resolvePath(unit.key.etcFolder, path);
    };
    const std::string writable = "ReadWritePaths=" + chooseDataFolder(first);
    for (const auto& [file, path] : unit.installedPaths(name)) {
        std::string text = identity.replaceAll(draft().text(file), "");
        if (!unit.files.defaultsFile.empty())
            replaceAll(text, "/etc/default/" + unit.key.name + "\n", "/etc/default/" + name + "\n");
        draft().write(pathOf(path), unit.setting("ProtectSystem").empty() ? text : withServiceSetting(text, writable),
            describeSibling());
    }
    if (const auto* package = deploy::systemd::packageOf(unit.key.name); package != nullptr && unit.isPackaged())
        draft().write(pathOf("systemd/system/" + name + ".service.d/00-" + name + ".conf"),
            "# For a copy of the package's unit, which has the user and the "
            "hardening.\n[Service]\nEnvironmentFile=\nEnvironmentFile=-/etc/default/" +
                name + "\nExecStart=\nExecStart=" + std::string(package->program) + " $ARGS\n",
            describeSibling());
    return {};
}

Status SystemdPlatform::addSibling(ServerKind kind)
{
    const PairMember first = draft().first(kind);
    const Unit unit = unitOf(first);
    if (unit.key.name.ends_with('@'))
        return refuseToCopy(unit.key.name, "@");
    for (const deploy::ServerFlag& flag : first->flags)
        if (!unit.installedPaths({}).contains(flag.value.location.file))
            return refuseToCopy(unit.key.name, flag.value.location.file);
    return draft().addsMachine() ? copyToSecondMachine(first, unit) : copyOnSameMachine(first, unit);
}

std::string SystemdPlatform::chooseDataFolder(const PairMember& sibling) const
{
    const std::string path = deploy::normalizePath(draft().first(sibling->kind)->storage.path);
    return (path.starts_with('/') ? path : "/var/lib/" + exports::programName(sibling->kind)) + "-2";
}

Status SystemdPlatform::addFirstArguments(
    const PairMember& member, const std::vector<std::string>& arguments, const std::string& reason)
{
    static const Regex emptyArguments = *Regex::compile(R"((?m)^ARGS=(""|'')?[ \t]*$)");
    const Unit unit = unitOf(member);
    const std::string &file = unit.files.defaultsFile, &text = draft().text(file),
                      line = "ARGS=\"" + joined(arguments, " ") + '"';
    if (file.empty() || line.find('$') != std::string::npos ||
        (member->environment.contains("ARGS") && !emptyArguments.matches(text)))
        return refuseToChange(member->location.file);
    draft().write(
        file, emptyArguments.matches(text) ? emptyArguments.replaceAll(text, line) : withFinalLine(text, line), reason);
    return {};
}

Result<std::string> SystemdPlatform::setIdentityVariable(const PairMember& member, const std::string& reason)
{
    const std::string value = member.isNew ? "second" : "first", line = identityVariable + ("=" + value),
                      &file = member->location.file;
    draft().write(file,
        file == unitOf(member).files.defaultsFile ? withFinalLine(draft().text(file), line)
                                                  : withServiceSetting(draft().text(file), "Environment=" + line),
        reason);
    return value;
}

Result<std::unique_ptr<PairPlatform>> makeSystemdPlatform(PairDraft& draft)
{
    auto out = std::make_unique<SystemdPlatform>(draft);
    for (const PairMember& member : draft.members())
        if (out->unitOf(member).key.name.empty() || lint::isContainer(*member.server))
            return refuse(I18n::tr("%1 is no Compose service, package, unit without a container, Deployment, "
                                   "StatefulSet, operator resource or chart. HA Lab changes only those."),
                {member->location.file});
    return out;
}

} // namespace halab::pairing
