#include "gui/workspace/runs/variation_player.h"

#include "gui/kit/widgets/text/display_text.h"

#include <QElapsedTimer>

namespace halab::app {

VariationPlayer::~VariationPlayer()
{
    cancel();
    m_thread.reset();
}

void VariationPlayer::play(const lab::Variation& variation)
{
    if (!m_thread) {
        m_worker = new QObject;
        m_thread = std::make_unique<EngineThread>(m_worker, "variation");
    }
    callLater(m_worker, [this, variation, requestId = ++m_latestRequestId] { startRun(variation, requestId); });
}

void VariationPlayer::startRun(const lab::Variation& variation, quint64 requestId)
{
    if (requestId != m_latestRequestId)
        return;
    auto run = lab::VariationRun::open(variation);
    if (!run)
        return deliverResult(std::unexpected(run.error()), requestId);
    runTimeSlice(std::move(*run), requestId);
}

void VariationPlayer::runTimeSlice(const std::shared_ptr<lab::VariationRun>& run, quint64 requestId)
{
    constexpr qint64 sliceMs = 30;
    QElapsedTimer sliceTimer;
    sliceTimer.start();
    while (requestId == m_latestRequestId) {
        const auto isFinished = run->advance();
        if (!isFinished)
            return deliverResult(std::unexpected(isFinished.error()), requestId);
        if (*isFinished)
            return deliverResult(std::make_shared<const lab::VariationResult>(run->takeResult()), requestId);
        if (sliceTimer.elapsed() >= sliceMs)
            return callLater(m_worker, [this, run, requestId] { runTimeSlice(run, requestId); });
    }
}

void VariationPlayer::deliverResult(const Result<PlayedVariationPtr>& result, quint64 requestId)
{
    callLater(this, [this, result, requestId] {
        if (requestId != m_latestRequestId)
            return;
        if (result)
            Q_EMIT played(*result);
        else
            Q_EMIT failed(sanitizeText(result.error().toString()));
    });
}

} // namespace halab::app
