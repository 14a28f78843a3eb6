#include "classroom/classroom.h"

#include "base/hash.h"
#include "base/json.h"
#include "classroom/origin_check.h"
#include "classroom/vote_page.h"

namespace halab::classroom {

namespace {

http::Response jsonResponse(std::string body)
{
    return {.headers = {{"Content-Type", "application/json"}}, .body = std::move(body)};
}

/// Builds a plain-text error response. The student sees `message`.
http::Response errorResponse(int status, const std::string& message)
{
    return {.status = status, .headers = {{"Content-Type", "text/plain; charset=utf-8"}}, .body = message + "\n"};
}

int httpStatusOf(ErrorKind kind)
{
    switch (kind) {
    case ErrorKind::NotFound:
        return 404;
    case ErrorKind::Canceled:
        return 410;
    case ErrorKind::Limit:
        return 503;
    case ErrorKind::Unsupported:
        return 409;
    case ErrorKind::Timeout:
        return 429;
    default:
        return 400;
    }
}

/// Generates the secret token that authenticates a student. The random bytes are hashed, so that the next token cannot
/// be predicted from earlier ones.
std::string makeTicket(Random& random)
{
    const auto bytes = random.bytes<32>();
    return sha256Hex(std::string(bytes.begin(), bytes.end())).substr(0, 32);
}

} // namespace

bool Classroom::RateLimiter::tryAcquire(Duration now, std::size_t perSecondMax)
{
    while (!m_requestTimes.empty() && now - m_requestTimes.front() >= std::chrono::seconds{1})
        m_requestTimes.pop_front();
    if (m_requestTimes.size() >= perSecondMax)
        return false;
    m_requestTimes.push_back(now);
    return true;
}

Classroom::Classroom(Host& host, const ClassTask& task, const std::string& webAppFolder)
    : m_host(host)
    , m_roster(task, [&host] { return makeTicket(host.random()); })
{
    setWebAppFolder(webAppFolder);
}

void Classroom::setWebAppFolder(const std::string& folder)
{
    m_webApp.reset();
    if (!folder.empty())
        m_webApp.emplace(m_host.disk(), folder);
}

ClassTask Classroom::offerLab(ClassTask task, std::string bytes)
{
    m_labBytes = bytes.size() <= labBytesMax ? std::move(bytes) : std::string();
    task.labDigest = m_labDigest = m_labBytes.empty() ? std::string() : sha256Hex(m_labBytes);
    task.labSizeBytes = m_labBytes.size();
    m_chunkLimiters.clear();
    return task;
}

Result<std::unique_ptr<Classroom>> Classroom::open(
    Host& host, SocketAddress address, const ClassTask& task, const std::string& webAppFolder)
{
    constexpr std::size_t connectionsPerBrowser = 6;
    std::unique_ptr<Classroom> instance(new Classroom(host, task, webAppFolder));
    const http::Limits limits{.headerBytesMax = 16 * 1024,
        .bodyBytesMax = bodyBytesMax,
        .connectionsMax = connectionsPerBrowser * Roster::seatsMax + 2 * Audience::phonesMax,
        .pipelineMax = 4,
        .requestTimeout = std::chrono::seconds{10},
        .idleTimeout = std::chrono::seconds{30}};
    auto server = http::Server::listen(
        host, address,
        [raw = instance.get()](
            const http::Request& request, const http::Responder& responder) { raw->handleRequest(request, responder); },
        limits);
    HALAB_TRY(server);
    instance->m_server = std::move(*server);
    instance->pollAbsentSeats();
    return instance;
}

void Classroom::pollAbsentSeats()
{
    m_roster.markAbsentSeats(now());
    std::erase_if(m_phoneLimiters, [this](const auto& entry) { return !m_roster.audience().hasPhone(entry.first); });
    m_pollTimer = m_host.clock().after(std::chrono::seconds{1}, [this] { pollAbsentSeats(); });
}

void Classroom::handleRequest(const http::Request& request, const http::Responder& responder)
{
    if (request.path.starts_with("/class/"))
        return sendOnceStored(responder, handleApiRequest(request));
    if (request.method == "GET" || request.method == "HEAD")
        if (auto file = findVotePageFile(request.path == "/" && !m_webApp ? votePagePath : request.path))
            return responder.send(std::move(*file));
    if (m_webApp)
        return m_webApp->serve(request, responder);
    responder.send(errorResponse(404, "This is a class of HA Lab; there is nothing here."));
}

void Classroom::sendOnceStored(const http::Responder& responder, http::Response response)
{
    constexpr std::chrono::milliseconds storeDelay{50}; // a room full of votes then needs few writes
    if (!m_store || m_roster.revision() == m_storedRevision)
        return responder.send(std::move(response));
    m_heldResponses.emplace_back(responder, std::move(response));
    if (m_storeTimer.isRunning())
        return;
    m_storeTimer = m_host.clock().after(storeDelay, [this] {
        m_storedRevision = m_roster.revision();
        m_store();
        for (auto& [waiting, held] : std::exchange(m_heldResponses, {}))
            waiting.send(std::move(held));
    });
}

http::Response Classroom::handleApiRequest(const http::Request& request)
{
    if (request.path == classPath && request.method == "GET")
        return jsonResponse("{\"class\":1}");
    if (request.path != joinPath && request.path != reportPath && request.path != leavePath &&
        request.path != labPath && request.path != votePath)
        return errorResponse(
            404, "This class does not know this request. Perhaps your HA Lab is newer than your teacher's.");
    if (request.method != "POST")
        return errorResponse(405, "Only students' windows come here.");
    if (!hasTrustedOrigin(request, m_host.name()))
        return errorResponse(403,
            "Only the web app at http://" + address().toString() + " can take part in this class. Open this address.");
    if (request.path == labPath)
        return handleLabChunk(request);
    if (request.path == votePath)
        return handleVote(request);
    return request.path == joinPath ? handleJoin(request) : handleReportOrLeave(request);
}

http::Response Classroom::handleJoin(const http::Request& request)
{
    if (!m_joinLimiter.tryAcquire(m_host.clock().elapsed(), joinsMax))
        return errorResponse(429, "Too many join at once: please try again.");
    const auto joinRequest = parseJoinRequest(request.body);
    if (!joinRequest)
        return errorResponse(400, joinRequest.error().message);
    const auto welcome = m_roster.join(*joinRequest, now());
    if (!welcome)
        return errorResponse(httpStatusOf(welcome.error().kind), welcome.error().message);
    return jsonResponse(toJson(*welcome));
}

http::Response Classroom::handleReportOrLeave(const http::Request& request)
{
    const auto report = parseStudentReport(request.body);
    if (!report)
        return errorResponse(400, report.error().message);
    if (request.path == leavePath) {
        m_roster.leave(report->ticket, now(), report->clientId);
        return jsonResponse("{}");
    }
    if (const auto rate = m_reportLimiters.find(report->ticket);
        rate != m_reportLimiters.end() && !rate->second.tryAcquire(m_host.clock().elapsed(), reportsPerSeatMax))
        return errorResponse(429, "Too many reports.");
    const auto reply = m_roster.report(*report, now());
    if (!reply) {
        m_reportLimiters.erase(report->ticket);
        return errorResponse(httpStatusOf(reply.error().kind), reply.error().message);
    }
    m_reportLimiters.try_emplace(report->ticket);
    return jsonResponse(toJson(*reply));
}

http::Response Classroom::handleLabChunk(const http::Request& request)
{
    const auto chunkRequest = parseLabChunkRequest(request.body);
    if (!chunkRequest)
        return errorResponse(400, chunkRequest.error().message);
    if (!m_roster.isSeated(chunkRequest->ticket))
        return errorResponse(403, "Only students with a seat get the exercise.");
    if (chunkRequest->labDigest != m_labDigest || chunkRequest->offset >= m_labBytes.size())
        return errorResponse(404, "The class does not work on this exercise.");
    if (!m_chunkLimiters[chunkRequest->ticket].tryAcquire(m_host.clock().elapsed(), chunksPerSeatMax))
        return errorResponse(429, "Too many requests.");
    return {.headers = {{"Content-Type", "application/octet-stream"}},
        .body = m_labBytes.substr(chunkRequest->offset, bodyBytesMax)};
}

/// Counts a phone's vote, if the request has one, and responds with its ballot.
http::Response Classroom::handleVote(const http::Request& request)
{
    if (request.body.size() > voteBytesMax)
        return errorResponse(413, "The vote is too long (limit: " + std::to_string(voteBytesMax) + " bytes).");
    const auto message = json::parse(request.body);
    if (!message)
        return errorResponse(400, message.error().message);
    auto& audience = m_roster.audience();
    const auto voter = (*message)["voter"].text();
    if (const auto admitted = audience.admitPhone(voter, now()); !admitted)
        return errorResponse(httpStatusOf(admitted.error().kind), admitted.error().message);
    if (!m_phoneLimiters[voter].tryAcquire(m_host.clock().elapsed(), requestsPerPhoneMax))
        return errorResponse(429, "Too many requests.");
    audience.cast(voter, parseVote(*message));
    json::Writer out;
    writeJson(out, audience.ballotFor(voter));
    return jsonResponse(out.take());
}

} // namespace halab::classroom
