#pragma once

#include <QDateTime>
#include <QString>

namespace halab::app {

class ClassHost;

/// The current and the next item of the day's plan, formatted for the class page and the projector view.
struct NowAndNext {
    QString title; ///< Title of the current item, such as "Lose one Prometheus" or "Break".
    /// Display text for the end of the current exercise or break, such as "until 10:28". Empty if the end is unknown.
    QString until;
    /// Display text for the current item of the day's plan: its title, plus its end time or the minutes over time.
    QString now;
    /// Display text for the next item of the day's plan, such as "Next: Break, 10:28". Empty if nothing more is
    /// planned.
    QString next;
    /// The fraction of the planned time that has elapsed for the current exercise or break, from 0 to 1.
    double elapsedFraction = 0;
    bool isLate = false; ///< The current item has overrun by a minute or more.
    bool isBreak = false, isBreakNext = false;
};

NowAndNext nowAndNext(const ClassHost& classHost, const QDateTime& now);

} // namespace halab::app
