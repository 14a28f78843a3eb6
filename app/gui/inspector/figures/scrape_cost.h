#pragma once

// What it costs that several servers read the same targets, and what it buys. A plain value.

#include "base/time.h"
#include "gui/inspector/figures/figure_table.h"

#include <QList>
#include <QString>
#include <QStringList>

namespace halab::app {

/// What scraping costs with one server and with all that do it.
struct ScrapeCost {
    QStringList servers; ///< sorted by name
    Time from = zeroTime; ///< of the first bar
    Duration bar{}; ///< its width, at least the usual time between two scrapes
    QList<QList<double>> rates; ///< of each server: samples a second in each bar
    int targets = 0;
    double interval = 0; ///< seconds between two scrapes of a target, usually

    struct Load {
        double samples = 0, bytes = 0; ///< a second, while it scrapes
        double series = 0; ///< different ones
        double gap = 0; ///< the longest time between two samples, in seconds; 0: none was longer than usual
    };
    Load one, all;

    struct Absence {
        int server = 0;
        double from = 0, to = 0; ///< in bars
        double seconds = 0;
    };
    QList<Absence> absences; ///< within the bars

    bool isEmpty() const { return servers.isEmpty(); }
    FigureTable table() const;
    FigureTable plainTable(Time start) const; ///< bar by bar, for other programs
    QString summary() const;
};

} // namespace halab::app
