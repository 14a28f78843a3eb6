#include "explain/failed_groups.h"

#include "explain/receiver_routes.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <iterator>
#include <map>
#include <ranges>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace halab::explain {

namespace failed_groups_detail {

using std::chrono::milliseconds;

/// A flush event and its successor. Events are stored in one vector sorted by time, so pointers compare
/// chronologically.
struct Flush {
    const Fact* fact = nullptr;
    const Fact* next = nullptr; ///< The member's next flush of the same group, or nullptr.
};
using Flushes = std::vector<const Flush*>;

bool isOutcome(const Fact& fact)
{
    return fact.what == What::Sent || fact.what == What::AttemptFailed || fact.what == What::GaveUp;
}

/// An index of the flushes in a history and their outcomes.
class Known {
public:
    explicit Known(const Record& record)
    {
        std::map<std::pair<std::string, std::string>, std::size_t> last; // by member and group
        for (const auto& fact : record.facts) {
            if (fact.what == What::Flushed && !fact.target.group.empty()) {
                auto& flushes = m_flushes[fact.member];
                const auto [known, isNew] = last.try_emplace({fact.member, fact.target.group}, flushes.size());
                if (!isNew)
                    flushes[std::exchange(known->second, flushes.size())].next = &fact;
                flushes.push_back({.fact = &fact});
            } else if (fact.what == What::Stopping || fact.what == What::ConfigLoaded) {
                m_stops[fact.member].push_back(fact.at);
            } else if (fact.what == What::KeptSilent) {
                m_muted[{fact.member, fact.target.group}].insert(&fact);
            } else if (!fact.target.group.empty()) {
                learn(fact);
            }
        }
    }

    void learn(const Fact& fact)
    {
        m_routes.learn(fact.target);
        if (isOutcome(fact))
            m_outcomes[keyOf(fact, fact.target.group)].insert(&fact);
    }

    /// Returns the flushes that `failure` may belong to, newest first.
    Flushes possible(const Fact& failure) const
    {
        static constexpr std::ptrdiff_t most = 300;
        const auto own = m_flushes.find(failure.member);
        if (own == m_flushes.end())
            return {};
        std::map<Answer, Flushes> out; // by whether the route of the group leads to the receiver
        std::set<std::string> groups;
        const auto after = std::ranges::lower_bound(own->second, &failure, {}, &Flush::fact);
        const auto begin = std::make_reverse_iterator(after);
        const auto end = begin + std::min(most, own->second.rend() - begin);
        for (auto flush = begin; flush != end; ++flush) {
            const auto& group = flush->fact->target.group;
            if (isOpen(*flush, failure) && !isMuted(*flush) && !isOver(*flush, failure) && groups.insert(group).second)
                out[m_routes.leads(group, failure.target.receiver)].push_back(&*flush);
        }
        return out[Answer::Yes].empty() ? out[Answer::Unknown] : out[Answer::Yes];
    }

    /// Returns true if the flush had another attempt for the same integration before `failure` (if `isBefore`) or after
    /// it.
    bool wasTried(const Flush& flush, const Fact& failure, bool isBefore) const
    {
        return std::ranges::any_of(outcomes(flush, failure), [&](const Fact* outcome) {
            return isBefore ? outcome->what == What::AttemptFailed && outcome < &failure : outcome > &failure;
        });
    }

    /// Returns true if the failure coincides with a shutdown or reload of its member.
    bool wasStopped(const Fact& failure) const
    {
        static constexpr Duration farewell = std::chrono::seconds{10};
        const auto own = m_stops.find(failure.member);
        return failure.text.ends_with("context canceled") ||
            (own != m_stops.end() && std::ranges::any_of(own->second, [&](Time at) {
                return at <= failure.at + milliseconds{500} && at + farewell > failure.at;
            }));
    }

private:
    using Key = std::tuple<std::string, std::string, std::string, std::string>;
    static Key keyOf(const Fact& fact, const std::string& group)
    {
        return {fact.member, fact.target.receiver, fact.target.integration, group};
    }

