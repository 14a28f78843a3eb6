#pragma once

// Builds the chart data, tables and texts that compare the spread of one gossiped update with the expected times. Has
// no side effects.

#include "exercise/snapshot.h"
#include "gui/inspector/figures/figure_table.h"
#include "gui/inspector/figures/spread_estimate.h"
#include "tracking/gossip_spread.h"

#include <map>
#include <optional>
#include <string>

namespace halab::app {

using tracking::GossipSpread;

/// The Alertmanagers that received a gossip update at about the same time.
struct SpreadStep {
    /// The number of Alertmanagers that have the gossip update so far, including those reached in this step.
    int reachedCount = 0;
    double delay = 0; ///< Seconds from the creation of the gossip update until these Alertmanagers received it.
    Time at = zeroTime;
    EventId event = 0;
    QStringList nodes;
    bool joinedLater = false; ///< True if the Alertmanagers in `nodes` started after the gossip update was created.
    /// True if this entry's nodes received the gossip update after the time that the inspector shows.
    bool isInFuture = false;

    bool operator==(const SpreadStep&) const = default;
};

/// Everything that the Figures page shows about how one gossip update propagated through the cluster.
struct SpreadFigure {
    QList<SpreadStep> steps;
    int memberCount = 0; ///< Number of Alertmanagers that have received the gossip update or should receive it.
    SpreadEstimate estimate;
    /// The end of the chart's time axis, in seconds. If gossip reaches an Alertmanager much later than expected, that
    /// point lies beyond the axis.
    double end = 0;
    /// A sentence on how fast the gossip update propagated, such as "All 10 had it after 421 ms (expected: 120 to 510
    /// ms)."
    QString summary;
    /// A sentence that describes the gossip settings, such as "Each one sends it to up to 3 others every 200 ms."
    QString settingsText;

    /// Returns a table with one row for each time at which Alertmanagers received the gossip update. The columns are
    /// the number of Alertmanagers reached so far, the delay, and the newly reached Alertmanagers.
    FigureTable table() const;
    /// Returns a table of when the Alertmanagers received the gossip update, for CSV export. It has full node names and
    /// plain numbers.
    FigureTable exportTable() const;
};

using GossipSettingsByNode = std::map<std::string, MemberGossipSettings>;

/// Builds the chart data and texts for one gossip update, as known at `moment`. Pass std::nullopt for the present.
/// `snapshot` must be from the same time.
SpreadFigure buildSpreadFigure(const GossipSpread& spread, const lab::Snapshot& snapshot, std::optional<Time> moment,
    const GossipSettingsByNode& gossip, SpreadEstimateCache& estimates);

} // namespace halab::app
