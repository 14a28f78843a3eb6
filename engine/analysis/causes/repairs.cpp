#include "analysis/causes/repairs.h"

#include "base/durations.h"
#include "base/regex.h"
#include "base/text.h"
#include "check/server_facts.h"
#include "deploy/paths.h"
#include "deploy/yaml_values.h"
#include "export/plan.h"

#include <algorithm>

namespace halab::deploy {

namespace {

/// Returns the location of the first rule in alert_relabel_configs, or an empty location.
Place firstRelabelling(const Server& server)
{
    const File* file = mainFile(server);
    const auto* alerting = file == nullptr ? nullptr : memberOf(file->document.root.get(), "alerting");
    const auto& rules = itemsOf(memberOf(alerting, "alert_relabel_configs"));
    return rules.empty() ? Place{} : placeOf(rules.front(), file->document.place.file);
}

/// Given the lines of a Compose `ports` item for TCP, returns the same item for UDP. Returns an empty list for other
/// items.
std::vector<std::string> forUdp(const std::vector<std::string>& lines)
{
    static const Regex port = *Regex::compile(R"(^(\S*\d:\d+)(?:/tcp)?(["']?)$)");
    return lines.size() == 1 && port.matches(lines.front())
        ? std::vector{port.replaceAll(lines.front(), "${1}/udp${2}")}
        : std::vector<std::string>();
}

void addEdit(Cause& cause, std::optional<edit::TextEdit> edit)
{
    if (edit && !cause.repair)
        cause.repair = Repair{};
    if (edit)
        cause.repair->edits.push_back(std::move(*edit));
}

} // namespace

void addLocation(const FindingContext& context, Cause& cause, const Place& place)
{
    constexpr std::size_t placesMax = 4, lineBytesMax = 300;
    const auto isIt = [&](const ShownPlace& one) {
        return one.place.file == place.file && one.place.line == place.line;
    };
    if (place.file.empty() || cause.places.size() >= placesMax || std::ranges::any_of(cause.places, isIt))
        return;
    const auto line = trimmed(context.view.files().lineAt(place));
    cause.places.push_back({.place = place, .line = line.size() > lineBytesMax ? "" : std::string(line)});
}

/// Handles both a command-line flag and a key of lab.yaml.
void setFlag(const FindingContext& context, Cause& cause, Kind kind, std::string_view flag, const std::string& value)
{
    for (const std::string& node : context.nodes(kind))
        if (const Text* given = context.server(node).flag(flag)) {
            addLocation(context, cause, given->place);
            for (const std::string& name : {std::string(flag) + "=", std::string(flag) + ": "})
                addEdit(cause, context.view.files().replace(given->place, name + given->value, name + value));
        }
}

const lint::Finding* addLinted(
    const FindingContext& context, Cause& cause, std::initializer_list<std::string_view> rules)
{
    for (const std::string_view id : rules) {
        const auto first = std::ranges::find(context.linted, id, &lint::Finding::rule);
        if (first == context.linted.end())
            continue;
        cause.helps = first->fix;
        for (const lint::Finding& one : context.linted)
            if (one.rule == id) {
                addLocation(context, cause, one.place);
                addEdit(cause, one.repair);
            }
        return &*first;
    }
    return nullptr;
}

void addPeers(const FindingContext& context, Cause& cause)
{
    std::set<std::string> peers;
    for (const std::string& node : context.nodes(Kind::Prometheus))
        for (const auto& entry : context.server(node).prometheus.value_or(PrometheusSetup{}).alertmanagers)
            for (const Text& target : entry.targets.fixed)
                if (const auto told = context.view.reach(context.server(node), target, Kind::Alertmanager).servers;
                    told.size() == 1)
                    peers.insert(
                        lint::hostAndPort(target.value).host + ":" + std::to_string(lint::gossipPortOf(*told.front())));
    const NodeNames all = context.nodes(Kind::Alertmanager);
    const auto hasSome = [&](const std::string& node) {
        return context.server(node).flags.empty() || context.server(node).flag("cluster.peer") != nullptr;
    };
    if (peers.size() < 2 || std::ranges::any_of(all, hasSome))
        return;
    for (const std::string& node : all) {
        const auto& flags = context.server(node).flags;
        const Flag& last = *std::ranges::max_element(flags, {}, [&](const Flag& one) {
            return std::pair(
                // Prefer the node's own flags to those of a timing.
                one.value.place.line >= context.server(node).place.line, -one.value.place.line);
        });
        if (context.subject.lab)
            addEdit(cause,
                context.view.files().replace(last.value.place, last.name + ":",
                    "cluster.peer: [" + joined(peers, ", ", yaml::quoteScalar) + "]" +
                        (context.view.files().lineAt(last.value.place).find('{') == std::string_view::npos ? "\n" +
                                    std::string(static_cast<std::size_t>(std::max(last.value.place.column, 1) - 1), ' ')
                                                                                                           : ", ") +
                        last.name + ":"));
        for (const std::string& peer : context.subject.lab ? std::set<std::string>() : peers)
            addEdit(
                cause, context.view.files().addElement(last.value.place, "--" + last.name, "--cluster.peer=" + peer));
    }
}

void raiseSeverity(const FindingContext& context, Cause& cause, const std::string& name)
{
    const std::string urgent = severityIn(context.view.deployment());
    for (const std::string& node : context.nodes(Kind::Prometheus)) {
        const AlertRule* its = context.rule(node, name);
        const auto* labels = its == nullptr ? nullptr : memberOf(mapAt(context.server(node), its->place), "labels");
        if (const auto* severity = memberOf(labels, "severity"); severity != nullptr && severity->scalar != urgent) {
            addLocation(context, cause, placeOf(*severity, its->place.file));
            addEdit(cause, edit::newValue(*severity, its->place.file, urgent));
        }
    }
}

void raiseReceiverTimeout(const FindingContext& context, Cause& cause, const Event& failure)
{
    for (const std::string& node : context.nodes(Kind::Alertmanager)) {
        Event there = failure;
        there.node = node;
        const Integration* one = context.integration(there);
        if (const auto* value =
                one == nullptr ? nullptr : memberOf(mapAt(context.server(node), one->place), "timeout")) {
            addLocation(context, cause, placeOf(*value, one->place.file));
            addEdit(cause, edit::newValue(*value, one->place.file, "15s"));
        }
    }
}

void dropAlertLabels(const FindingContext& context, Cause& cause, const std::set<std::string>& names)
{
    cause.repair.reset(); // The repair from `halab check` covers only one server.
    for (const std::string& one : context.nodes(Kind::Prometheus))
        for (const std::string& name : names)
            if (const auto& setup = context.server(one).prometheus; setup && setup->externalLabels.contains(name)) {
                const std::string drop = "{regex: " + joined(names, "|") + ", action: labeldrop}";
                addLocation(context, cause, setup->externalLabels.at(name).place);
                addEdit(cause,
                    setup->alerting.line > 0
                        ? context.view.files().addMember(setup->alerting, "alert_relabel_configs: [" + drop + "]")
                        : context.view.files().insertItem(firstRelabelling(context.server(one)), {drop}));
            }
}

void publishUdpPorts(const FindingContext& context, Cause& cause)
{
    for (const ShownPlace& port : std::vector(cause.places))
        addEdit(
            cause, context.view.files().insertItem(port.place, forUdp(context.view.files().linesOfItem(port.place))));
}

void addVolumes(const FindingContext& context, Cause& cause, const NodeNames& lost)
{
    for (const std::string& node : lost) {
        const Place& place = context.server(node).data.place;
        addLocation(context, cause, place.line > 0 ? place : context.server(node).place);
        if (context.subject.lab)
            addEdit(cause, context.view.files().replace(place, "volume: false", "volume: true"));
    }
}

void copyScrapeTarget(
    const FindingContext& context, Cause& cause, const std::string& node, const lab::drill::TestAlert& alert)
{
    const Server &its = context.server(node), &other = context.server(alert.servers.front());
    const PrometheusSetup& setup = *its.prometheus;
    const ScrapeJob *job = jobOf(its, alert.job), *model = jobOf(other, alert.job);
    addLocation(context, cause, job != nullptr ? job->place : context.placeOfKey(node, {"scrape_configs"}));
    addLocation(context, cause, model != nullptr ? model->place : Place{});
    if (job != nullptr && !job->targets.fixed.empty())
        addEdit(cause,
            context.view.files().addElement(
                job->targets.fixed.back().place, job->targets.fixed.back().value, alert.instance));
    else if (job == nullptr && model != nullptr && !setup.jobs.empty())
        addEdit(cause,
            context.view.files().insertItem(setup.jobs.front().place, context.view.files().linesOfItem(model->place)));
}

void copyRule(const FindingContext& context, Cause& cause, const std::string& node, const lab::drill::TestAlert& alert)
{
    const Server &its = context.server(node), &other = context.server(alert.servers.front());
    const PrometheusSetup& setup = *its.prometheus;
    const AlertRule* others = context.rule(alert.servers.front(), alert.name);
    addLocation(context, cause, setup.ruleFiles.empty() ? setup.place : setup.ruleFiles.back().place);
    addLocation(context, cause, others->place);
    const auto file = fileNameOf(others->place.file);
    const bool hasFile = std::ranges::any_of(its.files, [&](const File& one) { return fileNameOf(one.path) == file; });
    const auto names = [&](const Text& one) { return fileNameOf(one.value) == file; };
    const auto named = std::ranges::find_if(other.prometheus->ruleFiles, names);
    if (hasFile && named != other.prometheus->ruleFiles.end() && !setup.ruleFiles.empty() &&
        std::ranges::none_of(setup.ruleFiles, names))
        addEdit(cause,
            context.view.files().addElement(setup.ruleFiles.back().place, setup.ruleFiles.back().value, named->value));
    else if (!setup.alerts.empty())
        addEdit(cause,
            context.view.files().insertItem(
                setup.alerts.front().place, context.view.files().linesOfItem(others->place)));
}

void resetSendTimeouts(const FindingContext& context, Cause& cause)
{
    for (const std::string& node : context.nodes(Kind::Prometheus))
        for (const auto& entry : context.server(node).prometheus.value_or(PrometheusSetup{}).alertmanagers)
            if (const auto* value = valueAt(context.server(node), entry.place, "timeout")) {
                addLocation(context, cause, placeOf(*value, entry.place.file));
                addEdit(cause, edit::newValue(*value, entry.place.file, "10s"));
            }
}

void addAlertRule(const FindingContext& context, Cause& cause, const std::string& name, const std::string& expression)
{
    const std::vector<std::string> lines{"alert: " + name, "expr: " + yaml::quoteScalar(expression), "for: 1m",
        "labels: {severity: " + yaml::quoteScalar(severityIn(context.view.deployment())) + "}"};
    for (const std::string& node : context.nodes(Kind::Prometheus))
        if (const auto& setup = context.server(node).prometheus; setup && !setup->alerts.empty()) {
            addLocation(context, cause, {.file = setup->alerts.front().place.file});
            addEdit(cause, context.view.files().insertItem(setup->alerts.front().place, lines));
        }
}

void removeListItem(const FindingContext& context, Cause& cause, const Place& item)
{
    addLocation(context, cause, item);
    addEdit(cause, context.view.files().removeItem(item));
}

void setDuration(const FindingContext& context, Cause& cause, const std::string& node, const Place& map,
    std::string_view key, Duration duration)
{
    const auto* value = valueAt(context.server(node), map, key);
    addLocation(context, cause, value == nullptr ? map : placeOf(*value, map.file));
    if (value != nullptr)
        addEdit(cause, edit::newValue(*value, map.file, formatDuration(duration)));
}

} // namespace halab::deploy
