#pragma once

// What a student does to an incident of the lab on-call in a simulation, for the tests of its verdict.

#include "base/json.h"
#include "cluster/nodes/faults.h"
#include "exercise/incident_report.h"
#include "lab/support.h"
#include "support/incidents.h"

namespace halab::test::incident {

using halab::lab::Session;
using Repair = std::function<void(Session&)>;

inline std::unique_ptr<Session> open(halab::lab::SessionOptions options)
{
    options.labFolder = onCallFolder();
    options.runtime = "simulated";
    auto session = Session::open(std::move(options)).value();
    session->world().runUntil([&] { return session->runner().isReady(); }, std::chrono::minutes{5});
    return session;
}

/// Opens an incident as a script does, without the questions.
inline std::unique_ptr<Session> open(std::uint64_t number) { return open({.seed = number, .headless = true}); }

inline void pass(Session& session, Duration time)
{
    session.world().runUntil([] { return false; }, time);
}

/// Returns true if the repair has passed within a try.
inline bool awaitVerdict(Session& session)
{
    const auto& runner = session.runner();
    const auto hasPassed = [&] { return runner.judge("pair")->verdict() == halab::lab::ExerciseVerdict::Pass; };
    session.world().runUntil([&] { return hasPassed() || runner.isTryOver(); }, std::chrono::minutes{2});
    return hasPassed();
}

/// Presses the button, and returns true if the repair has passed.
inline bool repeatOutage(Session& session)
{
    if (!session.play())
        qFatal("%s", lab::describe(session).data());
    return awaitVerdict(session);
}

/// Returns what the trials of the simulated copy have found.
inline QString trialFindings(Session& session)
{
    QString out;
    const auto guide = session.snapshot().guide;
    for (const auto& trial : guide.steps.front().trials)
        out += QString::fromStdString(trial.finding);
    return out;
}

/// Returns the first line of the incident's record that matches `pattern`, or an empty string.
inline std::string findLine(Session& session, const char* pattern)
{
    const auto lines = session.snapshot().guide.incident.value().report->evidenceLines;
    const auto regex = Regex::compile(pattern).value();
    const auto found = std::ranges::find_if(*lines, [&](const std::string& line) { return regex.matches(line); });
    return found == lines->end() ? std::string() : *found;
}

/// Returns `text` with the names that this incident has instead of those in the lab's files.
inline std::string withOwnNames(const Session& session, const std::string& text)
{
    const auto& names = session.exercise().values;
    return QString::fromStdString(text)
        .replace("shop", names.at("shop").c_str())
        .replace("sales", names.at("sales").c_str())
        .toStdString();
}

/// Returns the nodes whose names begin with `prefix`. A whole name is that of the causes' files.
inline std::vector<std::string> nodesNamed(const Session& session, const std::string& prefix)
{
    if (const auto swapped = session.exercise().values.find(prefix); swapped != session.exercise().values.end())
        return {swapped->second};
    std::vector<std::string> out;
    for (const auto& node : session.exercise().nodes)
        if (node.name.starts_with(prefix))
            out.push_back(node.name);
    return out;
}

inline void perform(Session& session, const halab::lab::LabCommand& command)
{
    const auto done = session.perform(command, halab::lab::Actor::Student);
    QVERIFY2(done, done ? "" : done.error().message.c_str());
}

/// Sets a value in a file of nodesNamed(), and reloads them.
inline Repair edit(const std::string& nodes, const std::string& file, const std::string& path, const std::string& value)
{
    return [=](Session& session) {
        for (const auto& node : nodesNamed(session, nodes)) {
            perform(session,
                {.fault = "config.set",
                    .node = node,
                    .otherNode = {},
                    .file = "/etc/" + node.substr(0, node.find('-')) + '/' + file,
                    .path = path,
                    .text = withOwnNames(session, value)});
            (void)lab::act(session, "reload", node); // the cause may be that it is down
        }
    };
}

/// Sets or removes a flag of nodesNamed(), and restarts them.
inline Repair setFlag(const std::string& nodes, const std::string& flag, const std::vector<std::string>& values)
{
    return [=](Session& session) {
        for (const auto& node : nodesNamed(session, nodes)) {
            perform(session, {.fault = "args.set", .node = node, .otherNode = {}, .flags = {{flag, values}}});
            (void)lab::act(session, "restart", node);
        }
    };
}

inline Repair command(const std::string& fault, const std::string& nodes)
{
    return [=](Session& session) {
        for (const auto& node : nodesNamed(session, nodes))
            perform(session, {.fault = fault, .node = node, .otherNode = {}});
        pass(session, std::chrono::seconds{12}); // longer than any stop
    };
}

inline Repair inOrder(const std::vector<Repair>& repairs)
{
    return [=](Session& session) {
        for (const auto& repair : repairs)
            repair(session);
    };
}

/// Returns the body of the response, or an empty string unless its status is 200.
inline std::string send(Session& session, const std::string& node, const std::string& method, const std::string& path,
    const std::string& body = {})
{
    http::Request request;
    request.method = method;
    request.path = path;
    request.headers = {{"Content-Type", "application/json"}};
    request.body = body;
    std::optional<std::string> out;
    session.request(node, request, std::chrono::milliseconds{500},
        [&](const auto& response) { out = response && response->status == 200 ? response->body : ""; });
    session.world().runUntil([&] { return out.has_value(); }, std::chrono::seconds{1});
    return out.value_or("");
}

/// Silences the alerts whose label `name` matches `pattern`, on each Alertmanager that runs.
inline Repair mute(const std::string& name, const std::string& pattern)
{
    return [=](Session& session) {
        std::string responses;
        for (const auto& node : nodesNamed(session, "alertmanager"))
            responses += send(session, node, "POST", "/api/v2/silences",
                R"({"matchers": [{"name": ")" + name + R"(", "value": ")" + pattern + R"(", "isRegex": true}],
                "createdBy": "me", "comment": "quiet", "startsAt": "2000-01-01T00:00:00Z",
                "endsAt": "2200-01-01T00:00:00Z"})");
        QVERIFY(!responses.empty());
    };
}

