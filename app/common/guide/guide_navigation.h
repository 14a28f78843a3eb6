#pragma once

// The state machine that decides which step the guide shows, in the window and in a terminal.
//
//   Following  shows the current step or the result.  A step passes: Holding.  The student opens a step: Reviewing.
//   Holding    shows a step that has just passed.     Next: the next unread step, else Following.  A mistake in the
//                                                     current step: Following.  The student opens a step: Reviewing.
//   Reviewing  shows an earlier step.                 Next: back to Holding or Following.
//   Replaying  shows no step. Every state leads here when the lab replays saved progress.

#include "exercise/guide_view.h"

#include <optional>
#include <variant>

namespace halab::app {

/// How far the lab is. Steps are numbered from 0.
struct GuideProgress {
    int stepCount = 0;
    int currentStep = -1; ///< -1 before the first step and after the last one.
    bool isFinished = false;
    std::optional<int> replayTarget = {}; ///< While the lab replays saved progress, the step at which it will stop.
    bool hasMistake = false; ///< True if the current step has feedback that the student must see.
    bool isChallenge = false; ///< A challenge or an incident shows its result at once.
};

GuideProgress guideProgressOf(const lab::GuideView& guide);

class GuideNavigation {
public:
    /// Where the button that leaves a finished step leads.
    struct Destination {
        int step; ///< The number of steps stands for the result.
        bool isReturn; ///< True if the student has been there before.
    };

    /// Called for each update of the lab.
    void onProgress(const GuideProgress& progress);
    /// Called when the student opens `step`, which must be finished or current.
    void onStepOpened(int step);
    /// Called when the student presses the button that leaves a finished step.
    void onNext();

    const GuideProgress& progress() const { return m_progress; }
    /// Returns the step on screen, or -1 if that is the result or nothing.
    int shownStep() const;
    /// Returns the first step that the student has not seen because they still read the one before it, or -1.
    int firstUnseenStep() const;
    bool isReplaying() const { return std::holds_alternative<Replaying>(m_state); }
    bool isReviewing() const { return std::holds_alternative<Reviewing>(m_state); }
    /// Returns where the "Next step" button leads, or std::nullopt if the guide should hide that button.
    std::optional<Destination> destination() const;

private:
    struct Following { };
    struct Holding {
        int step;
    };
    struct Reviewing {
        int step;
        std::optional<int> heldStep; ///< The step that was held, and is still unread.
    };
    struct Replaying {
        int target;
    };

    void onCurrentStepChanged(int previousStep);
    std::optional<int> heldStep() const;
    /// Holds `step`, or no step. A review goes on, and returns there.
    void hold(std::optional<int> step);
    /// The last step can be completed before the lab has a result.
    int completedStepCount() const
    {
        return m_progress.currentStep < 0 ? m_progress.stepCount : m_progress.currentStep;
    }
    /// Returns the index of the current step, or stepCount once the lab has its result. Otherwise returns -1.
    int reachedStep() const { return m_progress.isFinished ? m_progress.stepCount : m_progress.currentStep; }

    std::variant<Following, Holding, Reviewing, Replaying> m_state;
    GuideProgress m_progress;
};

} // namespace halab::app
