#include "deploy/sources/variants.h"

#include "base/i18n.h"
#include "deploy/sources/other_tools.h"

#include <algorithm>
#include <utility>

namespace halab::deploy {

namespace {

/// The Prometheus servers and Alertmanagers of one setup (site), such as a Compose project. Used to detect setups that
/// are alternative deployments of the same servers.
struct VariantStack {
    std::string site;
    DeploymentVariant variant;
    std::vector<const DeployedServer*> servers;
};

/// Returns true if an Alertmanager in `stack`, a set of servers deployed together, has a --cluster.peer outside that
/// set. Only a host name with a dot can count as outside. A stack with such a peer is part of a larger deployment, not
/// an alternative way to deploy the same servers.
bool hasExternalPeer(const Deployment& deployment, const VariantStack& stack)
{
    std::set<std::string_view> names;
    for (const DeployedServer* server : stack.servers)
        names.insert(server->names.begin(), server->names.end());
    for (const ServiceFrontend& frontend : deployment.frontends)
        if (frontend.site == stack.site)
            names.insert(frontend.names.begin(), frontend.names.end());
    const auto isExternal = [&](const SourceValue* peer) {
        const auto host = std::string_view(peer->value).substr(0, peer->value.rfind(':'));
        return host.find('.') != std::string_view::npos && !names.contains(host);
    };
    return std::ranges::any_of(stack.servers, [&](const DeployedServer* server) {
        return std::ranges::any_of(server->flagsNamed("cluster.peer"), isExternal);
    });
}

/// Returns true if `a` and `b` appear to be the same server in two alternative versions of a deployment. They must have
/// the same kind. They must also have the same source location, or the same name (of the pod or service, ignoring the
/// namespace).
bool isSameServer(const DeployedServer& a, const DeployedServer& b)
{
    const auto nameOf = [](const DeployedServer& server) {
        return server.names.empty() ? std::string() : server.names.front().substr(0, server.names.front().find('.'));
    };
    return a.kind == b.kind && (a.location == b.location || (!nameOf(a).empty() && nameOf(a) == nameOf(b)));
}

bool areVariants(const VariantStack& a, const VariantStack& b)
{
    const auto isInOther = [&](const DeployedServer* server) {
        return std::ranges::any_of(
            b.servers, [&](const DeployedServer* other) { return isSameServer(*server, *other); });
    };
    return a.variant.family == b.variant.family && std::ranges::any_of(a.servers, isInOther);
}

/// Returns the server setups in the input, such as Compose projects, that may be alternative deployments of the same
/// servers. The result is sorted by number of servers, largest first.
std::vector<VariantStack> findVariantStacks(const DeploymentInput& input)
{
    std::map<std::string, VariantStack> bySite;
    for (const DeployedServer& server : input.deployment.servers)
        if (server.kind != ServerKind::Other && input.variants.contains(server.site))
            bySite[server.site].servers.push_back(&server);
    std::vector<VariantStack> out;
    for (auto& [site, stack] : bySite) {
        stack.site = site;
        stack.variant = input.variants.at(site);
        if (!hasExternalPeer(input.deployment, stack))
            out.push_back(std::move(stack));
    }
    std::ranges::stable_sort(
        out, [](const VariantStack& a, const VariantStack& b) { return a.servers.size() > b.servers.size(); });
    return out;
}

/// Removes `stack` from the deployment. Adds a note to `deployment.gaps` that it was skipped because it is a variant of
/// `selected`.
void removeVariant(Deployment& deployment, const VariantStack& stack, const VariantStack& selected)
{
    const auto belongsToStack = [&](const auto& item) { return item.site == stack.site; };
    std::erase_if(deployment.servers, belongsToStack);
    std::erase_if(deployment.resources, belongsToStack);
    std::erase_if(deployment.frontends, belongsToStack);
    std::erase_if(deployment.knownDomains, belongsToStack);
    if (stack.variant.file != selected.variant.file)
        std::erase_if(deployment.gaps, [&](const Gap& gap) { return gap.location.file == stack.variant.file; });
    deployment.gaps.push_back({.reason = Gap::Reason::Skipped,
        .location = {.file = stack.variant.file},
        .text = formatText(
            I18n::tr(
                "This is another variant of the servers in %1, so it is left out. To choose it, name only its files."),
            {selected.variant.file})});
}

} // namespace

Result<Deployment> selectDeploymentVariant(const DeploymentInput& input)
{
    if (std::ranges::all_of(
            input.deployment.servers, [](const DeployedServer& server) { return server.kind == ServerKind::Other; })) {
        if (!input.errors.empty())
            return tl::unexpected(input.errors.front());
        return fail(ErrorKind::NotFound, explainNoServers(input));
    }
    Deployment out = input.deployment;
    std::vector<VariantStack> selectedStacks;
    for (const VariantStack& stack : findVariantStacks(input)) {
        const auto selected =
            std::ranges::find_if(selectedStacks, [&](const VariantStack& other) { return areVariants(other, stack); });
        if (selected == selectedStacks.end())
            selectedStacks.push_back(stack);
        else
            removeVariant(out, stack, *selected);
    }
    return out;
}

} // namespace halab::deploy
