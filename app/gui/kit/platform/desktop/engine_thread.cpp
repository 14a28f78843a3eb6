#include "gui/kit/platform/engine_thread.h"

#include <QThread>

namespace halab::app {

EngineThread::EngineThread(QObject* worker, const char* name)
    : m_worker(worker)
    , m_thread(std::make_unique<QThread>())
{
    m_worker->moveToThread(m_thread.get());
    QObject::connect(m_thread.get(), &QThread::finished, m_worker, &QObject::deleteLater);
    m_thread->setObjectName(QString::fromLatin1(name));
    m_thread->start();
}

EngineThread::~EngineThread()
{
    m_thread->quit();
    m_thread->wait();
}

} // namespace halab::app
