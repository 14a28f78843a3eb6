#include "analysis/trial/trial.h"

#include "analysis/causes/root_cause.h"
#include "analysis/cluster/server_node.h"
#include "base/durations.h"
#include "base/human_duration.h"
#include "base/json.h"
#include "base/text.h"
#include "base/words.h"
#include "check/linter.h"
#include "drill/player.h"
#include "drill/story.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <utility>

namespace halab::deploy {

namespace trial_detail {

namespace drill = lab::drill;
using std::chrono::minutes;
using std::chrono::seconds;
using Verdict = Outcome::Verdict;

constexpr Duration step = seconds{5}; ///< Reported waiting times are multiples of this.
constexpr Duration clusterMax = minutes{3};
constexpr Duration stopLasts = minutes{4}; ///< The last test alert begins after three minutes.
constexpr Duration resolvingMax = minutes{40};
constexpr char testAlert[] = "TryIt";

Outcome failed(std::string why) { return {.verdict = Verdict::Failed, .detail = std::move(why)}; }
Outcome notTried(std::string why) { return {.verdict = Verdict::NotTried, .detail = std::move(why)}; }
Duration rounded(Duration span) { return (span + step - Duration{1}) / step * step; }

bool tells(const drill::Notification& one, const std::string& alert)
{
    return !one.node.empty() && std::ranges::find(one.names, alert) != one.names.end();
}

/// Builds the trial's scenario. Its test alerts match the README's command instead of being copies of the user's rules,
/// which run unchanged.
Result<drill::Scenario> scenarioFor(drill::Cluster cluster, const TrialPlan& plan)
{
    const std::string rule = "groups:\n- name: trial\n  interval: 5s\n  rules:\n  - {alert: " + std::string(testAlert) +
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
    auto out = drill::scenarioOf(std::move(cluster), 1);
    HALAB_TRY(out);
    for (std::size_t i = 0; i < rules.size(); ++i)
        for (const auto& [path, text] : rules[i])
            out->cluster.nodes[i].files[path] = text;
    out->heartbeats = {plan.heartbeatAlert};
    return out;
}

/// Tests the promises of a TrialPlan one at a time, in the simulated world.
class Trial {
public:
    Trial(const Deployment& deployment, ClusterNodes cluster, TrialPlan plan, TrialProgress progress);
    /// Tests the next promise and returns std::nullopt. Returns all outcomes once no promise is left.
    std::optional<std::vector<Outcome>> tryNext();

private:
    Outcome tryOne(Promise promise);
    Outcome formCluster();
    Outcome scrape();
    Outcome notify();
    Outcome stopPrometheus();
    Outcome startPrometheus();
    Outcome stopAlertmanager();
    Outcome beat();

    /// Starts a run and simulates it for as long as its failure lasts.
    void play(drill::Run run);
    /// Evaluates `promises` on the latest run. Returns the first violation, or else testAlertDelivery().
    Outcome judged(std::initializer_list<drill::Promise> promises);
    /// Returns the outcome for `finding`, with its root cause if that can be found.
    Outcome explained(const drill::Finding& finding) const;
    /// Returns a successful outcome with the delay and the receivers of the last test alert in the latest run.
    Outcome arrival();
    /// Calls the progress callback. Returns false if the trial has been cancelled.
    bool goesOn();

    TrialPlan m_plan;
    TrialProgress m_progress;
    ClusterNodes m_cluster;
    Subject m_subject;
    std::vector<std::string> m_prometheus, m_alertmanagers; ///< The names of the servers' nodes.
    Promise m_now = Promise::Start;
    std::vector<Outcome> m_outcomes;
    Status m_started;
    bool m_isEnded = false;

    std::optional<Outcome> m_undisturbed; ///< Outcome of the run without a failure, once it has been simulated.
    std::optional<drill::Scenario> m_scenario;
    std::optional<drill::Judges> m_judges;
    std::optional<drill::Player> m_player; ///< Simulates the latest run.
    drill::Run m_run;
    std::vector<drill::Seen> m_earlier;
    /// The first notification about the stopped Prometheus.
    std::optional<drill::Notification> m_stopTold;

