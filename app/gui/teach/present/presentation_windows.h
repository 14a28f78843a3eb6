#pragma once

// Owns the Presenter and its two windows. The projector view goes on the second screen, and the notes window goes on
// the teacher's screen. With a single screen, the N key toggles the notes.

#include "gui/kit/theme/theme.h"
#include "gui/teach/present/projector_content.h"

#include <QObject>

#include <memory>
#include <optional>

namespace halab::app {

class LabController;
class NotesView;
class Presenter;
class ProjectorView;
class StateHistory;

class PresentationWindows : public QObject {
    Q_OBJECT

public:
    /// Creates the projector window and the teacher's notes window. `window` is the teacher's main window, which
    /// identifies the teacher's screen and is not moved. `history` and `events` are passed to the Presenter.
    PresentationWindows(
        LabController& controller, QWidget& window, const StateHistory& history, const std::vector<Event>& events);
    ~PresentationWindows() override;

    Presenter& presenter() { return *m_presenter; }
    ProjectorView& projector() { return *m_projector; }
    NotesView& notes() { return *m_notes; }
    /// Raises and activates the window that receives the teacher's key presses.
    void raise();
    /// Returns the window that the teacher is looking at, as the parent for a dialog.
    QWidget* teachersWindow() const;

Q_SIGNALS:
    void stepRequested(int step);
    /// Emitted when the user presses the main window's shortcut for switching the theme. The new theme stays after the
    /// lesson ends.
    void themeToggleRequested();
    void ended();

private:
    void toggleNotes();
    void onEndRequested();
    void shutDown();
    void revealNewScene();
    void showNextPair();
    void setPair(const std::optional<ProjectorContent>& pair);
    void toggleProjectorTheme();
    void applyTemporaryTheme(Theme::Mode mode); ///< Applies `mode` for the duration of the lesson only.
    void onThemeChanged();

    std::unique_ptr<Presenter> m_presenter;
    std::unique_ptr<ProjectorView> m_projector;
    std::unique_ptr<NotesView> m_notes;
    int m_shownIndex = -1;
    /// The theme to restore after the presentation. It is the user's latest choice, made before or during the
    /// presentation.
    Theme::Mode m_userTheme;
    Theme::Mode m_activeTheme;
    bool m_hasTwoScreens = false;
    bool m_isShutDown = false;
};

} // namespace halab::app
