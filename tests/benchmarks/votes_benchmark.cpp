// Measures what an audience costs. Each phone asks for its ballot and votes 100 times, over a connection of its own in
// the simulated network. The figures include the phones' side of the connections.
//
//     benchmark_votes [PHONES]

#include "benchmarks/usage.h"
#include "classroom/classroom.h"
#include "host/world.h"
#include "support/voting_phone.h"

#include <QCoreApplication>

#include <cstdio>
#include <list>

using namespace halab;

int main(int argc, char** argv)
{
    constexpr int seconds = 100;
    const QCoreApplication application(argc, argv);
    const std::size_t phoneCount = QCoreApplication::arguments().value(1, QStringLiteral("600")).toUInt();
    const auto world = makeSimulatedWorld({.seed = 1});
    const auto server =
        classroom::Classroom::open(world->addHost({.name = "teacher"}), {{}, classroom::defaultClassPort}, {}).value();
    auto& room = world->addHost({.name = "room"});
    const double cpuBefore = benchmark::usageNow().cpu;
    const long memoryBefore = benchmark::residentKilobytes();
    std::list<test::VotingPhone> phones;
    for (std::size_t i = 0; i < phoneCount; ++i)
        phones.emplace_back(room, Endpoint{"teacher", classroom::defaultClassPort}, i);
    const auto& audience = server->roster().audience();
    for (int second = 0; second < seconds; ++second) {
        server->roster().showToAudience(test::sampleVote());
        for (auto& phone : phones) { // real phones are spread over the second, too
            phone.send({"x/how", std::to_string(second % 2)});
            (void)world->runUntil([] { return false; }, Duration{std::chrono::seconds{1}} / std::ssize(phones));
        }
    }
    (void)world->runUntil([] { return false; }, std::chrono::seconds{1});
    std::printf("%d of %zu phones counted: %.3f s of processor time, %ld kB\n", audience.shownPoll()->tally()["right"],
        audience.size(), benchmark::usageNow().cpu - cpuBefore, benchmark::residentKilobytes() - memoryBefore);
}
