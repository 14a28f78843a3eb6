#pragma once

// The teacher's side of a class: a small HTTP server that the students' windows report to. It runs on the thread of its
// host.
//
// It also serves the browser build of HA Lab, which takes part like the installed program. Requests from pages of other
// origins are rejected. Other machines can reach it only if the user has chosen such an address.

#include "classroom/roster.h"
#include "host/host.h"
#include "host/http/server.h"
#include "host/web/static_files.h"

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace halab::classroom {

class Classroom {
public:
    /// Rate limits, in requests per second. The size limits are in messages.h.
    static constexpr std::size_t reportsOfSeatMax = 10, piecesOfSeatMax = 20, joinsMax = 60;

    /// Starts the server. Port 0 selects a free port. `webAppFolder` contains the browser build; without it, browsers
    /// get instructions for joining with the installed program. Returns the system's error, for example if the port is
    /// in use.
    static Result<std::unique_ptr<Classroom>> open(
        Host& host, SocketAddress address, const Task& task, const std::string& page = {});

    Classroom(const Classroom&) = delete;
    Classroom& operator=(const Classroom&) = delete;

    Roster& roster() { return m_roster; }
    const Roster& roster() const { return m_roster; }
    Time now() const { return m_host.clock().now(); }
    SocketAddress address() const { return m_server->address(); }
    bool hasPage() const { return m_page.has_value(); }
    void setPage(const std::string& folder); ///< an empty string disables the web app

    /// Offers a lab for seated students to download, replacing the previous one, and returns `task` with the lab's
    /// digest and size. Offers no lab if `bytes` is empty or larger than labBytesMax.
    Task withLab(Task task, std::string bytes);

private:
    /// Limits requests within a sliding window of one second.
    class Rate {
    public:
        bool takes(Duration now, std::size_t most);

    private:
        std::deque<Duration> m_asked;
    };

    Classroom(Host& host, const Task& task, const std::string& page);

    void answer(const http::Request& request, const http::Responder& responder);
    http::Response answerStudent(const http::Request& request);
    http::Response join(const http::Request& request);
    http::Response report(const http::Request& request);
    http::Response piece(const http::Request& request);
    http::Response howToJoin(const http::Request& request) const;
    void look();

    Host& m_host;
    Roster m_roster;
    std::optional<web::StaticFiles> m_page;
    std::unique_ptr<http::Server> m_server;
    std::string m_lab, m_digest;
    std::map<std::string, Rate> m_rates, m_pieces; ///< by ticket, for known tickets only
    Rate m_joins;
    Timer m_look;
};

} // namespace halab::classroom
