#include "host/http/server_connection.h"

#include "host/http/outside_requests.h"
#include "host/http/wire.h"
#include "host/stream_events.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace halab::http {

namespace {

/// Requests that came in but are not parsed yet, because too many wait for answers.
constexpr std::size_t pipelineBytesMax = 1024 * 1024;
/// Answers that the client has not taken; no further request is handled beyond that.
constexpr std::size_t unsentBytesMax = 8 * 1024 * 1024;
constexpr Duration unsentRetry = std::chrono::milliseconds{20};

} // namespace

Responder::State::~State()
{
    if (!answered)
        send(plainTextResponse(500, "Internal Server Error\n"));
    add({}, true);
}

void Responder::State::send(Response response, std::function<void()> taken)
{
    const auto open = connection.lock();
    if (!std::exchange(answered, true)) {
        if (change)
            change(response);
        if (open)
            return open->answer(number, std::move(response), std::move(taken));
    }
    if (taken)
        taken();
}

void Responder::State::begin(Response head)
{
    if (std::exchange(answered, true))
        return;
    if (change)
        change(head);
    goesOn = true;
    if (const auto open = connection.lock())
        open->begin(number, std::move(head));
}

void Responder::State::add(std::string piece, bool isLast)
{
    if (!goesOn)
        return;
    goesOn = !isLast;
    if (const auto open = connection.lock())
        open->add(number, piece, isLast);
}

void Responder::State::onLeft(std::function<void()> left)
{
    const auto open = connection.lock();
    if ((!answered || goesOn) && open)
        open->onLeft(number, std::move(left));
}

bool Responder::State::isOpen() const
{
    const auto open = connection.lock();
    return !answered && open && open->isOpen();
}

ServerConnection::ServerConnection(
    std::shared_ptr<ServerShared> shared, std::uint64_t id, std::unique_ptr<Stream> stream)
    : m_shared(std::move(shared)), m_id(id), m_stream(std::move(stream)), m_peer(m_stream->peer())
{
}

void ServerConnection::begin()
{
    m_stream->listen(eventsOf(weak_from_this(), &ServerConnection::received, &ServerConnection::ended));
    armTimer();
}

void ServerConnection::received(std::string_view bytes)
{
    if (m_lastRequest)
        return; // what follows a last request is nobody's
    m_buffer += bytes;
    process();
}

void ServerConnection::ended(const std::optional<Error>& error)
{
    const auto self = shared_from_this();
    m_peerEnded = true;
    reportLeft();
    if (!m_stream)
        return;
    if (!error && m_parser && (m_parser->hasBegun() || !m_buffer.empty())) {
        m_parser->finish();
        return refuse();
    }
    // A client may close its sending side and still wait for answers.
    if (error || (m_slots.empty() && m_untaken.empty()))
        shut();
    else if (m_slots.empty())
        m_closesWhenTaken = true; // reportTaken() is at it
}

void ServerConnection::process()
{
    if (m_processing)
        return; // an answer inside of a handler: the loop below goes on
    const auto self = shared_from_this();
    m_processing = true;
    while (m_stream && !m_lastRequest && !m_buffer.empty() && processOne()) { }
    m_processing = false;
    if (m_stream)
        armTimer();
}

/// False when there is nothing more to do for now.
bool ServerConnection::processOne()
{
    if (m_slots.size() >= m_shared->limits.pipelineMax) {
        if (m_buffer.size() > pipelineBytesMax)
            shut();
        return false;
    }
    if (m_stream->unsentBytes() > unsentBytesMax) {
        if (m_buffer.size() > pipelineBytesMax)
            shut(); // it asks and does not read
        else
            waitForNetwork();
        return false;
    }
    if (!m_parser) {
        ParseLimits limits;
        limits.headerBytesMax = m_shared->limits.headerBytesMax;
        limits.bodyBytesMax = m_shared->limits.bodyBytesMax;
        m_parser = std::make_unique<RequestParser>(limits);
    }
    const auto parsed = m_parser->feed(m_buffer);
    if (parsed == ParseProgress::Incomplete) {
        if (m_parser->expectsContinue() && !std::exchange(m_continueDue, true))
            sendContinue();
        return false;
    }
    if (parsed == ParseProgress::Failed) {
        refuse();
        return false;
    }
    Slot slot;
    slot.http10 = m_parser->isHttp10();
    slot.close = !m_parser->keepsAlive() || m_shared->finishing;
    auto request = m_parser->take();
    const auto codings = request.headers.value("Accept-Encoding");
    slot.takesGzip = takesGzip(codings);
    // The real programs always compress. That gains nothing in virtual time, where bytes take no time, or between the
    // hosts of a loopback lab, where it would take a tenth of an idle lesson's processor time.
    slot.prefersPlain = m_shared->host.clock().isVirtual()
        ? codings.starts_with("identity")
        : slot.takesGzip && m_shared->host.network().nameOf(m_peer) != m_peer.toString();
    m_parser.reset();
    m_continueDue = false;
    request.peer = m_peer;
    dispatch(std::move(request), std::move(slot));
    return true;
}

