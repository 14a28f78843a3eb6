#include "tsdb/wal/records.h"

#include <bit>
#include <cstring>

namespace halab::tsdb::wal {

namespace {

constexpr std::size_t varintBytesMax = 10;

/// Writes where memory has been made ready; `end()` tells how much it was.
class RecordOutput {
public:
    /// At most `room` bytes follow.
    RecordOutput(std::string& out, std::size_t room) : m_out(out), m_start(out.size())
    {
        m_out.resize(m_start + room);
        m_at = m_out.data() + m_start;
    }
    ~RecordOutput() { m_out.resize(static_cast<std::size_t>(m_at - m_out.data())); }
    RecordOutput(const RecordOutput&) = delete;
    RecordOutput& operator=(const RecordOutput&) = delete;

    void byte(std::uint8_t value) { *m_at++ = static_cast<char>(value); }
    void big64(std::uint64_t value)
    {
        if constexpr (std::endian::native == std::endian::little)
            value = __builtin_bswap64(value);
        std::memcpy(m_at, &value, sizeof value);
        m_at += sizeof value;
    }
    void uvarint(std::uint64_t value)
    {
        for (; value >= 0x80; value >>= 7)
            byte(static_cast<std::uint8_t>(value | 0x80));
        byte(static_cast<std::uint8_t>(value));
    }
    void varint(std::int64_t value)
    {
        uvarint(static_cast<std::uint64_t>(value) << 1 ^ static_cast<std::uint64_t>(value >> 63));
    }
    void text(std::string_view value)
    {
        uvarint(value.size());
        std::memcpy(m_at, value.data(), value.size());
        m_at += value.size();
    }
    void labels(const model::Labels& labels)
    {
        uvarint(labels.size());
        for (const auto& [name, value] : labels) {
            text(name);
            text(value);
        }
    }

private:
    std::string& m_out;
    std::size_t m_start;
    char* m_at = nullptr;
};

std::size_t labelsRoom(const model::Labels& labels)
{
    std::size_t room = varintBytesMax;
    for (const auto& [name, value] : labels)
        room += 2 * varintBytesMax + name.size() + value.size();
    return room;
}

void beginRecord(std::string& out, RecordType type) { out.assign(1, static_cast<char>(type)); }

/// Differences wrap, as Go's do.
std::int64_t difference(std::uint64_t a, std::uint64_t b) { return static_cast<std::int64_t>(a - b); }

std::uint8_t metricTypeNumber(std::string_view type)
{
    for (std::size_t i = 0; i < std::size(metricTypes); ++i)
        if (metricTypes[i] == type)
            return static_cast<std::uint8_t>(i);
    return 0;
}

} // namespace

void encodeSeries(std::span<const LoggedSeries> series, std::string& out)
{
    beginRecord(out, RecordType::Series);
    for (const auto& entry : series) {
        RecordOutput to(out, 8 + labelsRoom(entry.labels));
        to.big64(entry.ref);
        to.labels(entry.labels);
    }
}

void encodeSamples(std::span<const LoggedSample> samples, std::string& out)
{
    beginRecord(out, RecordType::Samples);
    if (samples.empty())
        return;
    RecordOutput to(out, 16 + samples.size() * (2 * varintBytesMax + 8));
    const auto firstRef = samples.front().ref;
    const auto firstTime = static_cast<std::uint64_t>(samples.front().t);
    to.big64(firstRef);
    to.big64(firstTime);
    for (const auto& sample : samples) {
        to.varint(difference(sample.ref, firstRef));
        to.varint(difference(static_cast<std::uint64_t>(sample.t), firstTime));
        to.big64(std::bit_cast<std::uint64_t>(sample.v));
    }
}

void encodeTombstones(std::span<const LoggedTombstone> tombstones, std::string& out)
{
    beginRecord(out, RecordType::Tombstones);
    RecordOutput to(out, tombstones.size() * (8 + 2 * varintBytesMax));
    for (const auto& tombstone : tombstones) {
        to.big64(tombstone.ref);
        to.varint(tombstone.mint);
        to.varint(tombstone.maxt);
    }
}

void encodeExemplars(std::span<const LoggedExemplar> exemplars, std::string& out)
{
    beginRecord(out, RecordType::Exemplars);
    if (exemplars.empty())
        return;
    const auto firstRef = exemplars.front().ref;
    const auto firstTime = static_cast<std::uint64_t>(exemplars.front().t);
    {
        RecordOutput to(out, 16);
        to.big64(firstRef);
        to.big64(firstTime);
    }
    for (const auto& exemplar : exemplars) {
        RecordOutput to(out, 2 * varintBytesMax + 8 + labelsRoom(exemplar.labels));
        to.varint(difference(exemplar.ref, firstRef));
        to.varint(difference(static_cast<std::uint64_t>(exemplar.t), firstTime));
        to.big64(std::bit_cast<std::uint64_t>(exemplar.v));
        to.labels(exemplar.labels);
    }
}

void encodeMetadata(std::span<const LoggedMetadata> metadata, std::string& out)
{
    beginRecord(out, RecordType::Metadata);
    for (const auto& entry : metadata) {
        RecordOutput to(out, 8 * varintBytesMax + entry.unit.size() + entry.help.size());
        to.uvarint(entry.ref);
        to.byte(metricTypeNumber(entry.type));
        to.uvarint(2);
        to.text("UNIT");
        to.text(entry.unit);
        to.text("HELP");
        to.text(entry.help);
    }
}

} // namespace halab::tsdb::wal
