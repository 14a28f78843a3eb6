// Builds the configuration of an operator-managed Alertmanager from its Secret and AlertmanagerConfig resources.

#include "alertmanager/config/config.h"
#include "alertmanager/config/schema.h"
#include "base/edit/yaml_nodes.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml_writer.h"
#include "deploy/fields/tables.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/kubernetes/operator/alertmanager_configs.h"
#include "deploy/sources/kubernetes/operator/operator.h"
#include "deploy/sources/kubernetes/operator/operator_keys.h"
#include "promql/ast.h"
#include "promql/functions.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

using yaml::Node;

constexpr std::string_view operatorConfigPath = "/etc/alertmanager/config_out/alertmanager.env.yaml";
/// The Alertmanager configuration that prometheus-operator uses if no Secret provides one.
constexpr std::string_view operatorDefaultConfig = "{route: {receiver: 'null'}, receivers: [{name: 'null'}]}";

/// Returns true if the operator restricts the AlertmanagerConfig `configuration` to alerts from its own namespace.
bool hasNamespaceMatcher(const Manifest& alertmanager, const Manifest& configuration)
{
    const std::string strategy =
        memberText(memberAt(alertmanager.root.get(), "spec.alertmanagerConfigMatcherStrategy"), "type");
    const bool isSameNamespace = configuration.nameSpace == alertmanager.nameSpace;
    return strategy != "None" && !(strategy == "OnNamespaceExceptForAlertmanagerNamespace" && isSameNamespace);
}

/// Returns true if `configuration` is the top-level AlertmanagerConfig named in `spec.alertmanagerConfiguration`. The
/// operator adds no matcher to it.
bool isBaseConfigOf(const Manifest& alertmanager, const Manifest& configuration)
{
    const std::string name = memberText(memberAt(alertmanager.root.get(), "spec.alertmanagerConfiguration"), "name");
    return !name.empty() && configuration.originalName == name &&
        mayBeSameNamespace(alertmanager.nameSpace, configuration.nameSpace);
}

/// Converts an AlertmanagerConfig to a fragment of alertmanager.yml. Unless `nameSpace` is empty, the fragment only
/// matches alerts from that namespace.
Node toConfigFragment(const Manifest& configuration, const std::string& nameSpace)
{
    Node out = convertAlertmanagerConfig(
        *memberOf(configuration.root.get(), "spec"), configuration.nameSpace + "/" + configuration.name + "/");
    if (nameSpace.empty())
        return out;
    if (memberOf(&out, "route") != nullptr)
        addNamespaceMatcher(ensureMember(out, "route"), "matchers", nameSpace);
    if (memberOf(&out, "inhibit_rules") != nullptr)
        for (Node& rule : ensureMember(out, "inhibit_rules").items)
            for (const auto* side : {"source_matchers", "target_matchers"})
                addNamespaceMatcher(rule, side, nameSpace);
    return out;
}

/// Parses a configuration fragment. Its route inherits missing settings from `parentRoute`, which may be nullptr.
AlertmanagerSetup readFragmentSetup(Node settings, const SourceLocation& location, const Node* parentRoute)
{
    Node& route = ensureMember(settings, "route");
    for (const auto* key : {"receiver", "group_by", "group_wait", "group_interval", "repeat_interval"})
        if (const auto* value = memberOf(parentRoute, key); value != nullptr && memberOf(&route, key) == nullptr) {
            Node inherited = *value;
            setPosition(inherited, route);
            ensureMember(route, key) = std::move(inherited);
        }
    return readAlertmanagerSetup(
        {.text = {}, .location = location, .root = std::make_shared<const Node>(std::move(settings))});
}

