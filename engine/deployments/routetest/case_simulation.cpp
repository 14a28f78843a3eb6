#include "routetest/case_simulation.h"

#include "alertmanager/dispatch/dispatcher.h"
#include "alertmanager/notify/templates.h"
#include "base/durations.h"
#include "base/text.h"
#include "base/url.h"
#include "host/vocabulary.h"
#include "host/world.h"
#include "prometheus/rules/group.h"
#include "tracking/event_fields.h"

#include <algorithm>

namespace halab::routetest {

namespace {

namespace am = alertmanager;

/// The work limit for simulating one test case. Each rule evaluation counts as one unit, as does each alert that is
/// evaluated or flushed.
constexpr std::size_t workMax = 2'000'000;
/// Limit on the total size of the notifications that are rendered for one route test case.
constexpr std::size_t draftBytesMax = 128 * 1024 * 1024;

/// A notifier that renders messages without sending them. The wrapped notifier renders each message, and a callback
/// receives the result. Every send reports success.
class DryRunNotifier : public am::Notifier {
public:
    using DraftCallback = std::function<void(const am::MessageContext&, const am::Alerts&, Result<Draft>)>;

    DryRunNotifier(Clock& clock, std::unique_ptr<am::Notifier> wrapped, DraftCallback onDraft)
        : m_clock(clock)
        , m_wrapped(std::move(wrapped))
        , m_onDraft(std::move(onDraft))
    {
    }

    Result<Draft> draft(const am::MessageContext& context, const am::Alerts& alerts) override
    {
        return m_wrapped->draft(context, alerts);
    }
    std::string target() const override { return {}; }
    Call send(const am::MessageContext& context, const am::Alerts& alerts, Duration /*limit*/, Done done) override
    {
        m_onDraft(context, alerts, draft(context, alerts));
        auto response = std::make_unique<PendingResponse>();
        // Calls a copy, because the callback destroys the timer.
        response->timer = m_clock.after({}, [done = std::move(done)] { Done{done}({}); });
        return response;
    }

private:
    struct PendingResponse : Pending {
        Timer timer;
    };

    Clock& m_clock;
    std::unique_ptr<am::Notifier> m_wrapped;
    DraftCallback m_onDraft;
};

/// Returns a host with a placeholder file for each `*_file` setting of the integrations in `config`. Each file's
/// content is valid for its setting.
HostSpec hostWithMockSecrets(const am::Config& config)
{
    HostSpec spec{.name = "alertmanager"};
    for (const auto& receiver : config.receivers)
        for (const auto& integration : receiver.integrations)
            for (const auto& setting : integration.settings.all())
                if (setting.key.ends_with("_file") && integration.settings.isSet(setting.key))
                    spec.mountedFiles[integration.settings.text(setting.key)] =
                        setting.key == "chat_id_file" ? "1" : "https://secret.invalid/";
    return spec;
}

/// Holds the state of one simulateTestCase() call.
class CaseSimulator {
public:
    CaseSimulator(const CaseSimulationContext& context, const RouteTestCase& test)
        : m_context(context)
        , m_routing(context.routing)
        , m_test(test)
        , m_world(makeSimulatedWorld({.start = test.start()}))
        , m_host(m_world->addHost(hostWithMockSecrets(m_routing.config())))
        , m_suppression(m_routing, test, context.file.name)
        , m_marker(m_metrics, traits())
        , m_store(m_host, std::chrono::minutes{30}, m_marker, m_metrics, {.traits = traits()})
    {
        m_world->trace().keepNoDigest();
        m_world->trace().subscribe([this](const Event& flush) { onGroupFlush(flush); }, kind::groupFlush);
    }

    Result<CaseSimulationResult> run()
    {
        auto templates = am::Templates::load(m_context.ruleContext.host.disk(), m_context.templatePatterns, {},
            {traits(), [this] { return m_world->now(); }});
        HALAB_TRY(templates);
        const auto& config = m_routing.config();
        am::NotifyMetrics notifyMetrics(m_metrics, traits());
        am::NotificationLog log(m_host, {.traits = traits()}, m_metrics);
        am::Inhibitor inhibitor(m_host, config.inhibitRules, m_store, m_marker, traits());
        const auto subscription =
            m_store.subscribe([this](const am::AlertPtr& alert) { m_suppression.addSourceAlert(alert); });
        am::Pipeline pipeline({.host = m_host,
            .config = config,
            .inhibitor = inhibitor,
            .silencer =
                [this](const model::Labels& labels) {
                    return m_suppression.silenceReason(labels, m_world->now()).empty() ? StringList()
                                                                                       : StringList{"silence"};
                },
            .marker = m_marker,
            .log = log,
            .metrics = notifyMetrics,
            .externalUrl = "http://alertmanager:9093",
            .templates = std::move(*templates),
            .traits = traits(),
            .notifierOf = [this](const auto& parts,
                              const auto& integration) { return makeDryRunNotifier(parts, integration); }});
        const am::Dispatcher dispatcher({.host = m_host,
            .alerts = m_store,
            .config = config,
            .pipeline = pipeline,
            .metrics = m_metrics,
            .traits = traits()});
        for (const auto& alert : m_test.alerts)
            if (alert.fires)
                putAlert(
                    makeAlert(alert, m_test), [&] { return formatLocationPrefix(m_context.file.name, alert.line); });
        HALAB_TRY(evaluateRules());
        if (!advanceTo(m_test.duration))
            return fail(ErrorKind::InvalidInput,
                "the case is too large to play (limit: " + std::to_string(workMax) + " operations and " +
                    std::to_string(draftBytesMax >> 20U) +
                    " MiB of notifications); use a shorter duration or fewer alerts");
        recordFiringGroups(dispatcher);
        return std::move(m_result);
    }

private:
    const am::Traits& traits() const { return m_routing.traits(); }
    Duration elapsed() const { return m_world->now() - m_test.start(); }

