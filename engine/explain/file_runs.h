#pragma once

// Cuts the lines of one file into runs. Loki and Grafana save the newest line first; `kubectl logs -l` and `cat` put
// one log behind the other.

#include "explain/routine.h"
#include "explain/runs.h"
#include "explain/saved_lines.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace halab::explain {

class FileRuns {
public:
    /// `common`: what all runs of the file have in common.
    explicit FileRuns(Run common)
        : m_common(std::move(common))
    {
    }

    /// `fact`: what the line says about notifications, if anything. `dropsRoutine`: earlier facts that only repeat
    /// others go (routine.h).
    void add(const SavedLine& saved, std::optional<Fact> fact, bool dropsRoutine);
    /// How many it holds.
    std::size_t facts() const { return m_facts.size() - m_free.size(); }
    /// Adds the runs.
    void finish(std::vector<Run>& runs);

private:
    struct Row {
        Time at = zeroTime;
        std::uint32_t origin = 0;
        bool isDebug = false, isAlertmanagers = false, isOfPrometheus = false;
        std::optional<std::uint32_t> fact;
    };
    struct Held {
        PackedFact fact;
        std::uint64_t line = 0; ///< its hash
    };

    bool isNewestFirst() const;
    void add(const Row& row, Run& run);

    Run m_common;
    std::map<Origin, std::uint32_t> m_origins;
    std::map<std::uint32_t, Routine> m_routines; ///< by origin
    std::deque<Row> m_rows;
    std::deque<Held> m_facts;
    std::vector<std::uint32_t> m_free; ///< places in m_facts
};

} // namespace halab::explain
