#include "prometheus/remote/read_request.h"

#include "model/wire_reader.h"
#include "model/wire_writer.h"

#include <algorithm>
#include <numeric>

namespace halab::prometheus {

using model::WireReader;
using model::WireWriter;

namespace {

constexpr std::size_t readQueriesMax = 100;
constexpr std::size_t readMatchersMax = 1000;

struct SentMatcher {
    std::uint64_t type = 0;
    std::string_view name, value;
};

Result<model::Matcher> matcherOf(const SentMatcher& sent)
{
    using Type = model::Matcher::Type;
    constexpr Type types[]{Type::Equal, Type::NotEqual, Type::Regex, Type::NotRegex};
    if (sent.type >= std::size(types))
        return fail(ErrorKind::Internal, "invalid matcher type");
    auto matcher = model::Matcher::make(types[sent.type], std::string(sent.name), std::string(sent.value));
    if (!matcher)
        return fail(ErrorKind::Internal, matcher.error().message);
    return matcher;
}

struct SentQuery {
    std::uint64_t start = 0, end = 0;
    std::vector<SentMatcher> matchers;
};

bool readMatcher(WireReader& outer, std::string_view bytes, SentQuery& query)
{
    SentMatcher matcher;
    WireReader reader(bytes, "LabelMatcher");
    while (reader.next())
        if (reader.field() == 1)
            reader.varint("Type", matcher.type);
        else if (reader.field() == 2)
            reader.bytes("Name", matcher.name);
        else if (reader.field() == 3)
            reader.bytes("Value", matcher.value);
        else
            reader.skip();
    if (!reader.ok())
        return outer.fail(reader.error());
    if (query.matchers.size() == readMatchersMax)
        return outer.fail("too many matchers");
    query.matchers.push_back(matcher);
    return true;
}

bool readQuery(WireReader& outer, std::string_view bytes, std::vector<SentQuery>& queries)
{
    SentQuery query;
    std::string_view within;
    WireReader reader(bytes, "Query");
    while (reader.next())
        if (reader.field() == 1)
            reader.varint("StartTimestampMs", query.start);
        else if (reader.field() == 2)
            reader.varint("EndTimestampMs", query.end);
        else if (reader.field() == 3)
            reader.bytes("Matchers", within) && readMatcher(reader, within, query);
        else if (reader.field() == 4)
            reader.bytes("Hints", within); // they may narrow the answer, and need not
        else
            reader.skip();
    if (!reader.ok())
        return outer.fail(reader.error());
    if (queries.size() == readQueriesMax)
        return outer.fail("too many queries");
    queries.push_back(std::move(query));
    return true;
}

std::string sampleMessage(const model::Sample& sample)
{
    std::string message;
    WireWriter(message).writeDouble(1, sample.v);
    WireWriter(message).writeUint64(2, static_cast<std::uint64_t>(sample.t));
    return message;
}

std::string seriesMessage(const model::Labels& own, const model::Labels& external, const std::vector<model::Sample>& samples)
{
    model::LabelsBuilder merged(external);
    for (const auto& [name, value] : own)
        merged.set(name, value);
    std::string message;
    for (const auto& [name, value] : merged.labels()) {
        std::string label;
        WireWriter(label).writeBytes(1, name);
        WireWriter(label).writeBytes(2, value);
        WireWriter(message).writeBytes(1, label);
    }
    for (const model::Sample& sample : samples)
        WireWriter(message).writeBytes(2, sampleMessage(sample));
    return message;
}

} // namespace

Result<ReadRequest> readReadRequest(std::string_view body)
{
    std::vector<SentQuery> queries;
    std::vector<std::uint64_t> kinds;
    std::string_view within;
    WireReader reader(body, "ReadRequest");
    while (reader.next())
        if (reader.field() == 1)
            reader.bytes("Queries", within) && readQuery(reader, within, queries);
        else if (reader.field() == 2)
            reader.varints("AcceptedResponseTypes", kinds);
        else
            reader.skip();
    if (!reader.ok())
        return fail(ErrorKind::InvalidInput, reader.error());
    ReadRequest request;
    request.wantsSamples = kinds.empty() || std::find(kinds.begin(), kinds.end(), 0) != kinds.end();
    for (const SentQuery& sent : queries) {
        ReadQuery query{static_cast<std::int64_t>(sent.start), static_cast<std::int64_t>(sent.end), {}};
        for (const SentMatcher& one : sent.matchers) {
            auto matcher = matcherOf(one);
            HALAB_TRY(matcher);
            query.matchers.push_back(std::move(*matcher));
        }
        request.queries.push_back(std::move(query));
    }
    return request;
}

Result<std::string> writeReadResponse(
    const std::vector<tsdb::Selection>& selections, const model::Labels& externalLabels, std::size_t samplesMax)
{
    std::string response;
    std::vector<model::Sample> samples;
    for (const tsdb::Selection& selection : selections) {
        std::vector<std::size_t> order(selection.size());
        std::iota(order.begin(), order.end(), std::size_t{0});
        std::sort(order.begin(), order.end(),
            [&](std::size_t a, std::size_t b) { return selection.labels(a) < selection.labels(b); });
        std::string result;
        std::size_t count = 0;
        for (const std::size_t i : order) {
            samples.clear();
            selection.read(i, samples);
            count += samples.size();
            if (count > samplesMax)
                return fail(ErrorKind::Limit, "exceeded sample limit (" + std::to_string(samplesMax) + ")");
            WireWriter(result).writeBytes(1, seriesMessage(selection.labels(i), externalLabels, samples));
        }
        WireWriter(response).writeBytes(1, result);
    }
    return response;
}

} // namespace halab::prometheus