void ServerConnection::sendContinue()
{
    // Only when no older answer is due, or it would come before that one.
    if (m_continueDue && m_slots.empty())
        write("HTTP/1.1 100 Continue\r\n\r\n");
}

void ServerConnection::refuse()
{
    Slot slot;
    slot.number = m_nextNumber++;
    slot.close = true;
    slot.cause = m_shared->host.trace().currentCause();
    slot.response = Response();
    slot.refusal = serializeRefusal(m_parser->failureStatus(), m_parser->failureBody());
    m_parser.reset();
    m_buffer.clear();
    m_lastRequest = true;
    m_slots.push_back(std::move(slot));
    sendAnswers();
}

void ServerConnection::dispatch(Request request, Slot slot)
{
    slot.number = m_nextNumber++;
    slot.method = request.method;
    slot.reader = m_shared->pages.allowedOrigin(request);
    m_lastRequest = slot.close;
    if (m_lastRequest)
        m_buffer.clear();
    m_timer.stop();
    m_slots.push_back(std::move(slot));
    const Responder responder(std::make_shared<Responder::State>(weak_from_this(), m_nextNumber - 1));
    if (auto refusal = m_shared->pages.rejectIfCrossSite(request))
        return responder.send(std::move(*refusal));
    if (request.path == "*") // OPTIONS of the server as a whole, which Go's answers by itself
        return responder.send({});
    auto& network = m_shared->host.network();
    if (const auto* outside = findOutsideHandler(network); outside && network.nameOf(m_peer) == m_peer.toString())
        if (auto response = (*outside)(m_shared->host.name(), request))
            return responder.send(std::move(*response));
    const auto handler = m_shared->handler; // it may destroy the server
    if (handler)
        handler(request, responder);
}

void ServerConnection::answer(std::uint64_t number, Response response, std::function<void()> taken)
{
    const auto self = shared_from_this();
    const auto slot = std::find_if(m_slots.begin(), m_slots.end(), [&](const Slot& s) { return s.number == number; });
    if (slot == m_slots.end()) {
        if (taken)
            taken();
        return;
    }
    CrossSiteGuard::restrictCors(slot->reader, response);
    slot->response = std::move(response);
    slot->taken = std::move(taken);
    slot->cause = m_shared->host.trace().currentCause();
    sendAnswers();
    if (m_stream && !m_processing)
        process();
}

void ServerConnection::begin(std::uint64_t number, Response head)
{
    const auto slot = std::find_if(m_slots.begin(), m_slots.end(), [&](const Slot& s) { return s.number == number; });
    if (slot == m_slots.end())
        return;
    slot->inPieces = slot->goesOn = true;
    if (slot->http10) // nothing but the connection's end tells where the body ends
        slot->close = m_lastRequest = true;
    CrossSiteGuard::restrictCors(slot->reader, head);
    head.compression = Compression::Never;
    auto form = formOf(*slot, slot->close);
    form.inPieces = true;
    for (const auto& piece : serializeResponse(std::move(head), form))
        slot->pieces += piece;
    slot->response = Response();
    slot->cause = m_shared->host.trace().currentCause();
    sendAnswers();
}

void ServerConnection::add(std::uint64_t number, std::string_view piece, bool isLast)
{
    const auto self = shared_from_this();
    const auto slot = std::find_if(m_slots.begin(), m_slots.end(), [&](const Slot& s) { return s.number == number; });
    if (slot == m_slots.end() || !m_stream)
        return;
    if (slot->http10)
        slot->pieces += piece;
    else if (!piece.empty())
        slot->pieces += serializeChunk(piece);
    if (isLast && !slot->http10)
        slot->pieces += serializeChunk({});
    slot->goesOn = !isLast;
    if (slot->pieces.size() + m_stream->unsentBytes() > unsentBytesMax)
        return shut(); // it listens and does not read
    sendAnswers();
    if (m_stream && isLast && !m_processing)
        process();
}

void ServerConnection::onLeft(std::uint64_t number, std::function<void()> left)
{
    const auto slot = std::find_if(m_slots.begin(), m_slots.end(), [&](const Slot& s) { return s.number == number; });
    if (slot != m_slots.end() && !slot->isOver())
        slot->left = std::move(left);
}

