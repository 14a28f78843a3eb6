// Browser implementation of time zones. Reads the bundled TZif files (RFC 8536) of Debian's tzdata in
// /usr/share/zoneinfo, whose transition tables extend to 2037.

#include "base/zones.h"

#include <algorithm>
#include <cstddef>
#include <fstream>
#include <functional>
#include <iterator>
#include <map>
#include <sstream>
#include <vector>

namespace halab::zones {

namespace {

/// A time range in which a zone has a constant UTC offset.
struct Period {
    std::int64_t from = 0; ///< seconds since 1970
    int offset = 0;
    std::string name;
};

/// Reads big-endian integers. Bytes past the end are read as 0.
class Reader {
public:
    explicit Reader(std::string_view bytes)
        : m_bytes(bytes)
    {
    }

    std::int64_t number(std::size_t size)
    {
        std::uint64_t value = 0;
        for (std::size_t i = 0; i < size; ++i)
            value = value << 8U | (m_at + i < m_bytes.size() ? static_cast<unsigned char>(m_bytes[m_at + i]) : 0U);
        m_at += size;
        return size == 4 ? static_cast<std::int32_t>(value) : static_cast<std::int64_t>(value);
    }
    void skip(std::size_t bytes) { m_at += bytes; }
    std::string_view rest() const { return m_bytes.substr(std::min(m_at, m_bytes.size())); }

private:
    std::string_view m_bytes;
    std::size_t m_at = 0;
};

struct Head {
    std::size_t utMarks, standardMarks, leaps, changes, kinds, letters;

    explicit Head(Reader& file)
    {
        file.skip(20);
        for (auto* count : {&utMarks, &standardMarks, &leaps, &changes, &kinds, &letters})
            *count = static_cast<std::size_t>(file.number(4));
    }
    /// Returns the size in bytes of the data block that follows this header.
    std::size_t bytes(std::size_t time) const
    {
        return changes * (time + 1) + kinds * 6 + letters + leaps * (time + 4) + standardMarks + utMarks;
    }
};

/// Returns the zone's periods, of which the first has no start. Returns an empty list for an invalid file.
std::vector<Period> read(std::string_view bytes)
{
    if (!bytes.starts_with("TZif"))
        return {};
    Reader file(bytes);
    file.skip(Head(file).bytes(4)); // skip the version 1 block with 32-bit times
    const Head head(file);
    if (head.kinds == 0 || file.rest().size() < head.bytes(8))
        return {};
    std::vector<Period> periods(head.changes + 1);
    for (std::size_t i = 1; i < periods.size(); ++i)
        periods[i].from = file.number(8);
    std::vector<std::size_t> kinds(periods.size());
    for (std::size_t i = 1; i < kinds.size(); ++i)
        kinds[i] = static_cast<std::size_t>(file.number(1));
    const auto table = file.rest();
    for (std::size_t i = 0; i < periods.size(); ++i) {
        Reader kind(table.substr(std::min(kinds[i], head.kinds - 1) * 6));
        periods[i].offset = static_cast<int>(kind.number(4));
        kind.skip(1);
        const auto name =
            table.substr(std::min(head.kinds * 6 + static_cast<std::size_t>(kind.number(1)), table.size()));
        periods[i].name = name.substr(0, name.find('\0'));
    }
    return periods;
}

/// Returns the zone's cached periods, or nullptr for an unknown zone. "Local" is UTC, because the bundled files do not
/// include the machine's zone.
const std::vector<Period>* load(std::string_view name)
{
    static std::map<std::string, std::vector<Period>, std::less<>> zones;
    auto known = zones.find(name);
    if (known == zones.end()) {
        const std::ifstream file(
            "/usr/share/zoneinfo/" + std::string(name == "Local" ? "UTC" : name), std::ios::binary);
        std::ostringstream bytes;
        bytes << file.rdbuf(); // reads nothing if the path is a folder
        constexpr std::size_t zonesMax = 1000;
        if (zones.size() >= zonesMax)
            zones.clear();
        known = zones.emplace(std::string(name), read(bytes.str())).first;
    }
    return known->second.empty() ? nullptr : &known->second;
}

const Period* find(std::string_view zone, std::int64_t moment)
{
    const auto* periods = load(zone);
    if (periods == nullptr)
        return nullptr;
    const auto later = [](std::int64_t t, const Period& period) { return t < period.from; };
    return &*std::prev(std::upper_bound(periods->begin() + 1, periods->end(), moment, later));
}

} // namespace

bool isKnown(std::string_view zone) { return load(zone) != nullptr; }

int offset(std::string_view zone, std::int64_t moment)
{
    const auto* period = find(zone, moment);
    return period == nullptr ? 0 : period->offset;
}

std::string abbreviation(std::string_view zone, std::int64_t moment)
{
    const auto* period = find(zone, moment);
    return period == nullptr ? std::string() : period->name;
}

} // namespace halab::zones
