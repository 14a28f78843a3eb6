#include "prometheus/phase.h"

#include "base/hash.h"

namespace halab::prometheus {

namespace {

/// Appends the length of `text`, then `text`. A length below 255 takes one byte. A larger one is written as 0xFF and
/// three little-endian bytes.
void appendWithLength(std::string& bytes, std::string_view text)
{
    constexpr std::size_t longLengthMin = 0xFF;
    if (text.size() < longLengthMin) {
        bytes += static_cast<char>(text.size());
    } else {
        bytes += '\xff';
        for (const int shift : {0, 8, 16})
            bytes += static_cast<char>(text.size() >> shift & 0xFF);
    }
    bytes += text;
}

} // namespace

std::uint64_t phaseHash(const model::Labels& labels, const Traits& traits)
{
    if (!traits.hashesWithLengthPrefix)
        return labels.hash();
    std::string bytes;
    for (const auto& [name, value] : labels) {
        appendWithLength(bytes, name);
        appendWithLength(bytes, value);
    }
    return xxh64(bytes);
}

Time evaluationSlot(Time now, const std::string& file, const std::string& name, Duration interval, const Traits& traits)
{
    const std::uint64_t hash = phaseHash(model::Labels::from({{"file", file}, {"name", name}}), traits);
    const auto intervalNs = interval.count();
    const auto offset = static_cast<std::int64_t>(hash % static_cast<std::uint64_t>(intervalNs));
    const std::int64_t shifted = unixNanoseconds(now) - offset;
    return Time{Duration{shifted - shifted % intervalNs + offset}};
}

std::uint64_t jitterSeed(std::string_view fqdn, const model::Labels& externalLabels)
{
    return fnv1a(externalLabels.toString(), fnv1a(fqdn));
}

Duration firstScrapeDelay(Time now, Duration interval, std::uint64_t targetHash, std::uint64_t seed)
{
    const auto intervalNs = static_cast<std::uint64_t>(interval.count());
    const Duration base = interval - Duration{unixNanoseconds(now) % interval.count()};
    const Duration wait = base + Duration{static_cast<std::int64_t>((targetHash ^ seed) % intervalNs)};
    return wait > interval ? wait - interval : wait;
}

} // namespace halab::prometheus
