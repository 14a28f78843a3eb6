#pragma once

// Varies the names of an incident by its number. A lab and its causes are written with concrete names, which
// IncidentLoader replaces in their YAML and in the nodes' files.

#include "exercise/map_reader.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab::loading {

/// Returns an index below `count` that depends only on the incident's number and on `purpose`.
std::size_t pickForIncident(std::uint64_t number, const std::string& purpose, std::size_t count);

class IncidentNames {
public:
    /// Reads `names` and `swaps`, and selects the row of `names` for this incident.
    void read(MapReader& fields, std::uint64_t number, Reading& reading);
    /// Selects `row` instead. Returns false if it has another length than the rows of `names`.
    bool useRow(const std::vector<std::string>& row);
    /// Returns these names together with those of `swaps`, which change places if `isSwapped`.
    IncidentNames withServers(bool isSwapped) const;

    /// Replaces whole words. Placeholders stay, because texts are translated before these are filled in.
    std::string rename(std::string_view text) const;
    /// Renames the values, and the keys that name a node or a file. The keys of the lab format stay.
    yaml::Node rename(yaml::Node node) const;
    /// Returns each written name with its replacement.
    const std::map<std::string, std::string>& replacements() const { return m_replacements; }

private:
    std::vector<std::string> m_writtenNames;
    std::map<std::string, std::string> m_replacements;
    std::vector<std::vector<std::string>> m_swaps;
};

} // namespace halab::lab::loading
