#include "alertmanager/notify/stages/freeze_stage.h"

#include "alertmanager/notify/stages/batched_alert_run.h"

#include <memory>
#include <utility>

namespace halab::alertmanager {

std::unique_ptr<StageRun> FreezeStage::start(Notification&, Alerts alerts, Next next)
{
    const auto frozen = std::make_shared<Alerts>();
    const auto freeze = [frozen, now = m_parts.host.clock().now()](const AlertPtr& alert) {
        auto copy = std::make_shared<Alert>(*alert);
        if (!copy->isResolvedAt(now))
            copy->endsAt = {};
        frozen->push_back(std::move(copy));
    };
    return BatchedAlertRun::start(
        m_parts.host, std::move(alerts), freeze, [frozen](const Alerts&) { return goOn(std::move(*frozen)); },
        std::move(next));
}

} // namespace halab::alertmanager