/// Merges `fragment` into `config` like the operator's AddAlertmanagerConfigs: its route is inserted at `position` with
/// `continue: true`. Without a route, only its inhibit rules are merged.
void mergeConfig(Node& config, Node fragment, std::size_t position)
{
    const bool hasRoute = memberOf(&fragment, "route") != nullptr;
    for (const std::string key : {"inhibit_rules", "receivers", "mute_time_intervals", "time_intervals"}) {
        const auto& items = itemsOf(memberOf(&fragment, key));
        if (items.empty() || (!hasRoute && key != "inhibit_rules"))
            continue;
        Node& list = ensureMember(config, key);
        list.kind = Node::Kind::Sequence;
        list.items.append_range(items);
    }
    if (!hasRoute)
        return;
    Node& route = ensureMember(fragment, "route");
    ensureMember(route, "continue") = parseSnippetAt("true", route);
    Node& routes = ensureMember(ensureMember(config, "route"), "routes");
    routes.kind = Node::Kind::Sequence;
    routes.items.insert(routes.items.begin() + static_cast<std::ptrdiff_t>(position), std::move(route));
}

/// Validates `fragment` with Alertmanager's configuration loader and returns the error message. Returns an empty string
/// if the fragment is valid or still has "${" placeholders.
std::string validateFragment(const Node& fragment, const Node* global)
{
    Node config = parseSnippetAt(operatorDefaultConfig, fragment);
    if (global != nullptr)
        ensureMember(config, "global") = *global;
    mergeConfig(config, fragment, 0);
    const std::string text = toBlockYaml(config);
    const auto loaded = alertmanager::loadConfig(text, {}, alertmanager::newestRelease());
    if (loaded || text.contains("${"))
        return {};
    std::string out = loaded.error().message;
    std::ranges::replace(out, '\n', ' ');
    return out;
}

/// Assembles the configuration of one Alertmanager resource and stores it in the server.
class OperatorConfigReader {
public:
    OperatorConfigReader(ClusterContext& site, const Manifest& manifest, DeployedServer& server)
        : m_cluster(site.cluster)
        , m_ignoredSettings(site.deployment.ignoredSettings)
        , m_manifest(manifest)
        , m_spec(memberOf(manifest.root.get(), "spec"))
        , m_server(server)
    {
    }

    void read()
    {
        ServerFile file;
        file.path = operatorConfigPath;
        file.document.known = false;
        file.mountLocation = m_server.location;
        if (const auto* base = memberAt(m_spec, "alertmanagerConfiguration.name"))
            loadBaseConfig(*base);
        else
            loadSecret(file.document);
        if (m_mergedConfig.kind != Node::Kind::Map)
            m_mergedConfig = parseSnippetAt(operatorDefaultConfig, *m_manifest.root);
        for (const Manifest* manifest : selectedConfigs())
            mergeResource(*manifest);
        m_server.areFilesKnown = file.document.known;
        m_server.files.push_back(std::move(file));
        if (m_mergedResources.empty())
            return;
        m_server.operatorGeneratedFiles = m_server.files;
        const SourceLocation location =
            m_server.alertmanager ? m_server.alertmanager->location : m_mergedResources.front()->location;
        m_server.operatorGeneratedFiles.back().document =
            makeDocument("# As prometheus-operator merges it with the AlertmanagerConfig " +
                    joined(m_mergedResources, ", ", &Manifest::name) + ".\n" + toBlockYaml(m_mergedConfig),
                {.file = location.file}); // generated, so no line number
    }

private:
    void addGap(Gap::Reason reason, const SourceLocation& location, std::string text,
        ServerAspect aspect = ServerAspect::Configuration)
    {
        m_server.gaps.push_back({.reason = reason, .aspect = aspect, .location = location, .text = std::move(text)});
    }

    void addIgnored(IgnoredSetting::Reason reason, const Manifest& resource)
    {
        m_ignoredSettings.push_back({.reason = reason,
            .key = {.value = resource.name, .location = resource.location},
            .subject = m_manifest.name});
    }

