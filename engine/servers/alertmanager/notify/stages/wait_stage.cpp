#include "alertmanager/notify/stages/wait_stage.h"

#include "base/human_duration.h"
#include "base/i18n.h"
#include "host/vocabulary.h"

#include <utility>

namespace halab::alertmanager {

namespace {

class WaitRun : public StageRun {
public:
    WaitRun(Host& host, Duration wait, int position, Alerts alerts, Stage::Next next)
        : m_position(position)
        , m_alerts(std::move(alerts))
        , m_next(std::move(next))
    {
        m_timer = host.clock().after(wait, [this] {
            const auto next = std::move(m_next);
            next(goOn(std::move(m_alerts)));
        });
    }

    StageOutcome interrupt(Interruption why) override
    {
        const auto position = std::to_string(m_position);
        if (why == Interruption::Stopped)
            return endFailed(reason::canceled,
                formatText(
                    I18n::tr("A reload or a shutdown stopped the flush while this node was waiting at position %1."),
                    {position}),
                {ErrorKind::Canceled, "context canceled", {}}, m_alerts);
        return endFailed(reason::waiting,
            formatText(I18n::tr("The flush reached its time limit while this node was still waiting at position %1."),
                {position}),
            {ErrorKind::Timeout, "context deadline exceeded", {}}, m_alerts);
    }

private:
    int m_position;
    Alerts m_alerts;
    Stage::Next m_next;
    Timer m_timer;
};

} // namespace

std::unique_ptr<StageRun> WaitStage::start(Notification& notification, Alerts alerts, Next next)
{
    notification.position = m_parts.peer ? m_parts.peer->position() : -1;
    const auto wait = m_parts.peer ? m_parts.peer->ownWait() : Duration{};
    notification.waitStart = m_parts.host.clock().elapsed();
    notification.waitEnd = notification.waitStart + wait;
    if (wait <= Duration{}) {
        next(goOn(std::move(alerts)));
        return nullptr;
    }
    m_parts.host.trace().record(kind::notifyWait,
        {{"group", notification.flush.groupKey}, {"receiver", notification.flush.receiver},
            {"integration", notification.integration->label()}, {"position", std::int64_t{notification.position}},
            {"wait", seconds(wait)}},
        {},
        formatText(I18n::tr("At position %1 in the cluster, it waits %2 so that the peers before it can notify first."),
            {std::to_string(notification.position), formatHumanDuration(wait)}));
    return std::make_unique<WaitRun>(m_parts.host, wait, notification.position, std::move(alerts), std::move(next));
}

} // namespace halab::alertmanager
