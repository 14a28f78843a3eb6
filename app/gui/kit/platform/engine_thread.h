#pragma once

#include <QObject>

#include <memory>
#include <utility>

class QThread;

namespace halab::app {

/// Where the nodes of a lab run: beside the window's thread, or on it where a program has only one.
class EngineThread {
public:
    /// `worker` has no parent; it lives there, and ends with this.
    EngineThread(QObject* worker, const char* name);
    ~EngineThread(); ///< waits for what is under way
    EngineThread(const EngineThread&) = delete;
    EngineThread& operator=(const EngineThread&) = delete;

private:
    QObject* m_worker;
    std::unique_ptr<QThread> m_thread;
};

/// On the thread of `object`, and after what happens now: also where both ends share a thread.
template <class Function> void callLater(QObject* object, Function&& function)
{
    QMetaObject::invokeMethod(object, std::forward<Function>(function), Qt::QueuedConnection);
}

} // namespace halab::app
