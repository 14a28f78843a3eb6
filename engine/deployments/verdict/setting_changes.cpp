#include "verdict/setting_changes.h"

#include "base/edit/yaml_nodes.h"
#include "base/gotext.h"
#include "base/yaml_writer.h"
#include "convert/server_node.h"
#include "deploy/sources/source.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::verdict {

namespace {

using yaml::ensureMember, yaml::setScalar;

void setKey(yaml::Node& map, const SettingChange& change) { setScalar(ensureMember(map, change.key), change.value); }

void changeRoutes(yaml::Node& route, std::string receiver, const SettingChange& change)
{
    if (const std::string own = memberText(&route, "receiver"); !own.empty())
        receiver = own;
    if (receiver == change.subject)
        setKey(route, change);
    if (yaml::memberOf(&route, "routes") != nullptr)
        for (yaml::Node& child : ensureMember(route, "routes").items)
            changeRoutes(child, receiver, change);
}

void changeFirstRoute(yaml::Node& root, const SettingChange& change)
{
    const std::string matcher = "alertname=" + goQuote(change.alert);
    yaml::Node& routes = ensureMember(root, "routes");
    routes.kind = yaml::Node::Kind::Sequence;
    const auto isOwnRoute = [&](const yaml::Node& route) {
        const auto& matchers = yaml::itemsOf(yaml::memberOf(&route, "matchers"));
        return matchers.size() == 1 && matchers.front().scalar == matcher;
    };
    if (routes.items.empty() || !isOwnRoute(routes.items.front())) {
        const auto route = yaml::load(
            "{matchers: [" + yaml::quoteScalar(matcher) + "], receiver: " + yaml::quoteScalar(change.subject) + "}",
            {});
        if (!route)
            return;
        routes.items.insert(routes.items.begin(), *route);
    }
    setKey(routes.items.front(), change);
}

void changeRules(yaml::Node& groups, const SettingChange& change)
{
    for (yaml::Node& group : groups.items) {
        bool hasRule = false;
        for (yaml::Node& rule : ensureMember(group, "rules").items) {
            const bool isSubject = memberText(&rule, "alert") == change.subject;
            hasRule = hasRule || isSubject;
            if (isSubject && change.scope == SettingChange::Scope::Rule)
                setKey(rule, change);
        }
        if (hasRule && change.scope == SettingChange::Scope::RuleGroup)
            setKey(group, change);
    }
}

void changeJob(yaml::Node& jobs, const SettingChange& change)
{
    for (yaml::Node& job : jobs.items)
        if (memberText(&job, "job_name") == change.subject)
            setKey(job, change);
}

void changeFile(std::string& text, const SettingChange& change)
{
    using enum SettingChange::Scope;
    const char* section = change.scope == Route || change.scope == NewRoute ? "route"
        : change.scope == Global || change.scope == Job                     ? "scrape_configs"
                                                                            : "groups";
    const deploy::SourceDocument document = deploy::makeDocument(text, {});
    if (yaml::memberOf(document.root.get(), section) == nullptr)
        return;
    yaml::Node root = *document.root;
    if (change.scope == Global)
        setKey(ensureMember(root, "global"), change);
    else if (change.scope == Job)
        changeJob(ensureMember(root, section), change);
    else if (change.scope == Route)
        changeRoutes(ensureMember(root, section), {}, change);
    else if (change.scope == NewRoute)
        changeFirstRoute(ensureMember(root, section), change);
    else
        changeRules(ensureMember(root, section), change);
    text = yaml::toBlockYaml(root);
}

} // namespace

drill::DrillCluster withSettings(drill::DrillCluster cluster, const std::vector<SettingChange>& changes)
{
    using enum SettingChange::Scope;
    for (const SettingChange& change : changes) {
        const bool isForAlertmanager =
            change.scope == AlertmanagerFlag || change.scope == Route || change.scope == NewRoute;
        for (lab::NodeSpec& node : cluster.nodes) {
            if (node.kind != (isForAlertmanager ? lab::NodeKind::Alertmanager : lab::NodeKind::Prometheus))
                continue;
            if (change.scope == AlertmanagerFlag || change.scope == PrometheusFlag)
                convert::setFlag(node, change.key, {change.value});
            else
                for (auto& [path, text] : node.files)
                    changeFile(text, change);
        }
    }
    return cluster;
}

} // namespace halab::verdict
