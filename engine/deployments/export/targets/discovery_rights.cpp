// Generates the RBAC rules that Prometheus needs for Kubernetes service discovery.

#include "base/text.h"
#include "export/targets/writers.h"
#include "settings/yaml_values.h"

#include <functional>
#include <set>

namespace halab::exports {

namespace {

constexpr std::string_view clusterRoleTemplate = R"yaml(---
# Prometheus needs these rights for monitors and `kubernetes_sd_configs`. Without them, it finds no targets.
@ACCOUNT@
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: @NAMESPACE@:@NAME@-discovery
rules:
@RULES@
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: @NAMESPACE@:@NAME@-discovery
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "@NAMESPACE@:@NAME@-discovery"}
subjects:
- {kind: ServiceAccount, name: @NAME@, namespace: @NAMESPACE@}
)yaml";

struct DiscoveryPermissions {
    /// The Kubernetes resources that service discovery needs permission to read. `coreResources` has plain names, such
    /// as "pods". `groupedResources` has the resources of other API groups, as "group/resource".
    std::set<std::string> coreResources, groupedResources;
    /// True if the Prometheus configuration uses the service account token. Prometheus is then assumed to scrape the
    /// kubelets or the API server.
    bool scrapesClusterComponents = false;
    bool hasMonitors = false; ///< The operator's monitors may select anything, such as the kubelets.
    bool isEmpty() const { return coreResources.empty() && groupedResources.empty(); }
};

void addDiscoveryPermissions(const yaml::Node& discovery, DiscoveryPermissions& permissions)
{
    if (yaml::memberOf(&discovery, "api_server") != nullptr || yaml::memberOf(&discovery, "kubeconfig_file") != nullptr)
        return; // another cluster, with its own credentials
    const std::string role = yaml::memberText(&discovery, "role");
    if (role == "ingress") {
        permissions.groupedResources.insert("networking.k8s.io/ingresses");
    } else if (role == "endpoints" || role == "endpointslice") {
        permissions.coreResources.insert({"services", "pods"});
        if (role == "endpoints")
            permissions.coreResources.insert("endpoints");
        else
            permissions.groupedResources.insert("discovery.k8s.io/endpointslices");
    } else if (!role.empty()) {
        permissions.coreResources.insert(role + "s");
    }
    for (const char* resource : {"node", "namespace"})
        if (yaml::memberText(yaml::memberOf(&discovery, "attach_metadata"), resource) == "true")
            permissions.coreResources.insert(std::string(resource) + "s");
}

DiscoveryPermissions requiredPermissions(const ExportPlan& plan)
{
    DiscoveryPermissions out;
    const std::function<void(const yaml::Node&)> visit = [&](const yaml::Node& node) {
        for (const yaml::Node& item : node.items)
            visit(item);
        for (const yaml::Member& member : node.members) {
            if (member.key.text() == "kubernetes_sd_configs")
                for (const yaml::Node& discovery : yaml::itemsOf(&member.value))
                    addDiscoveryPermissions(discovery, out);
            out.scrapesClusterComponents =
                out.scrapesClusterComponents || member.value.scalar.contains("kubernetes.io/serviceaccount/token");
            visit(member.value);
        }
    };
    if (!plan.prometheus.empty())
        for (const ExportedFile& file : plan.prometheus.files.front())
            if (const auto root = yaml::load(deploy::textOf(file.lines), file.path, yaml::Dialect::GoV2))
                visit(*root);
    if (plan.selection.selectsMonitors()) {
        out.hasMonitors = true;
        out.coreResources.insert({"endpoints", "nodes", "pods", "services"});
        out.groupedResources.insert({"discovery.k8s.io/endpointslices", "networking.k8s.io/ingresses"});
    }
    return out;
}

std::string renderRbacRules(const DiscoveryPermissions& permissions)
{
    const auto rule = [](const std::string& group, const std::string& resources, const std::string& verbs) {
        return "- apiGroups: [" + group + "]\n  resources: [" + resources + "]\n  verbs: [" + verbs + "]\n";
    };
    std::string out;
    if (!permissions.coreResources.empty())
        out += rule("\"\"", joined(permissions.coreResources), "get, list, watch");
    for (const std::string& other : permissions.groupedResources)
        out += rule(other.substr(0, other.find('/')), other.substr(other.find('/') + 1), "get, list, watch");
    if (permissions.scrapesClusterComponents || permissions.hasMonitors)
        out += "# For the metrics of the kubelets and of the API server.\n" +
            rule("\"\"", permissions.scrapesClusterComponents ? "nodes/metrics, nodes/proxy" : "nodes/metrics", "get") +
            "- nonResourceURLs: [/metrics]\n  verbs: [get]\n";
    return out;
}

} // namespace

bool usesInClusterDiscovery(const ExportPlan& plan) { return !requiredPermissions(plan).isEmpty(); }

std::string discoveryRbacManifests(const ExportPlan& plan, const std::string& account, bool createAccount)
{
    const auto permissions = requiredPermissions(plan);
    const std::string serviceAccount =
        "apiVersion: v1\nkind: ServiceAccount\nmetadata:\n  name: " + account + "\n  namespace: @NAMESPACE@\n---\n";
    return permissions.isEmpty()
        ? ""
        : fillPlaceholders(clusterRoleTemplate,
              {{"ACCOUNT", createAccount ? serviceAccount : ""}, {"NAME", account},
                  {"NAMESPACE", plan.platform.nameSpace}, {"RULES", renderRbacRules(permissions)}});
}

} // namespace halab::exports
