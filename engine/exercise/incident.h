#pragma once

// The incident that a seed selects in a lab with `incidents`. The loader has already turned its cause into the files,
// setup, hints and solution of the Exercise. What remains here serves the picture and the debrief.

#include "exercise/cluster_view.h"

#include <cstdint>
#include <string>
#include <vector>

namespace halab::lab {

struct IncidentCause {
    std::string id; ///< The name of its file, without the extension.
    std::string exercise; ///< The folder name of the exercise that teaches it. May be empty.
};

struct Incident {
    static constexpr std::uint64_t numberMax = 9999; ///< The limit of the numbers that HA Lab draws. Any seed opens.

    std::uint64_t number = 0;
    std::vector<IncidentCause> allCauses;
    IncidentCause cause;
    std::string complaint; ///< Its key in lab.yaml.
    std::string title, explanation;
    std::string proofCommand;
    std::string proofOutput; ///< A text that `proofCommand` prints only while the cause is there.
    std::string
        warningExpression; ///< The PromQL of an alert that would have warned. Empty if no metric shows the cause.
    std::string prevention; ///< Replaces an empty `warningExpression` in the debrief.
    std::vector<LinkView> plannedLinks; ///< The links of the system without the cause.
};

/// Returns the cause of the incident with this number. `causes` must not be empty. A new cause takes a share of the
/// numbers, and all other numbers keep theirs (rendezvous hashing).
const IncidentCause& selectCause(const std::vector<IncidentCause>& causes, std::uint64_t number);

/// Returns the first number from `first` on that selects the cause `id`, which must be among `causes`. Wraps around
/// after Incident::numberMax.
std::uint64_t findIncidentNumber(
    const std::vector<IncidentCause>& causes, const std::string& id, std::uint64_t first = 1);

} // namespace halab::lab
