#pragma once

// One check while its exercise runs: pass, fail, or not known yet, and what to say about it. It is decided when nothing
// can change it any more: “exactly one” passes when its window has closed. Where the machine was so
// late that a failure may be its own, the check stays unknown for good and says so.

#include "exercise/check_message.h"
#include "lab/action_wording.h"
#include "lab/evidence/evidence.h"
#include "exercise/verdict.h"

#include <optional>
#include <string>

namespace halab::lab {

/// "×50", "×2.5".
std::string spokenSpeed(double speed);

struct FilledText {
    std::string text;
    bool isComplete = true; ///< False if a placeholder has no value now. It then appears as "…".
};

/// Translates a text of the lab and replaces its {{placeholders}}. The action that `button` performs names that button.
FilledText fillPlaceholders(const std::string& source, const std::map<std::string, std::string>& facts, const Evidence& evidence,
    TextFormat format = TextFormat::Plain, const std::optional<CardButton>& button = {});
/// Returns the text of fillPlaceholders(), complete or not.
std::string fillText(const std::string& text, const std::map<std::string, std::string>& facts, const Evidence& evidence);
/// Like fillText(), for a text that is displayed as Markdown.
std::string fillMarkdown(const std::string& text, const Evidence& evidence, const std::optional<CardButton>& button = {});

class Judge {
public:
    explicit Judge(const Check& check) : m_check(&check) {}

    /// Time zero of the check's window: its step's anchor.
    struct Anchor {
        bool set = false;
        EventId event = 0; ///< things from this one on count; `never` looks strictly after it
        Time at = zeroTime;
    };

    /// Looks again. `seenSince`: from where on feedback may look back while there is no anchor yet.
    void update(const Anchor& anchor, EventId seenSince, Evidence& evidence);
    /// A new attempt. Points that were earned stay.
    void reset();
    /// Called when the student acts. The deadline for a state starts again, even if it has expired. A short deadline
    /// for an event does not, because it measures how quickly the servers react to the step's anchor.
    void restartDeadline(const Evidence& evidence);
    /// Returns how long after the anchor the deadline last started again.
    Duration deadlineExtension() const { return m_anchor.set ? std::max(m_lastActionAt, m_anchor.at) - m_anchor.at : Duration(); }
    /// Resets a passed check whose condition no longer holds, and takes its points back.
    void reopenIfFalse(Evidence& evidence);
    /// Returns true if text() comes from the program instead of the lab.
    bool hasGenericText() const { return !m_text.empty() && m_text == m_ownWords; }
    /// Returns true if the lab has marked text() as a report of progress, not of a mistake.
    bool reportsProgress() const { return m_reportsProgress; }
    /// It fails whatever has happened, and says only this: a challenge is lost.
    void refuse(const CheckMessage& why);
    /// It has passed at another time: nothing changes that now.
    void accept();

    const Check& check() const { return *m_check; }
    ExerciseVerdict verdict() const { return m_verdict; }
    const std::string& text() const { return m_text.text; }
    /// The same for somebody who looks now: the lab's last explanation does not outlive what it describes.
    CheckMessage textNow(Evidence& evidence) const;
    /// When what it asks for came; else now. Since the anchor.
    Duration elapsed() const { return m_elapsed; }
    /// Nothing that comes can change the verdict any more.
    bool isSettled() const { return m_settled; }
    /// It cannot be known, because this machine was too slow: settled without a verdict.
    bool isDoubtful() const { return m_settled && m_verdict == ExerciseVerdict::Unknown && !m_isUntold; }
    /// It cannot be known, because no node of this run tells: it counts neither for nor against anybody.
    bool isUntold() const { return m_isUntold; }
    /// Its window is open.
    bool isRunning() const { return m_running; }
    /// Wrong answers so far.
    int wrongAnswers() const { return m_wrong; }
    /// Earned in the best attempt: all of them when passed, half for each wrong answer before. Where several are right, a
    /// wrong one costs half of what a right one is worth.
    int points() const;
    /// What it counts has come, and a further one would be too many: only time decides now.
    bool isRightSoFar() const { return m_isRightSoFar; }
    /// How often what it asks for has happened, as far as it had to look.
    int counted() const { return m_check->temporal.kind == Temporal::Kind::Count ? m_counted : m_verdict == ExerciseVerdict::Pass; }
    /// What lies between the first and the last that it has counted.
    Duration apart() const { return m_apart; }
    /// Where what it asks for has to be on `exactly` one node: that one, once it was found.
    std::string holder() const { return m_facts.contains("holder") ? m_facts.at("holder") : std::string(); }
    /// How far the thing is that it waits for, 0–1, where that says so.
    double progress() const { return m_progress; }
    /// When its clock began.
    const Anchor& anchor() const { return m_anchor; }
    /// Until the end of its window, where nothing but time can decide it any more; else 0.
    Duration left(Time now) const;

private:
    struct Now {
        const Anchor& anchor;
        EvidenceScope scope;
        Evidence& evidence;
        Duration since; ///< the anchor
        Duration late;  ///< what the machine has kept waiting since then
    };

    void once(const Now& now);
    /// Of a question with several right choices: what is found, and what went wrong on the way.
    void countAnswers(const Question& question, const Now& now);
    void eventually(const Now& now);
    void always(const Now& now);
    void never(const Now& now);
    void decideSilence(const Now& now, Duration elapsed);
    void count(const Now& now);
    bool isApart(const Now& now, Duration distance);
    /// Of a check that has failed: what it says has to fit what has happened since.
    void noteLater(const Evidence& evidence);
    void waitForTheRest(Duration first);
    void leaveUntold();
    void decide(ExerciseVerdict verdict, Duration elapsed, bool settled);
    int pointsNow() const;
    /// Fails, unless a machine that was late by `excuse` may have caused it.
    void failUnless(const Now& now, Duration excuse, Duration elapsed);
    void say(const EvidenceScope& scope, Evidence& evidence);
    /// Where a node that it asks is away, that is the cause.
    bool sayWhoIsAway(Evidence& evidence);
    /// In the place of the lab's guess: what spoils a step of any lab (common_obstacles.h).
    bool sayGeneralCause(const Evidence& evidence);
    bool isKept(const EvidenceScope& scope, Evidence& evidence) const; ///< what has to hold all the time does, so far
    bool isLasting() const; ///< one moment is enough to fail it

    const Check* m_check;
    Anchor m_anchor;
    Time m_lastActionAt = zeroTime;
    Time m_peersDecidedAt = zeroTime; ///< When the last Alertmanager stops waiting to send a counted notification.
    int m_counted = 0;
    double m_progress = 0;
    Duration m_apart{};
    ExerciseVerdict m_verdict = ExerciseVerdict::Unknown;
    CheckMessage m_text;
    Duration m_elapsed{};
    std::map<std::string, std::string> m_facts;
    bool m_wasExplained = false; ///< what failed it had an explanation of its own, which may have been put right since
    bool m_reportsProgress = false;
    CheckMessage m_ownWords; ///< instead of the exercise's, which do not know about it
    std::string m_lastAnswer;
    Time m_lastAnswerAt = zeroTime;
    bool m_settled = false;
    bool m_running = false;
    bool m_isRightSoFar = false;
    bool m_isUntold = false;
    int m_wrong = 0;
    int m_best = 0; ///< points
};

} // namespace halab::lab
