// The lists of /api/v1/status/tsdb. Source: Prometheus 2.42 tsdb/index/postingsstats.go and postings.go.

#include "tsdb/index/index.h"

#include <algorithm>

namespace halab::tsdb {

namespace {

/// Keeps the largest. Of equal ones the original keeps what its map gave it first; here it is the first by name.
class Longest {
public:
    explicit Longest(std::size_t max) : m_max(max) {}

    template <class MakeName>
    void push(std::uint64_t count, MakeName name)
    {
        if (m_max == 0 || (m_list.size() == m_max && count < m_list.back().count))
            return;
        NamedCount item{name(), count};
        const auto at = std::upper_bound(m_list.begin(), m_list.end(), item, [](const auto& a, const auto& b) {
            return a.count != b.count ? a.count > b.count : a.name < b.name;
        });
        m_list.insert(at, std::move(item));
        if (m_list.size() > m_max)
            m_list.pop_back();
    }
    std::vector<NamedCount> take() { return std::move(m_list); }

private:
    std::size_t m_max;
    std::vector<NamedCount> m_list;
};

} // namespace

void Index::statistics(HeadStatistics& out, std::size_t longest) const
{
    Longest metrics(longest);
    Longest values(longest);
    Longest bytes(longest);
    Longest pairs(longest);
    out.labelPairs = 0;
    for (const auto& name : m_names) {
        const bool isMetricName = name->text == model::metricNameLabel;
        std::uint64_t size = 0;
        for (const auto& value : name->values) {
            size += value.text.size();
            pairs.push(value.postings.size(), [&] { return name->text + "=" + std::string(value.text); });
            if (isMetricName)
                metrics.push(value.postings.size(), [&] { return std::string(value.text); });
        }
        out.labelPairs += name->values.size();
        values.push(name->values.size(), [&] { return name->text; });
        bytes.push(size, [&] { return name->text; });
    }
    out.seriesByMetricName = metrics.take();
    out.labelValuesByName = values.take();
    out.bytesByLabelName = bytes.take();
    out.seriesByLabelPair = pairs.take();
}

} // namespace halab::tsdb
