#pragma once

#include "gui/teach/present/scene_frame.h"
#include "gui/teach/present/talk_position.h"

#include <QCborMap>
#include <QObject>
#include <QString>

#include <memory>
#include <optional>

namespace halab::app {

class LabController;
class LabOpener;
class PresentationWindows;
class TalkNavigator;
class WindowPages;
struct Talk;

/// Starts and ends the window's presentations, and opens the labs that a talk needs. It also starts the saving of
/// slides.
class PresentationLauncher : public QObject {
    Q_OBJECT

public:
    PresentationLauncher(LabController& controller, WindowPages& pages, LabOpener& labs, QObject* parent);
    ~PresentationLauncher() override;

    /// Presents the open lab from its current step, and continues the talk that it belongs to. On the start page,
    /// presents what is selected there.
    void presentCurrentPage();
    /// Opens the first lab of `talk`, which may need the user's consent, and presents the talk from its beginning.
    void present(const Talk& talk);
    /// Returns the latest slide as a TalkPosition, or an empty map if there is no presentation to return to.
    const QCborMap& position() const { return m_position; }
    /// Presents the talk of an earlier position() from that slide. Does nothing if `position` is empty.
    void resume(const QCborMap& position);
    /// Ends the presentation, and deletes its windows immediately.
    void end();
    /// Saves the open exercise, or the track or exercise that is selected on the start page, as a PDF.
    void saveSlides();
    /// Returns the windows of the running presentation, or nullptr.
    PresentationWindows* stage() const { return m_stage; }

Q_SIGNALS:
    void talkBegun(); ///< Emitted before the first page of a talk, but not when it is resumed.
    void started();
    void endedByUser();
    void positionChanged();

private:
    std::optional<Talk> planTrack(const QString& trackId) const;
    void presentLab(const QString& labId);
    void presentTrack(const QString& trackId, const QString& firstLabId);
    void saveTrackSlides(const QString& trackId);
    void startTalk(const Talk& talk, const std::optional<TalkPosition>& position);
    void updatePosition();
    void setPosition(const QCborMap& position);
    void openTalkLab();
    void onDemoOpening(const QString& folder);
    void onNavigated();
    void openStage();

    LabController& m_controller;
    WindowPages& m_pages;
    LabOpener& m_labs;
    PresentationWindows* m_stage = nullptr;
    std::unique_ptr<TalkNavigator> m_talk; ///< Outlasts Esc for as long as its lab stays open.
    /// The scenes that were shown when the user left the presentation. F5 returns there within the same step.
    QList<SceneFrame> m_interruptedFrames;
    int m_interruptedStep = -1;
    QCborMap m_position;
    std::optional<TalkPosition> m_resumedPosition; ///< Of a demo, until its presentation has opened.
    QString m_talkLabFolder; ///< The lab that the talk has opened last.
};

} // namespace halab::app
