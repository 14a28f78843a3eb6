#pragma once

// What each receiver was told, for any moment of a run. A notification is marked only where the trace shows it:
//
// - a duplicate says the same as the one before it, and its sender did not send it as a reminder;
// - a false “resolved” is about an alert that no Prometheus has resolved, and that one still has pending or firing;
// - a heartbeat is missing when none came for twice the usual time.

#include "topology/picture_state.h"

#include <deque>
#include <map>
#include <set>
#include <string>

namespace halab::app {

class PhoneHistory {
public:
    static constexpr std::size_t callsMax = 2000; ///< of a receiver; the oldest go, and the count stays right
    static constexpr std::size_t callsShown = 5;
    static constexpr std::size_t alertsMax = 500, receiversMax = 64;

    void add(const Event& event);

    Phone at(const std::string& receiver, Time moment, bool expectsHeartbeat) const;

private:
    struct Entry {
        PhoneCall call;
        int received = 0; ///< until then
        std::size_t group = 0, alerts = 0, content = 0; ///< hashes, to compare it with others
        bool repeats = false; ///< it says the same as the one before it
        bool hasReason = false; ///< its sender has said why
        bool hasEnded = false; ///< its alerts were logged as resolved, perhaps without a notification
    };
    using Entries = std::deque<Entry>;
    /// As the Prometheus servers see it.
    struct Alert {
        std::string name, instance;
        bool isUnresolved = false; ///< it has fired, and no server has resolved it since
        std::set<std::string> activeOn = {};
    };

    void addArrival(const Event& event);
    void addFailure(const Event& event);
    void addReason(const Event& event);
    void addEnd(const Event& event);
    void addAlert(const Event& event);
    void keep(const std::string& receiver, Entry entry);
    bool isStillActive(const Event& notification) const;
    static void judge(Entry& entry, bool isReminder);
    static Time silentSince(const Entries& entries, const Entries::const_iterator& end, Time moment);

    std::map<std::string, Entries> m_entries; ///< by receiver
    std::map<std::string, Alert> m_alerts; ///< by fingerprint
};

} // namespace halab::app
