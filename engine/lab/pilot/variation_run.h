#pragma once

// Plays a “What if”, or one value of a slider, in a simulated lab of its own. It knows nothing of the student's run, so
// it cannot change it. The steps before its own are done by the lab's solutions.

#include "exercise/snapshot.h"
#include "lab/loading/variation.h"
#include "lab/session.h"

#include <memory>

namespace halab::lab {

struct PlayedVariation {
    std::vector<Event> events; ///< of the whole run
    std::vector<SnapshotPtr> frames; ///< from the first action to the end
    PictureParts picture;
    std::string summary; ///< "2 notifications in 20.0 s"
    std::string details; ///< when each of them arrived; empty where none did
};

class VariationRun {
public:
    static constexpr std::size_t eventsMax = 100'000, framesMax = 200;

    static Result<std::unique_ptr<VariationRun>> open(const Variation& variation);

    /// Lets a little of the lab's time pass, so that the caller can do other things in between. True at the end.
    Result<bool> advance();
    /// Once, at the end.
    PlayedVariation take();

private:
    VariationRun() = default;

    Status approach();
    void takeFrame() { m_played.frames.push_back(std::make_shared<const Snapshot>(m_session->snapshot())); }

    PlayedVariation m_played;
    std::unique_ptr<Session> m_session; ///< writes into m_played
    Duration m_effects{}; ///< how long the effects of an action may take
    Time m_end = zeroTime; ///< zeroTime until the fork begins
    int m_solved = -1; ///< the step that was begun last
};

} // namespace halab::lab