    void loadSecret(SourceDocument& document)
    {
        const std::string configSecret = memberText(m_spec, "configSecret");
        const std::string name = configSecret.empty() ? "alertmanager-" + m_manifest.name : configSecret;
        const auto* secret = m_cluster.find("Secret", m_manifest.nameSpace, name);
        auto files = secret != nullptr ? filesOf(*secret) : std::map<std::string, SourceDocument>();
        if (!files.empty() && !files.contains("alertmanager.yaml") &&
            std::ranges::none_of(files, [](const auto& file) { return isTemplate(file.first); })) {
            addIgnored(IgnoredSetting::Reason::SecretWithoutKey, *secret);
            files["alertmanager.yaml"] =
                makeDocument(std::string(operatorDefaultConfig), {.file = secret->location.file});
        }
        for (auto& [key, file] : files) {
            if (key == "alertmanager.yaml")
                document = std::move(file);
            else
                m_server.files.push_back({.path = "/etc/alertmanager/config/" + key,
                    .document = std::move(file),
                    .mountLocation = m_server.location});
        }
        if (!document.known) {
            addGap(Gap::Reason::Unknown, m_server.location,
                formatText(
                    I18n::tr("Its configuration is in the Secret %1, which is not among the files, or is encrypted."),
                    {name}));
            m_server.gaps.back().missingInput = formatText(I18n::tr("the Secret %1"), {name});
        } else if (secret->hasNameSuffixHash) {
            addGap(Gap::Reason::Assumed, secret->location,
                formatText(I18n::tr("kustomize appends a hash to the name of the Secret %1. HA Lab assumes that the "
                                    "operator still finds it. disableNameSuffixHash makes sure."),
                    {name}));
        }
        if (!document.root)
            return;
        m_mergedConfig = *document.root;
        m_server.alertmanager = readAlertmanagerSetup(document, m_server.alertmanagerRelease());
    }

    /// Loads the AlertmanagerConfig resource `name` as the Alertmanager's top-level configuration. The Prometheus
    /// Operator uses such a resource instead of the configuration Secret.
    void loadBaseConfig(const Node& name)
    {
        const auto* base = m_cluster.find("AlertmanagerConfig", m_manifest.nameSpace, name.scalar);
        if (base == nullptr || memberAt(base->root.get(), "spec.route") == nullptr) {
            addGap(Gap::Reason::Unknown, locationOf(name, m_manifest.location.file),
                formatText(I18n::tr("Its configuration is the AlertmanagerConfig %1, which is not among the files."),
                    {name.scalar}));
            m_server.gaps.back().missingInput = "AlertmanagerConfig " + name.scalar;
            return;
        }
        m_mergedConfig = toConfigFragment(*base, {});
        m_server.alertmanager = readFragmentSetup(m_mergedConfig, base->location, nullptr);
        if (const auto* global = memberAt(m_spec, "alertmanagerConfiguration.global"))
            ensureMember(m_mergedConfig, "global") = convertGlobalConfig(*global);
        if (const auto error = validateFragment(m_mergedConfig, memberOf(&m_mergedConfig, "global")); !error.empty())
            addGap(Gap::Reason::Unreadable, base->location,
                formatText(I18n::tr("Alertmanager refuses what this AlertmanagerConfig says: %1"), {error}));
        m_mergedResources.push_back(base);
    }

    /// Returns the AlertmanagerConfigs that the Alertmanager resource's selectors match, in the operator's order.
    /// Records each of the remaining AlertmanagerConfigs as skipped or unknown input (a Gap).
    std::vector<const Manifest*> selectedConfigs()
    {
        std::vector<const Manifest*> out;
        for (const Manifest& manifest : m_cluster.objects) {
            if (manifest.kind != "AlertmanagerConfig" || memberAt(manifest.root.get(), "spec") == nullptr ||
                isBaseConfigOf(m_manifest, manifest))
                continue;
            const Tristate isSelected = selectsResource(m_cluster, m_manifest, "alertmanagerConfig", manifest);
            if (isSelected == Tristate::Yes)
                out.push_back(&manifest);
            else if (isSelected == Tristate::Unknown)
                addGap(Gap::Reason::Unknown, manifest.location,
                    I18n::tr(
                        "This AlertmanagerConfig is left out. The files do not show whether the selectors choose it."));
            else
                addGap(Gap::Reason::Skipped, manifest.location,
                    I18n::tr(
                        "This AlertmanagerConfig is left out, because the Alertmanager's selectors do not choose it."),
                    ServerAspect::Other);
        }
        std::ranges::stable_sort(
            out, {}, [](const Manifest* manifest) { return manifest->nameSpace + "/" + manifest->name; });
        return out;
    }

