#include "prometheus/api/api.h"

#include <limits>

namespace halab::prometheus {

ApiResult Api::statusTsdb(const ApiParameters& parameters, const http::PathParameters&) const
{
    long long longest = 10;
    const std::string limit = parameters.get("limit");
    if (m_sources.services.options.traits().isAtLeast(v2_45) && !limit.empty())
        if (const auto number = goInteger(limit); !number || (longest = *number) < 1)
            return badData("limit must be a positive number");
    const tsdb::HeadStatistics statistics = m_sources.services.head.statistics(static_cast<std::size_t>(longest));
    const bool isEmpty = statistics.minTime > statistics.maxTime;
    json::Writer out;
    out.beginObject().key("headStats").beginObject();
    out.field("numSeries", static_cast<std::int64_t>(statistics.series));
    out.field("numLabelPairs", static_cast<std::int64_t>(statistics.labelPairs));
    out.field("chunkCount", static_cast<std::int64_t>(statistics.chunks));
    out.field("minTime", isEmpty ? std::numeric_limits<std::int64_t>::max() : statistics.minTime);
    out.field("maxTime", isEmpty ? std::numeric_limits<std::int64_t>::min() : statistics.maxTime).endObject();
    const auto list = [&out](const char* name, const std::vector<tsdb::NamedCount>& counts) {
        out.key(name).beginArray();
        for (const tsdb::NamedCount& count : counts)
            out.beginObject().field("name", std::string_view(count.name)).key("value").unsignedInteger(count.count).endObject();
        out.endArray();
    };
    list("seriesCountByMetricName", statistics.seriesByMetricName);
    list("labelValueCountByLabelName", statistics.labelValuesByName);
    list("memoryInBytesByLabelName", statistics.bytesByLabelName);
    list("seriesCountByLabelValuePair", statistics.seriesByLabelPair);
    out.endObject();
    return out.take();
}

} // namespace halab::prometheus
