#pragma once

#include "alertmanager/notify/stages/stage.h"

namespace halab::alertmanager {

/// The waits between attempts: 500 ms × 1.5ⁿ, each ±50 %, at most a minute (the original's exponential ticker).
class Backoff {
public:
    explicit Backoff(Random& random)
        : m_random(random)
    {
    }
    Duration next();

private:
    Random& m_random;
    double m_seconds = 0.5;
};

/// Sends, again and again, until it is taken, refused, or the flush ends.
class RetryStage : public Stage {
public:
    using Stage::Stage;
    std::unique_ptr<StageRun> start(Notification& notification, Alerts alerts, Next next) override;
};

} // namespace halab::alertmanager
