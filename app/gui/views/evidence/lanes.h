#pragma once

// The content of a LaneChart: labelled rows of marks and bands on one time axis.

#include "base/time.h"

#include <QStringList>

#include <vector>

namespace halab::app {

/// Something that happened at one moment, such as a scrape or a failed probe.
struct LaneMark {
    enum class Style { Solid, Hollow, Struck, Failure };
    Time at = zeroTime;
    Style style = Style::Solid;
    int serverIndex = 0; ///< Selects the colour and shape of a Prometheus, as on its card.

    bool operator==(const LaneMark&) const = default;
};

/// A state that lasted for some time.
struct LaneBand {
    enum class Tone { Neutral, Good, Warning, Bad };
    Time from = zeroTime, to = zeroTime;
    Tone tone = Tone::Neutral;
    QString text;
    QString shortText = {}; ///< Shown if `text` does not fit.

    bool operator==(const LaneBand&) const = default;
};

struct Lane {
    QStringList cells; ///< The texts left of the axis, one per column. The first is the name.
    std::vector<LaneMark> marks = {};
    std::vector<LaneBand> bands = {};

    bool operator==(const Lane&) const = default;
};

struct Lanes {
    Time labStart = zeroTime;
    Time from = zeroTime, to = zeroTime; ///< The range of the time axis.
    QStringList headings = {}; ///< One per column.
    std::vector<Lane> rows = {};
    std::vector<std::pair<LaneMark::Style, QString>> legend = {};
    Duration markInterval =
        std::chrono::minutes{1}; ///< The usual time between two marks of a row, which limits their size.

    bool operator==(const Lanes&) const = default;
};

} // namespace halab::app
