#include "verdict/write_loops.h"

#include "base/edit/yaml_nodes.h"
#include "base/i18n.h"
#include "base/regex.h"
#include "convert/configuration_edits.h"
#include "deploy/setups.h"
#include "lint/deployment_view.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::verdict {

namespace {

const std::vector<yaml::Node>& remoteWritesOf(const deploy::DeployedServer& server)
{
    const deploy::ServerFile* file = server.prometheus ? deploy::configurationFile(server) : nullptr;
    return yaml::itemsOf(yaml::memberOf(file == nullptr ? nullptr : file->document.root.get(), "remote_write"));
}

lint::ResolvedAddress resolveRemoteWrite(
    const lint::DeploymentView& view, const deploy::DeployedServer& from, const yaml::Node& entry)
{
    static const Regex aroundAddress = *Regex::compile(R"(^\w+://([^/]*@)?|/.*$)");
    deploy::SourceValue address = deploy::scalarOf(yaml::memberOf(&entry, "url"), {});
    address.value = aroundAddress.replaceAll(address.value, "");
    return view.resolveAddress(from, address, deploy::ServerKind::Prometheus);
}

} // namespace

void removeRemoteWriteLoops(deploy::Deployment& deployment, std::vector<std::string>& caveats)
{
    deploy::DeploymentInput original;
    original.deployment = deployment;
    const lint::DeploymentView view(original);
    for (std::size_t i = 0; i < deployment.servers.size(); ++i) {
        const deploy::DeployedServer& server = original.deployment.servers[i];
        const auto writesBack = [&](const deploy::DeployedServer* other) {
            return std::ranges::any_of(remoteWritesOf(*other),
                [&](const yaml::Node& entry) { return resolveRemoteWrite(view, *other, entry).includes(server); });
        };
        const auto isLoop = [&](const yaml::Node& entry) {
            return std::ranges::any_of(resolveRemoteWrite(view, server, entry).servers, writesBack);
        };
        if (std::ranges::none_of(remoteWritesOf(server), isLoop))
            continue;
        convert::editConfiguration(deployment.servers[i],
            [&](yaml::Node& root) { std::erase_if(yaml::ensureMember(root, "remote_write").items, isLoop); });
        caveats.push_back(formatText(
            I18n::tr("The remote_write of %1 leads back to itself. The drill leaves it out."), {server.name}));
    }
    deploy::readSetups(deployment);
}

} // namespace halab::verdict
