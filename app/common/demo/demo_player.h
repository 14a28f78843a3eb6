#pragma once

// Plays the demo of an exercise from its first scene to its last, without a presenter. The terminal and the slides get
// their scenes from here. Use it on one thread at a time.

#include "common/demo/played_scene.h"
#include "lab/pilot/lesson_controller.h"

#include <functional>
#include <set>
#include <vector>

namespace halab::app {

class DemoPlayer : private lab::LessonController::Listener {
public:
    struct Callbacks {
        std::function<void(const PlayedScene&)> onScene;
        /// Receives the events since its previous call, before the scenes that they lead to. May be empty.
        std::function<void(const std::vector<Event>&)> onEvents = {};
    };

    explicit DemoPlayer(Callbacks callbacks)
        : m_callbacks(std::move(callbacks))
    {
    }

    /// Starts the lab. Returns an error if it cannot be opened, or has no steps.
    Status open(lab::SessionOptions options);
    /// Raises the speed as far as the checks allow. Requires a successful open().
    void skipIdleTime();
    /// Lets a little lab time pass. Returns false once the demo has ended, also if it has failed.
    bool advance();
    /// Returns why the demo has ended before its summary, or an empty string.
    const std::string& failure() const { return m_failure; }

    /// Returns a warning for each scene of a storyboard that has not come, or whose file had no line to show.
    std::vector<std::string> findMissedScenes() const;

    /// Returns the running lab. Requires a successful open().
    lab::Session& session() const { return *m_controller.run(); }
    const StateHistory& history() const { return m_history; }

private:
    void onRunFailed(const Error& error) override { m_openStatus = std::unexpected(error); }
    void deliverScenes();
    void fetchChart(PlayedScene& played) const;
    std::string describeFailure(const lab::GuideView& guide) const;

    Callbacks m_callbacks;
    std::vector<Event> m_events; ///< The events that m_history does not have yet.
    StateHistory m_history;
    lab::StepTimelineBuilder m_timeline;
    std::set<std::string> m_shownNoteKeys; ///< Of the scenes that had something to show.
    lab::LessonController m_controller{*this}; ///< After m_events, to which its lab writes until it is destroyed.
    Status m_openStatus;
    double m_speed = 1;
    std::uint64_t m_lastSceneNumber = 0;
    bool m_hasEnded = false;
    std::string m_failure;
};

} // namespace halab::app
