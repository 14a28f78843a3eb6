// Lists the gaps of a deployment: those that readers recorded, and those implied by unknown values in the model.

#include "base/i18n.h"
#include "deploy/deployment.h"
#include "deploy/gaps.h"
#include "redact/messages.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace halab::deploy {

namespace {

/// Adds a gap to `gaps` if the value of `flag` is assumed or unknown.
void addGapIfUncertain(const DeployedServer& server, const ServerFlag& flag, std::vector<Gap>& gaps)
{
    const SourceValue& text = flag.value;
    if (text.origin() < ValueOrigin::Assumed)
        return;
    const auto existing = std::ranges::find_if(gaps, [&](const Gap& gap) {
        return gap.aspect == ServerAspect::Flags && gap.location == text.location &&
            (gap.key == flag.name || (gap.key.empty() && server.areFlagsKnown));
    });
    if (existing != gaps.end()) {
        existing->key = flag.name;
        return;
    }
    gaps.push_back({.reason = text.known ? Gap::Reason::Assumed : Gap::Reason::Unknown,
        .aspect = ServerAspect::Flags,
        .location = text.location,
        .text =
            formatText(text.known ? I18n::tr("The value of %1 is assumed.") : I18n::tr("The value of %1 is not known."),
                {"--" + flag.name}),
        .key = flag.name});
}

/// Returns true for a flag value such as "$(POD_IP):9094". Such a value is not reported as unknown, because the address
/// changes at every start anyway and the port is known.
bool isPodIpAddressFlag(const ServerFlag& flag)
{
    const std::string& value = flag.value.value;
    return flag.name.ends_with("-address") && value.contains("$(") && value.rfind(':') != std::string::npos &&
        value.find_first_not_of("0123456789", value.rfind(':') + 1) == std::string::npos;
}

} // namespace

std::vector<Gap> gapsOf(const Deployment& deployment, const DeployedServer& server)
{
    std::vector<Gap> out = server.gaps;
    // Skips an aspect if the server already has a more specific gap about it.
    const auto addUnlessKnown = [&](bool isKnown, ServerAspect aspect, const SourceLocation& location,
                                    std::string text) {
        const auto coversAspect = [&](const Gap& gap) { return gap.aspect == aspect && gap.key.empty(); };
        if (!isKnown && std::ranges::none_of(server.gaps, coversAspect))
            out.push_back(
                {.reason = Gap::Reason::Unknown, .aspect = aspect, .location = location, .text = std::move(text)});
    };
    addUnlessKnown(server.areFlagsKnown, ServerAspect::Flags, server.location, I18n::tr("Not all flags are known."));
    for (const ServerFlag& flag : server.flags)
        if (!isPodIpAddressFlag(flag))
            addGapIfUncertain(server, flag, out);
    addUnlessKnown(server.prometheus.has_value() || server.alertmanager.has_value(), ServerAspect::Configuration,
        server.location, I18n::tr("The configuration was not read."));
    if (const auto& setup = server.prometheus) {
        addUnlessKnown(
            setup->areRulesKnown, ServerAspect::Rules, setup->location, I18n::tr("Not all rule files were read."));
        addUnlessKnown(
            setup->areJobsKnown, ServerAspect::Jobs, setup->location, I18n::tr("Not all scrape jobs were read."));
    }
    for (const WorkloadResource& resource : deployment.resources)
        if (resource.name == server.resource && resource.site == server.site)
            addUnlessKnown(resource.replicas.has_value(), ServerAspect::Replicas, resource.location,
                I18n::tr("The number of replicas is not known."));
    return out;
}

std::vector<GapWithServers> gapsOf(const Deployment& deployment)
{
    std::map<Gap, std::vector<std::string>> serversByGap;
    for (const Gap& gap : deployment.gaps)
        serversByGap.try_emplace(gap);
    for (const DeployedServer& server : deployment.servers) {
        if (server.kind == ServerKind::Other)
            continue;
        for (const Gap& gap : gapsOf(deployment, server))
            if (auto& names = serversByGap[gap]; names.empty() || names.back() != server.name)
                names.push_back(server.name);
    }
    std::vector<GapWithServers> out;
    out.reserve(serversByGap.size());
    for (auto& entry : serversByGap)
        out.push_back({.gap = entry.first, .servers = std::move(entry.second)});
    for (GapWithServers& listed : out)
        listed.gap.text = redact::redactMessage(listed.gap.text);
    std::ranges::stable_sort(
        out, [](const GapWithServers& a, const GapWithServers& b) { return a.gap.location < b.gap.location; });
    return out;
}

AlertingImpact impactOf(const Gap& gap, ServerKind kind)
{
    if (gap.impact)
        return *gap.impact;
    const bool isAlertmanager = kind == ServerKind::Alertmanager;
    switch (gap.aspect) {
    case ServerAspect::Release:
    case ServerAspect::Environment:
    case ServerAspect::State:
    case ServerAspect::Other:
        return AlertingImpact::None;
    case ServerAspect::Flags:
        return isAlertmanager && (gap.key.empty() || gap.key.starts_with("cluster.")) ? AlertingImpact::Clustering
                                                                                      : AlertingImpact::None;
    case ServerAspect::Storage:
        return isAlertmanager ? AlertingImpact::Clustering : AlertingImpact::None;
    case ServerAspect::Jobs:
        return AlertingImpact::Detection;
    case ServerAspect::Rules: // The rules of an unread file may take other routes than those that were tried.
        return gap.reason == Gap::Reason::Unreadable ? AlertingImpact::Delivery : AlertingImpact::Detection;
    case ServerAspect::Configuration:
    case ServerAspect::Replicas:
    case ServerAspect::Network:
    case ServerAspect::Placement:
    case ServerAspect::All:
        break;
    }
    return AlertingImpact::Delivery;
}

std::string formatGapLine(const GapWithServers& listed)
{
    const SourceLocation& location = listed.gap.location;
    std::string out = location.file;
    if (!out.empty())
        out += (location.line > 0 ? ":" + std::to_string(location.line) : std::string()) + ": ";
    for (const std::string& server : listed.servers)
        out += server + (&server == &listed.servers.back() ? ": " : ", ");
    return out + listed.gap.text;
}

std::string_view keywordOf(Gap::Reason reason)
{
    constexpr std::array<std::string_view, 5> names{"unknown", "unreadable", "passed-over", "cut-off", "assumed"};
    return names.at(static_cast<std::size_t>(reason));
}

std::string_view keywordOf(ServerAspect aspect)
{
    constexpr std::array<std::string_view, 13> names{"release", "flags", "environment", "configuration", "rules",
        "jobs", "replicas", "network", "storage", "placement", "state", "other", "all"};
    return names.at(static_cast<std::size_t>(aspect));
}

} // namespace halab::deploy
