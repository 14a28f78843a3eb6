#pragma once

// Builds the chart data, tables and texts that compare the spread of one gossiped update with the expected times. Has
// no side effects.

#include "exercise/snapshot.h"
#include "gui/inspector/figures/figure_table.h"
#include "gui/inspector/figures/spread_estimate.h"
#include "gui/inspector/figures/spread_tracker.h"

#include <map>
#include <optional>
#include <string>

namespace halab::app {

/// The members that received an update at about the same time.
struct SpreadStep {
    int reachedCount = 0; ///< How many members have the update, including these.
    double delay = 0; ///< Seconds since the update was created.
    Time at = zeroTime;
    EventId event = 0;
    QStringList nodes;
    bool joinedLater = false; ///< These nodes started after the update was created.
    bool isInFuture = false; ///< True if these nodes received the update after the time that the inspector shows.

    bool operator==(const SpreadStep&) const = default;
};

/// Everything that the Figures page shows about how one gossip update propagated through the cluster.
struct SpreadFigure {
    QList<SpreadStep> steps;
    int memberCount = 0; ///< The members that have received the update or should receive it.
    SpreadEstimate estimate;
    double end = 0; ///< The end of the chart's time axis, in seconds. Steps much later than expected lie beyond it.
    QString summary; ///< For example "All 10 had it after 421 ms (expected: 120 to 510 ms)."
    QString settingsText; ///< For example "Each one sends it to up to 3 others every 200 ms."

    /// Returns one row per step. The columns are the number of members reached so far, the delay, and the members
    /// reached in this step.
    FigureTable table() const;
    /// Returns the steps with full names and unformatted numbers, for CSV export.
    FigureTable exportTable() const;
};

using GossipSettingsByNode = std::map<std::string, MemberGossipSettings>;

/// Builds the chart data and texts for one gossip update, as known at `moment`. Pass std::nullopt for the present.
/// `snapshot` must be from the same time.
SpreadFigure buildSpreadFigure(const GossipSpread& spread, const lab::Snapshot& snapshot, std::optional<Time> moment,
    const GossipSettingsByNode& gossip, SpreadEstimateCache& estimates);

} // namespace halab::app
