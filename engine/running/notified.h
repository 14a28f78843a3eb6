#pragma once

// Who was notified, as far as the Alertmanagers' counters tell: that a webhook accepted two notifications, and not what
// they were about. Where only one group has news for it, that group is concluded, and so is why its peers send nothing.
// A log tells it exactly (log_book.h).

#include "host/trace.h"
#include "running/changes.h"

#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace halab::running {

/// Of an event that stands for so many more of its kind.
inline constexpr char othersField[] = "others";

class Notified {
public:
    /// What the Alertmanagers sent between two looks. Those whose logs tell of it are passed over.
    std::vector<Event> take(
        const Look& before, const Look& now, const std::function<bool(const std::string& server)>& isLogged);

private:
    using Group = std::pair<std::string, std::string>; ///< labels and receiver
    using Alerts = std::set<std::string>; ///< fingerprints
    struct Member {
        std::map<Group, Alerts> held, told; ///< now, and when somebody was notified of it last
        std::map<Group, Time> turns; ///< a peer has notified: by then this one would have, too
    };

    void hold(Member& member, const WatchedAlertmanager& now);
    static std::vector<Group> candidates(
        const Member& member, const WatchedAlertmanager& now, const std::string& integration, int sent);
    void addSent(const std::string& name, const WatchedServer& before, const WatchedServer& now);
    void addAttempt(const std::string& name, const std::string& integration, const Group* group);
    void addFailure(const std::string& name, const std::string& integration);
    void addRest(std::string_view kind, int count);
    void expectPeers(const std::string& sender, const Group& group, const Look& now);
    void addKeptSilent(const std::string& name);
    void add(const std::string& name, std::string_view kind, Fields fields);

    std::map<std::string, Member> m_members; ///< by server
    std::vector<Event> m_events;
    Time m_now = zeroTime;
};

} // namespace halab::running
