#pragma once

// Derives the files of a second unit from those of the first.

#include "pairing/copy_rules.h"
#include "pairing/systemd/systemd_unit.h"

#include <set>
#include <string>

namespace halab::pairing {

/// Classifies the settings of a unit, by their sections.
const CopyTable& unitCopyRules();

/// What the copy of a unit must know in order to leave the first server alone.
struct UnitCopy {
    std::string name; ///< The name of the first unit.
    bool acceptsSignal = false;
    std::string firstData, secondData;
    std::set<std::string> serverUnits; ///< The units of the first servers, such as "alertmanager.service".
    bool isOnSecondMachine = false;
};

/// Returns the text of the unit file or drop-in `file` for the second server. Fails for a setting that is unknown, or
/// that would act on the first server.
Result<std::string> copyUnitFile(const std::string& text, const std::string& file, const UnitCopy& copy);

} // namespace halab::pairing