    /// Target health as the first Prometheus sees it, keyed by node and instance.
    std::map<std::pair<std::string, std::string>, bool> m_isUp;
    Time m_scraped{}; ///< When the first Prometheus last saw a target go up or down.
    lab::Stage m_stage; ///< Runs the startup checks. Declared after the members that its listeners write to.
    Time m_begin;
};

Trial::Trial(const Deployment& deployment, ClusterNodes cluster, TrialPlan plan, TrialProgress progress)
    : m_plan(std::move(plan))
    , m_progress(std::move(progress))
    , m_cluster(std::move(cluster))
    , m_stage(m_cluster.nodes)
    , m_begin(m_stage.now())
{
    m_subject.reading.deployment = deployment;
    m_subject.cluster = {.nodes = m_cluster.nodes, .site = m_cluster.site};
    m_subject.servers = m_cluster.serverNames;
    for (const Server& server : deployment.servers)
        if (server.kind != Kind::Other)
            (server.kind == Kind::Prometheus ? m_prometheus : m_alertmanagers)
                .push_back(m_cluster.nodeNames[server.name]);
    for (const char* change : {kind::targetUp, kind::targetDown})
        m_stage.listen(change, [this](const Event& event) {
            if (m_prometheus.empty() || event.node != m_prometheus.front())
                return;
            m_isUp[{event.fieldText("to"), event.fieldText("instance")}] = event.kind == kind::targetUp;
            m_scraped = event.at;
        });
    m_started = m_stage.start();
}

bool Trial::goesOn()
{
    m_isEnded = m_isEnded || (m_progress && !m_progress(m_now, m_outcomes.size(), m_plan.promises.size()));
    return !m_isEnded;
}

Outcome Trial::formCluster()
{
    const auto isApart = [&](const std::string& node) {
        const auto status = json::parse(m_stage.ask(node, "/api/v2/status").value_or("{}")).value_or(json::Value());
        return status["cluster"]["status"].text() != "ready" ||
            status["cluster"]["peers"].size() < m_alertmanagers.size();
    };
    for (;; m_stage.pass(step)) {
        const auto lonely = std::ranges::find_if(m_alertmanagers, isApart);
        if (lonely == m_alertmanagers.end())
            return {.verdict = Verdict::Held, .waited = m_stage.now() - m_begin};
        if (!goesOn() || m_stage.now() >= m_begin + clusterMax)
            return failed(filled(Words::tr("%1 does not see all the others."), {*lonely}));
    }
}

Outcome Trial::scrape()
{
    while (m_stage.now() < m_begin + m_cluster.settling && goesOn())
        m_stage.pass(step);
    std::set<std::string> down = m_cluster.closedTargets, missed;
    for (const auto& [server, node] : m_cluster.nodeNames)
        missed.insert(node);
    const auto servers = missed;
    for (const auto& [target, isUp] : m_isUp) {
        missed.erase(target.first);
        if (!isUp && servers.contains(target.first))
            down.insert(target.second);
    }
    if (!down.empty())
        return failed(filled(Words::tr("These targets are down: %1."), {someOf(down)}));
    if (!missed.empty())
        return failed(filled(Words::tr("%1 does not scrape %2."), {m_prometheus.front(), someOf(missed)}));
    return {.verdict = Verdict::Held, .waited = m_scraped - m_begin};
}

void Trial::play(drill::Run run)
{
    if (m_player)
        m_earlier.push_back(m_player->seen());
    m_player.emplace(*m_scenario);
    m_run = std::move(run);
    const auto isOpen = [this](const drill::Run& so, const drill::Seen& seen) {
        return m_judges &&
            (m_judges->isOpen(drill::Promise::Notified, so, seen) ||
                (m_now == Promise::PrometheusStops && m_judges->isOpen(drill::Promise::Noticed, so, seen)));
    };
    while (!m_player->advance(m_run, isOpen) && goesOn()) { }
}

Outcome Trial::explained(const drill::Finding& finding) const
{
    const auto seen = m_isEnded ? fail(ErrorKind::NotFound, {}) : Witness::of(*m_scenario, finding);
    if (!seen)
        return failed(finding.headline);
    const Cause cause = findRootCause({m_subject, lint::check(m_subject.reading), *m_scenario, finding, *seen});
    if (cause.keyword == "receiver-not-reached") // A stand-in cannot emulate every service.
        return notTried(cause.why);
    return failed(finding.headline + " " + cause.why + (cause.helps.empty() ? "" : " " + cause.helps));
}

Outcome Trial::judged(std::initializer_list<drill::Promise> promises)
{
    const auto judgements = m_judges->judge(m_run, m_player->seen());
    for (const drill::Promise promise : promises) {
        const drill::Judgement& its = judgements.at(drill::indexOf(promise));
        if (const auto harm = std::ranges::find(its.harms, drill::Excuse::None, &drill::Harm::excuse);
            harm != its.harms.end())
            return explained(drill::findingOf(*m_scenario, promise, m_run, its, *harm));
    }
    return arrival();
}

Outcome Trial::arrival()
{
    const auto& alerts = m_scenario->alerts;
    const auto last = std::ranges::max_element(alerts, {}, [](const drill::TestAlert& one) {
        return one.part == drill::TestAlert::Part::Plain ? one.begins : Duration{};
    });
    Outcome out{.verdict = Verdict::Held};
    std::set<std::string> receivers;
    for (const drill::Notification& one : m_player->seen().notifications)
        if (one.alert == static_cast<std::size_t>(last - alerts.begin()) && !one.node.empty()) {
            out.waited = receivers.empty() ? one.at - last->begins : out.waited;
            receivers.insert(one.receiver);
        }
    out.detail = filled(Words::tr("%1 goes to the receiver %2."), {testAlert, joined(receivers)});
    return out;
}

/// Simulates the run without a failure, which is the baseline for the others. The outcome is cached.
Outcome Trial::notify()
{
    if (m_undisturbed)
        return *m_undisturbed;
    auto scenario = scenarioFor(m_subject.cluster, m_plan);
    if (!scenario)
        return *(m_undisturbed = notTried(scenario.error().message));
    const Duration at = m_scenario.emplace(std::move(*scenario)).failuresAt;
    const Duration end = 2 * at + minutes{2}; // No test alert takes longer than the wait before the failures.
    play({.failures = {}, .at = at, .until = end, .end = end});
    m_judges.emplace(*m_scenario, m_player->seen(), drill::patience);
    m_undisturbed =
        m_judges->due().empty() ? explained(drill::nobodyNotified(*m_scenario, m_run)) : judged({drill::Promise::Once});
    if (m_undisturbed->verdict == Verdict::Held && m_alertmanagers.size() > 1)
        if (const Outcome cluster = formCluster(); cluster.verdict != Verdict::Held)
            m_undisturbed = notTried(cluster.detail); // Only one Alertmanager received the alert.
    return *m_undisturbed;
}

Outcome Trial::stopPrometheus()
{
    const Duration at = m_scenario->failuresAt;
    play({.failures = {{.kind = drill::Failure::Kind::Stop, .names = {m_prometheus.back()}}},
        .at = at,
        .until = at + stopLasts,
        .end = at + stopLasts});
    const auto& all = m_player->seen().notifications;
    const auto told =
        std::ranges::find_if(all, [&](const auto& one) { return one.at > at && tells(one, m_plan.stopAlert); });
    if (told != all.end())
        m_stopTold = *told;
    Outcome out =
        judged({drill::Promise::Noticed, drill::Promise::Notified, drill::Promise::Once, drill::Promise::Truthful});
    if (out.verdict != Verdict::Held)
        return out;
    if (!m_stopTold)
        return failed(filled(Words::tr("No notification for %1 comes within %2."),
            {m_plan.stopAlert, formatHumanDuration(m_run.until - at)}));
    return {.verdict = Verdict::Held,
        .waited = m_stopTold->at - at,
        .detail = filled(Words::tr("%1 goes to the receiver %2."), {m_plan.stopAlert, m_stopTold->receiver})};
}

/// Continues the run of testPrometheusStop() until the alert is notified as resolved.
Outcome Trial::startPrometheus()
{
    if (!m_stopTold)
        return notTried(Words::tr("No notification came before."));
    const auto isEnd = [&](const drill::Notification& one) {
        return one.group == m_stopTold->group && one.receiver == m_stopTold->receiver && !one.node.empty() &&
            one.at > m_run.until && one.resolved > 0;
    };
    const auto& all = m_player->seen().notifications;
    m_run.end = m_run.until + resolvingMax;
    while (std::ranges::none_of(all, isEnd) && goesOn() && !m_player->advance(m_run, {})) { }
    const auto end = std::ranges::find_if(all, isEnd);
    if (end == all.end())
        return failed(filled(Words::tr("No notification for %1 comes within %2."),
                          {m_plan.stopAlert, formatHumanDuration(resolvingMax)}) +
            " " + filled(Words::tr("Look at send_resolved of the receiver %1."), {m_stopTold->receiver}));
    const Duration waited = end->at - m_run.until;
    m_player->advance(m_run, {}); // Let the peer wait of the other Alertmanagers pass.
    Outcome out = judged({drill::Promise::Once, drill::Promise::Truthful});
    if (out.verdict == Verdict::Held)
        out = {.verdict = Verdict::Held,
            .waited = waited,
            .detail = filled(Words::tr("%1 goes to the receiver %2."), {m_plan.stopAlert, m_stopTold->receiver})};
    return out;
}

/// Stops the Alertmanager that notifies first.
Outcome Trial::stopAlertmanager()
{
    const Duration at = m_scenario->failuresAt + step, end = m_judges->usual().end;
    play({.failures = {{.kind = drill::Failure::Kind::Stop, .names = {m_judges->due().front().sender}}},
        .at = at,
        .until = end,
        .end = end});
    return judged({drill::Promise::Notified, drill::Promise::Once});
}

/// Evaluates the heartbeat notifications of all runs, including those with a stopped server.
Outcome Trial::beat()
{
    m_earlier.push_back(m_player->seen());
    std::optional<drill::Notification> first;
    Duration longest{}, watched{};
    for (const drill::Seen& seen : m_earlier) {
        std::optional<Duration> before;
        for (const drill::Notification& one : seen.notifications)
            if (tells(one, m_plan.heartbeatAlert)) {
                first = first.value_or(one);
                longest = std::max(longest, one.at - std::exchange(before, one.at).value_or(one.at));
                watched = std::max(watched, seen.until - one.at);
            }
    }
    if (!first)
        return explained({.promise = drill::Promise::Noticed,
            .run = {.failures = {}, .until = m_judges->usual().end, .end = m_judges->usual().end},
            .headline = filled(Words::tr("No notification for %1 comes within %2."),
                {m_plan.heartbeatAlert, formatHumanDuration(m_judges->usual().end)}),
            .alerts = {m_plan.heartbeatAlert}});
    const auto text = [](Duration span) { return formatHumanDuration(std::chrono::round<seconds>(span)); };
    return {.verdict = Verdict::Held,
        .waited = first->at,
        .detail = longest > Duration{}
            ? filled(
                  Words::tr("It goes to the receiver %1, with pauses of up to %2."), {first->receiver, text(longest)})
            : filled(Words::tr("It goes to the receiver %1. The next one does not come within %2."),
                  {first->receiver, text(watched)})};
}

Outcome Trial::tryOne(Promise promise)
{
    /// The test of one promise. The table is indexed by the promise.
    struct Row {
        std::size_t prometheus, alertmanagers; ///< The minimum numbers of servers that the test needs.
        Outcome (Trial::*run)();
    };
    static constexpr auto rows = std::to_array<Row>({{0, 0, nullptr}, {0, 1, &Trial::formCluster},
        {1, 0, &Trial::scrape}, {0, 1, &Trial::notify}, {2, 1, &Trial::stopPrometheus}, {2, 1, &Trial::startPrometheus},
        {0, 2, &Trial::stopAlertmanager}, {1, 1, &Trial::beat}});
    const Row& row = rows.at(static_cast<std::size_t>(promise));
    if (m_prometheus.size() < row.prometheus || m_alertmanagers.size() < row.alertmanagers)
        return notTried(Words::tr("These files do not contain all the servers that it needs."));
    if (promise > Promise::TestAlert) {
        Outcome first = notify();
        if (!m_judges || (promise == Promise::AlertmanagerStops && m_judges->due().empty()))
            return first;
    }
    return row.run == nullptr ? Outcome{.verdict = Verdict::Held} : (this->*row.run)();
}

std::optional<std::vector<Outcome>> Trial::tryNext()
{
    const auto next = [this] { return *std::next(m_plan.promises.begin(), std::ssize(m_outcomes)); };
    if (m_outcomes.size() == m_plan.promises.size())
        return m_outcomes;
    m_now = next();
    Outcome outcome = m_isEnded   ? Outcome{}
        : m_started               ? tryOne(m_now)
        : m_now == Promise::Start ? failed(m_started.error().message)
                                  : notTried(Words::tr("A server does not start."));
    if (m_isEnded)
        outcome = notTried(Words::tr("The trial was ended."));
    outcome.promise = m_now;
    outcome.waited = rounded(outcome.waited);
    m_outcomes.push_back(std::move(outcome));
    // Report the next promise before the pause between two steps.
    if (m_progress && m_outcomes.size() < m_plan.promises.size())
        m_isEnded = m_isEnded || !m_progress(next(), m_outcomes.size(), m_plan.promises.size());
    return std::nullopt;
}

} // namespace trial_detail

std::vector<Outcome> notTriedAtAll(const TrialPlan& plan, const std::string& why)
{
    std::vector<Outcome> out;
    out.reserve(plan.promises.size());
    for (const Promise promise : plan.promises)
        out.push_back({.promise = promise, .detail = out.empty() ? why : std::string()});
    return out;
}

TrialSteps beginTrial(const Deployment& deployment, const TrialPlan& plan, const TrialProgress& progress)
{
    auto cluster = nodesOf(deployment);
    if (!cluster) {
        const auto why = filled(Words::tr("The servers of HA Lab refuse a file: %1"), {cluster.error().toString()});
        return [plan, why] { return notTriedAtAll(plan, why); };
    }
    const auto trial = std::make_shared<trial_detail::Trial>(deployment, std::move(*cluster), plan, progress);
    return [trial] { return trial->tryNext(); };
}

} // namespace halab::deploy
