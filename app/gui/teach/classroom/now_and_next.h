#pragma once

#include <QDateTime>
#include <QString>

namespace halab::app {

class ClassHost;

/// The current and the next item of the day's plan, formatted for the class page and the projector view.
struct NowAndNext {
    QString title; ///< Title of the current item, such as "Lose one Prometheus" or "Break".
    QString until; ///< For example "until 10:28"; empty if the end is unknown.
    QString now; ///< The title together with the end time or the overrun.
    QString next; ///< For example "Next: Break, 10:28"; empty if nothing more is planned.
    double elapsedFraction = 0; ///< Elapsed part of the current item's planned time, from 0 to 1.
    bool isLate = false; ///< The current item has overrun by a minute or more.
    bool isBreak = false, isBreakNext = false;
};

NowAndNext nowAndNext(const ClassHost& classHost, const QDateTime& now);

} // namespace halab::app
