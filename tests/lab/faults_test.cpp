// Tests the effect of each fault on a pair of Alertmanagers, and how it is displayed and recorded.

#include "lab/recording/recorded_picture.h"
#include "lab/words/event_words.h"
#include "placed_pair.h"
#include "support.h"
#include "support/registry.h"

namespace placed = halab::test::pair;
namespace lt = halab::test::lab;

namespace faults_test_detail {

using namespace halab;
using namespace halab::lab;

/// A settled, simulated Alertmanager pair and the events that it has produced since settling.
struct Run {
    explicit Run(const std::map<std::string, std::string>& files = placed::files())
    {
        auto opened = placed::open({.runtime = "simulated",
                                       .headless = true,
                                       .records = true,
                                       .listener = [this](const Event& event) { events.push_back(event); }},
            files);
        if (!opened)
            qFatal("%s", opened.error().toString().c_str());
        session = std::move(*opened);
        if (!placed::settle(*session))
            qFatal("the pair did not settle");
        events.clear();
    }

    /// Performs semicolon-separated commands. Returns the error message if one is rejected, or an empty string.
    QString play(const QString& commands) const
    {
        const auto done = placed::play(*session, commands);
        return done ? QString() : QString::fromStdString(done.error().message);
    }

    /// Returns the events as the terminal prints them.
    QString told() const
    {
        std::string out;
        for (const Event& event : events)
            if (const auto text = sentenceOf(event); !text.empty())
                out += withNode(event, text) + "\n";
        return QString::fromStdString(out);
    }

    mutable std::vector<Event> events; ///< appended to by the trace listener
    std::unique_ptr<Session> session;
};

/// Returns a sorted summary of the active faults of machines, zones, nodes and links.
QString troublesIn(const Snapshot& lab)
{
    std::set<std::string> out;
    const auto note = [&](const auto& place) {
        if (place.isOff || place.isCutOff)
            out.insert(place.name + (place.isOff ? " off" : " cut off"));
    };
    std::ranges::for_each(lab.site.machines, note);
    std::ranges::for_each(lab.site.zones, note);
    for (const auto& node : lab.nodes)
        if (!node.trouble.empty())
            out.insert(node.name + " " + node.trouble);
    for (const auto& link : lab.links)
        if (link.cut || link.degraded)
            out.insert(std::min(link.from, link.to) + (link.cut ? " x " : " ~ ") + std::max(link.from, link.to) + ": " +
                link.fault);
    QStringList all;
    for (const auto& one : out)
        all << QString::fromStdString(one);
    return all.join(QStringLiteral("; "));
}

std::string exerciseWith(const std::string& action)
{
    return placed::labText() +
        "runtimes: [simulated]\ntimings: {usual: {}}\n"
        "ready: [{id: up, title: it runs, node: {name: pager, state: running}, eventually: {within: 5s}}]\n"
        "steps:\n- {id: one, title: One, text: Do it., kind: do, solve: [" +
        action +
        "], checks: [{id: later, points: 100, answer: {id: q, ask: Well, choices: [a, b], is: a, wrong: {b: No.}}}]}\n"
        "finish: {text: Done.}\n";
}

} // namespace faults_test_detail

class FaultsTest : public QObject {
    Q_OBJECT

