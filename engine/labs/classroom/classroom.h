#pragma once

// The teacher's side of a class: a small HTTP server that the students' windows report to. It runs on the thread of its
// host.
//
// It also serves the browser build of HA Lab, which takes part like the installed program, and the voting page.
// Requests from pages of other origins are rejected. Other machines can reach it only if the user has chosen such an
// address.

#include "classroom/roster.h"
#include "host/host.h"
#include "host/http/server.h"
#include "host/web/static_files.h"

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace halab::classroom {

class Classroom {
public:
    /// Rate limits, in requests per second: progress reports per student, downloads of lab chunks per student,
    /// requests to join the class, and requests per phone. The size limits are in messages.h.
    static constexpr std::size_t reportsPerSeatMax = 10, chunksPerSeatMax = 20, joinsMax = 60, requestsPerPhoneMax = 5;

    /// Starts the server. Port 0 selects a free port. `webAppFolder` contains the browser build; without it, browsers
    /// get the voting page instead. Returns the system's error, for example if the port is
    /// in use.
    static Result<std::unique_ptr<Classroom>> open(
        Host& host, SocketAddress address, const ClassTask& task, const std::string& webAppFolder = {});

    Classroom(const Classroom&) = delete;
    Classroom& operator=(const Classroom&) = delete;

    Roster& roster() { return m_roster; }
    const Roster& roster() const { return m_roster; }
    Time now() const { return m_host.clock().now(); }
    SocketAddress address() const { return m_server->address(); }
    bool servesWebApp() const { return m_webApp.has_value(); }
    /// Sets the folder from which the web app is served to students. An empty string disables the web app.
    void setWebAppFolder(const std::string& folder);

    /// Offers a lab for download to the students who have joined, replacing the previous lab. Returns `task` with the
    /// lab's digest and size. Offers no lab if `bytes` is empty or larger than labBytesMax.
    ClassTask offerLab(ClassTask task, std::string bytes);

    /// Sets the callback that stores the class. From then on, no student or phone gets a response before the callback
    /// has run for every change of the roster, so a confirmed vote survives the end of the process.
    void setStoreHandler(std::function<void()> store) { m_store = std::move(store); }

private:
    /// Limits requests within a sliding window of one second.
    class RateLimiter {
    public:
        bool tryAcquire(Duration now, std::size_t perSecondMax);

    private:
        std::deque<Duration> m_requestTimes;
    };

    Classroom(Host& host, const ClassTask& task, const std::string& webAppFolder);

    void handleRequest(const http::Request& request, const http::Responder& responder);
    http::Response handleApiRequest(const http::Request& request);
    http::Response handleJoin(const http::Request& request);
    http::Response handleReportOrLeave(const http::Request& request);
    http::Response handleLabChunk(const http::Request& request);
    http::Response handleVote(const http::Request& request);
    void sendOnceStored(const http::Responder& responder, http::Response response);
    void pollAbsentSeats();

    Host& m_host;
    Roster m_roster;
    std::optional<web::StaticFiles> m_webApp;
    std::unique_ptr<http::Server> m_server;
    std::string m_labBytes, m_labDigest;
    /// Per-student rate limiters for progress reports and for downloads of lab chunks. Keyed by session token (ticket);
    /// unknown tokens get no entry.
    std::map<std::string, RateLimiter> m_reportLimiters, m_chunkLimiters;
    std::unordered_map<std::string, RateLimiter> m_phoneLimiters; ///< By voter, for the phones that are present.
    RateLimiter m_joinLimiter;
    std::function<void()> m_store;
    std::uint64_t m_storedRevision = 0;
    std::vector<std::pair<http::Responder, http::Response>> m_heldResponses; ///< Until `m_storeTimer` fires.
    Timer m_pollTimer, m_storeTimer;
};

} // namespace halab::classroom
