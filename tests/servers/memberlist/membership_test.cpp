// What a cluster does when nodes come, go, fail and are wrongly accused. In the simulated world:
// every run of a seed is the same.

#include "memberlist/cluster.h"
#include "memberlist/wire/packet.h"
#include "support/registry.h"

#include <QTest>

namespace halab::memberlist::simulation {

#define VERIFY_VIEWS(condition, cluster) QVERIFY2(condition, (cluster).views().c_str())

class MembershipTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void twoNodesJoinAtOnce()
    {
        Cluster cluster(2);
        cluster.joinAll();
        const auto took = cluster.untilAllSee("a b", 5s);
        VERIFY_VIEWS(took >= Duration{} && took < 100ms, cluster);
        QCOMPARE(cluster["a"].joined, (std::vector<std::string>{"a", "b"}));
    }

    void theThirdHearsOfTheSecondFromTheFirst()
    {
        Cluster cluster(3);
        cluster.joinAll();
        const auto took = cluster.untilAllSee("a b c", 5s);
        VERIFY_VIEWS(took >= Duration{} && took < 1s, cluster);
    }

    void joiningNobodySaysWhy()
    {
        Cluster cluster(2);
        cluster.kill("b");
        std::string message;
        auto& a = cluster["a"];
        a.joining =
            a.list->join({{"host-b", 9094}, {"nowhere", 9094}}, [&](auto outcome) { message = outcome.message(); });
        QVERIFY(cluster.world->runUntil([&] { return !message.empty(); }, 1min));
        QVERIFY2(message.starts_with("2 errors occurred:\n\t* Failed to "), message.c_str());
        QVERIFY2(message.find("connection refused") != std::string::npos, message.c_str());
        QVERIFY2(message.find("no such host") != std::string::npos, message.c_str());
    }

    void aKilledNodeIsDetectedWithinTheFormulasRange()
    {
        // Three nodes: no confirmations are waited for, so death comes exactly 4 s after the suspicion; the
        // suspicion comes when the node's turn in the round has come and a probe of 1 s has failed.
        for (std::uint64_t seed = 1; seed <= 10; ++seed) {
            Cluster cluster(3, seed);
            cluster.joinAll();
            QVERIFY(cluster.untilAllSee("a b c", 5s) >= Duration{});
            cluster.run(5s);
            const auto since = cluster.events.size();
            const auto killed = cluster.world->now();
            cluster.kill("c");
            const auto took = cluster.untilAllSee("a b", 30s);
            QVERIFY2(took > 4s && took < 10s, qPrintable(QString("seed %1: %2 s").arg(seed).arg(seconds(took))));
            checkDeath(cluster, since, killed, seed);
        }
    }

    void withFourNodesConfirmationsDecide()
    {
        Cluster cluster(4);
        cluster.joinAll();
        QVERIFY(cluster.untilAllSee("a b c d", 5s) >= Duration{});
        cluster.run(5s);
        cluster.kill("d");
        // At first each has 24 s; a, b and c confirm each other's suspicion one after the other.
        const auto took = cluster.untilAllSee("a b c", 60s);
        VERIFY_VIEWS(took > 4s && took < 20s, cluster);
    }

    void leavingIsSeenAtOnceAndIsNoFailure()
    {
        Cluster cluster(3);
        cluster.joinAll();
        QVERIFY(cluster.untilAllSee("a b c", 5s) >= Duration{});
        const auto begin = cluster.world->now();
        bool left = false;
        cluster["c"].list->leave(10s, [&](const Status&) { left = true; });
        QVERIFY(cluster.world->runUntil([&] { return left; }, 20s));
        QVERIFY2(cluster.world->now() - begin < 3s, "the goodbye is sent a few times, no more");
        QCOMPARE(cluster["a"].view(), std::string("a b"));
        QCOMPARE(cluster["b"].view(), std::string("a b"));
        QVERIFY(cluster.find(kind::memberLeft, "a", "c"));
        QVERIFY(!cluster.find(kind::memberFailed, "a", "c"));
        cluster.kill("c");
        cluster.run(2min);
        // This version never forgets a node that has left.
        QVERIFY(cluster["a"].list->find("c"));
        QVERIFY(cluster["a"].list->find("c")->state == NodeState::Left);
    }

