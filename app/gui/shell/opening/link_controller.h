#pragma once

// Creates shareable links to what the window shows, and opens such links. See docs/runs.md.

#include "gui/operate/sharing/link_job_runner.h"
#include "share/link_player.h"

#include <QObject>

#include <memory>

namespace halab::app {

class LabController;
class LabDrill;
class LabOpener;
class LinkStrip;
class RunFiles;
class TemporaryLabFolder;
class WindowPages;
struct LinkOffers;

class LinkController : public QObject {
    Q_OBJECT

public:
    LinkController(LabController& controller, WindowPages& pages, LabOpener& labs, RunFiles& runs, LabDrill& drill,
        QString labsFolder);

    /// Opens a complete link or just its fragment. Validates `text` and reports errors to the user.
    void open(const QString& text);
    void cancel() { setOpening(false); } ///< Cancels a link that is still being opened.
    /// Asks the user for a link and opens it.
    void promptForLink();
    /// Opens the dialog for copying a link to the lab, recording or finding on screen.
    void copy();

    /// Returns the link status bar, which the window must add to its layout.
    LinkStrip* strip() const { return m_strip; }

Q_SIGNALS:
    void openingChanged(bool isOpening);

private:
    /// A share link whose recorded run has been replayed and is open in the window.
    struct OpenedLink {
        QString fragment;
        share::ShareLink link = {};
        /// The result of replaying the link.
        share::LinkReplayResult replay = {};
        std::shared_ptr<TemporaryLabFolder> folder = {};
        /// The user has dismissed the details in the link status bar.
        bool isDismissed = false;
    };

    void setOpening(bool isOpening);
    void onLinkReplayed(OpenedLink opened);
    void showLab(const OpenedLink& opened, const lab::journal::JournalPosition& until);
    void showFinding(const OpenedLink& opened);
    /// Returns the link whose content is on screen, or nullptr.
    OpenedLink* visibleLink();
    void updateStrip();

    /// Opens the dialog in which the user creates a share link for the running lab.
    void offerLab();
    /// Opens the link dialog with the links that can be made for the open recording.
    void offerRecording();
    void showLinkDialog(LinkOffers offers);

    LabController& m_controller;
    WindowPages& m_pages;
    LabOpener& m_labs;
    RunFiles& m_runs;
    LabDrill& m_drill;
    QString m_labsFolder;
    LinkStrip* m_strip;
    /// Replays the lab run of a share link in the background.
    LinkJobRunner m_work;
    bool m_isOpening = false;
    /// The open share link to a lab, and the open share link to a drill finding. If both are open, the finding is shown
    /// in front of the lab.
    OpenedLink m_labLink, m_findingLink;
};

} // namespace halab::app
