#pragma once

#include "alertmanager/notify/stages/stage.h"

namespace halab::alertmanager {

/// Waits until the cluster has settled: before that, the notification log may lack what peers know.
class GossipSettleStage : public Stage {
public:
    using Stage::Stage;
    std::unique_ptr<StageRun> start(Notification& notification, Alerts alerts, Next next) override;
};

} // namespace halab::alertmanager
