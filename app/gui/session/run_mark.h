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
    using Icon = std::variant<std::monostate, Glyph, Symbol>; ///< std::monostate for a step, which has no icon.

    Kind kind = Kind::Step;
    EventId event = 0;
    Time at = zeroTime;
    Icon icon;
    QString colorName; ///< Name of the semantic Theme colour in which a Symbol icon is drawn.
    QString text; ///< One-line description, or the step's ID for Kind::Step.
    /// Language-independent key for comparing runs, set only if the event carries its own text. That text cannot be
    /// compared, because a recording may use older wording.
    QString comparisonKey{};
    bool isResolved = false; ///< True for a resolved notification.
};

/// Returns the mark for `event`, or std::nullopt if it has none, as most events do.
std::optional<RunMark> runMarkOf(const Event& event);

/// Draws the mark's icon, `size` wide and centred on `at`.
void drawRunMark(QPainter& painter, const QPointF& at, qreal size, const RunMark& mark);

} // namespace halab::app
