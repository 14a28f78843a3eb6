// Defines each export target's host names, folders and platform requirements.

#include "export/plan.h"

namespace halab::deploy {

namespace {

std::string programNameOfKind(ServerKind kind)
{
    return kind == ServerKind::Prometheus ? "prometheus" : "alertmanager";
}

std::string unchangedHostName(ServerKind /*kind*/, const std::string& name, std::size_t /*number*/) { return name; }

/// Returns the DNS name of a pod behind its headless Service. The StatefulSet numbers its pods from 1.
std::string statefulSetPodHost(ServerKind kind, const std::string& /*name*/, std::size_t number)
{
    return programNameOfKind(kind) + "-" + std::to_string(number) + "." + programNameOfKind(kind);
}

/// Returns the DNS name of a pod run by the operator. `number` starts at 1, but these pods are numbered from 0.
std::string operatorPodHost(ServerKind kind, const std::string& /*name*/, std::size_t number)
{
    return programNameOfKind(kind) + "-ha-" + std::to_string(number - 1) + "." + programNameOfKind(kind) + "-operated";
}

} // namespace

PlatformTraits platformTraitsOf(const ExportTarget& target)
{
    PlatformTraits out{.makeHostName = unchangedHostName};
    if (target.name == "kubernetes") {
        out.makeHostName = statefulSetPodHost;
        out.isKubernetes = true;
        out.secretsSourceFolder = "secrets/";
    } else if (target.name == "operator" || target.name == "helm") {
        out.makeHostName = operatorPodHost;
        out.isKubernetes = true;
        out.hasOperator = true;
        out.minAlertmanagers = 3;
        out.secretsFolder = "secrets/ha-secrets/";
        out.secretsSourceFolder = "secrets/";
        out.templatesFolder = "/etc/alertmanager/config/";
        out.targetsFolder = "/etc/prometheus/configmaps/prometheus-ha-targets/";
    } else if (target.name == "debian") {
        out.alertmanagerFolder = "/etc/prometheus";
        out.isForDebian = true;
        out.secretsSourceFolder = "/etc/prometheus/secrets/";
    } else {
        out.hasTestReceiver = target.name != "compose-two-machines";
    }
    return out;
}

} // namespace halab::deploy
