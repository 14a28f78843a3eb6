#pragma once

// Reduces a drill's report to the failures that break a promise, for display in the cluster editor.

#include "cluster/design/cluster_design.h"
#include "drill/report.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::drill {

/// A finding of the drill that a change of the cluster can remove.
struct WeakSpot {
    /// The worst is first. A wrong notification is a duplicate, a false "resolved", or one despite a silence.
    enum class Harm { LosesAllAlerts, LosesAlerts, DelaysAlerts, NotifiesWrongly, GoesUnnoticed };

    /// A part of the cluster whose failure has the finding's effect.
    struct Place {
        enum class Kind { Node, Link, Machine, Zone };

        Kind kind = Kind::Node;
        std::string name, otherEnd = {}; ///< `otherEnd` is the second node of a link.

        bool operator==(const Place&) const = default;
    };

    std::size_t findingIndex = 0; ///< Index into DrillReport::findings.
    Harm harm = Harm::LosesAlerts;
    std::vector<Place> places = {}; ///< Empty if the harm needs no failure.
};

/// Returns the weak spots that `report` has so far, the worst first.
std::vector<WeakSpot> findWeakSpots(const DrillReport& report);

/// Returns the edit that adds the link, replica or machine whose lack explains `finding`, or std::nullopt. The edit is
/// not tried, and may be only the first of several.
std::optional<lab::DesignEdit> suggestDesignFix(const lab::ClusterDesign& design, const DrillFinding& finding);

} // namespace halab::drill
