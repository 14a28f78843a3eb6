// Tests the effect of each fault on a pair of Alertmanagers, and how it is displayed and recorded.

#include "lab/recording/recorded_snapshot_builder.h"
#include "lab/words/event_text.h"
#include "support.h"
#include "support/registry.h"
#include "zoned_pair.h"

namespace placed = halab::test::pair;
namespace lt = halab::test::lab;

namespace {

using namespace halab;
using namespace halab::lab;

/// A settled, simulated Alertmanager pair and the events that it has produced since settling.
struct FaultFixture {
    explicit FaultFixture(const std::map<std::string, std::string>& files = placed::labFiles())
    {
        auto opened = placed::openSession({.runtime = "simulated",
                                              .headless = true,
                                              .records = true,
                                              .listener = [this](const Event& event) { events.push_back(event); }},
            files);
        if (!opened)
            qFatal("%s", opened.error().toString().c_str());
        session = std::move(*opened);
        if (!placed::runUntilSettled(*session))
            qFatal("the pair did not settle");
        events.clear();
    }

    /// Performs semicolon-separated commands. Returns the error message if one is rejected, or an empty string.
    QString runCommands(const QString& commands) const
    {
        const auto status = placed::runCommands(*session, commands);
        return status ? QString() : QString::fromStdString(status.error().message);
    }

    /// Returns the events as the terminal prints them.
    QString consoleOutput() const
    {
        std::string out;
        for (const Event& event : events)
            if (const auto text = formatNotableEvent(event); !text.empty())
                out += prefixWithNode(event, text) + "\n";
        return QString::fromStdString(out);
    }

    /// The trace events collected so far. The fixture's trace listener appends them.
    mutable std::vector<Event> events;
    std::unique_ptr<Session> session;
};

/// Returns a sorted summary of the active faults of machines, zones, nodes and links.
QString describeActiveFaults(const Snapshot& lab)
{
    std::set<std::string> out;
    const auto addSiteFault = [&](const auto& place) {
        if (place.isOff || place.isCutOff)
            out.insert(place.name + (place.isOff ? " off" : " cut off"));
    };
    std::ranges::for_each(lab.site.machines, addSiteFault);
    std::ranges::for_each(lab.site.zones, addSiteFault);
    for (const auto& node : lab.nodes)
        if (!node.receiverFault.empty())
            out.insert(node.name + " " + node.receiverFault);
    for (const auto& link : lab.links)
        if (link.cut || link.degraded)
            out.insert(std::min(link.from, link.to) + (link.cut ? " x " : " ~ ") + std::max(link.from, link.to) + ": " +
                link.fault);
    QStringList descriptions;
    for (const auto& description : out)
        descriptions << QString::fromStdString(description);
    return descriptions.join(QStringLiteral("; "));
}

std::string exerciseSolvedBy(const std::string& action)
{
    return placed::labYaml() +
        "runtimes: [simulated]\ntimings: {usual: {}}\n"
        "ready: [{id: up, title: it runs, node: {name: pager, state: running}, eventually: {within: 5s}}]\n"
        "steps:\n- {id: one, title: One, text: Do it., kind: do, solve: [" +
        action +
        "], checks: [{id: later, points: 100, answer: {id: q, ask: Well, choices: [a, b], is: a, wrong: {b: No.}}}]}\n"
        "finish: {text: Done.}\n";
}

} // namespace

class FaultsTest : public QObject {
    Q_OBJECT

