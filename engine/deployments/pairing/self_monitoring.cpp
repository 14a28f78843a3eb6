// Lets the servers watch each other, and adds a heartbeat. The rules and the route are those of an export.

#include "base/edit/yaml_nodes.h"
#include "base/regex.h"
#include "base/text.h"
#include "convert/translation/assumed_files.h"
#include "deploy/paths.h"
#include "deploy/setups.h"
#include "export/configuration/heartbeat_routes.h"
#include "export/configuration/pair_needs.h"
#include "export/configuration/reasons.h"
#include "export/configuration/second_receiver.h"
#include "lint/heartbeats.h"
#include "pairing/heartbeat_url.h"
#include "pairing/steps.h"
#include "promql/engine.h"
#include "settings/alert_condition.h"

#include <algorithm>
#include <array>

namespace halab::pairing {

namespace {

bool isGroupLoaded(const PairDraft& draft, const std::string& group)
{
    return std::ranges::all_of(draft.members(ServerKind::Prometheus), [&](const PairMember& member) {
        const auto& setup = member->prometheus;
        return setup && std::ranges::contains(setup->alerts, group, &deploy::AlertRule::group);
    });
}

/// Returns the file beside which the server's new rule file belongs: that of its first alert, or prometheus.yml.
const deploy::ServerFile& findNeighbourFile(const PairMember& member)
{
    if (const auto& setup = member->prometheus; setup && !setup->alerts.empty())
        for (const deploy::ServerFile& file : member->files)
            if (file.document.location.file == setup->alerts.front().location.file &&
                !file.path.starts_with(member->storage.path + "/"))
                return file;
    return *deploy::configurationFile(*member.server);
}

/// Writes a new rule file for each Prometheus. Fails if one would not load it, as with a ConfigMap.
Status addRuleFiles(
    PairPlatform& platform, const std::string& group, const std::string& text, const std::string& reason)
{
    PairDraft& draft = platform.draft();
    const std::string name = group + ".yml";
    const auto places = draft.configurations(ServerKind::Prometheus);
    HALAB_TRY(places);
    const auto pathOf = [&](const PairMember& member) {
        return deploy::resolvePath(folderOf(findNeighbourFile(member).path), name);
    };
    for (const PairMember& member : draft.members(ServerKind::Prometheus)) {
        const deploy::ServerFile& neighbour = findNeighbourFile(member);
        const std::string file = deploy::resolvePath(folderOf(neighbour.document.location.file), name);
        if (draft.original().files.contains(file))
            return refuseToChange(file);
        draft.write(file, "groups:\n" + text, reason);
        if (neighbour.isMountedAlone)
            HALAB_TRY(platform.mountFile(member, file, pathOf(member), reason));
    }
    std::map<YamlPlace, std::string> entries;
    for (const auto& [place, member] : *places) {
        const std::string path = pathOf(member),
                          relative(deploy::relativeToFolder(
                              folderOf(deploy::configurationFile(*member.server)->path), path));
        entries[place / "rule_files"] = "- " + yaml::quoteScalar(relative.empty() ? path : relative) + "\n";
    }
    draft.reread();
    if (!isGroupLoaded(draft, group)) // no pattern matches it
        for (const auto& [list, entry] : entries)
            HALAB_TRY(draft.append(list, entry, reason));
    draft.reread();
    return isGroupLoaded(draft, group) ? Status() : refuseToChange(name);
}

/// Returns the list of groups that has the server's first alert in a file of the user.
std::optional<YamlPlace> findRuleGroups(const PairDraft& draft, const PairMember& member)
{
    if (const auto& setup = member->prometheus)
        for (const deploy::AlertRule& alert : setup->alerts)
            if (const auto name = draft.placeOf(alert.name.location);
                name && !name->path.empty() && name->path.back() == "alert")
                return name->parent().parent().parent().parent();
    return std::nullopt;
}

/// Adds a group with `rules` to each Prometheus: as a file of its own if possible, and otherwise to the user's rules.
Status addRuleGroup(PairPlatform& platform, std::string group, const std::string& rules, const std::string& reason)
{
    PairDraft& draft = platform.draft();
    if (isGroupLoaded(draft, group))
        group = nameSibling(group, [&](const std::string& name) { return isGroupLoaded(draft, name); });
    const std::string text = "- name: " + group + "\n  rules:\n" + rules.substr(0, rules.find_last_not_of('\n') + 2);
    auto before = draft.checkpoint();
    if (addRuleFiles(platform, group, text, reason))
        return {};
    draft.restore(std::move(before));
    std::set<YamlPlace> lists;
    for (const PairMember& member : draft.members(ServerKind::Prometheus)) {
        const auto groups = findRuleGroups(draft, member);
        if (!groups)
            return refuse(I18n::tr("Prometheus has no rule file to which HA Lab can add rules."));
        lists.insert(*groups);
    }
    for (const YamlPlace& list : lists)
        HALAB_TRY(draft.append(list, "\n" + text, reason));
    draft.reread();
    return {};
}

/// Repeats each summary as a description, because the user's message template may print only that.
std::string withDescriptions(const std::string& rules)
{
    static const Regex summary = *Regex::compile("( +)summary: (.*)");
    return summary.replaceAll(rules, "${0}\n${1}description: ${2}");
}

/// Returns the target through which every Prometheus scrapes `member`, or nullptr.
const deploy::StaticTarget* findTargetOf(
    const PairDraft& draft, const std::vector<deploy::StaticTarget>& targets, const PairMember& member)
{
    const auto scrapers = draft.members(ServerKind::Prometheus);
    const auto found = std::ranges::find_if(targets, [&](const deploy::StaticTarget& target) {
        return std::ranges::all_of(scrapers, [&](const PairMember& scraper) {
            const auto resolved = draft.resolve(scraper, target.address);
            return resolved.reach == lint::AddressReach::WebSocket && resolved.servers == std::vector{member.server};
        });
    });
    return found == targets.end() ? nullptr : &*found;
}

Status addServerTargets(PairPlatform& platform, const YamlPlace& configuration, const std::string& reason)
{
    PairDraft& draft = platform.draft();
    const auto targets = deploy::listStaticTargets(deploy::readJobs(draft.read(configuration)));
    std::map<std::string, std::string> itemsByPath;
    for (const PairMember& member : draft.members()) {
        const auto address = findWebAddress(platform, member);
        if (findTargetOf(draft, targets, member) == nullptr && address && member->flag("web.config.file") == nullptr)
            itemsByPath[lint::webPathOf(*member.server)] += "    - " + yaml::quoteScalar(*address) + "\n";
    }
    for (const auto& [path, items] : itemsByPath) {
        const auto isTaken = [jobs = draft.read(configuration / "scrape_configs")](const std::string& name) {
            return std::ranges::any_of(
                jobs.items, [&](const yaml::Node& job) { return yaml::memberText(&job, "job_name") == name; });
        };
        const std::string name = exports::selfMonitoringName;
        HALAB_TRY(draft.append(configuration / "scrape_configs",
            "# The servers watch each other.\n- job_name: " + (isTaken(name) ? nameSibling(name, isTaken) : name) +
                "\n" + (path.empty() ? "" : "  metrics_path: " + yaml::quoteScalar(path + "/metrics") + "\n") +
                "  static_configs:\n  - targets:\n" + items,
            reason));
    }
    return {};
}

/// Returns why addServerTargets() could not make every Prometheus scrape `member`.
std::string explainUnscraped(const PairPlatform& platform, const PairMember& member)
{
    if (member->flag("web.config.file") != nullptr)
        return formatText(I18n::tr("%1 may need credentials."), {member->baseName()});
    const auto address = findWebAddress(platform, member);
    return address ? formatText(I18n::tr("The files do not show that each Prometheus reaches %1."), {*address})
                   : address.error().message;
}

using AlertLabels = std::map<std::string, std::string>;

/// Returns the routes of the first Alertmanager. If its file is made at deployment, they are those of the template.
std::optional<deploy::AlertmanagerSetup> findLikelyRoutes(const PairDraft& draft)
{
    const PairMember first = draft.first(ServerKind::Alertmanager);
    if (!convert::lacksConfiguration(*first.server))
        return first->alertmanager;
    deploy::Deployment alone;
    alone.servers = {*first.server};
    convert::assumeMissingFiles(draft.input(), alone);
    return alone.servers.front().alertmanager;
}

/// Returns true if each of `rules` notifies somebody.
bool reachReceivers(const PairDraft& draft, const deploy::AlertmanagerSetup& routes, const std::string& rules,
    const exports::HaRuleOptions& options)
{
    deploy::PrometheusSetup added;
    deploy::addRules(yaml::parseResolvedYaml("groups:\n- rules:\n" + rules), {}, added);
    const auto externalLabels = lint::externalLabelsOf(*draft.first(ServerKind::Prometheus).server);
    return std::ranges::all_of(added.alerts, [&](const deploy::AlertRule& alert) {
        const deploy::AlertCondition condition(alert.expression.value);
        const model::Labels& target = condition.metric().starts_with("alertmanager_")
            ? options.alertmanager.labels.front()
            : options.prometheus.labels.front();
        model::Labels labels = condition.retainedLabels(target);
        for (const auto& [name, value] : externalLabels.value_or(AlertLabels()))
            if (labels.get(name).empty())
                labels.set(name, value);
        return exports::reachesIntegration(&routes, alert, labels);
    });
}

/// Returns sets of labels with which an alert may reach a receiver: those of the user's alerts, the most urgent first,
/// and then those that lead into a route, or past it.
std::vector<AlertLabels> listRoutedLabels(
    const PairDraft& draft, const deploy::AlertmanagerSetup& routes, const std::string& severity)
{
    constexpr std::size_t candidatesMax = 50;
    const deploy::PrometheusSetup& setup = *draft.first(ServerKind::Prometheus)->prometheus;
    std::vector<AlertLabels> out;
    for (const deploy::AlertRule& alert : setup.alerts) {
        AlertLabels labels = alert.labels;
        std::erase_if(labels, [](const auto& label) { return label.second.contains("{{"); });
        if (out.size() < candidatesMax && !std::ranges::contains(out, labels) &&
            !lint::isHeartbeatOf(setup, promql::parseOfAnyRelease(alert.expression.value).get()))
            out.push_back(labels);
    }
    std::ranges::stable_partition(out,
        [&](const AlertLabels& labels) { return labels.contains("severity") && labels.at("severity") == severity; });
    for (const deploy::DeployedRoute* route : routes.route.flattened()) {
        AlertLabels labels;
        for (const model::Matcher& matcher : route->matchers)
            if (const bool namesValue =
                    matcher.type() == model::Matcher::Type::Equal || matcher.type() == model::Matcher::Type::NotEqual;
                namesValue && !matcher.value().empty() &&
                !std::ranges::contains(std::array{"alertname", "instance", "job"}, matcher.name()))
                labels[matcher.name()] = matcher.value();
        if (out.size() < 2 * candidatesMax && !std::ranges::contains(out, labels))
            out.push_back(labels);
    }
    return out;
}

/// Returns the rules that watch the servers, with labels that lead them to a receiver.
Result<std::string> formatRoutedRules(
    PairDraft& draft, const exports::WatchedServers& servers, const exports::HaRuleOptions& options)
{
    const auto routes = findLikelyRoutes(draft);
    if (!routes || !deploy::hasIntegrations(*routes))
        return exports::formatSelfMonitoringRules(servers, options);
    if (std::string rules = exports::formatSelfMonitoringRules(servers, options);
        reachReceivers(draft, *routes, rules, options))
        return rules;
    for (const AlertLabels& labels : listRoutedLabels(draft, *routes, servers.severity)) {
        exports::WatchedServers routed = servers;
        routed.routingLabels = labels;
        if (const auto severity = routed.routingLabels.extract("severity"))
            routed.severity = severity.mapped();
        if (std::string rules = exports::formatSelfMonitoringRules(routed, options);
            reachReceivers(draft, *routes, rules, options)) {
            draft.warn(I18n::tr("To reach a receiver, the added alerts have %1. Check who gets them."),
                {joined(labels, ", ", [](const auto& label) { return label.first + "=" + label.second; })});
            return rules;
        }
    }
    return refuseInput(routes->route.receiver.location,
        I18n::tr("The alerts that watch the pair would reach nobody. Add a route for severity=%1 to a receiver with an "
                 "integration, and try again."),
        {servers.severity});
}

/// Gives the added alert `alert` about failed notifications a second receiver, if the Alertmanagers have one to spare.
Status routeFailedNotifications(PairDraft& draft, const std::string& alert)
{
    const PairMember sender = draft.first(ServerKind::Prometheus);
    const auto setup = sender->prometheus.value_or(deploy::PrometheusSetup());
    const auto rule =
        std::ranges::find(setup.alerts, alert, [](const deploy::AlertRule& own) { return own.name.value; });
    if (rule == setup.alerts.end())
        return {};
    AlertLabels labels = rule->labels;
    labels.insert({{"alertname", alert}, {exports::integrationLabel, {}}});
    labels.merge(lint::externalLabelsOf(*sender.server).value_or(AlertLabels()));
    const auto places = draft.configurations(ServerKind::Alertmanager);
    HALAB_TRY(places);
    std::optional<exports::SecondReceiver> added;
    for (const auto& entry : *places) {
        const YamlPlace& place = entry.first;
        const yaml::Node configuration = draft.read(place);
        const auto second = exports::chooseSecondReceiver(deploy::readRoutes(configuration), labels,
            exports::findHeartbeatRouting(configuration, setup, exports::chooseHeartbeatName(setup)).receivers);
        if (!second)
            continue;
        const bool knowsMatchers =
            exports::hasFeature(*entry.second.server, exports::PairFeature::RouteMatchers) == deploy::Tristate::Yes;
        HALAB_TRY(draft.edit(
            place, I18n::tr(std::string(exports::reasons::secondReceiver.text).c_str()), [&](edit::YamlEditor& editor) {
                return exports::addSecondReceiverRoutes(editor, place.path, *second, knowsMatchers);
            }));
        added = second;
    }
    if (added)
        draft.note(I18n::tr("If notifications to %1 fail, %2 gets the alert about it, too."),
            {added->firstReceiver, added->name});
    return {};
}

Status addHeartbeatRouteAndRule(PairPlatform& platform)
{
    PairDraft& draft = platform.draft();
    const auto setup = draft.first(ServerKind::Prometheus)->prometheus.value_or(deploy::PrometheusSetup());
    const std::string alert = exports::chooseHeartbeatName(setup),
                      reason = I18n::tr("Without it, nobody notices when all servers are down.");
    const auto places = draft.configurations(ServerKind::Alertmanager);
    HALAB_TRY(places);
    std::optional<HeartbeatAddress> address;
    for (const auto& entry : *places) {
        const YamlPlace& place = entry.first;
        const yaml::Node configuration = draft.read(place);
        if (const auto routing = exports::findHeartbeatRouting(configuration, setup, alert);
            routing.hasOwnRoute && !routing.isDiscarded) {
            draft.warn(I18n::tr("%1 already has a route, which stays as it is."), {alert});
            continue;
        }
        if (!address) {
            const auto provided = provideHeartbeatUrl(platform, reason);
            HALAB_TRY(provided);
            address = *provided;
        }
        const exports::HeartbeatRoute route{.alert = alert,
            .urlKey = address->key,
            .url = address->value,
            .alertmanagerCount = draft.members(ServerKind::Alertmanager).size(),
            .knowsMatchers = exports::hasFeature(*entry.second.server, exports::PairFeature::RouteMatchers) ==
                deploy::Tristate::Yes};
        HALAB_TRY(draft.edit(place, reason,
            [&](edit::YamlEditor& editor) { return exports::addHeartbeatRoute(editor, place.path, route); }));
    }
    draft.reread();
    if (std::ranges::any_of(setup.alerts, [&](const deploy::AlertRule& rule) { return rule.name.value == alert; }))
        return {};
    return addRuleGroup(platform, "heartbeat", exports::formatHeartbeatRule(alert), reason);
}

} // namespace

Status addSelfMonitoring(PairPlatform& platform)
{
    PairDraft& draft = platform.draft();
    const auto& setup = draft.first(ServerKind::Prometheus)->prometheus;
    const auto& routes = draft.first(ServerKind::Alertmanager)->alertmanager;
    if (isManaged(draft.first(ServerKind::Prometheus)) || !setup)
        return {};
    const std::string reason = I18n::tr("Without it, nobody notices when one of the servers is down.");
    const auto places = draft.configurations(ServerKind::Prometheus);
    HALAB_TRY(places);
    for (const auto& entry : *places)
        HALAB_TRY(addServerTargets(platform, entry.first, reason));
    const auto targets = deploy::listStaticTargets(deploy::readJobs(draft.read(places->begin()->first)));
    exports::HaRuleOptions options{.alertmanagerCount = draft.members(ServerKind::Alertmanager).size(),
        .forDuration = std::max<Duration>(std::chrono::minutes{2}, 2 * setup->scrapeInterval)};
    for (const PairMember& member : draft.members()) {
        const deploy::StaticTarget* target = findTargetOf(draft, targets, member);
        if (target == nullptr) {
            draft.warn(I18n::tr("No rule watches the pair. %1"), {explainUnscraped(platform, member)});
            return {};
        }
        auto& series = member->kind == ServerKind::Prometheus ? options.prometheus : options.alertmanager;
        series.labels.push_back(target->labels);
        series.matchers = exports::matchersForTargets(series.labels);
        if (member->kind == ServerKind::Prometheus && !options.needsDownAlert)
            options.needsDownAlert =
                exports::findDownAlert(targets, target->address, setup->alerts, routes ? &*routes : nullptr).empty();
    }
    options.needsDownAlert = options.needsDownAlert && options.prometheus.labels.size() > 1;
    const exports::WatchedServers servers{.prometheusCount = options.prometheus.labels.size(),
        .alertmanagerCount = options.alertmanagerCount,
        .severity = exports::findPagingSeverity(draft.result().deployment),
        .takenNames = exports::listOwnAlertNames(*setup)};
    const auto rules = formatRoutedRules(draft, servers, options);
    HALAB_TRY(rules);
    if (const auto added = addRuleGroup(platform, exports::selfMonitoringName, withDescriptions(*rules), reason);
        !added) {
        draft.warn(I18n::tr("No rule watches the pair. %1"), {added.error().message});
        return {};
    }
    auto before = draft.checkpoint();
    const std::string alert = exports::chooseAlertName(exports::failedNotificationsAlert, servers.takenNames);
    if (!routeFailedNotifications(draft, alert)) // The pair works without these routes, and the drill proposes them.
        draft.restore(std::move(before));
    return {};
}

Status addHeartbeat(PairPlatform& platform)
{
    const SourceLocation server = platform.draft().first(ServerKind::Alertmanager)->location;
    const Status added = addHeartbeatRouteAndRule(platform);
    if (added)
        return {};
    const Error& error = added.error();
    return refuseInput(
        error.file.empty() ? SourceLocation{.file = server.file} : SourceLocation{error.file, error.line},
        I18n::tr("The heartbeat cannot be added. %1 Leave out --heartbeat to get the pair without it."),
        {error.message});
}

} // namespace halab::pairing
