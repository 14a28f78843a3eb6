#pragma once

#include "alertmanager/notify/stages/stage.h"

namespace halab::alertmanager {

/// Passes on copies of the alerts, with the end time cleared for those that are firing when the flush begins. This
/// keeps them from resolving later in the pipeline (Alertmanager 0.25, aggrGroup.flush).
class FreezeStage : public Stage {
public:
    using Stage::Stage;
    std::unique_ptr<StageRun> start(Notification& notification, Alerts alerts, Next next) override;
};

} // namespace halab::alertmanager
