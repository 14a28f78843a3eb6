// Compares the theoretical model of gossip propagation with Alertmanager peers in the simulated world.

#include "alertmanager/gossip/peer.h"
#include "gui/inspector/figures/spread_theory.h"
#include "host/world.h"
#include "support/registry.h"

#include <QTest>

#include <algorithm>
#include <cmath>
#include <map>
#include <memory>
#include <vector>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;

namespace halab::test {

/// A simulated cluster whose members gossip short messages. Push/pull is disabled, because it would hide what gossip
/// delivered.
class GossipingMembers {
public:
    GossipingMembers(int count, const GossipMember& like, std::uint64_t seed)
        : m_world(makeSimulatedWorld({.seed = seed}))
    {
        for (int i = 0; i < count; ++i) {
            auto& host = m_world->addHost({.name = "n" + std::to_string(i)});
            alertmanager::PeerOptions options;
            options.peers = {"n0:9094"};
            options.pushPullInterval = Duration{};
            options.gossipInterval = like.interval;
            options.thoroughGossip = like.isInTurn;
            auto& member = *m_members.emplace_back(std::make_unique<Member>());
            member.peer = *alertmanager::Peer::create(host, options, member.metrics);
            member.peer->addState({.key = "sil",
                .marshal = [] { return std::string(); },
                .merge = [this, &member](std::string_view message, const std::string&) -> Status {
                    if (member.heard.emplace(message, m_world->now()).second)
                        // rebroadcast new updates, as the real stores do
                        member.peer->broadcast("sil", std::string(message));
                    return {};
                }});
            member.peer->join();
        }
        const auto isComplete = [&] {
            return std::ranges::all_of(
                m_members, [&](const auto& m) { return m->peer->members().size() == m_members.size(); });
        };
        if (!m_world->runUntil(isComplete, 1min))
            qFatal("the cluster does not form");
    }

