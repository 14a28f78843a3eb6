#include "pairing/rollout/receiver_tests.h"

#include "export/configuration/pair_needs.h"
#include "export/documents/route_examples.h"
#include "export/review/matcher_examples.h"
#include "lint/server_facts.h"

#include <algorithm>

namespace halab::pairing {

namespace {

void collectTestAlerts(const deploy::DeployedRoute& route, model::Labels labels, std::vector<model::Labels>& out)
{
    labels = exports::withExampleValues(std::move(labels), route.matchers);
    out.push_back(labels);
    if (!labels.has(model::alertNameLabel))
        out.back().set(model::alertNameLabel, "PairTest");
    for (const deploy::DeployedRoute& child : route.routes)
        collectTestAlerts(child, labels, out);
}

} // namespace

void addReceiverTests(const PairDraft& draft, MachineSync& sync)
{
    constexpr std::size_t alertsMax = 500;
    constexpr Duration deliveryTime = std::chrono::seconds{5};
    const PairMember second = draft.members(ServerKind::Alertmanager).back();
    if (!second->alertmanager)
        return;
    const deploy::AlertmanagerSetup& setup = *second->alertmanager;
    const std::string heartbeat = exports::chooseHeartbeatName(
        draft.first(ServerKind::Prometheus)->prometheus.value_or(deploy::PrometheusSetup()));
    const Duration turn = lint::durationOfFlag(*second.server, "cluster.peer-timeout", alertmanager::defaultPeerTimeout)
                              .value_or(alertmanager::defaultPeerTimeout);
    std::set<std::string> untried;
    for (const deploy::DeployedReceiver& receiver : setup.receivers)
        if (!receiver.integrations.empty() && setup.route.namesReceiver(receiver.name.value))
            untried.insert(receiver.name.value);
    std::vector<model::Labels> alerts;
    collectTestAlerts(setup.route, {}, alerts);
    alerts.resize(std::min(alerts.size(), alertsMax));
    for (const model::Labels& alert : alerts) {
        const auto examples = exports::routeExampleAlerts(setup, {alert}, 1);
        if (examples.empty())
            continue;
        std::vector<std::string> receivers;
        std::set<std::string> types;
        ReceiverTest test{.receiver = {}, .labels = examples.front().arguments};
        for (const deploy::DeployedRoute* route : setup.matchingRoutes({alert.begin(), alert.end()})) {
            if (untried.erase(route->receiver.value) == 0)
                continue;
            receivers.push_back(route->receiver.value);
            for (const deploy::DeployedIntegration& integration : setup.receiver(route->receiver.value)->integrations)
                types.insert(integration.type);
            test.earliest = std::max(test.earliest, route->groupWait + turn + deliveryTime);
            test.latest = std::max(test.latest, test.earliest + route->groupInterval); // if its group exists already
        }
        test.receiver = joined(receivers);
        test.integrations = joined(types, "|");
        if (!receivers.empty() && examples.front().alertName != heartbeat)
            sync.receiverTests.push_back(std::move(test));
    }
    sync.receiversWithoutTest.assign(untried.begin(), untried.end());
}

} // namespace halab::pairing
