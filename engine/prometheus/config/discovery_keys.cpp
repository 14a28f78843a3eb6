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
struct AbsentDiscovery {
    const char* key;
    int since = 0;
};

// The upstream list. Debian's builds omit azure, consul, kuma, linode, nomad, openstack and stackit.
constexpr std::array<AbsentDiscovery, 27> absentDiscoveries{{{"aws_sd_configs", 308}, {"azure_sd_configs"},
    {"consul_sd_configs"}, {"digitalocean_sd_configs"}, {"dockerswarm_sd_configs"}, {"ec2_sd_configs"},
    {"eureka_sd_configs"}, {"gce_sd_configs"}, {"hetzner_sd_configs"}, {"ionos_sd_configs"}, {"kuma_sd_configs"},
    {"lightsail_sd_configs"}, {"linode_sd_configs"}, {"marathon_sd_configs"}, {"nerve_sd_configs"},
    {"nomad_sd_configs"}, {"oci_sd_configs", 314}, {"openstack_sd_configs"}, {"outscale_sd_configs", 312},
    {"ovhcloud_sd_configs"}, {"puppetdb_sd_configs"}, {"scaleway_sd_configs"}, {"serverset_sd_configs"},
    {"stackit_sd_configs", 305}, {"triton_sd_configs"}, {"uyuni_sd_configs"}, {"vultr_sd_configs"}}};

constexpr char ofNull[] = "empty or null section in ";

/// Returns true if `path` ends in .json, .yml or .yaml and has no `*` in its directory part.
bool isDiscoveryFile(std::string_view path)
{
    return folderOf(path).find('*') == std::string::npos &&
        (path.ends_with(".json") || path.ends_with(".yml") || path.ends_with(".yaml") || path.ends_with(".JSON") ||
            path.ends_with(".YML") || path.ends_with(".YAML"));
}

Complaint checkDns(const DnsDiscovery& discovery, const Traits& traits)
{
    if (discovery.names.empty())
        return {"DNS-SD config must contain at least one SRV record name"};
    const std::string type = upperAscii(discovery.type);
    const bool isKnown =
        type == "SRV" || type == "A" || type == "AAAA" || type == "MX" || (type == "NS" && traits.knows(v2_49));
    if (!isKnown)
        return {"invalid DNS-SD records type " + discovery.type};
    if (type != "SRV" && discovery.port == 0)
        return {"a port is required in DNS-SD configs for all record types except SRV"};
    return {};
}

Complaint checkHttp(const HttpDiscovery& discovery)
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

Complaint checkDocker(const DockerDiscovery& discovery)
{
    if (discovery.host.empty())
        return {"host missing"};
    const auto host = parseUrl(discovery.host);
    return host ? Complaint() : Complaint(host.error().message);
}

/// Returns the roles that the selectors of a discovery with this role may have.
std::vector<std::string_view> selectorRoles(std::string_view role)
{
    if (role == "endpoints")
        return {"pod", "service", "endpoints"};
    if (role == "endpointslice")
        return {"pod", "service", "endpointslice"};
    return {role};
}

constexpr std::array<std::string_view, 6> kubernetesRoles{
    "pod", "service", "endpoints", "endpointslice", "node", "ingress"};

Complaint checkKubernetesRole(const std::string& role)
{
    return std::ranges::find(kubernetesRoles, role) != kubernetesRoles.end()
        ? Complaint()
        : Complaint("unknown Kubernetes SD role " + goQuote(role));
}

Complaint checkKubernetesSelectors(const KubernetesDiscovery& discovery)
{
    const auto allowed = selectorRoles(discovery.role);
    std::set<std::string> seen;
    for (const auto& selector : discovery.selectors) {
        if (auto complaint = checkKubernetesRole(selector.role); !selector.role.empty() && !complaint.text.empty())
            return complaint;
        if (!seen.insert(selector.role).second)
            return {"duplicated selector role: " + selector.role};
        if (std::ranges::find(allowed, selector.role) != allowed.end())
            continue;
        return {discovery.role + " role supports only " + joined(allowed) + " selectors"};
    }
    return {};
}

Complaint checkKubernetes(const KubernetesDiscovery& discovery)
{
    if (discovery.role.empty())
        return {"role missing (one of: pod, service, endpoints, endpointslice, node, ingress)"};
    if (auto complaint = checkKubernetesRole(discovery.role); !complaint.text.empty())
        return complaint;
    const bool hasOwnClient = discovery.client != outbound::ClientConfig();
    if (!discovery.kubeconfigFile.empty() && !discovery.apiServer.empty())
        return {"cannot use 'kubeconfig_file' and 'api_server' simultaneously"};
    if (!discovery.kubeconfigFile.empty() && hasOwnClient)
        return {"cannot use a custom HTTP client configuration together with 'kubeconfig_file'"};
    if (discovery.apiServer.empty() && hasOwnClient)
        return {"to use custom HTTP client configuration please provide the 'api_server' URL explicitly"};
    return checkKubernetesSelectors(discovery);
}

/// These wrappers select the keysOf() overload for a YAML block whose values are stored directly in
/// KubernetesDiscovery.
struct Namespaces {
    KubernetesDiscovery& discovery;
};
struct AttachedMetadata {
    KubernetesDiscovery& discovery;
};

void keysOf(Keys& keys, Namespaces& namespaces)
{
    keys.boolean(Key("own_namespace").always(), namespaces.discovery.ownNamespace);
    keys.texts(Key("names").always(), namespaces.discovery.namespaces);
}

