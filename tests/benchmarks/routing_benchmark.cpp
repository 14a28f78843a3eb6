// Measures how the table "Who gets what" scales: its evaluation and its texts, with ten times the rules and routes.

#include "base/text.h"
#include "convert/routing_texts.h"
#include "support/design_texts.h"

#include <algorithm>
#include <cstdio>
#include <ctime>

using namespace halab;

namespace {

/// Returns the processor time in milliseconds for a design with one route and five rules for each team.
double measureTable(int teams)
{
    constexpr int rulesPerTeam = 5, runs = 7;
    auto design = test::makeCompanyDesign();
    QString routes, rules;
    for (int i = 0; i < teams; ++i)
        routes += QStringLiteral("  - {receiver: team, matchers: [team=t%1]}\n").arg(i);
    for (int i = 0; i < teams * rulesPerTeam; ++i)
        rules += QStringLiteral("  - {alert: A%1, expr: node_load1 > %1, labels: {team: t%2}}\n").arg(i).arg(i % teams);
    test::typeIntoFiles(design, "  routes:\n=>  routes:\n" + routes);
    test::typeIntoFiles(design, "  - alert: Watchdog=>" + rules + "  - alert: Watchdog");
    std::vector<double> times;
    std::size_t bytes = 0;
    for (int i = 0; i < runs; ++i) {
        const std::clock_t start = std::clock();
        const auto routing = convert::evaluateRouting(design);
        for (const auto& arrivals : convert::listArrivals(routing))
            bytes += convert::describeAlerts(routing, arrivals).size();
        times.push_back(1000.0 * double(std::clock() - start) / CLOCKS_PER_SEC);
    }
    std::printf("%d routes, %d rules, %zu bytes of text: %.1f ms\n", teams, teams * rulesPerTeam, bytes / runs,
        std::ranges::min(times));
    return std::ranges::min(times);
}

} // namespace

int main()
{
    const double small = measureTable(20), large = measureTable(200);
    std::printf("ratio: %.1f\n", large / small);
}
