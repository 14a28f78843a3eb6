#include "pairing/kubernetes/kubernetes_objects.h"

#include "base/edit/yaml_nodes.h"

#include <algorithm>
#include <set>

namespace halab::pairing {

namespace {

const KubernetesWorkload& findWorkload(const deploy::Deployment& deployment, const deploy::DeployedServer& server)
{
    static const KubernetesWorkload unknown;
    for (const deploy::WorkloadResource& resource : deployment.resources)
        if (resource.name == server.resource && resource.site == server.site && resource.kubernetes)
            return *resource.kubernetes;
    return unknown;
}

} // namespace

const KubernetesWorkload& workloadOf(const PairDraft& draft, const PairMember& member)
{
    return findWorkload(draft.input().deployment, *member.server);
}

const deploy::DeployedServer& originalServerOf(const PairDraft& draft, const PairMember& member)
{
    const PairMember existing = member.isNew ? draft.first(member->kind) : member;
    for (const deploy::DeployedServer& server : draft.original().deployment.servers)
        if (server.site == existing->site && server.kind == existing->kind && server.baseName() == existing->baseName())
            return server;
    return *existing.server;
}

const KubernetesWorkload& originalWorkloadOf(const PairDraft& draft, const PairMember& member)
{
    return findWorkload(draft.original().deployment, originalServerOf(draft, member));
}

bool isPodChanged(const PairDraft& draft, const PairMember& member)
{
    return !member.isNew && originalWorkloadOf(draft, member).podDigest != workloadOf(draft, member).podDigest;
}

std::vector<PairMember> listWorkloadMembers(const PairDraft& draft, ServerKind kind)
{
    std::vector<PairMember> out;
    std::set<std::string> resources;
    for (const PairMember& member : draft.members(kind))
        if (resources.insert(member->resource).second)
            out.push_back(member);
    return out;
}

Result<YamlPlace> findObjectOf(const PairDraft& draft, const PairMember& member)
{
    const auto name = draft.placeOf(member->location);
    HALAB_TRY(name);
    return name->parent().parent();
}

Result<YamlPlace> findContainerOf(const PairDraft& draft, const PairMember& member)
{
    const auto object = findObjectOf(draft, member);
    HALAB_TRY(object);
    const YamlPlace list = *object / "spec" / "template" / "spec" / "containers";
    const auto containers = draft.read(list).items;
    for (std::size_t i = 0; i < containers.size(); ++i)
        if (yaml::memberText(&containers[i], "name") == workloadOf(draft, member).container)
            return list.at(list.path / i);
    return refuseToChange(list.file);
}

bool hasService(const PairDraft& draft, const PairMember& member, const std::string& name)
{
    return std::ranges::any_of(draft.input().deployment.frontends, [&](const deploy::ServiceFrontend& service) {
        return service.site == member->site && !service.isProxy && service.names.front() == name;
    });
}

void appendObject(PairDraft& draft, const YamlPlace& neighbour, const std::string& header, const std::string& name,
    const std::string& spec, const std::string& reason, const std::string& metadata)
{
    const std::string nameSpace = draft.read(neighbour / "metadata" / "namespace").scalar;
    std::string text = draft.text(neighbour.file);
    text += std::string(text.ends_with('\n') ? "" : "\n") + "---\n";
    text += header + "\nmetadata:\n  name: " + yaml::quoteScalar(name) + "\n" +
        (nameSpace.empty() ? "" : "  namespace: " + yaml::quoteScalar(nameSpace) + "\n") +
        yaml::indentedText(metadata, 2) + "spec:\n" + yaml::indentedText(spec, 2);
    draft.write(neighbour.file, text, reason);
}

} // namespace halab::pairing
