#pragma once

// The content of a LaneView: labelled rows of events, periods and samples on one time axis.

#include "gui/session/run_mark.h"

#include <QStringList>

#include <optional>
#include <string>
#include <vector>

namespace halab::app {

/// A sample or a probe. Samples are too many to be labelled or selected.
struct LaneSample {
    enum class Style { Solid, Hollow, Struck, Failure };

    Time at = zeroTime;
    Style style = Style::Solid;
    int serverIndex = 0; ///< Selects the colour and shape that the server also has on its card.

    bool operator==(const LaneSample&) const = default;
};

/// An event, or a state that lasted for some time.
struct LaneItem {
    enum class Shape {
        Bar, ///< A period. If it has an icon and is too short to see, it is drawn as a mark.
        Mark, ///< An event, drawn as its icon.
        Tick, ///< A periodic event, drawn as a dot if it has an icon and as a vertical line otherwise.
    };
    enum class Style { Normal, Filled, Outlined, Dashed };

    Shape shape = Shape::Mark;
    quint64 id = 0; ///< Identifies the item in LaneView's signals. An item with the ID 0 cannot be selected.
    Time from = zeroTime, to = zeroTime; ///< Only a bar uses `to`.
    QString colorName = {}; ///< The name of a semantic theme colour, such as "alert".
    RunMark::Icon icon = {};
    Style style = Style::Normal;
    QStringList labels = {}; ///< Alternative labels, longest first. The first one that fits is drawn.
    QString details = {}; ///< An additional line for the tooltip.
    std::string subject = {}; ///< Items with the same subject stay on the same line of their row, if possible.
    /// For the arrival of a message: the sender's row, from which an arrow leads to the item. Otherwise -1.
    int senderRow = -1;
    Time sentAt = zeroTime;
    /// A decisive mark is labelled before all others, and represents the marks that are merged with it.
    bool isDecisive = false;
    bool isLeftOfTime = false; ///< Draws a mark before its time, to leave room for the events that it causes.

    bool operator==(const LaneItem&) const = default;
};

struct Lane {
    QStringList cells; ///< The texts to the left of the time axis, one per column. The first is the row's name.
    std::string node = {}; ///< The node that a click on the name selects, if any.
    std::vector<LaneItem> items = {};
    std::vector<LaneSample> samples = {};
    bool isOptional = false; ///< True if the row may be omitted when the view is too short.

    bool operator==(const Lane&) const = default;
};

struct Lanes {
    Time labStart = zeroTime; ///< If zeroTime, the axis shows the time of day.
    Time from = zeroTime, to = zeroTime; ///< The range of the time axis.
    bool isFolded = false; ///< Selects the axis of makeFoldedScale() instead of a linear one.
    QStringList headings = {}; ///< The heading of each column. May be empty if there is only one column.
    std::vector<Lane> rows = {};
    std::vector<std::pair<Time, QString>> dividers = {}; ///< Labelled vertical lines, such as the starts of steps.
    Time playhead = zeroTime;
    std::vector<std::pair<LaneSample::Style, QString>> legend = {};
    Duration sampleInterval = std::chrono::minutes{1}; ///< The usual time between samples, which limits their size.
    QString placeholder = {}; ///< Shown if there are no items.

    bool operator==(const Lanes&) const = default;
};

} // namespace halab::app
