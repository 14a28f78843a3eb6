#include "gui/inspector/figures/spread_theory.h"

#include "alertmanager/options.h"
#include "cluster/nodes/alertmanager_defaults.h"
#include "host/random.h"
#include "memberlist/transmit_queue.h"

#include <queue>

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <utility>

namespace halab::app {

namespace {

constexpr int draws = 4000;
constexpr double outside = 0.05; ///< The fraction of simulated spreads outside the expected range.
constexpr int averagePoints = 80;
/// An update's origin contacts all peers within this many intervals (see memberlist/gossip.cpp).
constexpr int roundTicksMax = 8;

/// The state of one member during one simulated spread.
struct Teller {
    double nextTick = 0; ///< seconds
    /// How often this member has transmitted the update.
    int sent = 0;
    /// The retransmit limit.
    int sentMax = 0;
    int perTick = 0;
    std::vector<std::size_t> others; ///< The first contactedCount entries have been contacted.
    std::size_t told = 0;
    bool knows = false;
};

class Spreading {
public:
    Spreading(const std::vector<GossipMember>& members, Random& random)
        : m_members(members)
        , m_random(random)
        , m_tellers(members.size())
    {
        const auto count = static_cast<int>(members.size());
        for (std::size_t i = 0; i < members.size(); ++i) {
            auto& teller = m_tellers[i];
            const auto& member = members[i];
            const bool reachesAll = i == 0 && member.isInTurn;
            teller.sentMax = memberlist::retransmitLimit(member.fanOut, members.size());
            teller.perTick = member.fanOut;
            if (reachesAll) {
                teller.sentMax = std::max(teller.sentMax, count - 1);
                teller.perTick = std::max(teller.perTick, (count - 1 + roundTicksMax - 1) / roundTicksMax);
            }
            teller.others.resize(members.size());
            std::iota(teller.others.begin(), teller.others.end(), std::size_t{0});
            teller.others.erase(teller.others.begin() + static_cast<std::ptrdiff_t>(i));
        }
    }

    /// Runs the simulation and returns the arrival times in seconds, in ascending order.
    const std::vector<double>& run()
    {
        m_heard.clear();
        hear(0, 0);
        while (!m_ticks.empty() && m_heard.size() < m_tellers.size()) {
            const auto [at, who] = m_ticks.top();
            m_ticks.pop();
            tick(who, at);
        }
        return m_heard;
    }

private:
    void hear(std::size_t who, double at)
    {
        m_tellers[who].knows = true;
        m_heard.push_back(at);
        m_ticks.emplace(at + (m_random.uniform() * seconds(m_members[who].interval)), who);
    }

    /// Runs one gossip interval of a member and schedules its next.
    void tick(std::size_t who, double at)
    {
        auto& teller = m_tellers[who];
        if (!m_members[who].isInTurn)
            teller.told = 0;
        for (int i = 0; i < teller.perTick && teller.sent < teller.sentMax && teller.told < teller.others.size(); ++i) {
            std::swap(teller.others[teller.told],
                teller.others[teller.told + m_random.below(teller.others.size() - teller.told)]);
            const auto whom = teller.others[teller.told++];
            ++teller.sent;
            if (!m_tellers[whom].knows)
                hear(whom, at);
        }
        if (teller.sent < teller.sentMax && (teller.told < teller.others.size() || !m_members[who].isInTurn))
            m_ticks.emplace(at + seconds(m_members[who].interval), who);
    }

    using Tick = std::pair<double, std::size_t>; ///< Time in seconds, and member index.
    const std::vector<GossipMember>& m_members;
    Random& m_random;
    std::vector<Teller> m_tellers;
    std::vector<double> m_heard;
    std::priority_queue<Tick, std::vector<Tick>, std::greater<>> m_ticks;
};

double shareOf(std::vector<double>& times, double share)
{
    const auto place = times.begin() + static_cast<std::ptrdiff_t>(share * static_cast<double>(times.size() - 1));
    std::ranges::nth_element(times, place);
    return *place;
}

QList<QPointF> averageOf(const std::vector<std::vector<double>>& times, double end)
{
    std::vector<int> newcomers(averagePoints + 1, 0);
    for (const auto& ofMember : times) {
        for (const double at : ofMember)
            if (at <= end)
                ++newcomers[static_cast<std::size_t>(std::ceil(at / end * averagePoints))];
    }
    QList<QPointF> out;
    double known = 0;
    for (int i = 0; i <= averagePoints; ++i) {
        known += newcomers[static_cast<std::size_t>(i)];
        out << QPointF(end * i / averagePoints, known / draws);
    }
    return out;
}

} // namespace

GossipMember gossipMemberOf(const std::vector<std::string>& flags)
{
    const auto unread = lab::alertmanagerDefaults();
    auto options = unread;
    Flags reader("", "");
    alertmanager::bindFlags(reader, options);
    if (!reader.parse(flags))
        options = unread;
    const auto& cluster = options.cluster;
    return {.interval = cluster.gossipInterval, .fanOut = cluster.fanOut(), .isInTurn = cluster.thoroughGossip};
}

SpreadTheory spreadTheory(const std::vector<GossipMember>& members)
{
    SpreadTheory theory;
    const bool canSpread =
        std::ranges::all_of(members, [](const auto& one) { return one.interval > Duration{} && one.fanOut > 0; });
    if (members.size() < 2 || !canSpread)
        return theory;
    Random random(1);
    std::vector<std::vector<double>> times(members.size());
    for (int i = 0; i < draws; ++i) {
        Spreading spreading(members, random);
        const auto& heard = spreading.run();
        for (std::size_t k = 0; k < members.size(); ++k)
            times[k].push_back(k < heard.size() ? heard[k] : std::numeric_limits<double>::infinity());
    }
    double end = 0;
    for (auto& ofMember : times) {
        theory.soonest.push_back(shareOf(ofMember, outside / 2));
        theory.latest.push_back(shareOf(ofMember, 1 - (outside / 2)));
        if (std::isfinite(theory.latest.back()))
            end = std::max(end, theory.latest.back());
    }
    if (end > 0)
        theory.average = averageOf(times, end);
    return theory;
}

const SpreadTheory& SpreadTheories::of(const std::vector<GossipMember>& members)
{
    const auto known = std::ranges::find(m_kept, members, &std::pair<std::vector<GossipMember>, SpreadTheory>::first);
    if (known != m_kept.end())
        return known->second;
    if (m_kept.size() == keptMax)
        m_kept.pop_front();
    return m_kept.emplace_back(members, spreadTheory(members)).second;
}

} // namespace halab::app
