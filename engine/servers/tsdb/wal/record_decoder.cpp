#include "tsdb/wal/records.h"

#include <bit>
#include <cstring>

namespace halab::tsdb::wal {

/// Takes bytes from the front; never behind the end. A number that is cut short, or an overlong one, is false.
class RecordDecoder::Input {
public:
    explicit Input(std::string_view bytes) : m_at(bytes.data()), m_end(bytes.data() + bytes.size()) { }

    bool empty() const { return m_at == m_end; }
    std::size_t left() const { return static_cast<std::size_t>(m_end - m_at); }

    bool byte(std::uint8_t& out)
    {
        if (m_at == m_end)
            return false;
        out = static_cast<std::uint8_t>(*m_at++);
        return true;
    }
    bool big64(std::uint64_t& out)
    {
        if (left() < sizeof out)
            return false;
        std::memcpy(&out, m_at, sizeof out);
        if constexpr (std::endian::native == std::endian::little)
            out = __builtin_bswap64(out);
        m_at += sizeof out;
        return true;
    }
    bool uvarint(std::uint64_t& out)
    {
        out = 0;
        for (int shift = 0; shift < 64 && m_at != m_end; shift += 7) {
            const auto part = static_cast<std::uint8_t>(*m_at++);
            if (shift == 63 && part > 1)
                return false;
            out |= static_cast<std::uint64_t>(part & 0x7f) << shift;
            if (part < 0x80)
                return true;
        }
        return false;
    }
    bool varint(std::int64_t& out)
    {
        std::uint64_t zigzag = 0;
        if (!uvarint(zigzag))
            return false;
        out = static_cast<std::int64_t>(zigzag >> 1 ^ (0 - (zigzag & 1)));
        return true;
    }
    bool text(std::string_view& out)
    {
        std::uint64_t length = 0;
        if (!uvarint(length) || length > left())
            return false;
        out = {m_at, static_cast<std::size_t>(length)};
        m_at += length;
        return true;
    }

private:
    const char* m_at;
    const char* m_end;
};

namespace {

/// Sums wrap, as Go's do.
std::uint64_t plus(std::uint64_t base, std::int64_t difference) { return base + static_cast<std::uint64_t>(difference); }

std::string_view metricTypeOf(std::uint8_t number)
{
    return number < std::size(metricTypes) ? metricTypes[number] : metricTypes[0];
}

using LabelViews = std::vector<std::pair<std::string_view, std::string_view>>;

/// A writer sorts and drops empty values; what another hand wrote is put in order.
bool isCanonical(const LabelViews& pairs)
{
    for (std::size_t i = 0; i < pairs.size(); ++i)
        if (pairs[i].second.empty() || (i > 0 && pairs[i - 1].first >= pairs[i].first))
            return false;
    return true;
}

template <class L>
L labelsOf(const LabelViews& pairs)
{
    if constexpr (requires { L::fromSorted(pairs); })
        if (isCanonical(pairs))
            return L::fromSorted(pairs);
    std::vector<typename L::Pair> owned;
    owned.reserve(pairs.size());
    for (const auto& [name, value] : pairs)
        owned.emplace_back(name, value);
    return L::from(std::move(owned));
}

} // namespace

Status RecordDecoder::decode(std::string_view record)
{
    m_series.clear();
    m_samples.clear();
    m_tombstones.clear();
    m_exemplars.clear();
    m_metadata.clear();
    if (record.empty())
        return {};
    Input in(record.substr(1));
    const auto check = [](bool isGood, const char* what) -> Status {
        if (isGood)
            return {};
        return fail(ErrorKind::InvalidInput, std::string("decode ") + what + ": invalid size");
    };
    switch (static_cast<RecordType>(record.front())) {
    case RecordType::Series:
        return check(decodeSeries(in), "series");
    case RecordType::Samples:
        return check(decodeSamples(in), "samples");
    case RecordType::Tombstones:
        return check(decodeTombstones(in), "tombstones");
    case RecordType::Exemplars:
        return check(decodeExemplars(in), "exemplars");
    case RecordType::Metadata:
        return check(decodeMetadata(in), "metadata");
    default:
        ++m_skipped;
        return {};
    }
}

bool RecordDecoder::decodeLabels(Input& in, model::Labels& out)
{
    std::uint64_t count = 0;
    if (!in.uvarint(count) || count > in.left() / 2)
        return false;
    m_pairs.resize(static_cast<std::size_t>(count));
    for (auto& [name, value] : m_pairs)
        if (!in.text(name) || !in.text(value))
            return false;
    out = labelsOf<model::Labels>(m_pairs);
    return true;
}

bool RecordDecoder::decodeSeries(Input& in)
{
    while (!in.empty()) {
        auto& entry = m_series.emplace_back();
        if (!in.big64(entry.ref) || !decodeLabels(in, entry.labels))
            return false;
    }
    return true;
}

bool RecordDecoder::decodeSamples(Input& in)
{
    if (in.empty())
        return true;
    std::uint64_t firstRef = 0, firstTime = 0;
    if (!in.big64(firstRef) || !in.big64(firstTime))
        return false;
    while (!in.empty()) {
        std::int64_t ref = 0, t = 0;
        std::uint64_t bits = 0;
        if (!in.varint(ref) || !in.varint(t) || !in.big64(bits))
            return false;
        m_samples.push_back(
            {plus(firstRef, ref), static_cast<std::int64_t>(plus(firstTime, t)), std::bit_cast<double>(bits)});
    }
    return true;
}

bool RecordDecoder::decodeTombstones(Input& in)
{
    while (!in.empty()) {
        auto& entry = m_tombstones.emplace_back();
        if (!in.big64(entry.ref) || !in.varint(entry.mint) || !in.varint(entry.maxt))
            return false;
    }
    return true;
}

bool RecordDecoder::decodeExemplars(Input& in)
{
    if (in.empty())
        return true;
    std::uint64_t firstRef = 0, firstTime = 0;
    if (!in.big64(firstRef) || !in.big64(firstTime))
        return false;
    while (!in.empty()) {
        std::int64_t ref = 0, t = 0;
        std::uint64_t bits = 0;
        auto& entry = m_exemplars.emplace_back();
        if (!in.varint(ref) || !in.varint(t) || !in.big64(bits) || !decodeLabels(in, entry.labels))
            return false;
        entry.ref = plus(firstRef, ref);
        entry.t = static_cast<std::int64_t>(plus(firstTime, t));
        entry.v = std::bit_cast<double>(bits);
    }
    return true;
}

bool RecordDecoder::decodeMetadata(Input& in)
{
    while (!in.empty()) {
        auto& entry = m_metadata.emplace_back();
        std::uint8_t type = 0;
        std::uint64_t fields = 0;
        if (!in.uvarint(entry.ref) || !in.byte(type) || !in.uvarint(fields) || fields > in.left())
            return false;
        entry.type = metricTypeOf(type);
        for (std::uint64_t i = 0; i < fields; ++i) {
            std::string_view name, value;
            if (!in.text(name) || !in.text(value))
                return false;
            if (name == "UNIT")
                entry.unit = value;
            else if (name == "HELP")
                entry.help = value;
        }
    }
    return true;
}

} // namespace halab::tsdb::wal
