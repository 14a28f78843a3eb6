// Makes a pair of Kubernetes workloads, operator resources and Helm values.

#include "base/edit/yaml_nodes.h"
#include "base/ranges.h"
#include "base/shell_quote.h"
#include "base/text.h"
#include "pairing/kubernetes_objects.h"

#include <algorithm>

namespace halab::pairing {

namespace {

class KubernetesPlatform : public PairPlatform {
public:
    using PairPlatform::PairPlatform;

    Status addSibling(ServerKind kind) override
    {
        const PairMember first = draft().first(kind);
        return isManaged(first) ? addManagedReplica(draft(), kind) : addWorkloadSibling(draft(), first);
    }

    std::string hostNameOf(const PairMember& member) const override
    {
        auto names = member->names;
        std::erase(names, "localhost");
        for (const deploy::ServiceFrontend& service : draft().input().deployment.frontends)
            if (service.routing == deploy::ServiceFrontend::Routing::AddressPerServer &&
                service.servers == std::vector{member->name})
                names = service.names;
        const auto qualified =
            std::ranges::find_if(names, [](const std::string& name) { return name.ends_with(".svc"); });
        return qualified != names.end() ? *qualified : names.empty() ? std::string() : names.front();
    }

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
        const std::string value = isOneWorkload ? member->baseName() : member.isNew ? "second" : "first";
        if (!isOneWorkload || !member.isNew)
            HALAB_TRY(draft().append(*container / "env",
                "- name: " + std::string(identityVariable) +
                    (isOneWorkload ? "\n  valueFrom: {fieldRef: {fieldPath: metadata.name}}" : "\n  value: " + value) +
                    "\n",
                reason));
        return value;
    }

    std::vector<RolloutStep> describeRollout() override
    {
        std::vector<RolloutStep> out{makeApplyStep()};
        RolloutStep reload{
            .text = I18n::tr("When all pods have been ready for two minutes, let them read their new files.")};
        for (const PairMember& member : draft().members()) {
            if (member.isNew)
                continue;
            const bool getsNewPod = member->kind == ServerKind::Alertmanager
                ? draft().members(member->kind).back().isNew
                : member->environment.contains(identityVariable);
            const bool needsRestart =
                !isManaged(member) && std::ranges::any_of(member->files, &deploy::ServerFile::isMountedAlone);
            if ((getsNewPod || needsRestart) && losesDataInRestart(member))
                draft().warn(I18n::tr("%1 has no volume for its data, so its restart loses them."),
                    {lint::kindName(member->kind, 1)});
            if (!getsNewPod && !isManaged(member))
                reload.commands.push_back(formatReloadCommand(member, needsRestart));
        }
        if (!reload.commands.empty())
            out.push_back(reload);
        return out;
    }

private:
    std::string formatReloadCommand(const PairMember& member, bool needsRestart) const
    {
        const auto labels = splitAt(hostNameOf(member), '.'); // NAME.NAMESPACE.svc
        const std::string kubectl =
            labels.size() < 3 ? "kubectl " : "kubectl -n " + quotedForShell(labels[labels.size() - 2]) + " ";
        const std::string target =
            quotedForShell(member->names.empty() ? member->resource : "pod/" + member->baseName());
        if (!needsRestart)
            return kubectl + "exec " + target + " -- kill -HUP 1";
        // In a rolling restart, the new pod would wait for the lock of the old one.
        return member->names.empty()
            ? kubectl + "scale --replicas=0 " + target + " && " + kubectl + "scale --replicas=1 " + target
            : kubectl + "delete " + target;
    }

    RolloutStep makeApplyStep() const
    {
        const std::string& entry = deploy::entryFileOf(draft().input(), *draft().members().front().server);
        RolloutStep out{.text = I18n::tr("Apply the files as you always do, for example:")};
        std::string manifests, values;
        for (const auto& [file, text] : draft().result().files)
            (draft().read({.file = file, .path = {"kind"}}).isNull() ? values : manifests) +=
                " -f " + quotedForShell(file);
        if (fileNameOf(entry).starts_with("kustomization.")) {
            out.commands = {"kubectl apply -k " + quotedForShell(folderOf(entry).empty() ? "." : folderOf(entry))};
            return out;
        }
        if (!manifests.empty())
            out.commands.push_back("kubectl apply" + manifests);
        if (!values.empty())
            out.commands.push_back("helm upgrade RELEASE CHART --version VERSION --reuse-values" + values);
        return out;
    }
};

} // namespace

Result<std::unique_ptr<PairPlatform>> makeKubernetesPlatform(PairDraft& draft)
{
    if (!draft.options().machines.empty())
        return refuse(I18n::tr("Kubernetes chooses the machines. Leave out their addresses."));
    return std::make_unique<KubernetesPlatform>(draft);
}

} // namespace halab::pairing