/// To those who still work on an answer: they may answer, or ask for other notices, from within the call.
void ServerConnection::reportLeft()
{
    std::vector<std::function<void()>> calls;
    for (Slot& slot : m_slots)
        if (auto left = std::exchange(slot.left, nullptr); left && !slot.isOver())
            calls.push_back(std::move(left));
    for (const auto& left : calls)
        left();
}

ResponseForm ServerConnection::formOf(const Slot& slot, bool close) const
{
    return {.toHead = slot.method == "HEAD",
        .close = close,
        .http10 = slot.http10,
        .takesGzip = slot.takesGzip,
        .prefersPlain = slot.prefersPlain,
        .inPieces = false,
        .now = m_shared->host.clock().now()};
}

void ServerConnection::sendAnswers()
{
    while (m_stream && !m_slots.empty() && m_slots.front().response) {
        if (auto pieces = std::exchange(m_slots.front().pieces, {}); !pieces.empty())
            write(std::move(pieces));
        if (!m_stream || m_slots.front().goesOn)
            return;
        auto slot = std::move(m_slots.front());
        m_slots.pop_front();
        const bool close = slot.close || (m_shared->finishing && m_slots.empty()) || (m_peerEnded && m_slots.empty());
        const auto because = m_shared->host.trace().because(slot.cause);
        if (!slot.refusal.empty())
            write(std::move(slot.refusal));
        else if (!slot.inPieces)
            for (auto& piece : serializeResponse(std::move(*slot.response), formOf(slot, close)))
                write(std::move(piece));
        if (slot.taken) {
            m_untaken.push_back({m_writtenBytes, std::move(slot.taken)});
            reportTaken();
        }
        if (close && m_untaken.empty())
            return shut();
        m_closesWhenTaken |= close;
        if (close)
            return waitForNetwork();
    }
    if (m_stream && m_slots.empty() && m_continueDue)
        sendContinue();
}

void ServerConnection::write(std::string bytes)
{
    m_writtenBytes += bytes.size();
    m_stream->write(std::move(bytes));
}

void ServerConnection::reportTaken()
{
    const auto self = shared_from_this();
    while (m_stream && !m_untaken.empty() && m_untaken.front().end + m_stream->unsentBytes() <= m_writtenBytes) {
        const auto taken = std::move(m_untaken.front().taken);
        m_untaken.pop_front();
        taken();
    }
    if (!m_untaken.empty())
        waitForNetwork();
}

/// Looks again soon whether a slow client has taken what it was sent.
void ServerConnection::waitForNetwork()
{
    if (m_stream && !m_retry.isRunning())
        m_retry = m_shared->host.clock().after(unsentRetry, [this] {
            const auto self = shared_from_this();
            reportTaken();
            if (m_closesWhenTaken && m_untaken.empty())
                shut();
            else
                process();
        });
}

void ServerConnection::armTimer()
{
    if (!m_slots.empty()) {
        m_timer.stop();
        m_timesHeader = false;
        return;
    }
    const bool inRequest = m_parser && (m_parser->hasBegun() || !m_buffer.empty());
    if (inRequest && m_timesHeader && m_timer.isRunning())
        return; // the time counts from the request's first byte: trickling does not buy more
    m_timesHeader = inRequest;
    if (inRequest)
        m_timer = m_shared->host.clock().after(m_shared->limits.requestTimeout, [this] { shut(); });
    else // who still reads a long answer over a slow line is not idle
        m_timer = m_shared->host.clock().after(m_shared->limits.idleTimeout,
            [this, unsent = m_stream->unsentBytes()] { m_stream->unsentBytes() < unsent ? armTimer() : shut(); });
}

void ServerConnection::finish()
{
    if (m_slots.empty() && m_buffer.empty() && !(m_parser && m_parser->hasBegun()))
        shut();
}

void ServerConnection::shut()
{
    const auto self = shared_from_this();
    m_timer.stop();
    m_retry.stop();
    m_lastRequest = true;
    const auto slots = std::exchange(m_slots, {});
    const auto untaken = std::exchange(m_untaken, {});
    if (const auto stream = std::exchange(m_stream, nullptr))
        stream->close();
    m_shared->connections.erase(m_id);
    m_shared->admitWaiting();
    for (const auto& answer : untaken)
        answer.taken();
    for (const auto& slot : slots) {
        if (slot.taken)
            slot.taken();
        if (slot.left && !slot.isOver() && !m_shared->closed)
            slot.left();
    }
}

} // namespace halab::http
