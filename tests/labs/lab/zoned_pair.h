#pragma once

// A test lab with short intervals: two Alertmanagers on two machines in two zones, and a pager on a third machine. Also
// has helpers that load and drive any in-memory lab.

#include "cluster/nodes/faults.h"
#include "exercise/snapshot.h"
#include "host/vocabulary.h"
#include "lab/loading/loader.h"
#include "lab/runner/posted_alerts.h"
#include "lab/runner/runner.h"
#include "lab/session.h"

#include <QString>
#include <QStringList>

namespace halab::test::pair {

inline std::string labYaml()
{
    return R"(halab: 2
id: placed
title: A placed pair
topology:
  zones: [east, west, void]
  machines: {a: {zone: east}, b: {zone: west}, c: {zone: east}, spare: {}}
  defaults:
    alertmanager:
      files: {/etc/am.yml: am.yml}
      args:
        config.file: /etc/am.yml
        storage.path: /data
        cluster.peer: ["am-1:9094", "am-2:9094"]
        cluster.peer-timeout: 3s
        cluster.settle-timeout: 1s
        cluster.reconnect-interval: 1s
  nodes:
    am-1: {kind: alertmanager, machine: a, args: {cluster.peer-name: am-1}}
    am-2: {kind: alertmanager, machine: b, localhost: own, volume: false, args: {cluster.peer-name: am-2}}
    pager: {kind: receiver, machine: c, may_share_machine: true, names: [192.0.2.7, pager.example]}
)";
}

/// Returns lab.yaml and an Alertmanager configuration whose webhook URL has the host `pager`.
inline std::map<std::string, std::string> labFiles(
    const std::string& lab = labYaml(), const std::string& pager = "pager")
{
    return {{"lab.yaml", lab},
        {"am.yml",
            "route: {receiver: pager, group_by: [alertname], group_wait: 1s, group_interval: 1m}\n"
            "receivers: [{name: pager, webhook_configs: [{url: 'http://" +
                pager + ":8080/'}]}]\n"}};
}

inline Result<halab::lab::Exercise> loadFromFiles(const std::map<std::string, std::string>& texts)
{
    const auto world = makeSimulatedWorld();
    auto& disk = world->addHost({.name = "desk"}).disk();
    for (const auto& [path, text] : texts)
        HALAB_TRY(disk.replace("/lab/" + path, text));
    return halab::lab::loadExercise(disk, "/lab", {});
}

inline Result<std::unique_ptr<halab::lab::Session>> openSession(
    const halab::lab::SessionOptions& options, const std::map<std::string, std::string>& texts = labFiles())
{
    auto exercise = loadFromFiles(texts);
    HALAB_TRY(exercise);
    return halab::lab::Session::open(options, std::move(*exercise));
}

/// Performs commands in the syntax of `halab run`, such as "machine.off a; fire X; wait 10s". Stops at the first
/// rejected one and returns its error.
inline Status runCommands(halab::lab::Session& session, const QString& commands)
{
    for (const auto& commandText : commands.split(u';', Qt::SkipEmptyParts)) {
        const auto words = commandText.split(u' ', Qt::SkipEmptyParts);
        const auto word = [&](qsizetype at) { return words.value(at).toStdString(); };
        if (word(0) == "wait") {
            session.world().runUntil([] { return false; }, std::chrono::seconds{words[1].chopped(1).toInt()});
        } else if (word(0) == "fire") {
            HALAB_TRY(
                session.fire({.nodes = {"am-1", "am-2"}, .labels = {{"alertname", word(1)}}}, [](const Status&) {}));
        } else {
            const auto& fault = *halab::lab::faultNamed(word(0));
            halab::lab::LabCommand command{.fault = word(0), .node = {}, .otherNode = {}};
            (fault.targetsMachineOrZone() ? command.machineOrZone : command.node) = word(1);
            if (fault.target == halab::lab::FaultDefinition::Target::Pair)
                command.otherNode = word(2);
            if (!fault.parameter.key.empty())
                HALAB_TRY(halab::lab::parseFaultParameter(fault, word(words.size() - 1), command));
            HALAB_TRY(session.perform(command, halab::lab::Actor::Student));
        }
    }
    return {};
}

/// Runs until all nodes are running and see all their peers. Returns false if that takes more than a minute.
inline bool runUntilSettled(halab::lab::Session& session)
{
    Time nextPoll = zeroTime;
    const auto isSettled = [](const halab::lab::NodeView& node) {
        return node.state == halab::lab::NodeState::Running && node.members == node.membersExpected;
    };
    return session.world().runUntil(
        [&] {
            if (session.world().now() < nextPoll)
                return false;
            nextPoll = session.world().now() + std::chrono::milliseconds{250};
            return std::ranges::all_of(session.snapshot().nodes, isSettled);
        },
        std::chrono::minutes{1});
}

/// Returns the received notifications in sorted order, as in "X from am-1, X from am-2".
inline QString receivedNotifications(const std::vector<Event>& events)
{
    QStringList out;
    for (const Event& event : events)
        if (event.kind == kind::notificationReceived)
            out << QString::fromStdString(event.fieldText("alertname") + " from " + event.fieldText("from"));
    out.sort();
    return out.join(QStringLiteral(", "));
}

} // namespace halab::test::pair
