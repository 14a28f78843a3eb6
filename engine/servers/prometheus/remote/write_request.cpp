#include "prometheus/remote/write_request.h"

#include "model/wire_reader.h"

namespace halab::prometheus {

using model::WireReader;

namespace {

/// What a field of a message must be that is only checked.
struct CheckedField {
    enum class Kind { Varint, Fixed64, Bytes, Varints, Fixed64s, Span };
    int number;
    Kind kind;
    const char* name;
};

constexpr CheckedField spanFields[]{
    {1, CheckedField::Kind::Varint, "Offset"},
    {2, CheckedField::Kind::Varint, "Length"},
};

constexpr CheckedField histogramFields[]{
    {1, CheckedField::Kind::Varint, "CountInt"},
    {2, CheckedField::Kind::Fixed64, "CountFloat"},
    {3, CheckedField::Kind::Fixed64, "Sum"},
    {4, CheckedField::Kind::Varint, "Schema"},
    {5, CheckedField::Kind::Fixed64, "ZeroThreshold"},
    {6, CheckedField::Kind::Varint, "ZeroCountInt"},
    {7, CheckedField::Kind::Fixed64, "ZeroCountFloat"},
    {8, CheckedField::Kind::Span, "NegativeSpans"},
    {9, CheckedField::Kind::Varints, "NegativeDeltas"},
    {10, CheckedField::Kind::Fixed64s, "NegativeCounts"},
    {11, CheckedField::Kind::Span, "PositiveSpans"},
    {12, CheckedField::Kind::Varints, "PositiveDeltas"},
    {13, CheckedField::Kind::Fixed64s, "PositiveCounts"},
    {14, CheckedField::Kind::Varint, "ResetHint"},
    {15, CheckedField::Kind::Varint, "Timestamp"},
};

constexpr CheckedField metadataFields[]{
    {1, CheckedField::Kind::Varint, "Type"},
    {2, CheckedField::Kind::Bytes, "MetricFamilyName"},
    {4, CheckedField::Kind::Bytes, "Help"},
    {5, CheckedField::Kind::Bytes, "Unit"},
};

template<std::size_t N>
bool checkMessage(WireReader& outer, std::string_view bytes, const char* message, const CheckedField (&fields)[N]);

bool checkField(WireReader& reader, const CheckedField& field)
{
    std::uint64_t number = 0;
    std::string_view bytes;
    switch (field.kind) {
    case CheckedField::Kind::Varint:
        return reader.varint(field.name, number);
    case CheckedField::Kind::Fixed64:
        return reader.fixed64(field.name, number);
    case CheckedField::Kind::Bytes:
        return reader.bytes(field.name, bytes);
    case CheckedField::Kind::Varints:
        return reader.skipVarints(field.name);
    case CheckedField::Kind::Fixed64s:
        return reader.skipFixed64s(field.name);
    case CheckedField::Kind::Span:
        break;
    }
    return reader.bytes(field.name, bytes) && checkMessage(reader, bytes, "BucketSpan", spanFields);
}

template<std::size_t N>
bool checkMessage(WireReader& outer, std::string_view bytes, const char* message, const CheckedField (&fields)[N])
{
    WireReader reader(bytes, message);
    while (reader.next()) {
        const CheckedField* known = nullptr;
        for (const CheckedField& field : fields)
            if (field.number == reader.field())
                known = &field;
        if (known ? !checkField(reader, *known) : !reader.skip())
            break;
    }
    return reader.ok() || outer.fail(reader.error());
}

class RequestReader {
public:
    explicit RequestReader(WriteRequest& out) : m_out(out) {}

    bool readSeries(WireReader& outer, std::string_view bytes);

private:
    bool readLabel(WireReader& outer, std::string_view bytes);
    bool readExemplar(WireReader& outer, std::string_view bytes);

    static std::uint32_t sizeOf(const auto& list) { return static_cast<std::uint32_t>(list.size()); }

