#pragma once

// Polls a running cluster: identifies the server at each address, and requests its status endpoints.

#include "observe/cluster_api_client.h"
#include "observe/identity.h"
#include "observe/observation.h"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace halab::observe {

/// Returns all paths to request from a server of this kind for a check or a cluster copy. Watching uses fewer; see
/// watchedPaths().
std::vector<std::string> fullPollPaths(deploy::ServerKind kind);

/// Parses the addresses from a command line or a dialog. Returns an error if one is invalid, or if there are more than
/// ClusterObserver::serversMax.
Result<std::vector<ServerAddress>> parseServerAddresses(const std::vector<std::string>& texts);

class ClusterObserver {
public:
    using Callback = std::function<void(ClusterObservation)>;
    /// Returns the paths to request from a server of the given kind.
    using PathSelector = std::function<std::vector<std::string>(deploy::ServerKind)>;

    static constexpr std::size_t serversMax = 100;

    /// Creates an observer that polls servers through `client`. `client` must outlive the observer.
    ClusterObserver(Host& host, ClusterApiClient& client);
    ClusterObserver(const ClusterObserver&) = delete;
    ClusterObserver& operator=(const ClusterObserver&) = delete;

    /// Adds a server to poll. The user must have given or approved `address`. For a discovered address, `discoveredBy`
    /// names the server that referred to it. Returns false and does nothing if the address is already present or
    /// `serversMax` is reached.
    bool add(const ServerAddress& address, const std::string& discoveredBy = {}, bool isAddressGuessed = false);

    /// Removes servers that turned out in the last poll to be the same process as an earlier server. Also removes
    /// unavailable servers whose address was guessed. Must not be called during a poll.
    void removeDuplicateServers();

    /// Queries all servers concurrently. `done` is called once and asynchronously, unless this object is destroyed
    /// first. Does nothing if a poll is in progress. The first poll detects which program each server runs. The
    /// detection is repeated after a server was unavailable.
    void poll(Callback done, PathSelector paths = fullPollPaths);
    bool isPolling() const { return m_pendingCount > 0; }

private:
    /// Starts to detect which program the server runs.
    void identify(std::size_t serverIndex);
    void confirmPrometheus(std::size_t serverIndex);
    void probeAlertmanager(std::size_t serverIndex);
    void markUnavailable(std::size_t serverIndex, IdentificationFailure failure);
    void requestNextPath(std::size_t serverIndex);
    void waitForUdpPing(std::size_t serverIndex, int triesLeft);
    /// Requests `path` from a server, stores the response and calls `onResponse`. If no request in this poll has got a
    /// response from the server, including this request, marks the server unavailable and does not call `onResponse`.
    void request(
        std::size_t serverIndex, const std::string& path, std::function<void(const ServerResponse&)> onResponse);
    /// Counts one server as finished, and calls m_done after the last one.
    void finishServer();

    Host& m_host;
    ClusterApiClient& m_client;
    ClusterObservation m_observation;
    Callback m_done;
    PathSelector m_pathSelector;
    /// The number of servers that the current poll still waits for. m_deferredFinishTimer counts as one more until it
    /// fires.
    std::size_t m_pendingCount = 0;
    /// A zero-delay timer that must fire before a poll can finish. This ensures that the callback m_done is never
    /// called from within poll().
    Timer m_deferredFinishTimer;
    std::map<std::size_t, Timer> m_pingTimers; ///< The retry timers of waitForUdpPing(), keyed by server index.
    /// Lets response callbacks detect that this object has been destroyed.
    std::shared_ptr<bool> m_lifetimeToken = std::make_shared<bool>(true);
};

} // namespace halab::observe
