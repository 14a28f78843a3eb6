#include "verdict/finding_aliases.h"

#include "cluster/design/mock_nodes.h"
#include "convert/server_node.h"
#include "convert/translation/machine_mapping.h"
#include "drill/findings.h"
#include "drill/story.h"

#include <algorithm>
#include <cstddef>
#include <map>

namespace halab::verdict {

namespace {

using FormerNames = std::map<std::string, std::string>; ///< By the present name of a node or machine.

/// Returns the names that the drilled servers and their machines had as part of `deployment`.
FormerNames findFormerNames(const DrillInput& input, const deploy::Deployment& deployment)
{
    constexpr std::size_t formerLengthMax = 50;
    std::set<std::string> taken;
    const convert::MachineMapping machines(deployment, taken);
    FormerNames out;
    for (const lab::NodeSpec& node : input.cluster.nodes) {
        const auto name = input.serverNameByNode.find(node.name);
        const deploy::DeployedServer* drilled =
            name == input.serverNameByNode.end() ? nullptr : input.source.deployment.server(name->second);
        const auto server = std::ranges::find_if(deployment.servers, [&](const deploy::DeployedServer& candidate) {
            return drilled != nullptr && candidate.site == drilled->site && candidate.location == drilled->location &&
                candidate.machine == drilled->machine && candidate.baseName() == drilled->baseName();
        });
        if (server == deployment.servers.end())
            continue;
        if (std::set<std::string> none;
            node.name == lab::claimNodeName(drilled->name, none)) // not named after an address
            out[node.name] = lab::claimNodeName(server->name, taken, formerLengthMax);
        lab::NodeSpec placed;
        machines.assignPlacement(*server, placed);
        out[node.machine] = placed.machine;
    }
    return out;
}

std::string makeFormerId(drill::DrillFinding finding, const FormerNames& formerNames)
{
    if (finding.run.failures.empty())
        return finding.id == "notified:nothing:nobody-is-told" ? "notified:nothing" : finding.id;
    for (drill::DrillFailure& failure : finding.run.failures)
        for (std::string& name : failure.names)
            if (const auto former = formerNames.find(name); former != formerNames.end())
                name = former->second;
    return makeFindingId(finding);
}

} // namespace

std::vector<std::set<std::string>> listFindingAliases(
    const DrillInput& input, const std::vector<drill::DrillFinding>& findings)
{
    std::vector<FormerNames> namings(1);
    if (!input.lab) {
        namings.push_back(findFormerNames(input, input.source.deployment));
        namings.push_back(
            findFormerNames(input, deploy::rereadDeployment(input.source, input.source.files).deployment));
    }
    const auto firstOfGroup = groupFindingsBySymptoms(input.cluster, findings);
    std::vector<std::set<std::string>> out(findings.size());
    for (std::size_t i = 0; i < findings.size(); ++i) {
        out[i].insert(findings[i].id);
        for (const FormerNames& names : namings)
            out[i].insert({makeFormerId(findings[i], names), makeFormerId(findings[firstOfGroup[i]], names)});
    }
    return out;
}

} // namespace halab::verdict
