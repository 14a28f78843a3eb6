#pragma once

// Maps the identifiers that servers use for each other (gossip names, Alertmanager URLs and scrape URLs) to the names
// of the watched servers. The user may reach them at other addresses, through forwarded ports or a proxy.

#include "observe/watch/watched_server.h"

#include <map>
#include <string>

namespace halab::observe {

class ServerNameResolver {
public:
    /// Records the identifiers of `server`, such as its address and gossip name. Earlier identifiers are retained,
    /// because logs still mention the old gossip name of a restarted Alertmanager.
    void update(const ObservedServer& server, const WatchedServer& facts);
    /// Returns the name of the watched server with this gossip name. For another peer, returns its gossip address if
    /// known, or else the start of `gossipName`.
    std::string peerDisplayName(const std::string& gossipName) const;
    /// Returns the name of the watched server at `url`, or an empty string if there is none.
    std::string serverAtUrl(const std::string& url) const;
    /// Returns the node name for a job's targets in the topology view: `name`, prefixed with "job " if a server has the
    /// same name.
    std::string jobNodeName(const std::string& name) const;

private:
    std::string findServerByStartTime(const std::string& hostPort) const;

    std::map<std::string, std::string> m_serverByGossipName;
    std::map<std::string, std::string> m_addressByGossipName;
    std::map<std::string, std::string> m_serverByHostPort;
    std::map<std::string, std::string> m_gossipHostByServer;
    /// The process_start_time_seconds that each server reports itself.
    std::map<std::string, double> m_startTimeByServer;
    /// The process_start_time_seconds of each target as scraped by a Prometheus, keyed by the target's "host:port".
    std::map<std::string, double> m_scrapedStartTimeByHostPort;
};

} // namespace halab::observe
