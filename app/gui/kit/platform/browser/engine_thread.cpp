#include "gui/kit/platform/engine_thread.h"

#include <QCoreApplication>
#include <QThread>

namespace halab::app {

/// The web build has only one thread, so the worker stays on it.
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
