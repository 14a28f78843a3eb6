#pragma once

// Simulates variations of an exercise (lab/pilot/variation_run.h). The simulation runs on a worker thread, because it
// would delay a real-time lab on the lab's own thread. It runs in short time slices, so that a single-threaded web page
// keeps painting.

#include "gui/kit/platform/engine_thread.h"
#include "lab/pilot/variation_run.h"

#include <QObject>

#include <atomic>
#include <memory>

namespace halab::app {

using PlayedVariationPtr = std::shared_ptr<const lab::VariationResult>;

class VariationPlayer : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;
    ~VariationPlayer() override;

    /// Starts simulating `variation`. Emits played() or failed(), unless it is cancelled or superseded by another call
    /// first.
    void play(const lab::Variation& variation);
    void cancel() { ++m_latestRequestId; }

Q_SIGNALS:
    void played(const halab::app::PlayedVariationPtr& played);
    void failed(const QString& reason);

private:
    // These run on the worker thread. `requestId` identifies the call of play().
    void startRun(const lab::Variation& variation, quint64 requestId);
    void runTimeSlice(const std::shared_ptr<lab::VariationRun>& run, quint64 requestId);
    void deliverResult(const Result<PlayedVariationPtr>& result, quint64 requestId);

    std::atomic<quint64> m_latestRequestId = 0;
    QObject* m_worker = nullptr;
    /// The worker thread that runs the simulations. Created by the first call of play().
    std::unique_ptr<EngineThread> m_thread;
};

} // namespace halab::app
