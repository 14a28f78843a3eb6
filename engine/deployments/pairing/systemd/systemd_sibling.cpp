#include "pairing/systemd/systemd_sibling.h"

#include "base/edit/annotated_line.h"
#include "base/text.h"
#include "deploy/paths.h"
#include "deploy/sources/shell/words.h"
#include "pairing/machine_paths.h"

#include <algorithm>
#include <array>
#include <optional>

namespace halab::pairing {

namespace {

using deploy::systemd::UnitEntry;
/// The value of a setting in the copy, or std::nullopt to leave it out.
using CopiedValue = Result<std::optional<std::string>>;

CopiedValue refuseEntry(const UnitEntry& entry, const UnitCopy& copy)
{
    return refuseToCopy(copy.name, entry.key, entry.value.location);
}

/// Moves the first server's data folder, and the paths below it, to that of the second.
CopiedValue copyWritablePaths(const UnitEntry& entry, const UnitCopy& copy)
{
    std::vector<std::string> words;
    for (const deploy::SourceValue& word : deploy::shell::splitWords(entry.value)) {
        const std::size_t start = std::min(word.value.find('/'), word.value.size());
        std::string path = word.value.substr(start);
        if (isInFolder(copy.firstData, path))
            path = deploy::resolvePath(copy.secondData, pathFrom(copy.firstData, path));
        const std::string quote = path.contains(' ') ? "\"" : "";
        words.push_back(quote + word.value.substr(0, start) + path + quote);
    }
    return joined(words, " ");
}

/// Copies a command that runs before, beside or after the server only if it checks the configuration.
CopiedValue copyHook(const UnitEntry& entry, const UnitCopy& copy)
{
    const auto words = splitUnitCommand(entry.value.value);
    const std::string start = words.size() < 2 ? "" : std::string(fileNameOf(words[0])) + " " + words[1];
    if (words.empty() ||
        ((start == "promtool check" || start == "amtool check-config") && !std::ranges::contains(words, ";")))
        return entry.value.value;
    if (entry.key == "ExecReload") // It may name the first server by its port or its program.
        return copy.acceptsSignal ? std::optional("/bin/kill -HUP $MAINPID") : std::nullopt;
    return refuseAt(entry.value.location,
        I18n::tr("HA Lab cannot tell what this %1 would do to the first server if the second ran it. "
                 "Comment it out, make the pair, and then add it to each unit that needs it."),
        {entry.key});
}

/// Adapts the units that the server needs. The second must not stop with a first server, or need what its machine
/// lacks.
CopiedValue copyRequirement(const UnitEntry& entry, const UnitCopy& copy)
{
    auto units = splitUnitCommand(entry.value.value);
    const auto isServer = [&](const std::string& unit) { return copy.serverUnits.contains(unit); };
    const auto mayBeMissing = [](const std::string& unit) { return !unit.ends_with(".target"); };
    if (std::erase_if(units, isServer) > 0 && units.empty())
        return std::nullopt;
    return copy.isOnSecondMachine && std::ranges::any_of(units, mayBeMissing) ? refuseEntry(entry, copy)
                                                                              : joined(units, " ");
}

CopiedValue adaptEntry(const UnitEntry& entry, const UnitCopy& copy)
{
    const std::string& key = entry.key;
    const std::string& value = entry.value.value;
    if (key.starts_with("Exec") && key != "ExecStart")
        return copyHook(entry, copy);
    if (std::ranges::contains(std::array{"BindsTo", "PartOf", "Requires", "Requisite"}, key))
        return copyRequirement(entry, copy);
    if (key == "StandardOutput" || key == "StandardError") // two servers would write one file
        return !value.contains(':') ? std::optional(value) : std::nullopt;
    if (key == "Type")
        return value == "forking" || value == "dbus" ? refuseEntry(entry, copy) : value;
    if (key == "ReadWritePaths" || key == "ReadWriteDirectories")
        return copyWritablePaths(entry, copy);
    if (key.ends_with("PathIsMountPoint")) // The second data folder would lie outside that disk.
        return !copy.isOnSecondMachine && deploy::normalizePath(value) == copy.firstData ? refuseEntry(entry, copy)
                                                                                         : value;
    // systemd removes or takes over these folders for each unit. Its credentials are not among the files.
    const bool needsOwnMachine =
        key == "RuntimeDirectory" || (key == "DynamicUser" && value != "no" && value != "false");
    const bool needsSameMachine = key.contains("Credential");
    return (copy.isOnSecondMachine ? needsSameMachine : needsOwnMachine) ? refuseEntry(entry, copy) : value;
}

/// Returns the number of lines of the setting that begins at `first`.
std::size_t countEntryLines(const std::vector<std::string>& lines, std::size_t first)
{
    std::size_t last = first;
    const auto isContinued = [&](std::size_t index) {
        const auto line = trimmed(lines[index]);
        return line.ends_with('\\') || (index > first && (line.starts_with('#') || line.starts_with(';')));
    };
    while (last + 1 < lines.size() && isContinued(last))
        ++last;
    return last + 1 - first;
}

} // namespace

const CopyTable& unitCopyRules()
{
    using enum CopyRule;
    static const CopyTable table{
        {"Unit", Copy,
            "After Assert* Before Condition* DefaultDependencies Description Documentation OnFailure RequiresMountsFor "
            "StartLimitBurst StartLimitInterval StartLimitIntervalSec Wants WantsMountsFor X-*"},
        {"Unit", Adapt, "AssertPathIsMountPoint BindsTo ConditionPathIsMountPoint PartOf Requires Requisite"},
        {"Unit", Refuse,
            "AssertHost AssertMachineID ConditionHost Conflicts FailureAction JoinsNamespaceOf PropagatesReloadTo "
            "PropagatesStopTo StartLimitAction SuccessAction"},
        {"Service", Copy,
            "AmbientCapabilities BlockIO* CPU* CacheDirectory* CapabilityBoundingSet ConfigurationDirectory* "
            "DeviceAllow DevicePolicy Environment IO* IPAccounting InaccessibleDirectories InaccessiblePaths "
            "KeyringMode "
            "KillMode KillSignal Limit* LockPersonality Log* Memory* Nice NoNewPrivileges NotifyAccess OOM* "
            "PassEnvironment PermissionsStartOnly PrivateDevices PrivateIPC PrivateMounts PrivateTmp PrivateUsers "
            "ProcSubset Protect* ReadOnlyDirectories ReadOnlyPaths ReloadSignal RemainAfterExit RemoveIPC Restart* "
            "Restrict* RuntimeDirectoryMode RuntimeDirectoryPreserve SecureBits SendSIGHUP SendSIGKILL Slice "
            "StandardInput StartLimitBurst StartLimitInterval StartLimitIntervalSec StateDirectory* SuccessExitStatus "
            "SyslogFacility SyslogLevel* SystemCall* Tasks* Timeout* UMask UnsetEnvironment X-*"},
        {"Service", Adapt,
            "DynamicUser EnvironmentFile ExecCondition ExecReload ExecStart ExecStartPost ExecStartPre ExecStop "
            "ExecStopPost Group ImportCredential LoadCredential* ReadWriteDirectories ReadWritePaths RuntimeDirectory "
            "SetCredential* StandardError StandardOutput SupplementaryGroups Type User WorkingDirectory"},
        {"Service", LeaveOut, "PIDFile SyslogIdentifier"},
        {"Service", Refuse,
            "BindPaths BindReadOnlyPaths BusName FailureAction IPAddressAllow IPAddressDeny NetworkNamespacePath "
            "PrivateNetwork RootDirectory RootImage SocketBindAllow SocketBindDeny Sockets StartLimitAction"},
        {"Install", Copy, "WantedBy X-*"},
        {"Install", LeaveOut, "Alias Also"},
        {"Install", Refuse, "RequiredBy"},
    };
    return table;
}

Result<std::string> copyUnitFile(const std::string& text, const std::string& file, const UnitCopy& copy)
{
    std::vector<std::pair<UnitEntry, std::optional<std::string>>> changes;
    for (const UnitEntry& entry : deploy::systemd::readEntries(text, file)) {
        HALAB_TRY(unitCopyRules().checkKey(copy.name, entry.section, entry.key, entry.value.location));
        const auto rule = unitCopyRules().find(entry.section, entry.key);
        if (rule == CopyRule::Copy)
            continue;
        const CopiedValue value = rule == CopyRule::Adapt ? adaptEntry(entry, copy) : CopiedValue(std::nullopt);
        HALAB_TRY(value);
        if (*value != entry.value.value)
            changes.emplace_back(entry, *value);
    }
    auto lines = splitAt(text, '\n');
    std::ranges::reverse(changes); // so that the line numbers of the remaining ones stay valid
    for (const auto& [entry, value] : changes) {
        const auto index = std::size_t(entry.value.location.line - 1);
        const auto first = lines.begin() + std::ptrdiff_t(index);
        const auto gap = lines.erase(first, first + std::ptrdiff_t(countEntryLines(lines, index)));
        if (value)
            lines.insert(gap, entry.key + "=" + *value);
    }
    return joined(lines, "\n");
}

} // namespace halab::pairing
