#include "export_trial/trial.h"

#include "base/durations.h"
#include "base/human_duration.h"
#include "base/i18n.h"
#include "base/json.h"
#include "base/text.h"
#include "convert/server_node.h"
#include "drill/run_simulator.h"
#include "drill/story.h"
#include "export_trial/alert_delay.h"
#include "export_trial/untried_promises.h"
#include "host/vocabulary.h"
#include "lint/linter.h"
#include "rootcause/root_cause.h"

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <utility>

namespace halab::export_trial {

namespace {

using std::chrono::minutes;
using Verdict = exports::PromiseOutcome::Verdict;

/// The time resolution of the trial run. Reported waiting times are rounded up to a multiple of it.
constexpr Duration trialTimeStep = std::chrono::seconds{5};
constexpr Duration clusterFormationTimeout = minutes{3};
/// Minimum time for which a server stays stopped in the simulated test of an export. The outage must include the last
/// test alert, which begins after three minutes.
constexpr Duration stopDurationMin = minutes{4};
constexpr Duration alertDelayMax = std::chrono::hours{3}; ///< A promise whose alert takes longer is not tried.
constexpr Duration resolvedNotificationTimeout = minutes{40};
constexpr Duration heartbeatRepeatMax = minutes{70}; ///< A heartbeat that repeats less often is not awaited.
constexpr char trialAlertName[] = "TryIt";

exports::PromiseOutcome failedOutcome(std::string reason)
{
    return {.verdict = Verdict::Failed, .detail = std::move(reason)};
}
exports::PromiseOutcome deliveredOutcome(
    const exports::TrialPlan& plan, const std::string& alert, const std::set<std::string>& receivers, Duration elapsed)
{
    for (const auto& [receiver, reason] : plan.brokenReceivers)
        if (receivers.contains(receiver))
            return failedOutcome(reason);
    return {.verdict = Verdict::Held,
        .elapsed = elapsed,
        .detail = formatText(I18n::tr("%1 goes to the receiver %2."), {alert, joined(receivers)})};
}
exports::PromiseOutcome notTriedOutcome(std::string reason)
{
    return {.verdict = Verdict::NotTried, .detail = std::move(reason)};
}
Duration roundUpToTimeStep(Duration duration)
{
    return (duration + trialTimeStep - Duration{1}) / trialTimeStep * trialTimeStep;
}

bool notifiesAbout(const drill::DrillNotification& notification, const std::string& alert)
{
    return !notification.receiverNode.empty() &&
        std::ranges::find(notification.firingNames, alert) != notification.firingNames.end();
}

std::set<std::string> findBrokenTargets(const deploy::Deployment& deployment, const exports::TrialPlan& plan)
{
    std::set<std::string> out;
    for (const deploy::DeployedServer& server : deployment.servers)
        for (const deploy::ScrapeJob& job :
            server.prometheus ? server.prometheus->jobs : std::vector<deploy::ScrapeJob>()) {
            out.insert(job.targets.fileSdTargets.begin(), job.targets.fileSdTargets.end());
            for (const deploy::SourceValue& target : job.targets.staticTargets)
                out.insert(target.value);
        }
    std::erase_if(out, [&](const std::string& target) { return !plan.brokenAddresses.contains(target); });
    return out;
}

/// Builds the scenario in which an export is tested. The test alerts are modelled on the test command in the export's
/// README, not on the user's rules. The user's rules also run, unchanged.
Result<drill::Scenario> makeTrialScenario(drill::DrillCluster cluster, const exports::TrialPlan& plan)
{
    const std::string rule =
        "groups:\n- name: trial\n  interval: 5s\n  rules:\n  - {alert: " + std::string(trialAlertName) +
        ", expr: try_it, labels: {severity: " + yaml::quoteScalar(plan.severity) + "}}\n";
    const auto hasRules = [](const std::string& text) {
        const auto root = yaml::load(text, {}, yaml::Dialect::GoV3);
        return root && root->find("groups") != nullptr;
    };
    std::vector<std::map<std::string, std::string>> rules(cluster.nodes.size());
    for (std::size_t i = 0; i < rules.size(); ++i)
        for (auto& [path, text] : cluster.nodes[i].files)
            if (cluster.nodes[i].kind == lab::NodeKind::Prometheus && hasRules(text))
                rules[i].emplace(path, std::exchange(text, rules[i].empty() ? rule : "groups: []\n"));
    auto out = drill::buildScenario(std::move(cluster), 1);
    HALAB_TRY(out);
    for (std::size_t i = 0; i < rules.size(); ++i)
        for (const auto& [path, text] : rules[i])
            out->cluster.nodes[i].files[path] = text;
    out->heartbeats = {plan.heartbeatAlert};
    return out;
}

/// Tests an export in a simulation. Verifies the expected behaviours (promises) of a TrialPlan one at a time.
class Trial {
public:
    Trial(const deploy::Deployment& deployment, convert::ClusterNodes cluster, exports::TrialPlan plan,
        TrialProgress progress);
    /// Tests the next expected behaviour (promise) of the exported deployment and returns std::nullopt. Once nothing is
    /// left to test, returns the outcomes of all tests instead.
    std::optional<std::vector<exports::PromiseOutcome>> testNextPromise();

private:
    exports::PromiseOutcome testPromise(exports::ExportPromise promise);
    exports::PromiseOutcome testClusterFormation();
    exports::PromiseOutcome testScraping();
    exports::PromiseOutcome testNotification();
    exports::PromiseOutcome testPrometheusStop();
    exports::PromiseOutcome testPrometheusRestart();
    exports::PromiseOutcome testAlertmanagerStop();
    exports::PromiseOutcome testHeartbeat();