    /// Runs the simulation until `time` after the start of the case. Returns false if a work or memory limit was
    /// exceeded.
    bool advanceTo(Duration time)
    {
        return !m_world->runUntil(
            [this] { return m_workDone > workMax || m_draftBytes > draftBytesMax; }, time - elapsed());
    }

    std::unique_ptr<am::Notifier> makeDryRunNotifier(
        const am::NotifierParts& parts, const am::IntegrationConfig& config)
    {
        const auto onDraft = [this, &config](const am::MessageContext& context, const am::Alerts& alerts,
                                 Result<am::Notifier::Draft> draft) {
            const auto isResolved = [this](const am::AlertPtr& alert) { return alert->isResolvedAt(m_world->now()); };
            m_draftBytes +=
                sizeof(CaseSimulationResult::Notification) + (draft ? draft->text.size() + draft->shown.size() : 0);
            m_result.notifications.push_back({.at = elapsed(),
                .receiver = context.receiver,
                .integration = config.label(),
                .status = std::ranges::all_of(alerts, isResolved) ? "resolved" : "firing",
                .route = m_groups[{context.groupKey, context.receiver}].route,
                .groupLabels = context.groupLabels,
                .draft = std::move(draft)});
        };
        return std::make_unique<DryRunNotifier>(m_host.clock(), am::makeNotifier(parts, config), onDraft);
    }

    /// Puts `alert` into the simulated Alertmanager's alert store. When the alert first fires, also records where it
    /// came from (`formatOrigin`) and which aggregation groups it joins.
    void putAlert(am::Alert alert, const std::function<std::string()>& formatOrigin)
    {
        if (auto& outcome = m_result.alerts[alert.labels]; !outcome.firedAt) {
            outcome.firedAt = elapsed();
            outcome.origin = formatOrigin() + alert.labels.toString() + " fires after " + formatDuration(elapsed());
            for (const auto* route : m_routing.root().match(alert.labels)) {
                auto& group = m_groups[{route->groupKey(route->groupLabels(alert.labels)), route->options().receiver}];
                group.route = route;
                group.unflushedAlerts.emplace_back(alert.labels, route);
            }
        }
        m_store.put(std::move(alert));
    }

    /// Handles the flush of an alert group. For each alert that is flushed for the first time, records what suppresses
    /// it, if anything: an inhibition, a time interval or a silence.
    void onGroupFlush(const Event& flush)
    {
        m_workDone += static_cast<std::size_t>(field::alerts(flush)) + 4; // an empty flush is work, too
        auto& group = m_groups[{field::group(flush), field::receiver(flush)}];
        for (const auto& [labels, route] : std::exchange(group.unflushedAlerts, {})) {
            auto reason = m_suppression.inhibitionReason(labels, flush.at);
            if (reason.empty())
                reason = m_routing.isMuted(*route, flush.at) ? m_routing.describeTimeIntervals(*route, flush.at)
                                                             : m_suppression.silenceReason(labels, flush.at);
            m_result.alerts[labels].suppressionByRoute[route->index()] = reason;
        }
    }

    /// Evaluates the rules over the input series of the case, and forwards their alerts.
    Status evaluateRules()
    {
        if (m_test.series.input.empty())
            return {};
        auto series = m_test.series;
        series.start = m_test.start().time_since_epoch();
        series.externalUrl = "http://prometheus:9090";
        const auto errors = prometheus::playRules(
            m_context.ruleContext, series, m_test.duration, [&](Duration at, const prometheus::RuleGroup& group) {
                m_workDone += group.rules().size() + 1;
                if (!advanceTo(at))
                    return false;
                for (std::size_t i = 0; i < group.rules().size(); ++i)
                    if (const auto* rule = dynamic_cast<const prometheus::AlertingRule*>(group.rules()[i].get()))
                        for (const auto& [hash, alert] : rule->alerts())
                            forwardRuleAlert(alert, *rule, [&] { return ruleLocationPrefix(group.config(), i); });
                return true;
            });
        if (!errors.empty())
            return fail(ErrorKind::InvalidInput, joined(errors, "\n", trimSpace));
        return {};
    }

