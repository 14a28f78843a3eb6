#include "deploy/sources/systemd/unit_files.h"

#include "deploy/paths.h"

#include <algorithm>
#include <array>
#include <optional>

namespace halab::deploy::systemd {

namespace {

constexpr std::array debianPackages{
    DebianPackage{"prometheus", "/usr/bin/prometheus", "storage.tsdb.path", "/var/lib/prometheus/metrics2/"},
    DebianPackage{"prometheus-alertmanager", "/usr/bin/prometheus-alertmanager", "storage.path",
        "/var/lib/prometheus/alertmanager/"}};

/// Returns the portion of the path `name` that precedes `part`, or std::nullopt if `part` does not occur.
/// Example: pathBefore("machine-1/etc/default/prometheus", "default/") returns "machine-1/etc".
std::optional<std::string> pathBefore(const std::string& name, std::string_view part)
{
    const auto at = name.rfind(part);
    if (at == std::string::npos || (at > 0 && name[at - 1] != '/'))
        return std::nullopt;
    return at == 0 ? "" : at == 1 ? "/" : name.substr(0, at - 1);
}

/// Returns the folder that represents /etc on the unit's machine, also for units under lib or run. Returns std::nullopt
/// if the unit is not under systemd/system.
std::optional<std::string> findEtcFolder(const std::string& unit)
{
    auto parent = pathBefore(unit, "systemd/system/");
    for (const std::string lib : {"usr/local/lib", "usr/lib", "lib", "run"})
        if (parent && (*parent == lib || parent->ends_with("/" + lib)))
            return parent->substr(0, parent->size() - lib.size()) + "etc";
    return parent;
}

} // namespace

const DebianPackage* packageOf(std::string_view unit)
{
    const auto* const found = std::ranges::find(debianPackages, unit, &DebianPackage::unit);
    return found == debianPackages.end() ? nullptr : found;
}

std::map<UnitKey, UnitFiles> findUnits(const DeploymentInput& input)
{
    std::map<UnitKey, UnitFiles> out;
    const auto keyOf = [](const std::string& file, std::string_view unit) {
        const auto etc = findEtcFolder(file);
        return UnitKey{.etcFolder = etc.value_or("-"), .folder = etc ? "" : folderOf(file), .name = std::string(unit)};
    };
    for (const auto& [name, text] : input.files) {
        const auto fileName = fileNameOf(name);
        const auto folder = folderOf(name);
        if (fileName.ends_with(".service") && text.contains("ExecStart")) {
            auto& unit = out[keyOf(name, fileName.substr(0, fileName.size() - 8))].unitFile;
            unit = unit.empty() ? name : unit; // /etc sorts first and overrides /usr/lib
        } else if (fileName.ends_with(".conf") && folder.ends_with(".service.d")) {
            const auto unit = fileNameOf(folder);
            auto key = keyOf(name, unit.substr(0, unit.size() - 10));
            if (key.etcFolder == "-")
                key.folder = folderOf(folder);
            out[key].dropIns.push_back(name);
        } else if (packageOf(fileName) != nullptr && (folder == "default" || folder.ends_with("/default"))) {
            out[{.etcFolder = pathBefore(name, "default/").value_or(""), .folder = {}, .name = std::string(fileName)}]
                .defaultsFile = name;
        }
    }
    return out;
}

} // namespace halab::deploy::systemd
