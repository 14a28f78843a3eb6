#pragma once

// Lists the causes of a lab with `incidents` without loading an exercise, for the board and for drawing a number.

#include "base/result.h"
#include "base/yaml.h"
#include "exercise/incident.h"
#include "exercise/lab_files.h"

#include <string>
#include <vector>

namespace halab::lab {

/// Returns the IDs of the causes in a lab's folder, in alphabetical order. Most labs have none.
std::vector<std::string> listCauseIds(const Disk& disk, const std::string& labFolder);

/// Returns an error if the lab has no incidents, or if one of its files is no YAML. loadExercise() finds the other
/// mistakes. `language` selects the translation of the texts.
Result<IncidentCatalog> loadIncidentCatalog(
    const Disk& disk, const std::string& labFolder, const std::string& language = "en");

/// One parsed file of the folder `causes`.
struct CauseFile {
    static constexpr std::size_t countMax = 150; ///< A lab that is passed on has at most 200 files.

    static Result<CauseFile> read(LabFiles& files, const std::string& labFolder, const std::string& id);
    /// Returns the value of `key`, or an empty string if it is missing or no scalar.
    std::string scalar(const char* key) const;

    IncidentCause cause;
    std::string path;
    yaml::Node root;
};

} // namespace halab::lab
