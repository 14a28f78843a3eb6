#include "common/observe_cluster.h"

#include "host/world.h"
#include "observe/observer.h"

#include <QEventLoop>
#include <QProcessEnvironment>

#include <algorithm>
#include <map>

namespace halab::app {

namespace {

/// The maximum number of rounds of queries. Each round adds the servers discovered in the previous round, such as an
/// Alertmanager's peers. This is enough to reach every member of a typical cluster.
constexpr int discoveryRoundsMax = 4;

observe::ClusterObservation observeOnce(observe::ClusterObserver& observer)
{
    QEventLoop loop;
    observe::ClusterObservation out;
    observer.poll([&](observe::ClusterObservation observation) {
        out = std::move(observation);
        loop.quit();
    });
    loop.exec();
    return out;
}

} // namespace

Result<observe::ClusterApiClientOptions> loadClientOptions(const std::string& httpConfigFile)
{
    observe::ClusterApiClientOptions out;
    if (!httpConfigFile.empty()) {
        const auto machine = makeMachineHost();
        auto client = observe::loadHttpConfigFile(machine->host().disk(), httpConfigFile);
        HALAB_TRY(client);
        out.client = std::move(*client);
    }
    std::map<std::string, std::string> environment;
    const auto processEnvironment = QProcessEnvironment::systemEnvironment();
    for (const QString& name : processEnvironment.keys())
        environment[name.toStdString()] = processEnvironment.value(name).toStdString();
    out.proxies = outbound::readProxyEnvironment(environment);
    return out;
}

Result<ObservedCluster> observeCluster(const std::vector<std::string>& addresses, const ObserveClusterOptions& options)
{
    const auto machine = makeMachineHost();
    auto& host = machine->host();
    const auto clientOptions = loadClientOptions(options.httpConfigFile);
    HALAB_TRY(clientOptions);
    observe::ClusterApiClient client(host, *clientOptions);
    observe::ClusterObserver observer(host, client);
    std::size_t count = addresses.size();
    const auto parsedAddresses = observe::parseServerAddresses(addresses);
    HALAB_TRY(parsedAddresses);
    for (const observe::ServerAddress& address : *parsedAddresses)
        observer.add(address);
    ObservedCluster out;
    for (int round = 1;; ++round) {
        if (options.progress)
            options.progress("Asking " + std::to_string(count) + (count == 1 ? " server…" : " servers…"));
        out.observation = observe::withoutDuplicateServers(observeOnce(observer));
        if (options.progress)
            options.progress({}); // Clear the status line, because a prompt may follow.
        out.unqueried = observe::discoverServers(out.observation);
        std::erase_if(out.unqueried, [&](const auto& server) { return client.isAllowed(server.address); });
        if (out.unqueried.empty() || round == discoveryRoundsMax || !options.confirmDiscovered ||
            !options.confirmDiscovered(out.unqueried))
            break;
        count += out.unqueried.size();
        for (const observe::DiscoveredServer& server : out.unqueried)
            observer.add(server.address, server.discoveredBy, server.isAddressGuessed);
    }
    return out;
}

} // namespace halab::app
