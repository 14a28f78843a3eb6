#include "gui/kit/platform/async.h"

#include <QCoreApplication>
#include <QTimer>

#include <utility>

namespace halab::app {

void runAsync(std::function<void()> work) { QTimer::singleShot(0, qApp, std::move(work)); }

void runAsyncInSteps(std::function<bool()> step)
{
    constexpr int stepDelayMs = 35; // About two frames.
    QTimer::singleShot(stepDelayMs, qApp, [step = std::move(step)]() mutable {
        if (step())
            runAsyncInSteps(std::move(step));
    });
}

} // namespace halab::app
