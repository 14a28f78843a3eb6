#include "export/prometheus_edits.h"

#include "base/regex.h"
#include "base/text.h"
#include "base/url.h"
#include "check/server_facts.h"
#include "deploy/yaml_values.h"
#include "export/reasons.h"
#include "export/writers.h"
#include "host/disk.h"

#include <algorithm>
#include <fnmatch.h>
#include <iterator>
#include <utility>

namespace halab::deploy {

namespace prometheus_edits_detail {

const std::string* textAt(const yaml::Node& node, std::string_view key)
{
    const yaml::Node* value = node.find(key);
    return value != nullptr && value->kind == yaml::Node::Kind::Scalar ? &value->scalar : nullptr;
}

/// Returns the paths of all static_configs `targets` lists in the entries of `list`.
std::vector<YamlPath> staticTargets(const EditedYaml& file, const YamlPath& list)
{
    std::vector<YamlPath> out;
    const yaml::Node* jobs = file.at(list);
    for (std::size_t i = 0; jobs != nullptr && i < jobs->items.size(); ++i) {
        const YamlPath configs = list / i / "static_configs";
        const yaml::Node* all = file.at(configs);
        for (std::size_t k = 0; all != nullptr && k < all->items.size(); ++k)
            if (file.at(configs / k / "targets") != nullptr)
                out.push_back(configs / k / "targets");
    }
    return out;
}

std::set<std::string> textsIn(const EditedYaml& file, const YamlPath& list)
{
    std::set<std::string> out;
    if (const yaml::Node* node = file.at(list))
        for (const yaml::Node& item : node->items)
            out.insert(item.scalar);
    return out;
}

/// Returns whether the job rewrites __address__, so that its targets are probed through an exporter.
bool asksOthers(const yaml::Node& job)
{
    return std::ranges::any_of(itemsOf(memberOf(&job, "relabel_configs")),
        [](const yaml::Node& rule) { return textOf(memberOf(&rule, "target_label"), {}).value == "__address__"; });
}

/// Returns whether the exported servers can be added to this target list: its job has no extra labels, relabelling, TLS
/// or authentication.
bool isPlainList(const EditedYaml& file, const YamlPath& list)
{
    static const std::set<std::string> plain{
        "job_name", "static_configs", "scrape_interval", "scrape_timeout", "metrics_path", "honor_timestamps"};
    const auto isPlain = [](const yaml::Member& one) {
        return plain.contains(one.key.scalar) || (one.key.scalar == "scheme" && one.value.scalar == "http");
    };
    return std::ranges::all_of(file.at({list[0], list[1]})->members, isPlain) &&
        file.at(YamlPath(list.begin(), list.end() - 1) / "labels") == nullptr;
}

const YamlPath alertmanagersPath{"alerting", "alertmanagers"};
const YamlPath scrapesPath{"scrape_configs"};
const YamlPath labelsPath{"global", "external_labels"};

} // namespace prometheus_edits_detail

namespace edits = prometheus_edits_detail;

/// Loopback addresses need translating too: in a container they reach no other server, and on a machine the exported
/// servers listen only on the machine's own address.
std::string PrometheusEdits::memberAt(const std::string& address) const
{
    const auto [host, port] = lint::hostAndPort(address);
    if (!lint::isLoopback(host))
        return addressThere(plan, address);
    if (port == lint::webPortOf(server) && !plan.manner.isForDebian)
        return host + ":" + std::to_string(webPort(Kind::Prometheus));
    for (const Fleet* fleet : {&plan.prometheus, &plan.alertmanager})
        for (const Member& member : fleet->members)
            if (member.server != nullptr && port == lint::webPortOf(*member.server) &&
                (member.server == &server || port != lint::webPortOf(server)))
                return member.host + ":" + std::to_string(webPort(fleet->kind));
    return addressThere(plan, address);
}

Status PrometheusEdits::addresses()
{
    for (const YamlPath& list : {edits::alertmanagersPath, edits::scrapesPath}) {
        for (const YamlPath& targets : edits::staticTargets(file, list)) {
            const std::size_t count = file.at(targets)->items.size();
            for (std::size_t i = 0; i < count; ++i)
                if (const auto there = memberAt(file.at(targets)->items[i].scalar); !there.empty())
                    HALAB_TRY(file.replace(targets / i, there, reasons::name));
        }
    }
    for (const std::string key : {"remote_write", "remote_read"}) {
        const yaml::Node* list = file.at({key});
        for (std::size_t i = 0; list != nullptr && i < list->items.size(); ++i, list = file.at({key})) {
            const std::string* text = edits::textAt(list->items[i], "url");
            auto url = text != nullptr ? parseUrl(*text) : fail(ErrorKind::NotFound, {});
            const auto there =
                url ? splitHostPort(addressThere(plan, url->authority())) : fail(ErrorKind::NotFound, {});
            if (!there || there->first.empty())
                continue;
            url->host = there->first;
            HALAB_TRY(file.replace(YamlPath{key} / i / "url", url->toString(), reasons::name));
        }
    }
    return {};
}

Status PrometheusEdits::oldKeys()
{
    const auto count = [this](const YamlPath& path) {
        return file.at(path) == nullptr ? std::size_t{0} : file.at(path)->items.size();
    };
    for (std::size_t i = 0; i < count(edits::alertmanagersPath); ++i)
        if (const YamlPath version = edits::alertmanagersPath / i / "api_version"; file.at(version) != nullptr)
            HALAB_TRY(file.replace(version, "v2", reasons::oldKey));
    for (std::size_t i = 0; !plan.manner.isForDebian && i < count(edits::scrapesPath); ++i)
        if (const YamlPath old = edits::scrapesPath / i / "scrape_classic_histograms"; file.at(old) != nullptr)
            HALAB_TRY(file.replaceMember(
                old, "always_scrape_classic_histograms", std::string(file.at(old)->scalar), reasons::oldKey));
    return {};
}

Status PrometheusEdits::intervals()
{
    const yaml::Node* global = file.at({"global"});
    const std::string* scrape = global != nullptr ? edits::textAt(*global, "scrape_interval") : nullptr;
    if (scrape == nullptr || global->find("evaluation_interval") != nullptr)
        return {};
    return file.addMembers({"global"},
        "# As often as new samples arrive. The default is 1m.\nevaluation_interval: " + *scrape + "\n",
        reasons::evaluation);
}

bool PrometheusEdits::isOfReplica(const std::string& label, const std::string& value) const
{
    const auto variables = lint::variablesIn(value);
    const auto differs = [&](const std::string& name) {
        std::set<std::string> values;
        for (const Member& member : plan.prometheus.members)
            if (member.server != nullptr && member.server->environment.contains(name))
                values.insert(member.server->environment.at(name).value);
        return values.size() > 1 || name == "REPLICA" || name == "HOSTNAME" || name == "POD_NAME";
    };
    model::Labels alert{{"alertname", "Any"}, {label, "any"}};
    const bool isDropped =
        server.prometheus && prometheus::relabel(alert, server.prometheus->alertRelabelling) && !alert.has(label);
    return !variables.empty() &&
        (isDropped || label.find("replica") != std::string::npos || std::ranges::any_of(variables, differs));
}

Status PrometheusEdits::variables()
{
    const auto filledIn = lint::externalLabelsOf(server);
    const auto pod = server.environment.find("POD_NAME");
    for (const auto& [name, value] : textsOf(file.at(edits::labelsPath))) {
        const YamlPath path = edits::labelsPath / name;
        const bool isFilledIn = lint::fillsInVariables(server) == Answer::Yes;
        const bool isPod = server.isOperated && pod != server.environment.end() &&
            (value == pod->second.value || value.find("$(POD_NAME)") != std::string::npos);
        const auto names = lint::variablesIn(value);
        const auto isSet = [&](const std::string& one) { return lint::hasVariable(server, one) == Answer::Yes; };
        if (isPod || (isFilledIn && isOfReplica(name, value))) {
            ownLabels.insert(name);
            if (names != std::vector<std::string>{"REPLICA"})
                HALAB_TRY(file.replace(path, "${REPLICA}", reasons::replica));
        } else if (!isFilledIn && !ownLabels.contains(name)) {
            std::string doubled = value;
            replaceAll(doubled, "$", "$$");
            HALAB_TRY(file.replace(path, doubled, reasons::dollar));
        } else if (!names.empty() && filledIn && filledIn->contains(name) && std::ranges::all_of(names, isSet)) {
            HALAB_TRY(file.replace(path, filledIn->at(name), reasons::variable));
        } else if (!names.empty() && isFilledIn) {
            unsetLabels.push_back(name);
        }
    }
    return {};
}

Status PrometheusEdits::targetFiles(const File& main)
{
    const auto count = [this](const YamlPath& path) {
        return file.at(path) == nullptr ? std::size_t{0} : file.at(path)->items.size();
    };
    for (std::size_t job = 0; job < count({"scrape_configs"}); ++job) {
        const YamlPath lists = YamlPath{"scrape_configs", std::to_string(job), "file_sd_configs"};
        for (std::size_t list = 0; list < count(lists); ++list) {
            const YamlPath names = lists / list / "files";
            for (std::size_t i = 0; i < count(names); ++i) {
                const std::string name = file.at(names / i)->scalar;
                const std::string there = plan.manner.targetsFolder + pathBeside(plan.manner, main, name);
                const auto isIt = [&](const File& one) {
                    return one.document.known &&
                        ::fnmatch(relativeTo(main.path, name).c_str(), one.path.c_str(), FNM_PATHNAME) == 0;
                };
                if (std::ranges::none_of(server.files, isIt))
                    missingTargets.push_back(name);
                if (there != name)
                    HALAB_TRY(file.replace(names / i, there, reasons::name));
            }
        }
    }
    return {};
}

Status PrometheusEdits::labels(bool isShared)
{
    const yaml::Node* labels = file.at(edits::labelsPath);
    std::vector<std::pair<std::string, std::string>> own;
    for (std::size_t i = 0; labels != nullptr && i < labels->members.size(); ++i)
        own.emplace_back(labels->members[i].key.scalar, labels->members[i].value.scalar);
    for (const auto& [name, value] : own)
        if (ownLabels.contains(name) && isShared && value.find("${REPLICA}") == std::string::npos)
            HALAB_TRY(file.replace(edits::labelsPath / name, "${REPLICA}", reasons::replica));
    if (isToldApart || std::ranges::any_of(own, [&](const auto& one) { return ownLabels.contains(one.first); }))
        return {};
    ownLabels.insert("replica");
    if (file.at(edits::labelsPath / "replica") != nullptr) // it has the same value on all servers
        return file.replace(edits::labelsPath / "replica", "${REPLICA}", reasons::replica);
    return file.addMembers(edits::labelsPath,
        std::string(own.empty() ? "cluster: high-availability\n" : "") +
            "# Tells the servers apart in remote write, Thanos and federation. It also makes them scrape at different\n"
            "# times.\nreplica: ${REPLICA}\n",
        reasons::replica);
}

Status PrometheusEdits::labelDrop()
{
    const YamlPath path{"alerting", "alert_relabel_configs"};
    const yaml::Node* list = file.at(path);
    std::string missing;
    for (const std::string& label : ownLabels) {
        const auto drops = [&](const yaml::Node& one) {
            const std::string* action = edits::textAt(one, "action");
            const std::string* pattern = edits::textAt(one, "regex");
            const auto regex = Regex::compileAnchored(pattern != nullptr ? *pattern : ".*");
            return action != nullptr && *action == "labeldrop" && regex && regex->matches(label);
        };
        if (list == nullptr || std::ranges::none_of(list->items, drops))
            missing.append(missing.empty() ? "" : "|").append(label);
    }
    if (missing.empty())
        return {};
    const std::string item =
        "# Removes the label from alerts. Otherwise Alertmanager sees two different alerts, and notifies twice.\n"
        "- regex: " +
        missing + "\n  action: labeldrop\n";
    return list != nullptr ? file.addItem(path, item, reasons::labelDrop, EditedYaml::Where::First)
                           : file.addMembers({"alerting"}, "alert_relabel_configs:\n" + item, reasons::labelDrop,
                                 EditedYaml::Where::First);
}

std::vector<std::string> PrometheusEdits::membersMissingIn(const Fleet& fleet, const std::set<std::string>& texts) const
{
    std::vector<std::string> out;
    for (const Member& member : fleet.members)
        if (const auto address = member.host + ":" + std::to_string(webPort(fleet.kind)); !texts.contains(address))
            out.push_back(address);
    return out;
}

Status PrometheusEdits::alertmanagers()
{
    const std::string why =
        "List every Alertmanager here. Do not use a load balancer: Alertmanagers do not share alerts with each other.";
    const auto lists = edits::staticTargets(file, edits::alertmanagersPath);
    std::set<std::string> told;
    for (const YamlPath& list : lists)
        told.merge(edits::textsIn(file, list));
    auto missing = membersMissingIn(plan.alertmanager, told);
    if (lists.empty()) {
        const std::string path = servedPath(plan.alertmanager);
        std::string block = (path.empty() ? "- " : "- path_prefix: " + path + "\n  ") + "static_configs:\n  # " + why +
            "\n  - targets:\n";
        for (const std::string& address : missing)
            block += "    - " + address + "\n";
        return file.at(edits::alertmanagersPath) != nullptr
            ? file.addItem(edits::alertmanagersPath, block, reasons::everyAlertmanager)
            : file.addMembers({"alerting"}, "alertmanagers:\n" + block, reasons::everyAlertmanager);
    }
    // Replace load balancers and other proxies with the Alertmanagers' own addresses.
    for (std::size_t i = 0; i < file.at(lists.front())->items.size() && !missing.empty(); ++i) {
        const auto parts = splitHostPort(file.at(lists.front())->items[i].scalar);
        const Server* between = parts ? deployment.server(parts->first) : nullptr;
        if (between == nullptr || between->kind != Kind::Other)
            continue;
        HALAB_TRY(file.replace(lists.front() / i, missing.front(), reasons::everyAlertmanager));
        missing.erase(missing.begin());
    }
    for (const std::string& address : missing)
        HALAB_TRY(file.addItem(lists.front(), "- " + address + "\n", reasons::everyAlertmanager));
    if (plan.alertmanager.size() > 1)
        file.comment(YamlPath(lists.front().begin(), lists.front().end() - 1), why, reasons::everyAlertmanager);
    return {};
}

Status PrometheusEdits::scrapes()
{
    const bool isPair = plan.prometheus.size() == 2;
    std::string why = "Each Prometheus watches the other one";
    if (plan.prometheus.size() > 2)
        why = "Each Prometheus watches the others";
    if (!plan.alertmanager.empty())
        why += std::string(isPair ? ", and both" : ", and all") + " watch the Alertmanagers";
    if (plan.prometheus.size() == 1)
        why = "Prometheus watches itself and the Alertmanagers";
    auto lists = edits::staticTargets(file, edits::scrapesPath);
    std::erase_if(lists, [&](const YamlPath& list) { return edits::asksOthers(*file.at({list[0], list[1]})); });
    std::set<std::string> watched;
    for (const YamlPath& list : lists)
        watched.merge(edits::textsIn(file, list));
    // Group the missing servers by metrics path, which includes their route prefix.
    std::vector<std::pair<std::string, std::vector<std::string>>> missing;
    for (const Fleet* fleet : {&plan.prometheus, &plan.alertmanager}) {
        const std::string path = servedPath(*fleet) + "/metrics";
        if (missing.empty() || missing.back().first != path)
            missing.emplace_back(path, std::vector<std::string>{});
        std::ranges::move(membersMissingIn(*fleet, watched), std::back_inserter(missing.back().second));
    }
    for (const auto& [path, addresses] : missing) {
        const bool isFirst = path == missing.front().first;
        if (const YamlPath* most = listWithMost(lists, path)) {
            for (const std::string& address : addresses)
                HALAB_TRY(file.addItem(*most, "- " + address + "\n", reasons::watchAll));
            if (isFirst)
                file.comment(YamlPath(most->begin(), most->end() - 1), why + ".", reasons::watchAll);
        } else if (!addresses.empty()) {
            std::string name = isFirst ? "high-availability" : "high-availability-alertmanagers";
            const auto hasName = [&](const yaml::Node& job) {
                return textOf(memberOf(&job, "job_name"), {}).value == name;
            };
            while (std::ranges::any_of(itemsOf(file.at(edits::scrapesPath)), hasName))
                name += "-2";
            std::string block = "- job_name: " + name + "\n" +
                (path == "/metrics" ? "" : "  metrics_path: " + path + "\n") + "  static_configs:\n" +
                (isFirst ? "  # " + why + ".\n" : "") + "  - targets:\n";
            for (const std::string& address : addresses)
                block += "    - " + address + "\n";
            HALAB_TRY(file.at(edits::scrapesPath) != nullptr
                    ? file.addItem(edits::scrapesPath, "\n" + block, reasons::watchAll)
                    : file.addMembers({}, "\nscrape_configs:\n" + block, reasons::watchAll));
        }
    }
    return {};
}

const YamlPath* PrometheusEdits::listWithMost(const std::vector<YamlPath>& lists, const std::string& path) const
{
    const YamlPath* most = nullptr;
    std::size_t fewestMissing = plan.prometheus.size() + plan.alertmanager.size();
    for (const YamlPath& list : lists) {
        if (!edits::isPlainList(file, list))
            continue;
        const yaml::Node* own = file.at({list[0], list[1], "metrics_path"});
        const auto texts = edits::textsIn(file, list);
        const auto missing =
            membersMissingIn(plan.prometheus, texts).size() + membersMissingIn(plan.alertmanager, texts).size();
        if (missing < fewestMissing && (own == nullptr ? "/metrics" : own->scalar) == path) {
            fewestMissing = missing;
            most = &list;
        }
    }
    return most;
}

Status PrometheusEdits::ruleFile(const std::string& ha)
{
    const YamlPath path{"rule_files"};
    const auto named = edits::textsIn(file, path);
    const auto matches = [&](const std::string& pattern) {
        return pattern == ha || pattern == "*.yml" || pattern == "*";
    };
    if (std::ranges::any_of(named, matches))
        return {};
    return file.at(path) != nullptr ? file.addItem(path, "- " + ha + "\n", reasons::haRules)
                                    : file.addMembers({}, "\nrule_files:\n- " + ha + "\n", reasons::haRules);
}

} // namespace halab::deploy
