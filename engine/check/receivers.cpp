// Lint rules for notifications that reach nobody.

#include "base/ascii.h"
#include "base/url.h"
#include "base/words.h"
#include "check/families.h"
#include "check/server_facts.h"

#include <algorithm>
#include <array>

namespace halab::deploy::lint {

namespace receivers {

void lookForLabReceiver(const View& view, Report& report)
{
    constexpr std::string_view labName = "webhook";
    constexpr std::uint16_t labPort = 8080;
    for (const Server& server : view.deployment().servers) {
        if (!server.alertmanager)
            continue;
        for (const Receiver& receiver : server.alertmanager->receivers)
            for (const Integration& one : receiver.integrations) {
                const auto url = parseUrl(one.url.value);
                if (!url || url->host != labName || url->port != labPort)
                    continue;
                const Reach reach = view.reach(server, {.value = "webhook:8080", .place = {}}, Kind::Other);
                if (!reach.servers.empty() || reach.front != nullptr)
                    continue;
                report.add({&server}, one.url.place,
                    Words::tr("Notifications still go to the lab's webhook, which does not exist here."));
                return; // one finding is enough
            }
    }
}

/// Returns true if a name such as "null" or "blackhole" shows that the receiver discards alerts on purpose.
bool meansToDrop(std::string_view name)
{
    constexpr std::array<std::string_view, 9> words{
        "null", "none", "blackhole", "black-hole", "black_hole", "silent", "drop", "devnull", "noop"};
    const std::string lower = lowerAscii(std::string(name));
    return std::ranges::any_of(words, [&](std::string_view word) { return lower.find(word) != std::string::npos; });
}

bool isEmpty(const AlertmanagerSetup& setup, const Route& route)
{
    const Receiver* receiver = setup.receiver(route.receiver.value);
    return route.receiver.known && receiver != nullptr && receiver->integrations.empty();
}

/// Returns false if a child route without matchers takes all alerts.
bool isRootReached(const Route& root)
{
    return std::ranges::none_of(
        root.routes, [](const Route& one) { return one.matchers.empty() && one.areMatchersKnown && !one.continues; });
}

void add(const Route& route, Report& report)
{
    report.add(route.receiver.place.line > 0 ? route.receiver.place : route.place,
        filled(Words::tr("The receiver %1 has no integrations, so nobody is notified of these alerts."),
            {route.receiver.value}));
}

void lookForNobodyTold(const View& view, Report& report)
{
    for (const Server& server : view.deployment().servers) {
        if (!server.alertmanager)
            continue;
        const AlertmanagerSetup& setup = *server.alertmanager;
        if (isRootReached(setup.route) && isEmpty(setup, setup.route)) {
            add(setup.route, report);
            continue;
        }
        for (const std::string severity : {"critical", "page"}) {
            const auto routes = setup.routesOf({{"alertname", "Any"}, {"severity", severity}});
            const bool isToldToNobody = !routes.empty() && std::ranges::all_of(routes, [&](const Route* route) {
                return isEmpty(setup, *route) && !meansToDrop(route->receiver.value);
            });
            if (isToldToNobody)
                add(*routes.front(), report);
        }
    }
}

} // namespace receivers

const Rule labReceiverLeft{
    .id = "lab-receiver-left",
    .severity = Severity::Error,
    .found = "Notifications go to the webhook of the labs, http://webhook:8080. The deployment has no such server.",
    .happens = "The notifications fail. Alertmanager retries for a while and then drops them.",
    .fix = Words::marked("Configure your own receiver, for example e-mail, chat or an on-call service."),
    .evidence = "",
    .look = receivers::lookForLabReceiver,
};

const Rule nobodyIsTold{
    .id = "nobody-is-told",
    .severity = Severity::Warning,
    .found = "Alerts end at a receiver without integrations. The rule checks the root route, and the routes of alerts "
             "with severity critical or page. Below the root route, it accepts receivers with a name such as null, "
             "none, blackhole, silent or drop.",
    .happens = "Alertmanager flushes the groups and logs them as done, but nobody is notified.",
    .fix = Words::marked("Add an integration to the receiver. If nobody should be notified, add the comment \"# halab: "
                         "allow nobody-is-told\"."),
    .evidence = "",
    .look = receivers::lookForNobodyTold,
};

} // namespace halab::deploy::lint
