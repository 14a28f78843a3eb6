#include "settings/severities.h"

#include <algorithm>

namespace halab::deploy {

std::string findRoutedUrgentSeverity(const AlertmanagerSetup& setup)
{
    const auto routes = setup.route.flattened();
    for (const std::string_view severity : urgentSeverities) {
        const auto asksForIt = [&](const model::Matcher& matcher) {
            return matcher.name() == "severity" && matcher.matches(severity) &&
                !matcher.matches(std::string_view("any other"));
        };
        for (const DeployedRoute* route : routes) {
            const auto* receiver =
                std::ranges::any_of(route->matchers, asksForIt) ? setup.receiver(route->receiver.value) : nullptr;
            if (receiver != nullptr && !receiver->integrations.empty())
                return std::string(severity);
        }
    }
    return {};
}

} // namespace halab::deploy
