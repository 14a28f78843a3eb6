#pragma once

// Grades a recorded run again from the file alone, without starting any node. The checks are evaluated at the recorded
// moments with the recorded inputs, so the verdict is that of the original run on any computer and runtime.

#include "check/lab_linter.h"
#include "lab/evidence/evidence.h"
#include "lab/recording/recording.h"
#include "lab/runner/runner.h"

#include <deque>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace halab::lab {

class Regrade final : private Evidence {
public:
    /// Returns an error if the recorded lab cannot be loaded or has no steps. `recording` must outlive the result.
    static Result<std::unique_ptr<Regrade>> begin(const Recording& recording);
    ~Regrade() override;

    /// Processes the next entry. Returns false at the end.
    bool step();
    /// Processes all remaining entries.
    void finish();

    /// Returns the guide as of the current position in the recording.
    GuideView guide() const { return m_runner->view(); }
    /// Returns a counter that grows whenever a check, a step or the student changes the guide.
    std::size_t changes() const { return m_changes; }
    Time at() const { return m_now; }
    Verdict worst() const { return m_runner->worst(); }
    const Runner& runner() const { return *m_runner; }

private:
    Regrade(const Recording& recording, Exercise exercise);

    // Evidence
    Time now() const override { return m_now; }
    const Exercise& exercise() const override { return m_exercise; }
    std::uint64_t seed() const override { return m_recording.lab.seed; }
    const EventLog& events() const override { return m_events; }
    NodeState state(const std::string& node) const override;
    const Sample* sample(const std::string& node, const std::string& path) override;
    Duration delay() const override;
    Duration late(Time since) const override;
    bool isGuest(const std::string& address) const override;
    const std::vector<LintFinding>* linted() override { return m_linted.look(m_exercise.nodes); }
    double speed() const override;
    bool tells(std::string_view kind) const override
    {
        return m_recording.lab.runtime != "binaries" || isToldByPrograms(kind);
    }
    std::optional<std::string> role(const std::string& name) const override;

    const std::string* fact(Fact::Of of, const std::string& about = {}) const;
    void take(const HeardEvent& heard);
    void take(const Fact& fact) { m_facts[{fact.of, fact.about}] = fact.is; }
    void take(const FactOfApi& fact);
    void take(const FactOfNode& fact);
    void take(const Look& look);
    void take(const Order& order);
    void take(const ViewChange& change) { m_now = change.at; }

    void gather(std::size_t events);
    void hearRest();
    EventId record(std::string_view kind, const Fields& fields);
    bool prepare();

    const Recording& m_recording;
    Exercise m_exercise; ///< Has the nodes' files and flags as of the current position.
    LintedNodes m_linted;
    std::size_t m_next = 0;
    Time m_now;
    EventLog m_events;
    EventId m_newest = 0;
    std::size_t m_changes = 0;
    std::deque<const HeardEvent*> m_own; ///< Unprocessed events of the evaluation or command in progress.
    bool m_isActing = false; ///< True during an evaluation or command.
    std::map<std::pair<Fact::Of, std::string>, std::optional<std::string>> m_facts;
    std::map<std::pair<std::string, std::string>, Sample> m_samples;
    std::unique_ptr<Runner> m_runner;
};

} // namespace halab::lab
