#include "lab/live/lab_session.h"

#include "base/i18n.h"
#include "cluster/design/mocks.h"
#include "cluster/nodes/binaries.h"
#include "cluster/nodes/faults.h"
#include "cluster/nodes/kinds.h"
#include "exercise/incident_report.h"
#include "exercise/question.h"
#include "exercise/vocabulary.h"
#include "host/fast_forward.h"
#include "host/vocabulary.h"
#include "lab/live/incident_record.h"
#include "lab/live/incident_try.h"
#include "lab/live/outside_access.h"
#include "lab/live/real_evidence.h"
#include "lab/live/silence_preview.h"
#include "lab/loading/loader.h"
#include "lab/loading/theory.h"
#include "lab/pilot/warm_up.h"
#include "lab/predicates/api_responses.h"
#include "lab/silence_file.h"
#include "lab/words/event_text.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <ranges>
#include <utility>

namespace halab::lab {

namespace session_detail {

constexpr auto lookEvery = std::chrono::milliseconds{100};
/// On loopback, the checks are evaluated less often once nothing has happened for `restAfter` and no clock runs.
constexpr auto lookEveryAtRest = std::chrono::milliseconds{500};
/// The limit of both intervals in lab time, so that a high speed does not skip a condition that holds only briefly.
constexpr Duration lookEveryMax = std::chrono::seconds{1};
constexpr auto restAfter = std::chrono::seconds{3};
constexpr auto lookAfterEvent = std::chrono::milliseconds{10};
constexpr Duration startDistance = std::chrono::milliseconds{2};
constexpr Duration programStartDistance = std::chrono::milliseconds{300}; ///< a process takes its time to begin
constexpr int startStepsMax = 200'000; ///< of a simulated world, while its nodes start: nobody can interrupt that
/// Added to the expected warm-up. If the lab's clock ended up ahead, a query for "now" would miss the first samples.
constexpr Duration backdateMargin = std::chrono::milliseconds{500};
/// The views and the recorder space their work by this speed during a fast-forward. The checks keep their intervals.
constexpr double reportedFastForwardSpeed = 10;
constexpr char studentName[] = "student";

/// Events after which neither checks nor answers can have changed.
bool isNoise(const std::string& name)
{
    static const std::array<std::string_view, 6> noise{
        kind::gossipSend, kind::gossipReceive, kind::scrapeOk, kind::log, kind::checkChanged, kind::labPace};
    return std::ranges::contains(noise, name);
}

/// Enough for a class in which nobody has what the neighbour has.
constexpr std::uint64_t seedsByChance = 1'000'000;

bool setsClockOfProgram(const Exercise& exercise)
{
    const auto doesIt = [&](const Action& action) {
        const auto* node = exercise.node(action.command.node);
        const auto* fault = faultNamed(action.command.fault);
        return fault && fault->target == FaultDefinition::Target::Clock && node != nullptr && hasRealBinary(node->kind);
    };
    return std::ranges::any_of(
        exercise.steps, [&](const Step& step) { return std::ranges::any_of(step.solve, doesIt); });
}

Result<std::unique_ptr<World>> makeWorld(const SessionOptions& options)
{
    if (options.runtime == "loopback") {
        if (auto world = makeLoopbackWorld({.speed = options.speed,
                .reach = options.reach,
                .openToPages = options.openToPages,
                .clocks = options.clocks}))
            return world;
        return fail(
            ErrorKind::Unsupported, "a browser cannot open sockets, so labs run only in the simulated runtime here");
    }
    if (options.runtime == "simulated")
        return makeSimulatedWorld({.seed = options.seed});
    if (options.runtime == "binaries" && options.reach != Reach::Lab)
        return fail(ErrorKind::Unsupported, "real programs reach only the nodes of their lab; use --runtime=loopback");
    if (options.runtime == "binaries")
        return makeProgramWorld({.folders = options.binaries, .openToPages = options.openToPages});
    return fail(
        ErrorKind::InvalidInput, "unknown runtime “" + options.runtime + "”; use loopback, simulated or binaries");
}

void markWrongPorts(Snapshot& out)
{
    for (auto& link : out.links)
        if (link.wrongPort != 0 && !out.guide.awaitsDiagnosis())
            link.deadEnd = formatText(I18n::tr("wrong port %1"), {std::to_string(link.wrongPort)});
}

} // namespace session_detail

Result<std::unique_ptr<Session>> Session::open(SessionOptions options)
{
    const auto machine = makeMachineHost();
    auto exercise = loadExercise(machine->host().disk(), options.labFolder, options.timing,
        options.seed != 0 ? options.seed : options.resume.seed, options.resume.part.value_or(options.part));
    HALAB_TRY(exercise);
    return open(std::move(options), std::move(*exercise));
}

Result<std::unique_ptr<Session>> Session::open(SessionOptions options, Exercise exercise)
{
    const auto machine = makeMachineHost();
    if (!runsOn(exercise.runtimes, options.runtime))
        return fail(ErrorKind::InvalidInput, "this lab does not support the runtime “" + options.runtime + "”");
    if (options.runtime == "binaries" && session_detail::setsClockOfProgram(exercise))
        return fail(ErrorKind::InvalidInput,
            I18n::tr("This exercise sets the clock of a server. The real programs use the clock of this machine."));
    options.timing = exercise.timing;
    options.part = exercise.part;
    if (exercise.incident)
        options.seed = exercise.seed;
    exercise.controls = options.controls;
    if (options.seed == 0)
        options.seed = options.resume.seed;
    if (options.seed == 0 && options.hidesByChance && exercise.hidesBySeed())
        options.seed = 1 + machine->host().random().below(session_detail::seedsByChance);
    if (options.seed == 0)
        options.seed = exercise.seed;
    const auto warmUp = estimateSkippableWarmUp(options, exercise);
    translate(machine->host().disk(), I18n::language(), exercise);
    if (ClusterEditor::usesMocks(exercise, options))
        exercise.nodes = withMocks(std::move(exercise.nodes), exercise.site);
    auto world = session_detail::makeWorld(options);
    HALAB_TRY(world);
    if (warmUp)
        backdateClock(**world, *warmUp + session_detail::backdateMargin);
    auto session = std::make_unique<LabSession>(std::move(options), std::move(exercise), std::move(*world));
    HALAB_TRY(session->begin(warmUp.has_value()));
    return session;
}

LabSession::LabSession(SessionOptions options, Exercise exercise, std::unique_ptr<World> world)
    : m_options(std::move(options))
    , m_exercise(std::move(exercise))
    , m_world(std::move(world))
{
    m_startedAt = m_world->now();
    m_student = &m_world->addHost({.name = session_detail::studentName, .publishedPorts = {}, .mountedFiles = {}});
    if (m_options.records)
        m_recorder = std::make_unique<Recorder>(static_cast<Evidence&>(*this), recordedLab());
    m_subscription = m_world->trace().subscribe([this](const Event& event) {
        noteEvent(event);
        if (m_recorder)
            m_recorder->record(event, isSetupEvent(event));
    });
    if (m_options.listener)
        m_world->trace().subscribe([this](const Event& event) {
            if (!isSecret(event))
                m_options.listener(event);
        });
    m_client = std::make_unique<http::Client>(*m_student);
    const auto pace = [this] { return m_world->kind() == "loopback" ? m_world->speed() : 1.0; };
    const auto web = [this](const std::string& name) {
        const auto* node = m_exercise.node(name);
        return node ? Poller::Web{node->webPort, webPathOf(*node)} : Poller::Web{};
    };
    m_poller = std::make_unique<Poller>(*m_student, web, pace);
    m_fleet = std::make_unique<Fleet>(
        *m_world, *m_student, m_exercise, [this](const std::string& node) { m_poller->drop(node); });
    m_wires = std::make_unique<LinkFaultController>(*m_world, *m_student);
    m_controller =
        std::make_unique<kubernetes::ClusterController>(*m_world, *m_student, m_exercise, *m_fleet, *m_wires);
    m_fleet->setController(m_controller.get());
    m_view = std::make_unique<SessionView>(
        *m_world, m_startedAt, static_cast<Evidence&>(*this), *m_fleet, *m_wires, *m_poller);
    m_editor = std::make_unique<ClusterEditor>(*m_world, m_exercise, *m_fleet, *m_view, m_options,
        [this](const LabCommand& command, Actor by) { return runCommand(command, by); });
    if (m_world->programs() != nullptr)
        m_prometheusWatch = std::make_unique<PrometheusWatch>(*m_fleet, *m_poller, m_student->clock());
    const RunnerOptions runner{.runtime = m_options.runtime,
        .headless = m_options.headless,
        .solveCounts = m_options.solveCounts,
        .prepare = [this] { return m_autopilot->setup().pollDone(); },
        .heard =
            [this](const RunnerCommand& order) {
                if (m_recorder)
                    m_recorder->record(order);
            },
        .evidenceLines = [this] { return m_incidentRecord->lines(); },
        .earlierAttempts = m_options.resume.earlierAttempts};
    m_runner = std::make_unique<Runner>(m_exercise, runner, m_recorder ? *m_recorder : static_cast<Evidence&>(*this),
        [this](std::string_view kind, Fields fields) { return m_student->trace().record(kind, std::move(fields)); });
    const auto resolve = [this](const std::string& text) { return resolveName(text, *this); };
    m_autopilot = std::make_unique<Autopilot>(*this, *m_runner, m_student->clock(), resolve, m_options.resume);
    m_autopilot->setBeforeAction([this](const Action& action) {
        if (m_demo && m_demo->onAction(action))
            pauseForScene();
    });
    if (m_exercise.incident) {
        m_incidentRecord = std::make_unique<IncidentRecord>(*this, *m_fleet, *m_student);
        m_incidentTry = std::make_unique<IncidentTry>(*this, *m_fleet, *m_student);
        m_autopilot->setTryHooks([this](std::function<void()> done) { m_incidentTry->begin(std::move(done)); },
            [this](DrillWish request) { return m_incidentTry->adaptDrill(std::move(request)); });
    }
    m_fired = std::make_unique<PostedAlerts>(*this, m_student->clock(), m_fleet.get());
    m_outcomes = std::make_unique<StepOutcomes>(*m_runner, static_cast<Evidence&>(*this));
    m_stops = std::make_unique<StopPoints>(m_exercise, *m_runner, static_cast<Evidence&>(*this));
    m_stops->setLabPauses(m_options.labPauses);
    m_outside = std::make_unique<OutsideAccess>(*m_world, *m_student, *m_fleet, *m_view, *m_runner, *m_stops);
}

LabSession::~LabSession()
{
    m_tick.stop();
    m_soon.stop();
    m_world->trace().unsubscribe(m_subscription);
    m_outside.reset();
    m_stops.reset();
    m_demo.reset();
    m_autopilot.reset();
    m_incidentTry.reset();
    m_incidentRecord.reset();
    m_fired.reset();
    m_calls.clear();
    m_runner.reset();
    m_prometheusWatch.reset();
    m_controller.reset();
    m_fleet.reset();
    m_poller.reset();
    m_client.reset();
}

Status LabSession::begin(bool skipsWarmUp)
{
    HALAB_TRY(m_autopilot->setup().applyInitialConfiguration());
    int stepsLeft = session_detail::startStepsMax;
    const auto isEndless = [&] { return isVirtual() && --stepsLeft < 0; };
    for (const auto& node : m_exercise.nodes) {
        if (!node.start)
            continue;
        HALAB_TRY(m_fleet->start(node.name, Actor::Lab));
        // Members are ranked by names that begin with the millisecond of their start: who is
        // named first in the lab starts first, as in the chapter.
        const auto distance =
            m_world->programs() != nullptr ? session_detail::programStartDistance : session_detail::startDistance;
        if (node.kind == NodeKind::Alertmanager && m_world->runUntil(isEndless, distance))
            return fail(ErrorKind::Limit, "the nodes never rest; check their flags for an interval of less than 1 ms");
    }
    m_controller->startIfNeeded();
    armTick();
    if (skipsWarmUp || m_autopilot->resumer().isBusy()) {
        m_warmUpDeadline = m_startedAt + readyTimeLimit(m_exercise);
        setFastForward(*m_world, true);
    }
    return {};
}

/// Skips idle time while the lab prepares a step. Stops skipping, also after the warm-up, once the student can act.
void LabSession::updateFastForward()
{
    if (m_runner->isPreparing() && !std::exchange(m_warmUpDeadline, now()))
        setFastForward(*m_world, true);
    if (!m_warmUpDeadline || (m_runner->isReady() ? isGettingToStep() : now() < *m_warmUpDeadline))
        return;
    m_warmUpDeadline.reset();
    setFastForward(*m_world, false);
}

double LabSession::speed() const
{
    const double requested = m_world->speed();
    const bool isFast = isVirtual() ? m_autopilot && isGettingToStep() : isFastForwarding(*m_world);
    return isFast && requested > 0 ? std::max(requested, session_detail::reportedFastForwardSpeed) : requested;
}

void LabSession::noteEvent(const Event& event)
{
    m_events.add(event);
    if (!m_stops)
        return;
    m_view->onEvent(event);
    if (m_incidentRecord)
        m_incidentRecord->onEvent(event);
    // In real time, repeated scrape failures are ignored, because the first failure also has its own event. In a
    // simulation they must still trigger a poll, because a replay has to send the same requests as the original run.
    const bool isNews = !session_detail::isNoise(event.kind) && (event.kind != kind::scrapeFailed || isVirtual());
    if (isNews || event.kind == kind::log) // the topology view shows failed joins, which come from log events
        m_recordedPictureEnd = zeroTime;
    if (isSetupEvent(event))
        return m_runner->noteSecret(event);
    m_runner->noteNarration(event);
    m_stops->onEvent(event);
    if (canStop() && m_stops->shouldPauseAt(event))
        m_outside->pauseWorld();
    if (m_demo && m_runner->isPreparing() && event.kind == kind::stepStarted)
        m_preparedStepStart = event;
    if (m_demo && !m_runner->isPreparing() && m_demo->onEvent(event, m_autopilot->isActing()))
        pauseForScene();
    if (!isNews)
        return;
    m_isIdle = false;
    m_poller->touch(event.node);
    const bool wasAtRest = isAtRest();
    m_lastNewsAt = event.at;
    if (wasAtRest)
        armTick();
    lookSoon();
}

bool LabSession::isSecret(const Event& event) const
{
    const bool hasOpenIncident = m_exercise.incident && !(m_runner && m_runner->isFinished());
    return isSetupEvent(event) || (hasOpenIncident && !isRealEvidence(event));
}

bool LabSession::isSetupEvent(const Event& event) const
{
    if (m_exercise.setup.empty() || !m_autopilot || m_exercise.isCluster())
        return false; // nobody has to find out what is in a cluster of their own
    const auto by = field::actor(event);
    // A silence does not say whose it is.
    return by == actorName(Actor::Setup) ||
        (m_autopilot->setup().isBusy() && by != actorName(Actor::Student) &&
            (formatEventAsCommand(event) || event.kind == kind::silenceMerged || event.kind == kind::configReloaded));
}

void LabSession::lookSoon()
{
    if (!m_soon.isRunning())
        m_soon = m_student->clock().after(session_detail::lookAfterEvent, [this] { tick(); });
}

bool LabSession::isAtRest() const
{
    return m_world->kind() == "loopback" && m_runner->isReady() && m_autopilot->mode() == LabMode::Student &&
        !m_runner->dependsOnTime() && m_world->now() - m_lastNewsAt > session_detail::restAfter;
}

void LabSession::armTick()
{
    // As often in real time whatever the speed: more often shows nothing that the trace does not date anyway.
    const auto pace = m_world->kind() == "loopback" ? std::max(1.0, m_world->speed()) : 1.0;
    const Duration every = isAtRest() ? session_detail::lookEveryAtRest : session_detail::lookEvery;
    const auto wait = Duration{static_cast<Duration::rep>(static_cast<double>(every.count()) * pace)};
    m_tick = m_student->clock().after(std::min(wait, session_detail::lookEveryMax), [this] {
        tick();
        armTick();
    });
}

void LabSession::tick()
{
    m_controller->startIfNeeded();
    watchStarting();
    watchPace();
    if (m_prometheusWatch)
        m_prometheusWatch->poll();
    if (isVirtual())
        m_view->keepPolling();
    judge();
    if (m_outside->takeUnattendedPlay() && m_autopilot->mode() == LabMode::Student)
        (void)m_autopilot->play(); // fails only if the button's actions are already running
    m_autopilot->tick();
    updateFastForward();
    pollDemo();
    // Hidden faults are drawn as soon as finding them is no longer the puzzle.
    const auto& steps = m_exercise.steps;
    const auto hidesCause = [](const Step& step) { return step.kind.hidesCause; };
    const auto afterLastDiagnosis = steps.rend() - std::ranges::find_if(std::views::reverse(steps), hidesCause);
    if (m_runner->isFinished() || (afterLastDiagnosis > 0 && m_runner->currentStep() >= afterLastDiagnosis))
        m_wires->revealHiddenFaults();
    m_poller->tick([this](const std::string& node) { return m_fleet->isUp(node); });
    recordPicture();
}

/// Lets the checks look at everything.
void LabSession::judge()
{
    const int step = m_runner->currentStep();
    if (m_recorder)
        m_recorder->recordEvaluation([this] { m_runner->update(); });
    else
        m_runner->update();
    m_outcomes->capture([this] {
        auto picture = m_view->snapshot();
        picture.runtime = m_options.runtime;
        m_isShown = true;
        picture.guide = m_runner->view();
        m_isShown = false;
        session_detail::markWrongPorts(picture);
        return std::make_shared<const Snapshot>(std::move(picture));
    });
    if (m_runner->currentStep() != step && canStop() && m_stops->shouldPauseBeforeStep())
        m_outside->pauseWorld();
}

void LabSession::run(double speed, RunUntil until)
{
    m_outside->onUserSetsSpeed();
    m_stops->setRunUntil(speed > 0 ? until : RunUntil::Nothing);
    const bool skipsQuietTime =
        speed > 0 && until == RunUntil::Scene && m_demo && m_demo->isImprovising() && m_world->kind() == "loopback";
    m_world->setSpeed(skipsQuietTime ? speedMax : speed);
}

void LabSession::setDemo(const std::optional<DemoStart>& start)
{
    m_demo = start ? std::make_unique<DemoDirector>(*m_runner, static_cast<Evidence&>(*this), *start) : nullptr;
    pollDemo();
}

void LabSession::pollDemo()
{
    if (!m_demo || m_runner->isPreparing())
        return;
    const auto stepStart = std::exchange(m_preparedStepStart, std::nullopt);
    if (stepStart)
        (void)m_demo->onEvent(*stepStart, false); // pauses also without a scene, because the step has to be solved
    if (!isResuming() && (m_demo->poll(isSolving(), solveError()) || stepStart))
        pauseForScene();
}

bool LabSession::canStop() const
{
    return m_world->speed() > 0 && m_world->programs() == nullptr && m_autopilot->mode() != LabMode::Resuming;
}

void LabSession::pauseForScene()
{
    if (!canStop())
        return;
    m_stops->recordScenePause();
    m_world->setSpeed(0);
}

const ApiResponse* LabSession::said(const std::string& node, const std::string& path) const
{
    if (m_silencePreview && node == m_silencePreview->first && path == silencesPath)
        return &m_silencePreview->second;
    return m_isShown ? m_view->latestResponse(node, path) : m_poller->get(node, path);
}

Snapshot LabSession::snapshot()
{
    auto out = fullSnapshot();
    if (out.guide.hasOpenIncident())
        reduceToPlan(out, *this);
    return out;
}

Snapshot LabSession::fullSnapshot()
{
    if (m_world->speed() <= 0 && !isVirtual())
        lookWhileItStands();
    auto out = m_view->snapshot();
    out.runtime = m_options.runtime;
    out.speed = speed();
    out.actualSpeed = out.speed > m_world->speed() ? out.speed : m_pace.effectiveSpeed();
    out.manualAlerts = m_fired->view();
    m_isShown = true;
    out.guide = m_runner->view();
    out.pause = m_stops->lastPause();
    if (isVirtual())
        previewNewSilence(out);
    m_outside->linkBrowserWays(out.guide, *this);
    m_isShown = false;
    m_autopilot->fillGuideView(out.guide);
    m_outcomes->fillGuideView(out.guide);
    for (auto& step : out.guide.steps) {
        step.productionCommand = m_view->withPublishedAddresses(std::move(step.productionCommand));
        step.tryCommand = isVirtual() ? std::string() : m_view->withPublishedAddresses(std::move(step.tryCommand));
    }
    out.guide.finishText = m_view->withPublishedAddresses(std::move(out.guide.finishText));
    if (out.guide.incident && out.guide.finished) {
        auto report = *out.guide.incident->report;
        report.timeline = m_incidentRecord->finishTimeline();
        for (auto& fault : report.faults)
            fault.proofCommand = m_view->withPublishedAddresses(std::move(fault.proofCommand));
        out.guide.incident->report = std::make_shared<const IncidentReport>(std::move(report));
    }
    session_detail::markWrongPorts(out);
    out.scenes = m_demo ? m_demo->scenes(out.guide) : nullptr;
    out.hasHiddenFaults = !m_exercise.setup.empty() && !out.guide.finished;
    return out;
}

/// Adds a silence to `out` that was created just before the lab paused. See silence_preview.h.
void LabSession::previewNewSilence(Snapshot& out)
{
    const auto* created = findSilenceBeforePause(out.pause.event, *this);
    if (!created || isSecret(*created))
        return;
    m_silencePreview = {created->node, addSilenceToResponse(said(created->node, silencesPath), *created)};
    showSilenceCount(out, created->node, m_silencePreview->second);
    if (const auto* step = m_runner->step())
        showChecksPassedBy(*created, *step, *this, out.guide.steps[std::size_t(m_runner->currentStep())]);
    m_silencePreview.reset();
}

/// No timer runs then, yet what is done in a pause is to be seen. In virtual time the nodes could not answer; and a run
/// would depend on who has looked at it when.
void LabSession::lookWhileItStands()
{
    judge();
    m_poller->tick([this](const std::string& node) { return m_fleet->isUp(node); });
}

void LabSession::watchPace()
{
    if (m_pace.poll())
        m_student->trace().record(
            kind::labPace, {{"asked", m_world->speed()}, {"reached", std::round(m_pace.effectiveSpeed() * 10) / 10}});
}

void LabSession::watchStarting()
{
    for (const auto& slot : m_fleet->slots()) {
        if (slot.state != NodeState::Starting)
            continue;
        const auto* answer = m_poller->get(slot.spec->name, kindOf(slot.spec->kind).readyPath);
        if (!answer || answer->status != 200)
            continue;
        const auto& name = slot.spec->name;
        const bool itSaidSo =
            m_events.first(kind::nodeReady, slot.startedEvent, [&](const Event& e) { return e.node == name; });
        if (!itSaidSo)
            slot.host->trace().record(kind::nodeReady, {{"node_kind", std::string(kindOf(slot.spec->kind).keyword)}});
        m_fleet->markReady(name);
    }
}

NodeState LabSession::state(const std::string& node) const
{
    const auto* slot = m_fleet->find(node);
    return slot ? slot->state : NodeState::Stopped;
}

bool LabSession::isGuest(const std::string& address) const
{
    const auto names = m_world->hostNames();
    const auto ip = IpAddress::parse(std::string_view(address).substr(0, address.rfind(':')));
    return !address.empty() && !m_fleet->isFormerAddress(address) &&
        std::ranges::none_of(
            names, [&](const std::string& name) { return ip && *ip == m_world->host(name)->network().ownAddress(); });
}

/// Which Alertmanager has this place in the cluster, by its own word.
std::optional<std::string> LabSession::memberAt(std::size_t position) const
{
    for (const auto& slot : m_fleet->slots()) {
        const auto* status = slot.spec->kind == NodeKind::Alertmanager && m_fleet->isUp(slot.spec->name)
            ? said(slot.spec->name, "/api/v2/status")
            : nullptr;
        const auto* cluster = status ? &status->json["cluster"] : nullptr;
        if (cluster && (*cluster)["peers"].at(position)["name"].text() == (*cluster)["name"].text())
            return slot.spec->name;
    }
    return std::nullopt;
}

std::optional<std::string> LabSession::role(const std::string& name) const
{
    if (name == "first" || name == "second")
        return memberAt(name == "first" ? 0 : 1);
    return m_runner ? m_runner->role(name) : std::nullopt;
}

Status LabSession::perform(const LabCommand& command, Actor by) { return m_editor->perform(command, by); }

Status LabSession::runCommand(const LabCommand& command, Actor by)
{
    const auto* fault = faultNamed(command.fault);
    if (!fault)
        return fail(ErrorKind::InvalidInput, "unknown action “" + command.fault + "”");
    if (by == Actor::Student && m_runner->isPreparing())
        return fail(ErrorKind::InvalidInput, I18n::tr("The lab is still preparing this step. Try again in a moment."));
    if (by == Actor::Student && isResuming()) // it would spoil a step that was done already
        return fail(ErrorKind::InvalidInput, "The lab is still repeating your finished steps. Try again in a moment.");
    for (const auto& node : {command.node, command.otherNode}) {
        if (m_editor->isRemoved(node))
            return fail(ErrorKind::InvalidInput, node + " was removed from the cluster; restore it first");
    }
    HALAB_TRY(validateFaultParameter(*fault, command));
    if (const auto* node = m_exercise.node(command.node))
        HALAB_TRY(validateNodeKind(*fault, *node));
    const bool isInSight =
        (fault->target == FaultDefinition::Target::Node && !fault->requiredNodeKind) || fault->targetsMachineOrZone();
    if (by == Actor::Setup && m_runner->isReady() && isInSight)
        by = Actor::Solve; // a step's button has stopped or started a node, which the picture shows anyway
    if (by == Actor::Student)
        m_outside->onStudentActsInside();
    const auto stateBefore = state(command.node);
    auto done = fault->apply(*m_fleet, *m_wires, command, by);
    if (done && !fault->hasDedicatedEvent()) {
        auto* host = fault->target == FaultDefinition::Target::Node ? m_world->host(command.node) : m_student;
        host->trace().record(kind::fault, faultEventFields(command, by));
    }
    // A start that has failed was a move all the same.
    const bool isMove = m_runner->countsMoves() && (by == Actor::Student || by == Actor::Solve);
    if (isMove && (done || state(command.node) != stateBefore))
        m_student->trace().record(kind::move, faultEventFields(command, by));
    if (done && by == Actor::Student && isVirtual())
        judge(); // time may stand still: see lookWhileItStands
    return done;
}

std::uint64_t LabSession::request(const std::string& node, http::Request request, Duration timeout, Answer answer)
{
    static constexpr std::size_t callsMax = 256;
    const auto* spec = m_exercise.node(node);
    if (!spec || m_calls.size() >= callsMax) {
        const auto why = !spec
            ? fail(ErrorKind::NotFound, "there is no node “" + node + "” in this lab")
            : fail(ErrorKind::Limit, "too many requests at once (limit: " + std::to_string(callsMax) + ")");
        answer(why);
        return 0;
    }
    http::ClientRequest out;
    out.timeout = timeout;
    out.method = request.method.empty() ? "GET" : request.method;
    out.url.scheme = "http";
    out.url.host = node;
    out.url.port = spec->webPort;
    out.url.path = webPathOf(*spec) + request.path;
    out.url.query = request.query;
    out.headers = request.headers;
    out.body = std::move(request.body);
    const auto id = m_nextCall++;
    m_calls[id] =
        m_client->send(std::move(out), [this, id, node, answer = std::move(answer)](Result<http::Response> response) {
            const auto call = std::move(m_calls[id]); // lives until the answer has been used
            m_calls.erase(id);
            m_poller->touch(node);
            if (response && response->bodyError)
                response = std::unexpected(*response->bodyError);
            answer(std::move(response));
        });
    return id;
}

Result<std::uint64_t> LabSession::fire(const PostedAlert& alert, std::function<void(Status)> done)
{
    constexpr std::size_t firedMax = 100;
    constexpr auto resendEvery = std::chrono::minutes{1}; // --rules.alert.resend-delay
    if (alert.nodes.empty())
        return fail(ErrorKind::InvalidInput, "choose at least one Alertmanager for the alert");
    if (m_fired->repeating().size() >= firedMax)
        return fail(ErrorKind::Limit,
            "too many alerts are firing (limit: " + std::to_string(firedMax) + "); resolve some first");
    auto repeated = alert;
    repeated.resendInterval = resendEvery;
    return m_fired->post(std::move(repeated), std::move(done));
}

Status LabSession::resolve(std::uint64_t alert) { return m_fired->resolve(alert); }

void LabSession::opened(const std::string& what)
{
    m_student->trace().record(kind::uiOpened, {{"what", what}});
    if (what.ends_with(silencesSavedSuffix))
        m_autopilot->noteSavedSilences(what.substr(0, what.find('/')));
    judge();
}

void LabSession::answer(const std::string& questionId, const std::string& value)
{
    const auto* question = m_exercise.question(questionId);
    Fields fields{{"id", questionId}, {"value", question ? question->resolveChoice(value) : value}};
    if (question && question->choiceTexts.contains(question->resolveChoice(value)))
        fields.emplace_back("says", question->choiceText(question->resolveChoice(value)));
    m_student->trace().record(kind::answerGiven, std::move(fields));
    judge();
}

void LabSession::beginRound(const std::string& name, const std::string& title)
{
    m_student->trace().record(kind::roundStarted, {{"round", name}, {"title", title}});
    judge();
}

Result<std::string> LabSession::redesign(const DesignEdit& change, Actor by)
{
    auto name = m_editor->redesign(change, by);
    m_isIdle = m_isIdle && !name;
    m_recordedPictureEnd = zeroTime;
    return name;
}

std::vector<std::pair<std::string, std::string>> LabSession::configuration(const std::string& node) const
{
    const auto* spec = m_exercise.node(node);
    return spec ? std::vector<std::pair<std::string, std::string>>(spec->files.begin(), spec->files.end())
                : std::vector<std::pair<std::string, std::string>>{};
}

} // namespace halab::lab
