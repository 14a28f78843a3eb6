#pragma once

// What a browser's tab keeps of the labs that ran in it, so that Back, Forward and a reload lose no work: of each
// exercise the finished steps and what was written for its nodes, the last cluster of one's own, and the last lab that
// was dropped. A desktop has none of this, and asks before anything is lost.

#include "exercise/guide_view.h"
#include "gui/shell/location.h"
#include "lab/session.h"

#include <QCborMap>
#include <QMap>
#include <QObject>

#include <memory>
#include <optional>

namespace halab::app {

class LabController;
class LabOpener;
class TemporaryFolder;
class WindowPages;

class TabKeeper : public QObject {
    Q_OBJECT

public:
    TabKeeper(LabController& controller, WindowPages& pages, LabOpener& labs);

    /// A lab is about to run with these options. Where the tab has left it at that very step, they become those of
    /// that run, and its edits come back.
    void begin(const QString& labId, const Location& location, lab::SessionOptions& options);
    /// Writes down the lab that runs, which also happens by itself every few seconds. False where a reload would lose
    /// it.
    bool keep();
    /// The student gives up the changes in the lab that runs.
    void forget();
    /// Opens an exercise, the cluster or the dropped lab where it was left. False where the tab does not have it.
    /// `timing` is for an exercise that begins anew.
    bool reopen(const Location& location, const QString& timing = {});

    /// Whether the browser has to ask before it leaves the page. It does not tell a reload from the end of the tab.
    /// `withSteps`: finished steps count, too.
    bool isAtStake(bool withSteps);
    /// One that has changes which nobody has saved, and that does not run now.
    bool hasWaitingCluster() const;

Q_SIGNALS:
    void said(const QString& text); ///< what was brought back, and what began anew
    void outdated(); ///< that was said of another step

private:
    struct ClusterState {
        std::map<std::string, std::string> files; ///< of a lab that starts it
        QMap<QString, lab::NodeSettings> nodes;
    };

    bool store(const QCborMap& record);
    QCborMap clusterRecord() const;
    void askForCluster();
    bool keepOwnLab(const QString& labId, const std::string& folder);
    bool reopenCluster();
    bool reopenOwnLab();
    void bringBack(const lab::GuideView& guide);
    QStringList whatBeganAnew(const lab::GuideView& guide) const;

    LabController& m_controller;
    WindowPages& m_pages;
    LabOpener& m_labs;
    QString m_labId;
    QString m_key; ///< of the lab that runs; empty: the tab keeps nothing of it
    QString m_reopened; ///< the key of the one that reopen() has asked for
    QCborMap m_record; ///< as it was written last
    bool m_isStored = false; ///< that outlives a reload
    bool m_hasLab = false; ///< so do the lab's own files
    enum class Return { None, Waits, UnderWay } m_return = Return::None; ///< of m_record into the run
    std::optional<int> m_saidOf; ///< the step
    int m_runs = 0; ///< of this lab
    std::optional<ClusterState> m_cluster; ///< none while it is asked for
    std::shared_ptr<TemporaryFolder> m_folder; ///< of the dropped lab
};

} // namespace halab::app
