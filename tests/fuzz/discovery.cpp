// Fuzzes service discovery. Treats the input as a target list, a Docker response and a Kubernetes response, and none
// may cause a crash. Each Kubernetes target group must contain exactly one target.

#include "base/json.h"
#include "fuzz/fuzz.h"
#include "prometheus/discovery/docker_targets.h"
#include "prometheus/discovery/kubernetes/targets.h"
#include "prometheus/discovery/target_list.h"

#include <array>

using namespace halab;
using namespace halab::prometheus;

namespace {

/// Runs Kubernetes discovery with the items of `value` used as the objects of every resource kind.
void discoverKubernetesTargets(const json::Value& value)
{
    kubernetes::WatchedObjects cluster;
    const std::array<kubernetes::ObjectCache*, 7> kinds{&cluster.nodes, &cluster.namespaces, &cluster.services,
        &cluster.pods, &cluster.endpoints, &cluster.endpointSlices, &cluster.ingresses};
    for (std::size_t i = 0; i < value.size(); ++i)
        for (auto* const kind : kinds)
            (*kind)[kubernetes::keyOf(value.at(i))] = kubernetes::stripUnusedFields(value.at(i));
    for (const char* const role : {"node", "service", "pod"})
        for (const TargetGroup& group : kubernetes::buildTargets(cluster, {role, true, true, true}))
            fuzz::require(group.targets.size() == 1);
}

} // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const auto bytes = fuzz::bytesOf(data, size);
    (void)readJsonTargets(bytes, true);
    (void)readYamlTargets(bytes, "targets.yml", false);
    if (const auto value = json::parse(bytes)) {
        (void)dockerTargets(*value, *value, {80, "localhost", true, true});
        discoverKubernetesTargets(*value);
    }
    return 0;
}
