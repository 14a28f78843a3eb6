#pragma once

// The stages that take alerts out: inhibition, time intervals, silences. An end at one of them
// is a success: what is muted counts as dealt with, and no log entry is written.

#include "alertmanager/notify/stages/stage.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::alertmanager {

/// The names of the time intervals that mute a route at `now`: those of `mute` that hold, or else all of `active` where
/// none of them holds. Empty: it is not muted.
std::vector<std::string> intervalsThatMute(const Config& config, const std::vector<std::string>& mute,
    const std::vector<std::string>& active, Time now);

class InhibitStage : public Stage {
public:
    using Stage::Stage;
    std::unique_ptr<StageRun> start(Notification& notification, Alerts alerts, Next next) override;
};

class SilenceStage : public Stage {
public:
    using Stage::Stage;
    std::unique_ptr<StageRun> start(Notification& notification, Alerts alerts, Next next) override;
};

/// When a route's time intervals next begin or end, remembered until then: it takes some hundred looks at the calendar.
class IntervalChanges {
public:
    std::optional<Time> after(const Config& config, const std::vector<std::string>& names, Time now);

private:
    struct Known {
        Time from = zeroTime;
        std::optional<Time> change;
    };
    std::map<std::vector<std::string>, Known> m_known;
};

/// Ends the flush outside all of the route's active intervals, if it has any.
class TimeActiveStage : public Stage {
public:
    using Stage::Stage;
    std::unique_ptr<StageRun> start(Notification& notification, Alerts alerts, Next next) override;

private:
    IntervalChanges m_changes;
};

/// Ends the flush inside any of the route's mute intervals.
class TimeMuteStage : public Stage {
public:
    using Stage::Stage;
    std::unique_ptr<StageRun> start(Notification& notification, Alerts alerts, Next next) override;

private:
    IntervalChanges m_changes;
};

} // namespace halab::alertmanager
