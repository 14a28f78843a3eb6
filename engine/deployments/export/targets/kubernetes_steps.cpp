// Writes the prerequisites and the commands that the three targets for Kubernetes share.

#include "base/append_unique.h"
#include "base/shell_quote.h"
#include "base/text.h"
#include "export/documents/markdown.h"
#include "export/targets/operator_translator.h"
#include "export/targets/writers.h"
#include "lint/server_facts.h"

#include <algorithm>

namespace halab::exports {

namespace {

std::string describePodNeeds(const ServerGroup& group)
{
    return "For each " + lint::kindName(group.kind, 1) + ": " + group.resources.at("requests.cpu") + " CPU, " +
        group.resources.at("requests.memory") + " of memory, and a volume of " + group.volumeSize + " from the " +
        (group.storageClass.empty() ? "default StorageClass" : "StorageClass " + markdownCode(group.storageClass)) +
        ", which `kubectl get storageclass` must list. Check that this fits your load.";
}

std::string waitForPodsCommand(const ExportPlan& plan, const ServerGroup& group)
{
    std::vector<std::string> commands;
    for (std::size_t shard = 0; shard < group.shardCount; ++shard) {
        const std::string statefulSet = "statefulset/" + plan.platform.statefulSetOf(group.kind) +
            (shard == 0 ? "" : "-shard-" + std::to_string(shard));
        if (plan.platform.hasOperator)
            commands.push_back(kubectlPrefix(plan) + "wait --for=create --timeout=5m " + statefulSet);
        commands.push_back(kubectlPrefix(plan) + "rollout status --timeout=15m " + statefulSet);
    }
    return joined(commands, " && ");
}

/// Returns the command that removes the group's last pod, or brings it back. The operator would undo a plain scaling.
std::string scaleCommand(const ExportPlan& plan, const ServerGroup& group, bool isLastRunning)
{
    const PlatformTraits& platform = plan.platform;
    const std::string replicas = std::to_string(group.replicaCount() - (isLastRunning ? 0 : 1));
    return kubectlPrefix(plan) +
        (platform.hasOperator ? "patch " + programName(group.kind) + " " + platform.instanceOf(group.kind) +
                    R"( --type=merge --patch '{"spec":{"replicas":)" + replicas + "}}'"
                              : "scale statefulset/" + platform.statefulSetOf(group.kind) + " --replicas=" + replicas) +
        (isLastRunning ? " && " + waitForPodsCommand(plan, group) : "");
}

std::string createSecretCommand(const ExportPlan& plan, const ServerGroup& group)
{
    return kubectlPrefix(plan) + "create secret generic " + programName(group.kind) + "-" + plan.platform.name +
        "-secrets --from-file=secrets/" + programName(group.kind) + "/";
}

RunbookStep createNamespaceStep(const std::string& name)
{
    const std::string quoted = quotedForShell(name);
    return {"kubectl get namespace " + quoted + " >/dev/null 2>&1 || kubectl create namespace " + quoted,
        "Create the namespace " + name + " if it is missing."};
}

/// Adds the file with the user's own rules and monitors, and the steps that apply it.
void addSelectedResources(const ExportPlan& plan, ExportResult& out)
{
    if (plan.selection.manifests.empty())
        return;
    out.files.push_back({.path = selectedResourcesFileName, .lines = plan.selection.manifests});
    for (const auto& [name, monitors] : plan.selection.monitorsByReference)
        out.runbook.prerequisites.push_back("The Secret or ConfigMap " + markdownCode(name) +
            ". Without it, the operator skips the monitor " + joined(monitors, ", ", markdownCode) + ".");
    for (const std::string& name : plan.selection.namespaces)
        out.runbook.installation.push_back(createNamespaceStep(name));
    const std::string apply = std::string("kubectl apply --server-side --filename ") + selectedResourcesFileName;
    out.runbook.installation.push_back(
        {apply, "Add your rules and monitors. Skip this if the cluster has them already."});
    out.runbook.reload.push_back(
        {apply, "Apply your own rules and monitors. Delete those that you no longer want with `kubectl delete`."});
}

} // namespace

std::string kubectlPrefix(const ExportPlan& plan) { return "kubectl --namespace " + plan.platform.nameSpace + " "; }

std::string storeSecretsCommand(const ExportPlan& plan, const ServerGroup& group)
{
    return createSecretCommand(plan, group) + " --dry-run=client --output=yaml | " + kubectlPrefix(plan) +
        "apply --server-side --force-conflicts --filename -";
}

void addKubernetesSteps(const ExportPlan& plan, ExportResult& out, const KubernetesCommands& commands)
{
    const PlatformTraits& platform = plan.platform;
    const std::string kubectl = kubectlPrefix(plan);
    Runbook& runbook = out.runbook;
    runbook.prerequisites.insert(runbook.prerequisites.begin(),
        "Kubernetes 1.27 or later, and kubectl 1.31 or later. Two replicas of a program never share a node, so you "
        "need at least " +
            std::to_string(std::max(plan.prometheus.size(), plan.alertmanager.size())) + ".");
    runbook.prerequisites.push_back("No objects with the same names in the namespace `" + platform.nameSpace +
        "`. The first installation fails if there are any. Then you need a new folder from `halab export`, with "
        "another `--name` or `--namespace`.");
    runbook.installation.push_back(createNamespaceStep(platform.nameSpace));
    for (const auto& [name, value] : plan.selection.namespaceLabels)
        runbook.installation.push_back(
            {"kubectl label namespace " + platform.nameSpace + " " + quotedForShell(name + "=" + value),
                "Add the label that your namespace selectors require. The namespaces of your rules and monitors need "
                "it, too."});
    runbook.reload.push_back(
        {"./test.sh", "After a change in this folder, check it first. Go on only if all tests pass."});
    std::string wait;
    for (const ServerGroup* group : {&plan.alertmanager, &plan.prometheus}) {
        if (group->empty())
            continue;
        runbook.prerequisites.push_back(describePodNeeds(*group));
        if (const std::size_t zones = countZones(*group); zones > 1)
            appendUnique(runbook.prerequisites,
                "Nodes in at least " + std::to_string(zones) +
                    " zones, which their label `topology.kubernetes.io/zone` names. Without these labels, the pods "
                    "stay pending. `kubectl get nodes --label-columns topology.kubernetes.io/zone` shows them.");
        wait += (wait.empty() ? "" : " && ") + waitForPodsCommand(plan, *group);
        if (!platform.hasOperator || group->secretFiles.empty())
            continue;
        const std::string owner = lint::kindName(group->kind, 1);
        runbook.installation.push_back({createSecretCommand(plan, *group), "Store the secrets of " + owner + "."});
        runbook.reload.push_back({storeSecretsCommand(plan, *group), "Store the secrets of " + owner + " again."});
    }
    runbook.installation.push_back({commands.install, "Create the objects."});
    runbook.reload.push_back({commands.update,
        platform.hasOperator ? "Apply the files. This also deletes the rules and jobs that you have removed from them."
                             : "Apply the files and secrets."});
    addSelectedResources(plan, out);
    if (platform.hasOperator && !plan.prometheus.empty())
        reportOversizedRuleGroups(plan, out);
    runbook.installation.push_back({wait, "Wait until all pods are ready. This takes a few minutes."});
    runbook.reload.push_back({wait,
        platform.hasOperator ? "Wait for the pods. New rules, jobs and routes need no restart. After other changes, "
                               "pods restart one at a time."
                             : "Wait while the pods with changed files restart, one at a time. Allow a few minutes "
                               "for each Prometheus."});
    const std::string execPrefix = kubectl + "exec @NAME@ -c @PROGRAM@ -- ";
    if (platform.hasOperator && !plan.prometheus.empty())
        runbook.reload.push_back(
            {queryCommand(plan, execPrefix,
                 R"(time() - {__name__=~"(prometheus|alertmanager)_config_last_reload_success_timestamp_seconds"})"),
                "Confirm it after about two minutes. This shows the seconds since each server has last loaded its "
                "files. If "
                "the number of a changed server is older than your change, read its log and that of the operator."});
    addVerificationSteps(
        plan, out, {.execPrefix = execPrefix, .setLastServerRunning = [&](const ServerGroup& group, bool isRunning) {
                        return scaleCommand(plan, group, isRunning);
                    }});
    if (sharedExternalUrl(plan.alertmanager.empty() ? plan.prometheus : plan.alertmanager).empty())
        runbook.advice =
            std::string("The links in notifications lead to the pods, which no browser reaches. If you give "
                        "the servers an Ingress, set ") +
            (platform.hasOperator ? "`externalUrl`" : "`--web.external-url`") + " to its address.\n";
    if (!plan.prometheus.empty())
        runbook.verification.push_back({kubectl + "port-forward " + plan.prometheus.members.front().name + " 9090",
            "Open the web page of one Prometheus. Until you press Ctrl+C, it is at " + plan.prometheus.web.urlPrefix() +
                "127.0.0.1:9090" + routePrefixOf(plan.prometheus) + "."});
    runbook.removal.push_back({commands.remove,
        std::string("Remove the servers. The namespace, the volumes and everything that you created yourself stay.") +
            (platform.hasOperator ? "" : " So do the ConfigMaps and Secrets from before a reload.")});
    if (!platform.hasOperator)
        runbook.removal.push_back({kubectl + "get configmap,secret,persistentvolumeclaim",
            "List what is left, in case you want to delete it."});
}

} // namespace halab::exports