    /// Returns true if the flush could still be running at `failure`. A group flushes again only after its
    /// notifications end, but after a reload the next flush can be logged before the cancellation.
    static bool isOpen(const Flush& flush, const Fact& failure)
    {
        static constexpr Duration late = std::chrono::seconds{1};
        const bool isCanceled = failure.text.ends_with("context canceled");
        return flush.next == nullptr || flush.next > &failure || (isCanceled && flush.next->at + late > failure.at);
    }

    /// Returns true if all alerts of the flush were muted. Muting by a time interval lists no alerts and covers them
    /// all.
    bool isMuted(const Flush& flush) const
    {
        const auto all = m_muted.find({flush.fact->member, flush.fact->target.group});
        if (all == m_muted.end())
            return false;
        const auto muted = all->second.upper_bound(flush.fact);
        return muted != all->second.end() && (flush.next == nullptr || *muted < flush.next) &&
            ((*muted)->alerts.empty() || std::cmp_greater_equal((*muted)->alerts.size(), flush.fact->number));
    }

    /// Returns the outcomes of `flush` for the integration of `failure`.
    std::vector<const Fact*> outcomes(const Flush& flush, const Fact& failure) const
    {
        const auto all = m_outcomes.find(keyOf(failure, flush.fact->target.group));
        if (all == m_outcomes.end())
            return {};
        const auto begin = all->second.upper_bound(flush.fact);
        return {begin, flush.next == nullptr ? all->second.end() : all->second.lower_bound(flush.next)};
    }

    /// Returns true if the flush has a final outcome that is inconsistent with `failure`, such as an earlier end or a
    /// success on the first attempt.
    bool isOver(const Flush& flush, const Fact& failure) const
    {
        return std::ranges::any_of(outcomes(flush, failure), [&](const Fact* outcome) {
            const bool isRetried = failure.what == What::AttemptFailed && outcome > &failure &&
                (outcome->what != What::Sent || outcome->number > 1);
            return outcome->what != What::AttemptFailed && !isRetried;
        });
    }

    std::map<std::string, std::vector<Flush>> m_flushes; ///< by member, in order
    std::map<std::string, std::vector<Time>> m_stops; ///< Shutdowns and reloads by member, sorted.
    std::map<Key, std::set<const Fact*>> m_outcomes;
    std::map<std::pair<std::string, std::string>, std::set<const Fact*>> m_muted; ///< by member and group
    ReceiverRoutes m_routes;
};

/// Keeps only the flushes that match `predicate`, unless none does.
template <class Holds> void prefer(Flushes& flushes, Holds holds)
{
    if (std::ranges::any_of(flushes, holds))
        std::erase_if(flushes, [&](const Flush* flush) { return !holds(flush); });
}

/// Prefers flushes that timed out at `failure`. The timeout is at least ten seconds, and the group's next flush follows
/// immediately.
void preferEnded(Flushes& flushes, const Fact& failure)
{
    static constexpr Duration least = milliseconds{9500}, atOnce = milliseconds{250};
    prefer(flushes, [&](const Flush* flush) { return flush->fact->at + least <= failure.at; });
    prefer(
        flushes, [&](const Flush* flush) { return flush->next != nullptr && flush->next->at - failure.at < atOnce; });
}

/// Returns the most likely flushes for `failure`. The peer wait is unknown, so the time of an attempt does not identify
/// its flush.
Flushes candidates(const Known& known, const Fact& failure)
{
    auto out = known.possible(failure);
    const bool isLast = failure.what == What::GaveUp;
    if (!isLast || failure.number > 1)
        prefer(out, [&](const Flush* flush) { return known.wasTried(*flush, failure, isLast); });
    if (isLast && failure.text.find("retry canceled after") != std::string::npos && !known.wasStopped(failure))
        preferEnded(out, failure);
    return out;
}

/// Failures of one integration whose candidate flushes overlap, and which cannot be matched to them individually.
struct Batch {
    std::vector<std::pair<Fact*, Flushes>> failures;
    std::set<const Flush*> flushes;

