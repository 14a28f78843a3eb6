#pragma once

// What runs in the window, and how it begins: an exercise, a lab from elsewhere, a cluster of one's own. Asks first
// where something would be lost, or where a lab wants to reach what is not its own.

#include "course/lab_info.h"
#include "lab/session.h"
#include "window/location.h"

#include <QObject>

#include <functional>
#include <memory>
#include <optional>

class QWidget;

namespace halab::app {

class LabController;
class OwnClusters;
class WindowPages;
struct ClusterStart;

class LabOpener : public QObject {
    Q_OBJECT

public:
    LabOpener(LabController& controller, WindowPages& pages, QList<LabInfo> labs);
    ~LabOpener() override;

    /// What all labs are opened with: how far their nodes may reach, whose pages they answer.
    void setOptions(const lab::SessionOptions& options) { m_options = options; }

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

    const QList<LabInfo>& labs() const { return m_labs; } ///< in teaching order
    /// The exercise that comes after the open one, or the first, that is not done yet; none if all are.
    std::optional<LabInfo> next() const;
    void openNext();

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
    /// Asks first where it would.
    void leaveLab(const std::function<void()>& then);

private:
    /// `number` of the list; 0 for a lab that is not in it.
    void openLab(const LabInfo& lab, int number, const How& how);
    void begin(const LabInfo& lab, int number, const lab::SessionOptions& options, const Location& location);
    void beginCluster(const ClusterStart& start, const Location& location);
    lab::SessionOptions optionsFor(const LabInfo& lab, const QString& timing) const;
    void show(QWidget* page, const QString& title, const Location& location);
    /// Without `then` it says where the cluster is.
    void saveAndThen(const std::function<void()>& then);
    void writeCluster(const std::function<void()>& then);

    LabController& m_controller;
    WindowPages& m_pages;
    QList<LabInfo> m_labs;
    int m_open = -1; ///< the place of the open lab there; -1 for one from elsewhere
    lab::SessionOptions m_options;
    std::unique_ptr<OwnClusters> m_clusters;
};

} // namespace halab::app
