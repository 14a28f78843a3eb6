#include "gui/kit/platform/engine_thread.h"

#include <QCoreApplication>
#include <QThread>

namespace halab::app {

/// Takes ownership of `worker` but starts no thread, because the web build is single-threaded.
EngineThread::EngineThread(QObject* worker, const char* /*name*/)
    : m_worker(worker)
{
}

EngineThread::~EngineThread()
{
    QCoreApplication::sendPostedEvents(m_worker); // Finish the calls already queued.
    delete m_worker;
}

} // namespace halab::app