void keysOf(Keys& keys, AttachedMetadata& attached)
{
    keys.boolean(Key("node").always(), attached.discovery.attachNode);
    keys.boolean(Key("namespace").from(306).always(), attached.discovery.attachNamespace);
    for (const char* name : {"deployment", "job", "cronjob"})
        keys.idleSwitch(Key(name).from(311));
}

/// Describes a YAML block whose values are stored directly in `discovery`. `Part` is the block's wrapper type.
template <class Part> Keys::Block partOf(KubernetesDiscovery& discovery, const char* type, bool isThere)
{
    return {.type = type,
        .isThere = isThere,
        .clear = [] {},
        .make = [](bool) { return false; },
        .describe =
            [&discovery](Keys& keys) {
                Part part{discovery};
                keysOf(keys, part);
            }};
}

} // namespace

void keysOf(Keys& keys, TargetGroup& group)
{
    keys.texts(Key("targets").always(), group.targets);
    keys.labels("labels", group.labels, "model.LabelSet");
}

void keysOf(Keys& keys, FileDiscovery& discovery)
{
    keys.paths(Key("files").always(), discovery.files);
    keys.duration("refresh_interval", discovery.refreshInterval);
    keys.check([&discovery]() -> Complaint {
        if (discovery.files.empty())
            return {"file service discovery config must contain at least one path name"};
        for (const std::string& file : discovery.files)
            if (!isDiscoveryFile(file))
                return {"path name " + goQuote(file) + " is not valid for file discovery", "files"};
        return {};
    });
}

void keysOf(Keys& keys, DnsDiscovery& discovery)
{
    keys.texts(Key("names").always(), discovery.names);
    keys.duration("refresh_interval", discovery.refreshInterval);
    keys.text(Key("type").always(), discovery.type);
    keys.integer(Key("port").always(), discovery.port);
    keys.check([&discovery, &keys] { return checkDns(discovery, keys.traits()); });
}

void keysOf(Keys& keys, HttpDiscovery& discovery)
{
    clientKeys(keys, discovery.client, keys.traits().knows(v2_53));
    keys.duration("refresh_interval", discovery.refreshInterval);
    keys.text(Key("url").always(), discovery.url);
    keys.check([&discovery] { return checkHttp(discovery); });
}

void keysOf(Keys& keys, DockerDiscovery::Filter& filter)
{
    keys.text(Key("name").always(), filter.name);
    keys.texts("values", filter.values);
}

void keysOf(Keys& keys, DockerDiscovery& discovery)
{
    clientKeys(keys, discovery.client);
    keys.text(Key("host").always(), discovery.host);
    keys.integer(Key("port").always(), discovery.port);
    keys.list(Key("filters").always(), {"[]moby.Filter", "moby.Filter", ""}, discovery.filters);
    keys.text(Key("host_networking_host").always(), discovery.hostNetworkingHost);
    keys.duration(Key("refresh_interval").always(), discovery.refreshInterval);
    keys.boolean(Key("match_first_network").from(254).always(), discovery.matchFirstNetwork);
    if (keys.isNew())
        discovery.matchFirstNetwork = keys.traits().knows(v2_54);
    keys.check([&discovery] { return checkDocker(discovery); });
}

void keysOf(Keys& keys, KubernetesDiscovery::Selector& selector)
{
    keys.text(Key("role").always(), selector.role);
    keys.text("label", selector.label);
    keys.text("field", selector.field);
}

void keysOf(Keys& keys, KubernetesDiscovery& discovery)
{
    keys.url("api_server", discovery.apiServer);
    keys.text(Key("role").always(), discovery.role);
    keys.path(Key("kubeconfig_file").always(), discovery.kubeconfigFile);
    clientKeys(keys, discovery.client);
    keys.visitBlock("namespaces",
        partOf<Namespaces>(discovery, "kubernetes.plain", discovery.ownNamespace || !discovery.namespaces.empty()));
    keys.list("selectors", {"[]kubernetes.SelectorConfig", "kubernetes.SelectorConfig", ""}, discovery.selectors);
    keys.visitBlock("attach_metadata",
        partOf<AttachedMetadata>(
            discovery, "kubernetes.AttachMetadataConfig", discovery.attachNode || discovery.attachNamespace));
    keys.check([&discovery] { return checkKubernetes(discovery); });
}

Complaint checkStaticTargets(const std::vector<TargetGroup>& groups)
{
    for (const TargetGroup& group : groups)
        for (const std::string& target : group.targets)
            if (target.find('/') != std::string::npos)
                return {goQuote(target) + " is not a valid hostname", "static_configs"};
    return {};
}

void discoveryKeys(Keys& keys, Discoveries& discoveries, std::vector<TargetGroup>& groups)
{
    for (const auto& [name, since] : absentDiscoveries)
        keys.opaque(Key(name).from(since).idle());
    keys.list("dns_sd_configs", {"[]*dns.SDConfig", "dns.plain", ofNull}, discoveries.dns);
    keys.list("docker_sd_configs", {"[]*moby.DockerSDConfig", "moby.plain", ofNull}, discoveries.docker);
    keys.list("file_sd_configs", {"[]*file.SDConfig", "file.plain", ofNull}, discoveries.files);
    keys.list("http_sd_configs", {"[]*http.SDConfig", "http.plain", ofNull}, discoveries.http);
    keys.list("kubernetes_sd_configs", {"[]*kubernetes.SDConfig", "kubernetes.plain", ofNull}, discoveries.kubernetes);
    keys.list("static_configs",
        {"[]*targetgroup.Group",
            R"(struct { Targets []string "yaml:\"targets\""; Labels model.LabelSet "yaml:\"labels\"" })", ofNull},
        groups);
}

} // namespace halab::prometheus
