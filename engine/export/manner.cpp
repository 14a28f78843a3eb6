// Defines each export target's host names, folders and platform requirements.

#include "export/plan.h"

namespace halab::deploy {

namespace manner_detail {

std::string kindWord(Kind kind) { return kind == Kind::Prometheus ? "prometheus" : "alertmanager"; }

std::string ownName(Kind /*kind*/, const std::string& name, std::size_t /*number*/) { return name; }

/// Returns the DNS name of a pod behind its headless Service. The StatefulSet numbers its pods from 1.
std::string podName(Kind kind, const std::string& /*name*/, std::size_t number)
{
    return kindWord(kind) + "-" + std::to_string(number) + "." + kindWord(kind);
}

/// Returns the DNS name of a pod run by the operator. `number` starts at 1, but these pods are numbered from 0.
std::string operatorsName(Kind kind, const std::string& /*name*/, std::size_t number)
{
    return kindWord(kind) + "-ha-" + std::to_string(number - 1) + "." + kindWord(kind) + "-operated";
}

} // namespace manner_detail

Manner mannerOf(const Target& target)
{
    namespace detail = manner_detail;
    Manner out{.host = detail::ownName};
    if (target.name == "kubernetes") {
        out.host = detail::podName;
        out.isCluster = true;
        out.secretsPlace = "secrets/";
    } else if (target.name == "operator" || target.name == "helm") {
        out.host = detail::operatorsName;
        out.isCluster = true;
        out.hasOperator = true;
        out.membersLeast = 3;
        out.secretsFolder = "secrets/ha-secrets/";
        out.secretsPlace = "secrets/";
        out.templatesFolder = "/etc/alertmanager/config/";
        out.targetsFolder = "/etc/prometheus/configmaps/prometheus-ha-targets/";
    } else if (target.name == "debian") {
        out.alertmanagerFolder = "/etc/prometheus";
        out.isForDebian = true;
        out.secretsPlace = "/etc/prometheus/secrets/";
    } else {
        out.hasReceiver = target.name != "compose-two-machines";
    }
    return out;
}

} // namespace halab::deploy
