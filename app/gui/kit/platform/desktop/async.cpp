#include "gui/kit/platform/async.h"

#include <QThreadPool>

#include <utility>

namespace halab::app {

void runAsync(std::function<void()> work) { QThreadPool::globalInstance()->start(std::move(work)); }

void runAsyncInSteps(std::function<bool()> step)
{
    runAsync([step = std::move(step)]() {
        while (step()) { }
    });
}

} // namespace halab::app
