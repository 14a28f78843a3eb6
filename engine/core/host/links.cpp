#include "host/links.h"

namespace halab {

const LinkFaults& LinkTable::between(const std::string& from, const std::string& to) const
{
    static const LinkFaults apart{.cut = true};
    const auto one = m_islands.find(from), other = m_islands.find(to);
    return one != m_islands.end() && other != m_islands.end() && one->second != other->second ? apart : asSet(from, to);
}

const LinkFaults& LinkTable::asSet(const std::string& from, const std::string& to) const
{
    static const LinkFaults healthy;
    if (m_links.empty())
        return healthy;
    const auto found = m_links.find({from, to});
    return found == m_links.end() ? healthy : found->second;
}

void LinkTable::set(const std::string& from, const std::string& to, LinkFaults faults)
{
    if (faults.isHealthy())
        m_links.erase({from, to});
    else
        m_links[{from, to}] = std::move(faults);
}

LinkTable::Verdict LinkTable::judgeDatagram(const std::string& from, const std::string& to, Random& random, const Flow& flow) const
{
    const auto& faults = between(from, to);
    if (faults.isHealthy())
        return {};
    if (faults.stops(flow) || (faults.loss > 0 && random.uniform() < faults.loss))
        return {.copies = 0, .delay = {}};
    Verdict verdict;
    if (faults.duplication > 0 && random.uniform() < faults.duplication)
        verdict.copies = 2;
    verdict.delay = faults.delay;
    if (faults.jitter > Duration::zero())
        verdict.delay += Duration(random.below(static_cast<std::uint64_t>(faults.jitter.count()) + 1));
    return verdict;
}

} // namespace halab
