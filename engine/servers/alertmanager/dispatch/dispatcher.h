#pragma once

// Sorts alerts into groups and flushes each group in its own rhythm.
// Source: Alertmanager 0.25 dispatch/dispatch.go (spec §3.2, §3.3).

#include "alertmanager/dispatch/aggregation_group.h"
#include "alertmanager/dispatch/route.h"
#include "alertmanager/notify/pipeline.h"
#include "alertmanager/provider/alerts.h"
#include "exposition/registry.h"
#include "host/host.h"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace halab::alertmanager {

class Dispatcher {
public:
    struct Parts {
        Host& host;
        AlertStore& alerts;
        const Config& config;
        Pipeline& pipeline;
        Peer* peer = nullptr; ///< nullptr: not clustered
        exposition::Registry& metrics;
        const Traits& traits;
        std::optional<Time> flushesFrom = {}; ///< of --dispatch.start-delay
        Duration maintenanceInterval = std::chrono::seconds{30}; ///< in which groups that have ended are cleared away
        bool showsDebugLines = true; ///< whether the console of a node by itself does
    };

    /// Takes in the alerts of the store and listens to it from now on.
    explicit Dispatcher(Parts parts);
    ~Dispatcher();

    /// For a reload or a shutdown: cancels what is under way, each with its decision. Nothing happens afterwards.
    void stop();

    /// The order in which the API shows groups: by labels, then receiver.
    struct GroupKey {
        const Route* route = nullptr;
        model::Labels labels;
        bool operator<(const GroupKey& other) const;
    };
    using Groups = std::map<GroupKey, std::unique_ptr<AggregationGroup>>;
    const Groups& groups() const { return m_groups; }

    /// Where a walk over the alerts of all groups has come to: behind this alert of this group.
    struct Place {
        GroupKey group; ///< without a route: before the first
        AlertKey alert;
    };
    /// Goes on with the walk by at most `count` alerts; false at its end. What comes and
    /// goes between two calls is seen or not.
    bool walk(Place& place, std::size_t count, const std::function<bool(const AggregationGroup&)>& enters,
        const std::function<void(const AggregationGroup&, const Alert&)>& visit) const;

    const Route& route() const { return *m_route; }

private:
    void process(const AlertPtr& alert);
    void cleanUp();
    void scheduleCleanUp();

    Parts m_parts;
    GroupParts m_groupParts;
    std::unique_ptr<Route> m_route;
    Groups m_groups;
    exposition::Scalar& m_groupCount;
    exposition::Summary& m_processing;
    AlertStore::Subscription m_subscription;
    Timer m_cleanUp;
};

} // namespace halab::alertmanager
