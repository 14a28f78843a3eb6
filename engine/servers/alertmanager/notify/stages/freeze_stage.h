#pragma once

#include "alertmanager/notify/stages/stage.h"
#include "host/host.h"

namespace halab::alertmanager {

/// Passes on copies of the alerts, with the end time cleared for those that are firing when the flush begins. This
/// keeps them from resolving later in the pipeline (Alertmanager 0.25, aggrGroup.flush).
class FreezeStage : public Stage {
public:
    explicit FreezeStage(Host& host)
        : m_host(host)
    {
    }
    std::unique_ptr<StageRun> start(Notification& notification, Alerts alerts, Next next) override;

private:
    Host& m_host;
};

} // namespace halab::alertmanager