    using Fixture = FaultFixture;

private Q_SLOTS:
    void faultHasExpectedEffectOnNotifications_data()
    {
        QTest::addColumn<QString>("commands");
        QTest::addColumn<QString>("received");
        QTest::addColumn<QString>("expectedText");
        const auto addRow = [](const char* commands, const char* received, const char* expectedOutput = "") {
            QTest::newRow(commands) << commands << received << expectedOutput;
        };
        addRow("fire X", "X from am-1");
        addRow("machine.off a; fire X", "X from am-2", "You switched off the machine a");
        addRow("machine.off a; wait 9s; machine.on a; wait 30s; fire X", "X from am-1", "am-1 is ready");
        addRow("stop am-1; wait 9s; machine.off a; machine.on a; wait 30s; fire X", "X from am-2");
        addRow("machine.off spare; zone.off void; fire X", "X from am-1");
        addRow("kill pager; fire X", "", "connection refused");
        addRow("machine.off c; fire X; wait 60s", "", "am-1 could not send");
        addRow("zone.off east; fire X; wait 5s; zone.on east", "X from am-2");
        addRow("machine.cut a; fire X", "X from am-2", "You cut off the machine a");
        addRow("machine.cut c; fire X", "");
        addRow("zone.cut east; fire X", "X from am-1");
        addRow("zone.cut east; machine.cut a; zone.join east; fire X", "X from am-2");
        addRow("machine.cut b; wait 20s; machine.join b; wait 30s; fire X", "X from am-1");
        addRow("partition am-1 am-2; machine.cut b; machine.join b; fire X", "X from am-1, X from am-2");
        addRow("block.udp am-1 am-2; fire X", "X from am-1, X from am-2", "is closed for UDP by you");
        addRow("block.udp am-1 pager; fire X", "X from am-1");
        addRow("block.udp am-1 am-2; heal am-1 am-2; fire X", "X from am-1");
        addRow("block.port am-1 am-2 9094; wait 20s; fire X", "X from am-1, X from am-2", "declares am-1 dead");
        addRow("block.port am-1 am-2 9093; fire X", "X from am-1");
        addRow("block.port pager am-1 8080; fire X", "X from am-2");
        addRow("fire W; wait 5s; block.port pager am-1 8080; fire X", "W from am-1, X from am-2");
        addRow("restart.address am-1; wait 30s; fire X", "X from am-1", "You restarted am-1 with a new address");
        addRow("restart.slow am-1 1m; wait 30s; fire X", "X from am-2", "with a start that takes 1m");
        addRow("restart.slow am-1 10s; wait 50s; fire X", "X from am-1");
        addRow("restart.slow am-1 10s; wait 5s; kill am-1; wait 50s; fire X", "X from am-2");
        addRow("restart.slow am-1 10s; wait 5s; stop am-1; wait 50s; fire X", "X from am-2");
        addRow("stop am-1; wipe am-1; start am-1; wait 30s; fire X", "X from am-1", "has its disk wiped by you");
        addRow("receiver.slow pager 1s; fire X", "X from am-1");
        addRow("receiver.slow pager 10s; fire X", "X from am-1, X from am-2", "You made pager answer after 10s");
        addRow(
            "receiver.fail pager 503; fire X", "", "pager refuses a firing notification from am-1 with the status 503");
        addRow("receiver.fail pager 503; restart pager; wait 1s; fire X", "");
        addRow("receiver.fail pager 503; fire X; wait 2s; receiver.heal pager", "X from am-1");
    }

    void faultHasExpectedEffectOnNotifications()
    {
        QFETCH(const QString, commands);
        QFETCH(const QString, expectedText);
        const Fixture run;
        QCOMPARE(run.runCommands(commands + "; wait 20s"), QString());
        QTEST(placed::receivedNotifications(run.events), "received");
        QVERIFY2(run.consoleOutput().contains(expectedText), qPrintable(run.consoleOutput()));
    }

    /// Only a running machine can refuse a connection, as it does for a killed process. With the machine off, the
    /// output must not contain "refused".
    void poweredOffMachineDoesNotRefuseConnections()
    {
        const Fixture run;
        QCOMPARE(run.runCommands("machine.off c; fire X; wait 70s"), QString());
        QVERIFY2(!run.consoleOutput().contains("refused"), qPrintable(run.consoleOutput()));
    }

    void onlyNamesReachNodeAfterAddressChange_data()
    {
        QTest::addColumn<QString>("pager");
        QTest::addColumn<QString>("received");
        QTest::newRow("its name") << "pager"
                                  << "W from am-1, X from am-1";
        QTest::newRow("a further name") << "pager.example"
                                        << "W from am-1, X from am-1";
        QTest::newRow("a further address") << "192.0.2.7"
                                           << "W from am-1";
        QTest::newRow("its address") << "172.18.0.5"
                                     << "W from am-1";
    }

    void onlyNamesReachNodeAfterAddressChange()
    {
        QFETCH(const QString, pager);
        const Fixture run(placed::labFiles(placed::labYaml(), pager.toStdString()));
        QCOMPARE(run.runCommands("fire W; wait 9s; restart.address pager; wait 1s; fire X; wait 20s"), QString());
        QTEST(placed::receivedNotifications(run.events), "received");
    }

