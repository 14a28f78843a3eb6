// Tests running real programs on hosts that each have their own network namespace. The programs are shell scripts.

#include "host/worlds.h"
#include "support/real_time.h"

#include <QObject>

using namespace halab;
using namespace halab::test;
using namespace std::chrono_literals;

class ProgramWorldTest : public QObject {
    Q_OBJECT

    struct Lab {
        Lab()
            : world(std::move(*makeProgramWorld({})))
            , a(world->addHost(
                  {.name = "a", .publishedPorts = {}, .mountedFiles = {{"/etc/greeting", "good morning"}}}))
            , b(world->addHost({.name = "b"}))
        {
        }

        bool until(const std::function<bool()>& done) { return world->runUntil(done, patience); }

        /// Starts a shell script on host "a", and collects what it prints in `output`.
        Result<std::unique_ptr<Program>> run(const std::string& script)
        {
            const auto shells = world->programs()->find({"sh"});
            return world->programs()->run("a",
                {.path = shells.empty() ? "" : shells.front().path,
                    .arguments = {"-c", script},
                    .environment = {{"COLOUR", "green"}},
                    .logged = [this](std::string_view line) { said += std::string(line) + "\n"; },
                    .ended = [this] { isOver = true; }});
        }

        std::unique_ptr<World> world;
        Host &a, &b;
        std::string said;
        bool isOver = false;
    };

private Q_SLOTS:
    void initTestCase()
    {
        if (const auto world = makeProgramWorld({}); !world)
            QSKIP(world.error().message.c_str());
    }

    void aProgramSeesItsHostAlone()
    {
        Lab lab;
        const auto program =
            lab.run("uname -n; echo $COLOUR; cat /etc/greeting; echo; grep -c ' b$' /etc/hosts; ls /home /root");
        QVERIFY2(program, program ? "" : program.error().message.c_str());
        QVERIFY(lab.until([&] { return lab.isOver; }));
        const auto said = QString::fromStdString(lab.said);
        QVERIFY2(said.startsWith("a\ngreen\ngood morning\n1\n"), qPrintable(said));
        QCOMPARE(said.count("No such file"), 2);
    }

    void signalsArrive()
    {
        Lab lab;
        const auto program =
            lab.run("trap 'echo again' HUP; trap 'echo bye; exit' TERM; echo up; while :; do sleep 0.02; done");
        QVERIFY2(program, program ? "" : program.error().message.c_str());
        QVERIFY(lab.until([&] { return lab.said == "up\n"; }));
        (*program)->send(Program::Signal::Reload);
        QVERIFY(lab.until([&] { return lab.said == "up\nagain\n"; }));
        (*program)->send(Program::Signal::Terminate);
        QVERIFY(lab.until([&] { return lab.isOver; }));
        QCOMPARE(lab.said, std::string("up\nagain\nbye\n"));
    }

    void aPausedProgramStandsStill()
    {
        Lab lab;
        const std::string script = "while :; do echo x; sleep 0.02; done";
        const auto program = lab.run(script);
        QVERIFY2(program, program ? "" : program.error().message.c_str());
        QVERIFY(lab.until([&] { return !lab.said.empty(); }));
        lab.world->pause("a");
        // The same loop on the other host proves that the paused program would have had time to print.
        int beats = 0;
        const auto other = lab.world->programs()->run("b",
            {.path = lab.world->programs()->find({"sh"}).front().path,
                .arguments = {"-c", script},
                .environment = {},
                .logged = [&](std::string_view /*line*/) { ++beats; },
                .ended = [] {}});
        QVERIFY2(other, other ? "" : other.error().message.c_str());
        QVERIFY(lab.until([&] { return beats >= 2; })); // in-flight output has arrived
        const auto said = lab.said;
        QVERIFY(lab.until([&, before = beats] { return beats >= before + 15; }));
        QCOMPARE(lab.said, said);
        lab.world->resume("a");
        QVERIFY(lab.until([&] { return lab.said.size() > said.size(); }));
    }

    /// This is real TCP, so data sent during a partition arrives after it heals.
    void cutsHoldStreams()
    {
        Lab lab;
        std::unique_ptr<Stream> server, client;
        std::string heard;
        const auto listener = lab.b.network().listen(port(9000), [&](auto stream) {
            server = std::move(stream);
            server->listen({.data = [&](auto bytes) { heard += bytes; }, .closed = {}});
        });
        QVERIFY(listener);
        const auto call = lab.a.network().dial(
            {lab.b.network().ownAddress(), 9000}, 10s, [&](auto stream) { client = std::move(*stream); });
        QVERIFY(lab.until([&] { return client && server; }));
        QCOMPARE(lab.b.network().nameOf(server->peer()), std::string("a"));
        lab.world->links().set("a", "b", {.cut = true});
        client->write("hello");
        letPass(*lab.world, 300ms);
        QCOMPARE(heard, std::string());
        lab.world->links().healAll();
        QVERIFY(lab.until([&] { return heard == "hello"; }));
    }

    /// The addresses are the same as in a lab without namespaces.
    void theMachineReachesItsPorts()
    {
        Lab lab;
        std::string heard;
        std::unique_ptr<Stream> server, client;
        const auto listener = lab.b.network().listen(port(9000), [&](auto stream) {
            server = std::move(stream);
            server->listen({.data = [&](auto bytes) { heard += bytes; }, .closed = {}});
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
        QVERIFY(machine->runUntil([&] { return heard == "hello"; }, patience));
    }
};

HALAB_REAL_TIME_TEST(ProgramWorldTest, "program_world")
#include "program_world_test.moc"