    /// Returns why the operator does not apply `configuration`, or an empty string if it does.
    std::string explainRejection(const Manifest& configuration, const Node& fragment) const
    {
        if (const Node* reference =
                findMissingSecretKey(m_cluster, configuration, memberAt(configuration.root.get(), "spec.receivers")))
            return formatText(I18n::tr("This AlertmanagerConfig is left out, because the Secret %1 has no key %2."),
                {memberText(reference, "name"), memberText(reference, "key")});
        for (const Node& receiver : itemsOf(memberOf(&fragment, "receivers")))
            for (const alertmanager::IntegrationKind& kind : alertmanager::integrationKinds())
                if (m_server.version && m_server.version < Version{.minor = kind.since} &&
                    !itemsOf(memberOf(&receiver, kind.key)).empty())
                    return formatText(
                        I18n::tr("This AlertmanagerConfig is left out, because %1 needs Alertmanager 0.%2."),
                        {kind.type, std::to_string(kind.since)});
        const std::string error = validateFragment(fragment, memberOf(&m_mergedConfig, "global"));
        return error.empty()
            ? error
            : formatText(I18n::tr("This AlertmanagerConfig is left out, because Alertmanager refuses what it says: %1"),
                  {error});
    }

    void mergeResource(const Manifest& configuration)
    {
        if (const auto* route = memberAt(configuration.root.get(), "spec.route");
            route != nullptr && route->kind == Node::Kind::Map && memberOf(route, "receiver") == nullptr)
            return addIgnored(IgnoredSetting::Reason::RouteWithoutReceiver, configuration);
        const bool hasMatcher = hasNamespaceMatcher(m_manifest, configuration);
        const auto& nameSpace = configuration.nameSpace.empty() ? m_manifest.nameSpace : configuration.nameSpace;
        Node fragment = toConfigFragment(configuration, hasMatcher ? nameSpace : std::string());
        if (std::string reason = explainRejection(configuration, fragment); !reason.empty())
            return addGap(Gap::Reason::Unreadable, configuration.location, std::move(reason));
        if (hasMatcher && configuration.nameSpace.empty())
            addGap(Gap::Reason::Assumed, configuration.location,
                nameSpace.empty()
                    ? I18n::tr(
                          "It takes only alerts of its own namespace, which no file names. Here it takes all alerts.")
                    : formatText(
                          I18n::tr(
                              "It takes only alerts of its own namespace, which it does not name. HA Lab assumes %1."),
                          {nameSpace}));
        std::ranges::move(fields::alertmanagerConfigResource().findGaps(
                              memberOf(configuration.root.get(), "spec"), configuration.location.file),
            std::back_inserter(m_server.gaps));
        const bool hasRoute = memberOf(&fragment, "route") != nullptr;
        if (auto& setup = m_server.alertmanager; setup && hasRoute) {
            auto fragmentSetup =
                readFragmentSetup(fragment, configuration.location, memberOf(&m_mergedConfig, "route"));
            fragmentSetup.route.continues = true;
            setup->route.routes.insert(setup->route.routes.begin() + static_cast<std::ptrdiff_t>(m_insertedRouteCount),
                std::move(fragmentSetup.route));
            std::ranges::move(fragmentSetup.receivers, std::back_inserter(setup->receivers));
        }
        mergeConfig(m_mergedConfig, std::move(fragment), m_insertedRouteCount);
        m_insertedRouteCount += hasRoute ? 1 : 0;
        m_mergedResources.push_back(&configuration);
    }

