#include "deploy/sources/systemd/unit_files.h"

#include "deploy/paths.h"

#include <algorithm>
#include <array>
#include <optional>

namespace halab::deploy::systemd {

namespace {

constexpr std::array packages{
    Package{"prometheus", "/usr/bin/prometheus", "storage.tsdb.path", "/var/lib/prometheus/metrics2/"},
    Package{"prometheus-alertmanager", "/usr/bin/prometheus-alertmanager", "storage.path",
        "/var/lib/prometheus/alertmanager/"}};

/// Returns the path before `part` ("machine-1/etc" for "machine-1/etc/default/prometheus" and "default/"), or
/// std::nullopt if `part` does not occur.
std::optional<std::string> before(const std::string& name, std::string_view part)
{
    const auto at = name.rfind(part);
    if (at == std::string::npos || (at > 0 && name[at - 1] != '/'))
        return std::nullopt;
    return at == 0 ? "" : at == 1 ? "/" : name.substr(0, at - 1);
}

/// Returns the folder that represents /etc on the unit's machine, also for units under lib or run. Returns std::nullopt
/// if the unit is not under systemd/system.
std::optional<std::string> etcOf(const std::string& unit)
{
    auto above = before(unit, "systemd/system/");
    for (const std::string lib : {"usr/local/lib", "usr/lib", "lib", "run"})
        if (above && (*above == lib || above->ends_with("/" + lib)))
            return above->substr(0, above->size() - lib.size()) + "etc";
    return above;
}

} // namespace

const Package* packageOf(std::string_view unit)
{
    const auto* const found = std::ranges::find(packages, unit, &Package::unit);
    return found == packages.end() ? nullptr : found;
}

std::map<UnitKey, UnitFiles> findUnits(const Reading& reading)
{
    std::map<UnitKey, UnitFiles> out;
    const auto keyOf = [](const std::string& file, std::string_view unit) {
        const auto etc = etcOf(file);
        return UnitKey{.etc = etc.value_or("-"), .folder = etc ? "" : folderOf(file), .name = std::string(unit)};
    };
    for (const auto& [name, text] : reading.files) {
        const auto last = fileNameOf(name);
        const auto folder = folderOf(name);
        if (last.ends_with(".service") && text.find("ExecStart") != std::string::npos) {
            auto& unit = out[keyOf(name, last.substr(0, last.size() - 8))].unit;
            unit = unit.empty() ? name : unit; // /etc sorts first and overrides /usr/lib
        } else if (last.ends_with(".conf") && folder.ends_with(".service.d")) {
            const auto unit = fileNameOf(folder);
            auto key = keyOf(name, unit.substr(0, unit.size() - 10));
            if (key.etc == "-")
                key.folder = folderOf(folder);
            out[key].dropIns.push_back(name);
        } else if (packageOf(last) != nullptr && (folder == "default" || folder.ends_with("/default"))) {
            out[{.etc = before(name, "default/").value_or(""), .folder = {}, .name = std::string(last)}].variables =
                name;
        }
    }
    return out;
}

} // namespace halab::deploy::systemd