    void laterVersionsForgetNodesThatLeft()
    {
        Cluster cluster(3, 1, Config{.name = "", .forgetsLeftNodes = true});
        cluster.joinAll();
        QVERIFY(cluster.untilAllSee("a b c", 5s) >= Duration{});
        cluster["c"].list->leave(10s, [](const Status&) {});
        cluster.run(5s);
        cluster.kill("c");
        cluster.run(2min);
        QVERIFY(!cluster["a"].list->find("c"));
    }

    void aloneLeavingNeedsNobody()
    {
        Cluster cluster(1);
        bool left = false;
        cluster["a"].list->leave(10s, [&](const Status&) { left = true; });
        QVERIFY2(!left, "never before the call returns");
        QVERIFY(cluster.world->runUntil([&] { return left; }, 1s));
    }

    void deadNodesAreForgotten()
    {
        Cluster cluster(3);
        cluster.joinAll();
        QVERIFY(cluster.untilAllSee("a b c", 5s) >= Duration{});
        cluster.kill("c");
        QVERIFY(cluster.untilAllSee("a b", 30s) >= Duration{});
        cluster.run(25s); // for half a minute the others' gossip may still speak of it
        QVERIFY2(cluster["a"].list->find("c"), "forgotten too early");
        cluster.run(15s);
        QVERIFY(!cluster["a"].list->find("c"));
    }

    void aWronglyAccusedNodeRefutes()
    {
        Cluster cluster(3);
        cluster.joinAll();
        QVERIFY(cluster.untilAllSee("a b c", 5s) >= Duration{});
        cluster.run(2s);
        // c is out of reach for a moment, long enough to be suspected, too short to be declared dead.
        const auto isolate = [&](bool cut) {
            cluster.faults("a", "c", {.cut = cut});
            cluster.faults("b", "c", {.cut = cut});
        };
        isolate(true);
        QVERIFY(cluster.world->runUntil([&] { return cluster.find(kind::memberSuspected, "a", "c"); }, 10s));
        isolate(false);
        VERIFY_VIEWS(cluster.untilAllSee("a b c", 3s) >= Duration{}, cluster);
        cluster.run(10s);
        VERIFY_VIEWS(cluster.allSee("a b c"), cluster);
        QVERIFY2(cluster.find(kind::memberRefuted, "c", "c"), "c said so itself");
        QVERIFY(!cluster.find(kind::memberFailed, "a", "c"));
        QVERIFY(cluster["a"].list->find("c")->incarnation > 1);
    }

    /// Whoever is accused answers with a higher incarnation, however high it has to be; what was said before that is
    /// over, however late it comes.
    void theLastWordIsTheAccused()
    {
        Cluster cluster(2);
        cluster.joinAll();
        QVERIFY(cluster.untilAllSee("a b", 5s) >= Duration{});
        auto& stranger = cluster.world->addHost({.name = "stranger"});
        const auto socket = stranger.network().bindDatagrams({}, [](auto, auto) {});
        QVERIFY(socket);
        const auto say = [&](const std::string& message) {
            (*socket)->send(cluster["a"].list->address(), message);
            cluster.run(10ms);
        };
        const auto known = cluster["a"].list->find("b")->incarnation;
        say(wire::encode(wire::Suspect{known + 1000, "b", "x"}));
        QCOMPARE(cluster["a"].view(), std::string("a b(suspect)"));
        VERIFY_VIEWS(cluster.untilAllSee("a b", 3s) >= Duration{}, cluster);
        say(wire::encode(wire::Suspect{known + 1000, "b", "x"}));
        QCOMPARE(cluster["a"].view(), std::string("a b"));
        say(wire::encode(wire::Dead{known + 1000, "b", "x"}));
        QCOMPARE(cluster["a"].view(), std::string("a b"));
    }

    /// An address may have got a new owner, who must not answer for the one that is asked for.
    void aPingForSomebodyElseIsNotAnswered()
    {
        Cluster cluster(1);
        auto& stranger = cluster.world->addHost({.name = "stranger"});
        int answers = 0;
        const auto socket = stranger.network().bindDatagrams({}, [&](auto, auto) { ++answers; });
        QVERIFY(socket);
        for (const auto& [name, expected] : {std::pair{"b", 0}, std::pair{"a", 1}}) {
            (*socket)->send(cluster["a"].list->address(), wire::encode(wire::Ping{.seqNo = 1, .node = name}));
            cluster.run(50ms);
            QCOMPARE(answers, expected);
        }
    }