inline void expireAllSilences(Session& session)
{
    for (const auto& node : nodesNamed(session, "alertmanager")) {
        const auto silences = json::parse(send(session, node, "GET", "/api/v2/silences")).value_or(json::Value());
        for (std::size_t i = 0; i < silences.size(); ++i)
            send(session, node, "DELETE", "/api/v2/silence/" + silences.at(i)["id"].text());
    }
}

inline void restoreAllLinks(Session& session)
{
    const auto nodes = nodesNamed(session, "");
    for (const auto& first : nodes)
        for (const auto& second : nodes)
            if (first < second)
                perform(session, {.fault = "heal", .node = first, .otherNode = second});
}

inline void restartEverything(Session& session)
{
    for (const char* program : {"prometheus", "alertmanager"})
        for (const auto& node : nodesNamed(session, program)) {
            (void)lab::act(session, "resume", node);
            if (!lab::act(session, "restart", node))
                (void)lab::act(session, "start", node);
        }
}

/// Gives the servers with the number `to` the files and flags of those with the number `from`, except for the peers.
inline Repair copyReplica(char from, char to)
{
    return [=](Session& session) {
        for (const std::string program : {"prometheus-", "alertmanager-"}) {
            const auto source = *session.exercise().node(program + from);
            const auto target = program + to;
            for (const auto& [path, text] : source.files)
                perform(session, {.fault = "config.set", .node = target, .otherNode = {}, .file = path, .text = text});
            halab::lab::FlagValues flags;
            const auto nameOf = [](const std::string& flag) { return flag.substr(2, flag.find('=') - 2); };
            for (const auto& flag : session.exercise().node(target)->arguments)
                flags[nameOf(flag)] = {};
            for (const auto& flag : source.arguments)
                flags[nameOf(flag)].push_back(flag.substr(flag.find('=') + 1));
            flags.erase("cluster.peer");
            flags.erase("cluster.peer-name");
            perform(session, {.fault = "args.set", .node = target, .otherNode = {}, .flags = flags});
            (void)lab::act(session, "restart", target); // a dead or frozen server stays so
        }
    };
}

/// Makes the lab's own repair, as a student.
inline void repairLikeTheLab(Session& session)
{
    for (const auto& action : session.exercise().incident->repair) {
        if (action.kind == halab::lab::Action::Kind::SilenceExpire)
            expireAllSilences(session);
        else if (action.command.fault == "reload") // an outage may have stopped the node
            (void)lab::act(session, "reload", action.command.node);
        else
            perform(session, action.command);
        pass(session, std::chrono::milliseconds{500});
    }
}

} // namespace halab::test::incident
