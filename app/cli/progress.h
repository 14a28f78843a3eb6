#pragma once

// What `halab run` prints while a lab is played: the events that matter, each with its reason,
// the steps and their checks, and on a terminal one live line below.

#include "exercise/guide_view.h"
#include "host/trace.h"
#include "lab/session.h"
#include "redact/secret_set.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace halab::app {

class Progress {
public:
    /// `live`: standard output is a terminal.
    Progress(lab::Session& session, bool live);
    ~Progress();
    Progress(const Progress&) = delete;
    Progress& operator=(const Progress&) = delete;

    void begin(); ///< what is played, and where the nodes are
    /// The run is about to end. Its current step begins again in the one that goOn() is given.
    void leave();
    void goOn(lab::Session& session);
    void update(); ///< what changed since
    void end(); ///< every check, the score

private:
    void say(const Event& event);
    void steps(const lab::GuideView& guide);
    void printSkippedReplies(const lab::GuideQuestionView& question);
    void findings(const lab::CheckView& check);
    void moves(const lab::StepView& step);
    void rounds(const lab::StepView& step);
    void liveLine(const lab::GuideView& guide);
    std::string clock() const;

    void subscribe();

    redact::SecretSet m_secrets;
    lab::Session* m_session; ///< null: between two runs
    bool m_live;
    int m_subscription = 0;
    int m_step = -1;
    std::map<std::string, std::pair<lab::ExerciseVerdict, std::string>> m_checks;
    std::map<std::string, std::size_t> m_replyCounts; ///< How many choices have got a reply, by question.
    std::map<std::string, lab::ExerciseVerdict> m_rounds; ///< by step and name
    std::vector<lab::LintFinding> m_findings; ///< those that were told last
    std::map<std::string, std::vector<lab::TrialView>> m_trials; ///< As last printed, by step.
    std::set<std::string> m_comparedPredictions; ///< The questions whose outcome has been printed.
    std::string m_waiting;
    std::string m_moves, m_again; ///< of a challenge, as they were told last
    std::uint64_t m_narrationNumber = 0;
};

} // namespace halab::app
