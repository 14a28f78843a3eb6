#pragma once

// The teacher's end: a small HTTP server that students' windows report to. It lives on the thread of its host.
//
// It also gives the program as a web page to whoever comes with a browser. That page takes part like an installed
// program; pages of other servers are refused. Opened for others only where somebody has chosen such an address.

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
    /// Of what is accepted from the network in one second, beside the sizes of messages.h.
    static constexpr std::size_t reportsOfSeatMax = 10, piecesOfSeatMax = 20, joinsMax = 60;

    /// Port 0: any that is free. `page` is the folder of the program as a web page; without it, a browser is told how
    /// to join with an installed one. Error: in the system's words, e.g. that the port is taken.
    static Result<std::unique_ptr<Classroom>> open(
        Host& host, SocketAddress address, const Task& task, const std::string& page = {});

    Classroom(const Classroom&) = delete;
    Classroom& operator=(const Classroom&) = delete;

    Roster& roster() { return m_roster; }
    const Roster& roster() const { return m_roster; }
    Time now() const { return m_host.clock().now(); }
    SocketAddress address() const { return m_server->address(); }
    bool hasPage() const { return m_page.has_value(); }
    void setPage(const std::string& folder); ///< empty: none

    /// The one lab that students with a seat can fetch, instead of that of before. Gives the task what they ask by.
    /// Empty bytes, or more than labBytesMax: none.
    Task withLab(Task task, std::string bytes);

private:
    /// How often somebody has asked within the last second.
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
    std::map<std::string, Rate> m_rates, m_pieces; ///< by ticket, of those that are known
    Rate m_joins;
    Timer m_look;
};

} // namespace halab::classroom
