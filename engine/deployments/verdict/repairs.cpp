#include "verdict/repairs.h"

#include "base/durations.h"
#include "base/regex.h"
#include "base/text.h"
#include "export/configuration/heartbeat_routes.h"
#include "export/configuration/pair_needs.h"
#include "export/configuration/second_receiver.h"
#include "export/plan.h"
#include "lint/server_facts.h"
#include "settings/yaml_values.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <array>
#include <cassert>

namespace halab::verdict {

namespace {

/// Returns the location of the first rule in alert_relabel_configs, or an empty location.
SourceLocation firstAlertRelabelLocation(const deploy::DeployedServer& server)
{
    const deploy::ServerFile* file = exports::mainConfigFile(server);
    const auto* alerting = file == nullptr ? nullptr : yaml::memberOf(file->document.root.get(), "alerting");
    const auto& rules = yaml::itemsOf(yaml::memberOf(alerting, "alert_relabel_configs"));
    return rules.empty() ? SourceLocation{} : deploy::locationOf(rules.front(), file->document.location.file);
}

/// Given the lines of a Compose `ports` item for TCP, returns the same item for UDP. Returns an empty list for other
/// items.
std::vector<std::string> toUdpPortItem(const std::vector<std::string>& lines)
{
    static const Regex port = *Regex::compile(R"(^(\S*\d:\d+)(?:/tcp)?(["']?)$)");
    return lines.size() == 1 && port.matches(lines.front())
        ? std::vector{port.replaceAll(lines.front(), "${1}/udp${2}")}
        : std::vector<std::string>();
}

/// Returns the location of the mapping of the group that has `rule`, or an empty location.
SourceLocation locationOfGroup(const deploy::DeployedServer& server, const deploy::AlertRule& rule)
{
    for (const deploy::ServerFile& file : server.files)
        for (const yaml::Node& group : yaml::itemsOf(yaml::memberOf(file.document.root.get(), "groups")))
            if (file.document.location.file == rule.location.file && yaml::memberText(&group, "name") == rule.group)
                return deploy::locationOf(group, rule.location.file);
    return {};
}

/// Returns the edit that puts a rule with these `lines` into a group of `server` that has `rules: []`, or std::nullopt.
std::optional<edit::TextEdit> fillEmptyGroup(
    const FindingContext& context, const deploy::DeployedServer& server, const std::vector<std::string>& lines)
{
    for (const deploy::ServerFile& file : server.files)
        for (const yaml::Node& group : yaml::itemsOf(file.document.root.get(), "groups"))
            for (const auto& [key, value] : group.members) {
                if (key.scalar != "rules" || !value.items.empty() || lines.empty())
                    continue;
                const SourceLocation location = deploy::locationOf(key, file.document.location.file);
                const std::string newLine = "\n" + std::string(std::size_t(std::max(location.column, 1) - 1), ' ');
                return context.view.files().replace(
                    location, "rules: []", "rules:" + newLine + "- " + joined(lines, newLine + "  "));
            }
    return std::nullopt;
}

/// Returns the receivers of the Alertmanager `node` that get nothing but the heartbeat.
std::set<std::string> findHeartbeatReceivers(const FindingContext& context, const std::string& node)
{
    const auto& sender = context.server(context.nodes(deploy::ServerKind::Prometheus).front()).prometheus;
    const deploy::ServerFile* file = exports::mainConfigFile(context.server(node));
    if (!sender || file == nullptr || !file->document.root)
        return {};
    return exports::findHeartbeatRouting(*file->document.root, *sender, exports::chooseHeartbeatName(*sender))
        .receivers;
}

/// Returns the mappings of `server` whose `labels` go into `alert`: its rule, and the static group of its target. An
/// entry is an empty location if the server has no such mapping.
std::array<SourceLocation, 2> findLabelOwners(
    const FindingContext& context, const std::string& node, const drill::DrillTestAlert& alert)
{
    std::array<SourceLocation, 2> out;
    if (const deploy::AlertRule* rule = context.rule(node, alert.name))
        out[0] = rule->location;
    const auto isTarget = [&](const yaml::Node& address) { return address.scalar == alert.instance; };
    if (const deploy::ScrapeJob* job = findScrapeJob(context.server(node), alert.job))
        for (const yaml::Node& group : yaml::itemsOf(valueAt(context.server(node), job->location, "static_configs")))
            if (std::ranges::any_of(yaml::itemsOf(&group, "targets"), isTarget))
                out[1] = deploy::locationOf(group, job->location.file);
    return out;
}

} // namespace

void addPeers(const FindingContext& context, RootCause& cause)
{
    std::set<std::string> peers;
    for (const std::string& node : context.nodes(deploy::ServerKind::Prometheus))
        for (const auto& entry : context.server(node).prometheus.value_or(deploy::PrometheusSetup{}).alertmanagers)
            for (const deploy::SourceValue& target : entry.targets.staticTargets)
                if (const auto reached =
                        context.view.resolveAddress(context.server(node), target, deploy::ServerKind::Alertmanager)
                            .servers;
                    reached.size() == 1)
                    peers.insert(lint::parseHostAndPort(target.value).host + ":" +
                        std::to_string(lint::gossipPortOf(*reached.front())));
    const NodeNameList alertmanagers = context.nodes(deploy::ServerKind::Alertmanager);
    const auto hasPeersOrNoFlags = [&](const std::string& node) {
        return context.server(node).flags.empty() || context.server(node).flag("cluster.peer") != nullptr;
    };
    if (peers.size() < 2 || std::ranges::any_of(alertmanagers, hasPeersOrNoFlags))
        return;
    for (const std::string& node : alertmanagers) {
        const auto& flags = context.server(node).flags;
        const deploy::ServerFlag& anchorFlag =
            *std::ranges::max_element(flags, {}, [&](const deploy::ServerFlag& flag) {
                return std::pair(
                    // Prefer the node's own flags to those of a timing.
                    flag.value.location.line >= context.server(node).location.line, -flag.value.location.line);
            });
        if (context.input.lab)
            addEdit(cause,
                context.view.files().replace(anchorFlag.value.location, anchorFlag.name + ":",
                    "cluster.peer: [" + joined(peers, ", ", yaml::quoteScalar) + "]" +
                        (!context.view.files().lineAt(anchorFlag.value.location).contains('{') ? "\n" +
                                    std::string(
                                        static_cast<std::size_t>(std::max(anchorFlag.value.location.column, 1) - 1),
                                        ' ')
                                                                                               : ", ") +
                        anchorFlag.name + ":"));
        for (const std::string& peer : context.input.lab ? std::set<std::string>() : peers)
            addEdit(cause,
                context.view.files().addElement(
                    anchorFlag.value.location, "--" + anchorFlag.name, "--cluster.peer=" + peer));
    }
}

void raiseSeverity(const FindingContext& context, RootCause& cause, const std::string& name)
{
    const std::string urgent = exports::findPagingSeverity(context.view.deployment());
    for (const std::string& node : context.nodes(deploy::ServerKind::Prometheus)) {
        const deploy::AlertRule* rule = context.rule(node, name);
        const auto* labels = rule == nullptr ? nullptr : valueAt(context.server(node), rule->location, "labels");
        if (const auto* severity = yaml::memberOf(labels, "severity");
            severity != nullptr && severity->scalar != urgent) {
            addLocation(context, cause, deploy::locationOf(*severity, rule->location.file));
            addEdit(cause, edit::newValue(*severity, rule->location.file, urgent));
        }
    }
}

void raiseReceiverTimeout(const FindingContext& context, RootCause& cause, const Event& failure)
{
    for (const std::string& node : context.nodes(deploy::ServerKind::Alertmanager)) {
        const auto* integration = context.integration(node, field::receiver(failure), field::integration(failure));
        if (integration == nullptr)
            continue;
        if (const auto* value = valueAt(context.server(node), integration->location, "timeout")) {
            addLocation(context, cause, deploy::locationOf(*value, integration->location.file));
            addEdit(cause, edit::newValue(*value, integration->location.file, "15s"));
        }
    }
}

void dropAlertLabels(const FindingContext& context, RootCause& cause, const std::set<std::string>& names)
{
    cause.repair.reset(); // The repair from `halab check` covers only one server.
    for (const std::string& node : context.nodes(deploy::ServerKind::Prometheus))
        for (const std::string& name : names)
            if (const auto& setup = context.server(node).prometheus; setup && setup->externalLabels.contains(name)) {
                const std::string drop = "{regex: " + joined(names, "|") + ", action: labeldrop}";
                addLocation(context, cause, setup->externalLabels.at(name).location);
                addEdit(cause,
                    setup->alertingLocation.line > 0
                        ? context.view.files().addMember(
                              setup->alertingLocation, "alert_relabel_configs: [" + drop + "]")
                        : context.view.files().insertItem(firstAlertRelabelLocation(context.server(node)), {drop}));
            }
}

void alignAlertLabels(const FindingContext& context, RootCause& cause, const drill::DrillTestAlert& alert,
    const std::set<std::string>& names)
{
    for (std::size_t part = 0; part < 2; ++part) {
        const auto labelsOf = [&](const std::string& node) {
            return valueAt(context.server(node), findLabelOwners(context, node, alert).at(part), "labels");
        };
        std::map<std::string, std::string> wanted; // The first replica that sets a label decides its value.
        for (const std::string& node : alert.servers)
            wanted.merge(yaml::stringMapOf(labelsOf(node)));
        std::erase_if(wanted, [&](const auto& label) { return !names.contains(label.first); });
        for (const std::string& node : alert.servers) {
            const SourceLocation owner = findLabelOwners(context, node, alert).at(part);
            const yaml::Node* labels = labelsOf(node);
            std::vector<std::string> missing;
            for (const auto& [name, value] : wanted) {
                const yaml::Node* own = yaml::memberOf(labels, name);
                if (own == nullptr) {
                    missing.push_back(name + ": " + yaml::quoteInFlow(value));
                    continue;
                }
                addLocation(context, cause, deploy::locationOf(*own, owner.file));
                if (own->scalar != value)
                    addEdit(cause, edit::newValue(*own, owner.file, value));
            }
            if (labels == nullptr && !missing.empty())
                addEdit(cause, context.view.files().addMember(owner, "labels: {" + joined(missing) + "}"));
            for (const std::string& member : labels != nullptr ? missing : std::vector<std::string>())
                addEdit(cause, context.view.files().addMember(deploy::locationOf(*labels, owner.file), member));
        }
    }
}

std::string replaceDefaultReceiver(const FindingContext& context, RootCause& cause, const std::string& node)
{
    const auto& setup = context.server(node).alertmanager;
    if (!setup)
        return {};
    const auto heartbeats = findHeartbeatReceivers(context, node);
    const auto chosen = std::ranges::find_if(setup->receivers, [&](const deploy::DeployedReceiver& receiver) {
        const auto copiesToIt = [&](const deploy::DeployedRoute* route) { // It would get those alerts twice.
            return route->continues && route->receiver.value == receiver.name.value;
        };
        return !receiver.integrations.empty() && !heartbeats.contains(receiver.name.value) &&
            std::ranges::none_of(setup->route.flattened(), copiesToIt);
    });
    if (chosen == setup->receivers.end())
        return {};
    for (const std::string& member : context.nodes(deploy::ServerKind::Alertmanager)) {
        const deploy::DeployedServer& server = context.server(member);
        for (const deploy::DeployedRoute* route :
            server.alertmanager ? server.alertmanager->route.flattened() : std::vector<const deploy::DeployedRoute*>())
            if (const auto* name = valueAt(server, route->location, "receiver");
                name != nullptr && route->matchers.empty() && name->scalar == setup->route.receiver.value)
                addEdit(cause, edit::newValue(*name, route->location.file, chosen->name.value));
    }
    return chosen->name.value;
}

void publishUdpPorts(const FindingContext& context, RootCause& cause)
{
    for (const QuotedLocation& port : std::vector(cause.locations))
        addEdit(cause,
            context.view.files().insertItem(
                port.location, toUdpPortItem(context.view.files().linesOfItem(port.location))));
}

void addVolumes(const FindingContext& context, RootCause& cause, const NodeNameList& lost)
{
    for (const std::string& node : lost) {
        const SourceLocation& location = context.server(node).storage.location;
        addLocation(context, cause, location.line > 0 ? location : context.server(node).location);
        if (context.input.lab)
            addEdit(cause, context.view.files().replace(location, "volume: false", "volume: true"));
    }
}

void copyScrapeTarget(
    const FindingContext& context, RootCause& cause, const std::string& node, const drill::DrillTestAlert& alert)
{
    const deploy::DeployedServer &server = context.server(node),
                                 &referenceServer = context.server(alert.servers.front());
    const deploy::PrometheusSetup& setup = *server.prometheus;
    const deploy::ScrapeJob *job = findScrapeJob(server, alert.job),
                            *referenceJob = findScrapeJob(referenceServer, alert.job);
    addLocation(context, cause, job != nullptr ? job->location : context.locationOfKey(node, {"scrape_configs"}));
    addLocation(context, cause, referenceJob != nullptr ? referenceJob->location : SourceLocation{});
    if (job != nullptr && !job->targets.staticTargets.empty())
        addEdit(cause,
            context.view.files().addElement(
                job->targets.staticTargets.back().location, job->targets.staticTargets.back().value, alert.instance));
    else if (job == nullptr && referenceJob != nullptr && !setup.jobs.empty())
        addEdit(cause,
            context.view.files().insertItem(
                setup.jobs.front().location, context.view.files().linesOfItem(referenceJob->location)));
}

void copyRule(
    const FindingContext& context, RootCause& cause, const std::string& node, const drill::DrillTestAlert& alert)
{
    const deploy::DeployedServer &server = context.server(node),
                                 &referenceServer = context.server(alert.servers.front());
    const deploy::PrometheusSetup& setup = *server.prometheus;
    const deploy::AlertRule* referenceRule = context.rule(alert.servers.front(), alert.name);
    assert(referenceRule != nullptr);
    addLocation(context, cause, setup.ruleFiles.empty() ? setup.location : setup.ruleFiles.back().location);
    addLocation(context, cause, referenceRule->location);
    const auto file = fileNameOf(referenceRule->location.file);
    const bool hasFile = std::ranges::any_of(
        server.files, [&](const deploy::ServerFile& entry) { return fileNameOf(entry.path) == file; });
    const auto namesRuleFile = [&](const deploy::SourceValue& entry) { return fileNameOf(entry.value) == file; };
    const auto referenceEntry = std::ranges::find_if(referenceServer.prometheus->ruleFiles, namesRuleFile);
    if (hasFile && referenceEntry != referenceServer.prometheus->ruleFiles.end() && !setup.ruleFiles.empty() &&
        std::ranges::none_of(setup.ruleFiles, namesRuleFile))
        addEdit(cause,
            context.view.files().addElement(
                setup.ruleFiles.back().location, setup.ruleFiles.back().value, referenceEntry->value));
    else if (!setup.alerts.empty())
        addEdit(cause,
            context.view.files().insertItem(
                setup.alerts.front().location, context.view.files().linesOfItem(referenceRule->location)));
    else
        addEdit(cause, fillEmptyGroup(context, server, context.view.files().linesOfItem(referenceRule->location)));
}

void resetSendTimeouts(const FindingContext& context, RootCause& cause)
{
    for (const std::string& node : context.nodes(deploy::ServerKind::Prometheus))
        for (const auto& entry : context.server(node).prometheus.value_or(deploy::PrometheusSetup{}).alertmanagers)
            if (const auto* value = valueAt(context.server(node), entry.location, "timeout")) {
                addLocation(context, cause, deploy::locationOf(*value, entry.location.file));
                addEdit(cause, edit::newValue(*value, entry.location.file, "10s"));
            }
}

void addAlertRule(
    const FindingContext& context, RootCause& cause, const std::string& name, const std::string& expression)
{
    if (addSelfMonitoring(context, cause))
        return;
    const std::vector<std::string> lines{"alert: " + name, "expr: " + yaml::quoteScalar(expression), "for: 1m",
        "labels: {severity: " + yaml::quoteScalar(exports::findPagingSeverity(context.view.deployment())) + "}"};
    for (const std::string& node : context.nodes(deploy::ServerKind::Prometheus))
        if (const auto& setup = context.server(node).prometheus; setup && !setup->alerts.empty()) {
            addLocation(context, cause, {.file = setup->alerts.front().location.file});
            addEdit(cause, context.view.files().insertItem(setup->alerts.front().location, lines));
        }
}

bool setDuration(const FindingContext& context, RootCause& cause, const std::string& node, const SourceLocation& map,
    std::string_view key, Duration duration)
{
    const deploy::DeployedServer& server = context.server(node);
    const yaml::Node* value = valueAt(server, map, key);
    addLocation(context, cause, value == nullptr ? map : deploy::locationOf(*value, map.file));
    if (server.isOperatorManaged || mapAt(server, map) == nullptr)
        return false;
    auto edit = value != nullptr
        ? edit::newValue(*value, map.file, formatDuration(duration))
        : context.view.files().addMember(map, std::string(key) + ": " + formatDuration(duration));
    const bool isPossible = edit.has_value();
    addEdit(cause, std::move(edit));
    return isPossible;
}

void shortenIntervals(const FindingContext& context, RootCause& cause, const drill::DrillTestAlert& alert,
    const AlertIntervals& intervals)
{
    using enum SettingChange::Scope;
    bool areEditsComplete = true;
    std::vector<SettingChange> settings;
    for (const std::string& node : alert.servers) {
        const auto current = findAlertIntervals(context, node, alert);
        if (!current)
            continue;
        const deploy::DeployedServer& server = context.server(node);
        const SourceLocation global = context.locationOfKey(node, {"global"});
        const auto set = [&](const SourceLocation& map, SettingChange::Scope scope, const std::string& key,
                             Duration value) {
            areEditsComplete = setDuration(context, cause, node, map, key, value) && areEditsComplete;
            settings.push_back({scope, key, formatDuration(value), scope == Job ? alert.job : alert.name});
        };
        const deploy::AlertRule& rule = *context.rule(node, alert.name);
        const deploy::ScrapeJob* job = findScrapeJob(server, alert.job);
        const bool isOfJob = job != nullptr && job->interval;
        const SourceLocation scrapeMap = isOfJob ? job->location : global;
        if (const auto* longer = valueAt(server, scrapeMap, "scrape_interval");
            longer != nullptr && current->scrape > current->evaluation)
            addLocation(context, cause, deploy::locationOf(*longer, scrapeMap.file)); // the cause's own line is first
        if (current->evaluation > intervals.evaluation && rule.groupInterval)
            set(locationOfGroup(server, rule), RuleGroup, "interval", intervals.evaluation);
        else if (current->evaluation > intervals.evaluation)
            set(global, Global, "evaluation_interval", intervals.evaluation);
        if (current->scrape > intervals.scrape)
            set(scrapeMap, isOfJob ? Job : Global, "scrape_interval", intervals.scrape);
        // Prometheus refuses a timeout that is longer than the interval.
        if (deploy::durationOf(valueAt(server, scrapeMap, "scrape_timeout")) > intervals.scrape)
            set(scrapeMap, isOfJob ? Job : Global, "scrape_timeout", intervals.scrape);
    }
    if (!areEditsComplete)
        cause.repair.reset();
    trySettings(cause, std::move(settings));
}

std::string addSecondReceiver(const FindingContext& context, RootCause& cause, const std::string& node)
{
    const auto& setup = context.server(node).alertmanager;
    const auto labels = context.receivedLabels(node);
    const auto second = setup && !labels.empty()
        ? exports::chooseSecondReceiver(*setup, labels, findHeartbeatReceivers(context, node))
        : std::nullopt;
    if (!second)
        return {};
    for (const std::string& member : context.nodes(deploy::ServerKind::Alertmanager)) {
        const deploy::DeployedServer& server = context.server(member);
        if (!server.alertmanager || server.alertmanager->route.routes.empty())
            continue;
        const SourceLocation& firstRoute = server.alertmanager->route.routes.front().location;
        addLocation(context, cause, firstRoute);
        const bool knowsMatchers =
            exports::hasFeature(server, exports::PairFeature::RouteMatchers) != deploy::Tristate::No;
        std::optional<edit::TextEdit> insertion; // One edit keeps the routes in their order.
        for (const auto& lines : exports::formatSecondReceiverRoutes(*second, knowsMatchers))
            if (auto item = context.view.files().insertItem(firstRoute, lines); item && insertion)
                insertion->after += item->after;
            else
                insertion = std::move(item);
        addEdit(cause, std::move(insertion));
    }
    return second->name;
}

} // namespace halab::verdict
