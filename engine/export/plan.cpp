#include "export/plan.h"

#include "base/url.h"
#include "check/releases.h"
#include "check/server_facts.h"
#include "deploy/edited_yaml.h"
#include "deploy/setups.h"
#include "export/versions.h"
#include "host/disk.h"
#include "model/heartbeat.h"
#include "prometheus/rules/heartbeat.h"
#include "promql/engine.h"

#include <algorithm>
#include <charconv>
#include <fnmatch.h>
#include <set>
#include <utility>

namespace halab::deploy {

namespace plan_detail {

/// Returns whether `name` can be used unescaped in a shell, in a URL and as a host name.
bool isPlainName(std::string_view name)
{
    const auto isPlain = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '.' ||
            c == '_';
    };
    return !name.empty() && name.size() <= 63 && name.front() != '-' && std::ranges::all_of(name, isPlain);
}

std::string numbered(Kind kind, std::size_t number)
{
    return (kind == Kind::Prometheus ? "prometheus-" : "alertmanager-") + std::to_string(number);
}

void addMembers(const Deployment& deployment, const Manner& manner, Fleet& fleet, std::vector<std::string>& leftOut)
{
    std::vector<const Server*> servers = deployment.ofKind(fleet.kind);
    if (fleet.kind == Kind::Prometheus && manner.isCluster) { // all pods share one configuration
        const auto all = std::exchange(servers, ofFirstSite(deployment, servers));
        for (const Server* server : all)
            if (std::ranges::find(servers, server) == servers.end())
                leftOut.push_back("`" + server->name +
                    "`: its external labels say that it belongs to another site than " + servers.front()->name +
                    ". Export each site from a folder of its own.");
    }
    if (fleet.kind == Kind::Alertmanager && servers.size() > 1 && servers.size() < manner.membersLeast &&
        (deployment.isLab || hasTimeFor(*servers.front(), manner.membersLeast)))
        servers.resize(manner.membersLeast, nullptr);
    for (std::size_t i = 0; i < servers.size(); ++i) {
        const bool hasName = servers[i] != nullptr && !manner.isCluster && isPlainName(servers[i]->name);
        const std::string name = hasName ? servers[i]->name : numbered(fleet.kind, i + 1);
        fleet.members.push_back({.server = servers[i], .name = name, .host = manner.host(fleet.kind, name, i + 1)});
    }
}

Status planMachines(Plan& plan, const Answers& answers)
{
    const std::size_t count = plan.machineCount();
    plan.machines = answers.machines;
    for (std::size_t i = plan.machines.size(); answers.machines.empty() && i < count; ++i)
        plan.machines.push_back("192.0.2." + std::to_string(11 + i));
    if (plan.machines.size() != count)
        return fail(ErrorKind::InvalidInput,
            std::to_string(count) + " machines are needed, but the number of addresses is " +
                std::to_string(plan.machines.size()));
    return {};
}

/// Reports the user's images whose version differs from the exported one.
void tellVersions(const Fleet& fleet, const Manner& manner, std::vector<std::string>& leftOut)
{
    const bool isPrometheus = fleet.kind == Kind::Prometheus;
    const std::string there(isPrometheus ? versions::prometheus : versions::alertmanager);
    std::set<std::string> told;
    for (const Member& member : fleet.members) {
        if (member.server == nullptr || !member.server->version || member.server->image.empty() ||
            (member.server->isOperated && lint::isReleaseAssumed(*member.server)))
            continue;
        const auto& version = *member.server->version;
        const std::string own = "v" + std::to_string(version.major) + "." + std::to_string(version.minor) + "." +
            std::to_string(version.patch);
        if (own != there && told.insert(own).second)
            leftOut.push_back("`" + member.server->image + "`: the export uses " +
                (manner.isForDebian ? "the packages of Debian" : there + ", for which its files were written") +
                ". To keep your version, change it in the exported files.");
    }
}

/// Appends all non-empty scalars under `node`, any of which may name a file. `key` is the key of `node`.
void collectTexts(const yaml::Node& node, std::string_view key, std::vector<std::string>& out)
{
    // Files named by password_file and similar keys are not exported.
    const bool isSecret = key.ends_with("_file");
    if (node.kind == yaml::Node::Kind::Scalar && !isSecret && !node.scalar.empty())
        out.push_back(node.scalar);
    for (const yaml::Node& item : node.items)
        collectTexts(item, key, out);
    for (const yaml::Member& member : node.members)
        collectTexts(member.value, member.key.scalar, out);
}

} // namespace plan_detail

std::uint16_t webPort(Kind kind) { return kind == Kind::Prometheus ? 9090 : 9093; }

std::string bothOrAll(std::size_t count) { return count == 2 ? "both" : "all"; }

std::string fillBlanks(std::string_view text, const std::vector<Blank>& blanks)
{
    std::string out(text);
    for (const Blank& blank : blanks) {
        const std::string mark = "@" + std::string(blank.name) + "@";
        for (auto at = out.find(mark); at != std::string::npos; at = out.find(mark, at + blank.text.size())) {
            const auto begin = at == 0 ? 0 : out.rfind('\n', at - 1) + 1;
            const auto end = at + mark.size();
            const bool isAlone = out.find_first_not_of(' ', begin) == at && end < out.size() && out[end] == '\n';
            if (isAlone && (blank.text.empty() || blank.text.ends_with('\n'))) {
                out.replace(begin, end + 1 - begin, blank.text);
                at = begin;
            } else {
                out.replace(at, mark.size(), blank.text);
            }
        }
    }
    return out;
}

