#pragma once

// The action `drill`: a brief drill of a copy of the lab's nodes, with their files and flags as they are now. It
// computes in short steps, so that the lab and its window go on meanwhile, and writes what it finds into the trace.

#include "drill/drill.h"
#include "exercise/exercise.h"
#include "host/host.h"

#include <functional>

namespace halab::lab {

class DrillPlay {
public:
    /// `host` lends its clock and its trace.
    DrillPlay(const Exercise& exercise, const DrillWish& wish, Host& host, std::function<void()> done);

private:
    void advanceSoon();
    void advance();

    drill::Drill m_drill;
    Host& m_host;
    std::function<void()> m_done;
    std::size_t m_told = 0; ///< runs
    Timer m_timer;
};

} // namespace halab::lab
