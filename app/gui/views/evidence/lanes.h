#pragma once

// The content of a LaneChart: labelled rows of marks and bands on one time axis.

#include "base/time.h"

#include <QStringList>

#include <vector>

namespace halab::app {

/// A marker in one row (lane) of a time chart. It shows a single event, such as a scrape or a failed probe.
struct LaneMark {
    enum class Style { Solid, Hollow, Struck, Failure };
    Time at = zeroTime;
    Style style = Style::Solid;
    /// The index of the Prometheus that this marker belongs to. The marker gets the colour and shape used on that
    /// server's card.
    int serverIndex = 0;

    bool operator==(const LaneMark&) const = default;
};

/// A labelled bar in one row of a timeline. It shows a state that lasted for some time, such as a pod being down.
struct LaneBand {
    enum class Tone { Neutral, Good, Warning, Bad };
    Time from = zeroTime, to = zeroTime;
    Tone tone = Tone::Neutral;
    QString text;
    QString shortText = {}; ///< Shown if `text` does not fit.

    bool operator==(const LaneBand&) const = default;
};

struct Lane {
    /// The texts shown to the left of this chart row's time axis, one per column. The first text is the row's name.
    QStringList cells;
    std::vector<LaneMark> marks = {};
    std::vector<LaneBand> bands = {};

    bool operator==(const Lane&) const = default;
};

struct Lanes {
    Time labStart = zeroTime;
    Time from = zeroTime, to = zeroTime; ///< The range of the time axis.
    QStringList headings = {}; ///< The heading text of each column.
    std::vector<Lane> rows = {};
    std::vector<std::pair<LaneMark::Style, QString>> legend = {};
    Duration markInterval =
        std::chrono::minutes{1}; ///< The usual time between two marks of a row, which limits their size.

    bool operator==(const Lanes&) const = default;
};

} // namespace halab::app
