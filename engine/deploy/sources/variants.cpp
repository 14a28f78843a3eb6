#include "deploy/sources/variants.h"

#include "base/words.h"
#include "deploy/sources/other_tools.h"

#include <algorithm>
#include <utility>

namespace halab::deploy {

namespace variants_detail {

/// A site that may be a variant, with its Prometheus and Alertmanager servers.
struct Stack {
    std::string site;
    Variant variant;
    std::vector<const Server*> servers;
};

/// Returns true if an Alertmanager has a peer outside `stack`. The stack is then part of a larger deployment, not a
/// variant.
bool hasPeerElsewhere(const Deployment& deployment, const Stack& stack)
{
    std::set<std::string_view> names;
    for (const Server* server : stack.servers)
        names.insert(server->names.begin(), server->names.end());
    for (const Front& front : deployment.fronts)
        if (front.site == stack.site)
            names.insert(front.names.begin(), front.names.end());
    const auto isElsewhere = [&](const Text* peer) {
        const auto host = std::string_view(peer->value).substr(0, peer->value.rfind(':'));
        return host.find('.') != std::string_view::npos && !names.contains(host);
    };
    return std::ranges::any_of(stack.servers,
        [&](const Server* server) { return std::ranges::any_of(server->flagsNamed("cluster.peer"), isElsewhere); });
}

/// Returns true if both have the same kind, and either the same source location or the same pod or service name,
/// ignoring the namespace.
bool isSameServer(const Server& a, const Server& b)
{
    const auto nameOf = [](const Server& server) {
        return server.names.empty() ? std::string() : server.names.front().substr(0, server.names.front().find('.'));
    };
    return a.kind == b.kind && (a.place == b.place || (!nameOf(a).empty() && nameOf(a) == nameOf(b)));
}

bool areVariants(const Stack& a, const Stack& b)
{
    const auto isInOther = [&](const Server* one) {
        return std::ranges::any_of(b.servers, [&](const Server* other) { return isSameServer(*one, *other); });
    };
    return a.variant.family == b.variant.family && std::ranges::any_of(a.servers, isInOther);
}

/// Returns the stacks that may be variants, sorted by descending number of servers.
std::vector<Stack> stacksOf(const Reading& reading)
{
    std::map<std::string, Stack> bySite;
    for (const Server& server : reading.deployment.servers)
        if (server.kind != Kind::Other && reading.variants.contains(server.site))
            bySite[server.site].servers.push_back(&server);
    std::vector<Stack> out;
    for (auto& [site, stack] : bySite) {
        stack.site = site;
        stack.variant = reading.variants.at(site);
        if (!hasPeerElsewhere(reading.deployment, stack))
            out.push_back(std::move(stack));
    }
    std::ranges::stable_sort(out, [](const Stack& a, const Stack& b) { return a.servers.size() > b.servers.size(); });
    return out;
}

/// Removes `stack` from the deployment and records as a gap that `selected` was used instead.
void leaveOut(Deployment& deployment, const Stack& stack, const Stack& taken)
{
    const auto isIts = [&](const auto& one) { return one.site == stack.site; };
    std::erase_if(deployment.servers, isIts);
    std::erase_if(deployment.resources, isIts);
    std::erase_if(deployment.fronts, isIts);
    std::erase_if(deployment.domains, isIts);
    if (stack.variant.file != taken.variant.file)
        std::erase_if(deployment.gaps, [&](const Gap& gap) { return gap.place.file == stack.variant.file; });
    deployment.gaps.push_back({.why = Gap::Why::PassedOver,
        .place = {.file = stack.variant.file},
        .text = filled(
            Words::tr(
                "This is another variant of the servers in %1, so it is left out. To choose it, name only its files."),
            {taken.variant.file})});
}

} // namespace variants_detail

Result<Deployment> oneDeploymentOf(const Reading& reading)
{
    using namespace variants_detail;
    if (std::ranges::all_of(reading.deployment.servers, [](const Server& one) { return one.kind == Kind::Other; })) {
        if (!reading.errors.empty())
            return tl::unexpected(reading.errors.front());
        return fail(ErrorKind::NotFound, whyNothingIsThere(reading));
    }
    Deployment out = reading.deployment;
    std::vector<Stack> kept;
    for (const Stack& stack : stacksOf(reading)) {
        const auto taken = std::ranges::find_if(kept, [&](const Stack& one) { return areVariants(one, stack); });
        if (taken == kept.end())
            kept.push_back(stack);
        else
            leaveOut(out, stack, *taken);
    }
    return out;
}

} // namespace halab::deploy