    void receiverFaultsApplyToEmail_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<int>("received");
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("well") << "wait 1s" << 1 << "";
        QTest::newRow("slow") << "receiver.slow pager 10s" << 2 << "";
        QTest::newRow("503") << "receiver.fail pager 503" << 0 << "451";
        QTest::newRow("403") << "receiver.fail pager 403" << 0 << "554";
    }

    void receiverFaultsApplyToEmail()
    {
        QFETCH(const QString, command);
        QFETCH(const QString, expectedText);
        auto files = placed::labFiles(lt::with(placed::labYaml(), "pager.example", "'pager.example:25:2525'"));
        files["am.yml"] = lt::with(files["am.yml"], "webhook_configs: [{url: 'http://pager:8080/'}]",
            "email_configs: [{to: a@b.example, from: c@b.example, smarthost: 'pager.example:25', require_tls: false}]");
        const Fixture run(files);
        QCOMPARE(run.runCommands(command + "; fire X; wait 20s"), QString());
        QTEST(static_cast<int>(placed::receivedNotifications(run.events).count("from")), "received");
        QVERIFY2(run.consoleOutput().contains(expectedText), qPrintable(run.consoleOutput()));
    }

    void formerAddressIsNotShownAsGuest()
    {
        const Fixture run;
        QCOMPARE(run.runCommands("kill am-1; restart.address am-1"), QString());
        for (int second = 0; second < 20; ++second) {
            QCOMPARE(run.runCommands("wait 1s"), QString());
            QCOMPARE(run.session->snapshot().nodes.size(), std::size_t{3});
        }
    }

    void dataSurvivalDependsOnVolume_data()
    {
        QTest::addColumn<QString>("commands");
        QTest::addColumn<bool>("isKeptWithoutVolume");
        QTest::newRow("restart") << "restart %1" << false;
        QTest::newRow("stop") << "stop %1; wait 9s; start %1" << false;
        QTest::newRow("kill") << "kill %1; start %1" << true;
        QTest::newRow("another pod after a kill") << "kill %1; restart.address %1" << false;
        QTest::newRow("machine") << "machine.off %2; machine.on %2" << false;
    }

    void dataSurvivalDependsOnVolume()
    {
        QFETCH(const QString, commands);
        QFETCH(const bool, isKeptWithoutVolume);
        for (const auto& [node, machine] : {std::pair{"am-1", "a"}, std::pair{"am-2", "b"}}) {
            const Fixture run;
            auto& disk = run.session->world().host(node)->disk();
            QVERIFY(disk.replace("/data/mark", "kept"));
            QCOMPARE(run.runCommands(QString(commands).replace("%1", node).replace("%2", machine) + "; wait 20s"),
                QString());
            QCOMPARE(disk.exists("/data/mark"), isKeptWithoutVolume || machine == std::string("a"));
            QCOMPARE(run.consoleOutput().contains("because it has no volume"), !disk.exists("/data/mark"));
            QVERIFY(placed::runUntilSettled(*run.session));
        }
    }

    void rejectsInvalidFault_data()
    {
        QTest::addColumn<QString>("commands");
        QTest::addColumn<QString>("expectedError");
        const auto addRow = [](const char* commands, const char* refusal) {
            QTest::newRow(commands) << commands << refusal;
        };
        addRow("machine.off east", "there is no machine “east”; the machines are: a, b, c, spare");
        addRow("zone.cut a", "there is no zone “a”; the zones are: east, west, void");
        addRow("zone.off east; start am-1", "am-1 is on the machine a, which is off; switch it on first");
        addRow("pause am-1; restart.address am-1", "am-1 is paused, so it cannot be stopped");
        addRow("receiver.fail am-1 503",
            "receiver.fail needs a node of the kind receiver, but am-1 is of the kind alertmanager");
        addRow("receiver.fail pager 200", "The value must be a number such as 503, from 400 to 599");
        addRow("block.port am-1 am-2 65536", "The value must be a number such as 9094, from 1 to 65535");
        addRow("block.udp am-1 nobody", "there is no node “nobody” in this lab");
        addRow("restart.slow am-1 -1s", "The value must be a duration such as 1m, of at most 1d");
    }

    void rejectsInvalidFault()
    {
        QFETCH(const QString, commands);
        QTEST(Fixture().runCommands(commands), "expectedError");
    }

    void faultAppearsInSnapshotAndRecording_data()
    {
        QTest::addColumn<QString>("commands");
        QTest::addColumn<QString>("expectedFaults");
        const auto addRow = [](const char* commands, const char* shown) {
            QTest::newRow(commands) << commands << shown;
        };
        addRow("machine.off a", "a off");
        addRow("machine.off a; machine.off c", "a off; c off; east off");
        addRow("zone.off east; machine.on c", "a off");
        addRow("zone.cut west", "am-1 x am-2: west is cut off; am-2 x pager: west is cut off; west cut off");
        addRow("machine.cut c; wait 1s; machine.join c", "");
        addRow("block.udp am-1 am-2; block.udp am-1 pager", "am-1 ~ am-2: UDP blocked");
        addRow("block.port am-1 am-2 9093; block.port am-1 pager 8080", "am-1 x pager: port 8080 blocked");
        addRow("receiver.slow pager 5s; receiver.fail pager 429", "pager answers 429 after 5s");
    }

    void faultAppearsInSnapshotAndRecording()
    {
        QFETCH(const QString, commands);
        const Fixture run;
        QCOMPARE(run.runCommands(commands + "; wait 3s"), QString());
        const auto live = run.session->snapshot();
        QTEST(describeActiveFaults(live), "expectedFaults");
        const auto recording = halab::lab::readRecording(run.session->recording({}).value_or(""));
        QVERIFY2(recording, recording ? "" : recording.error().message.c_str());
        halab::lab::RecordedSnapshotBuilder recordedView(recording->lab);
        for (const auto& entry : recording->entries)
            if (const auto* change = std::get_if<halab::lab::ViewChange>(&entry))
                recordedView.apply(*change);
        QTEST(describeActiveFaults(recordedView.snapshot()), "expectedFaults");
        QVERIFY(recordedView.snapshot().site == live.site);
        QVERIFY(!recordedView.snapshot().nodes[1].hasVolume && recordedView.snapshot().nodes[2].mayShareMachine);
    }

    void savedClusterRetainsMachinesAndZones()
    {
        const Fixture run;
        const auto reloaded = placed::loadFromFiles(run.session->asLabFiles());
        QVERIFY2(reloaded, reloaded ? "" : reloaded.error().toString().c_str());
        QVERIFY(reloaded->site == run.session->exercise().site);
        QCOMPARE(reloaded->site.machines.size(), std::size_t{4});
        QVERIFY(
            reloaded->nodes[1].hasOwnLocalhost && !reloaded->nodes[1].hasVolume && reloaded->nodes[2].mayShareMachine);
    }

    void onlyProgramsOfOneMachineShareLocalhost_data()
    {
        QTest::addColumn<QString>("placement");
        QTest::addColumn<QString>("received");
        QTest::newRow("beside a container") << "machine: b"
                                            << "";
        QTest::newRow("beside a program") << "machine: a"
                                          << "X from am-1";
        QTest::newRow("a container") << "machine: a, localhost: own"
                                     << "";
    }

    void onlyProgramsOfOneMachineShareLocalhost()
    {
        QFETCH(const QString, placement);
        const auto text = lt::with(
            lt::with(placed::labYaml(), "machine: c", placement.toStdString()), "pager.example", "'localhost:8080'");
        const Fixture run(placed::labFiles(text, "localhost"));
        QCOMPARE(run.runCommands("fire X; wait 20s"), QString());
        QTEST(placed::receivedNotifications(run.events), "received");
    }

    void rejectsInvalidLabFile_data()
    {
        QTest::addColumn<QString>("oldText");
        QTest::addColumn<QString>("newText");
        QTest::addColumn<QString>("error");
        const auto addRow = [](const char* oldText, const char* newText, const char* error) {
            QTest::newRow(newText) << oldText << newText << error;
        };
        addRow("machine: b", "machine: d", "there is no machine “d”; the machines are: a, b, c, spare");
        addRow("{zone: west}", "{zone: north}", "there is no zone “north”");
        addRow("{zone: west}", "{rack: 1}", "rack");
        addRow("west, void", "west, west", "two zones are called “west”");
        addRow("{a: {zone: east}, b: {zone: west}, c: {zone: east}, spare: {}}", "[a, b]", "“machines” must be a map");
        addRow("volume: false", "volume: false, data: shared", "remove one of the two");
        addRow("localhost: own", "localhost: mine", "own");
        addRow("{kill: am-1}", "{machine.off: east}", "there is no machine “east”");
        addRow("{kill: am-1}", "{zone.cut: {machine: a}}", "zone");
        addRow("{kill: am-1}", "{receiver.heal: am-1}", "needs a node of the kind receiver");
        addRow("{kill: am-1}", "{block.port: {a: am-1, b: am-2, port: 0}}", "65535");
        addRow("{kill: am-1}", "{restart.slow: {node: am-1, takes: 25h}}", "at most 1d");
    }

    void rejectsInvalidLabFile()
    {
        QFETCH(const QString, oldText);
        QFETCH(const QString, newText);
        QFETCH(const QString, error);
        const auto text = lt::with(exerciseSolvedBy("{kill: am-1}"), oldText.toStdString(), newText.toStdString());
        QVERIFY(placed::loadFromFiles(placed::labFiles(exerciseSolvedBy("{kill: am-1}"))));
        const auto loaded = placed::loadFromFiles(placed::labFiles(text));
        QVERIFY(!loaded);
        QVERIFY2(QString::fromStdString(loaded.error().toString()).contains(error), loaded.error().toString().c_str());
        QVERIFY(loaded.error().line > 0);
    }

    void guideReportsUnrequestedFaultAndRepairsIt_data()
    {
        QTest::addColumn<QString>("action");
        QTest::addColumn<QString>("command");
        QTest::addColumn<QString>("expectedText");
        const auto addRow = [](const char* action, const char* command, const char* expectedText) {
            QTest::newRow(command) << action << command << expectedText;
        };
        addRow("{machine.off: a}", "machine.off a", "You switched off the machine a");
        addRow("{zone.off: {zone: west}}", "zone.off west", "You switched off the zone west");
        addRow("{machine.cut: {machine: c}}", "machine.cut c", "You cut off the machine c");
        addRow("{zone.cut: east}", "zone.cut east", "You cut off the zone east");
        addRow("{block.udp: {a: am-1, b: am-2}}", "block.udp am-1 am-2",
            "The link between am-1 and am-2 is closed for UDP");
        addRow("{block.port: {a: am-1, b: am-2, port: 9094}}", "block.port am-1 am-2 9094",
            "The link between am-1 and am-2 is closed for port 9094");
        addRow("{receiver.slow: {node: pager, by: 5s}}", "receiver.slow pager 5s", "You made pager answer after 5s");
        addRow("{receiver.fail: {node: pager, status: 503}}", "receiver.fail pager 503",
            "You made pager answer with the status 503");
    }

    /// Checks how the guide reacts when the student injects a fault:
    /// - If the step does not ask for the fault, the guide reports the fault and offers a working repair.
    /// - If the fault is part of the step's solution, the guide reports no problem. The automatic solution must then
    /// cause the same faults as the student's command.
    void guideReportsUnrequestedFaultAndRepairsIt()
    {
        QFETCH(const QString, action);
        QFETCH(const QString, command);
        QFETCH(const QString, expectedText);
        const Fixture unrequested(placed::labFiles(exerciseSolvedBy("{wait: 1s}")));
        QCOMPARE(unrequested.runCommands(command + "; wait 1s"), QString());
        const auto obstacles = unrequested.session->snapshot().guide.obstacles;
        QCOMPARE(obstacles.size(), std::size_t{1});
        const auto& obstacle = obstacles.front();
        QCOMPARE(QString::fromStdString(obstacle.text), expectedText + ", but this step does not ask for that.");
        QVERIFY(unrequested.session->perform({.fault = obstacle.repairAction,
                                                 .node = obstacle.node,
                                                 .otherNode = obstacle.otherNode,
                                                 .machineOrZone = obstacle.machineOrZone},
            halab::lab::Actor::Student));
        QVERIFY(unrequested.session->snapshot().guide.obstacles.empty());
        QCOMPARE(describeActiveFaults(unrequested.session->snapshot()), QString());

        const auto files = placed::labFiles(exerciseSolvedBy(action.toStdString()));
        const Fixture requested(files), solved(files);
        QCOMPARE(requested.runCommands(command + "; wait 1s"), QString());
        QVERIFY(requested.session->snapshot().guide.obstacles.empty());
        QVERIFY(solved.session->solveStep());
        QCOMPARE(solved.runCommands("wait 1s"), QString());
        QVERIFY(!describeActiveFaults(requested.session->snapshot()).isEmpty());
        QCOMPARE(describeActiveFaults(solved.session->snapshot()), describeActiveFaults(requested.session->snapshot()));
    }

    void guideOffersPowerOnOnlyForWhatIsOff_data()
    {
        QTest::addColumn<QStringList>("expectedRepairs");
        QTest::newRow("zone.off east; machine.on a") << QStringList{"zone.on"};
        QTest::newRow("zone.off east; machine.on a; machine.on c") << QStringList();
        QTest::newRow("machine.off a; machine.off b; zone.on east") << QStringList{"machine.on"};
        QTest::newRow("machine.off a; zone.off east") << QStringList{"zone.on"};
    }

    void guideOffersPowerOnOnlyForWhatIsOff()
    {
        QFETCH(const QStringList, expectedRepairs);
        const Fixture run(placed::labFiles(exerciseSolvedBy("{wait: 1s}")));
        QCOMPARE(run.runCommands(QLatin1String(QTest::currentDataTag()) + QLatin1String("; wait 1s")), QString());
        QStringList offeredRepairs;
        for (const auto& obstacle : run.session->snapshot().guide.obstacles)
            offeredRepairs << QString::fromStdString(obstacle.repairAction);
        QCOMPARE(offeredRepairs, expectedRepairs);
    }
};

HALAB_TEST(FaultsTest, "faults")
#include "faults_test.moc"
