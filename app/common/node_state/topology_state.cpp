#include "common/node_state/topology_state.h"

#include <algorithm>
#include <tuple>

namespace halab::app {

const NodeCardState* TopologyState::findCard(const std::string& node) const
{
    const auto found = cards.find(node);
    return found == cards.end() ? nullptr : &found->second;
}

int TopologyState::serverIndexOf(const std::string& server) const
{
    const auto found = std::ranges::find(servers, server);
    return found == servers.end() ? -1 : int(found - servers.begin());
}

std::map<std::string, std::set<std::string>> TopologyState::senders() const
{
    std::map<std::string, std::set<std::string>> out;
    for (const auto& [name, card] : cards) {
        if (!card.phone)
            continue;
        auto& nodes = out[name];
        for (const auto& notification : card.phone->recentNotifications)
            if (!notification.isFromEarlierStep && notification.kind != PhoneNotification::Kind::Failed)
                nodes.insert(notification.sender);
    }
    return out;
}

int TopologyState::tokenSlotsWanted() const
{
    return std::ranges::any_of(tokens, [](const auto& entry) { return entry.second.size() > 1; }) ? 2 : 1;
}

bool TopologyState::hasSameParts(const TopologyState& other) const
{
    const auto partsOf = [](const auto& entry) {
        const NodeCardState& card = entry.second;
        return std::make_tuple(entry.first, card.strip.has_value(), card.scrapeCounts.size(), card.log.has_value(),
            card.silences.has_value(), card.phone.has_value());
    };
    return parts == other.parts &&
        std::ranges::equal(tokens, other.tokens, [](const auto& a, const auto& b) { return a.first == b.first; }) &&
        std::ranges::equal(cards, other.cards, {}, partsOf, partsOf);
}

} // namespace halab::app
