#include "cluster/nodes/kubernetes/api_node.h"

#include "base/text.h"
#include "cluster/nodes/kubernetes/manifests.h"
#include "host/http/listen_address.h"
#include "host/http/server.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <utility>

namespace halab::lab::kubernetes {

namespace {

class ApiNode final : public Node {
public:
    ApiNode(Host& host, const NodeSpec& spec, const ApiOptions& options)
        : m_host(host)
        , m_port(spec.webPort)
        , m_originalObjects(readManifests(spec.originalFiles).value_or(ManifestObjects{}))
    {
        for (const auto& [path, text] : spec.files)
            if (path.starts_with(options.manifestFolder))
                m_manifestPaths.push_back(path);
    }

    Status start() override
    {
        HALAB_TRY(reload());
        const auto address = http::parseListenAddress(m_host, ":" + std::to_string(m_port));
        HALAB_TRY(address);
        auto server =
            http::Server::listen(m_host, *address, [](const http::Request& request, const http::Responder& responder) {
                const bool isKnown = request.path == "/readyz";
                responder.send({.status = isKnown ? 200 : 404,
                    .headers = {{"Content-Type", "text/plain; charset=utf-8"}},
                    .body = isKnown ? "ok" : "This model of Kubernetes has no API.\n"});
            });
        HALAB_TRY(server);
        m_server = std::move(*server);
        return {};
    }

    void stop(std::function<void()> done) override { done(); }

    Status reload() override
    {
        std::map<std::string, std::string> files;
        for (const auto& path : m_manifestPaths)
            files[path] = m_host.disk().read(path).value_or("");
        auto objects = readManifests(files, &m_originalObjects);
        if (!objects) {
            m_host.trace().log("error", "kubectl", objects.error().toString());
            m_host.trace().record(kind::configReloaded, {{"ok", false}, {"error", objects.error().toString()}});
            return std::unexpected(objects.error());
        }
        m_appliedObjects = std::make_shared<const ManifestObjects>(std::move(*objects));
        m_host.trace().log("info", "kubectl", "applied " + joined(m_appliedObjects->names));
        m_host.trace().record(kind::configReloaded, {{"ok", true}});
        return {};
    }

    const std::shared_ptr<const ManifestObjects>& applied() const { return m_appliedObjects; }

private:
    Host& m_host;
    std::uint16_t m_port;
    ManifestObjects m_originalObjects;
    std::vector<std::string> m_manifestPaths;
    std::shared_ptr<const ManifestObjects> m_appliedObjects;
    std::unique_ptr<http::Server> m_server;
};

} // namespace

void bindFlags(Flags& flags, ApiOptions& options)
{
    flags.string("filename", options.manifestFolder, "The folder with the manifests to apply.");
}

std::unique_ptr<Node> makeApiNode(Host& host, const NodeSpec& spec, const ApiOptions& options)
{
    return std::make_unique<ApiNode>(host, spec, options);
}

std::shared_ptr<const ManifestObjects> appliedObjectsOf(const Node* node)
{
    const auto* api = dynamic_cast<const ApiNode*>(node);
    return api != nullptr ? api->applied() : nullptr;
}

Status validateKubernetesNodes(const std::vector<NodeSpec>& nodes)
{
    const auto api = std::ranges::find(nodes, NodeKind::Kubernetes, &NodeSpec::kind);
    if (api == nodes.end())
        return {};
    if (std::ranges::count(nodes, NodeKind::Kubernetes, &NodeSpec::kind) > 1)
        return fail(ErrorKind::InvalidInput, "a lab can have only one node of the kind kubernetes");
    const auto objects = readManifests(api->files);
    HALAB_TRY(objects);
    for (const StatefulSet& set : objects->statefulSets)
        for (int i = 0; i < set.replicas; ++i)
            if (!std::ranges::contains(nodes, set.podName(i), &NodeSpec::name))
                return fail(ErrorKind::NotFound,
                    "the StatefulSet “" + set.name + "” needs a node called “" + set.podName(i) + "”");
    return {};
}

} // namespace halab::lab::kubernetes
