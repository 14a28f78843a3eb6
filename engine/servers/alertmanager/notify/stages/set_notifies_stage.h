#pragma once

#include "alertmanager/notify/stages/stage.h"

namespace halab::alertmanager {

/// Writes what was said into the notification log, from where gossip takes it to the peers.
class SetNotifiesStage : public Stage {
public:
    using Stage::Stage;
    std::unique_ptr<StageRun> start(Notification& notification, Alerts alerts, Next next) override;
};

} // namespace halab::alertmanager
