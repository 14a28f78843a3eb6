#include "alertmanager/silence/applicable_silences.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::alertmanager {

namespace applicable_detail {

constexpr std::size_t applicableMax = 100'000;
/// With more changes than this a look into the table is cheaper.
constexpr std::uint64_t changesMax = 32;

} // namespace applicable_detail

std::vector<std::string> ApplicableSilences::mutes(const model::Labels& labels)
{
    const auto now = m_upkeep.now();
    const auto began = m_upkeep.elapsed();
    if (m_byFingerprint.size() >= applicable_detail::applicableMax)
        m_byFingerprint.clear();
    auto& applicable = m_byFingerprint[labels.fingerprint()];
    applicable.isUsed = true;
    if (applicable.version != m_table.version()) {
        m_upkeep.countQuery(began);
        update(applicable, labels, now);
    } else if (!applicable.ids.empty()) {
        m_upkeep.countQuery(began);
    }
    std::vector<std::string> active;
    for (const auto& id : applicable.ids)
        if (const auto* record = m_table.find(id); record && record->silence.stateAt(now) == SilenceState::Active)
            active.push_back(id);
    return active;
}

const Silence* ApplicableSilences::peek(const model::Labels& labels) const
{
    const Silence* found = nullptr;
    m_table.visitCandidates(labels, [&, now = m_upkeep.now()](const SilenceRecord& record) {
        if (!found && !record.flaw && record.silence.stateAt(now) == SilenceState::Active &&
            record.silence.appliesTo(labels))
            found = &record.silence;
    });
    return found;
}

void ApplicableSilences::update(Applicable& applicable, const model::Labels& labels, Time now)
{
    const auto before = std::exchange(applicable, Applicable{.version = m_table.version(), .ids = {}});
    std::uint64_t tried = 0;
    const auto take = [&](const SilenceRecord& record) {
        ++tried;
        if (!record.flaw && record.silence.stateAt(now) != SilenceState::Expired && record.silence.appliesTo(labels))
            applicable.ids.push_back(record.silence.id);
    };
    if (m_table.version() - before.version <= applicable_detail::changesMax) {
        for (const auto& id : before.ids)
            if (const auto* record = m_table.find(id); record && record->changedAt <= before.version)
                take(*record);
        m_table.visitChangedSince(before.version, take);
    } else {
        m_table.visitCandidates(labels, take);
    }
    m_scanned += tried;
    m_skipped += m_table.records().size() - std::min<std::uint64_t>(tried, m_table.records().size());
    std::ranges::sort(applicable.ids);
}

void ApplicableSilences::forgetUnused()
{
    for (auto entry = m_byFingerprint.begin(); entry != m_byFingerprint.end();)
        entry = std::exchange(entry->second.isUsed, false) ? std::next(entry) : m_byFingerprint.erase(entry);
}

} // namespace halab::alertmanager
