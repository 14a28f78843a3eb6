#pragma once

// A lab that a student plays at a prompt. It owns the run, executes the typed lines, prints through a LessonScreen and
// stores the progress. It does not touch the terminal or let time pass: lesson_loop.h and the tests do that.

#include "cli/console/command_set.h"
#include "cli/console/console_cluster.h"
#include "cli/console/run_history.h"
#include "cli/lesson/lesson_screen.h"
#include "common/progress/lab_progress.h"
#include "lab/pilot/lesson_controller.h"

#include <QStringList>

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace halab::app {

class TerminalLesson final : private lab::LessonController::Listener {
public:
    /// What the lesson needs from the terminal.
    struct Terminal {
        LessonPage::Output output;
        /// Runs `sh -c` with these arguments while the lab goes on. Returns the exit code, or -1 after a crash.
        std::function<int(const QStringList& arguments)> runShell;
        /// Puts a line into the prompt's history.
        std::function<void(const std::string& line)> remember;
    };
    using RunOpener =
        std::function<Result<std::unique_ptr<lab::journal::JournaledSession>>(const lab::SessionOptions&)>;

    /// `progressId` is the lab's key in the stored progress. If it is empty, no progress is stored. `ownFolder` is as
    /// for ConsoleCluster.
    TerminalLesson(Terminal terminal, QString progressId, const std::string& ownFolder = {});
    ~TerminalLesson() override;
    TerminalLesson(const TerminalLesson&) = delete;
    TerminalLesson& operator=(const TerminalLesson&) = delete;

    /// Opens the run and prints its title. `number` is the lab's number in the course, such as "C1", or empty.
    Status open(lab::SessionOptions options, const std::string& number, const RunOpener& opener = lab::journal::open);
    /// Executes a typed line.
    void enter(const std::string& line);
    /// Carries out pending restarts, prints what has changed and stores the progress. Call it a few times per second.
    void update();

    /// Returns true if the student has quit or seen the result, or if the run has failed. An incident keeps running
    /// after its debrief.
    bool isOver() const;
    const Status& status() const { return m_status; }
    /// Returns the run. It exists as long as status() is good.
    lab::journal::JournaledSession& session() const { return *m_controller.run(); }
    const LessonScreen& screen() const { return m_screen; }
    LessonPage& page() { return m_page; }
    bool hasDraft() const { return m_cluster.hasDraft(); }
    bool storesProgress() const { return !m_progressId.isEmpty() && !m_progress.isFailing(); }
    std::string prompt() const;
    std::vector<std::string> complete(const std::string& lineStart) const;
    /// Returns the lab time that may pass before update() must end a `wait`.
    Duration timeUntilUpdate() const;

private:
    void onEditsWouldBeLost() override;
    void onRunOpening() override;
    void onRunStarted() override;
    void onRunFailed(const Error& error) override { m_status = std::unexpected(error); }
    void onRequestRejected(const std::string& reason) override { m_page.text(reason, LessonPage::Tone::Warning); }
    void onNotice(const std::string& text) override { m_page.text(text); }

    CommandResponse execute(const std::string& typed);
    CommandResponse executeLabCommand(std::string line, bool isPiped);
    /// Runs the lab's command `line`, and passes its output to the shell command `reader`.
    CommandResponse executePipe(const std::string& line, const std::string& reader);
    /// Handles Enter on an empty line: leaves a finished step, or ends a pause.
    void proceed();
    bool isPaused() const { return session().world().speed() <= 0; }
    /// Asks `question`, and calls `action` if the next line is a yes.
    CommandResponse confirm(const std::string& question, std::function<void()> action);

    // In lesson_commands.cpp.
    void addGuideControls();
    void addRestartCommands();
    CommandResponse startOver();
    CommandResponse handleDraft(const CommandCall& call);
    void reopenCluster(const std::string& folder);
    void addViewCommands();
    void addTimeCommands();
    CommandResponse answer(const std::string& text) const;
    CommandResponse requestHint();
    void showHint(std::size_t index);
    CommandResponse requestSolution();
    CommandResponse showEvents(const CommandCall& call);
    CommandResponse showTryIt();
    CommandResponse showProductionCommand();

    // In incident_commands.cpp.
    void addIncidentCommands();
    CommandResponse searchEvidence(const std::string& words);
    /// Submits a line as the evidence. `number` is its 1-based position in m_evidenceMatches.
    CommandResponse chooseEvidence(const std::string& number) const;
    /// Opens the incident that the arguments of `take` select.
    CommandResponse takeIncident(const std::string& choice);

    Terminal m_terminal;
    QString m_progressId;
    LessonPage m_page;
    RunHistory m_history;
    LessonScreen m_screen;
    ConsoleCluster m_cluster;
    CommandSet m_commands;
    ProgressRecorder m_progress;
    lab::SessionOptions m_options;
    Status m_status;
    std::function<void()> m_confirmedAction; ///< Set while a question waits for yes or no.
    std::vector<std::string> m_evidenceMatches; ///< The lines that `evidence` has listed last.
    std::optional<Time> m_skipUntil; ///< The end of the running `wait`.
    double m_speed = 1;
    bool m_hasQuit = false, m_hasStartedOver = false;
    /// The last member, because its run reports events to the others until it is destroyed.
    lab::LessonController m_controller;
};

} // namespace halab::app