    /// Starts a run and simulates it for as long as its failure lasts.
    void simulate(drill::DrillRun run);
    /// Checks the guarantees in `promises` against the latest simulated run. Returns the outcome for the first
    /// violation that a better configuration could have prevented, or std::nullopt if there is none.
    std::optional<exports::PromiseOutcome> findViolation(std::initializer_list<drill::DrillPromise> promises);
    /// Returns the outcome of findViolation(), or else that of testAlertDelivery().
    exports::PromiseOutcome evaluateRun(std::initializer_list<drill::DrillPromise> promises);
    /// Returns the outcome for `finding`, with its root cause if that can be found.
    exports::PromiseOutcome explainFinding(const drill::DrillFinding& finding) const;
    /// Builds the success outcome for the latest run, without checking anything. It reports the delay and the receivers
    /// of the last test alert.
    exports::PromiseOutcome testAlertDelivery();
    /// Calls the progress callback. Returns false if this simulated test of the exported files has been cancelled.
    bool shouldContinue();

    exports::TrialPlan m_plan;
    TrialProgress m_progress;
    convert::ClusterNodes m_cluster;
    rootcause::DrillInput m_drillInput;
    std::map<exports::ExportPromise, std::string> m_untriedReasons;
    Duration m_downAlertDelay{};
    AlertDelay m_heartbeatDelay;
    std::vector<std::string> m_prometheus, m_alertmanagers; ///< The names of the servers' nodes.
    exports::ExportPromise m_currentPromise = exports::ExportPromise::ServersStart;
    std::vector<exports::PromiseOutcome> m_outcomes;
    Status m_startStatus;
    bool m_isCancelled = false;

    /// Outcome of the run without a failure, once it has been simulated.
    std::optional<exports::PromiseOutcome> m_baselineOutcome;
    std::optional<drill::Scenario> m_scenario;
    std::optional<drill::PromiseEvaluator> m_judges;
    std::optional<drill::RunSimulator> m_player; ///< The simulator of the most recently started test run.
    drill::DrillRun m_run;
    std::vector<drill::RunResult> m_previousResults;
    /// The first notification that reports the outage of the Prometheus stopped by this test.
    std::optional<drill::DrillNotification> m_stopNotification;

