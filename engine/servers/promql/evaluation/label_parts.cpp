#include "promql/evaluation/label_parts.h"

#include <algorithm>

namespace halab::promql {

namespace label_parts {

constexpr char separator = '\xff'; // in no label, which are UTF-8

}

LabelPart::LabelPart(std::vector<std::string> names, bool only, bool nameDropped)
    : m_names(std::move(names))
    , m_only(only)
{
    if (only && nameDropped)
        std::erase(m_names, model::metricNameLabel);
    if (!only)
        m_names.emplace_back(model::metricNameLabel);
    std::sort(m_names.begin(), m_names.end());
    m_names.erase(std::unique(m_names.begin(), m_names.end()), m_names.end());
}

LabelPart LabelPart::withName(std::vector<std::string> names)
{
    LabelPart part(std::move(names), false, false);
    std::erase(part.m_names, model::metricNameLabel);
    return part;
}

bool LabelPart::counts(std::string_view name) const
{
    const bool named = std::find(m_names.begin(), m_names.end(), name) != m_names.end();
    return named == m_only;
}

void LabelPart::key(const model::Labels& labels, std::string& out) const
{
    out.clear();
    // Both are sorted, so one walk finds the named ones.
    auto named = m_names.begin();
    for (const auto& [name, value] : labels) {
        while (named != m_names.end() && *named < name)
            ++named;
        if (m_only && named == m_names.end())
            break;
        if ((named != m_names.end() && *named == name) != m_only)
            continue;
        out += name;
        out += label_parts::separator;
        out += value;
        out += label_parts::separator;
    }
}

model::Labels LabelPart::of(const model::Labels& labels) const
{
    std::vector<model::Labels::Pair> kept;
    for (const auto& [name, value] : labels)
        if (counts(name))
            kept.emplace_back(name, value);
    return model::Labels::from(std::move(kept));
}

std::uint32_t PartIndex::insert(const model::Labels& labels)
{
    m_part.key(labels, m_key);
    const auto [known, isNew] = m_numbers.try_emplace(m_key, m_size);
    m_size += isNew ? 1 : 0;
    return known->second;
}

std::uint32_t PartIndex::find(const model::Labels& labels)
{
    m_part.key(labels, m_key);
    const auto known = m_numbers.find(m_key);
    return known == m_numbers.end() ? none : known->second;
}

std::vector<std::uint32_t> PartIndex::insert(const Block& block)
{
    std::vector<std::uint32_t> numbers;
    numbers.reserve(block.rows.size());
    if (m_part.isEmpty()) { // one group
        numbers.assign(block.rows.size(), 0);
        m_size = block.rows.empty() ? m_size : 1;
        m_numbers.try_emplace(std::string(), 0);
        return numbers;
    }
    for (const auto& row : block.rows)
        numbers.push_back(insert(row.metric));
    return numbers;
}

} // namespace halab::promql
