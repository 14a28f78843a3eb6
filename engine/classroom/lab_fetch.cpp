#include "classroom/lab_fetch.h"

#include "base/hash.h"

#include <utility>

namespace halab::classroom {

LabFetch::LabFetch(Line line, std::string ticket, Task task, Done done)
    : m_line(std::move(line))
    , m_ticket(std::move(ticket))
    , m_task(std::move(task))
    , m_done(std::move(done))
{
    m_timer = m_line.clock.after(Duration::zero(), [this] { ask(); });
}

void LabFetch::ask()
{
    if (m_task.bytes > labBytesMax)
        return finish(fail(ErrorKind::Limit, "the exercise is too large"));
    const PieceWanted wanted{.ticket = m_ticket, .digest = m_task.digest, .from = m_bytes.size()};
    m_call = m_line.post(labPath, toJson(wanted), [this](const Result<Line::Answer>& answer) {
        const auto call = std::move(m_call); // keeps the finished call alive until this callback returns
        take(answer);
    });
}

void LabFetch::take(const Result<Line::Answer>& answer)
{
    if (!answer || answer->status == 429 || answer->status >= 500) {
        m_timer = m_line.clock.after(againAfter, [this] { ask(); });
        return;
    }
    if (answer->status != 200)
        return finish(fail(ErrorKind::NotFound, bounded(answer->body, textBytesMax)));
    m_bytes += answer->body;
    if (answer->body.size() == bodyBytesMax && m_bytes.size() < m_task.bytes)
        return ask();
    if (m_bytes.size() != m_task.bytes || sha256Hex(m_bytes) != m_task.digest)
        return finish(fail(ErrorKind::InvalidInput, "the exercise was damaged on its way"));
    finish(std::move(m_bytes));
}

void LabFetch::finish(const Result<std::string>& result) { std::exchange(m_done, nullptr)(result); }

} // namespace halab::classroom
