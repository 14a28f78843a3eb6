#pragma once

#include <QObject>

#include <memory>
#include <utility>

class QThread;

namespace halab::app {

/// The thread on which a lab's nodes run. On platforms without threads, this is the GUI thread.
class EngineThread {
public:
    /// Takes ownership of `worker`, which must have no parent, and moves it to the thread.
    EngineThread(QObject* worker, const char* name);
    ~EngineThread(); ///< Waits for the work in progress.
    EngineThread(const EngineThread&) = delete;
    EngineThread& operator=(const EngineThread&) = delete;

private:
    QObject* m_worker;
    std::unique_ptr<QThread> m_thread;
};

/// Queues `function` on the thread of `object`. Never calls it directly, even on the same thread.
template <class Function> void callLater(QObject* object, Function&& function)
{
    QMetaObject::invokeMethod(object, std::forward<Function>(function), Qt::QueuedConnection);
}

} // namespace halab::app