    /// Broadcasts a new message and returns each member's delay in seconds, sorted. Members that did not receive it are
    /// omitted.
    std::vector<double> spread()
    {
        // Wait a random time so that the message is not in phase with the gossip timers.
        wait(Duration(std::int64_t(m_world->host("n0")->random().below(1'000'000'000))));
        const auto text = std::to_string(++m_messages);
        const auto made = m_world->now();
        auto& origin = *m_members[std::size_t(m_messages) % m_members.size()];
        origin.heard[text] = made;
        origin.peer->broadcast("sil", text);
        wait(3s);
        std::vector<double> times;
        for (const auto& member : m_members)
            if (const auto heard = member->heard.find(text); heard != member->heard.end())
                times.push_back(seconds(heard->second - made));
        std::ranges::sort(times);
        return times;
    }

private:
    struct Member {
        exposition::Registry metrics;
        std::map<std::string, Time, std::less<>> heard;
        std::unique_ptr<alertmanager::Peer> peer;
    };

    void wait(Duration span)
    {
        (void)m_world->runUntil([] { return false; }, span);
    }

    std::unique_ptr<World> m_world;
    std::vector<std::unique_ptr<Member>> m_members;
    int m_messages = 0;
};

} // namespace halab::test

class SpreadTheoryTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void flagsSayHowAMemberGossips()
    {
        QCOMPARE(gossipMemberOf({}), (GossipMember{.interval = 200ms, .fanOut = 3, .isInTurn = false}));
        QCOMPARE(gossipMemberOf({"--cluster.gossip-interval=50ms", "--cluster.thorough-gossip"}),
            (GossipMember{.interval = 50ms, .fanOut = 3, .isInTurn = true}));
        const std::vector<std::string> manyPeers(10, "--cluster.peer=a:9094");
        QCOMPARE(gossipMemberOf(manyPeers).fanOut, 5);
        QCOMPARE(gossipMemberOf({"--no-such-flag"}).interval, Duration(200ms));
    }

    /// The peer receives the update at the sender's next gossip tick, which can be anywhere within one interval.
    void twoMembersAreAsSimpleAsAClock()
    {
        const auto theory = spreadTheory(std::vector<GossipMember>(2, {.interval = 200ms, .fanOut = 3}));
        QCOMPARE(theory.soonest.size(), std::size_t{2});
        QCOMPARE(theory.soonest[0], 0.0);
        QVERIFY2(std::abs(theory.soonest[1] - 0.005) < 0.002, qPrintable(QString::number(theory.soonest[1])));
        QVERIFY2(std::abs(theory.latest[1] - 0.195) < 0.002, qPrintable(QString::number(theory.latest[1])));
        const auto middle = theory.average[theory.average.size() / 2];
        QVERIFY2(std::abs(middle.y() - 1.5) < 0.05, qPrintable(QString::number(middle.y())));
        QCOMPARE(theory.average.first().y(), 1.0);
    }

    void nobodyToTell()
    {
        QVERIFY(spreadTheory({}).latest.empty());
        QVERIFY(spreadTheory({GossipMember{.interval = 200ms, .fanOut = 3}}).average.isEmpty());
        QVERIFY(spreadTheory(std::vector<GossipMember>(3)).average.isEmpty()); // gossip is off
    }

    /// Random target selection occasionally misses a member, so the last member's delay is unbounded.
    void chancePromisesNothing()
    {
        const auto theory =
            spreadTheory(std::vector<GossipMember>(8, {.interval = 200ms, .fanOut = 3, .isInTurn = false}));
        QVERIFY(std::isfinite(theory.soonest.back()));
        QVERIFY(std::isinf(theory.latest.back()));
        QVERIFY(theory.average.last().y() > 7.5 && theory.average.last().y() < 8);
    }

    void membersDoAsExpected_data()
    {
        QTest::addColumn<int>("count");
        QTest::addColumn<int>("interval");
        QTest::addColumn<bool>("isInTurn");
        QTest::newRow("a pair") << 2 << 200 << true;
        QTest::newRow("five, quick") << 5 << 50 << true;
        QTest::newRow("ten") << 10 << 200 << true;
        QTest::newRow("thirty") << 30 << 200 << true;
        QTest::newRow("ten by chance") << 10 << 200 << false;
    }

    /// Over several seeds, the median delay and at least 85% of all delays must lie within the predicted band.
    void membersDoAsExpected()
    {
        QFETCH(int, count);
        QFETCH(int, interval);
        QFETCH(bool, isInTurn);
        const GossipMember like{.interval = std::chrono::milliseconds(interval), .fanOut = 3, .isInTurn = isInTurn};
        const auto theory = spreadTheory(std::vector<GossipMember>(std::size_t(count), like));
        std::vector<std::vector<double>> times;
        times.resize(std::size_t(count));
        constexpr int seeds = 5, messages = 20;
        for (int seed = 1; seed <= seeds; ++seed) {
            test::GossipingMembers members(count, like, std::uint64_t(seed));
            for (int i = 0; i < messages; ++i) {
                const auto spread = members.spread();
                for (std::size_t k = 0; k < spread.size(); ++k)
                    times[k].push_back(spread[k]);
            }
        }
        constexpr double onTheWay = 0.003; // seconds; the model ignores network latency
        for (std::size_t k = 1; k < times.size(); ++k) {
            auto& measured = times[k];
            QVERIFY(measured.size() >= seeds * messages * 3 / 4);
            std::ranges::sort(measured);
            const auto inBand = std::ranges::count_if(measured,
                [&](double at) { return at >= theory.soonest[k] - 1e-4 && at <= theory.latest[k] + onTheWay; });
            const double median = measured[measured.size() / 2];
            const auto told = QStringLiteral("member %1: %2 of %3 within %4 to %5 s, the middle at %6")
                                  .arg(k + 1)
                                  .arg(inBand)
                                  .arg(measured.size())
                                  .arg(theory.soonest[k])
                                  .arg(theory.latest[k])
                                  .arg(median);
            QVERIFY2(double(inBand) >= 0.85 * double(measured.size()), qPrintable(told));
            QVERIFY2(median > theory.soonest[k] && median < theory.latest[k], qPrintable(told));
        }
    }
};

HALAB_TEST(SpreadTheoryTest, "spread_theory")
#include "spread_theory_test.moc"
