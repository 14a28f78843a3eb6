#pragma once

// Alerts that the lab posts itself: once, or again and again as a Prometheus does, which repeats what fires and says at
// last when it ended.

#include "exercise/cluster_view.h"
#include "host/clock.h"
#include "lab/session.h"

#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <string>
#include <vector>

namespace halab::lab {

struct PostedAlert {
    std::vector<std::string> nodes; ///< Alertmanagers
    std::map<std::string, std::string> labels;
    Duration since{}; ///< it has been firing for so long already
    Duration lasts{}; ///< from now on; 0 = no end
    Duration every{}; ///< repeated; 0 = posted once
};

class PostedAlerts {
public:
    PostedAlerts(Session& session, Clock& clock)
        : m_session(session)
        , m_clock(clock)
    {
    }

    /// `done` hears when each node has taken it, or what the first one said that did not. Later rounds are nobody's
    /// errors: the next one may arrive. Returns the number of one that is repeated, for end().
    std::uint64_t post(PostedAlert alert, std::function<void(Status)> done);
    /// Tells everybody who was told of it that it is over. NotFound if it is so already.
    Status end(std::uint64_t id);

    struct Running {
        std::uint64_t id = 0;
        PostedAlert alert;
        Time begin = zeroTime;
        Timer next;
    };
    const std::list<Running>& running() const { return m_running; }
    std::vector<FiredAlert> view() const;

private:
    void round(Running& running, std::function<void(Status)> done);
    void send(const PostedAlert& alert, const std::string& body, std::function<void(Status)> done);

    Session& m_session;
    Clock& m_clock;
    std::list<Running> m_running; ///< those that are repeated
    std::uint64_t m_lastId = 0;
};

} // namespace halab::lab
