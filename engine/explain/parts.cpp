#include "explain/parts.h"

#include "base/hash.h"
#include "explain/story.h"

#include <algorithm>
#include <set>
#include <unordered_set>
#include <utility>

namespace halab::explain {

namespace parts_detail {

/// Returns the index of each part's first event, followed by the total event count.
std::vector<std::size_t> bordersOf(const PackedLogs& logs, std::size_t weightMax)
{
    std::size_t all = 0, sum = 0;
    for (const PackedFact& fact : logs.facts)
        all += fact.weight();
    const std::size_t own = all <= weightMax ? all : all / (all / (weightMax / 4 * 3) + 1);
    std::vector<std::size_t> out{0};
    for (std::size_t i = 0; i < logs.facts.size(); sum += logs.facts[i++].weight())
        if (sum > own * out.size())
            out.push_back(i);
    out.push_back(logs.facts.size());
    return out;
}

/// Unpacks and analyzes consecutive parts of a log.
class Parts {
public:
    Parts(const PackedLogs& logs, std::size_t margin)
        : m_logs(logs)
        , m_margin(margin)
    {
    }

    Account explainFacts(std::size_t first, std::size_t end)
    {
        const auto& facts = m_logs.facts;
        std::size_t from = first, until = end;
        for (std::size_t sum = 0; from > m_passed && sum < m_margin;)
            sum += facts[--from].weight();
        for (std::size_t sum = 0; until < facts.size() && sum < m_margin;)
            sum += facts[until++].weight();
        Record record = recordBefore(from, until - from);
        std::set<std::string> groups{{}}; // the part's own groups, without the overlap
        for (std::size_t i = from; i < until; ++i) {
            const bool isOwn = i >= first && i < end;
            if (isOwn || !isOfPrometheus(facts[i].what))
                m_logs.unpack(facts[i], record);
            if (isOfPrometheus(facts[i].what))
                continue;
            const std::string& group = record.facts.back().target.group;
            if (isOwn)
                groups.insert(group);
            if (m_flushed.contains(fnv1a(group)))
                record.olderGroups.insert(group);
        }
        for (auto& entry : record.members)
            if (until < facts.size())
                entry.second.until = std::min(entry.second.until, facts[until].at);
        Account out = explain(std::move(record));
        const auto isOwn = [&](const std::string& group) { return groups.contains(group); };
        std::erase_if(out.stories, [&](const Story& story) {
            return !isOwn(story.target.group) && std::ranges::none_of(story.others, isOwn);
        });
        return out;
    }

private:
    /// Returns a history with the metadata and the membership events before index `from`.
    Record recordBefore(std::size_t from, std::size_t more)
    {
        for (; m_passed < from; ++m_passed)
            if (const PackedFact& fact = m_logs.facts[m_passed]; fact.what == What::Flushed)
                m_flushed.insert(fnv1a(fact.unpacked().target.group));
            else if (isOfMembers(fact.what))
                m_lives.push_back(&fact);
        Record out = m_logs.frame;
        out.facts.reserve(m_lives.size() + more);
        for (const PackedFact* fact : m_lives)
            m_logs.unpack(*fact, out);
        return out;
    }

    const PackedLogs& m_logs;
    std::size_t m_margin;
    std::size_t m_passed = 0; ///< Number of events before the current part and its overlap.
    std::unordered_set<std::uint64_t> m_flushed; ///< The groups flushed before the current part.
    std::vector<const PackedFact*> m_lives; ///< Lifecycle and membership events before the current part.
};

} // namespace parts_detail

void PackedLogs::unpack(const PackedFact& packed, Record& record) const
{
    const Owner& owner = owners[packed.owner];
    Fact& fact =
        (isOfPrometheus(packed.what) ? record.senders[owner.member] : record.facts).emplace_back(packed.unpacked());
    if (fact.member.empty())
        fact.member = owner.member;
    if (fact.source.file.empty())
        fact.source.file = owner.file;
}

Record PackedLogs::whole() const
{
    Record out = frame;
    out.facts.reserve(facts.size());
    for (const PackedFact& fact : facts)
        unpack(fact, out);
    return out;
}

void explainInParts(
    const PackedLogs& logs, const std::function<void(const Account&, const Part&)>& take, std::size_t weightMax)
{
    const auto borders = parts_detail::bordersOf(logs, weightMax);
    if (borders.size() == 2)
        return take(explain(logs.whole()), {});
    parts_detail::Parts parts(logs, weightMax / 8);
    for (std::size_t i = 1; i < borders.size(); ++i)
        take(parts.explainFacts(borders[i - 1], borders[i]),
            {.number = i,
                .count = borders.size() - 1,
                .from = logs.facts[borders[i - 1]].at,
                .until = logs.facts[borders[i] - 1].at});
}

} // namespace halab::explain
