#pragma once

// Captures the user's running cluster as a record from which it can be opened again, including edits that no node has
// loaded. A browser keeps this record in the tab (TabSessionStore), and the desktop in a file (DesignDrafts).

#include "gui/operate/cluster/cluster_start.h"

#include <QCborMap>
#include <QMap>
#include <QObject>

#include <functional>
#include <optional>

namespace halab::app {

class LabController;
class LabPage;

class ClusterCapture : public QObject {
    Q_OBJECT

public:
    ClusterCapture(LabController& controller, LabPage& page);

    /// Requests the cluster's current state from the engine thread, and emits fetched() when it has arrived.
    void fetch();
    void clear() { m_state.reset(); }
    /// Returns the number of nodes in the fetched state, or std::nullopt if there is no such state.
    std::optional<qsizetype> nodeCount() const;
    /// Returns the fetched state with the editor's current texts, or std::nullopt if there is no such state.
    std::optional<QCborMap> record() const;

    /// Returns the cluster of `record` without its edits, or std::nullopt if `record` holds no cluster.
    static std::optional<ClusterStart> clusterOf(const QCborMap& record);
    /// Reapplies the edits of a cluster's or an exercise's `record` to the running lab. `done` receives sentences that
    /// tell the user about them.
    static void restoreEdits(
        LabPage& page, const QCborMap& record, const std::function<void(const QStringList&)>& done);

Q_SIGNALS:
    void fetched();

private:
    struct State {
        QCborMap files; ///< See cluster_record::captureFiles().
        QMap<QString, lab::NodeSettings> nodes;
    };

    LabController& m_controller;
    LabPage& m_page;
    std::optional<State> m_state;
};

} // namespace halab::app
