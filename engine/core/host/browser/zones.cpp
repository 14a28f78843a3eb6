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
struct ZonePeriod {
    std::int64_t start = 0; ///< The start of the period, in Unix seconds.
    int utcOffsetSeconds = 0;
    std::string abbreviation;
};

/// Reads big-endian integers. Bytes past the end are read as 0.
class BigEndianReader {
public:
    explicit BigEndianReader(std::string_view bytes)
        : m_bytes(bytes)
    {
    }

    std::int64_t readInteger(std::size_t size)
    {
        std::uint64_t value = 0;
        for (std::size_t i = 0; i < size; ++i)
            value = value << 8U |
                (m_position + i < m_bytes.size() ? static_cast<unsigned char>(m_bytes[m_position + i]) : 0U);
        m_position += size;
        return size == 4 ? static_cast<std::int32_t>(value) : static_cast<std::int64_t>(value);
    }
    void skip(std::size_t bytes) { m_position += bytes; }
    std::string_view rest() const { return m_bytes.substr(std::min(m_position, m_bytes.size())); }

private:
    std::string_view m_bytes;
    std::size_t m_position = 0;
};

struct TzifHeader {
    std::size_t utIndicatorCount, standardIndicatorCount, leapSecondCount, transitionCount, typeCount,
        abbreviationBytes;

    explicit TzifHeader(BigEndianReader& file)
    {
        file.skip(20);
        for (auto* count : {&utIndicatorCount, &standardIndicatorCount, &leapSecondCount, &transitionCount, &typeCount,
                 &abbreviationBytes})
            *count = static_cast<std::size_t>(file.readInteger(4));
    }
    /// Returns the size in bytes of the data block that follows this header.
    std::size_t dataBlockSize(std::size_t timestampBytes) const
    {
        return transitionCount * (timestampBytes + 1) + typeCount * 6 + abbreviationBytes +
            leapSecondCount * (timestampBytes + 4) + standardIndicatorCount + utIndicatorCount;
    }
};

/// Parses a TZif file into periods, or returns an empty list if the file is invalid. The first period covers all time
/// before the first transition, so its `start` is unused.
std::vector<ZonePeriod> parseTzif(std::string_view bytes)
{
    if (!bytes.starts_with("TZif"))
        return {};
    BigEndianReader file(bytes);
    file.skip(TzifHeader(file).dataBlockSize(4)); // skip the version 1 block with 32-bit times
    const TzifHeader header(file);
    if (header.typeCount == 0 || file.rest().size() < header.dataBlockSize(8))
        return {};
    std::vector<ZonePeriod> periods(header.transitionCount + 1);
    for (std::size_t i = 1; i < periods.size(); ++i)
        periods[i].start = file.readInteger(8);
    std::vector<std::size_t> typeIndexes(periods.size());
    for (std::size_t i = 1; i < typeIndexes.size(); ++i)
        typeIndexes[i] = static_cast<std::size_t>(file.readInteger(1));
    const auto table = file.rest();
    for (std::size_t i = 0; i < periods.size(); ++i) {
        BigEndianReader typeRecord(table.substr(std::min(typeIndexes[i], header.typeCount - 1) * 6));
        periods[i].utcOffsetSeconds = static_cast<int>(typeRecord.readInteger(4));
        typeRecord.skip(1);
        const auto name = table.substr(
            std::min(header.typeCount * 6 + static_cast<std::size_t>(typeRecord.readInteger(1)), table.size()));
        periods[i].abbreviation = name.substr(0, name.find('\0'));
    }
    return periods;
}

/// Loads and caches the UTC offset periods of the time zone `name`. Returns nullptr for an unknown zone. "Local" is
/// treated as UTC, because the bundled zone files do not include the machine's zone.
const std::vector<ZonePeriod>* loadZone(std::string_view name)
{
    static std::map<std::string, std::vector<ZonePeriod>, std::less<>> zones;
    auto cached = zones.find(name);
    if (cached == zones.end()) {
        const std::ifstream file(
            "/usr/share/zoneinfo/" + std::string(name == "Local" ? "UTC" : name), std::ios::binary);
        std::ostringstream bytes;
        bytes << file.rdbuf(); // reads nothing if the path is a folder
        constexpr std::size_t zonesMax = 1000;
        if (zones.size() >= zonesMax)
            zones.clear();
        cached = zones.emplace(std::string(name), parseTzif(bytes.str())).first;
    }
    return cached->second.empty() ? nullptr : &cached->second;
}

const ZonePeriod* findPeriod(std::string_view zone, std::int64_t moment)
{
    const auto* periods = loadZone(zone);
    if (periods == nullptr)
        return nullptr;
    const auto isBefore = [](std::int64_t t, const ZonePeriod& period) { return t < period.start; };
    return &*std::prev(std::upper_bound(periods->begin() + 1, periods->end(), moment, isBefore));
}

} // namespace

bool isKnown(std::string_view zone) { return loadZone(zone) != nullptr; }

int utcOffset(std::string_view zone, std::int64_t unixSeconds)
{
    const auto* period = findPeriod(zone, unixSeconds);
    return period == nullptr ? 0 : period->utcOffsetSeconds;
}

std::string abbreviation(std::string_view zone, std::int64_t unixSeconds)
{
    const auto* period = findPeriod(zone, unixSeconds);
    return period == nullptr ? std::string() : period->abbreviation;
}

} // namespace halab::zones
