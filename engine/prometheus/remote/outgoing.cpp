#include "prometheus/remote/outgoing.h"

#include "prometheus/remote/wire_writer.h"

#include <algorithm>
#include <array>
#include <tuple>
#include <unordered_map>

namespace halab::prometheus {

namespace {

/// The names of prometheus.MetricMetadata.MetricType, indexed by enum value.
constexpr std::array<std::string_view, 8> metricTypes{
    "unknown", "counter", "gauge", "histogram", "gaugehistogram", "summary", "info", "stateset"};

void writeLabelPairs(WireWriter& out, const model::Labels& labels, std::string& scratch)
{
    for (const auto& [name, value] : labels) {
        scratch.clear();
        WireWriter label(scratch);
        label.text(1, name);
        label.text(2, value);
        out.bytes(1, scratch);
    }
}

class MessageV1 {
public:
    std::string write(std::span<const OutgoingSample> samples)
    {
        std::string out;
        WireWriter request(out);
        for (const auto& sample : samples) {
            m_series.clear();
            WireWriter series(m_series);
            writeLabelPairs(series, sample.series, m_scratch);
            series.bytes(sample.isExemplar ? 3 : 2, valueOf(sample));
            request.bytes(1, m_series);
        }
        return out;
    }

private:
    const std::string& valueOf(const OutgoingSample& sample)
    {
        m_value.clear();
        WireWriter value(m_value);
        if (sample.isExemplar)
            writeLabelPairs(value, sample.exemplar, m_scratch);
        value.real(sample.isExemplar ? 2 : 1, sample.v);
        value.number(sample.isExemplar ? 3 : 2, static_cast<std::uint64_t>(sample.t));
        return m_value;
    }

    std::string m_series, m_value, m_scratch;
};

/// Encodes a protocol 2.0 request, in which each string is sent once in a symbol table and referenced by its index.
class MessageV2 {
public:
    std::string write(std::span<const OutgoingSample> samples)
    {
        std::string all;
        WireWriter request(all);
        for (const auto& sample : samples)
            request.bytes(5, seriesOf(sample));
        std::string out;
        WireWriter symbols(out);
        for (const auto text : m_symbols)
            symbols.bytes(4, text);
        return out + all;
    }

private:
    std::uint64_t numberOf(std::string_view text)
    {
        const auto [found, isNew] = m_numbers.try_emplace(text, m_symbols.size());
        if (isNew)
            m_symbols.push_back(text);
        return found->second;
    }

    const std::string& referencesOf(const model::Labels& labels)
    {
        m_references.clear();
        WireWriter references(m_references);
        for (const auto& [name, value] : labels) {
            references.varint(numberOf(name));
            references.varint(numberOf(value));
        }
        return m_references;
    }

    const std::string& seriesOf(const OutgoingSample& sample)
    {
        m_series.clear();
        m_value.clear();
        WireWriter series(m_series), value(m_value);
        series.text(1, referencesOf(sample.series));
        if (sample.isExemplar)
            value.text(1, referencesOf(sample.exemplar));
        value.real(sample.isExemplar ? 2 : 1, sample.v);
        value.number(sample.isExemplar ? 3 : 2, static_cast<std::uint64_t>(sample.t));
        series.bytes(sample.isExemplar ? 4 : 2, m_value);
        series.bytes(5, {}); // no metadata
        return m_series;
    }

    std::vector<std::string_view> m_symbols{""}; ///< views into the labels of the samples
    std::unordered_map<std::string_view, std::uint64_t> m_numbers{{"", 0}};
    std::string m_series, m_value, m_references;
};

} // namespace

bool OutgoingMetadata::operator<(const OutgoingMetadata& other) const
{
    const auto key = [](const OutgoingMetadata& one) {
        return std::tie(one.family, one.metadata.type, one.metadata.help, one.metadata.unit);
    };
    return key(*this) < key(other);
}

std::string writeMessage(std::span<const OutgoingSample> samples, WriteProtocol protocol)
{
    return protocol == WriteProtocol::V1 ? MessageV1().write(samples) : MessageV2().write(samples);
}

std::string writeMetadataMessage(std::span<const OutgoingMetadata> metadata)
{
    std::string out, entry;
    WireWriter request(out);
    for (const auto& [family, said] : metadata) {
        entry.clear();
        WireWriter fields(entry);
        const auto* const type = std::ranges::find(metricTypes, said.type);
        fields.number(1, type == metricTypes.end() ? 0 : static_cast<std::uint64_t>(type - metricTypes.begin()));
        fields.text(2, family);
        fields.text(4, said.help);
        fields.text(5, said.unit);
        request.bytes(3, entry);
    }
    return out;
}

OutgoingCount countOf(std::span<const OutgoingSample> samples)
{
    const auto exemplars = std::ranges::count_if(samples, &OutgoingSample::isExemplar);
    return {std::ssize(samples) - exemplars, exemplars};
}

} // namespace halab::prometheus
