#include "pairing/systemd/systemd_platform.h"

#include "base/regex.h"
#include "deploy/pair_files.h"
#include "deploy/paths.h"
#include "deploy/setups.h"
#include "deploy/sources/container.h"
#include "export/plan.h"

#include <algorithm>

namespace halab::pairing {

namespace {

std::string withServiceSetting(std::string text, const std::string& line)
{
    replaceAll(text, "[Service]\n", "[Service]\n" + line + "\n");
    return text;
}

std::string withFinalLine(const std::string& text, const std::string& line)
{
    return text + (text.empty() || text.ends_with('\n') ? "" : "\n") + line + "\n";
}

/// Returns the comment for the new file `copy` that tells the reader where the configuration of `first` is.
std::string formatFolderComment(const PairMember& first, const std::string& copy)
{
    const std::string& configuration = deploy::configurationFile(*first.server)->document.location.file;
    return std::string(deploy::systemd::configurationFolderComment) +
        pathFrom(folderOf(copy), folderOf(configuration)) + "\n";
}

} // namespace

SystemdPlatform::SystemdPlatform(PairDraft& draft)
    : PairPlatform(draft)
{
    const auto isTaken = [&](const std::string& name) { return deploy::hasInputPath(draft.original(), name); };
    const auto second = std::ranges::find_if(draft.members(), &PairMember::isOnSecondMachine);
    m_secondFolder = second != draft.members().end()
        ? folderOf(unitOf(*second).key.etcFolder)
        : nameSibling(deploy::resolvePath(draft.options().folder, "machine"), isTaken);
}

UnitCopy SystemdPlatform::describeCopy(const PairMember& first, const ServerUnit& unit) const
{
    UnitCopy out{.name = unit.key.name,
        .acceptsSignal = acceptsSignal(first),
        .firstData = unit.dataFolderOf(first),
        .secondData = draft().addsMachine() ? unit.dataFolderOf(first) : chooseDataFolder(first),
        .serverUnits = {},
        .isOnSecondMachine = draft().addsMachine()};
    for (const ServerKind kind : {ServerKind::Prometheus, ServerKind::Alertmanager})
        out.serverUnits.insert(unitOf(draft().first(kind)).key.name + ".service");
    return out;
}

Status SystemdPlatform::copyToSecondMachine(const PairMember& first, const ServerUnit& unit)
{
    for (const auto& [file, path] : unit.installedPaths(unit.key.name)) {
        const std::string copy = m_secondFolder + "/etc/" + path;
        const auto text = file == unit.files.defaultsFile
            ? draft().text(file)
            : copyUnitFile(draft().text(file), file, describeCopy(first, unit));
        HALAB_TRY(text);
        draft().result().originalsOfCopies[copy] = file;
        draft().write(
            copy, (file == first->location.file ? formatFolderComment(first, copy) : "") + *text, describeSibling());
    }
    return {};
}

Status SystemdPlatform::copyOnSameMachine(const PairMember& first, const ServerUnit& unit)
{
    const auto units = deploy::systemd::findUnits(draft().input());
    const std::string name = nameSibling(unit.key.name, [&](const std::string& other) {
        return units.contains({unit.key.etcFolder, unit.key.folder, other});
    });
    const auto pathOf = [&](const std::string& path) {
        return unit.key.etcFolder == "-"
            ? deploy::resolvePath(unit.key.folder, deploy::relativeToFolder("systemd/system", path))
            : deploy::resolvePath(unit.key.etcFolder, path);
    };
    const UnitCopy copy = describeCopy(first, unit);
    const bool needsWritablePath = !unit.setting("ProtectSystem").empty() &&
        !std::ranges::contains(unit.listWords("ReadWritePaths"), copy.firstData);
    for (const auto& [file, path] : unit.installedPaths(name)) {
        auto text = file == unit.files.defaultsFile ? draft().text(file) : copyUnitFile(draft().text(file), file, copy);
        HALAB_TRY(text);
        if (!unit.files.defaultsFile.empty())
            replaceAll(*text, "/etc/default/" + unit.key.name + "\n", "/etc/default/" + name + "\n");
        if (unit.key.etcFolder == "-" && file == first->location.file)
            text->insert(0, formatFolderComment(first, pathOf(path)));
        draft().result().originalsOfCopies[pathOf(path)] = file;
        draft().write(pathOf(path),
            needsWritablePath ? withServiceSetting(*text, "ReadWritePaths=" + copy.secondData) : *text,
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
    const ServerUnit unit = unitOf(first);
    if (unit.key.name.ends_with('@'))
        return refuseToCopy(unit.key.name, "@", first->location);
    for (const deploy::ServerFlag& flag : first->flags)
        if (!unit.installedPaths({}).contains(flag.value.location.file))
            return refuseToCopy(unit.key.name, flag.value.location.file);
    HALAB_TRY(draft().configurations(kind));
    return draft().addsMachine() ? copyToSecondMachine(first, unit) : copyOnSameMachine(first, unit);
}

std::string SystemdPlatform::chooseDataFolder(const PairMember& sibling) const
{
    const PairMember first = draft().first(sibling->kind);
    const std::string path = unitOf(first).dataFolderOf(first);
    const auto uses = listForeignPaths();
    const auto isUsed = [&](const std::string& folder) {
        return std::ranges::any_of(uses, [&](const PathUse& use) { return isInFolder(folder, use.path); });
    };
    // Without a working folder, the first server has /data.
    return nameSibling(path == "/data" && !first->storage.path.starts_with('/')
            ? "/var/lib/" + exports::programName(sibling->kind)
            : path,
        isUsed);
}

Result<SecretMount> SystemdPlatform::mountSecret(const std::string& name, const std::string& /*reason*/)
{
    const ServerUnit unit = unitOf(draft().first(ServerKind::Alertmanager));
    if (unit.isOn("DynamicUser"))
        return refuse(I18n::tr("%1 has a dynamic user, who cannot own a private file with the URL."), {unit.key.name});
    // The path is outside /etc, which may be the folder that the owner commits.
    const std::string file = deploy::resolvePath(deploy::pairSecretsFolderName, name);
    const std::string path = "/usr/local/etc/" + unit.key.name + "/" + name;
    return SecretMount{.file = file, .path = path, .actions = {action::InstallSecret{file, path, unit.user()}}};
}

Status SystemdPlatform::addFirstArguments(
    const PairMember& member, const std::vector<std::string>& arguments, const std::string& reason)
{
    static const Regex emptyArguments = *Regex::compile(R"((?m)^ARGS=(""|'')?[ \t]*$)");
    const ServerUnit unit = unitOf(member);
    const std::string &file = unit.files.defaultsFile, &text = draft().text(file),
                      line = "ARGS=\"" + joined(arguments, " ") + '"';
    if (file.empty() || line.contains('$') || (member->environment.contains("ARGS") && !emptyArguments.matches(text)))
        return refuseToChange(member->location.file);
    draft().write(
        file, emptyArguments.matches(text) ? emptyArguments.replaceAll(text, line) : withFinalLine(text, line), reason);
    return {};
}

Result<std::string> SystemdPlatform::setIdentityVariable(const PairMember& member, const std::string& reason)
{
    std::string value = member.isNew ? "second" : "first";
    const std::string line = identityVariable + ("=" + value), &file = member->location.file;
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
