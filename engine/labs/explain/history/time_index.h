#pragma once

// Matches items by time, such as a notification and the log entry written right after it.

#include "base/time.h"

#include <chrono>
#include <map>

namespace halab::explain {

/// Stores non-owning pointers by key and time, for nearest-time lookups.
template <class Key, class Value> class TimeIndex {
public:
    void add(const Key& key, Time at, const Value* value) { m_valuesByKey[key].emplace(at, value); }

    /// Returns the value under `key` that satisfies `matches` and is closest in time to `at`. Returns nullptr if there
    /// is none within a second.
    template <class Fits> const Value* nearest(const Key& key, Time at, Fits matches) const
    {
        /// Maximum time difference for a match. A notification log entry is written right after the receiver responds,
        /// but a busy machine can delay the write.
        static constexpr Duration tolerance = std::chrono::seconds{1};
        const auto row = m_valuesByKey.find(key);
        if (row == m_valuesByKey.end())
            return nullptr;
        const Value* out = nullptr;
        auto distance = tolerance;
        const auto end = row->second.upper_bound(at + tolerance);
        for (auto it = row->second.lower_bound(at - tolerance); it != end; ++it) {
            if (const auto gap = std::chrono::abs(it->first - at); gap < distance && matches(*it->second)) {
                out = it->second;
                distance = gap;
            }
        }
        return out;
    }

private:
    std::map<Key, std::multimap<Time, const Value*>> m_valuesByKey;
};

} // namespace halab::explain
