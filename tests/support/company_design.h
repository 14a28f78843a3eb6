#pragma once

// The edits that make a company's pair from an empty canvas: two machines, two jobs, a rule and three receivers.

#include "cluster/design/design_links.h"
#include "cluster/design/forms/design_form.h"

#include <string>
#include <vector>

namespace halab::test {

inline halab::lab::DesignEdit addPart(halab::lab::PartKind kind, halab::lab::FormValues values)
{
    return halab::lab::makePartEdit(halab::lab::DesignEdit::configure, {.kind = kind}, std::move(values));
}

inline std::string numberedAddresses(const std::string& stem, int count, const std::string& port)
{
    std::string out;
    for (int i = 1; i <= count; ++i)
        out += stem + std::to_string(i) + ".example.org:" + port + "\n";
    return out;
}

/// The job "node" gets five sixths of the targets.
inline std::vector<halab::lab::DesignEdit> companyDesignEdits(int targets = 12)
{
    using enum halab::lab::PartKind;
    const halab::lab::DesignEdit prometheus{.verb = halab::lab::DesignEdit::addNode, .name = "prometheus"},
        alertmanager{.verb = halab::lab::DesignEdit::addNode, .name = "alertmanager"};
    return {addPart(Machine, {{"name", "mon1.example.org"}, {"address", "10.0.0.11"}}),
        addPart(Machine, {{"name", "mon2.example.org"}, {"address", "10.0.0.12"}}), prometheus, alertmanager,

        prometheus, alertmanager,
        addPart(Targets, {{"name", "node"}, {"addresses", numberedAddresses("web", targets - targets / 6, "9100")}}),
        addPart(Targets,
            {{"name", "shop"}, {"addresses", numberedAddresses("api", targets / 6, "8443")}, {"scheme", "https"}}),
        addPart(Rule,
            {{"name", "ShopDown"}, {"expression", R"(sum(up{job="shop"}) == 0)"}, {"for", "1m"},
                {"severity", "critical"}}),
        addPart(Receiver, {{"name", "team"}, {"service", "slack"}, {"channel", "#alerts"}}),
        addPart(Receiver, {{"name", "on-call"}, {"service", "pagerduty"}, {"matchers", R"(severity="critical")"}}),
        addPart(Receiver, {{"name", "heartbeat"}, {"service", "heartbeat"}})};
}

} // namespace halab::test
