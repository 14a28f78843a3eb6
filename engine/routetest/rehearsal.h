#pragma once

// One case, played by the store, dispatcher and pipeline of one Alertmanager in a simulated world. Each integration
// writes its message, and none sends it. Files of secrets are never read.

#include "alertmanager/notify/notifier.h"
#include "prometheus/ruletest/rule_test_group.h"
#include "routetest/routing.h"

namespace halab::deploy::routetest {

/// What happened in it. Times count from the start of the case.
struct Rehearsal {
    struct Notification {
        Duration at{};
        std::string receiver, integration, status; ///< "pager", "slack[0]", "firing"
        const Route* route = nullptr;
        model::Labels group;
        Result<alertmanager::Notifier::Draft> draft;
    };
    struct Group {
        const Route* route = nullptr;
        model::Labels labels;
        int alerts = 0;
    };
    /// An alert, and what became of it.
    struct Story {
        std::string origin; ///< "rules.yml:4: {…} fires after 5m"
        std::optional<Duration> firedAt; ///< none: it was only pending
        std::map<int, std::string> held; ///< by Route::index(): what kept it back at its first flush; empty = nothing
    };

    std::vector<Notification> notifications;
    std::vector<Group> groups; ///< with alerts that fire at the end
    std::map<model::Labels, Story> alerts;
};

struct RehearsalParts {
    const Routing& routing;
    const TestFile& file;
    const Names& templates; ///< patterns, as seen from the working folder
    const prometheus::RuleTestContext& rules; ///< its host has the files
};

/// An error if a rule or the input is wrong, or if the case is too large.
Result<Rehearsal> rehearse(const RehearsalParts& parts, const TestCase& test);

} // namespace halab::deploy::routetest
