#pragma once

// Grades a recorded run again from the file alone, without starting any node. The checks are evaluated at the recorded
// moments with the recorded inputs, so the verdict is that of the original run on any computer and runtime.

#include "exercise/node_linter.h"
#include "lab/evidence/evidence.h"
#include "lab/recording/recording.h"
#include "lab/runner/runner.h"

#include <deque>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace halab::lab {

class Regrader final : private Evidence {
public:
    /// Creates a Regrader, which evaluates the checks of a recorded run again. Returns an error if the recorded lab
    /// cannot be loaded or has no steps. `recording` must outlive the Regrader.
    static Result<std::unique_ptr<Regrader>> create(const Recording& recording);
    ~Regrader() override;

    /// Replays the next entry of the recording. Returns false if no entries are left.
    bool step();
    /// Processes all remaining entries of the recording that is being graded again.
    void finish();

    /// Returns the guide as of the current position in the recording.
    GuideView guide() const { return m_runner->view(); }
    /// Returns a counter that grows whenever a check, a step or the student changes the guide.
    std::size_t guideRevision() const { return m_guideRevision; }
    Time currentTime() const { return m_now; }
    const Runner& runner() const { return *m_runner; }

private:
    Regrader(const Recording& recording, Exercise exercise);

    // Evidence
    Time now() const override { return m_now; }
    const Exercise& exercise() const override { return m_exercise; }
    std::uint64_t seed() const override { return m_recording.lab.seed; }
    const EventLog& events() const override { return m_events; }
    NodeState state(const std::string& node) const override;
    const ApiResponse* sample(const std::string& node, const std::string& path) override;
    Duration delay() const override;
    Duration late(Time since) const override;
    bool isGuest(const std::string& address) const override;
    const std::vector<LintFinding>* linted() override { return m_linted.findingsFor(m_exercise.nodes); }
    double speed() const override;
    bool hasSockets() const override { return m_recording.lab.runtime != "simulated"; }
    bool tells(std::string_view kind) const override
    {
        return m_recording.lab.runtime != "binaries" || isToldByPrograms(kind);
    }
    std::optional<std::string> role(const std::string& name) const override;

    const std::string* findFact(EvidenceFact::Kind kind, const std::string& argument = {}) const;
    void apply(const RecordedEvent& recorded);
    void apply(const EvidenceFact& fact) { m_facts[{fact.kind, fact.argument}] = fact.value; }
    void apply(const RecordedApiResponse& fact);
    void apply(const RecordedNodeConfig& fact);
    void apply(const RecordedEvaluation& evaluation);
    void apply(const RunnerCommand& command);
    void apply(const ViewChange& change) { m_now = change.at; }

    void readAhead(std::size_t eventCount);
    void applyNextPendingEvent();
    void flushPendingEvents();
    EventId onRunnerEvent(std::string_view kind, const Fields& fields);
    bool replaySetup();

    const Recording& m_recording;
    /// The exercise being graded. Its nodes' files and flags are updated as the recording is replayed.
    Exercise m_exercise;
    NodeLintCache m_linted;
    RecordedEntries::Iterator m_nextEntry;
    Time m_now;
    EventLog m_events;
    EventId m_latestEvent = 0;
    std::size_t m_guideRevision = 0;
    /// Recorded events that were read ahead and are not processed yet. They belong to the check evaluation or command
    /// that is being replayed.
    std::deque<RecordedEvent> m_pendingEvents;
    /// True while the lab time must not advance, because a recorded check evaluation or command is being replayed.
    bool m_isTimeFrozen = false;
    std::map<std::pair<EvidenceFact::Kind, std::string>, std::optional<std::string>> m_facts;
    std::map<std::pair<std::string, std::string>, ApiResponse> m_responses;
    std::unique_ptr<Runner> m_runner;
};

} // namespace halab::lab
