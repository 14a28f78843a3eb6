#include "gui/workspace/runs/variation_player.h"

#include "gui/kit/widgets/shown_text.h"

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
    callLater(m_worker, [this, variation, number = ++m_wanted] { begin(variation, number); });
}

void VariationPlayer::begin(const lab::Variation& variation, quint64 number)
{
    if (number != m_wanted)
        return;
    auto run = lab::VariationRun::open(variation);
    if (!run)
        return answer(tl::unexpected(run.error()), number);
    work(std::move(*run), number);
}

void VariationPlayer::work(const std::shared_ptr<lab::VariationRun>& run, quint64 number)
{
    constexpr qint64 pieceMs = 30;
    QElapsedTimer piece;
    piece.start();
    while (number == m_wanted) {
        const auto isOver = run->advance();
        if (!isOver)
            return answer(tl::unexpected(isOver.error()), number);
        if (*isOver)
            return answer(std::make_shared<const lab::PlayedVariation>(run->take()), number);
        if (piece.elapsed() >= pieceMs)
            return callLater(m_worker, [this, run, number] { work(run, number); });
    }
}

void VariationPlayer::answer(const Result<PlayedVariationPtr>& result, quint64 number)
{
    callLater(this, [this, result, number] {
        if (number != m_wanted)
            return;
        if (result)
            Q_EMIT played(*result);
        else
            Q_EMIT failed(shownText(result.error().toString()));
    });
}

} // namespace halab::app