    bool shares(const Flushes& others) const
    {
        return std::ranges::any_of(others, [&](const Flush* flush) { return flushes.contains(flush); });
    }
    void add(Fact& failure, Flushes its)
    {
        flushes.insert(its.begin(), its.end());
        failures.emplace_back(&failure, std::move(its));
    }
    /// Returns true if there are enough failures for every flush to have failed, so that any assignment is valid.
    bool haveAllFailed() const
    {
        const auto first = std::ranges::count_if(
            failures, [](const auto& one) { return one.first->what == What::GaveUp || one.first->number <= 1; });
        return std::cmp_greater_equal(first, flushes.size());
    }
};

void name(const Batch& batch, Known& known)
{
    auto left = batch.flushes;
    // The later a failure, the fewer flushes it may belong to.
    for (const auto& [failure, flushes] : std::views::reverse(batch.failures)) {
        const auto own = std::ranges::find_if(flushes, [&](const Flush* flush) { return left.contains(flush); });
        const auto* flush = own == flushes.end() ? flushes.front() : *own;
        left.erase(flush);
        failure->target.group = flush->fact->target.group;
        known.learn(*failure);
    }
}

void leaveOpen(const Batch& batch)
{
    for (const auto& [failure, flushes] : batch.failures) {
        for (const auto* flush : flushes)
            failure->perhaps.push_back(flush->fact->target.group);
        std::ranges::sort(failure->perhaps);
    }
}

/// Runs one inference pass over the failures of `kind`. Each assignment helps with others, so only the last pass marks
/// failures as ambiguous.
void name(Record& record, Known& known, What what, bool isLastRound)
{
    std::map<std::tuple<std::string, std::string, std::string>, std::vector<Batch>> batches;
    for (auto& fact : record.facts) {
        if (fact.what != what || !fact.target.group.empty())
            continue;
        auto flushes = candidates(known, fact);
        if (flushes.size() == 1) {
            fact.target.group = flushes.front()->fact->target.group;
            known.learn(fact);
        } else if (!flushes.empty()) {
            auto& own = batches[{fact.member, fact.target.receiver, fact.target.integration}];
            if (own.empty() || !own.back().shares(flushes))
                own.emplace_back();
            own.back().add(fact, std::move(flushes));
        }
    }
    for (const auto& [integration, own] : batches)
        for (const auto& batch : own)
            if (batch.haveAllFailed())
                name(batch, known);
            else if (isLastRound)
                leaveOpen(batch);
}

/// Gives a final failure the group of the preceding failed attempts, if they all have the same one. This covers 0.28 at
/// info level, which logs no flushes and names the group only for attempts.
void nameByAttempts(Record& record)
{
    std::map<std::tuple<std::string, std::string, std::string>, std::set<std::string>> tried;
    for (auto& fact : record.facts) {
        if (!isOutcome(fact))
            continue;
        auto& groups = tried[{fact.member, fact.target.receiver, fact.target.integration}];
        auto& group = fact.target.group;
        const bool wasRetried = fact.number > 1 || fact.text.find("retry canceled after") != std::string::npos;
        if (fact.what == What::GaveUp && group.empty() && fact.perhaps.empty() && wasRetried && groups.size() == 1)
            group = *groups.begin();
        if (fact.what != What::AttemptFailed)
            groups.erase(group);
        else if (!group.empty())
            groups.insert(group);
    }
}

} // namespace failed_groups_detail

void nameFailedGroups(Record& record)
{
    using namespace failed_groups_detail;
    Known known(record);
    for (const auto what : {What::GaveUp, What::AttemptFailed})
        for (const bool isLastRound : {false, true})
            name(record, known, what, isLastRound);
    nameByAttempts(record);
}

} // namespace halab::explain
