#include "rootcause/write_loops.h"

#include "base/i18n.h"
#include "base/regex.h"
#include "deploy/setups.h"
#include "deploy/sources/kubernetes/patch.h"
#include "deploy/yaml_values.h"
#include "lint/deployment_view.h"
#include "rootcause/missing_parts.h"

#include <algorithm>

namespace halab::deploy {

namespace {

const std::vector<yaml::Node>& remoteWritesOf(const DeployedServer& server)
{
    const ServerFile* file = server.prometheus ? configurationFile(server) : nullptr;
    return itemsOf(memberOf(file == nullptr ? nullptr : file->document.root.get(), "remote_write"));
}

lint::ResolvedAddress resolveRemoteWrite(
    const lint::DeploymentView& view, const DeployedServer& from, const yaml::Node& entry)
{
    static const Regex aroundAddress = *Regex::compile(R"(^\w+://([^/]*@)?|/.*$)");
    SourceValue address = scalarOf(memberOf(&entry, "url"), {});
    address.value = aroundAddress.replaceAll(address.value, "");
    return view.resolveAddress(from, address, ServerKind::Prometheus);
}

} // namespace

void removeRemoteWriteLoops(Deployment& deployment, std::vector<std::string>& caveats)
{
    DeploymentInput original;
    original.deployment = deployment;
    const lint::DeploymentView view(original);
    for (std::size_t i = 0; i < deployment.servers.size(); ++i) {
        const DeployedServer& server = original.deployment.servers[i];
        const auto writesBack = [&](const DeployedServer* other) {
            return std::ranges::any_of(remoteWritesOf(*other),
                [&](const yaml::Node& entry) { return resolveRemoteWrite(view, *other, entry).includes(server); });
        };
        const auto isLoop = [&](const yaml::Node& entry) {
            return std::ranges::any_of(resolveRemoteWrite(view, server, entry).servers, writesBack);
        };
        if (std::ranges::none_of(remoteWritesOf(server), isLoop))
            continue;
        editConfiguration(deployment.servers[i],
            [&](yaml::Node& root) { std::erase_if(kubernetes::ensureMember(root, "remote_write").items, isLoop); });
        caveats.push_back(formatText(
            I18n::tr("The remote_write of %1 leads back to itself. The drill leaves it out."), {server.name}));
    }
    readSetups(deployment);
}

} // namespace halab::deploy
