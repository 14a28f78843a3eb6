#pragma once

// Splits the lines of one file into chronological segments, each from one process. Loki and Grafana save the newest
// line first, while `kubectl logs -l` and `cat` concatenate several logs.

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
    /// `prototype` holds the fields that all segments of the file share.
    explicit FileRuns(Run common)
        : m_common(std::move(common))
    {
    }

    /// Adds a line and the event parsed from it, if any. If `dropsRepetitions`, discards earlier events that
    /// RepetitionFilter finds redundant.
    void add(const SavedLine& saved, std::optional<Fact> fact, bool dropsRoutine);
    std::size_t facts() const { return m_facts.size() - m_free.size(); }
    /// Appends the file's segments to `segments`. Call once, after the last line.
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
        std::uint64_t line = 0;
    };

    bool isNewestFirst() const;
    void add(const Row& row, Run& run);

    Run m_common;
    std::map<Origin, std::uint32_t> m_origins;
    std::map<std::uint32_t, Routine> m_routines; ///< By origin id.
    std::deque<Row> m_rows;
    std::deque<Held> m_facts;
    std::vector<std::uint32_t> m_free; ///< Reusable indexes in m_events.
};

} // namespace halab::explain
