#pragma once

#include "common/node_state/topology_state.h"
#include "exercise/snapshot.h"

#include <QCoreApplication>

#include <deque>
#include <map>

namespace halab::app {

/// Reconstructs from the event trace what becomes of each server's remote write requests, and which replica each store
/// has elected.
class RemoteWriteHistory {
    Q_DECLARE_TR_FUNCTIONS(RemoteWriteHistory)

public:
    void add(const Event& event);
    /// Returns the state of `node` at `moment`, or std::nullopt if nothing is known since its start.
    std::optional<CardToken> token(const std::string& node, Time moment, Time labStart) const;

private:
    struct Change {
        Time at = zeroTime;
        std::string kind; ///< The kind of the event.
        std::string peer; ///< A server's store, or the server that a store has elected.
        std::string error = {};
    };

    void addElection(const Event& event);
    void append(const std::string& node, const Event& event, const std::string& peer);

    std::map<std::string, std::deque<Change>> m_changes; ///< By node.
};

} // namespace halab::app
