#pragma once

// Plays variations of an exercise (lab/pilot/variation_run.h) on a thread of its own: on the lab's thread they would
// make a lab on real time late. It works in short pieces, so that a page with one thread goes on painting.

#include "gui/kit/platform/engine_thread.h"
#include "lab/pilot/variation_run.h"

#include <QObject>

#include <atomic>
#include <memory>

namespace halab::app {

using PlayedVariationPtr = std::shared_ptr<const lab::PlayedVariation>;

class VariationPlayer : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;
    ~VariationPlayer() override;

    /// Answered by played or failed, unless another one is asked for before that.
    void play(const lab::Variation& variation);
    void cancel() { ++m_wanted; }

Q_SIGNALS:
    void played(const halab::app::PlayedVariationPtr& played);
    void failed(const QString& why);

private:
    // On the other thread.
    void begin(const lab::Variation& variation, quint64 number);
    void work(const std::shared_ptr<lab::VariationRun>& run, quint64 number);
    void answer(const Result<PlayedVariationPtr>& result, quint64 number);

    std::atomic<quint64> m_wanted = 0;
    QObject* m_worker = nullptr;
    std::unique_ptr<EngineThread> m_thread; ///< from the first variation on
};

} // namespace halab::app
