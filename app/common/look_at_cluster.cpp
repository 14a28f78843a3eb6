#include "common/look_at_cluster.h"

#include "host/world.h"
#include "running/observer.h"

#include <QEventLoop>
#include <QProcessEnvironment>

#include <algorithm>
#include <map>

namespace halab::app {

namespace look_at_cluster_detail {

/// Limits the rounds of discovering servers through other servers. This many reach every member of a cluster.
constexpr int roundsMax = 4;

running::Observation lookOnce(running::Observer& observer)
{
    QEventLoop loop;
    running::Observation out;
    observer.look([&](running::Observation seen) {
        out = std::move(seen);
        loop.quit();
    });
    loop.exec();
    return out;
}

} // namespace look_at_cluster_detail

Result<running::AskerOptions> askerOptions(const std::string& clientFile)
{
    running::AskerOptions out;
    if (!clientFile.empty()) {
        const auto machine = makeMachineHost();
        auto client = running::readClientFile(machine->host().disk(), clientFile);
        HALAB_TRY(client);
        out.client = std::move(*client);
    }
    std::map<std::string, std::string> environment;
    const auto own = QProcessEnvironment::systemEnvironment();
    for (const QString& name : own.keys())
        environment[name.toStdString()] = own.value(name).toStdString();
    out.proxies = outbound::proxiesOf(environment);
    return out;
}

Result<SeenCluster> lookAtCluster(const std::vector<std::string>& addresses, const LookOptions& options)
{
    using namespace look_at_cluster_detail;
    const auto machine = makeMachineHost();
    auto& host = machine->host();
    const auto asking = askerOptions(options.clientFile);
    HALAB_TRY(asking);
    running::Asker asker(host, *asking);
    running::Observer observer(host, asker);
    std::size_t count = addresses.size();
    const auto named = running::readAddresses(addresses);
    HALAB_TRY(named);
    for (const running::Address& address : *named)
        observer.add(address);
    SeenCluster out;
    for (int round = 1;; ++round) {
        if (options.progress)
            options.progress("Asking " + std::to_string(count) + (count == 1 ? " server…" : " servers…"));
        out.observation = running::withoutDoubles(lookOnce(observer));
        if (options.progress)
            options.progress({}); // Clear the status line, because a prompt may follow.
        out.unasked = running::furtherServers(out.observation);
        std::erase_if(out.unasked, [&](const auto& one) { return asker.isAllowed(one.address); });
        if (out.unasked.empty() || round == roundsMax || !options.confirm || !options.confirm(out.unasked))
            break;
        count += out.unasked.size();
        for (const running::Further& one : out.unasked)
            observer.add(one.address, one.namedBy, one.isGuessed);
    }
    return out;
}

} // namespace halab::app
