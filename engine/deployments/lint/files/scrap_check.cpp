#include "lint/files/scrap_check.h"

#include "alertmanager/defaults.h"
#include "base/durations.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml_writer.h"
#include "lint/linter.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"
#include "redact/messages.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <memory>
#include <set>
#include <span>

namespace halab::lint {

namespace {

using deploy::Scrap;

constexpr std::size_t describedRoutesMax = 12;

/// The rules whose findings no other part of the deployment can take back.
constexpr std::array selfContainedRules{
    &configKeyRejected, &fileRejected, &valueInLabel, &longGroupWait, &opsgenieEnds, &teamsWebhooksEnded};

/// Maps the lines of `written` to the positions of `original`, from which it was serialized. Inner nodes win.
void mapLines(const yaml::Node& written, const yaml::Node& original, std::map<int, const yaml::Node*>& out)
{
    out[written.line] = &original;
    for (std::size_t i = 0; i < std::min(written.items.size(), original.items.size()); ++i)
        mapLines(written.items[i], original.items[i], out);
    for (std::size_t i = 0; i < std::min(written.members.size(), original.members.size()); ++i) {
        mapLines(written.members[i].value, original.members[i].value, out);
        if (original.members[i].key.line > 0)
            out[written.members[i].key.line] = &original.members[i].key;
    }
}

/// Lints the completed scrap as a file of its own.
std::vector<CheckFinding> findScrapProblems(const Scrap& scrap)
{
    const bool isRules = scrap.kind == Scrap::Kind::Rules || scrap.kind == Scrap::Kind::RuleResource;
    const std::string name = isRules ? "rules.yml" : "config.yml";
    std::map<std::string, std::string> files{{name, yaml::toBlockYaml(scrap.completed)}};
    if (isRules)
        files["prometheus.yml"] = "rule_files: [rules.yml]\n";
    std::map<int, const yaml::Node*> originals;
    if (const auto written = deploy::makeDocument(files.at(name), {}); written.root)
        mapLines(*written.root, scrap.completed, originals);
    std::vector<CheckFinding> out;
    for (CheckFinding& finding : checkDeployment(deploy::readDeployment(files))) {
        const auto original = originals.find(finding.location.line);
        const bool isAdded = original != originals.end() && original->second->line == 0;
        if (finding.location.file != name || isAdded ||
            !std::ranges::contains(selfContainedRules, finding.rule, &LintRule::id))
            continue;
        finding.location =
            original == originals.end() ? scrap.location : deploy::locationOf(*original->second, scrap.location.file);
        finding.repair.reset();
        out.push_back(std::move(finding));
    }
    return out;
}

class ConclusionWriter {
public:
    ConclusionWriter(const Scrap& scrap, std::vector<std::string>& out)
        : m_scrap(scrap)
        , m_out(out)
    {
    }

    void add(int line, const std::string& text)
    {
        m_out.push_back(m_scrap.location.file + ":" + std::to_string(line) + ": " + redact::redactMessage(text));
    }
    void add(const std::string& text) { add(m_scrap.location.line, text); }

    void describeRouting()
    {
        const auto setup = deploy::readAlertmanagerSetup(
            {.text = {}, .location = m_scrap.location, .root = std::make_shared<const yaml::Node>(m_scrap.completed)});
        const yaml::Node* route = yaml::memberOf(&m_scrap.completed, "route");
        const yaml::Node* receiver = yaml::memberOf(route, "receiver");
        m_knowsInheritedValues = receiver != nullptr && receiver->line > 0;
        describeRoute(setup, setup.route, {});
        if (m_knowsInheritedValues)
            add(I18n::tr(
                "An alert that resolves and fires again gets a new notification, whatever repeat_interval says."));
        if (m_routeCount > describedRoutesMax)
            add(formatText(
                I18n::tr("%1 more routes are not described."), {std::to_string(m_routeCount - describedRoutesMax)}));
        for (const yaml::Node& rule : yaml::itemsOf(yaml::memberOf(&m_scrap.completed, "inhibit_rules")))
            add(rule.line,
                yaml::itemsOf(yaml::memberOf(&rule, "equal")).empty()
                    ? I18n::tr("This rule has no equal, so one source alert inhibits all target alerts.")
                    : I18n::tr("This rule also inhibits if neither alert has the labels under equal."));
    }