    WriteRequest& m_out;
};

bool RequestReader::readLabel(WireReader& outer, std::string_view bytes)
{
    RemoteLabel label;
    WireReader reader(bytes, "Label");
    while (reader.next())
        if (reader.field() == 1)
            reader.bytes("Name", label.first);
        else if (reader.field() == 2)
            reader.bytes("Value", label.second);
        else
            reader.skip();
    if (!reader.ok())
        return outer.fail(reader.error());
    m_out.labels.push_back(label);
    return true;
}

bool RequestReader::readExemplar(WireReader& outer, std::string_view bytes)
{
    RemoteExemplar exemplar;
    exemplar.labels.first = sizeOf(m_out.labels);
    std::uint64_t t = 0;
    std::string_view within;
    WireReader reader(bytes, "Exemplar");
    while (reader.next())
        if (reader.field() == 1)
            reader.bytes("Labels", within) && readLabel(reader, within);
        else if (reader.field() == 2)
            reader.real("Value", exemplar.sample.v);
        else if (reader.field() == 3)
            reader.varint("Timestamp", t);
        else
            reader.skip();
    if (!reader.ok())
        return outer.fail(reader.error());
    exemplar.sample.t = static_cast<std::int64_t>(t);
    exemplar.labels.count = sizeOf(m_out.labels) - exemplar.labels.first;
    m_out.exemplars.push_back(exemplar);
    return true;
}

bool RequestReader::readSeries(WireReader& outer, std::string_view bytes)
{
    RemoteSeries series;
    series.samples.first = sizeOf(m_out.samples);
    series.exemplars.first = sizeOf(m_out.exemplars);
    // Labels and exemplars may come mixed: those of exemplars are read after those of the series.
    std::vector<std::string_view> exemplars;
    series.labels.first = sizeOf(m_out.labels);
    std::string_view within;
    WireReader reader(bytes, "TimeSeries");
    while (reader.next()) {
        switch (reader.field()) {
        case 1:
            reader.bytes("Labels", within) && readLabel(reader, within);
            break;
        case 2:
            reader.bytes("Samples", within) && readRemoteSample(reader, within, m_out.samples.emplace_back());
            break;
        case 3:
            if (reader.bytes("Exemplars", within))
                exemplars.push_back(within);
            break;
        case 4:
            if (reader.bytes("Histograms", within) && checkMessage(reader, within, "Histogram", histogramFields))
                ++series.histograms;
            break;
        default:
            reader.skip();
        }
    }
    series.labels.count = sizeOf(m_out.labels) - series.labels.first;
    series.samples.count = sizeOf(m_out.samples) - series.samples.first;
    for (const std::string_view exemplar : exemplars)
        if (!readExemplar(outer, exemplar))
            return false;
    if (!reader.ok())
        return outer.fail(reader.error());
    series.exemplars.count = sizeOf(m_out.exemplars) - series.exemplars.first;
    m_out.series.push_back(series);
    return true;
}

} // namespace

bool readRemoteSample(WireReader& outer, std::string_view bytes, RemoteSample& out)
{
    std::uint64_t t = 0;
    WireReader reader(bytes, "Sample");
    while (reader.next())
        if (reader.field() == 1)
            reader.real("Value", out.v);
        else if (reader.field() == 2)
            reader.varint("Timestamp", t);
        else
            reader.skip();
    out.t = static_cast<std::int64_t>(t);
    return reader.ok() || outer.fail(reader.error());
}

Result<WriteRequest> readWriteRequest(std::string_view body)
{
    WriteRequest request;
    RequestReader requestReader(request);
    std::string_view within;
    WireReader reader(body, "WriteRequest");
    while (reader.next())
        if (reader.field() == 1)
            reader.bytes("Timeseries", within) && requestReader.readSeries(reader, within);
        else if (reader.field() == 3)
            reader.bytes("Metadata", within) && checkMessage(reader, within, "MetricMetadata", metadataFields);
        else
            reader.skip();
    if (!reader.ok())
        return fail(ErrorKind::InvalidInput, reader.error());
    return request;
}

} // namespace halab::prometheus
