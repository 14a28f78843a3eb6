// Makes a pair of Kubernetes workloads, operator resources and Helm values.

#include "deploy/pair_files.h"
#include "deploy/paths.h"
#include "pairing/kubernetes/kubernetes_pod_rules.h"
#include "pairing/kubernetes/kubernetes_steps.h"

namespace halab::pairing {

namespace {

class KubernetesPlatform : public PairPlatform {
public:
    using PairPlatform::PairPlatform;

    Status addSibling(ServerKind kind) override
    {
        const PairMember first = draft().first(kind);
        HALAB_TRY(checkSecondPod(draft(), first));
        HALAB_TRY(isManaged(first) ? addManagedReplica(draft(), kind) : addWorkloadSibling(draft(), first));
        draft().reread();
        return checkClaims(draft(), kind);
    }

    Status nameServers() override { return addPodServices(draft()); }

    std::string hostNameOf(const PairMember& member) const override { return findPodHostName(draft(), member); }

    Status addFirstArguments(
        const PairMember& member, const std::vector<std::string>& arguments, const std::string& reason) override
    {
        const auto container = findContainerOf(draft(), member);
        HALAB_TRY(container);
        if (!draft().read(*container / "command").isNull())
            return refuseToChange(container->file);
        return draft().append(*container / "args", formatArgumentItems(member, arguments), reason);
    }

    Result<std::string> setIdentityVariable(const PairMember& member, const std::string& reason) override
    {
        const auto container = findContainerOf(draft(), member);
        HALAB_TRY(container);
        const auto members = draft().members(member->kind);
        const bool isOneWorkload = members.front()->resource == members.back()->resource;
        const std::string position = member.isNew ? "second" : "first";
        std::string value = isOneWorkload ? member->baseName() : position;
        if (!isOneWorkload || !member.isNew)
            HALAB_TRY(draft().append(*container / "env",
                "- name: " + std::string(identityVariable) +
                    (isOneWorkload ? "\n  valueFrom: {fieldRef: {fieldPath: metadata.name}}" : "\n  value: " + value) +
                    "\n",
                reason));
        return value;
    }

    Result<SecretMount> mountSecret(const std::string& name, const std::string& reason) override
    {
        const PairMember first = draft().first(ServerKind::Alertmanager);
        const std::string secret = "halab-" + name, folder = "/etc/alertmanager/secrets/" + secret;
        const std::string file = deploy::resolvePath(deploy::pairSecretsFolderName, name);
        const auto create =
            makeKubectlAction(draft(), first, {"create", "secret", "generic", secret, "--from-file=" + file});
        HALAB_TRY(isManaged(first) ? mountManagedSecret(draft(), secret, folder, reason)
                                   : mountWorkloadSecret(draft(), secret, folder, reason));
        return SecretMount{.file = file, .path = folder + "/" + name, .actions = {create}};
    }

    Status protectReplicas() override
    {
        HALAB_TRY(labelGossipCluster(*this));
        for (const ServerKind kind : draft().options().kinds)
            HALAB_TRY(addSafeguards(draft(), kind));
        return checkSingleDefinitions(draft());
    }

    action::Words enterServer(const PairMember& member) const override { return enterPod(draft(), member); }
    std::vector<RolloutStep> describeRollout() override { return describeKubernetesRollout(draft()); }
    std::vector<RolloutStep> describeUndo() override { return describeKubernetesUndo(draft()); }
};

} // namespace

Result<std::unique_ptr<PairPlatform>> makeKubernetesPlatform(PairDraft& draft)
{
    if (!draft.options().machines.empty())
        return refuseInput({}, I18n::tr("Kubernetes chooses the machines. Leave out their addresses."));
    return std::make_unique<KubernetesPlatform>(draft);
}

} // namespace halab::pairing
