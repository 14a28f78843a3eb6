#include "gui/kit/platform/engine_thread.h"

#include <QCoreApplication>
#include <QThread>

namespace halab::app {

/// The page has one thread: the worker stays on it.
EngineThread::EngineThread(QObject* worker, const char* /*name*/)
    : m_worker(worker)
{
}

EngineThread::~EngineThread()
{
    QCoreApplication::sendPostedEvents(m_worker); // what it was asked before
    delete m_worker;
}

} // namespace halab::app
