#pragma once

// The files by which an export of a design is also its project: the design, and the settings of the export.

#include "export/target.h"

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace halab::exports {

inline constexpr std::string_view projectDesignFolder = ".halab-design/", projectSettingsName = ".halab-export";

/// Returns the value for ExportResult::projectFiles. It is empty if the options have no design.
std::map<std::string, std::string> makeProjectFiles(const ExportTarget& target, const ExportPlan& plan);

/// What the next export of a project takes over from the last one.
struct ProjectSettings {
    const ExportTarget* target = nullptr;
    ExportOptions options;
};

/// Returns the text of a file of the export, or an empty string.
using ProjectFileReader = std::function<std::string(std::string_view path)>;

/// Returns std::nullopt if the export has no settings that this release can read. `machines` are those of the design
/// now.
std::optional<ProjectSettings> readProjectSettings(
    const ProjectFileReader& readFile, const std::vector<ExportedMachine>& machines);

} // namespace halab::exports
