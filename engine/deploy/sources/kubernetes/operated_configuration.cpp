// Builds the configuration of an operator-managed Alertmanager from its Secret and AlertmanagerConfig resources.

#include "alertmanager/config/config.h"
#include "base/text.h"
#include "base/words.h"
#include "deploy/sources/kubernetes/alertmanager_configs.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/kubernetes/operator.h"
#include "deploy/sources/kubernetes/patch.h"
#include "deploy/written_yaml.h"
#include "deploy/yaml_values.h"
#include "promql/ast.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

using yaml::Node;

constexpr std::string_view operatedFile = "/etc/alertmanager/config_out/alertmanager.env.yaml";
/// The configuration that the operator uses if there is no Secret.
constexpr std::string_view operatorsOwn = "{route: {receiver: 'null'}, receivers: [{name: 'null'}]}";

/// Returns true if the operator restricts the AlertmanagerConfig `configuration` to alerts from its own namespace.
bool hasNamespaceMatcher(const Manifest& alertmanager, const Manifest& configuration)
{
    const std::string strategy =
        memberText(memberAt(alertmanager.root.get(), "spec.alertmanagerConfigMatcherStrategy"), "type");
    const bool isItsOwn = configuration.nameSpace == alertmanager.nameSpace;
    return strategy != "None" && !(strategy == "OnNamespaceExceptForAlertmanagerNamespace" && isItsOwn);
}

/// Returns true if `configuration` is the top-level AlertmanagerConfig named in `spec.alertmanagerConfiguration`. The
/// operator adds no matcher to it.
bool isBaseOf(const Manifest& alertmanager, const Manifest& configuration)
{
    const std::string name = memberText(memberAt(alertmanager.root.get(), "spec.alertmanagerConfiguration"), "name");
    return !name.empty() && configuration.writtenName == name &&
        mayBeSameNamespace(alertmanager.nameSpace, configuration.nameSpace);
}

/// Converts an AlertmanagerConfig to a fragment of alertmanager.yml. Unless `nameSpace` is empty, the fragment only
/// matches alerts from that namespace.
Node settingsOfConfig(const Manifest& configuration, const std::string& nameSpace)
{
    Node out = asSettings(
        *memberOf(configuration.root.get(), "spec"), configuration.nameSpace + "/" + configuration.name + "/");
    if (nameSpace.empty())
        return out;
    if (memberOf(&out, "route") != nullptr)
        addNamespaceMatcher(memberFor(out, "route"), "matchers", nameSpace);
    if (memberOf(&out, "inhibit_rules") != nullptr)
        for (Node& rule : memberFor(out, "inhibit_rules").items)
            for (const auto* side : {"source_matchers", "target_matchers"})
                addNamespaceMatcher(rule, side, nameSpace);
    return out;
}

/// Parses a configuration fragment. Its route inherits missing settings from `parentRoute`, which may be nullptr.
AlertmanagerSetup setupOf(Node settings, const Place& place, const Node* above)
{
    Node& route = memberFor(settings, "route");
    for (const auto* key : {"receiver", "group_by", "group_wait", "group_interval", "repeat_interval"})
        if (const auto* value = memberOf(above, key); value != nullptr && memberOf(&route, key) == nullptr) {
            Node inherited = *value;
            putAt(inherited, route);
            memberFor(route, key) = std::move(inherited);
        }
    return readAlertmanagerSetup(
        {.text = {}, .place = place, .root = std::make_shared<const Node>(std::move(settings))});
}

/// Merges `fragment` into `config` like the operator's AddAlertmanagerConfigs: its route is inserted at `position` with
/// `continue: true`. Without a route, only its inhibit rules are merged.
void mergeConfig(Node& whole, Node part, std::size_t position)
{
    const bool hasRoute = memberOf(&part, "route") != nullptr;
    for (const std::string key : {"inhibit_rules", "receivers", "mute_time_intervals", "time_intervals"}) {
        const auto& items = itemsOf(memberOf(&part, key));
        if (items.empty() || (!hasRoute && key != "inhibit_rules"))
            continue;
        Node& list = memberFor(whole, key);
        list.kind = Node::Kind::Sequence;
        list.items.insert(list.items.end(), items.begin(), items.end());
    }
    if (!hasRoute)
        return;
    Node& route = memberFor(part, "route");
    memberFor(route, "continue") = written("true", route);
    Node& routes = memberFor(memberFor(whole, "route"), "routes");
    routes.kind = Node::Kind::Sequence;
    routes.items.insert(routes.items.begin() + static_cast<std::ptrdiff_t>(position), std::move(route));
}

