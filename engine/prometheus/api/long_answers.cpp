#include "prometheus/api/long_answers.h"

#include <memory>
#include <utility>

namespace halab::prometheus {

namespace {

constexpr std::size_t writtenAtOnce = 4;

} // namespace

void LongAnswers::make(Read read, Done done, IsWanted isWanted)
{
    if (m_writing.size() < writtenAtOnce)
        return start(read, std::move(done));
    m_waiting.push_back({std::move(read), std::move(done), std::move(isWanted)});
}

void LongAnswers::start(const Read& read, Done done)
{
    const auto material = read();
    if (material.isShort)
        return done(material.write());
    const auto answer = std::make_shared<http::Response>();
    const auto number = m_next++;
    m_writing[number] = runAside(
        m_host.clock(), [answer, write = material.write] { *answer = write(); },
        [this, number, answer, done = std::move(done)] {
            const auto finished = m_writing.extract(number); // keeps this callback alive until it returns
            startNext();
            done(std::move(*answer));
        });
}

void LongAnswers::startNext()
{
    while (!m_waiting.empty() && m_writing.size() < writtenAtOnce) {
        auto next = std::move(m_waiting.front());
        m_waiting.pop_front();
        if (next.isWanted())
            start(next.read, std::move(next.done));
    }
}

} // namespace halab::prometheus
