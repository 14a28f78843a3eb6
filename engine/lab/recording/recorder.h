#pragma once

// Records a run. It wraps the running lab's Evidence and stores every value that the checks read. Replaying these
// values at the same moments yields the same verdicts: see regrader.h.

#include "lab/evidence/evidence.h"
#include "lab/recording/tape.h"

#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

class Recorder final : public Evidence {
public:
    /// `run` must outlive the recorder, and its exercise must already be loaded.
    Recorder(Evidence& run, const RecordedLab& lab);

    /// Calls `update` to evaluate the checks, and records that evaluation. now() is frozen during the call.
    void look(const std::function<void()>& update);
    void note(const Event& event, bool isSecret);
    void note(const Order& order) { m_tape->add(order); }
    /// Returns true if the last snapshot is at least `interval` old and the recording has space for another.
    bool wantsPicture(Duration apart) const;
    void note(const Snapshot& picture);

    /// Returns the content of the recording file for the run so far, ending with `result`.
    Result<std::string> whole(const RecordedResult& result) const { return m_tape->whole(result); }

    // Evidence
    Time now() const override { return isZero(m_lookedAt) ? m_run.now() : m_lookedAt; }
    const Exercise& exercise() const override { return m_run.exercise(); }
    std::uint64_t seed() const override { return m_run.seed(); }
    const EventLog& events() const override { return m_run.events(); }
    NodeState state(const std::string& node) const override;
    const Sample* sample(const std::string& node, const std::string& path) override;
    Duration delay() const override;
    Duration late(Time since) const override;
    bool isGuest(const std::string& address) const override;
    /// Needs no recording: the findings derive from the nodes' files and flags, which are recorded.
    const std::vector<LintFinding>* linted() override { return m_run.linted(); }
    double speed() const override;
    bool tells(std::string_view kind) const override { return m_run.tells(kind); }
    std::optional<std::string> role(const std::string& name) const override;

private:
    struct Heard {
        Event event;
        bool isSecret;
    };

    void noteSettings();

    Evidence& m_run;
    std::unique_ptr<Tape> m_tape;
    Time m_lookedAt = zeroTime; ///< Time of the evaluation in progress; zeroTime if there is none.
    Time m_pictureAt = zeroTime;
    std::vector<Heard> m_heard; ///< Events of the evaluation in progress, to be written after it.
    std::set<std::string> m_changed; ///< Nodes whose files or flags may have changed since they were recorded.
};

/// Returns the metadata and files of `exercise` for a new recording.
RecordedLab recordedLabOf(const Exercise& exercise);

} // namespace halab::lab
