#pragma once

// The guide as a terminal shows it. Like the window's GuidePanel, it follows GuideNavigation, and holds a finished step
// until the student goes on. It prints only what has changed, so the screen stands still while nothing happens.

#include "cli/lesson/lesson_page.h"
#include "cli/lesson/step_printer.h"
#include "common/guide/guide_navigation.h"
#include "common/node_state/topology_state.h"
#include "exercise/snapshot.h"
#include "lab/words/step_timeline.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::app {

class RunHistory;

class LessonScreen {
public:
    /// Returns the sentences that name a step's commands where its own text does not.
    using CommandNotes = std::function<std::vector<std::string>(const lab::GuideView& guide, int step)>;

    /// `page` and `history` must outlive the screen. `printReplay` is called before the debrief of a given-up incident.
    LessonScreen(
        LessonPage& page, const RunHistory& history, CommandNotes commandNotes, std::function<void()> printReplay);

    /// Called for each event that the student may see. It is printed by the next update(), if at all.
    void onEvent(const Event& event);
    /// Called before a new run replaces the current one.
    void onRunOpening();
    void update(const lab::Snapshot& snapshot);
    /// Leaves the finished step. Call update() afterwards.
    void goToNextStep() { m_navigation.onNext(); }

    const GuideNavigation& navigation() const { return m_navigation; }
    /// Returns true once the result of the whole exercise is on the screen.
    const lab::StepTimelineBuilder& timeline() const { return m_timeline; }
    bool hasShownResult() const { return m_run.hasShownResult; }
    void setShowsRoutineEvents(bool isOn) { m_showsRoutineEvents = isOn; }

    /// Prints the shown step again.
    void printTask(const lab::Snapshot& snapshot);
    void printCluster(const lab::Snapshot& snapshot);
    /// Prints the cluster, and the place of each Alertmanager in it.
    void printStatus(const lab::Snapshot& snapshot);
    void printTryIt(const lab::StepView& step);

private:
    /// What has been printed about the current run.
    struct PrintedRun {
        std::size_t pagerMessageCount = 0; ///< How many messages of an incident's latest try have been printed.
        std::vector<Event> pendingEvents = {};
        /// The notifications that each receiver's phone showed at the last update.
        std::map<std::string, std::vector<PhoneNotification>> notifications = {};
        std::set<std::string> silentReceivers = {};
        std::set<std::string> notices = {}; ///< The warnings that hold, and the commands that remove obstacles.
        std::set<std::string> narrations = {}; ///< Those printed since the last command. A repeat is routine.
        std::set<std::string> startingNodes = {}; ///< They have yet to load their configuration.
        std::vector<std::string> cluster = {};
        std::string waitingText = {};
        Time readySince = zeroTime;
        std::uint64_t narrationNumber = 0, pauseNumber = 0;
        bool isReady = false, hasShownStepResult = false, hasOfferedNext = false, hasShownResult = false;
    };

    void printWaiting(const lab::GuideView& guide);
    void printEvents(const lab::Snapshot& snapshot);
    void printNotifications(const lab::Snapshot& snapshot);
    /// Returns the notifications of `receiver` that are new since the last call, oldest first.
    std::vector<PhoneNotification> takeNewNotifications(const std::string& receiver, const PhoneState& phone);
    void printPager(const lab::Snapshot& snapshot);
    void printNarration(const lab::Snapshot& snapshot);
    void printNotices(const lab::Snapshot& snapshot);
    void printPause(const lab::Snapshot& snapshot);
    void printClusterIfChanged(const lab::Snapshot& snapshot);
    std::vector<std::string> drawShownCluster(const lab::Snapshot& snapshot) const;
    void updateStep(const lab::Snapshot& snapshot);
    void printResult(const lab::Snapshot& snapshot);

    LessonPage& m_page;
    const RunHistory& m_history;
    CommandNotes m_commandNotes;
    std::function<void()> m_printReplay;
    GuideNavigation m_navigation;
    std::optional<StepPrinter> m_step;
    PrintedRun m_run;
    lab::StepTimelineBuilder m_timeline; ///< For the card at the end of the lab.
    bool m_showsRoutineEvents = false;
};

} // namespace halab::app
