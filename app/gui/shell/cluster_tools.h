#pragma once

// What the page of a lab has for a cluster of one's own, which has no steps: further nodes and findings in the guide's
// place, "Fire an alert" in the inspector's. It also knows of every lab what would be lost with it.

#include "exercise/redesign.h"
#include "exercise/snapshot.h"

#include <QObject>

#include <functional>

class QMenu;

namespace halab::app {

class ClusterPanel;
class FirePanel;
class LabController;
class RunPanes;
struct ClusterStart;

class ClusterTools : public QObject {
    Q_OBJECT

public:
    /// The page shows panel() in the place of the guide, `left`.
    ClusterTools(LabController& controller, RunPanes& panes, QWidget* left);

    void begin(const ClusterStart& cluster);
    void beginAgain();
    /// An exercise is opened: nothing of all this is there.
    void leave();
    bool isCluster() const { return m_isCluster; }
    /// Since the cluster began: a file, a flag or a node. Text that no node has been given counts, too.
    bool isChanged() const { return m_isChanged || hasUnsentText(); }
    /// Whether work would be lost if the lab ended now: changes of a cluster that nobody has saved, or those that a
    /// student has made in the current step of an exercise.
    bool hasWork() const;
    void noteSaved() { m_isUnsaved = false; }
    /// Somebody has been asked, and leaves.
    void letGo() { m_isLetGo = true; }

    void showSnapshot(const lab::SnapshotPtr& snapshot);
    /// "Fire an alert" in the inspector's place, or the inspector again.
    void showFire(bool on);
    /// Adds to a node's menu what can be done to it here.
    void fillMenu(QMenu* menu, const QString& node);

    ClusterPanel* panel() const { return m_panel; }
    FirePanel* firing() const { return m_fire; }

Q_SIGNALS:
    void filesWanted(); ///< others than those of this cluster
    void said(const QString& message);
    void undoOffered(const QString& message, const std::function<void()>& undo);
    void fireShown(bool on);
    void kindChanged(bool isCluster); ///< another lab begins, or the same anew

private:
    void setCluster(bool isCluster);
    void addKeys();
    bool hasUnsentText() const;
    void addNode(lab::NodeKind kind);
    void removeNode(const QString& node);
    void redesign(const lab::Redesign& change);

    LabController& m_controller;
    RunPanes& m_panes;
    ClusterPanel* m_panel;
    FirePanel* m_fire;
    lab::SnapshotPtr m_snapshot;
    bool m_isCluster = false, m_isChanged = false, m_isUnsaved = false;
    int m_step = -1; ///< of an exercise: what was changed in an earlier one is played again
    bool m_isFinished = false, m_isLetGo = false;
};

} // namespace halab::app
