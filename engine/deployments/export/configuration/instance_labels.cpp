// Keeps the label `instance` of a server whose address changes in an export. On Debian, the files have IP addresses so
// that no alert depends on name resolution, and the label keeps the server's name.

#include "base/text.h"
#include "base/yaml_access.h"
#include "export/configuration/prometheus_edits.h"
#include "export/configuration/reasons.h"
#include "lint/server_facts.h"
#include "promql/ast.h"
#include "promql/engine.h"

#include <algorithm>

namespace halab::exports {

namespace {

void addInstanceMatchers(const std::vector<model::Matcher>& matchers, std::vector<model::Matcher>& out)
{
    std::ranges::copy_if(
        matchers, std::back_inserter(out), [](const model::Matcher& matcher) { return matcher.name() == "instance"; });
}

/// Returns the matchers for `instance` in the user's alerting rules and routes.
std::vector<model::Matcher> findInstanceMatchers(const PrometheusConfigEditor& editor)
{
    std::vector<model::Matcher> out;
    for (std::size_t i = 0; editor.server.prometheus && i < editor.server.prometheus->alerts.size(); ++i) {
        const deploy::AlertRule& rule = editor.server.prometheus->alerts[i];
        const bool mayHaveMatcher = rule.expression.value.contains("instance") && !isAddedAlert(rule.name.value);
        if (const auto expression = mayHaveMatcher ? promql::parseOfAnyRelease(rule.expression.value) : nullptr)
            for (const promql::VectorSelector* selector : promql::allSelectors(*expression))
                addInstanceMatchers(selector->matchers, out);
    }
    for (const deploy::DeployedServer& server : editor.deployment.servers)
        if (server.alertmanager)
            for (const deploy::DeployedRoute* route : server.alertmanager->route.flattened())
                addInstanceMatchers(route->matchers, out);
    return out;
}

/// Returns a regular expression for `address`. Dots stay unescaped, so that the user can search for the address.
std::string patternForAddress(std::string address)
{
    replaceAll(address, "[", "\\[");
    replaceAll(address, "]", "\\]");
    return address;
}

/// Returns the value that `instance` should keep for the target at `address`, or an empty string if it can be the
/// address. `original` is what the input has in its place, and is empty if the export adds the target.
std::string chooseInstance(const ExportPlan& plan, const std::vector<model::Matcher>& matchers,
    const std::string& original, const std::string& address)
{
    const std::string host = lint::parseHostAndPort(original).host;
    const auto tellsApart = [&](const model::Matcher& matcher) {
        return matcher.matches(original) != matcher.matches(address);
    };
    if (!original.empty() && std::ranges::any_of(matchers, tellsApart))
        return original;
    if (plan.platform.hasMachines && original != address && original == serverInstanceAt(plan, address))
        return original;
    if (!plan.platform.isForDebian || original == address)
        return {};
    if (original.empty() || lint::isLoopback(host))
        return serverInstanceAt(plan, address);
    return lint::isIpLiteral(host) ? "" : original;
}

/// Returns the index of the relabelling rule that names the target at `address`, or std::nullopt.
std::optional<std::size_t> findNamingRule(const yaml::Node* rules, const std::string& address)
{
    const auto& items = yaml::itemsOf(rules);
    const auto found = std::ranges::find_if(items, [&](const yaml::Node& rule) {
        return memberText(&rule, "target_label") == "instance" &&
            memberText(&rule, "regex") == patternForAddress(address);
    });
    return found == items.end() ? std::nullopt : std::optional(static_cast<std::size_t>(found - items.begin()));
}

} // namespace

std::string serverInstanceAt(const ExportPlan& plan, const std::string& address)
{
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (const PlannedServer& member : group->members)
            if (group->addressOf(member) == address)
                return member.name + ":" + std::to_string(defaultWebPort(group->kind));
    return {};
}

Status PrometheusConfigEditor::keepInstanceLabels()
{
    const auto matchers = findInstanceMatchers(*this);
    for (std::size_t job = 0; job < yaml::itemsOf(file.at({"scrape_configs"})).size(); ++job) {
        const deploy::YamlPath path = deploy::YamlPath{"scrape_configs"} / job, list = path / "relabel_configs";
        const yaml::Node* rules = file.at(path)->find("relabel_configs");
        if (rules != nullptr && (rules != file.at(list) || rules->anchorLine != 0 || file.hasAnchor(*rules)))
            continue; // other jobs share the list
        const std::string name = memberText(file.at(path), "job_name");
        std::vector<std::string> addresses;
        for (const yaml::Node& group : yaml::itemsOf(file.at(path / "static_configs")))
            for (const yaml::Node& target : yaml::itemsOf(yaml::memberOf(&group, "targets")))
                if (memberAt(&group, "labels.instance") == nullptr)
                    addresses.push_back(target.scalar);
        std::string added;
        for (const std::string& address : addresses) {
            const auto found = originalTargets.find({name, address});
            const std::string original = found == originalTargets.end() ? "" : found->second;
            if (const auto rule = findNamingRule(file.at(list), original); rule && !original.empty())
                HALAB_TRY(file.replace(list / *rule / "regex", patternForAddress(address), reasons::instanceLabel));
            else if (const auto instance = chooseInstance(plan, matchers, original, address); !instance.empty())
                added += "- {source_labels: [__address__], regex: '" + patternForAddress(address) +
                    "', target_label: instance, replacement: '" + instance + "'}\n";
        }
        if (added.empty())
            continue;
        if (file.at(list) == nullptr) {
            HALAB_TRY(file.addMembers(path,
                "# Gives the servers their names in graphs and alerts.\nrelabel_configs:\n" + added,
                reasons::instanceLabel));
            continue;
        }
        for (const std::string& rule : deploy::splitLines(added))
            HALAB_TRY(file.addItem(list, rule + "\n", reasons::instanceLabel, deploy::YamlEditor::InsertAt::First));
    }
    return {};
}

} // namespace halab::exports
