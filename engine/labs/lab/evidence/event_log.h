#pragma once

// The events of a lab by kind, for checks to look back into. Bounded: of the kinds that come
// all the time the newest 2,000 are kept, of others the newest 20,000; and where all together take
// more than `bytesMax`, the kind that takes most gives its oldest.

#include "host/trace.h"

#include <deque>
#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace halab::lab {

class EventLog {
public:
    static constexpr std::size_t bytesMax = 32 * 1024 * 1024;

    void add(const Event& event);

    /// In order of time; empty for a kind that never came.
    const std::deque<Event>& of(std::string_view kind) const;
    std::uint64_t dropped() const { return m_dropped; }
    std::size_t bytes() const { return m_bytes; }

    /// The first event of a kind from `since` (inclusive) on that `matches`, or nullptr.
    const Event* first(std::string_view kind, EventId since, const std::function<bool(const Event&)>& matches) const;
    const Event* last(std::string_view kind, const std::function<bool(const Event&)>& matches) const;

private:
    struct Kind {
        std::deque<Event> events;
        std::size_t bytes = 0;
    };

    void dropOldest(Kind& kind);

    std::map<std::string, Kind, std::less<>> m_byKind;
    std::size_t m_bytes = 0;
    std::uint64_t m_dropped = 0;
};

} // namespace halab::lab
