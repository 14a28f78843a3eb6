#include "alertmanager/notify/stages/each_alert.h"

#include "base/words.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <utility>

namespace halab::alertmanager {

namespace {

constexpr std::size_t alertsPerTurn = 2000;

} // namespace

EachAlert::EachAlert(Host& host, Alerts alerts, Visit visit, Finish finish, Stage::Next next)
    : m_host(host)
    , m_alerts(std::move(alerts))
    , m_visit(std::move(visit))
    , m_finish(std::move(finish))
    , m_next(std::move(next))
{
}

std::unique_ptr<StageRun> EachAlert::start(Host& host, Alerts alerts, Visit visit, Finish finish, Stage::Next next)
{
    std::unique_ptr<EachAlert> run(
        new EachAlert(host, std::move(alerts), std::move(visit), std::move(finish), std::move(next)));
    if (run->visitSome()) {
        run->goOnLater();
        return run;
    }
    run->m_next(run->m_finish(run->m_alerts));
    return nullptr;
}

bool EachAlert::visitSome()
{
    const auto end = std::min(m_alerts.size(), m_visited + alertsPerTurn);
    for (; m_visited < end; ++m_visited)
        m_visit(m_alerts[m_visited]);
    return end < m_alerts.size();
}

void EachAlert::goOnLater()
{
    m_turn = m_host.clock().after({}, [this] {
        if (visitSome())
            return goOnLater();
        const auto next = std::move(m_next); // The callback may destroy this object.
        next(m_finish(m_alerts));
    });
}

StageOutcome EachAlert::interrupt(Interruption why)
{
    if (why == Interruption::Stopped)
        return endFailed(reason::canceled, Words::tr("A reload or a shutdown stopped the flush."),
            {ErrorKind::Canceled, "context canceled", {}}, m_alerts);
    return endFailed(reason::timedOut, Words::tr("The flush reached its time limit before all alerts were checked."),
        {ErrorKind::Timeout, "context deadline exceeded", {}}, m_alerts);
}

} // namespace halab::alertmanager
