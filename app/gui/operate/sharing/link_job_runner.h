#pragma once

// Runs the job of playing or generating a link on a worker thread, or in time slices if there are no threads.

#include "gui/kit/platform/async.h"
#include "gui/kit/platform/engine_thread.h"

#include <QCoreApplication>

#include <atomic>
#include <functional>
#include <memory>
#include <utility>

namespace halab::app {

class LinkJobRunner {
public:
    LinkJobRunner() = default;
    ~LinkJobRunner() { cancel(); }
    LinkJobRunner(const LinkJobRunner&) = delete;
    LinkJobRunner& operator=(const LinkJobRunner&) = delete;

    /// Cancels the previous job and starts `job`. Both callbacks run on the GUI thread, and never after this object is
    /// destroyed.
    template <class Job, class Done>
    void start(Job job, const std::function<void(int percent)>& progress, const Done& done)
    {
        cancel();
        m_isActive = std::make_shared<std::atomic<bool>>(true);
        const auto postToGui = [isActive = m_isActive](auto callback) {
            callLater(QCoreApplication::instance(), [isActive, callback = std::move(callback)] {
                if (*isActive)
                    callback();
            });
        };
        runAsyncInSteps([=, job = std::make_shared<Job>(std::move(job)), isActive = m_isActive] {
            if (!*isActive)
                return false;
            auto result = job->advance();
            const bool hasMoreWork = !result;
            if (hasMoreWork)
                postToGui([progress, percent = qRound(job->progress() * 100)] { progress(percent); });
            else
                postToGui([done, result = std::move(*result)] { done(result); });
            return hasMoreWork;
        });
    }

    void cancel()
    {
        if (m_isActive)
            *m_isActive = false;
    }

private:
    /// A flag shared with the running job. Setting it to false cancels the job.
    std::shared_ptr<std::atomic<bool>> m_isActive;
};

} // namespace halab::app