    void describeRules()
    {
        deploy::PrometheusSetup setup;
        deploy::addRules(m_scrap.completed, m_scrap.location.file, setup);
        for (const deploy::AlertRule& alert :
            std::span(setup.alerts).first(std::min(setup.alerts.size(), describedRoutesMax)))
            add(alert.location.line,
                formatText(I18n::tr("%1 fires when its expression has been true for %2. Routes can match the labels of "
                                    "its series, and %3."),
                    {alert.name.value, formatDuration(alert.forDuration.value_or(Duration{})),
                        formatLabels(alert.labels, "alertname=\"" + alert.name.value + "\"")}));
    }

    void describeSelection()
    {
        add(formatText(I18n::tr("It takes effect only if a server's selectors match its namespace and its labels %1. "
                                "kube-prometheus-stack selects by the label release, unless its values say otherwise."),
            {formatLabels(m_scrap.labels)}));
    }

    void describeNamespaceMatcher()
    {
        add(formatText(I18n::tr("By default, the operator lets it take only alerts with the label namespace=\"%1\". "
                                "alertmanagerConfigMatcherStrategy: {type: None} in the Alertmanager lifts that."),
            {m_scrap.nameSpace.empty() ? "…" : m_scrap.nameSpace}));
        add(I18n::tr("It takes effect only if the Alertmanager's alertmanagerConfigSelector and "
                     "alertmanagerConfigNamespaceSelector choose it."));
        const yaml::Node* routes = yaml::memberOf(yaml::memberOf(&m_scrap.completed, "route"), "routes");
        for (const yaml::Node& top : yaml::itemsOf(routes))
            if (yaml::memberOf(&top, "receiver") == nullptr)
                add(top.line, I18n::tr("Its top route has no receiver, so the operator skips the whole resource."));
    }

    void describeSecrets()
    {
        std::set<std::string> names;
        collectSecretNames(m_scrap.completed, names);
        if (!names.empty())
            add(formatText(
                I18n::tr("The operator skips it unless these Secrets and keys exist in its namespace: %1. The "
                         "operator's log says so."),
                {joined(names)}));
    }

private:
    /// Collects "name/key" from the paths that references to Secrets were converted to.
    static void collectSecretNames(const yaml::Node& node, std::set<std::string>& out)
    {
        constexpr std::string_view folder = "/etc/alertmanager/secrets/";
        if (node.scalar.starts_with(folder))
            out.insert(node.scalar.substr(folder.size()));
        for (const yaml::Node& item : node.items)
            collectSecretNames(item, out);
        for (const yaml::Member& member : node.members)
            collectSecretNames(member.value, out);
    }

    static std::string formatLabels(const std::map<std::string, std::string>& labels, std::string first = {})
    {
        for (const auto& [name, value] : labels)
            first += (first.empty() ? "" : ", ") + name + "=\"" + value + "\"";
        return "{" + first + "}";
    }

    std::string describeTiming(const deploy::DeployedRoute& route) const
    {
        if (!m_knowsInheritedValues || route.groupInterval <= Duration{})
            return {};
        // Alertmanager tests repeat_interval only when it flushes the group.
        const Duration repeat =
            (route.repeatInterval + route.groupInterval - Duration{1}) / route.groupInterval * route.groupInterval;
        const std::string out = " " +
            formatText(
                I18n::tr("They wait %1 at first. Changes are sent at most every %2, and reminders about every %3."),
                {formatDuration(route.groupWait), formatDuration(route.groupInterval), formatDuration(repeat)});
        return repeat <= alertmanager::defaultRetention
            ? out
            : out + " " + I18n::tr("Reminders come after 5 days, unless --data.retention is longer.");
    }

    void describeMatchers(const deploy::DeployedRoute& route)
    {
        for (const model::Matcher& matcher : route.matchers)
            if (const std::string& value = matcher.value();
                matcher.type() == model::Matcher::Type::Equal && (value.contains('|') || value.contains(".*")))
                add(route.location.line,
                    formatText(I18n::tr("%1 matches only exactly this text. For a pattern, use =~ or match_re."),
                        {matcher.toString()}));
    }

