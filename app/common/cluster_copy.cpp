#include "common/cluster_copy.h"

#include "common/open_cluster.h"
#include "observe/copy/cluster_copy.h"

#include <algorithm>

namespace halab::app {

Result<std::string> writeClusterCopy(const observe::ClusterObservation& observation, convert::ClusterNotes* notes)
{
    const auto& servers = observation.servers;
    if (servers.empty())
        return fail(ErrorKind::InvalidInput, "name the address of a server");
    if (std::ranges::none_of(servers, &observe::ObservedServer::isAvailable))
        return fail(ErrorKind::Network, servers.front().address.text() + ": " + servers.front().error);
    std::string key;
    for (const auto& server : servers)
        key += server.address.text() + "\n";
    const auto title = "Twin of " + servers.front().name;
    auto cluster = observe::copyClusterAsLab(observation, title);
    HALAB_TRY(cluster);
    auto folder = writeGeneratedCluster(*cluster, title, key);
    HALAB_TRY(folder);
    if (notes != nullptr)
        *notes = std::move(cluster->notes);
    return folder;
}

} // namespace halab::app
