#pragma once

#include "base/time.h"
#include "gui/session/run_mark.h"
#include "host/trace.h"

#include <QString>

#include <string>

namespace halab::app {

/// One thing in the lanes: a message between two nodes, a wait, a decision …
struct SequenceItem {
    enum class Kind {
        Absence, ///< of a node that is stopped, killed or paused
        Cut, ///< of the link between two nodes
        Wait,
        Decision,
        Message,
        Point, ///< anything else, at its moment
    };

    Kind kind = Kind::Point;
    EventId event = 0; ///< with which it begins
    EventId last = 0; ///< with which it ends; 0: not yet, or it has no end
    Time from = zeroTime, to = zeroTime; ///< `to` is zeroTime while it goes on
    std::string node, peer; ///< whose lane it is in; where a message or a link goes
    RunMark::Picture picture;
    QString meaning; ///< the name of its colour
    QString text; ///< may be empty
    QString brief; ///< of a wait: the same in one word
    bool isLost = false; ///< a message that never arrived, or was refused
    bool isStrong = false; ///< the wait for a position, a decision to send
    bool isConcluded = false; ///< nobody saw it: of a running cluster that is watched
    bool isShown = true; ///< by the filter
    std::string topic; ///< of a notification: its group and status
    Time previous = zeroTime; ///< when the last one of the same topic came to the same receiver
    std::int64_t bytes = 0; ///< of a message; 0: unknown
};

} // namespace halab::app