    /// Whether each scrape target is up, as the first Prometheus sees it. The key is the target's node name and
    /// `instance` label.
    std::map<std::pair<std::string, std::string>, bool> m_isTargetUp;
    Time m_lastTargetChange{}; ///< When the first Prometheus last saw a target go up or down.
    /// The simulated cluster on which the startup checks run. Its event listeners write to other data members, so it is
    /// declared after them.
    lab::HeadlessCluster m_stage;
    Time m_startTime;
};

Trial::Trial(const deploy::Deployment& deployment, convert::ClusterNodes cluster, exports::TrialPlan plan,
    TrialProgress progress)
    : m_plan(std::move(plan))
    , m_progress(std::move(progress))
    , m_cluster(std::move(cluster))
    , m_untriedReasons(findUntriedPromises(deployment, m_cluster))
    , m_downAlertDelay(longestAlertDelay(deployment, m_plan.prometheusDownAlert).inExistingGroup)
    , m_heartbeatDelay(longestAlertDelay(deployment, m_plan.heartbeatAlert))
    , m_stage(m_cluster.nodes)
    , m_startTime(m_stage.now())
{
    for (const auto& [promise, delay] : {std::pair(exports::ExportPromise::PrometheusStops, m_downAlertDelay),
             std::pair(exports::ExportPromise::HeartbeatArrives, m_heartbeatDelay.inNewGroup)})
        if (delay > alertDelayMax)
            m_untriedReasons.try_emplace(promise,
                formatText(I18n::tr("The alert can take %1, and the trial waits at most %2."),
                    {formatHumanDuration(delay), formatHumanDuration(alertDelayMax)}));
    m_drillInput.source.deployment = deployment;
    m_drillInput.cluster = {.nodes = m_cluster.nodes, .site = m_cluster.site};
    m_drillInput.serverNameByNode = m_cluster.serverNameByNode;
    for (const deploy::DeployedServer& server : deployment.servers)
        if (server.kind != deploy::ServerKind::Other)
            (server.kind == deploy::ServerKind::Prometheus ? m_prometheus : m_alertmanagers)
                .push_back(m_cluster.nodeNameByServer[server.name]);
    for (const char* change : {kind::targetUp, kind::targetDown})
        m_stage.subscribe(change, [this](const Event& event) {
            if (m_prometheus.empty() || event.node != m_prometheus.front())
                return;
            m_isTargetUp[{event.fieldText("to"), event.fieldText("instance")}] = event.kind == kind::targetUp;
            m_lastTargetChange = event.at;
        });
    m_startStatus = m_stage.start();
}

bool Trial::shouldContinue()
{
    m_isCancelled =
        m_isCancelled || (m_progress && !m_progress(m_currentPromise, m_outcomes.size(), m_plan.promises.size()));
    return !m_isCancelled;
}

exports::PromiseOutcome Trial::testClusterFormation()
{
    const auto isUnsettled = [&](const std::string& node) {
        const auto status = json::parse(m_stage.fetch(node, "/api/v2/status").value_or("{}")).value_or(json::Value());
        return status["cluster"]["status"].text() != "ready" ||
            status["cluster"]["peers"].size() < m_alertmanagers.size();
    };
    for (;; m_stage.advanceTime(trialTimeStep)) {
        const auto unsettled = std::ranges::find_if(m_alertmanagers, isUnsettled);
        if (unsettled == m_alertmanagers.end())
            return {.verdict = Verdict::Held, .elapsed = m_stage.now() - m_startTime};
        if (!shouldContinue() || m_stage.now() >= m_startTime + clusterFormationTimeout)
            return failedOutcome(formatText(I18n::tr("%1 does not see all the others."), {*unsettled}));
    }
}

exports::PromiseOutcome Trial::testScraping()
{
    while (m_stage.now() < m_startTime + m_cluster.settlingTime && shouldContinue())
        m_stage.advanceTime(trialTimeStep);
    std::set<std::string> down = m_cluster.unreachableTargets, unscraped;
    std::erase_if(down, [&](const std::string& target) { return m_plan.unfilledAddresses.contains(target); });
    down.merge(findBrokenTargets(m_drillInput.source.deployment, m_plan));
    for (const auto& [server, node] : m_cluster.nodeNameByServer)
        unscraped.insert(node);
    const auto servers = unscraped;
    for (const auto& [target, isUp] : m_isTargetUp) {
        unscraped.erase(target.first);
        if (!isUp && servers.contains(target.first))
            down.insert(target.second);
    }
    if (!down.empty())
        return failedOutcome(formatText(I18n::tr("These targets are down: %1."), {convert::joinAbbreviated(down)}));
    if (!unscraped.empty())
        return failedOutcome(formatText(
            I18n::tr("%1 does not scrape %2."), {m_prometheus.front(), convert::joinAbbreviated(unscraped)}));
    return {.verdict = Verdict::Held, .elapsed = m_lastTargetChange - m_startTime};
}

void Trial::simulate(drill::DrillRun run)
{
    if (m_player)
        m_previousResults.push_back(m_player->result());
    m_player.emplace(*m_scenario);
    m_run = std::move(run);
    const auto isUndecided = [this](const drill::DrillRun& currentRun, const drill::RunResult& result) {
        return m_judges &&
            (m_judges->isUndecided(drill::DrillPromise::Notified, currentRun, result) ||
                (m_currentPromise == exports::ExportPromise::PrometheusStops &&
                    m_judges->isUndecided(drill::DrillPromise::Noticed, currentRun, result)));
    };
    while (!m_player->advance(m_run, isUndecided) && shouldContinue()) { }
}

exports::PromiseOutcome Trial::explainFinding(const drill::DrillFinding& finding) const
{
    const auto trace =
        m_isCancelled ? fail(ErrorKind::NotFound, {}) : rootcause::TraceQuery::replay(*m_scenario, finding);
    if (!trace)
        return failedOutcome(finding.headline);
    const rootcause::RootCause cause = rootcause::findRootCause(
        {m_drillInput, lint::checkDeployment(m_drillInput.source), *m_scenario, finding, *trace});
    if (cause.keyword == "receiver-not-reached") // A stand-in cannot emulate every service.
        return notTriedOutcome(cause.explanation.text);
    return failedOutcome(
        finding.headline + " " + cause.explanation.text + (cause.advice.empty() ? "" : " " + cause.advice));
}

std::optional<exports::PromiseOutcome> Trial::findViolation(std::initializer_list<drill::DrillPromise> promises)
{
    const auto judgements = m_judges->evaluate(m_run, m_player->result());
    for (const drill::DrillPromise promise : promises) {
        const drill::PromiseResult& judgement = judgements.at(drill::indexOf(promise));
        if (const auto violation =
                std::ranges::find(judgement.violations, drill::Exemption::None, &drill::PromiseViolation::exemption);
            violation != judgement.violations.end())
            return explainFinding(drill::makeFinding(*m_scenario, promise, m_run, judgement, *violation));
    }
    return std::nullopt;
}

exports::PromiseOutcome Trial::evaluateRun(std::initializer_list<drill::DrillPromise> promises)
{
    const auto violation = findViolation(promises);
    return violation ? *violation : testAlertDelivery();
}

exports::PromiseOutcome Trial::testAlertDelivery()
{
    const auto& alerts = m_scenario->alerts;
    const auto last = std::ranges::max_element(alerts, {}, [](const drill::DrillTestAlert& alert) {
        return alert.role == drill::DrillTestAlert::Role::Plain ? alert.startsAt : Duration{};
    });
    Duration elapsed{};
    std::set<std::string> receivers;
    for (const drill::DrillNotification& notification : m_player->result().notifications)
        if (notification.alertIndex == static_cast<std::size_t>(last - alerts.begin()) &&
            !notification.receiverNode.empty()) {
            elapsed = receivers.empty() ? notification.at - last->startsAt : elapsed;
            receivers.insert(notification.receiver);
        }
    return deliveredOutcome(m_plan, trialAlertName, receivers, elapsed);
}

/// Tests that a test alert is notified exactly once when nothing fails. This simulation is the baseline for the runs
/// with failures. The outcome is cached.
exports::PromiseOutcome Trial::testNotification()
{
    if (m_baselineOutcome)
        return *m_baselineOutcome;
    auto scenario = makeTrialScenario(m_drillInput.cluster, m_plan);
    if (!scenario)
        return *(m_baselineOutcome = notTriedOutcome(scenario.error().message));
    const Duration at = m_scenario.emplace(std::move(*scenario)).failuresAt;
    // No test alert takes longer than the wait before the failures.
    const Duration end = std::max<Duration>(2 * at + minutes{2}, std::min(m_heartbeatDelay.inNewGroup, alertDelayMax));
    simulate({.failures = {}, .failureStart = at, .failureEnd = end, .end = end});
    m_judges.emplace(*m_scenario, m_player->result(), drill::deliveryDeadline);
    m_baselineOutcome = m_judges->expectedNotifications().empty()
        ? explainFinding(drill::makeNobodyNotifiedFinding(*m_scenario, m_run))
        : evaluateRun({drill::DrillPromise::Once});
    if (m_baselineOutcome->verdict == Verdict::Held && m_alertmanagers.size() > 1)
        if (const exports::PromiseOutcome cluster = testClusterFormation(); cluster.verdict != Verdict::Held)
            m_baselineOutcome = notTriedOutcome(cluster.detail); // Only one Alertmanager received the alert.
    return *m_baselineOutcome;
}

exports::PromiseOutcome Trial::testPrometheusStop()
{
    const Duration at = m_scenario->failuresAt, end = at + std::max(stopDurationMin, m_downAlertDelay);
    simulate({.failures = {{.kind = drill::DrillFailure::Kind::Stop, .names = {m_prometheus.back()}}},
        .failureStart = at,
        .failureEnd = end,
        .end = end});
    const auto& notifications = m_player->result().notifications;
    const auto found = std::ranges::find_if(notifications, [&](const auto& notification) {
        return notification.at > at && notifiesAbout(notification, m_plan.prometheusDownAlert);
    });
    if (found != notifications.end())
        m_stopNotification = *found;
    if (auto violation = findViolation({drill::DrillPromise::Noticed, drill::DrillPromise::Notified,
            drill::DrillPromise::Once, drill::DrillPromise::Truthful}))
        return std::move(*violation);
    if (!m_stopNotification)
        return failedOutcome(formatText(I18n::tr("No notification for %1 comes within %2."),
            {m_plan.prometheusDownAlert, formatHumanDuration(m_run.failureEnd - at)}));
    return deliveredOutcome(
        m_plan, m_plan.prometheusDownAlert, {m_stopNotification->receiver}, m_stopNotification->at - at);
}

/// Tests that a "resolved" notification arrives after the stopped Prometheus starts again. Continues the simulation
/// that testPrometheusStop() began.
exports::PromiseOutcome Trial::testPrometheusRestart()
{
    if (!m_stopNotification)
        return notTriedOutcome(I18n::tr("No notification came before."));
    const auto isResolution = [&](const drill::DrillNotification& notification) {
        return notification.groupKey == m_stopNotification->groupKey &&
            notification.receiver == m_stopNotification->receiver && !notification.receiverNode.empty() &&
            notification.at > m_run.failureEnd && notification.resolved > 0;
    };
    const auto& notifications = m_player->result().notifications;
    m_run.end = m_run.failureEnd + resolvedNotificationTimeout;
    while (std::ranges::none_of(notifications, isResolution) && shouldContinue() && !m_player->advance(m_run, {})) { }
    const auto end = std::ranges::find_if(notifications, isResolution);
    if (end == notifications.end())
        return failedOutcome(formatText(I18n::tr("No notification for %1 comes within %2."),
                                 {m_plan.prometheusDownAlert, formatHumanDuration(resolvedNotificationTimeout)}) +
            " " + formatText(I18n::tr("Look at send_resolved of the receiver %1."), {m_stopNotification->receiver}));
    const Duration waited = end->at - m_run.failureEnd;
    m_player->advance(m_run, {}); // Let the peer wait of the other Alertmanagers pass.
    if (auto violation = findViolation({drill::DrillPromise::Once, drill::DrillPromise::Truthful}))
        return std::move(*violation);
    return deliveredOutcome(m_plan, m_plan.prometheusDownAlert, {m_stopNotification->receiver}, waited);
}

/// Tests the cluster with one Alertmanager stopped: the one that would normally send the notification first.
exports::PromiseOutcome Trial::testAlertmanagerStop()
{
    const Duration at = m_scenario->failuresAt + trialTimeStep, end = m_judges->baseline().end;
    simulate({.failures = {{.kind = drill::DrillFailure::Kind::Stop,
                  .names = {m_judges->expectedNotifications().front().sender}}},
        .failureStart = at,
        .failureEnd = end,
        .end = end});
    return evaluateRun({drill::DrillPromise::Notified, drill::DrillPromise::Once});
}

/// Checks that the heartbeat arrives and repeats without a failure. Reports its longest pause in all runs, including
/// those with a stopped server.
exports::PromiseOutcome Trial::testHeartbeat()
{
    const auto heartbeatsIn = [&](const drill::RunResult& result) {
        std::vector<drill::DrillNotification> out;
        for (const drill::DrillNotification& notification : result.notifications)
            if (notifiesAbout(notification, m_plan.heartbeatAlert) &&
                (out.empty() ||
                    (notification.receiver == out.front().receiver &&
                        notification.integration == out.front().integration)))
                out.push_back(notification);
        return out;
    };
    auto heartbeats = heartbeatsIn(m_previousResults.empty() ? m_player->result() : m_previousResults.front());
    if (heartbeats.empty())
        return explainFinding({.promise = drill::DrillPromise::Noticed,
            .run = {.failures = {}, .failureEnd = m_judges->baseline().end, .end = m_judges->baseline().end},
            .headline = formatText(I18n::tr("No notification for %1 comes within %2."),
                {m_plan.heartbeatAlert, formatHumanDuration(m_judges->baseline().end)}),
            .alerts = {m_plan.heartbeatAlert}});
    const drill::DrillNotification first = heartbeats.front();
    if (m_plan.brokenReceivers.contains(first.receiver))
        return failedOutcome(m_plan.brokenReceivers.at(first.receiver));
    const Duration repeatMax = m_heartbeatDelay.untilRepeated;
    if (heartbeats.size() == 1 && repeatMax > heartbeatRepeatMax)
        return notTriedOutcome(
            formatText(I18n::tr("The heartbeat can take %1 to repeat, and the trial waits at most %2."),
                {formatHumanDuration(repeatMax), formatHumanDuration(heartbeatRepeatMax)}));
    if (const Duration end = first.at + repeatMax + minutes{1}; heartbeats.size() == 1) {
        simulate({.failures = {}, .failureStart = m_scenario->failuresAt, .failureEnd = end, .end = end});
        heartbeats = heartbeatsIn(m_player->result());
    }
    if (heartbeats.size() < 2)
        return failedOutcome(formatText(I18n::tr("It goes to the receiver %1. The next one does not come within %2."),
            {first.receiver, formatHumanDuration(repeatMax)}));
    m_previousResults.push_back(m_player->result());
    Duration longestPause{};
    for (const drill::RunResult& result : m_previousResults) {
        heartbeats = heartbeatsIn(result);
        for (std::size_t i = 1; i < heartbeats.size(); ++i)
            longestPause = std::max(longestPause, heartbeats[i].at - heartbeats[i - 1].at);
    }
    return {.verdict = Verdict::Held,
        .elapsed = first.at,
        .detail = formatText(I18n::tr("It goes to the receiver %1, with pauses of up to %2."),
            {first.receiver, formatHumanDuration(std::chrono::round<std::chrono::seconds>(longestPause))})};
}

exports::PromiseOutcome Trial::testPromise(exports::ExportPromise promise)
{
    /// The test for one expected behaviour of an export. The array `tests` has one entry per ExportPromise, in enum
    /// order.
    struct PromiseTest {
        std::size_t prometheus, alertmanagers; ///< The minimum numbers of servers that the test needs.
        exports::PromiseOutcome (Trial::*run)();
    };
    static constexpr auto tests = std::to_array<PromiseTest>({{0, 0, nullptr}, {0, 1, &Trial::testClusterFormation},
        {1, 0, &Trial::testScraping}, {0, 1, &Trial::testNotification}, {2, 1, &Trial::testPrometheusStop},
        {2, 1, &Trial::testPrometheusRestart}, {0, 2, &Trial::testAlertmanagerStop}, {1, 1, &Trial::testHeartbeat}});
    const PromiseTest& test = tests.at(static_cast<std::size_t>(promise));
    if (m_prometheus.size() < test.prometheus || m_alertmanagers.size() < test.alertmanagers)
        return notTriedOutcome(I18n::tr("These files do not contain all the servers that it needs."));
    if (const auto reason = m_untriedReasons.find(promise); reason != m_untriedReasons.end())
        return notTriedOutcome(reason->second);
    if (promise > exports::ExportPromise::TestAlert) {
        exports::PromiseOutcome baseline = testNotification();
        if (!m_judges ||
            (promise == exports::ExportPromise::AlertmanagerStops && m_judges->expectedNotifications().empty()))
            return baseline;
    }
    return test.run == nullptr ? exports::PromiseOutcome{.verdict = Verdict::Held} : (this->*test.run)();
}

std::optional<std::vector<exports::PromiseOutcome>> Trial::testNextPromise()
{
    const auto next = [this] { return *std::next(m_plan.promises.begin(), std::ssize(m_outcomes)); };
    if (m_outcomes.size() == m_plan.promises.size())
        return m_outcomes;
    m_currentPromise = next();
    exports::PromiseOutcome outcome = m_isCancelled ? exports::PromiseOutcome{}
        : m_startStatus                             ? testPromise(m_currentPromise)
        : m_currentPromise == exports::ExportPromise::ServersStart
        ? failedOutcome(m_startStatus.error().message)
        : notTriedOutcome(I18n::tr("A server does not start."));
    if (m_isCancelled)
        outcome = notTriedOutcome(I18n::tr("The trial was ended."));
    outcome.promise = m_currentPromise;
    outcome.elapsed = roundUpToTimeStep(outcome.elapsed);
    m_outcomes.push_back(std::move(outcome));
    // Report the next promise before the pause between two steps.
    if (m_progress && m_outcomes.size() < m_plan.promises.size())
        m_isCancelled = m_isCancelled || !m_progress(next(), m_outcomes.size(), m_plan.promises.size());
    return std::nullopt;
}

} // namespace

std::vector<exports::PromiseOutcome> skippedTrialOutcomes(const exports::TrialPlan& plan, const std::string& reason)
{
    std::vector<exports::PromiseOutcome> out;
    out.reserve(plan.promises.size());
    for (const exports::ExportPromise promise : plan.promises)
        out.push_back({.promise = promise, .detail = out.empty() ? reason : std::string()});
    return out;
}

TrialSteps beginTrial(
    const deploy::Deployment& deployment, const exports::TrialPlan& plan, const TrialProgress& progress)
{
    auto cluster = convert::makeClusterNodes(deployment);
    if (!cluster) {
        const auto reason =
            formatText(I18n::tr("The servers of HA Lab refuse a file: %1"), {cluster.error().toString()});
        return [plan, reason] { return skippedTrialOutcomes(plan, reason); };
    }
    const auto trial = std::make_shared<Trial>(deployment, std::move(*cluster), plan, progress);
    return [trial] { return trial->testNextPromise(); };
}

} // namespace halab::export_trial
