#include "gui/kit/platform/aside.h"

#include <QCoreApplication>
#include <QTimer>

#include <utility>

namespace halab::app {

void workAside(std::function<void()> work) { QTimer::singleShot(0, qApp, std::move(work)); }

void workAsideInSteps(std::function<bool()> step)
{
    constexpr int twoFrames = 35; // About two frames.
    QTimer::singleShot(twoFrames, qApp, [step = std::move(step)]() mutable {
        if (step())
            workAsideInSteps(std::move(step));
    });
}

} // namespace halab::app