/// Returns the error with which Alertmanager would reject `fragment`, or an empty string if it is valid or still has
/// placeholders.
std::string refusalOf(const Node& part, const Node* global)
{
    Node whole = written(operatorsOwn, part);
    if (global != nullptr)
        memberFor(whole, "global") = *global;
    mergeConfig(whole, part, 0);
    const std::string text = writtenYaml(whole);
    const auto loaded = alertmanager::loadConfig(text, {}, alertmanager::newestRelease());
    if (loaded || text.find("${") != std::string::npos)
        return {};
    std::string out = loaded.error().message;
    std::ranges::replace(out, '\n', ' ');
    return out;
}

/// Assembles the configuration of one Alertmanager resource and stores it in the server.
class ConfigurationReader {
public:
    ConfigurationReader(const Site& site, const Manifest& manifest, Server& server)
        : m_cluster(site.cluster)
        , m_manifest(manifest)
        , m_spec(memberOf(manifest.root.get(), "spec"))
        , m_server(server)
    {
    }

    void read()
    {
        File file;
        file.path = operatedFile;
        file.document.known = false;
        file.mount = m_server.place;
        if (const auto* base = memberAt(m_spec, "alertmanagerConfiguration.name"))
            takeBase(*base);
        else
            takeSecret(file.document);
        if (m_whole.kind != Node::Kind::Map)
            m_whole = written(operatorsOwn, *m_manifest.root);
        for (const Manifest* one : picked())
            take(*one);
        m_server.areFilesKnown = file.document.known;
        m_server.files.push_back(std::move(file));
        if (m_merged.empty())
            return;
        m_server.made = m_server.files;
        const Place place = m_server.alertmanager ? m_server.alertmanager->place : m_merged.front()->place;
        m_server.made.back().document = makeDocument("# As prometheus-operator merges it with the AlertmanagerConfig " +
                joined(m_merged, ", ", &Manifest::name) + ".\n" + writtenYaml(m_whole),
            {.file = place.file}); // generated, so no line number
    }

private:
    void note(Gap::Why why, const Place& place, std::string text, Aspect aspect = Aspect::Configuration)
    {
        m_server.gaps.push_back({.why = why, .aspect = aspect, .place = place, .text = std::move(text)});
    }

    void takeSecret(Document& document)
    {
        const std::string given = memberText(m_spec, "configSecret");
        const std::string name = given.empty() ? "alertmanager-" + m_manifest.name : given;
        const auto* secret = m_cluster.find("Secret", m_manifest.nameSpace, name);
        for (auto& [key, file] : secret != nullptr ? filesOf(*secret) : std::map<std::string, Document>()) {
            if (key == "alertmanager.yaml")
                document = std::move(file);
            else if (key.ends_with(".tmpl"))
                m_server.files.push_back(
                    {.path = "/etc/alertmanager/config/" + key, .document = std::move(file), .mount = m_server.place});
        }
        if (!document.known)
            note(Gap::Why::Unknown, m_server.place,
                filled(
                    Words::tr("Its configuration is in the Secret %1, which is not among the files, or is encrypted."),
                    {name}));
        if (!document.root)
            return;
        m_whole = *document.root;
        m_server.alertmanager = readAlertmanagerSetup(document, m_server.alertmanagerRelease());
    }

