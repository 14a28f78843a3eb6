#pragma once

// Records a run. The Recorder wraps the running lab's Evidence and stores every value that the checks read. Replaying
// these values at the same moments yields the same verdicts: see regrader.h.

#include "lab/evidence/evidence.h"
#include "lab/recording/recording_writer.h"

#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

class Recorder final : public Evidence {
public:
    /// Starts a recording of `run`. The run must outlive the recorder, and the run's exercise must already be loaded.
    Recorder(Evidence& run, const RecordedLab& lab);

    /// Calls `update` to evaluate the checks, and records that evaluation. now() is frozen during the call.
    void recordEvaluation(const std::function<void()>& update);
    void record(const Event& event, bool isSecret);
    void record(const RunnerCommand& command) { m_writer->add(command); }
    /// Returns true if the last snapshot is at least `interval` old.
    bool isSnapshotDue(Duration interval) const;
    void record(const Snapshot& snapshot);
    /// Records only the current message rates of the links. Use it instead of a snapshot if nothing else has changed.
    void recordLinkRates(const LinkRateFunction& rateOf);

    /// Returns the content of the recording file for the run so far, ending with `result`.
    Result<std::string> serialize(const RecordedResult& result) const { return m_writer->serialize(result); }

    // Evidence
    Time now() const override { return isZero(m_evaluationTime) ? m_run.now() : m_evaluationTime; }
    const Exercise& exercise() const override { return m_run.exercise(); }
    std::uint64_t seed() const override { return m_run.seed(); }
    const EventLog& events() const override { return m_run.events(); }
    NodeState state(const std::string& node) const override;
    const ApiResponse* sample(const std::string& node, const std::string& path) override;
    Duration delay() const override;
    Duration late(Time since) const override;
    bool isGuest(const std::string& address) const override;
    /// Returns the run's lint findings without recording them. They can be recomputed from the nodes' recorded files
    /// and flags.
    const std::vector<LintFinding>* linted() override { return m_run.linted(); }
    double speed() const override;
    bool hasSockets() const override { return m_run.hasSockets(); }
    bool tells(std::string_view kind) const override { return m_run.tells(kind); }
    std::optional<std::string> role(const std::string& name) const override;

private:
    struct PendingEvent {
        Event event;
        bool isSecret;
    };

    void recordChangedConfigs();

    Evidence& m_run;
    std::unique_ptr<RecordingWriter> m_writer;
    /// The lab time of the ongoing evaluation of the exercise's checks. zeroTime between evaluations.
    Time m_evaluationTime = zeroTime;
    Time m_lastSnapshotTime = zeroTime;
    /// The trace events that occurred during the current evaluation of the exercise's checks. They are written to the
    /// recording once the evaluation ends.
    std::vector<PendingEvent> m_pendingEvents;
    std::set<std::string> m_changedNodes; ///< Nodes whose files or flags may have changed since they were recorded.
};

/// Returns the metadata and files of `exercise` for a new recording.
RecordedLab recordedLabOf(const Exercise& exercise);

} // namespace halab::lab
