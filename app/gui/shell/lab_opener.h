#pragma once

// What runs in the window, and how it begins: an exercise, a lab from elsewhere, a cluster of one's own. Asks first
// where something would be lost, or where a lab wants to reach what is not its own.

#include "gui/learn/course/lab_info.h"
#include "gui/shell/location.h"
#include "lab/journal/journal.h"
#include "lab/session.h"

#include <QObject>

#include <functional>
#include <memory>
#include <optional>

class QWidget;

namespace halab::app {

class LabController;
class LabList;
class OwnClusters;
class TabKeeper;
class WindowPages;
struct ClusterStart;

class LabOpener : public QObject {
    Q_OBJECT

public:
    LabOpener(LabController& controller, WindowPages& pages, LabList& list);
    ~LabOpener() override;

    /// What all labs are opened with: how far their nodes may reach, whose pages they answer.
    void setOptions(const lab::SessionOptions& options) { m_options = options; }
    /// In a browser: it keeps the work in a lab that is left, so nobody has to be asked.
    void setKeeper(TabKeeper* keeper) { m_keeper = keeper; }

    /// What one of them has besides.
    struct How {
        QString timing = {}; ///< empty: as the start page says
        double speed = 0; ///< 0: as the others
        lab::SavedRun resume = {};
        std::string runtime = {}; ///< empty: as the others
        QString link = {}; ///< the fragment of the link that it shows: the tab keeps nothing of such a lab
    };
    void open(const QString& labId, const How& how);
    /// A lab that need not be one of the program's own: the student is asked first.
    void openFolder(const QString& folder, const How& how);
    /// Goes on at the step that was left (saved_runs.h); without one it begins at the first.
    void resume(const QString& labId);
    void openCluster(const ClusterStart& start, const QString& link = {});
    /// The lab that a link has brought, as its journal wants it. Nobody is asked whether it may run.
    void openLinked(const QString& folder, const lab::journal::Journal& journal, const Location& location);

    LabList& list() const { return m_list; }
    const QList<LabInfo>& labs() const; ///< of the list, as it is now
    /// The id by which the progress of the open lab is kept; one from elsewhere has an "@" in it.
    const QString& openId() const { return m_open; }
    /// The exercise that comes after the open one, or the first, that is not done yet; none if all are.
    std::optional<LabInfo> next() const;
    void openNext();

    void showStartPage();
    /// Where a cluster of one's own is built or opened.
    void showClusterPage();
    /// One page back: to where the cluster or the lab was opened.
    void goHome();
    /// Saves what is on the screen, also text that no node has read.
    void saveCluster() { saveAndThen({}); }
    /// A lab runs, perhaps behind another page.
    bool isLabOpen() const;
    /// Whether work would be lost with the lab that runs.
    bool hasWork() const;
    /// Whether the opening of other files would bring a question about that work.
    bool asksAboutWork() const;
    /// Asks first where it would be lost.
    void leaveLab(const std::function<void()>& then);

Q_SIGNALS:
    /// The lab in this folder is to become one of the student's own, and to be opened as that.
    void keepWanted(const QString& folder, const halab::app::LabOpener::How& how);

private:
    void openLab(const LabInfo& lab, const How& how);
    void begin(const LabInfo& lab, const lab::SessionOptions& options, const Location& location);
    void leaveFor(const Location& location, const std::function<void()>& then);
    void askToLeave(const std::function<void()>& then);
    void run(const QString& labId, lab::SessionOptions options, const Location& location);
    void beginCluster(const ClusterStart& start, const Location& location);
    lab::SessionOptions optionsFor(const LabInfo& lab, const QString& timing) const;
    void show(QWidget* page, const QString& title, const Location& location);
    /// Without `then` it says where the cluster is.
    void saveAndThen(const std::function<void()>& then);
    void writeCluster(const std::function<void()>& then);

    LabController& m_controller;
    WindowPages& m_pages;
    LabList& m_list;
    QString m_open; ///< the id of the open lab; empty for a cluster
    lab::SessionOptions m_options;
    TabKeeper* m_keeper = nullptr;
    std::unique_ptr<OwnClusters> m_clusters;
};

} // namespace halab::app
