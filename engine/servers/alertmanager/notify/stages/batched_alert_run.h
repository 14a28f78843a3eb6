#pragma once

#include "alertmanager/notify/stages/stage.h"
#include "host/host.h"

#include <functional>
#include <memory>

namespace halab::alertmanager {

/// Runs a pipeline stage's work on each alert of a flush. A small group is processed at once. A large one is processed
/// in batches, so that the event loop can run in between.
class BatchedAlertRun : public StageRun {
public:
    using AlertVisitor = std::function<void(const AlertPtr&)>;
    /// Computes the stage's outcome after all alerts have been visited.
    using OutcomeBuilder = std::function<StageOutcome(const Alerts&)>;

    /// Calls `visit` for each alert in batches, then passes the result of `finish` to `next`. Returns the pending run.
    /// Returns nullptr if the work finished at once, in which case `next` has already been called.
    static std::unique_ptr<StageRun> start(
        Host& host, Alerts alerts, AlertVisitor visit, OutcomeBuilder finish, Stage::Next next);

    StageOutcome interrupt(Interruption interruption) override;

private:
    BatchedAlertRun(Host& host, Alerts alerts, AlertVisitor visit, OutcomeBuilder finish, Stage::Next next);
    /// Visits the next batch. Returns true if alerts remain.
    bool visitNextBatch();
    void scheduleNextBatch();

    Host& m_host;
    Alerts m_alerts;
    AlertVisitor m_visit;
    OutcomeBuilder m_finish;
    Stage::Next m_next;
    std::size_t m_visitedCount = 0;
    Timer m_batchTimer;
};

} // namespace halab::alertmanager