    using Run = faults_test_detail::Run;

private Q_SLOTS:
    void notifications_data()
    {
        QTest::addColumn<QString>("commands");
        QTest::addColumn<QString>("received");
        QTest::addColumn<QString>("told");
        const auto row = [](const char* commands, const char* received, const char* told = "") {
            QTest::newRow(commands) << commands << received << told;
        };
        row("fire X", "X from am-1");
        row("machine.off a; fire X", "X from am-2", "You switched off the machine a");
        row("machine.off a; wait 9s; machine.on a; wait 30s; fire X", "X from am-1", "am-1 is ready");
        row("stop am-1; wait 9s; machine.off a; machine.on a; wait 30s; fire X", "X from am-2");
        row("machine.off spare; zone.off void; fire X", "X from am-1");
        row("kill pager; fire X", "", "connection refused");
        row("machine.off c; fire X; wait 60s", "", "am-1 could not send");
        row("zone.off east; fire X; wait 5s; zone.on east", "X from am-2");
        row("machine.cut a; fire X", "X from am-2", "You cut off the machine a");
        row("machine.cut c; fire X", "");
        row("zone.cut east; fire X", "X from am-1");
        row("zone.cut east; machine.cut a; zone.join east; fire X", "X from am-2");
        row("machine.cut b; wait 20s; machine.join b; wait 30s; fire X", "X from am-1");
        row("partition am-1 am-2; machine.cut b; machine.join b; fire X", "X from am-1, X from am-2");
        row("block.udp am-1 am-2; fire X", "X from am-1, X from am-2", "is closed for UDP by you");
        row("block.udp am-1 pager; fire X", "X from am-1");
        row("block.udp am-1 am-2; heal am-1 am-2; fire X", "X from am-1");
        row("block.port am-1 am-2 9094; wait 20s; fire X", "X from am-1, X from am-2", "declares am-1 dead");
        row("block.port am-1 am-2 9093; fire X", "X from am-1");
        row("block.port pager am-1 8080; fire X", "X from am-2");
        row("fire W; wait 5s; block.port pager am-1 8080; fire X", "W from am-1, X from am-2");
        row("restart.address am-1; wait 30s; fire X", "X from am-1", "You restarted am-1 with a new address");
        row("restart.slow am-1 1m; wait 30s; fire X", "X from am-2", "with a start that takes 1m");
        row("restart.slow am-1 10s; wait 50s; fire X", "X from am-1");
        row("restart.slow am-1 10s; wait 5s; kill am-1; wait 50s; fire X", "X from am-2");
        row("restart.slow am-1 10s; wait 5s; stop am-1; wait 50s; fire X", "X from am-2");
        row("stop am-1; wipe am-1; start am-1; wait 30s; fire X", "X from am-1", "has its disk wiped by you");
        row("receiver.slow pager 1s; fire X", "X from am-1");
        row("receiver.slow pager 10s; fire X", "X from am-1, X from am-2", "You made pager answer after 10s");
        row("receiver.fail pager 503; fire X", "", "pager refuses a firing notification from am-1 with the status 503");
        row("receiver.fail pager 503; restart pager; wait 1s; fire X", "");
        row("receiver.fail pager 503; fire X; wait 2s; receiver.heal pager", "X from am-1");
    }

    void notifications()
    {
        QFETCH(const QString, commands);
        QFETCH(const QString, told);
        const Run run;
        QCOMPARE(run.play(commands + "; wait 20s"), QString());
        QTEST(placed::received(run.events), "received");
        QVERIFY2(run.told().contains(told), qPrintable(run.told()));
    }

    /// Connections time out. In contrast, the machine of a killed process refuses them.
    void aMachineThatIsOffRefusesNothing()
    {
        const Run run;
        QCOMPARE(run.play("machine.off c; fire X; wait 70s"), QString());
        QVERIFY2(!run.told().contains("refused"), qPrintable(run.told()));
    }

    void namesFollowAndAddressesDoNot_data()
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

    void namesFollowAndAddressesDoNot()
    {
        QFETCH(const QString, pager);
        const Run run(placed::files(placed::labText(), pager.toStdString()));
        QCOMPARE(run.play("fire W; wait 9s; restart.address pager; wait 1s; fire X; wait 20s"), QString());
        QTEST(placed::received(run.events), "received");
    }

