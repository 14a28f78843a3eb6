#pragma once

// What each receiver was told, for any moment of a run. A heartbeat is missing when none came for twice the usual time.

#include "explain/notification_judge.h"
#include "gui/views/topology/picture_state.h"

#include <deque>
#include <map>
#include <string>

namespace halab::app {

class PhoneHistory {
public:
    static constexpr std::size_t callsMax = 2000; ///< of a receiver; the oldest go, and the count stays right
    static constexpr std::size_t callsShown = 5;

    void add(const Event& event);

    Phone at(const std::string& receiver, Time moment, bool expectsHeartbeat) const;

private:
    struct Entry {
        PhoneCall call;
        int received = 0; ///< until then
    };
    using Entries = std::deque<Entry>;

    static Time silentSince(const Entries& entries, const Entries::const_iterator& end, Time moment);

    std::map<std::string, Entries> m_entries; ///< by receiver
    explain::NotificationJudge m_judge;
};

} // namespace halab::app
