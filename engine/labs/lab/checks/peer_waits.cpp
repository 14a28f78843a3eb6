#include "lab/checks/peer_waits.h"

#include "host/vocabulary.h"
#include "lab/evidence/node_availability.h"
#include "tracking/event_fields.h"

namespace halab::lab {

std::map<std::string, Time> findPeerDeadlines(const std::vector<const Event*>& notifications, const Evidence& evidence)
{
    constexpr Duration margin = std::chrono::milliseconds{500}; // peers flush almost, but not exactly, together
    std::map<std::string, Time> out;
    for (const auto* notification : notifications) {
        if (notification->kind != kind::notificationReceived)
            continue;
        for (const auto& wait : evidence.events().of(kind::notifyWait)) {
            if (wait.at > notification->at + margin)
                break;
            const Time end = wait.at + field::wait(wait);
            if (end > notification->at && field::group(wait) == field::group(*notification) &&
                !isNodeUnavailable(evidence.state(wait.node)))
                out[wait.node] = end + margin;
        }
    }
    return out;
}

} // namespace halab::lab
