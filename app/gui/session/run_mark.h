#pragma once

// The significant events of a run. The timeline draws them as marks, and its keyboard navigation jumps between them.

#include "gui/kit/theme/shapes.h"
#include "host/trace.h"

#include <QString>

#include <optional>
#include <variant>

namespace halab::app {

/// The timeline's mark for one event.
struct RunMark {
    /// The category of the event, in ascending priority. Of overlapping marks, the one with the highest priority is
    /// drawn.
    enum class Kind { Decision, Silence, Alert, Fault, Notification, Step };
    /// The icon drawn for an event on the timeline. The start of an exercise step has no icon and uses std::monostate.
    using Icon = std::variant<std::monostate, Glyph, Symbol>;

    Kind kind = Kind::Step;
    EventId event = 0;
    Time at = zeroTime;
    Icon icon;
    QString colorName; ///< Name of the semantic Theme colour in which a Symbol icon is drawn.
    QString text; ///< A one-line description of the marked event. For Kind::Step, holds the exercise step's ID instead.
};

/// Returns the marker that represents `event` on the timeline. Most events have no marker and give std::nullopt.
std::optional<RunMark> runMarkOf(const Event& event);

/// Draws the icon of the timeline marker `mark`. The icon is centred on `at`, and is about `size` pixels wide.
void drawRunMark(QPainter& painter, const QPointF& at, qreal size, const RunMark& mark);

} // namespace halab::app