    /// Loads the top-level AlertmanagerConfig `name`. The operator then ignores the Secret.
    void takeBase(const Node& name)
    {
        const auto* base = m_cluster.find("AlertmanagerConfig", m_manifest.nameSpace, name.scalar);
        if (base == nullptr || memberAt(base->root.get(), "spec.route") == nullptr) {
            note(Gap::Why::Unknown, placeOf(name, m_manifest.place.file),
                filled(Words::tr("Its configuration is the AlertmanagerConfig %1, which is not among the files."),
                    {name.scalar}));
            return;
        }
        m_whole = settingsOfConfig(*base, {});
        m_server.alertmanager = setupOf(m_whole, base->place, nullptr);
        if (const auto* global = memberAt(m_spec, "alertmanagerConfiguration.global"))
            memberFor(m_whole, "global") = asGlobalSettings(*global);
        if (const auto why = refusalOf(m_whole, memberOf(&m_whole, "global")); !why.empty())
            note(Gap::Why::Unreadable, base->place,
                filled(Words::tr("Alertmanager refuses what this AlertmanagerConfig says: %1"), {why}));
        m_merged.push_back(base);
    }

    /// Returns the AlertmanagerConfigs that the selectors match, in the operator's order. Adds gaps for the others.
    std::vector<const Manifest*> picked()
    {
        std::vector<const Manifest*> out;
        for (const Manifest& one : m_cluster.objects) {
            if (one.kind != "AlertmanagerConfig" || memberAt(one.root.get(), "spec") == nullptr ||
                isBaseOf(m_manifest, one))
                continue;
            const Answer isPicked = picks(m_cluster, m_manifest, "alertmanagerConfig", one);
            if (isPicked == Answer::Yes)
                out.push_back(&one);
            else if (isPicked == Answer::Unknown)
                note(Gap::Why::Unknown, one.place,
                    Words::tr(
                        "This AlertmanagerConfig is left out. The files do not show whether the selectors choose it."));
            else
                note(Gap::Why::PassedOver, one.place,
                    Words::tr(
                        "This AlertmanagerConfig is left out, because the Alertmanager's selectors do not choose it."),
                    Aspect::Other);
        }
        std::ranges::stable_sort(out, {}, [](const Manifest* one) { return one->nameSpace + "/" + one->name; });
        return out;
    }

    void take(const Manifest& configuration)
    {
        const bool hasMatcher = hasNamespaceMatcher(m_manifest, configuration);
        const auto& nameSpace = configuration.nameSpace.empty() ? m_manifest.nameSpace : configuration.nameSpace;
        Node part = settingsOfConfig(configuration, hasMatcher ? nameSpace : std::string());
        if (const auto why = refusalOf(part, memberOf(&m_whole, "global")); !why.empty()) {
            note(Gap::Why::Unreadable, configuration.place,
                filled(Words::tr("This AlertmanagerConfig is left out, because Alertmanager refuses what it says: %1"),
                    {why}));
            return;
        }
        if (hasMatcher && configuration.nameSpace.empty())
            note(Gap::Why::Assumed, configuration.place,
                nameSpace.empty()
                    ? Words::tr(
                          "It takes only alerts of its own namespace, which no file names. Here it takes all alerts.")
                    : filled(
                          Words::tr(
                              "It takes only alerts of its own namespace, which it does not name. HA Lab assumes %1."),
                          {nameSpace}));
        const bool hasRoute = memberOf(&part, "route") != nullptr;
        if (auto& all = m_server.alertmanager; all && hasRoute) {
            auto one = setupOf(part, configuration.place, memberOf(&m_whole, "route"));
            one.route.continues = true;
            all->route.routes.insert(
                all->route.routes.begin() + static_cast<std::ptrdiff_t>(m_routes), std::move(one.route));
            std::ranges::move(one.receivers, std::back_inserter(all->receivers));
        }
        mergeConfig(m_whole, std::move(part), m_routes);
        m_routes += hasRoute ? 1 : 0;
        m_merged.push_back(&configuration);
    }

    const Cluster& m_cluster;
    const Manifest& m_manifest;
    const Node* m_spec;
    Server& m_server;
    Node m_whole;
    std::vector<const Manifest*> m_merged;
    std::size_t m_routes = 0; ///< Number of routes inserted before those of the base configuration.
};

