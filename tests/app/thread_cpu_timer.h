#pragma once

#include <QtGlobal>

#include <ctime>
#include <utility>

namespace halab::test {

/// Measures the CPU time of the calling thread, so that other load on the machine does not affect the result.
class ThreadCpuTimer {
public:
    /// Returns the milliseconds of CPU time since construction or the last restart, and starts a new measurement.
    qint64 restart()
    {
        const qint64 before = std::exchange(m_startMs, cpuTimeMs());
        return m_startMs - before;
    }

private:
    static qint64 cpuTimeMs()
    {
        timespec cpuTime{};
        clock_gettime(CLOCK_THREAD_CPUTIME_ID, &cpuTime);
        return qint64(cpuTime.tv_sec) * 1000 + cpuTime.tv_nsec / 1'000'000;
    }
    qint64 m_startMs = cpuTimeMs();
};

} // namespace halab::test