    /// Returns true if a child takes every alert, so that none is left for `route` itself.
    bool describeChildren(const deploy::AlertmanagerSetup& setup, const deploy::DeployedRoute& route,
        const std::vector<std::string>& matchers)
    {
        const auto takesAll = [](const deploy::DeployedRoute& child) {
            return child.areMatchersKnown && child.matchers.empty();
        };
        for (auto child = route.routes.begin(); child != route.routes.end(); ++child) {
            describeRoute(setup, *child, matchers);
            if (!takesAll(*child) || child->continues || child + 1 == route.routes.end())
                continue;
            add((child + 1)->location.line,
                formatText(I18n::tr("No alert reaches this route or later ones, because the one at line %1 takes all, "
                                    "and has no continue."),
                    {std::to_string(child->location.line)}));
            std::for_each(child + 1, route.routes.end(), [&](const auto& later) { describeMatchers(later); });
            break;
        }
        return std::ranges::any_of(route.routes, takesAll);
    }

    void describeRoute(
        const deploy::AlertmanagerSetup& setup, const deploy::DeployedRoute& route, std::vector<std::string> matchers)
    {
        for (const model::Matcher& matcher : route.matchers)
            matchers.push_back(matcher.toString());
        describeMatchers(route);
        if (describeChildren(setup, route, matchers) || route.receiver.location.line == 0 || !route.areMatchersKnown ||
            ++m_routeCount > describedRoutesMax)
            return;
        std::string text = matchers.empty()
            ? formatText(I18n::tr("All alerts that are left go to %1."), {route.receiver.value})
            : formatText(I18n::tr("Alerts with {%1} go to %2, unless another route takes them first."),
                  {joined(matchers), route.receiver.value});
        const deploy::DeployedReceiver* receiver = setup.receiver(route.receiver.value);
        const bool isDefined = receiver != nullptr && receiver->name.location.line > 0;
        if (isDefined && receiver->integrations.empty())
            text += " " + I18n::tr("That receiver notifies nobody.");
        else if (!isDefined && isDiscardReceiverName(route.receiver.value))
            text += " " + I18n::tr("A receiver of that name usually notifies nobody.");
        else
            text += describeTiming(route);
        if (route.continues)
            text += " " + I18n::tr("Later routes can notify about them again, because of continue.");
        add(route.location.line > 0 ? route.location.line : route.receiver.location.line, text);
    }

    const Scrap& m_scrap;
    std::vector<std::string>& m_out;
    bool m_knowsInheritedValues = false; ///< True if the scrap has the root route.
    std::size_t m_routeCount = 0;
};

void addConclusions(const Scrap& scrap, bool hasServer, std::vector<std::string>& out)
{
    using enum Scrap::Kind;
    ConclusionWriter writer(scrap, out);
    if (scrap.kind == AlertmanagerConfig && !hasServer)
        writer.describeNamespaceMatcher();
    if (scrap.kind == AlertmanagerConfig)
        writer.describeSecrets();
    if ((scrap.kind == RuleResource || scrap.kind == Monitor) && !hasServer)
        writer.describeSelection();
    if (scrap.kind == Rules || scrap.kind == RuleResource)
        writer.describeRules();
    else if (scrap.kind != PrometheusConfiguration && !scrap.completed.isNull())
        writer.describeRouting();
    else if (scrap.kind == HelmValues && !hasServer)
        writer.add(
            I18n::tr("Unless other values say so, kube-prometheus-stack and the chart prometheus run one replica "
                     "of each server, and their default receiver notifies nobody."));
}

} // namespace

ScrapReport checkScraps(const deploy::DeploymentInput& input)
{
    constexpr std::size_t scrapsBesideServersMax = 3;
    const bool hasServers = std::ranges::any_of(
        input.deployment.servers, [](const auto& server) { return server.kind != deploy::ServerKind::Other; });
    ScrapReport out;
    if (hasServers && input.individualFiles.empty())
        return out;
    auto scraps = deploy::findScraps(input);
    std::erase_if(
        scraps, [&](const Scrap& scrap) { return hasServers && !input.individualFiles.contains(scrap.location.file); });
    if (hasServers && scraps.size() > scrapsBesideServersMax)
        return out;
    for (const Scrap& scrap : scraps) {
        const bool hasServer = hasServers && (scrap.isInManifest || input.usedFiles.contains(scrap.location.file));
        addConclusions(scrap, hasServer, out.conclusions);
        if (hasServer)
            continue;
        out.gaps.push_back(deploy::describeScrap(scrap));
        if (!scrap.completed.isNull())
            std::ranges::move(findScrapProblems(scrap), std::back_inserter(out.findings));
    }
    return out;
}

} // namespace halab::lint
