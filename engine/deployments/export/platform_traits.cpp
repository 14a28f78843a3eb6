// Defines each export target's names, folders and platform requirements.

#include "export/plan.h"

namespace halab::exports {

namespace {

/// Follows the `fullname` template of kube-prometheus-stack.
std::string chartFullNameOf(const std::string& release)
{
    constexpr std::size_t lengthMax = 26;
    const std::string name = (release + "-kube-prometheus-stack").substr(0, lengthMax);
    return name.substr(0, name.find_last_not_of('-') + 1);
}

} // namespace

std::string programName(deploy::ServerKind kind)
{
    return kind == deploy::ServerKind::Prometheus ? "prometheus" : "alertmanager";
}

std::string PlatformTraits::instanceOf(deploy::ServerKind kind) const
{
    if (isForChart())
        return chartFullName + "-" + programName(kind);
    return hasOperator ? name : "halab-" + name; // an operator resource may have the same name
}

std::string PlatformTraits::statefulSetOf(deploy::ServerKind kind) const
{
    return hasOperator ? programName(kind) + "-" + instanceOf(kind) : namePrefix + programName(kind);
}

std::string PlatformTraits::selectorOf(deploy::ServerKind kind) const
{
    return "{app.kubernetes.io/name: " + programName(kind) + ", app.kubernetes.io/instance: " + instanceOf(kind) + "}";
}

std::string PlatformTraits::secretsFolderOf(deploy::ServerKind kind) const
{
    return fillPlaceholders(secretsFolder, {{"PROGRAM", programName(kind)}});
}

std::string PlatformTraits::serverNameOf(deploy::ServerKind kind, const std::string& preferred, std::size_t index) const
{
    if (isKubernetes)
        return statefulSetOf(kind) + "-" + std::to_string(hasOperator ? index : index + 1);
    return preferred.empty() ? programName(kind) + "-" + std::to_string(index + 1) : preferred;
}

std::string PlatformTraits::hostNameOf(deploy::ServerKind kind, const std::string& server) const
{
    if (!isKubernetes)
        return server;
    return server + "." + (hasOperator ? programName(kind) + "-operated" : statefulSetOf(kind));
}

PlatformTraits platformTraitsOf(const ExportTarget& target, const ExportOptions& options)
{
    PlatformTraits out;
    out.name = options.name.empty() ? target.defaultName : options.name;
    out.namePrefix = out.name == target.defaultName ? "" : out.name + "-";
    out.nameSpace = options.nameSpace.empty() ? defaultExportNamespace : options.nameSpace;
    out.isKubernetes = target.hasNamespace;
    out.hasMachines = target.needsMachineAddresses;
    if (target.name == "kubernetes") {
        out.secretsFolder = "/etc/@PROGRAM@/secrets/";
    } else if (out.isKubernetes) {
        out.hasOperator = true;
        out.chartFullName = target.name == "helm" ? chartFullNameOf(out.name) : "";
        out.minAlertmanagers = 3;
        out.secretsFolder = "/etc/@PROGRAM@/secrets/@PROGRAM@-" + out.name + "-secrets/";
        out.templatesFolder = "/etc/alertmanager/config/";
        out.targetsFolder = "/etc/prometheus/configmaps/prometheus-" + out.name + "-targets/";
    } else if (target.name == "debian") {
        out.alertmanagerFolder = "/etc/prometheus";
        out.isForDebian = true;
        out.secretsFolder = "/etc/prometheus/secrets/@PROGRAM@/";
    } else {
        out.usesCompose = target.name != "docker";
        out.hasTestReceiver = target.name != "compose-two-machines";
    }
    return out;
}

} // namespace halab::exports
