#pragma once

// Sends alerts from the lab, directly to Alertmanagers or through Prometheus servers: either once, or repeatedly with a
// final resolution, as a rule does.

#include "exercise/cluster_view.h"
#include "host/clock.h"
#include "lab/session.h"

#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

class Fleet;

struct PostedAlert {
    std::vector<std::string> nodes; ///< The Alertmanagers to post to, or the Prometheus servers that send the alert.
    std::map<std::string, std::string> labels;
    Duration age{}; ///< How long the alert has been firing when it is first posted.
    /// How long the alert fires after it is first posted. 0 means that it never resolves by itself.
    Duration duration{};
    Duration resendInterval{}; ///< How often the alert is posted again. 0 posts it only once.
};

class PostedAlerts {
public:
    /// `fleet` is needed only to send alerts through Prometheus servers.
    PostedAlerts(Session& session, Clock& clock, const Fleet* fleet = nullptr)
        : m_session(session)
        , m_clock(clock)
        , m_fleet(fleet)
    {
    }

    /// Posts `alert` to the nodes in `alert.nodes`. Calls `done` once all of them have accepted it, or with the first
    /// error. A failed resend is ignored, because the next resend may succeed. Returns an ID for resolve(), or 0 if the
    /// alert has no resend interval.
    std::uint64_t post(PostedAlert alert, std::function<void(Status)> done);
    /// Resolves a repeating alert on all its nodes. Returns NotFound if it is already resolved.
    Status resolve(std::uint64_t id);

    struct RepeatingAlert {
        std::uint64_t id = 0;
        PostedAlert alert;
        Time firstPostedAt = zeroTime;
        Timer resendTimer;
        std::set<std::string> sendingServers; ///< The Prometheus servers that have sent the alert since `roundStart`.
        Time roundStart = zeroTime;
    };
    const std::list<RepeatingAlert>& repeating() const { return m_repeating; }
    std::vector<FiredAlert> view() const;

private:
    void sendAndReschedule(RepeatingAlert& repeating, std::function<void(Status)> done);
    void sendThroughPrometheus(RepeatingAlert& repeating) const;
    void send(const PostedAlert& alert, const std::string& body, std::function<void(Status)> done);

    Session& m_session;
    Clock& m_clock;
    const Fleet* m_fleet;
    std::list<RepeatingAlert> m_repeating;
    std::uint64_t m_lastId = 0;
};

} // namespace halab::lab
