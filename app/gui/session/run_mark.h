#pragma once

// What mattered in a run: the marks on the time line, and where its keys go.

#include "gui/kit/theme/shapes.h"
#include "host/trace.h"

#include <QString>

#include <optional>
#include <variant>

namespace halab::app {

struct RunMark {
    /// Where several lie on top of each other, the last of these stands for them.
    enum class Kind { Decision, Silence, Alert, Fault, Notification, Step };
    using Picture = std::variant<std::monostate, Glyph, Symbol>; ///< a step has none

    Kind kind = Kind::Step;
    EventId event = 0;
    Time at = zeroTime;
    Picture picture;
    QString meaning; ///< of a symbol: the name of its colour, for Theme::meaning
    QString text; ///< one line; of a step its id
    /// Where the event has a text of its own, what it says in no language: runs are compared by it, and the text of a
    /// recording may be older than today's words.
    QString identity{};
    bool isResolved = false; ///< of a notification: it says that all is well again
};

/// The mark of an event; most events have none.
std::optional<RunMark> runMarkOf(const Event& event);

/// Centred on `at`, `size` wide.
void drawRunMark(QPainter& painter, const QPointF& at, qreal size, const RunMark& mark);

} // namespace halab::app
