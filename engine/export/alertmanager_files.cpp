// Prepares alertmanager.yml and its templates for an export. Keeps the user's text, and adds production timings and a
// heartbeat route.

#include "alertmanager/defaults.h"
#include "base/durations.h"
#include "base/gotext.h"
#include "base/text.h"
#include "base/url.h"
#include "check/server_facts.h"
#include "deploy/yaml_values.h"
#include "export/plan.h"
#include "export/reasons.h"
#include "model/heartbeat.h"

#include <algorithm>
#include <array>
#include <functional>

namespace halab::deploy {

namespace alertmanager_files_detail {

using std::chrono::minutes;

/// A timing setting of the root route, with the value and YAML comment to export.
struct Timing {
    std::string_view key, production, comment;
    Reason reason;
};

constexpr std::array<Timing, 3> timings{{
    {"group_wait", "30s", "", reasons::wait},
    {"group_interval", "5m",
        "Longer than the last Alertmanager waits for the others: (Alertmanagers - 1) x --cluster.peer-timeout.",
        reasons::interval},
    {"repeat_interval", "4h",
        "Shorter than --data.retention (@R@). Then Alertmanager forgets a notification, and sends it again.",
        reasons::repeat},
}};

Duration spanAt(const EditedYaml& file, const YamlPath& path, Duration otherwise)
{
    const yaml::Node* value = file.at(path);
    return value != nullptr ? parseDuration(value->scalar).value_or(otherwise) : otherwise;
}

/// Replaces a lab's short intervals with production values. A user's own intervals are deliberate, and change only if
/// they cannot work.
Status timingsOf(EditedYaml& file, const Plan& plan)
{
    constexpr Duration wantedByPeople = std::chrono::hours{1};
    const std::string retention = plan.alertmanager.argument("data.retention", "120h");
    const Duration kept = parseGoDuration(retention).value_or(alertmanager::defaultRetention);
    for (const Timing& timing : timings) {
        const YamlPath path{"route", std::string(timing.key)};
        const Duration wanted = *parseDuration(timing.production);
        const Duration now = spanAt(file, path, wanted);
        const bool isForgotten = timing.key == "repeat_interval" && now >= kept;
        const bool isOfClass = plan.isLab && now < wanted && now < wantedByPeople;
        if (!isOfClass && !isForgotten)
            continue;
        const Reason& reason = isForgotten ? reasons::remembered : timing.reason;
        HALAB_TRY(file.replace(path, timing.production, reason));
        if (!timing.comment.empty())
            file.comment(path, fillBlanks(timing.comment, {{"R", retention}}), reason);
    }
    return {};
}

bool mentions(const yaml::Node& node, std::string_view word)
{
    return node.scalar.find(word) != std::string::npos ||
        std::ranges::any_of(node.items, [&](const yaml::Node& item) { return mentions(item, word); }) ||
        std::ranges::any_of(node.members, [&](const yaml::Member& member) { return mentions(member.value, word); });
}

/// Raises each group_interval in the route's subtree that does not exceed the last member's peer wait. A user's
/// heartbeat route is left unchanged, because an external service relies on its interval.
Status intervalsFrom(EditedYaml& file, const Plan& plan, const YamlPath& route, Duration turn)
{
    const YamlPath interval = route / "group_interval", list = route / "routes";
    const auto isHeartbeat = [&](std::string_view key) {
        const yaml::Node* matchers = file.at(route / key);
        return matchers != nullptr &&
            (mentions(*matchers, plan.heartbeatAlert) || model::mentionsHeartbeat(settingsOf(*matchers)));
    };
    const bool stays = !plan.isLab && (isHeartbeat("matchers") || isHeartbeat("match") || isHeartbeat("match_re"));
    if (!stays && file.at(interval) != nullptr && spanAt(file, interval, minutes{5}) <= turn)
        HALAB_TRY(file.replace(interval, plan.isLab ? "5m" : formatDuration(2 * turn), reasons::interval));
    const std::size_t count = file.at(list) != nullptr ? file.at(list)->items.size() : 0;
    for (std::size_t i = 0; i < count; ++i)
        HALAB_TRY(intervalsFrom(file, plan, list / i, turn));
    return {};
}

/// Returns the first webhook URL that points to the lab's receiver, or that receiver's default URL.
std::string labUrl(const EditedYaml& file, const Plan& plan)
{
    const yaml::Node* receivers = file.at({"receivers"});
    for (std::size_t i = 0; receivers != nullptr && i < receivers->items.size(); ++i) {
        const yaml::Node* url = file.at({"receivers", std::to_string(i), "webhook_configs", "0", "url"});
        if (url != nullptr && isReceiver(plan, url->scalar))
            return url->scalar;
    }
    return "http://" + plan.receiver + ":8080/";
}

/// Returns whether the heartbeat has a route of its own: one that names it, or that none of the other alerts takes.
bool hasHeartbeatRoute(const EditedYaml& file, const Plan& plan)
{
    if (mentions(*file.at({"route"}), plan.heartbeatAlert))
        return true;
    const Server* server = plan.prometheus.members.front().server;
    if (server == nullptr || !server->prometheus)
        return false;
    const auto setup =
        readAlertmanagerSetup({.text = {}, .place = {}, .root = std::make_shared<const yaml::Node>(file.root())});
    std::set<const Route*> ofHeartbeat, ofOthers{&setup.route};
    for (const AlertRule& alert : server->prometheus->alerts) {
        auto labels = alert.labels;
        labels["alertname"] = alert.name.value;
        for (const Route* route : setup.routesOf(labels))
            (alert.name.value == plan.heartbeatAlert ? ofHeartbeat : ofOthers).insert(route);
    }
    return !std::ranges::includes(ofOthers, ofHeartbeat);
}

Status heartbeat(EditedYaml& file, const Plan& plan)
{
    const yaml::Node* route = file.at({"route"});
    const yaml::Node* receivers = file.at({"receivers"});
    if (route == nullptr || receivers == nullptr || plan.prometheus.empty() || hasHeartbeatRoute(file, plan))
        return {};
    std::string name = "heartbeat";
    while (mentions(*receivers, name))
        name += "-of-the-pair";
    std::string url = plan.answers->heartbeat;
    if (url.empty()) {
        url = labUrl(file, plan);
        url += url.ends_with('/') ? "heartbeat/" : "/heartbeat/";
    }
    const std::string interval = plan.alertmanager.size() > 4 ? "5m" : "1m"; // longer than the last member's peer wait
    std::string matcher = "alertname = " + goQuote(plan.heartbeatAlert);
    replaceAll(matcher, "'", "''");
    const std::string item = "- matchers: ['" + matcher + "']\n  receiver: " + name +
        "\n  group_interval: " + interval + "\n  repeat_interval: 5m\n";
    HALAB_TRY(file.at({"route", "routes"}) != nullptr
            ? file.addItem({"route", "routes"}, item, reasons::heartbeat, EditedYaml::Where::First)
            : file.addMembers({"route"}, "routes:\n" + item, reasons::heartbeat));
    const std::string comment = plan.answers->heartbeat.empty()
        ? "Use a service outside your network here. It must alert you when no heartbeat has come for 15 minutes."
        : "This service must alert you when no heartbeat has come for 15 minutes.";
    return file.addItem({"receivers"},
        "\n- name: " + name + "\n  webhook_configs:\n  # " + comment + "\n  - url: '" + url +
            "'\n    send_resolved: false\n",
        reasons::heartbeat);
}

/// Points the webhooks that go to the lab's receiver at the user's real notification URL, if one was given.
Status notifications(EditedYaml& file, const Plan& plan)
{
    const std::size_t count = file.at({"receivers"}) != nullptr ? file.at({"receivers"})->items.size() : 0;
    for (std::size_t i = 0; i < count && !plan.answers->notifications.empty(); ++i) {
        const YamlPath configs{"receivers", std::to_string(i), "webhook_configs"};
        for (std::size_t k = 0; file.at(configs) != nullptr && k < file.at(configs)->items.size(); ++k) {
            const YamlPath path = configs / k / "url";
            if (const yaml::Node* url = file.at(path); url != nullptr && isReceiver(plan, url->scalar))
                HALAB_TRY(file.replace(path, plan.answers->notifications, reasons::notifications));
        }
    }
    return {};
}

Result<ConfigFiles> filesFor(Plan& plan, const Server& server, bool isShared)
{
    const File* main = mainFile(server);
    auto file = EditedYaml::open(main->document.text, main->path);
    HALAB_TRY(file);
    ConfigFiles out;
    for (const File* one : filesNamedBy(server, *main))
        out.push_back(
            {.path = pathBeside(plan.manner, *main, one->path), .lines = linesOf(one->document.text), .isNew = false});
    for (std::size_t i = 0; file->at({"templates", std::to_string(i)}) != nullptr; ++i) {
        const YamlPath path{"templates", std::to_string(i)};
        const std::string beside = pathBeside(plan.manner, *main, file->at(path)->scalar);
        HALAB_TRY(file->replace(path, plan.manner.templatesFolder + beside, reasons::name));
    }
    HALAB_TRY(moveSecretsToFiles(*file, plan, Kind::Alertmanager, isShared ? "" : server.name, "alertmanager.yml"));
    if (!plan.answers->isAsInLab) {
        HALAB_TRY(timingsOf(*file, plan));
        const auto timeout = parseGoDuration(plan.alertmanager.argument("cluster.peer-timeout", {}));
        HALAB_TRY(intervalsFrom(*file, plan, {"route"},
            static_cast<std::int64_t>(plan.alertmanager.size() - 1) *
                timeout.value_or(alertmanager::defaultPeerTimeout)));
    }
    HALAB_TRY(notifications(*file, plan)); // must come first, so that heartbeats do not go to the pager
    HALAB_TRY(heartbeat(*file, plan));
    if (isShared && plan.alertmanager.size() > 1)
        file->head(
            "Use the same file on all Alertmanagers. Their shared notification log refers to its routes and receivers.",
            reasons::oneFile);
    out.push_back({.path = "alertmanager.yml", .lines = file->lines(), .isNew = false});
    for (WrittenFile& written : out)
        redactRemainingSecrets(written.lines, plan, written.path);
    if (plan.manner.isForDebian)
        leaveOutLaterKeys(out.back().lines, plan, Kind::Alertmanager, "alertmanager.yml");
    return out;
}

/// Returns true for a lab node or its exported stand-in, and false for a user's own service.
bool isStandIn(const Server& server) { return server.image.empty() || server.image.starts_with("busybox:"); }

/// Returns the name of the lab node that receives notifications, or "webhook" by default.
std::string receiverOf(const Deployment& deployment, const Plan& plan)
{
    for (const Member& member : plan.alertmanager.members) {
        const File* main = member.server != nullptr ? mainFile(*member.server) : nullptr;
        for (const Server* other : deployment.ofKind(Kind::Other))
            if (isStandIn(*other) && main != nullptr && main->document.root &&
                mentions(*main->document.root, "//" + other->name + ":"))
                return other->name;
    }
    return "webhook";
}

} // namespace alertmanager_files_detail

bool hasTimeFor(const Server& alertmanager, std::size_t members)
{
    constexpr Duration usual = alertmanager::defaultPeerTimeout;
    const Duration turn = static_cast<std::int64_t>(members - 1) *
        lint::spanOfFlag(alertmanager, "cluster.peer-timeout", usual).value_or(usual);
    const std::function<bool(const Route&)> fits = [&](const Route& route) {
        return route.groupInterval > turn && std::ranges::all_of(route.routes, fits);
    };
    return !alertmanager.alertmanager || fits(alertmanager.alertmanager->route);
}

bool isReceiver(const Plan& plan, std::string_view url) { return url.starts_with("http://" + plan.receiver + ":8080"); }

namespace alertmanager_files_detail {

/// Returns true if a line of an exported alertmanager.yml contains the lab receiver's address and satisfies
/// `predicate`.
bool hasLine(const Plan& plan, const std::function<bool(const std::string& text)>& isIt)
{
    return std::ranges::any_of(plan.alertmanager.files, [&](const ConfigFiles& files) {
        return std::ranges::any_of(files.back().lines, [&](const Line& line) {
            return line.text.find("//" + plan.receiver + ":8080") != std::string::npos && isIt(line.text);
        });
    });
}

} // namespace alertmanager_files_detail

bool namesReceiver(const Plan& plan)
{
    return alertmanager_files_detail::hasLine(plan, [](const std::string&) { return true; });
}

bool notifiesReceiver(const Plan& plan)
{
    return alertmanager_files_detail::hasLine(
        plan, [](const std::string& text) { return text.find("/heartbeat/") == std::string::npos; });
}

Status planAlertmanagerFiles(const Deployment& deployment, Plan& plan)
{
    namespace detail = alertmanager_files_detail;
    plan.receiver = detail::receiverOf(deployment, plan);
    std::vector<const Server*> servers;
    for (const Member& member : plan.alertmanager.members)
        if (member.server != nullptr)
            servers.push_back(member.server);
    for (const Server* server : servers)
        if (mainFile(*server) == nullptr)
            return fail(
                ErrorKind::NotFound, "the configuration file of " + server->name + " is missing; add it to the folder");
    const auto textsOf = [](const Server& server) {
        const File& main = *mainFile(server);
        std::map<std::string, std::string> out{{"", main.document.text}};
        for (const File* file : filesNamedBy(server, main))
            out[file->path] = file->document.text;
        return out;
    };
    const bool isSame =
        std::ranges::all_of(servers, [&](const Server* one) { return textsOf(*one) == textsOf(*servers.front()); });
    if (!isSame && plan.manner.isCluster)
        plan.leftOut.push_back("The files of the other Alertmanagers: they differ from those of " +
            servers.front()->name + ", but all pods of a kind use the same files.");
    if (isSame || plan.manner.isCluster)
        servers.resize(std::min<std::size_t>(servers.size(), 1));
    for (const Server* server : servers) {
        auto files = detail::filesFor(plan, *server, servers.size() == 1);
        HALAB_TRY(files);
        plan.alertmanager.files.push_back(std::move(*files));
    }
    return {};
}

} // namespace halab::deploy
