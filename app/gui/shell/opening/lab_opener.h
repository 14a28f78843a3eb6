#pragma once

// Opens and closes what runs in the window: an exercise, an external lab or a user's own cluster. Asks for confirmation
// if work would be lost, or if a lab wants network access beyond its own nodes.

#include "gui/learn/course/lab_info.h"
#include "gui/shell/history/page_location.h"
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
class TabSessionStore;
class TemporaryLabFolder;
class WindowPages;
struct ClusterStart;

class LabOpener : public QObject {
    Q_OBJECT

public:
    LabOpener(LabController& controller, WindowPages& pages, LabList& list);

    /// Sets the base options for all labs, such as the nodes' network access and the web origins that they accept.
    void setOptions(const lab::SessionOptions& options) { m_options = options; }
    /// Sets the store that preserves the user's work when a lab is closed, so that closing needs no confirmation. Only
    /// used in a browser.
    void setSessionStore(TabSessionStore* store) { m_sessionStore = store; }

    /// Settings for one lab that override the base options.
    struct OpenOptions {
        /// The name of the lab's timing preset, such as "workshop". If empty, the preset selected on the start page is
        /// used.
        QString timing = {};
        double speed = 0; ///< The speed factor of the lab's clock. 0 keeps the speed from the base session options.
        lab::SavedRun resume = {};
        /// The runtime for the lab, such as "simulated". If empty, the runtime from LabOpener::setOptions() is used.
        std::string runtime = {};
        /// The URL fragment of the share link from which the lab is opened, or an empty string. The browser tab saves
        /// no state for a lab opened from a link.
        QString link = {};
        /// The lab is opened to be presented. It then has the seed of its slides, and is not saved as progress.
        bool isDemo = false;
        std::uint64_t seed = 0; ///< Also the number of an incident. 0 leaves the choice to the lab.
        std::optional<lab::LabPart> part = {}; ///< std::nullopt keeps the part from the base session options.
    };
    void open(const QString& labId, const OpenOptions& overrides);
    /// Opens the lab in `folder`. Asks for the student's consent first if it is an external lab.
    void openFolder(const QString& folder, const OpenOptions& overrides);
    /// Resumes the lab at its saved step, or starts it from the beginning if there is no saved run.
    void resume(const QString& labId);
    void openCluster(const ClusterStart& start);
    /// Replaces the running cluster with `start` in `runtime`, without asking about unsaved work.
    void reopenCluster(const ClusterStart& start, const std::string& runtime);
    /// Opens a lab from a link with the options recorded in `journal`, without asking for consent.
    void openLinked(const QString& folder, const lab::journal::Journal& journal, const PageLocation& location);

    void openReview(const QString& labId);
    void showCards();
    /// Returns the base options for `lab`. An empty `timing` selects that of the start page.
    lab::SessionOptions optionsFor(const LabInfo& lab, const QString& timing) const;
    LabList& list() const { return m_list; }
    const QList<LabInfo>& labs() const; ///< Returns all labs that are currently in the lab list.
    /// Returns the ID under which the open lab's progress is stored. The ID of an external lab contains "@".
    const QString& openLabId() const { return m_openLabId; }
    /// Returns the next unfinished exercise after the open lab, wrapping around to the start of the course. Takes the
    /// level and track selected on the start page into account. Returns std::nullopt if no exercise is left.
    std::optional<LabInfo> nextExercise() const;
    void openNext();

    void showStartPage();
    /// Shows the board of a lab with incidents.
    void showIncidentBoard(const QString& labId);
    /// Shows the page on which users build or open their own cluster.
    void showClusterPage();
    /// Goes up one page: from an overlay to the page beneath it, from a running cluster to the cluster page, from an
    /// incident to its board, and otherwise to the start page.
    void goHome();
    /// Saves the cluster as shown, including edits that have not been applied to a node.
    void saveCluster() { saveAndThen({}); }
    void saveClusterAs() { saveAndThen({}, true); }
    /// Returns true if a lab is running, even if another page covers it.
    bool isLabOpen() const;
    /// Returns true if closing the running lab would lose work.
    bool hasUnsavedWork() const;
    /// Returns true if opening other files would show the unsaved-work prompt.
    bool wouldPromptForUnsavedWork() const;
    /// Calls `then` once the running lab may be closed. Asks for confirmation first if work would be lost.
    void leaveLab(const std::function<void()>& then);

Q_SIGNALS:
    /// Emitted instead of saving a cluster that belongs to an export. `then` may be empty, and follows the save.
    void projectSaveRequested(const std::function<void()>& then);
    /// Emitted for OpenOptions::isDemo after the previous lab has closed, and before the one in `folder` starts.
    void demoOpening(const QString& folder);
    /// Asks to add the lab in `folder` to the student's own labs and open it from there.
    void importRequested(const QString& folder, const halab::app::LabOpener::OpenOptions& overrides);

private:
    void openLab(const LabInfo& lab, const OpenOptions& overrides);
    void startAndShowLab(
        const LabInfo& lab, const lab::SessionOptions& options, const PageLocation& location, bool isDemo = false);
    void startDemo(lab::SessionOptions options);
    /// Calls `then` once the running lab may be closed to open `location`. Asks for confirmation first if work would be
    /// lost. That includes replacing an unsaved cluster stored in the browser tab.
    void leaveFor(const PageLocation& location, const std::function<void()>& then);
    void askToLeave(const std::function<void()>& then);
    void startSession(const QString& labId, lab::SessionOptions options, const PageLocation& location);
    /// `reach` replaces that of the base options, whatever addresses the files have.
    void beginCluster(const ClusterStart& start, const PageLocation& location, const std::string& runtime = {},
        Reach reach = Reach::Lab);
    void show(QWidget* page, const QString& title, const PageLocation& location);
    /// Saves the cluster and calls `then`. If `then` is empty, shows where the cluster was saved.
    void saveAndThen(const std::function<void()>& then, bool asksForFolder = false);
    void writeCluster(const std::function<void()>& then, bool asksForFolder);

    LabController& m_controller;
    WindowPages& m_pages;
    LabList& m_list;
    QString m_openLabId; ///< The ID of the open lab. Empty if the user's own cluster is open instead.
    lab::SessionOptions m_options;
    TabSessionStore* m_sessionStore = nullptr;
    std::shared_ptr<TemporaryLabFolder> m_clusterFolder; ///< The folder that the latest own cluster runs from.
};

} // namespace halab::app
