#pragma once

#include <QtGlobal>

#include <ctime>
#include <utility>

namespace halab::test {

/// Measures the CPU time of the calling thread, so that other load on the machine does not affect the result.
class ThreadWatch {
public:
    /// Returns the milliseconds of CPU time since construction or the last restart, and starts a new measurement.
    qint64 restart()
    {
        const qint64 before = std::exchange(m_since, now());
        return m_since - before;
    }

private:
    static qint64 now()
    {
        timespec worked{};
        clock_gettime(CLOCK_THREAD_CPUTIME_ID, &worked);
        return qint64(worked.tv_sec) * 1000 + worked.tv_nsec / 1'000'000;
    }
    qint64 m_since = now();
};

} // namespace halab::test