    void mail_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<int>("received");
        QTest::addColumn<QString>("told");
        QTest::newRow("well") << "wait 1s" << 1 << "";
        QTest::newRow("slow") << "receiver.slow pager 10s" << 2 << "";
        QTest::newRow("503") << "receiver.fail pager 503" << 0 << "451";
        QTest::newRow("403") << "receiver.fail pager 403" << 0 << "554";
    }

    void mail()
    {
        QFETCH(const QString, command);
        QFETCH(const QString, told);
        auto files = placed::files(lt::with(placed::labText(), "pager.example", "'pager.example:25:2525'"));
        files["am.yml"] = lt::with(files["am.yml"], "webhook_configs: [{url: 'http://pager:8080/'}]",
            "email_configs: [{to: a@b.example, from: c@b.example, smarthost: 'pager.example:25', require_tls: false}]");
        const Run run(files);
        QCOMPARE(run.play(command + "; fire X; wait 20s"), QString());
        QTEST(static_cast<int>(placed::received(run.events).count("from")), "received");
        QVERIFY2(run.told().contains(told), qPrintable(run.told()));
    }

    void aFormerAddressIsNoGuest()
    {
        const Run run;
        QCOMPARE(run.play("kill am-1; restart.address am-1"), QString());
        for (int second = 0; second < 20; ++second) {
            QCOMPARE(run.play("wait 1s"), QString());
            QCOMPARE(run.session->snapshot().nodes.size(), std::size_t{3});
        }
    }

    void data_data()
    {
        QTest::addColumn<QString>("commands");
        QTest::addColumn<bool>("isKeptWithoutVolume");
        QTest::newRow("restart") << "restart %1" << false;
        QTest::newRow("stop") << "stop %1; wait 9s; start %1" << false;
        QTest::newRow("kill") << "kill %1; start %1" << true;
        QTest::newRow("another pod after a kill") << "kill %1; restart.address %1" << false;
        QTest::newRow("machine") << "machine.off %2; machine.on %2" << false;
    }

    void data()
    {
        QFETCH(const QString, commands);
        QFETCH(const bool, isKeptWithoutVolume);
        for (const auto& [node, machine] : {std::pair{"am-1", "a"}, std::pair{"am-2", "b"}}) {
            const Run run;
            auto& disk = run.session->world().host(node)->disk();
            QVERIFY(disk.replace("/data/mark", "kept"));
            QCOMPARE(run.play(QString(commands).replace("%1", node).replace("%2", machine) + "; wait 20s"), QString());
            QCOMPARE(disk.exists("/data/mark"), isKeptWithoutVolume || machine == std::string("a"));
            QCOMPARE(run.told().contains("because it has no volume"), !disk.exists("/data/mark"));
            QVERIFY(placed::settle(*run.session));
        }
    }

    void refusals_data()
    {
        QTest::addColumn<QString>("commands");
        QTest::addColumn<QString>("refusal");
        const auto row = [](const char* commands, const char* refusal) {
            QTest::newRow(commands) << commands << refusal;
        };
        row("machine.off east", "there is no machine “east”; the machines are: a, b, c, spare");
        row("zone.cut a", "there is no zone “a”; the zones are: east, west, void");
        row("zone.off east; start am-1", "am-1 is on the machine a, which is off; switch it on first");
        row("pause am-1; restart.address am-1", "am-1 is paused, so it cannot be stopped");
        row("receiver.fail am-1 503",
            "receiver.fail needs a node of the kind receiver, but am-1 is of the kind alertmanager");
        row("receiver.fail pager 200", "The value must be a number such as 503, from 400 to 599");
        row("block.port am-1 am-2 65536", "The value must be a number such as 9094, from 1 to 65535");
        row("block.udp am-1 nobody", "there is no node “nobody” in this lab");
        row("restart.slow am-1 -1s", "The value must be a duration such as 1m, of at most 1d");
    }

    void refusals()
    {
        QFETCH(const QString, commands);
        QTEST(Run().play(commands), "refusal");
    }

    void shownAndRecorded_data()
    {
        QTest::addColumn<QString>("commands");
        QTest::addColumn<QString>("shown");
        const auto row = [](const char* commands, const char* shown) { QTest::newRow(commands) << commands << shown; };
        row("machine.off a", "a off");
        row("machine.off a; machine.off c", "a off; c off; east off");
        row("zone.off east; machine.on c", "a off");
        row("zone.cut west", "am-1 x am-2: west is cut off; am-2 x pager: west is cut off; west cut off");
        row("machine.cut c; wait 1s; machine.join c", "");
        row("block.udp am-1 am-2; block.udp am-1 pager", "am-1 ~ am-2: UDP blocked");
        row("block.port am-1 am-2 9093; block.port am-1 pager 8080", "am-1 x pager: port 8080 blocked");
        row("receiver.slow pager 5s; receiver.fail pager 429", "pager answers 429 after 5s");
    }

    void shownAndRecorded()
    {
        QFETCH(const QString, commands);
        const Run run;
        QCOMPARE(run.play(commands + "; wait 3s"), QString());
        const auto live = run.session->snapshot();
        QTEST(faults_test_detail::troublesIn(live), "shown");
        const auto recording = halab::lab::readRecording(run.session->recording({}).value_or(""));
        QVERIFY2(recording, recording ? "" : recording.error().message.c_str());
        halab::lab::RecordedPicture picture(recording->lab);
        for (const auto& entry : recording->entries)
            if (const auto* change = std::get_if<halab::lab::ViewChange>(&entry))
                picture.take(*change);
        QTEST(faults_test_detail::troublesIn(picture.now()), "shown");
        QVERIFY(picture.now().site == live.site);
        QVERIFY(!picture.now().nodes[1].hasVolume && picture.now().nodes[2].mayShareMachine);
    }

    void aSavedClusterKeepsItsPlaces()
    {
        const Run run;
        const auto again = placed::load(run.session->asLabFiles());
        QVERIFY2(again, again ? "" : again.error().toString().c_str());
        QVERIFY(again->site == run.session->exercise().site);
        QCOMPARE(again->site.machines.size(), std::size_t{4});
        QVERIFY(again->nodes[1].hasOwnLocalhost && !again->nodes[1].hasVolume && again->nodes[2].mayShareMachine);
    }

    void onlyProgramsOfOneMachineShareLocalhost_data()
    {
        QTest::addColumn<QString>("place");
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
        QFETCH(const QString, place);
        const auto text = lt::with(
            lt::with(placed::labText(), "machine: c", place.toStdString()), "pager.example", "'localhost:8080'");
        const Run run(placed::files(text, "localhost"));
        QCOMPARE(run.play("fire X; wait 20s"), QString());
        QTEST(placed::received(run.events), "received");
    }

    void wrongFiles_data()
    {
        QTest::addColumn<QString>("piece");
        QTest::addColumn<QString>("other");
        QTest::addColumn<QString>("error");
        const auto row = [](const char* piece, const char* other, const char* error) {
            QTest::newRow(other) << piece << other << error;
        };
        row("machine: b", "machine: d", "there is no machine “d”; the machines are: a, b, c, spare");
        row("{zone: west}", "{zone: north}", "there is no zone “north”");
        row("{zone: west}", "{rack: 1}", "rack");
        row("west, void", "west, west", "two zones are called “west”");
        row("{a: {zone: east}, b: {zone: west}, c: {zone: east}, spare: {}}", "[a, b]", "“machines” must be a map");
        row("volume: false", "volume: false, data: shared", "remove one of the two");
        row("localhost: own", "localhost: mine", "own");
        row("{kill: am-1}", "{machine.off: east}", "there is no machine “east”");
        row("{kill: am-1}", "{zone.cut: {machine: a}}", "zone");
        row("{kill: am-1}", "{receiver.heal: am-1}", "needs a node of the kind receiver");
        row("{kill: am-1}", "{block.port: {a: am-1, b: am-2, port: 0}}", "65535");
        row("{kill: am-1}", "{restart.slow: {node: am-1, takes: 25h}}", "at most 1d");
    }

    void wrongFiles()
    {
        QFETCH(const QString, piece);
        QFETCH(const QString, other);
        QFETCH(const QString, error);
        const auto text =
            lt::with(faults_test_detail::exerciseWith("{kill: am-1}"), piece.toStdString(), other.toStdString());
        QVERIFY(placed::load(placed::files(faults_test_detail::exerciseWith("{kill: am-1}"))));
        const auto loaded = placed::load(placed::files(text));
        QVERIFY(!loaded);
        QVERIFY2(QString::fromStdString(loaded.error().toString()).contains(error), loaded.error().toString().c_str());
        QVERIFY(loaded.error().line > 0);
    }

    void theGuide_data()
    {
        QTest::addColumn<QString>("action");
        QTest::addColumn<QString>("command");
        QTest::addColumn<QString>("says");
        const auto row = [](const char* action, const char* command, const char* says) {
            QTest::newRow(command) << action << command << says;
        };
        row("{machine.off: a}", "machine.off a", "You switched off the machine a");
        row("{zone.off: {zone: west}}", "zone.off west", "You switched off the zone west");
        row("{machine.cut: {machine: c}}", "machine.cut c", "You cut off the machine c");
        row("{zone.cut: east}", "zone.cut east", "You cut off the zone east");
        row("{block.udp: {a: am-1, b: am-2}}", "block.udp am-1 am-2",
            "The link between am-1 and am-2 is closed for UDP");
        row("{block.port: {a: am-1, b: am-2, port: 9094}}", "block.port am-1 am-2 9094",
            "The link between am-1 and am-2 is closed for port 9094");
        row("{receiver.slow: {node: pager, by: 5s}}", "receiver.slow pager 5s", "You made pager answer after 5s");
        row("{receiver.fail: {node: pager, status: 503}}", "receiver.fail pager 503",
            "You made pager answer with the status 503");
    }

    /// A fault that is part of the solution is not reported, and solving the step has the same effect as the command.
    void theGuide()
    {
        namespace detail = faults_test_detail;
        QFETCH(const QString, action);
        QFETCH(const QString, command);
        QFETCH(const QString, says);
        const Run unasked(placed::files(detail::exerciseWith("{wait: 1s}")));
        QCOMPARE(unasked.play(command + "; wait 1s"), QString());
        const auto obstacles = unasked.session->snapshot().guide.obstacles;
        QCOMPARE(obstacles.size(), std::size_t{1});
        const auto& one = obstacles.front();
        QCOMPARE(QString::fromStdString(one.text), says + ", but this step does not ask for that.");
        QVERIFY(unasked.session->perform(
            {.fault = one.cure, .node = one.node, .other = one.other, .place = one.place}, halab::lab::Actor::Student));
        QVERIFY(unasked.session->snapshot().guide.obstacles.empty());
        QCOMPARE(detail::troublesIn(unasked.session->snapshot()), QString());

        const auto files = placed::files(detail::exerciseWith(action.toStdString()));
        const Run asked(files), solved(files);
        QCOMPARE(asked.play(command + "; wait 1s"), QString());
        QVERIFY(asked.session->snapshot().guide.obstacles.empty());
        QVERIFY(solved.session->solveStep());
        QCOMPARE(solved.play("wait 1s"), QString());
        QVERIFY(!detail::troublesIn(asked.session->snapshot()).isEmpty());
        QCOMPARE(detail::troublesIn(solved.session->snapshot()), detail::troublesIn(asked.session->snapshot()));
    }

    void theGuideKnowsWhatIsOnAgain_data()
    {
        QTest::addColumn<QStringList>("cures");
        QTest::newRow("zone.off east; machine.on a") << QStringList{"zone.on"};
        QTest::newRow("zone.off east; machine.on a; machine.on c") << QStringList();
        QTest::newRow("machine.off a; machine.off b; zone.on east") << QStringList{"machine.on"};
        QTest::newRow("machine.off a; zone.off east") << QStringList{"zone.on"};
    }

    void theGuideKnowsWhatIsOnAgain()
    {
        QFETCH(const QStringList, cures);
        const Run run(placed::files(faults_test_detail::exerciseWith("{wait: 1s}")));
        QCOMPARE(run.play(QLatin1String(QTest::currentDataTag()) + QLatin1String("; wait 1s")), QString());
        QStringList named;
        for (const auto& one : run.session->snapshot().guide.obstacles)
            named << QString::fromStdString(one.cure);
        QCOMPARE(named, cures);
    }
};

HALAB_TEST(FaultsTest, "faults")
#include "faults_test.moc"
