// Writes the prerequisites and the commands that the three targets for Kubernetes share.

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
    const std::string statefulSet = "statefulset/" + plan.platform.statefulSetOf(group.kind);
    return (plan.platform.hasOperator ? kubectlPrefix(plan) + "wait --for=create --timeout=5m " + statefulSet + " && "
                                      : "") +
        kubectlPrefix(plan) + "rollout status --timeout=15m " + statefulSet;
}

RunbookStep createNamespaceStep(const std::string& name)
{
    const std::string quoted = quotedForShell(name);
    return {"kubectl get namespace " + quoted + " >/dev/null 2>&1 || kubectl create namespace " + quoted,
        "Creates the namespace " + name + " if it is missing."};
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
        {apply, "Adds your rules and monitors. Skip this if the cluster has them already."});
    out.runbook.reload.push_back({apply, std::string("After a change in ") + selectedResourcesFileName + "."});
}

} // namespace

std::string kubectlPrefix(const ExportPlan& plan) { return "kubectl --namespace " + plan.platform.nameSpace + " "; }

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
        runbook.installation.push_back({"kubectl label namespace " + platform.nameSpace + " " +
                quotedForShell(name + "=" + value),
            "Your namespace selectors require this label. The namespaces of your rules and monitors need it, too."});
    std::string wait;
    for (const ServerGroup* group : {&plan.alertmanager, &plan.prometheus}) {
        if (group->empty())
            continue;
        runbook.prerequisites.push_back(describePodNeeds(*group));
        wait += (wait.empty() ? "" : " && ") + waitForPodsCommand(plan, *group);
        if (!platform.hasOperator || group->secretFiles.empty())
            continue;
        const std::string folder = "secrets/" + programName(group->kind) + "/";
        const std::string create = kubectl + "create secret generic " + programName(group->kind) + "-" + platform.name +
            "-secrets --from-file=" + folder;
        runbook.installation.push_back({create, "Stores the secrets of " + lint::kindName(group->kind, 1) + "."});
        runbook.reload.push_back({create + " --dry-run=client --output=yaml | " + kubectl +
                "apply --server-side --force-conflicts --filename -",
            "After a change in " + folder + ": stores the secrets again."});
    }
    runbook.installation.push_back({commands.install, "Creates the objects."});
    runbook.reload.push_back({commands.update, "After a change in this folder: applies it."});
    addSelectedResources(plan, out);
    if (platform.hasOperator && !plan.prometheus.empty())
        reportOversizedRuleGroups(plan, out);
    runbook.installation.push_back({wait, "Waits until all pods are ready. This takes a few minutes."});
    runbook.reload.push_back({wait,
        platform.hasOperator ? "Waits for the pods. New rules, jobs and routes need no restart. After other changes, "
                               "pods restart one at a time."
                             : "Waits while the pods with changed files restart, one at a time. Allow a few minutes "
                               "for each Prometheus."});
    PlatformCommands checks{.execPrefix = kubectl + "exec @NAME@ -c @PROGRAM@ -- "};
    if (!platform.hasOperator && !plan.prometheus.empty()) { // the operator would undo the scaling
        const std::string scale =
            kubectl + "scale statefulset/" + platform.statefulSetOf(deploy::ServerKind::Prometheus) + " --replicas=";
        checks.stop = scale + std::to_string(plan.prometheus.size() - 1);
        checks.start =
            scale + std::to_string(plan.prometheus.size()) + " && " + waitForPodsCommand(plan, plan.prometheus);
    }
    addVerificationSteps(plan, out, checks);
    if (!plan.prometheus.empty())
        runbook.verification.push_back({kubectl + "port-forward " + plan.prometheus.members.front().name + " 9090",
            "Until you press Ctrl+C, the web page of one Prometheus is at " + plan.prometheus.web.urlPrefix() +
                "127.0.0.1:9090" + routePrefixOf(plan.prometheus) + "."});
    runbook.removal.push_back({commands.remove,
        std::string("Removes the servers. The namespace, the volumes and everything that you created yourself stay.") +
            (platform.hasOperator ? "" : " So do the ConfigMaps and Secrets from before a reload.")});
    if (!platform.hasOperator)
        runbook.removal.push_back({kubectl + "get configmap,secret,persistentvolumeclaim",
            "Lists what is left, in case you want to delete it."});
}

} // namespace halab::exports
