// Fuzzes the input file of `halab test notifications`. The result must have either an error or test case results.

#include "fuzz/fuzz.h"
#include "host/world.h"
#include "routetest/route_tests.h"

using namespace halab;

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const auto world = makeSimulatedWorld();
    auto& host = world->addHost({.name = "tester",
        .mountedFiles = {{"/t/tests.yml", std::string(fuzz::bytesOf(data, size))},
            {"/t/rules.yml", "groups: [{name: g, rules: [{alert: Down, expr: up == 0, for: 2m}]}]"},
            {"/t/alertmanager.yml",
                "route: {receiver: mail, routes: [{matchers: [team=db], receiver: pager, group_by: [a]}]}\n"
                "inhibit_rules: [{source_matchers: [severity=page], target_matchers: [severity=warning], equal: [a]}]\n"
                "receivers: [{name: mail, webhook_configs: [{url: 'http://hook'}]}, {name: pager}]\n"}}});
    const auto ignore = [](std::string_view) {};
    const prometheus::Options options(prometheus::newestVerifiedRelease());
    const auto suites = routetest::runTests(host, {"/t/tests.yml"}, {.out = ignore, .error = ignore},
        {.configFile = "/t/alertmanager.yml",
            .casePatterns = {},
            .alertmanagerTraits = alertmanager::newestVerifiedRelease(),
            .prometheusOptions = options});
    fuzz::require(suites && suites->front().cases.empty() != suites->front().error.empty());
    return 0;
}