    /// Passes an alert from an alerting rule to the simulated Alertmanager, as Prometheus would, but without
    /// relabelling. A pending alert is not passed on; it is only recorded in the test result.
    void forwardRuleAlert(const prometheus::ActiveAlert& active, const prometheus::Rule& rule,
        const std::function<std::string()>& formatOrigin)
    {
        ++m_workDone;
        const bool isPending = active.state == prometheus::AlertState::Pending;
        if ((isPending ? active.activeAt : active.lastSentAt) != m_world->now())
            return;
        std::map<std::string, std::string> pairs;
        for (const auto* labels : {&active.labels, &m_test.series.externalLabels})
            for (const auto& [name, value] : *labels)
                pairs.emplace(name, value);
        am::Alert alert;
        alert.labels = model::Labels::from({pairs.begin(), pairs.end()});
        if (isPending) {
            if (auto& outcome = m_result.alerts[alert.labels]; !outcome.firedAt)
                outcome.origin = formatOrigin() + alert.labels.toString() + " is pending after " +
                    formatDuration(elapsed()) +
                    " and never fires; its rule has “for: " + formatDuration(rule.config().holdDuration) + "”";
            return;
        }
        alert.annotations = am::Annotations(active.annotations.begin(), active.annotations.end());
        alert.startsAt = {active.firedAt, 0};
        alert.endsAt = {isZero(active.resolvedAt) ? active.validUntil : active.resolvedAt, 0};
        alert.updatedAt = {m_world->now(), 0};
        alert.generatorUrl = "http://prometheus:9090/graph?g0.expr=" + queryEscape(rule.query()) + "&g0.tab=1";
        putAlert(std::move(alert), formatOrigin);
    }

    /// Returns "file:line: " for the rule at `index` of `group`, or "file: " if the line is unknown.
    std::string ruleLocationPrefix(const prometheus::RuleGroupConfig& group, std::size_t index)
    {
        const auto [document, isNew] = m_ruleFiles.try_emplace(group.file);
        if (isNew)
            document->second = yaml::load(
                m_context.ruleContext.host.disk().read(group.file).value_or(""), group.file, yaml::Dialect::GoV3)
                                   .value_or(yaml::Node());
        if (const auto* groups = document->second.find("groups"))
            for (const auto& node : groups->items)
                if (const auto *name = node.find("name"), *rules = node.find("rules");
                    name != nullptr && name->scalar == group.name && rules != nullptr && index < rules->items.size())
                    return formatLocationPrefix(group.file, rules->items[index].line);
        return group.file + ": ";
    }

    void recordFiringGroups(const am::Dispatcher& dispatcher)
    {
        std::vector<const Route*> routes; // These routes outlive the dispatcher's own.
        m_routing.root().walk([&](const Route& route) { routes.push_back(&route); });
        for (const auto& [key, group] : dispatcher.groups()) {
            const auto firing = std::ranges::count_if(
                group->alerts(), [this](const auto& entry) { return !entry.second->isResolvedAt(m_world->now()); });
            if (firing > 0)
                m_result.groups.push_back({.route = routes[static_cast<std::size_t>(key.route->index())],
                    .labels = key.labels,
                    .firingAlertCount = static_cast<int>(firing)});
        }
    }

    struct GroupState {
        const Route* route = nullptr;
        /// The labels and route of each alert that awaits its first flush.
        std::vector<std::pair<model::Labels, const Route*>> unflushedAlerts;
    };

    const CaseSimulationContext& m_context;
    const RoutingExplainer& m_routing;
    const RouteTestCase& m_test;
    std::unique_ptr<World> m_world;
    Host& m_host;
    SuppressionExplainer m_suppression;
    exposition::Registry m_metrics;
    am::Marker m_marker;
    am::AlertStore m_store;
    /// The state of each alert group, keyed by group key and receiver.
    std::map<std::pair<std::string, std::string>, GroupState> m_groups;
    /// Cache of parsed rule files, keyed by path.
    std::map<std::string, yaml::Node> m_ruleFiles;
    /// The simulation work done so far, and the total size of the rendered notifications. Limited by workMax and
    /// draftBytesMax.
    std::size_t m_workDone = 0, m_draftBytes = 0;
    CaseSimulationResult m_result;
};

} // namespace

Result<CaseSimulationResult> simulateTestCase(const CaseSimulationContext& context, const RouteTestCase& test)
{
    return CaseSimulator(context, test).run();
}

} // namespace halab::routetest
