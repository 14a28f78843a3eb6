#pragma once

#include "alertmanager/notify/stages/stage.h"

namespace halab::alertmanager {

/// Waits position × peer timeout, so that the members of a cluster send one after the other and
/// the later ones find the earlier one's log entry. Without a cluster it does not wait.
class WaitStage : public Stage {
public:
    using Stage::Stage;
    std::unique_ptr<StageRun> start(Notification& notification, Alerts alerts, Next next) override;
};

} // namespace halab::alertmanager