bool hasSelector(const promql::Expr& expression)
{
    if (expression.as<promql::VectorSelector>() != nullptr)
        return true;
    const auto children = promql::childrenOf(expression);
    return std::ranges::any_of(children, [](const promql::ExprPtr* child) { return hasSelector(**child); });
}

/// Returns true if the alert certainly has no `namespace` label: none is configured, and its expression selects no
/// series.
bool hasNoNamespace(const AlertRule& alert, const PrometheusSetup& setup)
{
    if (alert.labels.contains("namespace") || setup.externalLabels.contains("namespace"))
        return false;
    const auto expression = promql::parseOfAnyRelease(alert.expression.value);
    return expression && !hasSelector(*expression);
}

/// Records the routes of `configuration` that would match an alert of `prometheus`, but miss it because it has no
/// namespace.
void findIn(Site& site, const Manifest& configuration, const PrometheusSetup& prometheus)
{
    AlertmanagerSetup setup; // a match-all root with this route as its child
    setup.route.routes.push_back(setupOf(settingsOfConfig(configuration, {}), configuration.place, nullptr).route);
    for (const AlertRule& alert : prometheus.alerts) {
        if (!hasNoNamespace(alert, prometheus))
            continue;
        auto labels = alert.labels;
        labels["alertname"] = alert.name.value;
        for (const Route* route : setup.routesOf(labels)) {
            const bool isKnown = std::ranges::any_of(site.deployment.ignored,
                [&](const Ignored& one) { return one.key.place == route->place && one.about == alert.name.value; });
            if (!route->matchers.empty() && !isKnown)
                site.deployment.ignored.push_back({.why = Ignored::Why::NamespaceMatcher,
                    .key = {.value = configuration.name, .place = route->place},
                    .about = alert.name.value});
        }
    }
}

} // namespace

Answer picks(const Cluster& cluster, const Manifest& owner, std::string_view what, const Manifest& candidate)
{
    const auto* spec = memberOf(owner.root.get(), "spec");
    const auto* selector = spec == nullptr ? nullptr : spec->find(std::string(what) + "Selector");
    const auto* nameSpaces = spec == nullptr ? nullptr : spec->find(std::string(what) + "NamespaceSelector");
    if (selector == nullptr || selector->isNull())
        return Answer::No;
    const Answer isPicked = selects(selector, candidate.labels);
    if (isPicked == Answer::No)
        return isPicked;
    if (nameSpaces == nullptr || nameSpaces->isNull())
        return mayBeSameNamespace(owner.nameSpace, candidate.nameSpace) ? isPicked : Answer::No;
    if (nameSpaces->members.empty())
        return isPicked;
    auto labels = std::map<std::string, std::string>{{"kubernetes.io/metadata.name", candidate.nameSpace}};
    const auto* nameSpace = cluster.find("Namespace", {}, candidate.nameSpace);
    if (nameSpace != nullptr)
        labels.insert(nameSpace->labels.begin(), nameSpace->labels.end());
    const Answer isThere = selects(nameSpaces, labels);
    if (isThere == Answer::Yes)
        return isPicked;
    return nameSpace != nullptr ? isThere : Answer::Unknown;
}

void addOperatedConfiguration(Site& site, const Manifest& manifest, Server& server)
{
    ConfigurationReader(site, manifest, server).read();
}

void findNamespaceMatchers(Site& site)
{
    for (const Manifest& alertmanager : site.cluster.objects) {
        if (alertmanager.group != operatorGroup || alertmanager.kind != "Alertmanager")
            continue;
        for (const Manifest& one : site.cluster.objects) {
            if (one.kind != "AlertmanagerConfig" || memberAt(one.root.get(), "spec.route") == nullptr ||
                isBaseOf(alertmanager, one) || !hasNamespaceMatcher(alertmanager, one) ||
                picks(site.cluster, alertmanager, "alertmanagerConfig", one) != Answer::Yes)
                continue;
            for (const Server& server : site.deployment.servers)
                if (server.site == site.cluster.site && server.prometheus)
                    findIn(site, one, *server.prometheus);
        }
    }
}

} // namespace halab::deploy::kubernetes