    const ManifestCluster& m_cluster;
    std::vector<IgnoredSetting>& m_ignoredSettings;
    const Manifest& m_manifest;
    const Node* m_spec;
    DeployedServer& m_server;
    Node m_mergedConfig;
    std::vector<const Manifest*> m_mergedResources;
    /// The number of routes from AlertmanagerConfig resources merged so far. They are inserted before the routes of the
    /// base configuration.
    std::size_t m_insertedRouteCount = 0;
};

/// Returns true if the result of `expression` may have the label `namespace`.
bool mayHaveNamespace(const promql::Expr& expression)
{
    if (expression.as<promql::VectorSelector>() != nullptr)
        return true;
    if (const auto* call = expression.as<promql::Call>();
        call != nullptr && std::string_view(call->function->name).starts_with("label_"))
        return true;
    const auto* aggregate = expression.as<promql::Aggregate>();
    if (aggregate != nullptr && aggregate->parameter == nullptr && // topk and others keep or add labels
        std::ranges::contains(aggregate->grouping, std::string("namespace")) == aggregate->without)
        return false;
    const auto children = promql::childrenOf(expression);
    return std::ranges::any_of(children, [](const promql::ExprPtr* child) { return mayHaveNamespace(**child); });
}

/// Returns the alerts that cannot have a `namespace` label: not from their rule, the external labels or their series.
std::vector<const AlertRule*> findAlertsWithoutNamespace(const PrometheusSetup& setup)
{
    std::vector<const AlertRule*> out;
    for (const AlertRule& alert : setup.alerts) {
        if (alert.labels.contains("namespace") || setup.externalLabels.contains("namespace"))
            continue;
        if (const auto expression = promql::parseOfAnyRelease(alert.expression.value);
            expression && !mayHaveNamespace(*expression))
            out.push_back(&alert);
    }
    return out;
}

/// Records the routes of the AlertmanagerConfig `configuration` that would match one of `alerts` if the operator did
/// not add a `namespace` matcher. `areAllAlerts` is true if Prometheus has no others.
void recordUnreachableRoutes(
    ClusterContext& site, const Manifest& configuration, const std::vector<const AlertRule*>& alerts, bool areAllAlerts)
{
    AlertmanagerSetup setup; // a match-all root with this route as its child
    setup.route.routes.push_back(
        readFragmentSetup(toConfigFragment(configuration, {}), configuration.location, nullptr).route);
    for (const AlertRule* alert : alerts) {
        auto labels = alert->labels;
        labels["alertname"] = alert->name.value;
        for (const DeployedRoute* route : setup.matchingRoutes(labels)) {
            const auto isSameEntry = [&](const IgnoredSetting& entry) {
                return entry.key.location == route->location && entry.subject == alert->name.value;
            };
            // A route without matchers is meant for the alerts of its namespace, unless there can be none.
            if ((areAllAlerts || !route->matchers.empty()) &&
                std::ranges::none_of(site.deployment.ignoredSettings, isSameEntry))
                site.deployment.ignoredSettings.push_back({.reason = IgnoredSetting::Reason::NamespaceMatcher,
                    .key = {.value = configuration.name, .location = route->location},
                    .subject = alert->name.value});
        }
    }
}

/// Returns the AlertmanagerConfigs with a route to which an Alertmanager of the cluster adds a `namespace` matcher.
std::vector<const Manifest*> findNamespacedRoutes(const ManifestCluster& cluster)
{
    std::vector<const Manifest*> out;
    for (const Manifest& alertmanager : cluster.objects) {
        if (alertmanager.group != operatorGroup || alertmanager.kind != "Alertmanager")
            continue;
        for (const Manifest& manifest : cluster.objects)
            if (manifest.kind == "AlertmanagerConfig" && memberAt(manifest.root.get(), "spec.route") != nullptr &&
                !isBaseConfigOf(alertmanager, manifest) && hasNamespaceMatcher(alertmanager, manifest) &&
                selectsResource(cluster, alertmanager, "alertmanagerConfig", manifest) == Tristate::Yes)
                out.push_back(&manifest);
    }
    return out;
}

} // namespace

