#include "lab/pilot/variation_focus.h"

#include "host/vocabulary.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <set>

namespace halab::lab {

namespace {

void removeOtherAlerts(NodeView& node, const std::string& subject)
{
    if (!node.alerts)
        return;
    std::erase_if(
        *node.alerts, [&](const model::HeldAlert& alert) { return !alert.labels.toString().contains(subject); });
    node.alertsFiring = int(std::ranges::count_if(*node.alerts,
        [](const model::HeldAlert& alert) { return !alert.isResolved && alert.phase != model::AlertPhase::Pending; }));
    if (node.alerts->empty())
        node.badge = node.badgeKind = {};
}

} // namespace

void focusOnAlert(VariationResult& result, const std::string& subject)
{
    std::erase_if(result.events, [&](const Event& event) {
        const auto labels = field::labels(event) + field::group(event);
        return !labels.empty() && !labels.contains(subject);
    });
    std::set<std::string> omitted;
    std::size_t receiverCount = 0;
    for (const auto& node : result.frames.front()->nodes)
        if (node.kind == NodeKind::Receiver && ++receiverCount > 1)
            omitted.insert(node.name);
    for (const auto& event : result.events)
        if (event.kind == kind::notificationReceived)
            omitted.erase(event.node);
    result.diagram.phone = receiverCount - omitted.size() == 1; // two phones leave no room for the alerts

    for (auto& frame : result.frames) {
        auto narrowed = *frame;
        std::erase_if(narrowed.nodes, [&](const NodeView& node) { return omitted.contains(node.name); });
        std::erase_if(narrowed.links, [&](const LinkView& link) { return omitted.contains(link.to); });
        for (auto& node : narrowed.nodes)
            removeOtherAlerts(node, subject);
        frame = std::make_shared<const Snapshot>(std::move(narrowed));
    }
}

} // namespace halab::lab
