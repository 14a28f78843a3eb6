#include "prometheus/remote/outgoing.h"

#include "model/wire_writer.h"

#include <algorithm>
#include <array>
#include <tuple>
#include <unordered_map>

namespace halab::prometheus {

namespace {

/// The names of prometheus.MetricMetadata.MetricType, indexed by enum value.
constexpr std::array<std::string_view, 8> metricTypes{
    "unknown", "counter", "gauge", "histogram", "gaugehistogram", "summary", "info", "stateset"};

void writeLabelPairs(model::WireWriter& out, const model::Labels& labels, std::string& scratch)
{
    for (const auto& [name, value] : labels) {
        scratch.clear();
        model::WireWriter label(scratch);
        label.writeString(1, name);
        label.writeString(2, value);
        out.writeBytes(1, scratch);
    }
}

class RequestEncoderV1 {
public:
    std::string encode(std::span<const OutgoingSample> samples)
    {
        std::string out;
        model::WireWriter request(out);
        for (const auto& sample : samples) {
            m_seriesBuffer.clear();
            model::WireWriter series(m_seriesBuffer);
            writeLabelPairs(series, sample.series, m_scratch);
            series.writeBytes(sample.isExemplar ? 3 : 2, encodeSample(sample));
            request.writeBytes(1, m_seriesBuffer);
        }
        return out;
    }

private:
    const std::string& encodeSample(const OutgoingSample& sample)
    {
        m_sampleBuffer.clear();
        model::WireWriter value(m_sampleBuffer);
        if (sample.isExemplar)
            writeLabelPairs(value, sample.exemplarLabels, m_scratch);
        value.writeDouble(sample.isExemplar ? 2 : 1, sample.v);
        value.writeUint64(sample.isExemplar ? 3 : 2, static_cast<std::uint64_t>(sample.t));
        return m_sampleBuffer;
    }

    std::string m_seriesBuffer, m_sampleBuffer, m_scratch;
};

/// Encodes a protocol 2.0 request, in which each string is sent once in a symbol table and referenced by its index.
class RequestEncoderV2 {
public:
    std::string encode(std::span<const OutgoingSample> samples)
    {
        std::string encodedSeries;
        model::WireWriter request(encodedSeries);
        for (const auto& sample : samples)
            request.writeBytes(5, encodeSeries(sample));
        std::string out;
        model::WireWriter symbols(out);
        for (const auto text : m_symbols)
            symbols.writeBytes(4, text);
        return out + encodedSeries;
    }

private:
    std::uint64_t internSymbol(std::string_view text)
    {
        const auto [found, isNew] = m_symbolIndexes.try_emplace(text, m_symbols.size());
        if (isNew)
            m_symbols.push_back(text);
        return found->second;
    }

    const std::string& encodeLabelRefs(const model::Labels& labels)
    {
        m_labelRefsBuffer.clear();
        model::WireWriter references(m_labelRefsBuffer);
        for (const auto& [name, value] : labels) {
            references.writeVarint(internSymbol(name));
            references.writeVarint(internSymbol(value));
        }
        return m_labelRefsBuffer;
    }

    const std::string& encodeSeries(const OutgoingSample& sample)
    {
        m_seriesBuffer.clear();
        m_sampleBuffer.clear();
        model::WireWriter series(m_seriesBuffer), value(m_sampleBuffer);
        series.writeString(1, encodeLabelRefs(sample.series));
        if (sample.isExemplar)
            value.writeString(1, encodeLabelRefs(sample.exemplarLabels));
        value.writeDouble(sample.isExemplar ? 2 : 1, sample.v);
        value.writeUint64(sample.isExemplar ? 3 : 2, static_cast<std::uint64_t>(sample.t));
        series.writeBytes(sample.isExemplar ? 4 : 2, m_sampleBuffer);
        series.writeBytes(5, {}); // no metadata
        return m_seriesBuffer;
    }

    /// The symbol table of the Remote Write 2.0 request. Its strings are views into the labels of the samples.
    std::vector<std::string_view> m_symbols{""};
    std::unordered_map<std::string_view, std::uint64_t> m_symbolIndexes{{"", 0}};
    std::string m_seriesBuffer, m_sampleBuffer, m_labelRefsBuffer;
};

} // namespace

bool OutgoingMetadata::operator<(const OutgoingMetadata& other) const
{
    const auto key = [](const OutgoingMetadata& entry) {
        return std::tie(entry.family, entry.metadata.type, entry.metadata.help, entry.metadata.unit);
    };
    return key(*this) < key(other);
}

std::string encodeSampleMessage(std::span<const OutgoingSample> samples, WriteProtocol protocol)
{
    return protocol == WriteProtocol::V1 ? RequestEncoderV1().encode(samples) : RequestEncoderV2().encode(samples);
}

std::string encodeMetadataMessage(std::span<const OutgoingMetadata> metadata)
{
    std::string out, entry;
    model::WireWriter request(out);
    for (const auto& [family, details] : metadata) {
        entry.clear();
        model::WireWriter fields(entry);
        const auto* const type = std::ranges::find(metricTypes, details.type);
        fields.writeUint64(1, type == metricTypes.end() ? 0 : static_cast<std::uint64_t>(type - metricTypes.begin()));
        fields.writeString(2, family);
        fields.writeString(4, details.help);
        fields.writeString(5, details.unit);
        request.writeBytes(3, entry);
    }
    return out;
}

OutgoingCount countOutgoing(std::span<const OutgoingSample> samples)
{
    const auto exemplars = std::ranges::count_if(samples, &OutgoingSample::isExemplar);
    return {std::ssize(samples) - exemplars, exemplars};
}

} // namespace halab::prometheus