    void aHelperSavesANodeThatOneCannotReach()
    {
        Cluster cluster(3);
        cluster.joinAll();
        QVERIFY(cluster.untilAllSee("a b c", 5s) >= Duration{});
        cluster.faults("a", "c", {.cut = true});
        cluster.run(1min);
        // a's pings to c are lost, but b answers for it. (Now and then the nine draws among three nodes do not hit
        // upon b, as in the original; then a suspects c, and b tells c to protest.)
        const auto suspicions = std::ranges::count_if(cluster.events,
            [](const Event& event) { return event.kind == kind::memberSuspected && event.node == "host-a"; });
        QVERIFY2(suspicions < 5, qPrintable(QString::number(suspicions)));
        QVERIFY(!cluster.find(kind::memberFailed, "a", "c"));
        VERIFY_VIEWS(cluster.untilAllSee("a b c", 10s) >= Duration{}, cluster);
    }

    void aPausedNodeIsDeclaredDeadAndComesBack()
    {
        Cluster cluster(3);
        cluster.joinAll();
        QVERIFY(cluster.untilAllSee("a b c", 5s) >= Duration{});
        cluster.world->pause("host-c");
        QVERIFY(
            cluster.world->runUntil([&] { return cluster["a"].view() == "a b" && cluster["b"].view() == "a b"; }, 30s));
        cluster.world->resume("host-c");
        // Others gossip to the dead for 30 s, so it hears of its death and protests.
        VERIFY_VIEWS(cluster.untilAllSee("a b c", 60s) >= Duration{}, cluster);
        QVERIFY(cluster.find(kind::memberRefuted, "c", "c"));
    }

    void twoHalvesAfterACutFindTogetherByPushPull()
    {
        Cluster cluster(4);
        cluster.joinAll();
        QVERIFY(cluster.untilAllSee("a b c d", 5s) >= Duration{});
        const auto cut = [&](bool isCut) {
            for (const char* left : {"a", "b"})
                for (const char* right : {"c", "d"})
                    cluster.faults(left, right, {.cut = isCut});
        };
        cut(true);
        QVERIFY(cluster.world->runUntil(
            [&] {
                return cluster["a"].view() == "a b" && cluster["b"].view() == "a b" && cluster["c"].view() == "c d" &&
                    cluster["d"].view() == "c d";
            },
            2min));
        // Dead for longer than gossip goes to the dead: only a new join brings the halves together.
        cluster.run(1min);
        cut(false);
        cluster.run(10s);
        VERIFY_VIEWS(cluster["a"].view() == "a b", cluster);
        cluster.join("a", "c");
        VERIFY_VIEWS(cluster.untilAllSee("a b c d", 30s) >= Duration{}, cluster);
    }

    void aNameBelongsToItsAddress()
    {
        Cluster cluster(2);
        cluster.joinAll();
        QVERIFY(cluster.untilAllSee("a b", 5s) >= Duration{});
        cluster.world->addHost({.name = "host-x"});
        Member impostor(*cluster.world, "host-x", "b", Config{});
        impostor.joining = impostor.list->join({{"host-a", 9094}}, [](auto) {});
        cluster.run(2s);
        QCOMPARE(cluster["a"].list->find("b")->socketAddress(), cluster["b"].list->address());
    }

    void userMessagesReachEverybodyThreeTimesAtMost()
    {
        Cluster cluster(2);
        cluster.joinAll();
        QVERIFY(cluster.untilAllSee("a b", 5s) >= Duration{});
        cluster["a"].queue.add("", {"hello"});
        cluster.run(3s);
        // As measured at the real program: with two members each message comes exactly three times.
        QCOMPARE(cluster["b"].heard, std::vector<std::string>(3, "hello"));
    }

