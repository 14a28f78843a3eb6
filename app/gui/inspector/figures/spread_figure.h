#pragma once

// One spread beside what theory expects, as the page draws and says it. Pure.

#include "exercise/snapshot.h"
#include "gui/inspector/figures/figure_table.h"
#include "gui/inspector/figures/spread_fold.h"
#include "gui/inspector/figures/spread_theory.h"

#include <map>
#include <optional>
#include <string>

namespace halab::app {

/// Members that heard of it within one moment.
struct SpreadStep {
    int known = 0; ///< members, these included
    double after = 0; ///< seconds since it was made
    Time at = zeroTime;
    EventId event = 0;
    QStringList nodes;
    bool isNewcomer = false; ///< see Spread::Hearing
    bool isAhead = false; ///< later than the moment that is looked at

    bool operator==(const SpreadStep&) const = default;
};

struct SpreadFigure {
    QList<SpreadStep> steps;
    int members = 0; ///< that are there to hear of it
    SpreadTheory theory;
    double end = 0; ///< seconds that a chart shows; what came much later than expected lies behind it
    QString summary; ///< "All 10 knew it after 421 ms, expected 120 to 510 ms."
    QString rule; ///< "Each tells 3 others every 200 ms."

    /// Who knew it, after how long, and who that was.
    FigureTable table() const;
    /// With whole names and plain numbers, for other programs.
    FigureTable plainTable() const;
};

/// How the nodes gossip, by their names.
using GossipMembers = std::map<std::string, GossipMember>;

/// `snapshot` is of the moment that is looked at; `moment` is empty where that is now.
SpreadFigure spreadFigure(const Spread& spread, const lab::Snapshot& snapshot, std::optional<Time> moment,
    const GossipMembers& gossip, SpreadTheories& theories);

} // namespace halab::app
