#pragma once

// A helper that runs test assertions in a forked process.

#include <QTest>

#include <cstdio>
#include <functional>
#include <sys/wait.h>
#include <unistd.h>

namespace halab::test {

/// Runs `checks` in a child process, and fails the current test if they fail or crash. Does nothing if the test has
/// already failed.
///
/// The child's changes do not affect the parent. Several cases can therefore start from one expensive set-up, such as a
/// simulated lab at a late step.
///
/// The test must not have started any thread. runBranches() is no alternative: it never forks in a test, because of
/// QtTest's idle watchdog thread.
inline void verifyInFork(const std::function<void()>& checks)
{
    if (QTest::currentTestFailed())
        return;
    QCOMPARE(std::fflush(nullptr), 0); // otherwise both processes would write the buffered output
    const pid_t child = ::fork();
    QVERIFY(child >= 0);
    if (child == 0) {
        [&]() noexcept { checks(); }(); // an exception must not unwind into the child's copy of the test runner
        ::_exit(std::fflush(nullptr) != 0 || QTest::currentTestFailed() ? 1 : 0);
    }
    int status = 0;
    QCOMPARE(::waitpid(child, &status, 0), child);
    QVERIFY2(status == 0, "the forked case failed or crashed");
}

} // namespace halab::test
