// Writes the prerequisites and the commands that the three targets for Kubernetes share.

#include "base/text.h"
#include "check/server_facts.h"
#include "export/markdown.h"
#include "export/writers.h"

#include <algorithm>

namespace halab::deploy {

namespace {

std::string describePodNeeds(const ServerGroup& group)
{
    return "For each " + lint::kindName(group.kind, 1) + ": " + group.resources.at("requests.cpu") + " CPU, " +
        group.resources.at("requests.memory") + " of memory, and a volume of " + group.volumeSize + " from the " +
        (group.storageClass.empty() ? "default StorageClass" : "StorageClass " + markdownCode(group.storageClass)) +
        ". Check that this fits your load.";
}

std::string waitForPodsCommand(const ExportPlan& plan, const ServerGroup& group)
{
    const std::string statefulSet = "statefulset/" + plan.platform.statefulSetOf(group.kind);
    return (plan.platform.hasOperator ? " && " + kubectlPrefix(plan) + "wait --for=create --timeout=5m " + statefulSet
                                      : "") +
        " && " + kubectlPrefix(plan) + "rollout status --timeout=15m " + statefulSet;
}

} // namespace

std::string kubectlPrefix(const ExportPlan& plan) { return "kubectl --namespace " + plan.platform.nameSpace + " "; }

void addKubernetesSteps(
    const ExportPlan& plan, ExportResult& out, const std::string& install, const std::string& update)
{
    const PlatformTraits& platform = plan.platform;
    const std::string kubectl = kubectlPrefix(plan);
    out.prerequisites.insert(out.prerequisites.begin(),
        "Kubernetes 1.27 or later, and kubectl 1.31 or later. Each replica needs its own node, so you need at least " +
            std::to_string(std::max(plan.prometheus.size(), plan.alertmanager.size())) + ".");
    out.prerequisites.push_back("No objects with the same names in the namespace `" + platform.nameSpace +
        "`. The first installation fails if there are any. Then export again with `--name` or `--namespace`.");
    out.verificationSteps.push_back(
        {"kubectl get namespace " + platform.nameSpace + " || kubectl create namespace " + platform.nameSpace,
            "Creates the namespace if it is missing."});
    std::string wait;
    for (const ServerGroup* group : {&plan.alertmanager, &plan.prometheus}) {
        if (group->empty())
            continue;
        out.prerequisites.push_back(describePodNeeds(*group));
        wait += waitForPodsCommand(plan, *group);
        if (const std::string program = programName(group->kind); platform.hasOperator && !group->secretFiles.empty())
            out.verificationSteps.push_back({kubectl + "create secret generic " + program + "-" + platform.name +
                    "-secrets --from-file=secrets/" + program + "/",
                "Stores the secrets of " + lint::kindName(group->kind, 1) + "."});
    }
    PlatformCommands commands{.deployCommand = install + wait,
        .execPrefix = kubectl + "exec @NAME@ -c @PROGRAM@ -- ",
        .logs = {},
        .stop = {},
        .start = {},
        .reload = update + wait};
    if (!platform.hasOperator && !plan.prometheus.empty()) { // the operator would undo the scaling
        const std::string scale =
            kubectl + "scale statefulset/" + platform.statefulSetOf(ServerKind::Prometheus) + " --replicas=";
        commands.stop = scale + std::to_string(plan.prometheus.size() - 1);
        commands.start = scale + std::to_string(plan.prometheus.size()) + waitForPodsCommand(plan, plan.prometheus);
    }
    addVerificationSteps(plan, out, commands);
    if (!plan.prometheus.empty())
        out.verificationSteps.push_back({kubectl + "port-forward " + plan.prometheus.members.front().name + " 9090",
            "Now its web page is at " + plan.prometheus.web.urlPrefix() + "127.0.0.1:9090" +
                routePrefixOf(plan.prometheus) + "."});
    out.removal.expectedResult = "The namespace, the volumes and everything that you created yourself stay.";
}

} // namespace halab::deploy