Tristate selectsResource(
    const ManifestCluster& cluster, const Manifest& owner, std::string_view selectorPrefix, const Manifest& candidate)
{
    const auto* spec = memberOf(owner.root.get(), "spec");
    const auto* selector = spec == nullptr ? nullptr : spec->find(std::string(selectorPrefix) + "Selector");
    const auto* nameSpaces = spec == nullptr ? nullptr : spec->find(std::string(selectorPrefix) + "NamespaceSelector");
    if (selector == nullptr || selector->isNull())
        return Tristate::No;
    const Tristate isSelected = selects(selector, candidate.labels);
    if (isSelected == Tristate::No)
        return isSelected;
    if (nameSpaces == nullptr || nameSpaces->isNull())
        return mayBeSameNamespace(owner.nameSpace, candidate.nameSpace) ? isSelected : Tristate::No;
    if (nameSpaces->members.empty())
        return isSelected;
    auto labels = std::map<std::string, std::string>{{"kubernetes.io/metadata.name", candidate.nameSpace}};
    const auto* nameSpace = cluster.find("Namespace", {}, candidate.nameSpace);
    if (nameSpace != nullptr)
        labels.insert(nameSpace->labels.begin(), nameSpace->labels.end());
    const Tristate namespaceMatches = selects(nameSpaces, labels);
    if (namespaceMatches == Tristate::Yes)
        return isSelected;
    return nameSpace != nullptr ? namespaceMatches : Tristate::Unknown;
}

const yaml::Node* findMissingSecretKey(const ManifestCluster& cluster, const Manifest& owner, const yaml::Node* node)
{
    if (node == nullptr)
        return nullptr;
    if (const std::string key = memberText(node, "key"); !key.empty() && !isTrue(memberOf(node, "optional"))) {
        const Manifest* secret = cluster.find("Secret", owner.nameSpace, memberText(node, "name"));
        const auto files = secret != nullptr ? filesOf(*secret) : std::map<std::string, SourceDocument>();
        const auto mayBeKey = [&](const auto& file) { return file.first == key || isTemplate(file.first); };
        return files.empty() || isTemplate(key) || std::ranges::any_of(files, mayBeKey) ? nullptr : node;
    }
    for (const Node& item : node->items)
        if (const Node* found = findMissingSecretKey(cluster, owner, &item))
            return found;
    for (const auto& [name, value] : node->members)
        if (const Node* found = name.scalar == "configMap" ? nullptr : findMissingSecretKey(cluster, owner, &value))
            return found;
    return nullptr;
}

void addOperatorConfiguration(ClusterContext& site, const Manifest& manifest, DeployedServer& server)
{
    OperatorConfigReader(site, manifest, server).read();
    const SourceDocument& document = server.files.back().document;
    if (!document.root || memberAt(manifest.root.get(), "spec.alertmanagerConfigSelector") == nullptr)
        return;
    if (const Node* key = findKeyRefusedByOperator(*document.root, OperatorRelease::Current))
        site.deployment.ignoredSettings.push_back({.reason = IgnoredSetting::Reason::RefusedByOperator,
            .key = scalarOf(key, document.location.file),
            .subject = manifest.name});
}

void recordNamespaceMismatches(ClusterContext& site)
{
    const auto configurations = findNamespacedRoutes(site.cluster);
    const bool hasChartRules = std::ranges::contains(site.cluster.gaps, "defaultRules", &Gap::key);
    for (const DeployedServer& server : site.deployment.servers) {
        if (configurations.empty() || server.site != site.cluster.site || !server.prometheus ||
            memberText(server.platform.operatorSpec.get(), "enforcedNamespaceLabel") == "namespace")
            continue;
        const PrometheusSetup& setup = *server.prometheus;
        const auto alerts = findAlertsWithoutNamespace(setup);
        const bool areAllAlerts = setup.areRulesKnown && !hasChartRules && alerts.size() == setup.alerts.size();
        for (std::size_t i = 0; !alerts.empty() && i < configurations.size(); ++i)
            recordUnreachableRoutes(site, *configurations[i], alerts, areAllAlerts);
    }
}

} // namespace halab::deploy::kubernetes