    void longMessagesGoByStream()
    {
        Cluster cluster(2);
        const std::string message(100'000, 'x');
        bool sent = false;
        const auto call = cluster["a"].list->sendReliable(
            cluster["b"].list->address(), message, [&](Status status) { sent = status.has_value(); });
        QVERIFY(cluster.world->runUntil([&] { return sent && !cluster["b"].heard.empty(); }, 5s));
        QCOMPARE(cluster["b"].heard, std::vector<std::string>{message});
    }

    void statesAreExchangedOnJoin()
    {
        Cluster cluster(2);
        cluster["a"].state = "state of a";
        cluster["b"].state = "state of b";
        cluster.joinAll();
        QVERIFY(cluster.untilAllSee("a b", 5s) >= Duration{});
        QCOMPARE(cluster["a"].merged, std::vector<std::string>{"state of b"});
        QCOMPARE(cluster["b"].merged, std::vector<std::string>{"state of a"});
    }

    void causesTravelWithGossip()
    {
        Cluster cluster(2);
        cluster.joinAll();
        QVERIFY(cluster.untilAllSee("a b", 5s) >= Duration{});
        auto& trace = cluster["a"].host.trace();
        const auto origin = trace.record(kind::silenceCreated);
        cluster["a"].queue.add("", {"hello", origin});
        QVERIFY(cluster.world->runUntil([&] { return !cluster["b"].heard.empty(); }, 3s));
        const auto isOf = [&](const Event& e, std::string_view kind, EventId cause) {
            return e.kind == kind && e.fieldText("message") == "silence" && e.cause == cause;
        };
        const auto sent =
            std::ranges::find_if(cluster.events, [&](auto& e) { return isOf(e, kind::gossipSend, origin); });
        QVERIFY(sent != cluster.events.end());
        QCOMPARE(sent->fieldText("to"), std::string("host-b"));
        const auto received =
            std::ranges::find_if(cluster.events, [&](auto& e) { return isOf(e, kind::gossipReceive, sent->id); });
        QVERIFY(received != cluster.events.end());
        QCOMPARE(received->fieldText("from"), std::string("host-a"));
    }

    void runsAreRepeatable()
    {
        const auto digest = [](std::uint64_t seed) {
            Cluster cluster(4, seed);
            cluster.joinAll();
            cluster.faults("a", "b", {.loss = 0.3, .duplication = 0.1});
            cluster.run(30s);
            cluster.kill("c");
            cluster.run(30s);
            return cluster.world->trace().digest();
        };
        QCOMPARE(digest(5), digest(5));
        QVERIFY(digest(5) != digest(6));
    }

    void everyViewIsEqualAfterAllFaults_data()
    {
        QTest::addColumn<quint64>("seed");
        for (quint64 seed = 1; seed <= 30; ++seed)
            QTest::addRow("seed %llu", seed) << seed;
    }
    void everyViewIsEqualAfterAllFaults()
    {
        QFETCH(quint64, seed);
        Cluster cluster(5, seed);
        cluster.joinAll();
        QVERIFY(cluster.untilAllSee("a b c d e", 5s) >= Duration{});
        const std::string names = "abcde";
        Random random(seed);
        // Lossy links everywhere, and one node cut off for a while.
        for (const char x : names)
            for (const char y : names)
                cluster.faults(
                    {x}, {y}, {.delay = 5ms, .jitter = 20ms, .loss = 0.25 * random.uniform(), .duplication = 0.05});
        cluster.run(30s);
        const char alone = names[random.below(names.size())];
        for (const char x : names)
            cluster.faults({x}, {alone}, {.cut = true});
        cluster.run(std::chrono::seconds{5 + random.below(15)});
        cluster.heal();
        const auto took = cluster.untilAllSee("a b c d e", 3min);
        QVERIFY2(took >= Duration{},
            qPrintable(QString("seed %1: %2").arg(seed).arg(QString::fromStdString(cluster.views()))));
        // And they stay equal.
        cluster.run(30s);
        QVERIFY2(cluster.allSee("a b c d e"), qPrintable(QString("seed %1").arg(seed)));
    }

private:
    static void checkDeath(const Cluster& cluster, std::size_t since, Time killed, std::uint64_t seed)
    {
        const auto* suspected = cluster.find(kind::memberSuspected, "a", "c", since);
        const auto* failed = cluster.find(kind::memberFailed, "a", "c", since);
        QVERIFY2(suspected && failed, qPrintable(QString("seed %1").arg(seed)));
        // Whoever suspects first declares it dead 4 s later; the other hears of both.
        const auto span = failed->at - suspected->at;
        QVERIFY2(span > 3s && span <= 4s, qPrintable(QString("seed %1: %2 s").arg(seed).arg(seconds(span))));
        QVERIFY(suspected->at - killed >= 400ms);
        QVERIFY2(failed->cause != 0, "a death has a cause");
    }
};

} // namespace halab::memberlist::simulation

using halab::memberlist::simulation::MembershipTest;
HALAB_TEST(MembershipTest, "membership")
#include "membership_test.moc"