const File* mainFile(const Server& server)
{
    const File* file = configurationFile(server);
    return file != nullptr && file->document.known ? file : nullptr;
}

std::vector<const File*> filesNamedBy(const Server& server, const File& main)
{
    std::vector<std::string> texts;
    if (main.document.root)
        plan_detail::collectTexts(*main.document.root, {}, texts);
    std::vector<const File*> out;
    for (const File& file : server.files) {
        const auto names = [&](const std::string& text) {
            return ::fnmatch(relativeTo(main.path, text).c_str(), file.path.c_str(), FNM_PATHNAME) == 0;
        };
        if (&file != &main && file.document.known && std::ranges::any_of(texts, names))
            out.push_back(&file);
    }
    return out;
}

std::string pathBeside(const Manner& manner, const File& main, const std::string& path)
{
    const std::string folder = main.path.substr(0, main.path.rfind('/') + 1);
    std::string out = path;
    if (!folder.empty() && path.starts_with(folder))
        out = path.substr(folder.size());
    else if (path.starts_with('/'))
        out = path.substr(path.rfind('/') + 1);
    if (manner.isCluster)
        std::ranges::replace(out, '/', '-');
    return out;
}

namespace plan_detail {

/// Returns the name of the user's heartbeat alert. Of several, one with a well-known name is preferred.
std::optional<std::string> findHeartbeat(const Fleet& fleet)
{
    const Server* server = fleet.empty() ? nullptr : fleet.members.front().server;
    std::optional<std::string> name;
    if (server == nullptr || !server->prometheus)
        return name;
    for (const AlertRule& alert : server->prometheus->alerts)
        if (!(name && model::mentionsHeartbeat(*name)) &&
            prometheus::isHeartbeatRule(alert.name.value, promql::parseOfAnyRelease(alert.expression.value).get()))
            name = alert.name.value;
    return name;
}

/// Returns whether `port` is the server's web port or a published port that forwards to it. Other ports on the same
/// host belong to other programs.
bool isWebPort(const Server& server, const std::string& port)
{
    const auto leadsThere = [&](const Published& one) {
        return one.port == lint::webPortOf(server) && port == std::to_string(one.outside);
    };
    return port == std::to_string(lint::webPortOf(server)) || std::ranges::any_of(server.published, leadsThere);
}

} // namespace plan_detail

std::string addressThere(const Plan& plan, std::string_view address)
{
    const auto parts = splitHostPort(address);
    for (const Fleet* fleet : {&plan.prometheus, &plan.alertmanager})
        for (const Member& member : fleet->members) {
            const auto isIt = [&](const Server& one) {
                return one.name == parts->first || std::ranges::find(one.names, parts->first) != one.names.end();
            };
            if (parts && member.server != nullptr && isIt(*member.server) &&
                plan_detail::isWebPort(*member.server, parts->second))
                return member.host + ":" + std::to_string(webPort(fleet->kind));
        }
    if (!parts || !plan.addresses)
        return {};
    std::uint16_t port = 0;
    std::from_chars(parts->second.data(), parts->second.data() + parts->second.size(), port);
    for (const auto& [server, inside] : plan.addresses->at(parts->first, port))
        for (const Fleet* fleet : {&plan.prometheus, &plan.alertmanager})
            for (const Member& member : fleet->members)
                if (member.server == server && inside == lint::webPortOf(*server))
                    return member.host + ":" + std::to_string(webPort(fleet->kind));
    return {};
}

Result<Plan> makePlan(
    const Deployment& deployment, const Manner& manner, const Answers& answers, redact::Redactor redactor)
{
    Plan plan;
    plan.answers = &answers;
    plan.manner = manner;
    plan.redactor = std::move(redactor);
    plan.isLab = deployment.isLab;
    plan.addresses.emplace(deployment);
    for (const Server* other : deployment.ofKind(Kind::Other))
        plan.neighbours.insert(plan.neighbours.end(), other->names.begin(), other->names.end());
    for (Fleet* fleet : {&plan.prometheus, &plan.alertmanager})
        plan_detail::addMembers(deployment, manner, *fleet, plan.leftOut);
    planSeats(plan);
    if (plan.machineCount() == 0)
        return fail(ErrorKind::InvalidInput, "there is no Prometheus and no Alertmanager to export");
    HALAB_TRY(plan_detail::planMachines(plan, answers));
    plan.heartbeatAlert = plan_detail::findHeartbeat(plan.prometheus).value_or(plan.heartbeatAlert);
    plan.severity = severityIn(deployment);
    for (Fleet* fleet : {&plan.prometheus, &plan.alertmanager}) {
        planArguments(*fleet, manner, plan.isLab, plan.leftOut);
        plan_detail::tellVersions(*fleet, manner, plan.leftOut);
    }
    HALAB_TRY(planAlertmanagerFiles(deployment, plan));
    HALAB_TRY(planPrometheusFiles(deployment, plan));
    tellNeighbours(deployment, plan);
    return plan;
}

} // namespace halab::deploy
