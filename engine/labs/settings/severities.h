#pragma once

// Tells which value of the label `severity` stands for urgent alerts, for the rules that HA Lab writes.

#include "settings/alertmanager_setup.h"

#include <array>
#include <string>
#include <string_view>

namespace halab::deploy {

/// Common values, most urgent first.
inline constexpr auto urgentSeverities = std::to_array<std::string_view>(
    {"page", "critical", "crit", "emergency", "disaster", "fatal", "p1", "sev1", "urgent", "high"});
inline constexpr auto lesserSeverities =
    std::to_array<std::string_view>({"error", "major", "alert", "warning", "warn"});
inline constexpr char defaultUrgentSeverity[] = "critical";

/// Returns the first of `urgentSeverities` that a route to a receiver with an integration asks for, or an empty string.
std::string findRoutedUrgentSeverity(const AlertmanagerSetup& setup);

} // namespace halab::deploy
