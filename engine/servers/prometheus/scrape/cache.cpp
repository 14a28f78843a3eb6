#include "prometheus/scrape/cache.h"

#include "base/hash.h"

namespace halab::prometheus {

namespace {

constexpr std::size_t cacheSlack = 1000;
constexpr std::uint64_t metadataIterationsKept = 10;

} // namespace

std::size_t ScrapeCache::TextHash::operator()(std::string_view text) const { return xxh64(text); }

ScrapeCache::ScrapeCache() : m_lastFamily(m_metadata.end()) {}

ScrapeCache::Entry* ScrapeCache::find(std::string_view text)
{
    const auto found = m_entries.find(text);
    if (found == m_entries.end())
        return nullptr;
    m_last->follower = &found->second;
    meet(found->second);
    return &found->second;
}

ScrapeCache::Entry& ScrapeCache::insert(std::string_view text, Entry entry)
{
    const auto [at, isNew] = m_entries.try_emplace(std::string(text));
    at->second = std::move(entry);
    at->second.text = &at->first;
    m_last->follower = &at->second;
    meet(at->second);
    return at->second;
}

ScrapeCache::Entry& ScrapeCache::add(
    std::string_view text, std::size_t nameSize, tsdb::SeriesRef ref, model::Labels labels, Tracked* tracked)
{
    Entry entry;
    entry.ref = ref;
    entry.labels = std::move(labels);
    entry.tracked = tracked;
    entry.nameSize = static_cast<std::uint32_t>(nameSize);
    ++tracked->users;
    return insert(text, std::move(entry));
}

ScrapeCache::Entry& ScrapeCache::addDropped(std::string_view text)
{
    Entry entry;
    entry.isDropped = true;
    entry.nameSize = static_cast<std::uint32_t>(text.find('{') == std::string_view::npos ? text.size() : text.find('{'));
    return insert(text, std::move(entry));
}

ScrapeCache::Tracked& ScrapeCache::tracked(std::uint64_t hash, const model::Labels& labels)
{
    auto& known = m_tracked[hash];
    if (!known)
        known = std::make_unique<Tracked>();
    known->labels = labels;
    return *known;
}

void ScrapeCache::forgetUnseen()
{
    if (m_seen != m_entries.size()) {
        for (auto it = m_entries.begin(); it != m_entries.end();) {
            it->second.follower = nullptr;
            if (it->second.lastIteration == m_iteration) {
                ++it;
                continue;
            }
            if (it->second.tracked)
                --it->second.tracked->users;
            it = m_entries.erase(it);
        }
        m_before.follower = nullptr;
        m_order.clear();
        m_position = 0;
    }
    if (m_familiesSeen != m_metadata.size())
        std::erase_if(m_metadata, [this](const auto& family) {
            const bool isOld = m_iteration - family.second.lastIteration > metadataIterationsKept;
            m_metadataBytes -= isOld ? family.second.size() : 0;
            return isOld;
        });
    m_lastFamily = m_metadata.end();
}

bool ScrapeCache::endIteration(bool flush, bool countsFailed)
{
    const std::size_t count = m_entries.size() + m_metadata.size();
    const bool isForced = !flush && count > 2 * m_successful + cacheSlack;
    if (flush)
        m_successful = count;
    if (flush || isForced)
        forgetUnseen();
    const bool hasLeftovers = m_tracked.size() > m_current.size();
    m_previous.swap(m_current);
    m_current.clear();
    // A record lives as long as a line or the next comparison needs it.
    if (hasLeftovers)
        std::erase_if(m_tracked,
            [this](const auto& item) { return item.second->users == 0 && item.second->seenIn != m_iteration; });
    ++m_iteration;
    m_round += flush || isForced || countsFailed ? 1 : 0;
    m_seen = m_familiesSeen = 0;
    m_last = &m_before;
    return isForced;
}

ScrapeCache::KnownMetadata& ScrapeCache::metadataOf(std::string_view family)
{
    // HELP and TYPE of one family stand together, and families come in the order of the page before.
    if (m_lastFamily != m_metadata.end() && m_lastFamily->first != family)
        ++m_lastFamily;
    if (m_lastFamily == m_metadata.end() || m_lastFamily->first != family)
        m_lastFamily = m_metadata.find(family);
    if (m_lastFamily == m_metadata.end()) {
        m_lastFamily = m_metadata.emplace(std::string(family), KnownMetadata{}).first;
        m_metadataBytes += m_lastFamily->second.size();
    }
    m_familiesSeen += m_lastFamily->second.lastIteration != m_iteration ? 1 : 0;
    m_lastFamily->second.lastIteration = m_iteration;
    return m_lastFamily->second;
}

void ScrapeCache::setMetadata(exposition::EntryKind kind, const exposition::Parser& parser)
{
    KnownMetadata& known = metadataOf(parser.metricName());
    m_metadataBytes -= known.size();
    switch (kind) {
    case exposition::EntryKind::Type:
        known.type = parser.metricType();
        break;
    case exposition::EntryKind::Unit:
        known.unit = parser.text();
        break;
    default:
        if (parser.text().find('\\') != std::string_view::npos)
            known.help = parser.help();
        else
            known.help = parser.text();
    }
    m_metadataBytes += known.size();
}

} // namespace halab::prometheus
