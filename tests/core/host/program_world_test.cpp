// Tests running real programs on hosts that each have their own network namespace. The programs are shell scripts.

#include "host/worlds.h"
#include "support/real_time.h"

#include <QObject>

using namespace halab;
using namespace halab::test;
using namespace std::chrono_literals;

class ProgramWorldTest : public QObject {
    Q_OBJECT

    struct TwoHostFixture {
        TwoHostFixture()
            : world(std::move(*makeProgramWorld({})))
            , hostA(world->addHost(
                  {.name = "a", .publishedPorts = {}, .mountedFiles = {{"/etc/greeting", "good morning"}}}))
            , hostB(world->addHost({.name = "b"}))
        {
        }

        bool runUntil(const std::function<bool()>& done) { return world->runUntil(done, patience); }

        /// Starts a shell script on host "a", and collects what it prints in `output`.
        Result<std::unique_ptr<ProgramHandle>> runScript(const std::string& script)
        {
            const auto shells = world->programs()->find({"sh"});
            return world->programs()->run("a",
                {.path = shells.empty() ? "" : shells.front().path,
                    .arguments = {"-c", script},
                    .environment = {{"COLOUR", "green"}},
                    .onOutputLine = [this](std::string_view line) { output += std::string(line) + "\n"; },
                    .onExited = [this] { hasExited = true; }});
        }

        std::unique_ptr<World> world;
        Host &hostA, &hostB;
        std::string output;
        bool hasExited = false;
    };

private Q_SLOTS:
    void initTestCase()
    {
        if (const auto world = makeProgramWorld({}); !world)
            QSKIP(world.error().message.c_str());
    }

    void programSeesOnlyItsOwnHost()
    {
        TwoHostFixture lab;
        const auto program =
            lab.runScript("uname -n; echo $COLOUR; cat /etc/greeting; echo; grep -c ' b$' /etc/hosts; ls /home /root");
        QVERIFY2(program, program ? "" : program.error().message.c_str());
        QVERIFY(lab.runUntil([&] { return lab.hasExited; }));
        const auto output = QString::fromStdString(lab.output);
        QVERIFY2(output.startsWith("a\ngreen\ngood morning\n1\n"), qPrintable(output));
        QCOMPARE(output.count("No such file"), 2);
    }

    void deliversSignalsToProgram()
    {
        TwoHostFixture lab;
        const auto program =
            lab.runScript("trap 'echo again' HUP; trap 'echo bye; exit' TERM; echo up; while :; do sleep 0.02; done");
        QVERIFY2(program, program ? "" : program.error().message.c_str());
        QVERIFY(lab.runUntil([&] { return lab.output == "up\n"; }));
        (*program)->sendSignal(ProgramHandle::Signal::Reload);
        QVERIFY(lab.runUntil([&] { return lab.output == "up\nagain\n"; }));
        (*program)->sendSignal(ProgramHandle::Signal::Terminate);
        QVERIFY(lab.runUntil([&] { return lab.hasExited; }));
        QCOMPARE(lab.output, std::string("up\nagain\nbye\n"));
    }

    void pausedProgramMakesNoProgress()
    {
        TwoHostFixture lab;
        const std::string script = "while :; do echo x; sleep 0.02; done";
        const auto program = lab.runScript(script);
        QVERIFY2(program, program ? "" : program.error().message.c_str());
        QVERIFY(lab.runUntil([&] { return !lab.output.empty(); }));
        lab.world->pause("a");
        // The same loop on the other host proves that the paused program would have had time to print.
        int otherHostLines = 0;
        const auto other = lab.world->programs()->run("b",
            {.path = lab.world->programs()->find({"sh"}).front().path,
                .arguments = {"-c", script},
                .environment = {},
                .onOutputLine = [&](std::string_view /*line*/) { ++otherHostLines; },
                .onExited = [] {}});
        QVERIFY2(other, other ? "" : other.error().message.c_str());
        QVERIFY(lab.runUntil([&] { return otherHostLines >= 2; })); // in-flight output has arrived
        const auto output = lab.output;
        QVERIFY(lab.runUntil([&, before = otherHostLines] { return otherHostLines >= before + 15; }));
        QCOMPARE(lab.output, output);
        lab.world->resume("a");
        QVERIFY(lab.runUntil([&] { return lab.output.size() > output.size(); }));
    }

    /// Verifies that data sent during a network partition arrives once the partition ends, because the hosts use real
    /// TCP.
    void partitionDelaysStreamData()
    {
        TwoHostFixture lab;
        std::unique_ptr<Stream> server, client;
        std::string received;
        const auto listener = lab.hostB.network().listen(port(9000), [&](auto stream) {
            server = std::move(stream);
            server->listen({.data = [&](auto bytes) { received += bytes; }, .closed = {}});
        });
        QVERIFY(listener);
        const auto call = lab.hostA.network().dial(
            {lab.hostB.network().ownAddress(), 9000}, 10s, [&](auto stream) { client = std::move(*stream); });
        QVERIFY(lab.runUntil([&] { return client && server; }));
        QCOMPARE(lab.hostB.network().nameOf(server->peer()), std::string("a"));
        lab.world->links().set("a", "b", {.cut = true});
        client->write("hello");
        letPass(*lab.world, 300ms);
        QCOMPARE(received, std::string());
        lab.world->links().healAll();
        QVERIFY(lab.runUntil([&] { return received == "hello"; }));
    }

    /// A client outside the namespaces connects to the address that World::ports() reports, as it would in a lab
    /// without namespaces.
    void portsAreReachableFromOutsideNamespace()
    {
        TwoHostFixture lab;
        std::string received;
        std::unique_ptr<Stream> server, client;
        const auto listener = lab.hostB.network().listen(port(9000), [&](auto stream) {
            server = std::move(stream);
            server->listen({.data = [&](auto bytes) { received += bytes; }, .closed = {}});
        });
        QVERIFY(listener);
        const auto ports = lab.world->ports();
        QCOMPARE(ports.size(), std::size_t{1});
        const auto machine = makeLoopbackWorld({.reach = Reach::Loopback});
        const auto call = machine->addHost({.name = "me"}).network().dial(ports.front().actual, 10s, [&](auto stream) {
            client = std::move(*stream);
        });
        QVERIFY(machine->runUntil([&] { return client && server; }, patience));
        client->write("hello");
        QVERIFY(machine->runUntil([&] { return received == "hello"; }, patience));
    }
};

HALAB_REAL_TIME_TEST(ProgramWorldTest, "program_world")
#include "program_world_test.moc"
