#include "alertmanager/notify/stages/batched_alert_run.h"

#include "base/i18n.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <utility>

namespace halab::alertmanager {

namespace {

constexpr std::size_t alertsPerBatch = 2000;

} // namespace

BatchedAlertRun::BatchedAlertRun(Host& host, Alerts alerts, AlertVisitor visit, OutcomeBuilder finish, Stage::Next next)
    : m_host(host)
    , m_alerts(std::move(alerts))
    , m_visit(std::move(visit))
    , m_finish(std::move(finish))
    , m_next(std::move(next))
{
}

std::unique_ptr<StageRun> BatchedAlertRun::start(
    Host& host, Alerts alerts, AlertVisitor visit, OutcomeBuilder finish, Stage::Next next)
{
    std::unique_ptr<BatchedAlertRun> run(
        new BatchedAlertRun(host, std::move(alerts), std::move(visit), std::move(finish), std::move(next)));
    if (run->visitNextBatch()) {
        run->scheduleNextBatch();
        return run;
    }
    run->m_next(run->m_finish(run->m_alerts));
    return nullptr;
}

bool BatchedAlertRun::visitNextBatch()
{
    const auto end = std::min(m_alerts.size(), m_visitedCount + alertsPerBatch);
    for (; m_visitedCount < end; ++m_visitedCount)
        m_visit(m_alerts[m_visitedCount]);
    return end < m_alerts.size();
}

void BatchedAlertRun::scheduleNextBatch()
{
    m_batchTimer = m_host.clock().after({}, [this] {
        if (visitNextBatch())
            return scheduleNextBatch();
        const auto next = std::move(m_next); // The callback may destroy this object.
        next(m_finish(m_alerts));
    });
}

StageOutcome BatchedAlertRun::interrupt(Interruption interruption)
{
    if (interruption == Interruption::Stopped)
        return endFailed(reason::canceled, I18n::tr("A reload or a shutdown stopped the flush."),
            {ErrorKind::Canceled, "context canceled", {}}, m_alerts);
    return endFailed(reason::timedOut, I18n::tr("The flush reached its time limit before all alerts were checked."),
        {ErrorKind::Timeout, "context deadline exceeded", {}}, m_alerts);
}

} // namespace halab::alertmanager
