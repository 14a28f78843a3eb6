// Generates the RBAC rules that Prometheus needs for Kubernetes service discovery.

#include "deploy/yaml_values.h"
#include "export/writers.h"

#include <functional>
#include <set>

namespace halab::deploy {

namespace discovery_rights_detail {

constexpr std::string_view role = R"yaml(---
# Prometheus needs these rights for `kubernetes_sd_configs`. Without them, it finds no targets.
@ACCOUNT@
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: @NAME@-discovery
rules:
@RULES@
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: @NAME@-discovery
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: @NAME@-discovery}
subjects:
- {kind: ServiceAccount, name: @NAME@, namespace: monitoring}
)yaml";

struct Wanted {
    std::set<std::string> core, others; ///< Resources of the core API group, and others as "group/resource".
    bool isScraped = false; ///< The service account token is used, presumably to scrape kubelets or the API server.
    bool isEmpty() const { return core.empty() && others.empty(); }
};

void want(const yaml::Node& discovery, Wanted& wanted)
{
    if (memberOf(&discovery, "api_server") != nullptr || memberOf(&discovery, "kubeconfig_file") != nullptr)
        return; // another cluster, with its own credentials
    const yaml::Node* given = memberOf(&discovery, "role");
    const std::string role = given != nullptr ? given->scalar : "";
    if (role == "ingress") {
        wanted.others.insert("networking.k8s.io/ingresses");
    } else if (role == "endpoints" || role == "endpointslice") {
        wanted.core.insert({"services", "pods"});
        if (role == "endpoints")
            wanted.core.insert("endpoints");
        else
            wanted.others.insert("discovery.k8s.io/endpointslices");
    } else if (!role.empty()) {
        wanted.core.insert(role + "s");
    }
    if (const yaml::Node* metadata = memberOf(&discovery, "attach_metadata"))
        for (const char* one : {"node", "namespace"})
            if (const yaml::Node* value = memberOf(metadata, one); value != nullptr && value->scalar == "true")
                wanted.core.insert(std::string(one) + "s");
}

Wanted wantedBy(const Plan& plan)
{
    Wanted out;
    const std::function<void(const yaml::Node&)> look = [&](const yaml::Node& node) {
        for (const yaml::Node& item : node.items)
            look(item);
        for (const yaml::Member& member : node.members) {
            if (member.key.text() == "kubernetes_sd_configs")
                for (const yaml::Node& discovery : itemsOf(&member.value))
                    want(discovery, out);
            out.isScraped =
                out.isScraped || member.value.scalar.find("kubernetes.io/serviceaccount/token") != std::string::npos;
            look(member.value);
        }
    };
    if (!plan.prometheus.empty())
        for (const WrittenFile& file : plan.prometheus.files.front())
            if (const auto root = yaml::load(textOf(file.lines), file.path, yaml::Dialect::GoV2))
                look(*root);
    return out;
}

std::string rulesFor(const Wanted& wanted)
{
    const auto rule = [](const std::string& group, const std::string& resources, const std::string& verbs) {
        return "- apiGroups: [" + group + "]\n  resources: [" + resources + "]\n  verbs: [" + verbs + "]\n";
    };
    std::string core, out;
    for (const std::string& resource : wanted.core)
        core += (core.empty() ? "" : ", ") + resource;
    if (!core.empty())
        out += rule("\"\"", core, "get, list, watch");
    for (const std::string& other : wanted.others)
        out += rule(other.substr(0, other.find('/')), other.substr(other.find('/') + 1), "get, list, watch");
    if (wanted.isScraped)
        out += "# For the metrics of the kubelets and of the API server.\n" +
            rule("\"\"", "nodes/metrics, nodes/proxy", "get") + "- nonResourceURLs: [/metrics]\n  verbs: [get]\n";
    return out;
}

} // namespace discovery_rights_detail

bool discoversInCluster(const Plan& plan) { return !discovery_rights_detail::wantedBy(plan).isEmpty(); }

std::string discoveryRights(const Plan& plan, const std::string& account, bool isNew)
{
    namespace detail = discovery_rights_detail;
    const auto wanted = detail::wantedBy(plan);
    const std::string made =
        "apiVersion: v1\nkind: ServiceAccount\nmetadata:\n  name: " + account + "\n  namespace: monitoring\n---\n";
    return wanted.isEmpty()
        ? ""
        : fillBlanks(
              detail::role, {{"ACCOUNT", isNew ? made : ""}, {"NAME", account}, {"RULES", detail::rulesFor(wanted)}});
}

} // namespace halab::deploy
