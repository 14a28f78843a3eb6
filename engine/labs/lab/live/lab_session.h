#pragma once

// The Session (session.h) itself: joins world, fleet, poller, runner, autopilot and view.

#include "cluster/nodes/fleet.h"
#include "cluster/nodes/kubernetes/controller.h"
#include "cluster/nodes/link_fault_controller.h"
#include "cluster/nodes/poller.h"
#include "cluster/nodes/prometheus_watch.h"
#include "exercise/node_linter.h"
#include "host/http/client.h"
#include "lab/demo/demo_director.h"
#include "lab/evidence/evidence.h"
#include "lab/live/cluster_editor.h"
#include "lab/live/step_outcomes.h"
#include "lab/live/pace_log.h"
#include "lab/live/session_view.h"
#include "lab/live/stop_points.h"
#include "lab/pilot/autopilot.h"
#include "lab/recording/recorder.h"
#include "lab/runner/posted_alerts.h"
#include "lab/runner/runner.h"
#include "lab/session.h"

namespace halab::lab {

class IncidentRecord;
class IncidentTry;
class OutsideAccess;

class LabSession final : public Session, private Evidence {
public:
    LabSession(SessionOptions options, Exercise exercise, std::unique_ptr<World> world);
    ~LabSession() override;

    /// Starts the nodes; the first that fails is the error. Fast-forwards to the student's step if `skipsWarmUp`, or if
    /// there are finished steps to repeat.
    Status begin(bool skipsWarmUp = false);

    World& world() override { return *m_world; }
    bool isSecret(const Event& event) const override;
    Time startedAt() const override { return m_startedAt; }
    Snapshot snapshot() override;
    void run(double speed, RunUntil until) override;
    void setLabPauses(bool on) override { m_stops->setLabPauses(on); }
    void setWaitsForReader(bool on) override { m_stops->setWaitsForReader(on); }
    void setDemo(const std::optional<DemoStart>& start) override;
    DemoMove takeDemoMove() override { return m_demo && !m_runner->isPreparing() ? m_demo->takeMove() : DemoMove(); }
    Status perform(const LabCommand& command, Actor by) override;
    std::uint64_t request(const std::string& node, http::Request request, Duration timeout, Answer answer) override;
    void cancelRequest(std::uint64_t number) override { m_calls.erase(number); }
    Result<std::uint64_t> fire(const PostedAlert& alert, std::function<void(Status)> done) override;
    Status resolve(std::uint64_t alert) override;
    void opened(const std::string& what) override;
    void answer(const std::string& questionId, const std::string& value) override;
    Status showHint(std::size_t index) override { return m_runner->showHint(index); }
    Status solveStep() override { return m_autopilot->solveStep(); }
    Status play() override { return m_autopilot->play(); }
    Status tryFork(std::size_t index) override { return m_autopilot->tryFork(index); }
    void beginRound(const std::string& name, const std::string& title) override;
    bool isSolving() const override { return m_autopilot->isSolving(); }
    bool isResuming() const override { return !m_autopilot->resumer().isFinished(); }
    std::string solveError() const override { return m_autopilot->solveError(); }
    Status skipStep() override { return m_runner->skipStep(); }
    NodeSettings settings(const std::string& node) const override { return m_editor->settings(node); }
    std::vector<std::pair<std::string, std::string>> configuration(const std::string& node) const override;
    Result<std::string> redesign(const DesignEdit& change, Actor by) override;
    DesignState designState(const std::vector<LabCommand>& pendingEdits) const override
    {
        return m_editor->state(pendingEdits);
    }
    std::map<std::string, std::string> asLabFiles() const override { return m_editor->asLabFiles(); }
    Result<std::string> recording(const std::string& journal) override;
    const Exercise& exercise() const override { return m_exercise; }
    const Runner& runner() const override { return *m_runner; }

private:
    // Evidence
    Time now() const override { return m_world->now(); }
    std::uint64_t seed() const override { return m_options.seed; }
    const EventLog& events() const override { return m_events; }
    NodeState state(const std::string& node) const override;
    const ApiResponse* sample(const std::string& node, const std::string& path) override { return said(node, path); }
    Duration delay() const override { return m_poller->delay(); }
    Duration late(Time since) const override { return m_pace.lagSince(since); }
    /// Returns the speed for snapshots and recordings, which is higher than the requested one during a fast-forward.
    double speed() const override;
    bool tells(std::string_view kind) const override
    {
        return m_world->programs() == nullptr || isToldByPrograms(kind);
    }
    bool hasSockets() const override { return !isVirtual(); }
    bool isGuest(const std::string& address) const override;
    const std::vector<LintFinding>* linted() override { return m_linted.findingsFor(m_exercise.nodes); }
    std::optional<std::string> role(const std::string& name) const override;

