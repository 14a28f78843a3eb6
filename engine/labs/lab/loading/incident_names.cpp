#include "lab/loading/incident_names.h"

#include "base/hash.h"

#include <algorithm>
#include <array>
#include <cctype>

namespace halab::lab::loading {

namespace {

constexpr std::size_t nameRowsMax = 50, nameColumnsMax = 20, incidentNameBytesMax = 63;
constexpr std::array<std::string_view, 4> mapsKeyedByName{"nodes", "clones", "blocked", "files"};

/// Reads a list of lists with `width` names each. Returns no rows after an error.
std::vector<std::vector<std::string>> readNameRows(const yaml::Node& list, std::size_t width, Reading& reading)
{
    const auto isName = [](const yaml::Node& name) {
        return !name.scalar.empty() && name.scalar.size() <= incidentNameBytesMax;
    };
    const auto isRow = [&](const yaml::Node& row) {
        return row.items.size() == width && std::ranges::all_of(row.items, isName);
    };
    std::vector<std::vector<std::string>> rows;
    if (list.items.empty() || list.items.size() > nameRowsMax || !std::ranges::all_of(list.items, isRow)) {
        reading.complain(list,
            "this must be a list of 1 to " + std::to_string(nameRowsMax) + " rows, each a list of " +
                std::to_string(width) + " names");
        return rows;
    }
    for (const auto& row : list.items)
        std::ranges::transform(row.items, std::back_inserter(rows.emplace_back()), &yaml::Node::scalar);
    return rows;
}

} // namespace

std::size_t pickForIncident(std::uint64_t number, const std::string& purpose, std::size_t count)
{
    return static_cast<std::size_t>(xxh64(purpose + '/' + std::to_string(number)) % count);
}

void IncidentNames::read(MapReader& fields, std::uint64_t number, Reading& reading)
{
    if (const auto* swaps = fields.optional("swaps"))
        m_swaps = readNameRows(*swaps, 2, reading);
    const auto* names = fields.optional("names");
    if (names == nullptr)
        return;
    const auto width =
        std::clamp<std::size_t>(names->items.empty() ? 0 : names->items.front().items.size(), 1, nameColumnsMax);
    const auto rows = readNameRows(*names, width, reading);
    if (rows.empty())
        return;
    m_writtenNames = rows.front();
    useRow(rows[pickForIncident(number, "names", rows.size())]);
}

bool IncidentNames::useRow(const std::vector<std::string>& row)
{
    if (row.size() != m_writtenNames.size())
        return false;
    for (std::size_t i = 0; i < row.size(); ++i)
        m_replacements[m_writtenNames[i]] = row[i];
    return true;
}

IncidentNames IncidentNames::withServers(bool isSwapped) const
{
    auto out = *this;
    for (const auto& pair : m_swaps) {
        out.m_replacements[pair[0]] = pair[isSwapped ? 1 : 0];
        out.m_replacements[pair[1]] = pair[isSwapped ? 0 : 1];
    }
    return out;
}

std::string IncidentNames::rename(std::string_view text) const
{
    const auto isInWord = [&](std::size_t at) {
        return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
    };
    std::string out;
    bool isInPlaceholder = false;
    for (std::size_t at = 0; at < text.size();) {
        const auto rest = text.substr(at);
        isInPlaceholder = isInPlaceholder ? !rest.starts_with("}}") : rest.starts_with("{{");
        const auto startsHere = [&](const auto& name) {
            return rest.starts_with(name.first) && !isInWord(at + name.first.size());
        };
        const bool startsWord = !isInPlaceholder && isInWord(at) && (at == 0 || !isInWord(at - 1));
        const auto found = startsWord ? std::ranges::find_if(m_replacements, startsHere) : m_replacements.end();
        if (found == m_replacements.end()) {
            out += text[at++];
        } else {
            out += found->second;
            at += found->first.size();
        }
    }
    return out;
}

yaml::Node IncidentNames::rename(yaml::Node node) const
{
    node.scalar = rename(node.scalar);
    for (auto& item : node.items)
        item = rename(std::move(item));
    for (auto& [key, value] : node.members) {
        value = rename(std::move(value));
        if (std::ranges::contains(mapsKeyedByName, key.scalar))
            for (auto& entry : value.members)
                entry.key.scalar = rename(entry.key.scalar);
    }
    return node;
}

} // namespace halab::lab::loading
