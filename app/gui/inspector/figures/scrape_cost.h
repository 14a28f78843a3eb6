#pragma once

// The cost and the benefit of several Prometheus servers scraping the same targets, as a plain value.

#include "base/time.h"
#include "gui/inspector/figures/figure_table.h"

#include <QList>
#include <QString>
#include <QStringList>

namespace halab::app {

/// The scrape load of one server and of all servers together, with the data for a bar chart over time.
struct ScrapeCost {
    QStringList servers; ///< Server names, sorted.
    Time from = zeroTime; ///< The start of the time span that the chart's first bar covers.
    Duration barDuration{}; ///< The time span of one bar. It is at least the typical scrape interval.
    /// The scrape rates for the bar chart, in samples per second. Indexed by server and then by time interval (one
    /// interval per bar).
    QList<QList<double>> rates;
    int targetCount = 0;
    double interval = 0; ///< The median scrape interval, in seconds.

    struct Load {
        /// The samples and bytes scraped per second, not counting periods without scraping.
        double samples = 0, bytes = 0;
        /// The number of series, estimated from the samples per scrape. A target scraped by several servers counts
        /// once.
        double series = 0;
        double gap = 0; ///< The longest gap between samples, in seconds; 0 if there was no unusual gap.
    };
    /// `single` is the scrape load of one server, taking the highest value of any server for each field. `combined` is
    /// the load of all servers together.
    Load single, combined;

    /// A period in which one server scraped nothing.
    struct Outage {
        /// The server that stopped scraping, as an index into ScrapeCost::servers.
        int server = 0;
        /// The start and end of the scrape outage on the chart's x axis, measured in bars. For example, 2.5 is the
        /// middle of the third bar.
        double from = 0, to = 0;
        double seconds = 0;
    };
    /// The periods in which a server scraped nothing. Includes only periods that overlap the chart's time range.
    QList<Outage> outages;

    bool isEmpty() const { return servers.isEmpty(); }
    /// Returns a table that compares the scrape load of one Prometheus with the load of all servers together.
    FigureTable table() const;
    /// Returns one row per bar for CSV export, with times relative to `start`.
    FigureTable exportTable(Time start) const;
    QString summary() const;
};

} // namespace halab::app
