#pragma once

// Stands between a running lab and its checks, and takes down what they are told. Whoever answers the same at the same
// moments gets the same verdicts: see regrade.h.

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
    /// `run` has to outlive it, and to have its exercise.
    Recorder(Evidence& run, const RecordedLab& lab);

    /// Lets the checks look. While they do, no time passes for them.
    void look(const std::function<void()>& update);
    void note(const Event& event, bool isSecret);
    void note(const Order& order) { m_tape->add(order); }
    /// Some time has passed since the last one, which may have been so long ago.
    bool wantsPicture(Duration apart) const;
    void note(const Snapshot& picture);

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
    /// Comes of the nodes' files and flags, which are recorded.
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
    Time m_lookedAt = zeroTime; ///< while the checks look
    Time m_pictureAt = zeroTime;
    std::vector<Heard> m_heard; ///< meanwhile
    std::set<std::string> m_changed; ///< nodes whose files or flags may be others now
};

/// The lab of a run that begins.
RecordedLab recordedLabOf(const Exercise& exercise);

} // namespace halab::lab
