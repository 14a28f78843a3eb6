#pragma once

#include "common/node_state/trial_picture.h"
#include "exercise/snapshot.h"

#include <QObject>

#include <memory>

namespace halab::app {

class LabController;

/// Decides whether the picture and the timeline hold a step's outcome. They do while the guide shows a finished step,
/// until the student returns to the present or acts on the cluster. A pause with a text of its own takes precedence.
/// For a step that was judged on simulated copies, the picture holds the last of them.
class MomentHold : public QObject {
    Q_OBJECT

public:
    MomentHold(LabController& controller, QObject* parent);

    /// Sets the zero-based finished step that the guide shows, or -1.
    void setShownStep(int step);
    /// Returns to the present until the guide shows another step.
    void release();

Q_SIGNALS:
    /// At most one argument is set. Both are nullptr for the present.
    void changed(const std::shared_ptr<const halab::lab::StepOutcome>& moment,
        const std::shared_ptr<const halab::app::TrialPicture>& copy);

private:
    void refresh();
    /// Replays the last trial of the shown step in the background, unless that has been done.
    void prepareCopy(const lab::GuideView& guide);

    LabController& m_controller;
    std::shared_ptr<const lab::StepOutcome> m_moment;
    std::shared_ptr<const lab::DrillTrials> m_replayedTrials;
    std::shared_ptr<const TrialPicture> m_preparedCopy; ///< Of m_replayedTrials. nullptr while the replay runs.
    std::shared_ptr<const TrialPicture> m_shownCopy;
    int m_step = -1;
    bool m_isReleased = false;
};

} // namespace halab::app
