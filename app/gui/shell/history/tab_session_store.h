#pragma once

// Stores the state of labs in the browser tab, so that the state survives Back, Forward and a reload. It covers the
// finished steps and node edits of each exercise, the user's last own cluster, and the last lab dropped on the page.
// The desktop build has no such store and asks before discarding work.

#include "exercise/guide_view.h"
#include "gui/shell/clusters/cluster_capture.h"
#include "gui/shell/history/page_location.h"
#include "lab/session.h"

#include <QCborMap>
#include <QObject>

#include <memory>
#include <optional>

namespace halab::app {

class LabController;
class LabOpener;
class TemporaryLabFolder;
class WindowPages;

class TabSessionStore : public QObject {
    Q_OBJECT

public:
    TabSessionStore(LabController& controller, WindowPages& pages, LabOpener& labs);

    /// Called before a lab starts. Checks whether the browser tab's storage holds a run of this lab at the step that is
    /// being opened. If so, copies that run's settings into `options`, and later restores the student's edits.
    void begin(const QString& labId, const PageLocation& location, lab::SessionOptions& options);
    /// Called after the lab has opened. If reopen() has found the exercise finished, replays that run to its result.
    void replayFinishedRun();
    /// Called instead of begin() for a run that must leave the stored work alone, such as a demo.
    void beginUnstored();
    /// Stores the running lab now. This also happens automatically every few seconds. Returns false if a reload would
    /// still lose the lab.
    bool save();
    /// Removes the running lab's edits from the browser tab's storage, and stops saving the lab. For a user's own
    /// cluster, removes the whole stored cluster.
    void discard();
    /// Reopens `location` in the state in which the user left it. `location` is an exercise, the user's own cluster, or
    /// a lab that was dropped onto the page. Returns false if the browser tab has not stored that cluster or dropped
    /// lab. `timing` applies to an exercise that starts from the beginning.
    bool reopen(const PageLocation& location, const QString& timing = {});

    /// Saves the session, and returns true if the browser should ask for confirmation before leaving the page. That is
    /// the case if the user's cluster has unsaved changes, or if work could not be stored in the tab. With
    /// `includeSteps`, finished exercise steps also count as work. Browsers do not distinguish a reload from closing
    /// the tab.
    bool shouldConfirmLeave(bool includeSteps);
    /// Returns true if this browser tab's storage holds unsaved changes to a user's cluster, and that cluster is not
    /// running now.
    bool hasUnsavedClosedCluster() const;

Q_SIGNALS:
    void noticePosted(const QString& text); ///< Tells the user what was restored and what started afresh.
    /// Emitted when the notice about the restored session (noticePosted()) no longer applies, because the exercise step
    /// has changed.
    void noticeOutdated();
    void restored(); ///< Emitted when a reopened lab has its stored state again.

private:
    bool store(const QCborMap& record);
    void fetchClusterState();
    void storeFinishedRun();
    bool storeOwnLab(const QString& labId, const std::string& folder);
    bool reopenCluster();
    bool reopenOwnLab();
    void restoreEdits(const lab::GuideView& guide);
    /// Returns sentences that tell the user which parts of the run could not be restored.
    QStringList describeLostState(const lab::GuideView& guide) const;

    LabController& m_controller;
    WindowPages& m_pages;
    LabOpener& m_labs;
    QString m_labId;
    QString m_key; ///< Storage key of the running lab; empty if the lab is not stored.
    QString m_reopeningKey; ///< Storage key of the lab that reopen() is opening.
    QCborMap m_record; ///< The session state that was last written to the browser tab's storage.
    /// True if m_record was written to the browser tab's storage, and so will survive a page reload.
    bool m_isStored = false;
    bool m_hasLabFiles = false; ///< True if the lab's files will still be available after the browser tab is reloaded.
    /// Progress of restoring m_record into the running lab.
    enum class RestoreState { None, Pending, InProgress } m_restoreState = RestoreState::None;
    std::optional<int> m_noticeStep; ///< The step to which the last notice refers.
    bool m_wasFinished = false; ///< In the latest snapshot.
    int m_runCount = 0; ///< How many times the current lab has been started.
    ClusterCapture m_cluster;
    std::shared_ptr<TemporaryLabFolder> m_folder; ///< Holds the files of the lab that the user dropped onto the page.
};

} // namespace halab::app