    std::optional<std::string> memberAt(std::size_t position) const;

    /// Carries out a command on the running nodes, past the design and its history.
    Status runCommand(const LabCommand& command, Actor by);
    /// Returns true for an action of the hidden setup, and for its direct effects.
    bool isSetupEvent(const Event& event) const;
    Snapshot fullSnapshot(); ///< Includes what an open incident withholds.
    void noteEvent(const Event& event);
    void lookSoon();
    bool isAtRest() const;
    void tick();
    void lookWhileItStands();
    void previewNewSilence(Snapshot& out);
    void judge();
    bool canStop() const;
    void pollDemo();
    void pauseForScene();
    void recordPicture();
    RecordedLab recordedLab() const;
    bool isVirtual() const { return m_student->clock().isVirtual(); }
    /// The newest answer of a node's API, and more of them as long as somebody wants to know.
    const ApiResponse* said(const std::string& node, const std::string& path) const;
    void watchStarting();
    void watchPace();
    void updateFastForward();
    bool isGettingToStep() const { return m_autopilot->resumer().isBusy() || m_runner->isPreparing(); }
    void armTick();

    SessionOptions m_options;
    Exercise m_exercise; ///< its nodes' files and flags are those of now
    std::unique_ptr<World> m_world;
    PaceLog m_pace{*m_world};
    Host* m_student = nullptr;
    EventLog m_events;
    NodeLintCache m_linted;
    int m_subscription = 0;
    Time m_startedAt = zeroTime;
    /// When the initial fast-forward ends if the lab is still not ready. std::nullopt outside that fast-forward.
    std::optional<Time> m_warmUpDeadline;

    std::unique_ptr<Poller> m_poller;
    std::unique_ptr<Fleet> m_fleet;
    std::unique_ptr<LinkFaultController> m_wires;
    std::unique_ptr<kubernetes::ClusterController> m_controller;
    std::unique_ptr<SessionView> m_view;
    std::unique_ptr<ClusterEditor> m_editor;
    std::unique_ptr<PrometheusWatch> m_prometheusWatch; ///< where the real programs run
    std::unique_ptr<Recorder> m_recorder; ///< null: the run is not taken down
    std::unique_ptr<Runner> m_runner;
    std::unique_ptr<Autopilot> m_autopilot;
    std::unique_ptr<DemoDirector> m_demo; ///< nullptr unless the lab is being presented.
    std::optional<Event> m_preparedStepStart; ///< The demo gets this event only when the step has been prepared.
    std::unique_ptr<PostedAlerts> m_fired; ///< by hand
    std::unique_ptr<IncidentTry> m_incidentTry; ///< nullptr unless the lab has an incident.
    std::unique_ptr<IncidentRecord> m_incidentRecord; ///< Likewise.
    std::unique_ptr<StopPoints> m_stops;
    std::unique_ptr<OutsideAccess> m_outside;
    std::unique_ptr<StepOutcomes> m_outcomes;
    std::unique_ptr<http::Client> m_client;
    std::map<std::uint64_t, Call> m_calls;
    std::uint64_t m_nextCall = 1;
    Timer m_tick, m_soon;
    Time m_lastNewsAt = zeroTime; ///< The time of the last event that may have changed a check or a response.
    /// A node, and the list of silences that replaces its polled one. Set only during previewNewSilence().
    std::optional<std::pair<std::string, ApiResponse>> m_silencePreview;
    /// recordPicture() builds no new snapshot before `m_recordedPictureEnd`, as long as Poller::version() still equals
    /// `m_recordedPollerVersion`. An event that may change the picture resets the time.
    Time m_recordedPictureEnd = zeroTime;
    std::uint64_t m_recordedPollerVersion = 0;
    bool m_isIdle = false; ///< nothing has happened since the last recorded picture, and no node waits for its turn
    bool m_isShown = false; ///< somebody looks at it, who must not change a run that can be repeated
};

} // namespace halab::lab
