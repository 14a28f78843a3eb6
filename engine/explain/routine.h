#pragma once

// Most lines of a long log repeat themselves: Prometheus sends a firing alert again every minute, and a group is
// flushed with the same alerts at every group_interval. Of a row of such rounds, the first and the last one say all,
// unless something else happened to the alert or the group meanwhile.

#include "explain/record.h"

#include <cstddef>
#include <cstdint>
#include <unordered_map>
#include <vector>

namespace halab::explain {

/// Of the lines of one origin in one file. They may come oldest first or newest first.
class Routine {
public:
    /// Takes the next fact, which the caller knows by `number`. Gives the numbers of earlier ones that say nothing new.
    std::vector<std::size_t> take(const Fact& fact, std::size_t number);

private:
    /// Lines about one alert or group that say the same at nearly one moment, as from two servers.
    struct Round {
        std::vector<std::size_t> numbers;
        Time at = zeroTime;
        std::uint64_t content = 0, era = 0;
        bool isForward = true; ///< later than the one before
        bool repeats = false; ///< the one before
        bool isTouched = false; ///< something has happened to its alert or group since
    };

    std::vector<std::size_t> repeat(
        std::uint64_t key, std::uint64_t content, std::uint64_t era, const Fact& fact, std::size_t number);
    void touch(std::uint64_t key);

    std::unordered_map<std::uint64_t, Round> m_rounds; ///< the last one of each alert and group
    std::uint64_t m_lives = 0; ///< starts, stops and reloads so far
    std::uint64_t m_unnamed = 0; ///< outcomes that may be about any group
};

} // namespace halab::explain
