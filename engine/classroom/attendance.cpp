#include "classroom/attendance.h"

#include <algorithm>

namespace halab::classroom {

namespace attendance_detail {

/// Returns the server's error message, or the status code as text if the body is empty.
std::string sentenceOf(const Line::Answer& answer)
{
    const auto text = bounded(answer.body, textBytesMax);
    return text.empty() ? "the answer was " + std::to_string(answer.status) : text;
}

} // namespace attendance_detail

Attendance::Attendance(Line line, Joining joining, Events events)
    : m_line(std::move(line))
    , m_joining(std::move(joining))
    , m_events(std::move(events))
{
    m_joining.attempt = std::to_string(m_line.random()) + std::to_string(m_line.random());
    m_timer = m_line.clock.after(Duration::zero(), [this] { join(); });
}

void Attendance::post(const char* path, std::string body, void (Attendance::*taken)(const Result<Line::Answer>&))
{
    m_call = m_line.post(path, std::move(body), [this, taken](const Result<Line::Answer>& answer) {
        const auto call = std::move(m_call); // keeps the finished call alive until this callback returns
        (this->*taken)(answer);
    });
}

/// Uses exponential backoff with jitter, so that a whole class does not reconnect at the same moment.
void Attendance::retry(const std::string& why)
{
    const bool isNews = !m_isLost, wasFrozen = m_isFrozen;
    m_isLost = true;
    m_isFrozen = false; // an unreachable teacher could never unfreeze the lab
    const auto wait =
        Duration{static_cast<Duration::rep>(static_cast<double>(m_wait.count()) * (0.5 + m_line.random.uniform()))};
    m_wait = std::min<Duration>(2 * m_wait, retryMost);
    m_timer = m_line.clock.after(wait, [this] { m_isJoining ? join() : report(); });
    if (wasFrozen && m_events.frozen)
        m_events.frozen(false);
    setWatched(false);
    if (isNews && m_events.lost)
        m_events.lost(why);
}

void Attendance::displace() const
{
    if (m_events.displaced)
        m_events.displaced();
}

void Attendance::rename(const std::string& name)
{
    m_joining.name = name;
    m_timer.stop();
    join();
}

void Attendance::fetch(const Task& task, LabFetch::Done done)
{
    m_fetch = done ? std::make_unique<LabFetch>(m_line, m_joining.ticket, task, std::move(done)) : nullptr;
}

void Attendance::join()
{
    m_isJoining = true;
    post(joinPath, toJson(m_joining), &Attendance::takeJoined);
}

void Attendance::takeJoined(const Result<Line::Answer>& answer)
{
    if (!answer)
        return retry(answer.error().message);
    if (answer->status == 409)
        return displace();
    if (answer->status == 429) { // the class is reachable but cannot assign the seat yet
        m_timer = m_line.clock.after(2 * reportSoon, [this] { join(); });
        return;
    }
    if (answer->status >= 500)
        return retry(attendance_detail::sentenceOf(*answer));
    const auto welcome = answer->status == 200
        ? welcomeFrom(answer->body)
        : Result<Welcome>(fail(ErrorKind::InvalidInput, attendance_detail::sentenceOf(*answer)));
    if (!welcome)
        return m_events.ended ? m_events.ended(welcome.error().message) : void();
    if (welcome->ticket != m_joining.ticket)
        m_seen = 0; // a different class restarts its command numbers
    m_joining.ticket = welcome->ticket;
    m_isSeated = true;
    m_isJoining = false;
    m_wait = reportSoon;
    if (m_isLost && m_events.back)
        m_events.back();
    m_isLost = false;
    reportAfter(Duration::zero());
    if (m_events.joined)
        m_events.joined(*welcome);
}

void Attendance::reportAfter(Duration delay)
{
    m_timer = m_line.clock.after(delay, [this] { report(); });
}

void Attendance::tell(const Progress& progress)
{
    if (progress == m_progress)
        return;
    const bool isLeft = progress.lab != m_progress.lab || (m_progress.isDone() && !progress.isDone());
    if (isLeft && m_progress.steps > 0 && m_progress != m_heard && m_untold.size() < untoldMax)
        m_untold.push_back(m_progress);
    m_progress = progress;
    m_isNew = true;
    if (m_isJoining || m_isLost || m_call || m_hasLeft)
        return; // the next report will include it
    const auto since = m_line.clock.elapsed() - m_reportedAt;
    reportAfter(std::max<Duration>(Duration::zero(), reportSoon - since));
}

void Attendance::report()
{
    m_reportedAt = m_line.clock.elapsed();
    m_isNew = !m_untold.empty();
    m_sent = m_isNew ? m_untold.front() : m_progress;
    Report report{.ticket = m_joining.ticket,
        .seen = m_seen,
        .progress = m_sent,
        .attempt = m_joining.attempt,
        .hindrance = m_hindrance};
    auto text = toJson(report);
    if (m_isWatched && m_events.picture) {
        report.picture = m_events.picture();
        if (auto whole = toJson(report); whole.size() <= bodyBytesMax) // the server would reject a larger body
            text = std::move(whole);
    }
    post(reportPath, std::move(text), &Attendance::takeReported);
}

void Attendance::takeReported(const Result<Line::Answer>& answer)
{
    if (!answer)
        return retry(answer.error().message);
    if (answer->status == 404) { // the teacher has restarted the class
        m_isSeated = false;
        return join();
    }
    if (answer->status == 409)
        return displace();
    if (answer->status == 410)
        return m_events.ended ? m_events.ended(attendance_detail::sentenceOf(*answer)) : void();
    if (answer->status != 200)
        return retry(attendance_detail::sentenceOf(*answer));
    const auto reply = replyFrom(answer->body);
    if (!reply)
        return retry(reply.error().message);
    if (m_isLost && m_events.back)
        m_events.back();
    m_isLost = false;
    m_wait = reportSoon;
    m_heard = m_sent;
    if (!m_untold.empty() && m_untold.front() == m_heard)
        m_untold.pop_front();
    reportAfter(m_isNew ? reportSoon : reportEvery);
    take(*reply);
}

void Attendance::setWatched(bool on)
{
    if (on == m_isWatched)
        return;
    m_isWatched = on;
    if (m_events.watched)
        m_events.watched(on);
}

void Attendance::take(const Reply& reply)
{
    if (reply.isWatched && !m_isWatched)
        reportAfter(reportSoon); // the teacher is waiting for the preview
    setWatched(reply.isWatched);
    if (reply.isFrozen != m_isFrozen) {
        m_isFrozen = reply.isFrozen;
        if (m_events.frozen)
            m_events.frozen(m_isFrozen);
    }
    for (const auto& order : reply.orders) {
        if (order.number <= m_seen)
            continue;
        m_seen = order.number;
        if (m_events.ordered)
            m_events.ordered(order);
    }
}

void Attendance::leave(std::function<void()> done)
{
    m_timer.stop();
    m_fetch.reset();
    m_hasLeft = true;
    if (!m_isSeated) {
        m_call.reset(); // cancels a pending join request
        return done();
    }
    const Report report{.ticket = m_joining.ticket, .seen = m_seen, .attempt = m_joining.attempt};
    m_call = m_line.post(leavePath, toJson(report), [done = std::move(done)](const Result<Line::Answer>&) { done(); });
}

} // namespace halab::classroom
