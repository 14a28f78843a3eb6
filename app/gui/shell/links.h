#pragma once

// Links in the window: offers what is on the screen as one, and shows what one brings. docs/links.md tells the rest.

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

    /// A whole link or its fragment, as it has arrived. What is wrong with it is said.
    void open(const QString& text);
    void cancel() { setOpening(false); } ///< one that is not open yet
    /// Asks for one.
    void choose();
    /// Of the lab, the recording or the finding that is shown.
    void copy();

    LinkStrip* strip() const { return m_strip; } ///< for the window to place

Q_SIGNALS:
    void opening(bool isUnderWay);

private:
    /// A link whose run the window has.
    struct Opened {
        QString fragment;
        links::Link link = {};
        links::Arrival arrival = {};
        std::shared_ptr<TemporaryFolder> folder = {};
        bool isDismissed = false;
    };

    void setOpening(bool isUnderWay);
    void arrive(Opened opened);
    void showLab(const Opened& opened, const lab::journal::Place& until);
    void showFinding(const Opened& opened);
    Opened* shown();
    void showStrip();

    void offerLab();
    void offerRecording();
    void offer(LinkOffers offers);

    LabController& m_controller;
    WindowPages& m_pages;
    LabOpener& m_labs;
    RunFiles& m_runs;
    LabDrill& m_drill;
    QString m_labsFolder;
    LinkStrip* m_strip;
    LinkWork m_work;
    bool m_isOpening = false;
    Opened m_lab, m_finding; ///< a finding stands in front of a lab
};

} // namespace halab::app
