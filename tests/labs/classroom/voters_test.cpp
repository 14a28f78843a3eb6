// Tests the class server with many phones on loopback, and its limits in the simulated network.

#include "classroom/classroom.h"
#include "host/world.h"
#include "support/real_time.h"
#include "support/voting_phone.h"

#include <algorithm>
#include <list>

using namespace halab;
using namespace halab::classroom;
using namespace std::chrono_literals;

class VotersTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void counts500VotersOnce()
    {
        constexpr int voterCount = 500, hangLimitMs = 60'000;
        const auto machine = makeMachineHost();
        const auto server = Classroom::open(machine->host(), {IpAddress::v4(127, 0, 0, 1), 0}, {}).value();
        server->roster().showToAudience(test::sampleVote());
        std::list<test::VotingPhone> phones;
        for (std::size_t i = 0; i < voterCount; ++i)
            phones.emplace_back(machine->host(), Endpoint{"127.0.0.1", server->address().port}, i);
        for (const char* answer : {"0", "1", "1"}) {
            const auto sendWhereUncounted = [&] { // like the page, which repeats a request that has timed out
                bool isDone = true;
                for (auto& phone : phones) {
                    isDone = isDone && phone.status() == 200;
                    if (phone.hasResponse() && phone.status() != 200)
                        phone.send({"x/how", answer});
                }
                return isDone;
            };
            for (auto& phone : phones)
                phone.send({"x/how", answer});
            QVERIFY(QTest::qWaitFor(sendWhereUncounted, hangLimitMs));
            QVERIFY(std::ranges::all_of(phones, [&](const auto& phone) { return phone.ballot().answer == answer; }));
        }
        QCOMPARE(server->roster().audience().shownPoll()->tally(), (std::map<std::string, int>{{"right", voterCount}}));
        QCOMPARE(server->roster().audience().size(), std::size_t{voterCount});
    }

    static void refusesAtOncePastItsLimits()
    {
        const auto world = makeSimulatedWorld({.seed = 1});
        const auto server = Classroom::open(world->addHost({.name = "teacher"}), {{}, defaultClassPort}, {}).value();
        server->roster().showToAudience(test::sampleVote());
        auto& room = world->addHost({.name = "room"});
        const Endpoint teacher{"teacher", defaultClassPort};
        const auto statusOf = [&](const test::VotingPhone& phone) {
            (void)world->runUntil([&] { return phone.hasResponse(); }, 100ms);
            return phone.status();
        };
        std::list<test::VotingPhone> phones;
        auto& first = phones.emplace_back(room, teacher, 0);
        for (std::size_t i = 0; i <= Classroom::requestsPerPhoneMax; ++i) {
            first.send({"x/how", "1"});
            QCOMPARE(statusOf(first), i < Classroom::requestsPerPhoneMax ? 200 : 429);
            QVERIFY2(!first.body().contains("right"), "the ID of a choice gives the answer away");
        }
        first.sendBody(std::string(voteBytesMax + 1, ' '));
        QCOMPARE(statusOf(first), 413);
        for (const char* body : {"", "[]", R"({"voter":"seat 1"})"}) {
            first.sendBody(body);
            QCOMPARE(statusOf(first), 400);
        }
        for (std::size_t i = 1; i <= Audience::phonesMax; ++i) {
            phones.emplace_back(room, teacher, i).send();
            QCOMPARE(statusOf(phones.back()), i < Audience::phonesMax ? 200 : 503);
        }
        (void)world->runUntil([] { return false; }, Audience::forgetAfter + 2s);
        phones.back().send();
        QCOMPARE(statusOf(phones.back()), 200);
    }
};

HALAB_REAL_TIME_TEST(VotersTest, "voters")
#include "voters_test.moc"
