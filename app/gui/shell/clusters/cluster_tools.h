#pragma once

// The lab page's tools for a user's own cluster, which has no steps. The guide is replaced by a side panel, and the
// picture gets a palette and a card for the followed alert. The bottom pane gets the tab "Fire an alert". This class
// also tracks unsaved work, for exercises as well as clusters.

#include "exercise/snapshot.h"
#include "gui/operate/cluster/cluster_start.h"

#include <QObject>
#include <QStringList>

namespace halab::app {

class AlertFollowing;
class ClusterEditing;
class ClusterPanel;
class DesignCommandBar;
class DesignPalette;
class FirePanel;
class LabController;
class RunPanes;
class SidePanel;

/// Connects the cluster-editing panels to the running lab, and tracks whether the lab has unsaved work.
class ClusterTools : public QObject {
    Q_OBJECT

public:
    /// Creates the tools for editing a user's own cluster. `left` is the pane in which the lab page shows sidePanel()
    /// in place of the exercise guide.
    ClusterTools(LabController& controller, RunPanes& panes, QWidget* left);

    /// Enables the tools for a newly opened cluster.
    void begin(const ClusterStart& cluster);
    /// Resets the tools when the same cluster is restarted.
    void restart();
    /// Disables the cluster tools. Called when an exercise is opened.
    void deactivate();
    /// Returns true if the open lab is a user's own cluster, not an exercise.
    bool isCluster() const { return m_isCluster; }
    /// Returns true if a file, a flag or a node has changed since the cluster started. Edits that are not applied yet
    /// count too.
    bool isChanged() const { return m_isChanged || hasUnappliedEdits(); }
    /// Returns true if closing the lab would lose work: unsaved changes to a cluster, or the student's changes in the
    /// current step of an exercise.
    bool hasUnsavedWork() const;
    void markSaved(const QString& folder);
    /// Records that the user has agreed to discard the unsaved work.
    void confirmDiscard();

    void showSnapshot(const lab::SnapshotPtr& snapshot);
    /// Opens or closes the "Fire an alert" tab of the bottom pane.
    void setFirePanelVisible(bool on);
    /// Returns the folder that Save writes to, or an empty string if the cluster has none yet.
    const QString& savedFolder() const { return m_savedFolder; }

    const ClusterProject& project() const { return m_project; }
    void setProject(const ClusterProject& project) { m_project = project; }
    /// Returns the digests of that folder's files, as they were when the cluster was opened or last saved.
    const QStringList& savedDigests() const { return m_savedDigests; }
    ClusterEditing& editing() const { return *m_editing; }
    ClusterPanel* panel() const { return m_panel; }
    SidePanel* sidePanel() const { return m_sidePanel; }
    DesignPalette* designPalette() const { return m_palette; }
    DesignCommandBar* commandBar() const { return m_commandBar; }
    AlertFollowing& following() const { return *m_following; }
    FirePanel* firePanel() const { return m_firePanel; }

Q_SIGNALS:
    void openFilesRequested(); ///< The user wants to open the files of another cluster.
    void statusMessage(const QString& message);
    void hintGiven(const QString& text); ///< Like statusMessage(), for what is no problem.

    void unsavedWorkResolved(); ///< The user has saved the unsaved work, or agreed to discard it.
    void renamed(const QString& title);
    /// Emitted whenever a lab is opened or restarted. `isCluster` is true for a user's own cluster, and false for an
    /// exercise.
    void kindChanged(bool isCluster);

private:
    void setCluster(bool isCluster);
    void connectBars();
    void addShortcuts();
    bool hasUnappliedEdits() const;

    LabController& m_controller;
    RunPanes& m_panes;
    ClusterPanel* m_panel;
    FirePanel* m_firePanel;
    ClusterEditing* m_editing;
    SidePanel* m_sidePanel;
    DesignPalette* m_palette;
    DesignCommandBar* m_commandBar;
    AlertFollowing* m_following;
    QString m_savedFolder;
    QStringList m_savedDigests;
    ClusterProject m_project;
    std::string m_title; ///< The title in the latest snapshot.
    bool m_isCluster = false, m_isChanged = false, m_isUnsaved = false;
    /// The index of the exercise's current step, or -1. Only changes made in this step count as unsaved work, because
    /// earlier steps are replayed when the run is resumed.
    int m_step = -1;
    bool m_isFinished = false, m_isDiscardConfirmed = false;
};

} // namespace halab::app
