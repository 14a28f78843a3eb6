#include "convert/mocks.h"

#include "base/append_unique.h"
#include "base/i18n.h"
#include "base/text.h"
#include "cluster/design/link_settings.h"
#include "cluster/design/mock_nodes.h"
#include "convert/server_node.h"
#include "deploy/paths.h"
#include "deploy/setups.h"
#include "host/address.h"
#include "lint/rules/sending.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::convert {

namespace {

using lab::NodeKind, lab::NodeSpec;

constexpr std::size_t receiverNodesMax = 8, targetNodesMax = 5;

/// Returns `host` if it is a simple name such as "webhook". Returns `fallback` for "localhost", addresses and dotted
/// names.
std::string simpleHostNameOr(const std::string& host, const std::string& fallback)
{
    const bool isSimpleName = !host.contains('.') && !host.contains(':') && host != "localhost";
    return isSimpleName ? host : fallback;
}

/// Returns the distinct hosts of `services`, in order of first appearance.
std::vector<std::string> distinctServiceHosts(const std::vector<lab::NotificationEndpoint>& services)
{
    std::vector<std::string> hosts;
    for (const lab::NotificationEndpoint& service : services)
        appendUnique(hosts, service.endpoint.host);
    return hosts;
}

std::vector<std::string> receiversOfHost(
    const std::string& host, const std::vector<lab::NotificationEndpoint>& services)
{
    std::vector<std::string> out;
    for (const lab::NotificationEndpoint& service : services)
        for (const std::string& receiver : service.receivers)
            if (service.endpoint.host == host)
                appendUnique(out, receiver);
    return out;
}

/// Returns `receivers` as on the card of their mock. Adds the node's name if that differs.
std::string mockTitle(const std::string& node, const std::vector<std::string>& receivers)
{
    return receivers.empty() || receivers == std::vector{node}
        ? node
        : joinAbbreviated({receivers.begin(), receivers.end()}) + " (" + node + ")";
}

} // namespace

std::vector<lab::NodeSpec> makeReceiverMocks(const std::vector<lab::NotificationEndpoint>& services, MockNaming naming,
    std::set<std::string>& taken, ClusterNotes& notes)
{
    constexpr char genericName[] = "webhook";
    const auto hosts = distinctServiceHosts(services);
    // The remaining hosts share one node.
    const std::size_t dedicatedCount = hosts.size() > receiverNodesMax ? receiverNodesMax - 1 : hosts.size();
    std::vector<NodeSpec> out;
    bool skipsTls = false;
    for (const lab::NotificationEndpoint& service : services) {
        const std::string& host = service.endpoint.host;
        const auto hostIndex = static_cast<std::size_t>(std::ranges::find(hosts, host) - hosts.begin());
        if (std::min(hostIndex, dedicatedCount) == out.size()) {
            const bool isShared = hostIndex == dedicatedCount;
            const auto receivers = receiversOfHost(host, services);
            const bool takesReceiverName = naming == MockNaming::ByReceiver && receivers.size() == 1;
            const auto baseName = isShared         ? std::string("other-services")
                : takesReceiverName                ? simpleHostNameOr(host, receivers.front())
                : service.integration == "webhook" ? simpleHostNameOr(host, genericName)
                : service.isMail()                 ? std::string("mail")
                                                   : service.integration;
            out.push_back(lab::makeMockNode(NodeKind::Receiver, baseName, taken));
            out.back().hasGenericName = baseName == genericName;
            out.back().plays = isShared ? std::to_string(hosts.size() - dedicatedCount) + " other services" : host;
            const std::vector<std::string> sharedHosts(
                hosts.begin() + static_cast<std::ptrdiff_t>(dedicatedCount), hosts.end());
            const std::string original = service.isFromFile ? I18n::tr("the service at a secret URL") : host;
            notes.emplace_back(formatText(I18n::tr("%1 is a mock of %2. It accepts everything, and nothing leaves this "
                                                   "machine."),
                                   {isShared ? out.back().name : mockTitle(out.back().name, receivers),
                                       isShared ? joined(sharedHosts) : original}),
                ClusterNote::Kind::AcceptingMock, out.back().name);
        }
        lab::addServiceAlias(out[std::min(hostIndex, dedicatedCount)], service);
        skipsTls = skipsTls || service.endpoint.port == 443 || service.isMail();
    }
    if (skipsTls)
        notes.emplace_back(I18n::tr("Mocks have no certificates, so nodes connect to them without TLS."));
    return out;
}

void addReceiverNames(const lab::NodeSpec& alertmanager, std::vector<lab::NotificationEndpoint>& services)
{
    const auto all = lab::notificationEndpointsOf(alertmanager, lab::mainConfigPathOf(alertmanager));
    for (lab::NotificationEndpoint& service : services)
        service.receivers = receiversOfHost(service.endpoint.host, all);
}

std::vector<lab::NodeSpec> makeTargetMocks(
    const std::map<std::string, std::vector<Endpoint>>& jobs, std::set<std::string>& taken, ClusterNotes& notes)
{
    std::vector<NodeSpec> out;
    std::size_t sharedTargetCount = 0;
    for (const auto& [job, endpoints] : jobs) {
        const bool isShared = jobs.size() > targetNodesMax && out.size() + 1 >= targetNodesMax;
        if (!isShared || sharedTargetCount == 0) {
            const std::string baseName = isShared ? "other-targets"
                : endpoints.size() == 1           ? simpleHostNameOr(endpoints.front().host, job)
                                                  : job;
            out.push_back(lab::makeMockNode(NodeKind::Target, baseName, taken));
            out.back().plays = lab::describeJobTargets(job, endpoints);
        }
        NodeSpec& node = out.back();
        lab::addTargetAliases(node, endpoints);
        sharedTargetCount += isShared ? endpoints.size() : 0;
        if (isShared)
            node.plays = formatText(I18n::tr("%1 of other jobs"), {lab::formatTargetCount(sharedTargetCount)});
    }
    for (const NodeSpec& node : out)
        notes.emplace_back(describeMock(node));
    return out;
}

std::string describeMock(const lab::NodeSpec& node)
{
    return formatText(node.kind == NodeKind::Target
            ? I18n::tr("%1 is a mock of %2. It answers scrapes, without the real metrics.")
            : I18n::tr("%1 is a mock of %2. It accepts everything, and nothing leaves this machine."),
        {node.name, node.plays});
}

void addMockTemplates(const deploy::DeployedServer& server, lab::NodeSpec& node, ClusterNotes& notes)
{
    const deploy::ServerFile* main = deploy::configurationFile(server);
    if (main == nullptr || lint::wereAllTemplatesRead(server))
        return;
    std::set<std::string> names;
    for (const deploy::SourceValue& name : lint::findUndefinedTemplates(server))
        names.insert(name.value);
    const auto& patterns = yaml::itemsOf(yaml::memberOf(main->document.root.get(), "templates"));
    if (names.empty() || patterns.empty())
        return;
    std::string path = deploy::resolvePath(folderOf(main->path), patterns.front().scalar);
    replaceAll(path, "*", "stand-in");
    for (const std::string& name : names)
        node.files[path] += "{{ define \"" + name + "\" }}stand-in{{ end }}\n";
    node.originalFiles[path] = node.files[path];
    node.sources.emplace(path, "conf/stand-ins/" + std::string(fileNameOf(path)));
    notes.emplace_back(
        formatText(I18n::tr("These templates were not read, and are assumed to exist: %1."), {joinAbbreviated(names)}));
    notes.back().missingInput = patterns.front().scalar;
}

} // namespace halab::convert
