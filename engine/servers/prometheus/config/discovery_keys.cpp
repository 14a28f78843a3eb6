#include "prometheus/config/discovery_keys.h"

#include "base/ascii.h"
#include "base/gotext.h"
#include "base/text.h"
#include "base/url.h"
#include "prometheus/config/client_keys.h"

#include <algorithm>
#include <array>
#include <set>

namespace halab::prometheus {

namespace {

/// A discovery mechanism whose key is accepted, but which is not implemented and finds no targets.
struct UnsupportedDiscovery {
    const char* key;
    int sinceVersion = 0;
};

// The upstream list. Debian's builds omit azure, consul, kuma, linode, nomad, openstack and stackit.
constexpr std::array<UnsupportedDiscovery, 27> unsupportedDiscoveries{{{"aws_sd_configs", 308}, {"azure_sd_configs"},
    {"consul_sd_configs"}, {"digitalocean_sd_configs"}, {"dockerswarm_sd_configs"}, {"ec2_sd_configs"},
    {"eureka_sd_configs"}, {"gce_sd_configs"}, {"hetzner_sd_configs"}, {"ionos_sd_configs"}, {"kuma_sd_configs"},
    {"lightsail_sd_configs"}, {"linode_sd_configs"}, {"marathon_sd_configs"}, {"nerve_sd_configs"},
    {"nomad_sd_configs"}, {"oci_sd_configs", 314}, {"openstack_sd_configs"}, {"outscale_sd_configs", 312},
    {"ovhcloud_sd_configs"}, {"puppetdb_sd_configs"}, {"scaleway_sd_configs"}, {"serverset_sd_configs"},
    {"stackit_sd_configs", 305}, {"triton_sd_configs"}, {"uyuni_sd_configs"}, {"vultr_sd_configs"}}};

constexpr char nullSectionErrorPrefix[] = "empty or null section in ";

/// Returns true if `path` ends in .json, .yml or .yaml and has no `*` in its directory part.
bool isValidFileSdPattern(std::string_view path)
{
    return !folderOf(path).contains('*') &&
        (path.ends_with(".json") || path.ends_with(".yml") || path.ends_with(".yaml") || path.ends_with(".JSON") ||
            path.ends_with(".YML") || path.ends_with(".YAML"));
}

BlockError checkDns(const DnsDiscovery& discovery, const Traits& traits)
{
    if (discovery.names.empty())
        return {"DNS-SD config must contain at least one SRV record name"};
    const std::string type = upperAscii(discovery.type);
    const bool isKnown =
        type == "SRV" || type == "A" || type == "AAAA" || type == "MX" || (type == "NS" && traits.isAtLeast(v2_49));
    if (!isKnown)
        return {"invalid DNS-SD records type " + discovery.type};
    if (type != "SRV" && discovery.port == 0)
        return {"a port is required in DNS-SD configs for all record types except SRV"};
    return {};
}

BlockError checkHttp(const HttpDiscovery& discovery)
{
    if (discovery.url.empty())
        return {"URL is missing"};
    const auto url = parseUrl(discovery.url);
    if (url && url->scheme != "http" && url->scheme != "https")
        return {"URL scheme must be 'http' or 'https'"};
    if (url && url->host.empty())
        return {"host is missing in URL"};
    return {};
}

BlockError checkDocker(const DockerDiscovery& discovery)
{
    if (discovery.host.empty())
        return {"host missing"};
    const auto host = parseUrl(discovery.host);
    return host ? BlockError() : BlockError(host.error().message);
}

/// Returns the roles allowed in `selectors` if the Kubernetes discovery itself has `role`.
std::vector<std::string_view> allowedSelectorRoles(std::string_view role)
{
    if (role == "endpoints")
        return {"pod", "service", "endpoints"};
    if (role == "endpointslice")
        return {"pod", "service", "endpointslice"};
    return {role};
}

constexpr std::array<std::string_view, 6> kubernetesRoles{
    "pod", "service", "endpoints", "endpointslice", "node", "ingress"};

BlockError checkKubernetesRole(const std::string& role)
{
    return std::ranges::contains(kubernetesRoles, role) ? BlockError()
                                                        : BlockError("unknown Kubernetes SD role " + goQuote(role));
}

BlockError checkKubernetesSelectors(const KubernetesDiscovery& discovery)
{
    const auto allowed = allowedSelectorRoles(discovery.role);
    std::set<std::string> seen;
    for (const auto& selector : discovery.selectors) {
        if (auto error = checkKubernetesRole(selector.role); !selector.role.empty() && !error.text.empty())
            return error;
        if (!seen.insert(selector.role).second)
            return {"duplicated selector role: " + selector.role};
        if (std::ranges::contains(allowed, selector.role))
            continue;
        return {discovery.role + " role supports only " + joined(allowed) + " selectors"};
    }
    return {};
}

BlockError checkKubernetes(const KubernetesDiscovery& discovery)
{
    if (discovery.role.empty())
        return {"role missing (one of: pod, service, endpoints, endpointslice, node, ingress)"};
    if (auto error = checkKubernetesRole(discovery.role); !error.text.empty())
        return error;
    const bool hasCustomClient = discovery.client != outbound::ClientConfig();
    if (!discovery.kubeconfigFile.empty() && !discovery.apiServer.empty())
        return {"cannot use 'kubeconfig_file' and 'api_server' simultaneously"};
    if (!discovery.kubeconfigFile.empty() && hasCustomClient)
        return {"cannot use a custom HTTP client configuration together with 'kubeconfig_file'"};
    if (discovery.apiServer.empty() && hasCustomClient)
        return {"to use custom HTTP client configuration please provide the 'api_server' URL explicitly"};
    return checkKubernetesSelectors(discovery);
}

void visitNamespacesKeys(ConfigVisitor& keys, KubernetesDiscovery& discovery)
{
    keys.boolean(ConfigKey("own_namespace").alwaysPrinted(), discovery.ownNamespace);
    keys.stringList(ConfigKey("names").alwaysPrinted(), discovery.namespaces);
}

void visitAttachMetadataKeys(ConfigVisitor& keys, KubernetesDiscovery& discovery)
{
    keys.boolean(ConfigKey("node").alwaysPrinted(), discovery.attachNode);
    keys.boolean(ConfigKey("namespace").addedIn(306).alwaysPrinted(), discovery.attachNamespace);
    for (const char* name : {"deployment", "job", "cronjob"})
        keys.ignoredBoolean(ConfigKey(name).addedIn(311));
}

} // namespace

void keysOf(ConfigVisitor& keys, TargetGroup& group)
{
    keys.stringList(ConfigKey("targets").alwaysPrinted(), group.targets);
    keys.labels("labels", group.labels, "model.LabelSet");
}

void keysOf(ConfigVisitor& keys, FileDiscovery& discovery)
{
    keys.paths(ConfigKey("files").alwaysPrinted(), discovery.files);
    keys.duration("refresh_interval", discovery.refreshInterval);
    keys.addValidator([&discovery]() -> BlockError {
        if (discovery.files.empty())
            return {"file service discovery config must contain at least one path name"};
        for (const std::string& file : discovery.files)
            if (!isValidFileSdPattern(file))
                return {"path name " + goQuote(file) + " is not valid for file discovery", "files"};
        return {};
    });
}

void keysOf(ConfigVisitor& keys, DnsDiscovery& discovery)
{
    keys.stringList(ConfigKey("names").alwaysPrinted(), discovery.names);
    keys.duration("refresh_interval", discovery.refreshInterval);
    keys.text(ConfigKey("type").alwaysPrinted(), discovery.type);
    keys.integer(ConfigKey("port").alwaysPrinted(), discovery.port);
    keys.addValidator([&discovery, &keys] { return checkDns(discovery, keys.traits()); });
}

void keysOf(ConfigVisitor& keys, HttpDiscovery& discovery)
{
    visitClientKeys(keys, discovery.client, keys.traits().isAtLeast(v2_53));
    keys.duration("refresh_interval", discovery.refreshInterval);
    keys.text(ConfigKey("url").alwaysPrinted(), discovery.url);
    keys.addValidator([&discovery] { return checkHttp(discovery); });
}

void keysOf(ConfigVisitor& keys, DockerDiscovery::Filter& filter)
{
    keys.text(ConfigKey("name").alwaysPrinted(), filter.name);
    keys.stringList("values", filter.values);
}

void keysOf(ConfigVisitor& keys, DockerDiscovery& discovery)
{
    visitClientKeys(keys, discovery.client);
    keys.text(ConfigKey("host").alwaysPrinted(), discovery.host);
    keys.integer(ConfigKey("port").alwaysPrinted(), discovery.port);
    keys.list(ConfigKey("filters").alwaysPrinted(), {"[]moby.Filter", "moby.Filter", ""}, discovery.filters);
    keys.text(ConfigKey("host_networking_host").alwaysPrinted(), discovery.hostNetworkingHost);
    keys.duration(ConfigKey("refresh_interval").alwaysPrinted(), discovery.refreshInterval);
    keys.boolean(ConfigKey("match_first_network").addedIn(254).alwaysPrinted(), discovery.matchFirstNetwork);
    if (keys.isNewBlock())
        discovery.matchFirstNetwork = keys.traits().isAtLeast(v2_54);
    keys.addValidator([&discovery] { return checkDocker(discovery); });
}

void keysOf(ConfigVisitor& keys, KubernetesDiscovery::Selector& selector)
{
    keys.text(ConfigKey("role").alwaysPrinted(), selector.role);
    keys.text("label", selector.label);
    keys.text("field", selector.field);
}

void keysOf(ConfigVisitor& keys, KubernetesDiscovery& discovery)
{
    keys.url("api_server", discovery.apiServer);
    keys.text(ConfigKey("role").alwaysPrinted(), discovery.role);
    keys.path(ConfigKey("kubeconfig_file").alwaysPrinted(), discovery.kubeconfigFile);
    visitClientKeys(keys, discovery.client);
    keys.visitBlock("namespaces",
        {.goType = "kubernetes.plain",
            .isPresent = discovery.ownNamespace || !discovery.namespaces.empty(),
            .visitKeys = [&discovery](ConfigVisitor& inner) { visitNamespacesKeys(inner, discovery); }});
    keys.list("selectors", {"[]kubernetes.SelectorConfig", "kubernetes.SelectorConfig", ""}, discovery.selectors);
    keys.visitBlock("attach_metadata",
        {.goType = "kubernetes.AttachMetadataConfig",
            .isPresent = discovery.attachNode || discovery.attachNamespace,
            .visitKeys = [&discovery](ConfigVisitor& inner) { visitAttachMetadataKeys(inner, discovery); }});
    keys.addValidator([&discovery] { return checkKubernetes(discovery); });
}

BlockError checkStaticTargets(const std::vector<TargetGroup>& groups)
{
    for (const TargetGroup& group : groups)
        for (const std::string& target : group.targets)
            if (target.contains('/'))
                return {goQuote(target) + " is not a valid hostname", "static_configs"};
    return {};
}

void visitDiscoveryKeys(ConfigVisitor& keys, Discoveries& discoveries, std::vector<TargetGroup>& groups)
{
    for (const auto& [name, sinceVersion] : unsupportedDiscoveries)
        keys.opaque(ConfigKey(name).addedIn(sinceVersion).ignored());
    keys.list("dns_sd_configs", {"[]*dns.SDConfig", "dns.plain", nullSectionErrorPrefix}, discoveries.dns);
    keys.list(
        "docker_sd_configs", {"[]*moby.DockerSDConfig", "moby.plain", nullSectionErrorPrefix}, discoveries.docker);
    keys.list("file_sd_configs", {"[]*file.SDConfig", "file.plain", nullSectionErrorPrefix}, discoveries.files);
    keys.list("http_sd_configs", {"[]*http.SDConfig", "http.plain", nullSectionErrorPrefix}, discoveries.http);
    keys.list("kubernetes_sd_configs", {"[]*kubernetes.SDConfig", "kubernetes.plain", nullSectionErrorPrefix},
        discoveries.kubernetes);
    keys.list("static_configs",
        {"[]*targetgroup.Group",
            R"(struct { Targets []string "yaml:\"targets\""; Labels model.LabelSet "yaml:\"labels\"" })",
            nullSectionErrorPrefix},
        groups);
}

} // namespace halab::prometheus
