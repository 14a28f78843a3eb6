#pragma once

// What there is to tell of a recorded run, for a report: step by step what was asked, done and seen, the points with
// their reasons, and the moments at which it was decided.

#include "exercise/snapshot.h"
#include "lab/recording/recording.h"

#include <cstddef>
#include <string>
#include <vector>

namespace halab::lab {

/// A sentence about a time.
struct ToldMoment {
    Time at = zeroTime;
    EventId event = 0;
    std::string text;
    bool isCommand = false; ///< somebody did it on purpose
};

struct StepAccount {
    StepView step; ///< as it was at the end
    Time from = zeroTime, to = zeroTime; ///< while it was the current one; zeroTime = it never was
    std::vector<ToldMoment> moments; ///< in order
    std::size_t omitted = 0; ///< further ones
    std::vector<ToldMoment> decisive; ///< of which a picture tells most
};

struct Account {
    RecordedLab lab;
    Duration length{};
    GuideView guide; ///< as it is judged now
    bool isSame = true; ///< the recording had come to the same points and verdict
    std::vector<StepAccount> steps; ///< of a cluster to play with: one without a title
};

/// Judges the recording anew for it.
Result<Account> accountOf(const Recording& recording);

/// The picture at a moment: nodes and links. The guide stays empty.
Snapshot pictureAt(const Recording& recording, Time moment);
/// The events that were told to the student, up to a moment.
std::vector<Event> eventsUntil(const Recording& recording, Time moment);

} // namespace halab::lab
