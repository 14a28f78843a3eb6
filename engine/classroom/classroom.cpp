#include "classroom/classroom.h"

#include "base/hash.h"
#include "base/html.h"
#include "classroom/own_page.h"
#include "classroom/plain_page.h"

namespace halab::classroom {

namespace classroom_detail {

http::Response jsonAnswer(std::string body)
{
    return {.headers = {{"Content-Type", "application/json"}}, .body = std::move(body)};
}

/// Builds a plain-text error response. The student sees `message`.
http::Response refusal(int status, const std::string& sentence)
{
    return {.status = status, .headers = {{"Content-Type", "text/plain; charset=utf-8"}}, .body = sentence + "\n"};
}

int statusOf(ErrorKind kind)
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

/// Hashes the random bytes, so that the next ticket cannot be predicted from earlier ones of the same generator.
std::string makeTicket(Random& random)
{
    const auto bytes = random.bytes<32>();
    return sha256Hex(std::string(bytes.begin(), bytes.end())).substr(0, 32);
}

} // namespace classroom_detail

bool Classroom::Rate::takes(Duration now, std::size_t most)
{
    while (!m_asked.empty() && now - m_asked.front() >= std::chrono::seconds{1})
        m_asked.pop_front();
    if (m_asked.size() >= most)
        return false;
    m_asked.push_back(now);
    return true;
}

Classroom::Classroom(Host& host, const Task& task, const std::string& page)
    : m_host(host)
    , m_roster(task, [&host] { return classroom_detail::makeTicket(host.random()); })
{
    setPage(page);
}

void Classroom::setPage(const std::string& folder)
{
    m_page.reset();
    if (!folder.empty())
        m_page.emplace(m_host.disk(), folder);
}

Task Classroom::withLab(Task task, std::string bytes)
{
    m_lab = bytes.size() <= labBytesMax ? std::move(bytes) : std::string();
    task.digest = m_digest = m_lab.empty() ? std::string() : sha256Hex(m_lab);
    task.bytes = m_lab.size();
    m_pieces.clear();
    return task;
}

Result<std::unique_ptr<Classroom>> Classroom::open(
    Host& host, SocketAddress address, const Task& task, const std::string& page)
{
    constexpr std::size_t connectionsOfBrowser = 6;
    std::unique_ptr<Classroom> room(new Classroom(host, task, page));
    const http::Limits limits{.headerBytesMax = 16 * 1024,
        .bodyBytesMax = bodyBytesMax,
        .connectionsMax = connectionsOfBrowser * Roster::seatsMax,
        .pipelineMax = 4,
        .requestTimeout = std::chrono::seconds{10},
        .idleTimeout = std::chrono::seconds{30}};
    auto server = http::Server::listen(
        host, address,
        [raw = room.get()](
            const http::Request& request, const http::Responder& responder) { raw->answer(request, responder); },
        limits);
    HALAB_TRY(server);
    room->m_server = std::move(*server);
    room->look();
    return room;
}

void Classroom::look()
{
    m_roster.look(now());
    m_look = m_host.clock().after(std::chrono::seconds{1}, [this] { look(); });
}

void Classroom::answer(const http::Request& request, const http::Responder& responder)
{
    if (request.path.starts_with("/class/"))
        return responder.send(answerStudent(request));
    if (m_page)
        return m_page->answer(request, responder);
    const bool isFront = request.path == "/" && (request.method == "GET" || request.method == "HEAD");
    responder.send(isFront ? howToJoin(request)
                           : classroom_detail::refusal(404, "This is a class of HA Lab; there is nothing here."));
}

http::Response Classroom::answerStudent(const http::Request& request)
{
    using namespace classroom_detail;
    if (request.path == classPath && request.method == "GET")
        return jsonAnswer("{\"class\":1}");
    if (request.path != joinPath && request.path != reportPath && request.path != leavePath && request.path != labPath)
        return refusal(404, "This class does not know this request. Perhaps your HA Lab is newer than your teacher's.");
    if (request.method != "POST")
        return refusal(405, "Only students' windows come here.");
    if (!isFromStudent(request, m_host.name()))
        return refusal(403,
            "Only the page at http://" + address().toString() + " can take part in this class. Open this address.");
    if (request.path == labPath)
        return piece(request);
    return request.path == joinPath ? join(request) : report(request);
}

http::Response Classroom::join(const http::Request& request)
{
    using namespace classroom_detail;
    if (!m_joins.takes(m_host.clock().elapsed(), joinsMax))
        return refusal(429, "Too many join at once: please try again.");
    const auto joining = joiningFrom(request.body);
    if (!joining)
        return refusal(400, joining.error().message);
    const auto welcome = m_roster.join(*joining, now());
    if (!welcome)
        return refusal(statusOf(welcome.error().kind), welcome.error().message);
    return jsonAnswer(toJson(*welcome));
}

http::Response Classroom::report(const http::Request& request)
{
    using namespace classroom_detail;
    const auto report = reportFrom(request.body);
    if (!report)
        return refusal(400, report.error().message);
    if (request.path == leavePath) {
        m_roster.leave(report->ticket, now(), report->attempt);
        return jsonAnswer("{}");
    }
    if (const auto rate = m_rates.find(report->ticket);
        rate != m_rates.end() && !rate->second.takes(m_host.clock().elapsed(), reportsOfSeatMax))
        return refusal(429, "Too many reports.");
    const auto reply = m_roster.report(*report, now());
    if (!reply) {
        m_rates.erase(report->ticket);
        return refusal(statusOf(reply.error().kind), reply.error().message);
    }
    m_rates.try_emplace(report->ticket);
    return jsonAnswer(toJson(*reply));
}

http::Response Classroom::piece(const http::Request& request)
{
    using namespace classroom_detail;
    const auto wanted = pieceWantedFrom(request.body);
    if (!wanted)
        return refusal(400, wanted.error().message);
    if (!m_roster.isSeated(wanted->ticket))
        return refusal(403, "Only students with a seat get the exercise.");
    if (wanted->digest != m_digest || wanted->from >= m_lab.size())
        return refusal(404, "The class does not work on this exercise.");
    if (!m_pieces[wanted->ticket].takes(m_host.clock().elapsed(), piecesOfSeatMax))
        return refusal(429, "Too many requests.");
    return {
        .headers = {{"Content-Type", "application/octet-stream"}}, .body = m_lab.substr(wanted->from, bodyBytesMax)};
}

/// Served to browsers if the web app is not available.
http::Response Classroom::howToJoin(const http::Request& request) const
{
    const auto* named = request.headers.find("Host");
    const auto place = escapeHtml(named ? bounded(*named, idBytesMax) : address().toString());
    return plainPage("This is a class of HA Lab", "To join it, start HA Lab on your machine with",
        "<pre style=\"font-size:1.2em\">halab --class " + place +
            "</pre><p>or choose <b>Class, Join a class…</b> in its window and type this address, or the code on the "
            "wall.</p>");
}

} // namespace halab::classroom
