#include "tsdb/index/index.h"

#include "tsdb/index/sorted_strings.h"

#include <algorithm>
#include <functional>
#include <map>

namespace halab::tsdb {

namespace {

std::uint32_t hashText(std::string_view text)
{
    const std::uint64_t hash = std::hash<std::string_view>()(text); // as many bits as size_t has
    return static_cast<std::uint32_t>(hash ^ (hash >> 32U));
}

} // namespace

const Index::Value* Index::Name::find(std::string_view value) const
{
    const auto found = byText.find(hashText(value), [&](std::uint32_t i) { return values[i].text == value; });
    return found == FlatIndex::none ? nullptr : &values[found];
}

std::uint32_t Index::number(std::string_view name) const
{
    return m_byName.find(hashText(name), [&](std::uint32_t i) { return m_names[i]->text == name; });
}

const Index::Name* Index::find(std::string_view name) const
{
    const auto found = number(name);
    return found == FlatIndex::none ? nullptr : m_names[found].get();
}

void Index::add(const MemorySeries& series)
{
    const auto ref = static_cast<std::uint32_t>(series.ref());
    for (const auto& [name, text] : series.labels()) {
        auto at = number(name);
        if (at == FlatIndex::none) {
            at = static_cast<std::uint32_t>(m_names.size());
            m_names.push_back(std::make_unique<Name>());
            m_names.back()->text = name;
            m_byName.insert(hashText(name), at);
        }
        auto& known = *m_names[at];
        const auto hash = hashText(text);
        auto value = known.byText.find(hash, [&, wanted = std::string_view(text)](std::uint32_t i) { return known.values[i].text == wanted; });
        if (value == FlatIndex::none) {
            value = static_cast<std::uint32_t>(known.values.size());
            if (value == known.values.capacity()) // little reserve: some labels have a value for each series
                known.values.reserve(value + value / 4 + 4);
            known.values.push_back({text, hash, {}});
            known.byText.insert(hash, value);
        }
        known.values[value].postings.add(ref);
    }
}

void Index::remove(const Refs& refs)
{
    // Each list that loses something is gone through once.
    std::map<std::uint32_t, std::vector<std::uint32_t>> touched;
    for (const auto ref : refs) {
        for (const auto& [name, text] : m_table.find(ref)->labels()) {
            const auto at = number(name);
            const auto& known = *m_names[at];
            touched[at].push_back(static_cast<std::uint32_t>(known.find(text) - known.values.data()));
        }
    }
    const auto isDead = [&](std::uint32_t ref) { return std::binary_search(refs.begin(), refs.end(), ref); };
    std::vector<std::uint32_t> emptyNames;
    for (auto& [at, numbers] : touched) {
        auto& name = *m_names[at];
        name.sorted = {};
        std::sort(numbers.begin(), numbers.end());
        numbers.erase(std::unique(numbers.begin(), numbers.end()), numbers.end());
        for (const auto i : numbers) {
            auto& value = name.values[i];
            value.postings.remove(isDead);
            if (value.postings.size() > 0) // the text may have been that of a series that goes
                value.text = m_table.find(value.postings.refs().front())->labels().get(name.text);
        }
        removeEmpty(name, numbers);
        if (name.values.empty())
            emptyNames.push_back(at);
    }
    for (auto at = emptyNames.rbegin(); at != emptyNames.rend(); ++at)
        removeName(*at);
}

/// The last takes the place of the one that goes; from behind, so that numbers still to come stay good.
void Index::removeEmpty(Name& name, const std::vector<std::uint32_t>& numbers)
{
    for (auto i = numbers.rbegin(); i != numbers.rend(); ++i) {
        if (name.values[*i].postings.size() > 0)
            continue;
        name.byText.erase(name.values[*i].hash, *i);
        const auto last = static_cast<std::uint32_t>(name.values.size() - 1);
        if (*i != last) {
            name.byText.renumber(name.values[last].hash, last, *i);
            name.values[*i] = std::move(name.values[last]);
        }
        name.values.pop_back();
    }
    if (name.values.size() * 2 < name.values.capacity())
        name.values.shrink_to_fit();
}

void Index::removeName(std::uint32_t number)
{
    m_byName.erase(hashText(m_names[number]->text), number);
    const auto last = static_cast<std::uint32_t>(m_names.size() - 1);
    if (number != last) {
        m_byName.renumber(hashText(m_names[last]->text), last, number);
        m_names[number] = std::move(m_names[last]);
    }
    m_names.pop_back();
}

std::vector<std::string_view> Index::names() const
{
    std::vector<std::string_view> out;
    out.reserve(m_names.size());
    for (const auto& name : m_names)
        if (!name->text.empty())
            out.emplace_back(name->text);
    return out;
}

std::vector<std::string_view> Index::values(std::string_view name) const
{
    const auto at = number(name);
    if (at == FlatIndex::none)
        return {};
    auto& known = *m_names[at];
    std::vector<std::string_view> more;
    more.reserve(known.values.size() - known.sorted.size());
    for (auto i = known.sorted.size(); i < known.values.size(); ++i)
        more.push_back(known.values[i].text);
    mergeSortedStrings(known.sorted, sortUniqueStrings(more));
    return known.sorted;
}

std::size_t Index::memory() const
{
    std::size_t bytes = m_names.capacity() * sizeof(m_names[0]) + m_byName.memory();
    for (const auto& name : m_names) {
        bytes += sizeof(Name) + name->text.capacity() + name->values.capacity() * sizeof(Value) +
            name->sorted.capacity() * sizeof(std::string_view) + name->byText.memory();
        for (const auto& value : name->values)
            bytes += value.postings.memory();
    }
    return bytes;
}

} // namespace halab::tsdb
