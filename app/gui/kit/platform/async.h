#pragma once

// Runs slow work in the background, on platforms with and without threads.

#include <QCoreApplication>
#include <QPointer>

#include <functional>

namespace halab::app {

/// Runs slow `work`, which would take longer than a frame, on a worker thread. On platforms without threads, runs it
/// later on the GUI thread. `work` should deliver its result with callLater() (gui/kit/platform/engine_thread.h).
void runAsync(std::function<void()> work);
/// Calls `step` repeatedly on a worker thread until it returns false. On platforms without threads, the calls run on
/// the GUI thread, which paints and handles input between them.
void runAsyncInSteps(std::function<bool()> step);

/// Runs `work` like runAsync(), and passes its result to `done` on the GUI thread, unless `context` is gone by then.
template <class Work, class Done> void runAsync(QObject* context, Work work, Done done)
{
    runAsync([context = QPointer(context), work = std::move(work), done = std::move(done)] {
        auto deliver = [context, done, result = work()] {
            if (context)
                done(result);
        };
        if (auto* application = QCoreApplication::instance())
            QMetaObject::invokeMethod(application, std::move(deliver), Qt::QueuedConnection);
    });
}

} // namespace halab::app
