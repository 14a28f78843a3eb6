#pragma once

// Polls a running cluster: identifies the server at each address, and requests its status endpoints.

#include "running/asker.h"
#include "running/identity.h"
#include "running/observation.h"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace halab::running {

/// Returns all paths to request from a server of this kind for a check or a cluster copy. Watching uses fewer; see
/// watchedPaths().
std::vector<std::string> allPathsOf(deploy::Kind kind);

/// Parses the addresses from a command line or a dialog. Returns an error if one is invalid, or if there are more than
/// ClusterObserver::serversMax.
Result<std::vector<Address>> readAddresses(const std::vector<std::string>& texts);

class Observer {
public:
    using Callback = std::function<void(Observation)>;
    /// Returns the paths to request from a server of the given kind.
    using Paths = std::function<std::vector<std::string>(deploy::Kind)>;

    static constexpr std::size_t serversMax = 100;

    /// `client` must outlive this object.
    Observer(Host& host, Asker& asker);
    ~Observer();
    Observer(const Observer&) = delete;
    Observer& operator=(const Observer&) = delete;

    /// Adds an address that the user gave, or approved after the server `discoveredBy` referred to it. Returns false
    /// without adding it if it is already present or `serversMax` is reached.
    bool add(const Address& address, const std::string& namedBy = {}, bool isGuessed = false);

    /// Retains only the first of the addresses that led to the same process in the last poll. Must not be called during
    /// a poll.
    void dropDoubles();

    /// Queries all servers concurrently. `done` is called once and asynchronously, unless this object is destroyed
    /// first. Does nothing if a poll is in progress. A server is identified once, and again after it was unavailable.
    void look(Callback done, Paths paths = allPathsOf);
    bool isLooking() const { return m_pending > 0; }

private:
    /// Starts to detect which program the server runs.
    void identify(std::size_t index);
    void identifyPrometheus(std::size_t index);
    void identifyOther(std::size_t index);
    void giveUp(std::size_t index, Verdict verdict);
    void read(std::size_t index);
    void awaitPing(std::size_t index, int triesLeft);
    /// Requests `path`, stores the response and calls `onResponse`. If the server has not responded at all in this
    /// poll, marks it unavailable instead.
    void ask(std::size_t index, const std::string& path, std::function<void(const Answer&)> then);
    /// Counts one server as finished, and calls m_done after the last one.
    void finishOne();

    Host& m_host;
    Asker& m_asker;
    Observation m_seen;
    Callback m_done;
    Paths m_paths;
    /// The number of unfinished servers in this poll, plus one until m_deferredFinishTimer fires.
    std::size_t m_pending = 0;
    /// Ensures that m_done is not called from within poll().
    Timer m_soon;
    std::map<std::size_t, Timer> m_pauses; ///< The retry timers of waitForUdpPing(), keyed by server index.
    /// Lets response callbacks detect that this object has been destroyed.
    std::shared_ptr<bool> m_isThere = std::make_shared<bool>(true);
};

} // namespace halab::running
