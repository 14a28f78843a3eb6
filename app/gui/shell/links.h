#pragma once

// Creates shareable links to what the window shows, and opens such links. See docs/links.md.

#include "gui/operate/sharing/link_work.h"
#include "share/link_player.h"

#include <QObject>

#include <memory>

namespace halab::app {

class LabController;
class LabDrill;
class LabOpener;
class LinkStrip;
class RunFiles;
class TemporaryFolder;
class WindowPages;
struct LinkOffers;

class Links : public QObject {
    Q_OBJECT

public:
    Links(LabController& controller, WindowPages& pages, LabOpener& labs, RunFiles& runs, LabDrill& drill,
        QString labsFolder);

    /// Opens a complete link or just its fragment. Validates `text` and reports errors to the user.
    void open(const QString& text);
    void cancel() { setOpening(false); } ///< Cancels a link that is still being opened.
    /// Asks the user for a link and opens it.
    void choose();
    /// Opens the dialog for copying a link to the lab, recording or finding on screen.
    void copy();

    /// Returns the link status bar, which the window must add to its layout.
    LinkStrip* strip() const { return m_strip; }

Q_SIGNALS:
    void opening(bool isUnderWay);

private:
    /// A link that has been replayed and is open in the window.
    struct Opened {
        QString fragment;
        links::Link link = {};
        /// The result of replaying the link.
        links::Arrival arrival = {};
        std::shared_ptr<TemporaryFolder> folder = {};
        /// The user has dismissed the details in the link status bar.
        bool isDismissed = false;
    };

    void setOpening(bool isUnderWay);
    void arrive(Opened opened);
    void showLab(const Opened& opened, const lab::journal::Place& until);
    void showFinding(const Opened& opened);
    /// Returns the link whose content is on screen, or nullptr.
    Opened* shown();
    void showStrip();

    /// Opens the link dialog with the links that can be made for the running lab.
    void offerLab();
    /// Opens the link dialog with the links that can be made for the open recording.
    void offerRecording();
    void offer(LinkOffers offers);

    LabController& m_controller;
    WindowPages& m_pages;
    LabOpener& m_labs;
    RunFiles& m_runs;
    LabDrill& m_drill;
    QString m_labsFolder;
    LinkStrip* m_strip;
    /// Replays a link in the background.
    LinkWork m_work;
    bool m_isOpening = false;
    Opened m_lab, m_finding; ///< Both can be open at once, with the finding in front of the lab.
};

} // namespace halab::app
