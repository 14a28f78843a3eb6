#pragma once

// A lab on the main path can be run in several versions, which share its nodes and differ in their steps.

#include <array>
#include <string_view>

namespace halab::lab {

enum class LabPart {
    Long, ///< All guided steps. This is the default, and the only version of most labs.
    Short, ///< The steps on the main path, which end with the goal.
    Goal, ///< The goal alone.
    Review, ///< The goal alone, with server names that depend on the seed.
};

/// The names in files and on the command line, in the order of LabPart.
inline constexpr auto labPartNames = std::to_array<std::string_view>({"long", "short", "goal", "review"});

inline std::string_view labPartName(LabPart part) { return labPartNames.at(std::size_t(part)); }

/// Returns the part with this name. Any other name, such as the empty one in files of release 1.6, gives LabPart::Long.
inline LabPart labPartNamed(std::string_view name)
{
    for (std::size_t i = 0; i < labPartNames.size(); ++i)
        if (labPartNames.at(i) == name)
            return LabPart(i);
    return LabPart::Long;
}

/// Returns true if a run of `part` counts as the student's progress in the lab.
inline bool countsAsProgress(LabPart part) { return part == LabPart::Long || part == LabPart::Short; }

} // namespace halab::lab
