// Compares the theoretical model of gossip propagation with Alertmanager peers in the simulated world.

#include "alertmanager/gossip/peer.h"
#include "gui/inspector/figures/spread_estimate.h"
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
class GossipOnlyCluster {
public:
    GossipOnlyCluster(int count, const MemberGossipSettings& settings, std::uint64_t seed)
        : m_world(makeSimulatedWorld({.seed = seed}))
    {
        for (int i = 0; i < count; ++i) {
            auto& host = m_world->addHost({.name = "n" + std::to_string(i)});
            alertmanager::PeerOptions options;
            options.peers = {"n0:9094"};
            options.pushPullInterval = Duration{};
            options.gossipInterval = settings.interval;
            options.thoroughGossip = settings.isRoundRobin;
            auto& member = *m_members.emplace_back(std::make_unique<Member>());
            member.peer = *alertmanager::Peer::create(host, options, member.metrics);
            member.peer->addState({.key = "sil",
                .marshal = [] { return std::string(); },
                .merge = [this, &member](std::string_view message, const std::string&) -> Status {
                    if (member.receiveTimeByMessage.emplace(message, m_world->now()).second)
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

    /// Broadcasts a new message and returns each member's delay in seconds, in ascending order. Omits members that do
    /// not receive the message within 3 s.
    std::vector<double> measurePropagation()
    {
        // Wait a random time so that the message is not in phase with the gossip timers.
        runFor(Duration(std::int64_t(m_world->host("n0")->random().below(1'000'000'000))));
        const auto text = std::to_string(++m_messageCount);
        const auto sentAt = m_world->now();
        auto& origin = *m_members[std::size_t(m_messageCount) % m_members.size()];
        origin.receiveTimeByMessage[text] = sentAt;
        origin.peer->broadcast("sil", text);
        runFor(3s);
        std::vector<double> times;
        for (const auto& member : m_members)
            if (const auto receipt = member->receiveTimeByMessage.find(text);
                receipt != member->receiveTimeByMessage.end())
                times.push_back(seconds(receipt->second - sentAt));
        std::ranges::sort(times);
        return times;
    }

private:
    struct Member {
        exposition::Registry metrics;
        std::map<std::string, Time, std::less<>> receiveTimeByMessage;
        std::unique_ptr<alertmanager::Peer> peer;
    };

    void runFor(Duration duration)
    {
        (void)m_world->runUntil([] { return false; }, duration);
    }

    std::unique_ptr<World> m_world;
    std::vector<std::unique_ptr<Member>> m_members;
    int m_messageCount = 0;
};

} // namespace halab::test

class SpreadTheoryTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void readsGossipSettingsFromFlags()
    {
        QCOMPARE(
            gossipSettingsFromFlags({}), (MemberGossipSettings{.interval = 200ms, .fanOut = 3, .isRoundRobin = false}));
        QCOMPARE(gossipSettingsFromFlags({"--cluster.gossip-interval=50ms", "--cluster.thorough-gossip"}),
            (MemberGossipSettings{.interval = 50ms, .fanOut = 3, .isRoundRobin = true}));
        const std::vector<std::string> manyPeers(10, "--cluster.peer=a:9094");
        QCOMPARE(gossipSettingsFromFlags(manyPeers).fanOut, 5);
        QCOMPARE(gossipSettingsFromFlags({"--no-such-flag"}).interval, Duration(200ms));
    }

    /// The peer receives the update at the sender's next gossip tick, which can be anywhere within one interval.
    void delayInPairIsUniformOverOneInterval()
    {
        const auto theory = estimateSpread(std::vector<MemberGossipSettings>(2, {.interval = 200ms, .fanOut = 3}));
        QCOMPARE(theory.earliest.size(), std::size_t{2});
        QCOMPARE(theory.earliest[0], 0.0);
        QVERIFY2(std::abs(theory.earliest[1] - 0.005) < 0.002, qPrintable(QString::number(theory.earliest[1])));
        QVERIFY2(std::abs(theory.latest[1] - 0.195) < 0.002, qPrintable(QString::number(theory.latest[1])));
        const auto middle = theory.average[theory.average.size() / 2];
        QVERIFY2(std::abs(middle.y() - 1.5) < 0.05, qPrintable(QString::number(middle.y())));
        QCOMPARE(theory.average.first().y(), 1.0);
    }

    void predictsNothingWithoutPeersOrGossip()
    {
        QVERIFY(estimateSpread({}).latest.empty());
        QVERIFY(estimateSpread({MemberGossipSettings{.interval = 200ms, .fanOut = 3}}).average.isEmpty());
        QVERIFY(estimateSpread(std::vector<MemberGossipSettings>(3)).average.isEmpty()); // gossip is off
    }

    /// If gossip recipients are chosen at random, an Alertmanager can be missed repeatedly. The time until an update
    /// reaches the last Alertmanager therefore has no upper bound.
    void randomTargetsGiveNoUpperBound()
    {
        const auto theory = estimateSpread(
            std::vector<MemberGossipSettings>(8, {.interval = 200ms, .fanOut = 3, .isRoundRobin = false}));
        QVERIFY(std::isfinite(theory.earliest.back()));
        QVERIFY(std::isinf(theory.latest.back()));
        QVERIFY(theory.average.last().y() > 7.5 && theory.average.last().y() < 8);
    }

    void simulationMatchesModel_data()
    {
        QTest::addColumn<int>("count");
        QTest::addColumn<int>("interval");
        QTest::addColumn<bool>("isRoundRobin");
        QTest::newRow("a pair") << 2 << 200 << true;
        QTest::newRow("five, quick") << 5 << 50 << true;
        QTest::newRow("ten") << 10 << 200 << true;
        QTest::newRow("thirty") << 30 << 200 << true;
        QTest::newRow("ten by chance") << 10 << 200 << false;
    }

    /// Compares simulated gossip propagation with the theoretical model, over several seeds. The model predicts a range
    /// for the time until an update reaches the n-th Alertmanager. For each n from 2 on, the median and at least 85% of
    /// the simulated times must lie within that range.
    void simulationMatchesModel()
    {
        QFETCH(int, count);
        QFETCH(int, interval);
        QFETCH(bool, isRoundRobin);
        const MemberGossipSettings settings{
            .interval = std::chrono::milliseconds(interval), .fanOut = 3, .isRoundRobin = isRoundRobin};
        const auto theory = estimateSpread(std::vector<MemberGossipSettings>(std::size_t(count), settings));
        std::vector<std::vector<double>> times;
        times.resize(std::size_t(count));
        constexpr int seeds = 5, messages = 20;
        for (int seed = 1; seed <= seeds; ++seed) {
            test::GossipOnlyCluster members(count, settings, std::uint64_t(seed));
            for (int i = 0; i < messages; ++i) {
                const auto delays = members.measurePropagation();
                for (std::size_t k = 0; k < delays.size(); ++k)
                    times[k].push_back(delays[k]);
            }
        }
        constexpr double networkDelay = 0.003; // seconds; the model ignores network latency
        for (std::size_t k = 1; k < times.size(); ++k) {
            auto& measured = times[k];
            QVERIFY(measured.size() >= seeds * messages * 3 / 4);
            std::ranges::sort(measured);
            const auto inBand = std::ranges::count_if(measured,
                [&](double at) { return at >= theory.earliest[k] - 1e-4 && at <= theory.latest[k] + networkDelay; });
            const double median = measured[measured.size() / 2];
            const auto message = QStringLiteral("member %1: %2 of %3 within %4 to %5 s, the middle at %6")
                                     .arg(k + 1)
                                     .arg(inBand)
                                     .arg(measured.size())
                                     .arg(theory.earliest[k])
                                     .arg(theory.latest[k])
                                     .arg(median);
            QVERIFY2(double(inBand) >= 0.85 * double(measured.size()), qPrintable(message));
            QVERIFY2(median > theory.earliest[k] && median < theory.latest[k], qPrintable(message));
        }
    }
};

HALAB_TEST(SpreadTheoryTest, "spread_theory")
#include "spread_theory_test.moc"
