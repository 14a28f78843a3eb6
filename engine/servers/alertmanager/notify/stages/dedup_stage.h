#pragma once

#include "alertmanager/notify/stages/stage.h"

namespace halab::alertmanager {

/// Looks into the notification log and ends the flush where the receiver knows everything already.
class DedupStage : public Stage {
public:
    using Stage::Stage;
    std::unique_ptr<StageRun> start(Notification& notification, Alerts alerts, Next next) override;

private:
    StageOutcome covered(const Notification& notification, const LogEntry& entry, const Alerts& alerts) const;
};

LogReceiver logReceiver(const Notification& notification);

} // namespace halab::alertmanager
