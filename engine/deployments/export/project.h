#pragma once

// The file .halab-export. The files of an export are its design, and this one has only what they cannot say: the
// settings of the export, and the machines of a design whose target has none.

#include "deploy/deployment.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace halab::exports {

inline constexpr char projectSettingsName[] = ".halab-export";

/// Most fields are those of ExportOptions. None holds a secret.
struct ProjectSettings {
    std::string target = {}, name = {}, nameSpace = {};
    std::string notificationUrl = {}, heartbeatUrl = {}; ///< For a secret URL, the path of its file in the export.
    bool keepLabTimings = false, keepsSampleJobs = true;
    /// The addresses that were given for the export and not in its input, by the name of their machine.
    std::map<std::string, std::string> givenAddresses = {};
    std::map<std::string, deploy::DesignedServer> servers = {}; ///< By their names in the export.
    std::set<std::string> sampleTargets = {};

    bool operator==(const ProjectSettings&) const = default;
};

std::string formatProjectSettings(const ProjectSettings& settings);
/// Reads the formats 1 and 2, and leaves out invalid values. Returns std::nullopt for any other text.
std::optional<ProjectSettings> parseProjectSettings(std::string_view text);

/// Completes `deployment`, which was read from the files of an export, with what they cannot say.
void applyProjectSettings(const ProjectSettings& settings, deploy::Deployment& deployment);

} // namespace halab::exports
