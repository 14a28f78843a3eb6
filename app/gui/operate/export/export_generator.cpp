#include "gui/operate/export/export_generator.h"

#include "gui/kit/platform/async.h"
#include "gui/kit/platform/capabilities.h"

#include <utility>

namespace halab::app {

ExportGenerator::ExportGenerator(Callback onFinished, QObject* parent)
    : QObject(parent)
    , m_onFinished(std::move(onFinished))
{
    m_pauseTimer.setSingleShot(true);
    connect(&m_pauseTimer, &QTimer::timeout, this, &ExportGenerator::startWaitingRequest);
}

void ExportGenerator::request(Request request, bool awaitsPause)
{
    const std::chrono::milliseconds typingPause{hasCapability(Capability::Threads) ? 300 : 700};
    m_waiting = std::move(request);
    m_pauseTimer.start(awaitsPause ? typingPause : std::chrono::milliseconds{0});
}

void ExportGenerator::startWaitingRequest()
{
    if (m_isRunning || !m_waiting || m_pauseTimer.isActive())
        return;
    m_isRunning = true;
    auto work = [request = std::move(*m_waiting)] {
        return prepareExport(*request.input, request.target, request.options, request.destination);
    };
    m_waiting.reset();
    runAsync(this, std::move(work), [this](const Result<PreparedExport>& result) {
        m_isRunning = false;
        if (m_waiting)
            return startWaitingRequest(); // `result` is out of date
        m_onFinished(result);
    });
}

} // namespace halab::app
