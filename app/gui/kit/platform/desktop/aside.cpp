#include "gui/kit/platform/aside.h"

#include <QThreadPool>

#include <utility>

namespace halab::app {

void workAside(std::function<void()> work) { QThreadPool::globalInstance()->start(std::move(work)); }

void workAsideInSteps(std::function<bool()> step)
{
    workAside([step = std::move(step)]() {
        while (step()) { }
    });
}

} // namespace halab::app
