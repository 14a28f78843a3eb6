#pragma once

// Runs the job of playing or generating a link on a worker thread, or in time slices if there are no threads.

#include "gui/kit/platform/aside.h"
#include "gui/kit/platform/engine_thread.h"

#include <QCoreApplication>

#include <atomic>
#include <functional>
#include <memory>
#include <utility>

namespace halab::app {

class LinkWork {
public:
    LinkWork() = default;
    ~LinkWork() { drop(); }
    LinkWork(const LinkWork&) = delete;
    LinkWork& operator=(const LinkWork&) = delete;

    /// Cancels the previous job and starts `job`. Both callbacks run on the GUI thread, and never after this object is
    /// destroyed.
    template <class Job, class Done>
    void begin(Job job, const std::function<void(int percent)>& progress, const Done& done)
    {
        drop();
        m_isWanted = std::make_shared<std::atomic<bool>>(true);
        const auto toWindow = [isWanted = m_isWanted](auto tell) {
            callLater(QCoreApplication::instance(), [isWanted, tell = std::move(tell)] {
                if (*isWanted)
                    tell();
            });
        };
        workAsideInSteps([=, job = std::make_shared<Job>(std::move(job)), isWanted = m_isWanted] {
            if (!*isWanted)
                return false;
            auto result = job->advance();
            const bool goesOn = !result;
            if (goesOn)
                toWindow([progress, percent = qRound(job->done() * 100)] { progress(percent); });
            else
                toWindow([done, result = std::move(*result)] { done(result); });
            return goesOn;
        });
    }

    void drop()
    {
        if (m_isWanted)
            *m_isWanted = false;
    }

private:
    /// Shared with the running job, and cleared to cancel it.
    std::shared_ptr<std::atomic<bool>> m_isWanted;
};

} // namespace halab::app
