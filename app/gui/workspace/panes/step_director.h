#pragma once

#include "exercise/snapshot.h"

#include <QObject>

namespace halab::app {

class RunPanes;

/// Arranges the panes for the step that the guide shows: the tab, the pane's height, and the page that a click on a
/// node opens. Also brings the picture back after an edit has been loaded, unless the step still needs the editor. With
/// *Details*, users choose the tab themselves.
class StepDirector : public QObject {
    Q_OBJECT

public:
    explicit StepDirector(RunPanes& run);

    /// Sets the stage for the zero-based `step` of `guide`. Does nothing if that step is already shown.
    void showStep(const lab::GuideView& guide, int step);
    void addEvents(const lab::EventBatch& events);
    /// Notes the student's actions among `events`, which must not wait for animations: a pause holds those back.
    void noteActions(const lab::EventBatch& events);
    /// Called when the exercise pauses the lab. Brings the picture to the front if the pause shows an effect of what
    /// the student did. A pause before that asks for an action, which the guide explains.
    void showPause();
    void clear();

private:
    bool isDirecting() const;
    bool showsPageOf(const lab::StepStage& stage) const;
    void showPicture();
    /// Closes the editor if its node has loaded an edit in this step, and nothing has been typed since.
    void closeLoadedEditor();

    RunPanes& m_run;
    int m_step = -1;
    bool m_needsEditor = false; ///< The step is solved in the editor, and has not passed yet.
    bool m_hasLoadedEdit = false;
    bool m_hasStudentActed = false; ///< Since the step was shown.
};

} // namespace halab::app
