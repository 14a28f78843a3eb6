#include "gui/inspector/figures/spread_estimate.h"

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

constexpr int simulationRuns = 4000;
/// The fraction of gossip simulation runs whose arrival times fall outside the expected range.
constexpr double outlierFraction = 0.05;
constexpr int meanCurvePoints = 80;
/// With round-robin gossip, the member that creates an update contacts all its peers within this many gossip intervals
/// (see memberlist/gossip.cpp).
constexpr int roundTicksMax = 8;

/// The state of one cluster member while the gossiping of one update is simulated.
struct SimulatedMember {
    /// How often this member has transmitted the update.
    int sent = 0;
    /// Maximum number of times that this Alertmanager transmits the gossip update (the retransmit limit).
    int sentMax = 0;
    int sendsPerTick = 0;
    /// Indexes of this Alertmanager's gossip peers. The first contactedCount entries have been contacted.
    std::vector<std::size_t> peers;
    std::size_t contactedCount = 0;
    bool hasUpdate = false;
};

class SpreadSimulation {
public:
    SpreadSimulation(const std::vector<MemberGossipSettings>& members, Random& random)
        : m_members(members)
        , m_random(random)
        , m_states(members.size())
    {
        const auto count = static_cast<int>(members.size());
        for (std::size_t i = 0; i < members.size(); ++i) {
            auto& state = m_states[i];
            const auto& member = members[i];
            const bool reachesAll = i == 0 && member.isRoundRobin;
            state.sentMax = memberlist::retransmitLimit(member.fanOut, members.size());
            state.sendsPerTick = member.fanOut;
            if (reachesAll) {
                state.sentMax = std::max(state.sentMax, count - 1);
                state.sendsPerTick = std::max(state.sendsPerTick, (count - 1 + roundTicksMax - 1) / roundTicksMax);
            }
            state.peers.resize(members.size());
            // NOLINTNEXTLINE(modernize-use-ranges): the web build lacks std::ranges::iota
            std::iota(state.peers.begin(), state.peers.end(), std::size_t{0});
            state.peers.erase(state.peers.begin() + static_cast<std::ptrdiff_t>(i));
        }
    }

    /// Simulates the gossip of one update. Returns the times at which the Alertmanagers receive it, in seconds and in
    /// ascending order.
    const std::vector<double>& run()
    {
        m_arrivalTimes.clear();
        receive(0, 0);
        while (!m_ticks.empty() && m_arrivalTimes.size() < m_states.size()) {
            const auto [at, memberIndex] = m_ticks.top();
            m_ticks.pop();
            tick(memberIndex, at);
        }
        return m_arrivalTimes;
    }

private:
    void receive(std::size_t memberIndex, double at)
    {
        m_states[memberIndex].hasUpdate = true;
        m_arrivalTimes.push_back(at);
        m_ticks.emplace(at + (m_random.uniform() * seconds(m_members[memberIndex].interval)), memberIndex);
    }

    /// Simulates one gossip round of a cluster member. Schedules the member's next round if it has more to send.
    void tick(std::size_t memberIndex, double at)
    {
        auto& state = m_states[memberIndex];
        if (!m_members[memberIndex].isRoundRobin)
            state.contactedCount = 0;
        for (int i = 0;
             i < state.sendsPerTick && state.sent < state.sentMax && state.contactedCount < state.peers.size(); ++i) {
            std::swap(state.peers[state.contactedCount],
                state.peers[state.contactedCount + m_random.below(state.peers.size() - state.contactedCount)]);
            const auto peer = state.peers[state.contactedCount++];
            ++state.sent;
            if (!m_states[peer].hasUpdate)
                receive(peer, at);
        }
        if (state.sent < state.sentMax &&
            (state.contactedCount < state.peers.size() || !m_members[memberIndex].isRoundRobin))
            m_ticks.emplace(at + seconds(m_members[memberIndex].interval), memberIndex);
    }

    /// A scheduled gossip round: its time in seconds, and the index of the sending cluster member.
    using Tick = std::pair<double, std::size_t>;
    const std::vector<MemberGossipSettings>& m_members;
    Random& m_random;
    std::vector<SimulatedMember> m_states;
    std::vector<double> m_arrivalTimes;
    std::priority_queue<Tick, std::vector<Tick>, std::greater<>> m_ticks;
};

double quantileOf(std::vector<double>& times, double quantile)
{
    const auto nth = times.begin() + static_cast<std::ptrdiff_t>(quantile * static_cast<double>(times.size() - 1));
    std::ranges::nth_element(times, nth);
    return *nth;
}

QList<QPointF> meanReachedCurve(const std::vector<std::vector<double>>& times, double end)
{
    std::vector<int> arrivals(meanCurvePoints + 1, 0);
    for (const auto& samples : times) {
        for (const double at : samples)
            if (at <= end)
                ++arrivals[static_cast<std::size_t>(std::ceil(at / end * meanCurvePoints))];
    }
    QList<QPointF> out;
    double reached = 0;
    for (int i = 0; i <= meanCurvePoints; ++i) {
        reached += arrivals[static_cast<std::size_t>(i)];
        out << QPointF(end * i / meanCurvePoints, reached / simulationRuns);
    }
    return out;
}

} // namespace

MemberGossipSettings gossipSettingsFromFlags(const std::vector<std::string>& flags)
{
    const auto defaults = lab::alertmanagerDefaults();
    auto options = defaults;
    Flags parser("", "");
    alertmanager::bindFlags(parser, options);
    if (!parser.parse(flags))
        options = defaults;
    const auto& cluster = options.cluster;
    return {.interval = cluster.gossipInterval, .fanOut = cluster.fanOut(), .isRoundRobin = cluster.thoroughGossip};
}

SpreadEstimate estimateSpread(const std::vector<MemberGossipSettings>& members)
{
    SpreadEstimate estimate;
    const bool canSpread = std::ranges::all_of(
        members, [](const auto& member) { return member.interval > Duration{} && member.fanOut > 0; });
    if (members.size() < 2 || !canSpread)
        return estimate;
    Random random(1);
    std::vector<std::vector<double>> times(members.size());
    for (int i = 0; i < simulationRuns; ++i) {
        SpreadSimulation simulation(members, random);
        const auto& arrivalTimes = simulation.run();
        for (std::size_t k = 0; k < members.size(); ++k)
            times[k].push_back(k < arrivalTimes.size() ? arrivalTimes[k] : std::numeric_limits<double>::infinity());
    }
    double end = 0;
    for (auto& samples : times) {
        estimate.earliest.push_back(quantileOf(samples, outlierFraction / 2));
        estimate.latest.push_back(quantileOf(samples, 1 - (outlierFraction / 2)));
        if (std::isfinite(estimate.latest.back()))
            end = std::max(end, estimate.latest.back());
    }
    if (end > 0)
        estimate.average = meanReachedCurve(times, end);
    return estimate;
}

const SpreadEstimate& SpreadEstimateCache::get(const std::vector<MemberGossipSettings>& members)
{
    const auto cached =
        std::ranges::find(m_entries, members, &std::pair<std::vector<MemberGossipSettings>, SpreadEstimate>::first);
    if (cached != m_entries.end())
        return cached->second;
    if (m_entries.size() == entriesMax)
        m_entries.pop_front();
    return m_entries.emplace_back(members, estimateSpread(members)).second;
}

} // namespace halab::app
