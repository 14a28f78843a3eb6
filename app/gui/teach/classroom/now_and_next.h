#pragma once

#include <QDateTime>
#include <QString>

namespace halab::app {

class ClassDesk;

/// The day in two lines, for the teacher's page and for the wall.
struct NowAndNext {
    QString title; ///< "Lose one Prometheus", or "Break"
    QString until; ///< "until 10:28"; empty where nobody knows
    QString now; ///< both
    QString next; ///< "Next: Break, 10:28"; empty: nothing is planned
    double share = 0; ///< of the time that is over, 0 to 1
    bool isLate = false; ///< by a minute or more
    bool isBreak = false, isBreakNext = false;
};

NowAndNext nowAndNext(const ClassDesk& desk, const QDateTime& now);

} // namespace halab::app
