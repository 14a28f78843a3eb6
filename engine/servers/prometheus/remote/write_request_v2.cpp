#include "model/wire_reader.h"
#include "prometheus/remote/write_request.h"

namespace halab::prometheus {

using model::WireReader;

namespace {

/// Decodes the series of a protocol 2.0 message, whose labels are pairs of indexes into the symbol table.
class RequestReaderV2 {
public:
    RequestReaderV2(WriteRequest& out, const std::vector<std::string_view>& symbols)
        : m_out(out)
        , m_symbols(symbols)
    {
    }

    bool readSeries(WireReader& outer, std::string_view bytes);

private:
    bool readLabels(WireReader& reader, RemoteSlice& slice);
    bool readExemplar(WireReader& outer, std::string_view bytes);
    bool checkMetadata(WireReader& outer, std::string_view bytes) const;

    static std::uint32_t sizeOf(const auto& list) { return static_cast<std::uint32_t>(list.size()); }

    WriteRequest& m_out;
    const std::vector<std::string_view>& m_symbols;
};

bool RequestReaderV2::readLabels(WireReader& reader, RemoteSlice& slice)
{
    constexpr std::size_t referencesMax = 1'000'000;
    std::vector<std::uint64_t> references;
    if (!reader.varints("LabelsRefs", references, referencesMax))
        return false;
    if (references.size() % 2 != 0)
        return reader.fail("invalid labelRefs length " + std::to_string(references.size()));
    slice.first = sizeOf(m_out.labels);
    for (std::size_t i = 0; i < references.size(); i += 2) {
        for (const auto reference : {references[i], references[i + 1]})
            if (reference >= m_symbols.size())
                return reader.fail("labelRefs " + std::to_string(reference) + " outside of symbols table (size " +
                    std::to_string(m_symbols.size()) + ")");
        m_out.labels.emplace_back(m_symbols[references[i]], m_symbols[references[i + 1]]);
    }
    slice.count = sizeOf(m_out.labels) - slice.first;
    return true;
}

bool RequestReaderV2::readExemplar(WireReader& outer, std::string_view bytes)
{
    RemoteExemplar exemplar;
    std::uint64_t t = 0;
    WireReader reader(bytes, "Exemplar");
    while (reader.next())
        if (reader.field() == 1)
            readLabels(reader, exemplar.labels);
        else if (reader.field() == 2)
            reader.real("Value", exemplar.sample.v);
        else if (reader.field() == 3)
            reader.varint("Timestamp", t);
        else
            reader.skip();
    if (!reader.ok())
        return outer.fail(reader.error());
    exemplar.sample.t = static_cast<std::int64_t>(t);
    m_out.exemplars.push_back(exemplar);
    return true;
}

bool RequestReaderV2::checkMetadata(WireReader& outer, std::string_view bytes) const
{
    WireReader reader(bytes, "Metadata");
    while (reader.next()) {
        std::uint64_t number = 0;
        const bool isSymbolRef = reader.field() == 3 || reader.field() == 4;
        if (!(isSymbolRef || reader.field() == 1))
            reader.skip();
        else if (reader.varint(reader.field() == 1 ? "Type" : "HelpRef", number) && isSymbolRef &&
            number >= m_symbols.size())
            reader.fail("metadata reference " + std::to_string(number) + " outside of symbols table (size " +
                std::to_string(m_symbols.size()) + ")");
    }
    return reader.ok() || outer.fail(reader.error());
}

bool RequestReaderV2::readSeries(WireReader& outer, std::string_view bytes)
{
    RemoteSeries series;
    series.samples.first = sizeOf(m_out.samples);
    series.exemplars.first = sizeOf(m_out.exemplars);
    std::string_view fieldBytes;
    WireReader reader(bytes, "TimeSeries");
    while (reader.next()) {
        switch (reader.field()) {
        case 1:
            readLabels(reader, series.labels);
            break;
        case 2:
            reader.bytes("Samples", fieldBytes) && readRemoteSample(reader, fieldBytes, m_out.samples.emplace_back());
            break;
        case 3:
            if (reader.bytes("Histograms", fieldBytes))
                ++series.histograms;
            break;
        case 4:
            reader.bytes("Exemplars", fieldBytes) && readExemplar(reader, fieldBytes);
            break;
        case 5:
            reader.bytes("Metadata", fieldBytes) && checkMetadata(reader, fieldBytes);
            break;
        default:
            reader.skip();
        }
    }
    if (!reader.ok())
        return outer.fail(reader.error());
    series.samples.count = sizeOf(m_out.samples) - series.samples.first;
    series.exemplars.count = sizeOf(m_out.exemplars) - series.exemplars.first;
    m_out.series.push_back(series);
    return true;
}

} // namespace

Result<WriteRequest> readWriteRequestV2(std::string_view body)
{
    WriteRequest request;
    std::vector<std::string_view> symbols, series;
    std::string_view fieldBytes;
    WireReader reader(body, "Request");
    while (reader.next())
        if (reader.field() == 4 && reader.bytes("Symbols", fieldBytes))
            symbols.push_back(fieldBytes);
        else if (reader.field() == 5 && reader.bytes("Timeseries", fieldBytes))
            series.push_back(fieldBytes);
        else if (reader.field() != 4 && reader.field() != 5)
            reader.skip();
    RequestReaderV2 seriesReader(request, symbols);
    for (const auto bytes : series)
        if (!seriesReader.readSeries(reader, bytes))
            break;
    if (!reader.ok())
        return fail(ErrorKind::InvalidInput, reader.error());
    return request;
}

} // namespace halab::prometheus
