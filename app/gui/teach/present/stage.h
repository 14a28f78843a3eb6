#pragma once

// Puts the presenter's two windows on the screens: the projector on the second one, the notes on the teacher's. With
// one screen the notes wait behind N.

#include "gui/kit/theme/theme.h"
#include "gui/teach/present/pair.h"

#include <QObject>

#include <memory>
#include <optional>

namespace halab::app {

class LabController;
class NotesView;
class Presenter;
class ProjectorView;

class Stage : public QObject {
    Q_OBJECT

public:
    /// `window` is the teacher's; it stays where it is.
    Stage(LabController& controller, QWidget& window);
    ~Stage() override;

    Presenter& presenter() { return *m_presenter; }
    ProjectorView& projector() { return *m_projector; }
    NotesView& notes() { return *m_notes; }
    void raise();

Q_SIGNALS:
    void stepWanted(int step);
    void themeWanted(); ///< the window's own, by its key: it stays when the lesson is over
    void ended();

private:
    void showNotes();
    void end();
    void leave();
    void showQuestion();
    void showNextPair();
    void setPair(const std::optional<Pair>& pair);
    void changeColours();
    void showIn(Theme::Mode mode); ///< for the lesson alone
    void noteChoice();

    std::unique_ptr<Presenter> m_presenter;
    std::unique_ptr<ProjectorView> m_projector;
    std::unique_ptr<NotesView> m_notes;
    QString m_question; ///< that is shown
    Theme::Mode m_chosen; ///< by the user, before the lesson or meanwhile
    Theme::Mode m_shown;
    bool m_hasTwoScreens = false;
    bool m_hasLeft = false;
};

} // namespace halab::app
