#include "pairing/design_patch.h"

#include "base/i18n.h"
#include "cluster/design/cluster_design.h"
#include "convert/cluster_nodes.h"
#include "convert/selection.h"

#include <algorithm>

namespace halab::pairing {

namespace {

/// Returns the patch for the servers of `input`, and sets `options` to the replicas that `design` adds to them.
Result<convert::DeploymentPatch> splitOffReplicas(
    const deploy::DeploymentInput& input, lab::ClusterDesign design, PairOptions& options)
{
    const auto selected = convert::selectDeployment(input);
    HALAB_TRY(selected);
    const auto opened = convert::makeNodesWithoutRejectedSettings(selected->deployment);
    HALAB_TRY(opened);
    options.kinds.clear();
    std::vector<std::string> omissions;
    const auto addressOf = [site = design.site](const lab::NodeSpec& node) {
        const lab::MachineSpec* machine = site.machine(node.machine);
        return machine == nullptr ? std::string() : machine->address;
    };
    for (const lab::NodeSpec& node : std::vector(design.nodes)) {
        const auto first = std::ranges::find(opened->nodes, node.kind, &lab::NodeSpec::kind);
        const bool isPrometheus = node.kind == lab::NodeKind::Prometheus;
        if ((!isPrometheus && node.kind != lab::NodeKind::Alertmanager) || first == opened->nodes.end() ||
            std::ranges::contains(opened->nodes, node.name, &lab::NodeSpec::name) ||
            !std::ranges::contains(design.nodes, first->name, &lab::NodeSpec::name))
            continue;
        HALAB_TRY(lab::applyDesignEdit(design, {.verb = lab::DesignEdit::remove, .name = node.name}));
        const auto kind = isPrometheus ? deploy::ServerKind::Prometheus : deploy::ServerKind::Alertmanager;
        if (selected->deployment.serversOfKind(kind).size() != 1 || !options.kinds.insert(kind).second)
            omissions.push_back(
                formatText(I18n::tr("%1 is new. A patch adds only the second server of a kind, but an export has all."),
                    {node.name}));
        else if (node.machine != first->machine)
            options.machines = {addressOf(*first), addressOf(node)};
    }
    auto out = convert::makeDeploymentPatch(input, design);
    HALAB_TRY(out);
    out->omissions.append_range(omissions);
    return out;
}

} // namespace

Result<convert::DeploymentPatch> makePatchWithoutReplicas(
    const deploy::DeploymentInput& input, lab::ClusterDesign design)
{
    PairOptions replicas;
    return splitOffReplicas(input, std::move(design), replicas);
}

Result<DesignPatch> makeDesignPatch(
    const deploy::DeploymentInput& input, lab::ClusterDesign design, const std::string& folder)
{
    PairOptions options{.folder = folder};
    auto edits = splitOffReplicas(input, std::move(design), options);
    HALAB_TRY(edits);
    DesignPatch out{std::move(*edits)};
    if (!options.machines.empty() && (options.kinds.size() < 2 || !validateOptions(options))) {
        options.machines.clear();
        out.omissions.push_back(
            I18n::tr("A second machine needs both servers and two addresses. “Make it a pair” asks for them."));
    }
    if (options.kinds.empty())
        return out;
    auto texts = out.files;
    texts.insert(input.files.begin(), input.files.end());
    out.pair = planPair(deploy::rereadDeployment(input, std::move(texts)), options);
    for (const auto& [file, text] : out.pair.files)
        out.files[file] = text;
    if (!out.pair.problem.empty())
        out.omissions.push_back(out.pair.problem);
    return out;
}

} // namespace halab::pairing
