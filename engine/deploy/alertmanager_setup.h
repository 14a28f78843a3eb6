#pragma once

// Whom an Alertmanager tells, and when. Takes what any version knows.

#include "alertmanager/defaults.h"
#include "alertmanager/traits.h"
#include "base/time.h"
#include "deploy/place.h"
#include "model/matcher.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

struct Integration {
    std::string type; ///< "webhook"
    std::string settings; ///< all that it says, in one order
    Text url; ///< where it sends to: of a webhook, of Opsgenie, of Teams; empty where the file does not say it
    std::optional<Duration> timeout;
    Place place;
};

struct Receiver {
    Text name;
    std::vector<Integration> integrations;
};

/// With all that it inherits.
struct Route {
    Text receiver;
    std::vector<model::Matcher> matchers; ///< its own
    bool areMatchersKnown = true;
    std::vector<std::string> groupBy;
    Duration groupWait = alertmanager::defaultGroupWait;
    Duration groupInterval = alertmanager::defaultGroupInterval;
    Duration repeatInterval = alertmanager::defaultRepeatInterval;
    /// Where the value is written; the route's own place for a default.
    Place groupWaitPlace, groupIntervalPlace, repeatIntervalPlace;
    bool continues = false;
    std::vector<Route> routes;
    Place place;
};

struct AlertmanagerSetup {
    Place place;
    Route route;
    std::vector<Receiver> receivers;

    const Receiver* receiver(std::string_view name) const;
    /// The routes that take an alert with these labels, as the program finds them. None if that cannot be known.
    std::vector<const Route*> routesOf(const std::map<std::string, std::string>& labels) const;
};

/// Reads the routes with the parser of `release`, but tolerates placeholders and mistakes.
AlertmanagerSetup readAlertmanagerSetup(
    const Document& document, const alertmanager::Traits& release = alertmanager::newestRelease());

} // namespace halab::deploy
