#include "common/node_state/topology_state.h"

#include "base/i18n.h"
#include "base/text.h"
#include "explain/history/group_history.h"

#include <algorithm>
#include <string_view>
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

std::string alertTitle(std::string_view name, std::string_view instance)
{
    constexpr std::size_t titleMax = 200;
    // Omit default ports. Other ports stay, because they distinguish an alert about app:9100 from one about app.
    for (const std::string_view defaultPort : {":80", ":8080", ":9090", ":9093"})
        if (instance.ends_with(defaultPort))
            instance.remove_suffix(defaultPort.size());
    std::string out(name);
    if (!name.empty() && !instance.empty())
        out.append(" · ").append(instance);
    return out.substr(0, titleMax);
}

std::string alertTitle(const Event& event)
{
    auto name = event.fieldText("alertname"),
         instance = event.fieldText(event.field("instance") ? "instance" : "instances");
    if (name.empty()) {
        auto labels = explain::parseGroupKey(event.fieldText("group")).values;
        name = labels["alertname"];
        instance = labels["instance"];
    }
    const auto alerts = event.fieldInteger("firing") + event.fieldInteger("resolved");
    const bool isMixed = event.fieldInteger("firing") > 0 && event.fieldInteger("resolved") > 0;
    if (isMixed)
        return alertTitle(name,
            formatText(I18n::tr("%1 firing, %2 resolved", "alerts"),
                {std::to_string(event.fieldInteger("firing")), std::to_string(event.fieldInteger("resolved"))}));
    if (alerts > 1)
        return alertTitle(name, I18n::tr("%n alert|%n alerts", nullptr, int(alerts)));
    return alertTitle(name, instance.find(", ") == std::string::npos ? instance : std::string());
}

} // namespace halab::app
