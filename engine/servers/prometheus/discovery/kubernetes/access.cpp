#include "prometheus/discovery/kubernetes/access.h"

#include "base/base64.h"
#include "base/gotext.h"
#include "base/yaml.h"

#include <array>
#include <string_view>

namespace halab::prometheus::kubernetes {

namespace {

constexpr char serviceAccountDirectory[] = "/var/run/secrets/kubernetes.io/serviceaccount/";

std::unexpected<Error> accessError(std::string text) { return fail(ErrorKind::InvalidInput, std::move(text)); }

std::string environmentValue(const std::map<std::string, std::string>& environment, const char* name)
{
    const auto found = environment.find(name);
    return found == environment.end() ? "" : found->second;
}

Result<ApiServerAccess> inClusterAccess(
    const KubernetesDiscovery& config, const Disk& disk, const std::map<std::string, std::string>& environment)
{
    const std::string host = environmentValue(environment, "KUBERNETES_SERVICE_HOST");
    const std::string port = environmentValue(environment, "KUBERNETES_SERVICE_PORT");
    if (host.empty() || port.empty())
        return accessError("unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and "
                           "KUBERNETES_SERVICE_PORT must be defined");
    const std::string folder = serviceAccountDirectory;
    if (const auto token = disk.read(folder + "token"); !token)
        return std::unexpected(token.error());
    const bool isV6 = host.contains(':');
    auto server = parseUrl("https://" + (isV6 ? "[" + host + "]" : host) + ":" + port);
    HALAB_TRY(server);
    ApiServerAccess access{.server = std::move(*server), .client = {}, .ownNamespace = {}};
    access.client.authorization.emplace().credentials.file = folder + "token";
    access.client.tls.emplace().ca.file = folder + "ca.crt";
    if (config.ownNamespace) {
        auto name = disk.read(folder + "namespace");
        if (!name)
            return accessError("could not determine the pod's namespace: " + name.error().message);
        if (name->empty())
            return accessError("could not read own namespace name (empty file)");
        access.ownNamespace = std::move(*name);
    }
    return access;
}

/// Reads a kubeconfig file, which has named clusters and users, and contexts that pair them.
class KubeConfig {
public:
    KubeConfig(const yaml::Node& root, std::string file)
        : m_root(root)
        , m_file(std::move(file))
    {
    }

    /// Returns the access settings of the current context.
    Result<ApiServerAccess> access() const
    {
        const std::string context = scalarAt(m_root, "current-context");
        const yaml::Node* contextNode = findNamedEntry("contexts", context, "context");
        if (!contextNode)
            return accessError("invalid configuration: context was not found for specified context: " + context);
        const yaml::Node* cluster = findNamedEntry("clusters", scalarAt(*contextNode, "cluster"), "cluster");
        if (!cluster || scalarAt(*cluster, "server").empty())
            return accessError(
                "invalid configuration: no server found for cluster " + goQuote(scalarAt(*contextNode, "cluster")));
        auto server = parseUrl(scalarAt(*cluster, "server"));
        HALAB_TRY(server);
        ApiServerAccess access{.server = std::move(*server), .client = {}, .ownNamespace = {}};
        readCluster(*cluster, access.client);
        if (const yaml::Node* user = findNamedEntry("users", scalarAt(*contextNode, "user"), "user"))
            HALAB_TRY(readUser(*user, access.client));
        return access;
    }

private:
    static std::string scalarAt(const yaml::Node& map, std::string_view key)
    {
        const yaml::Node* value = map.find(key);
        return value && value->kind == yaml::Node::Kind::Scalar ? value->scalar : "";
    }

    const yaml::Node* findNamedEntry(std::string_view listKey, const std::string& name, std::string_view innerKey) const
    {
        const yaml::Node* items = m_root.find(listKey);
        for (std::size_t i = 0; items && i < items->items.size(); ++i)
            if (scalarAt(items->items[i], "name") == name)
                return items->items[i].find(innerKey);
        return nullptr;
    }

    /// Reads a kubeconfig setting that is either inline or in a file. For the key "client-key", returns the
    /// Base64-decoded "client-key-data" if that is valid and not empty. Otherwise returns the path in "client-key".
    outbound::ValueOrFile fileOrData(const yaml::Node& map, const std::string& key) const
    {
        outbound::ValueOrFile out;
        if (const auto data = base64Decode(scalarAt(map, key + "-data")); data && !data->empty())
            out.value = *data;
        else if (const std::string file = scalarAt(map, key); !file.empty())
            out.file = relativeTo(m_file, file);
        return out;
    }

    void readCluster(const yaml::Node& cluster, outbound::ClientConfig& client) const
    {
        outbound::TlsConfig& tls = client.tls.emplace();
        tls.ca = fileOrData(cluster, "certificate-authority");
        tls.serverName = scalarAt(cluster, "tls-server-name");
        tls.insecureSkipVerify = scalarAt(cluster, "insecure-skip-tls-verify") == "true";
        client.proxy.url = scalarAt(cluster, "proxy-url");
    }

    Status readUser(const yaml::Node& user, outbound::ClientConfig& client) const
    {
        for (const char* const helper : {"exec", "auth-provider"})
            if (user.find(helper))
                return fail(ErrorKind::Unsupported,
                    m_file + ": " + helper +
                        " is not supported, because it runs a program or a plugin for each token; use a token or a "
                        "certificate");
        client.tls->cert = fileOrData(user, "client-certificate");
        client.tls->key = fileOrData(user, "client-key");
        const std::string token = scalarAt(user, "token"), file = scalarAt(user, "tokenFile");
        if (!file.empty())
            client.authorization.emplace().credentials.file = relativeTo(m_file, file);
        else if (!token.empty())
            client.authorization.emplace().credentials.value = token;
        if (const std::string name = scalarAt(user, "username"); !name.empty()) {
            client.basicAuth.emplace().username.value = name;
            client.basicAuth->password.value = scalarAt(user, "password");
        }
        return {};
    }

    const yaml::Node& m_root;
    std::string m_file;
};

} // namespace

Result<ApiServerAccess> resolveApiAccess(
    const KubernetesDiscovery& config, const Disk& disk, const std::map<std::string, std::string>& environment)
{
    if (!config.kubeconfigFile.empty()) {
        const auto content = disk.read(config.kubeconfigFile);
        HALAB_TRY(content);
        const auto root = yaml::load(*content, config.kubeconfigFile);
        HALAB_TRY(root);
        return KubeConfig(*root, config.kubeconfigFile).access();
    }
    if (config.apiServer.empty())
        return inClusterAccess(config, disk, environment);
    auto server = parseUrl(config.apiServer);
    HALAB_TRY(server);
    return ApiServerAccess{.server = std::move(*server), .client = config.client, .ownNamespace = {}};
}

} // namespace halab::prometheus::kubernetes
