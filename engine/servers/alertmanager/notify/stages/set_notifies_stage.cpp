#include "alertmanager/notify/stages/set_notifies_stage.h"

#include "alertmanager/notify/stages/dedup_stage.h"
#include "base/i18n.h"
#include "host/vocabulary.h"

namespace halab::alertmanager {

std::unique_ptr<StageRun> SetNotifiesStage::start(Notification& notification, Alerts alerts, Next next)
{
    m_parts.log.log(notification.flush.groupKey, logReceiver(notification), notification.firing, notification.resolved,
        2 * notification.flush.repeatInterval, notification.receiverData);
    if (!notification.isSent) {
        next(endSkipped(reason::nothingToSend,
            I18n::tr("All alerts are resolved, and send_resolved is off for this integration."), alerts));
        return nullptr;
    }
    const auto firing = static_cast<int>(notification.firing.size());
    const bool tellsResolved = !notification.resolved.empty() && notification.integration->sendResolved;
    auto text = formatText(tellsResolved
            ? I18n::tr(
                  "Sent %n firing alert and %1 resolved: %2|Sent %n firing alerts and %1 resolved: %2", nullptr, firing)
            : I18n::tr("Sent %n firing alert: %2|Sent %n firing alerts: %2", nullptr, firing),
        {std::to_string(notification.resolved.size()), notification.explanation});
    if (notification.attempts > 1)
        text = formatText(I18n::tr("%1, on attempt %2"), {text, std::to_string(notification.attempts)});
    auto outcome = endSkipped(notification.reason, text + ".", alerts);
    outcome.end->outcome = Decision::Outcome::Sent;
    next(std::move(outcome));
    return nullptr;
}

} // namespace halab::alertmanager
