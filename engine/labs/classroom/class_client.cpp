#include "classroom/class_client.h"

#include <algorithm>
#include <utility>

namespace halab::classroom {

namespace {

/// Returns the server's error message, or the status code as text if the body is empty.
std::string errorMessageOf(const ClassTransport::Response& response)
{
    const auto text = truncateToLine(response.body, textBytesMax);
    return text.empty() ? "the answer was " + std::to_string(response.status) : text;
}

} // namespace

ClassClient::ClassClient(ClassTransport transport, JoinRequest joinRequest, Callbacks callbacks)
    : m_transport(std::move(transport))
    , m_joinRequest(std::move(joinRequest))
    , m_callbacks(std::move(callbacks))
{
    m_joinRequest.clientId = std::to_string(m_transport.random()) + std::to_string(m_transport.random());
    m_nextRequestTimer = m_transport.clock.after(Duration::zero(), [this] { sendJoinRequest(); });
}

void ClassClient::post(
    const char* path, std::string body, void (ClassClient::*onResponse)(const Result<ClassTransport::Response>&))
{
    m_pendingRequest =
        m_transport.post(path, std::move(body), [this, onResponse](const Result<ClassTransport::Response>& response) {
            const auto call = std::move(m_pendingRequest); // keeps the finished call alive until this callback returns
            (this->*onResponse)(response);
        });
}

/// Marks the connection as lost, unfreezes the lab and schedules the next attempt. Uses exponential backoff with
/// jitter, so that a whole class does not reconnect at the same moment.
void ClassClient::scheduleRetry(const std::string& reason)
{
    const bool wasConnected = !m_isConnectionLost, wasFrozen = m_isFrozen;
    m_isConnectionLost = true;
    m_isFrozen = false; // an unreachable teacher could never unfreeze the lab
    const auto wait = Duration{
        static_cast<Duration::rep>(static_cast<double>(m_retryDelay.count()) * (0.5 + m_transport.random.uniform()))};
    m_retryDelay = std::min<Duration>(2 * m_retryDelay, retryDelayMax);
    m_nextRequestTimer = m_transport.clock.after(wait, [this] { m_isJoining ? sendJoinRequest() : sendReport(); });
    if (wasFrozen && m_callbacks.onFrozenChanged)
        m_callbacks.onFrozenChanged(false);
    setWatched(false);
    if (wasConnected && m_callbacks.onConnectionLost)
        m_callbacks.onConnectionLost(reason);
}

void ClassClient::notifyDisplaced() const
{
    if (m_callbacks.onDisplaced)
        m_callbacks.onDisplaced();
}

void ClassClient::rename(const std::string& name)
{
    m_joinRequest.name = name;
    m_nextRequestTimer.stop();
    sendJoinRequest();
}

void ClassClient::downloadLab(const ClassTask& task, LabDownload::DoneCallback done)
{
    m_labDownload =
        done ? std::make_unique<LabDownload>(m_transport, m_joinRequest.ticket, task, std::move(done)) : nullptr;
}

void ClassClient::sendJoinRequest()
{
    m_isJoining = true;
    post(joinPath, toJson(m_joinRequest), &ClassClient::onJoinResponse);
}

void ClassClient::onJoinResponse(const Result<ClassTransport::Response>& response)
{
    if (!response)
        return scheduleRetry(response.error().message);
    if (response->status == 409)
        return notifyDisplaced();
    if (response->status == 429) { // the class is reachable but cannot assign the seat yet
        m_nextRequestTimer = m_transport.clock.after(2 * reportIntervalMin, [this] { sendJoinRequest(); });
        return;
    }
    if (response->status >= 500)
        return scheduleRetry(errorMessageOf(*response));
    const auto welcome = response->status == 200
        ? parseJoinResponse(response->body)
        : Result<JoinResponse>(fail(ErrorKind::InvalidInput, errorMessageOf(*response)));
    if (!welcome)
        return m_callbacks.onEnded ? m_callbacks.onEnded(welcome.error().message) : void();
    if (welcome->ticket != m_joinRequest.ticket)
        m_lastCommandNumber = 0; // a different class restarts its command numbers
    m_joinRequest.ticket = welcome->ticket;
    m_isSeated = true;
    m_isJoining = false;
    m_retryDelay = reportIntervalMin;
    if (m_isConnectionLost && m_callbacks.onReconnected)
        m_callbacks.onReconnected();
    m_isConnectionLost = false;
    scheduleReport(Duration::zero());
    if (m_callbacks.onJoined)
        m_callbacks.onJoined(*welcome);
}

void ClassClient::scheduleReport(Duration delay)
{
    m_nextRequestTimer = m_transport.clock.after(delay, [this] { sendReport(); });
}

void ClassClient::setProgress(const StudentProgress& progress)
{
    if (progress == m_progress)
        return;
    const bool hasLeftExercise = progress.lab != m_progress.lab || (m_progress.isDone() && !progress.isDone());
    if (hasLeftExercise && m_progress.stepCount > 0 && m_progress != m_acknowledgedProgress &&
        m_queuedProgress.size() < queuedProgressMax)
        m_queuedProgress.push_back(m_progress);
    m_progress = progress;
    reportSoon();
}

void ClassClient::vote(const Vote& vote)
{
    m_vote = vote;
    reportSoon();
}

void ClassClient::reportSoon()
{
    m_hasUnreportedProgress = true;
    if (m_isJoining || m_isConnectionLost || m_pendingRequest || m_hasLeft)
        return; // the next report will include it
    const auto since = m_transport.clock.elapsed() - m_reportedAt;
    scheduleReport(std::max<Duration>(Duration::zero(), reportIntervalMin - since));
}

void ClassClient::sendReport()
{
    m_reportedAt = m_transport.clock.elapsed();
    m_hasUnreportedProgress = !m_queuedProgress.empty();
    m_sentProgress = m_hasUnreportedProgress ? m_queuedProgress.front() : m_progress;
    m_sentVote = m_vote;
    StudentReport report{.ticket = m_joinRequest.ticket,
        .lastCommandNumber = m_lastCommandNumber,
        .progress = m_sentProgress,
        .clientId = m_joinRequest.clientId,
        .taskBlocker = m_taskBlocker,
        .vote = m_vote};
    auto text = toJson(report);
    if (m_isWatched && m_callbacks.captureLabPreview) {
        report.labPreview = m_callbacks.captureLabPreview();
        // the server would reject a larger body
        if (auto withPreview = toJson(report); withPreview.size() <= bodyBytesMax)
            text = std::move(withPreview);
    }
    post(reportPath, std::move(text), &ClassClient::onReportResponse);
}

void ClassClient::onReportResponse(const Result<ClassTransport::Response>& response)
{
    if (!response)
        return scheduleRetry(response.error().message);
    if (response->status == 404) { // the teacher has restarted the class
        m_isSeated = false;
        return sendJoinRequest();
    }
    if (response->status == 409)
        return notifyDisplaced();
    if (response->status == 410)
        return m_callbacks.onEnded ? m_callbacks.onEnded(errorMessageOf(*response)) : void();
    if (response->status != 200)
        return scheduleRetry(errorMessageOf(*response));
    const auto reply = parseReportResponse(response->body);
    if (!reply)
        return scheduleRetry(reply.error().message);
    if (m_isConnectionLost && m_callbacks.onReconnected)
        m_callbacks.onReconnected();
    m_isConnectionLost = false;
    m_retryDelay = reportIntervalMin;
    m_acknowledgedProgress = m_sentProgress;
    if (m_vote == m_sentVote)
        m_vote = {};
    if (!m_queuedProgress.empty() && m_queuedProgress.front() == m_acknowledgedProgress)
        m_queuedProgress.pop_front();
    scheduleReport(m_hasUnreportedProgress ? reportIntervalMin : reportInterval);
    applyReply(*reply);
}

void ClassClient::setWatched(bool on)
{
    if (on == m_isWatched)
        return;
    m_isWatched = on;
    if (m_callbacks.onWatchedChanged)
        m_callbacks.onWatchedChanged(on);
}

void ClassClient::applyReply(const ReportResponse& reply)
{
    if (reply.isWatched && !m_isWatched)
        scheduleReport(reportIntervalMin); // the teacher is waiting for the preview
    setWatched(reply.isWatched);
    if (std::exchange(m_ballot, reply.ballot) != reply.ballot && m_callbacks.onBallotChanged)
        m_callbacks.onBallotChanged(m_ballot);
    if (reply.isFrozen != m_isFrozen) {
        m_isFrozen = reply.isFrozen;
        if (m_callbacks.onFrozenChanged)
            m_callbacks.onFrozenChanged(m_isFrozen);
    }
    for (const auto& command : reply.commands) {
        if (command.number <= m_lastCommandNumber)
            continue;
        m_lastCommandNumber = command.number;
        if (m_callbacks.onCommand)
            m_callbacks.onCommand(command);
    }
}

void ClassClient::leave(std::function<void()> done)
{
    m_nextRequestTimer.stop();
    m_labDownload.reset();
    m_hasLeft = true;
    if (!m_isSeated) {
        m_pendingRequest.reset(); // cancels a pending join request
        return done();
    }
    const StudentReport report{
        .ticket = m_joinRequest.ticket, .lastCommandNumber = m_lastCommandNumber, .clientId = m_joinRequest.clientId};
    m_pendingRequest = m_transport.post(
        leavePath, toJson(report), [done = std::move(done)](const Result<ClassTransport::Response>&) { done(); });
}

} // namespace halab::classroom
