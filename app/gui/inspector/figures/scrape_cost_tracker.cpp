#include "gui/inspector/figures/scrape_cost_tracker.h"

#include "host/vocabulary.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace {

/// The threshold for detecting a gap in scraping, in scrape intervals. A longer time without a sample counts as a gap.
constexpr double gapFactor = 2.5;

/// Returns the numeric ID of `name`, assigning the next free one if it is new.
int internName(std::map<std::string, int>& names, const std::string& name)
{
    return names.emplace(name, int(names.size())).first->second;
}

double medianOf(std::vector<double> values)
{
    if (values.empty())
        return 0;
    const auto middle = values.begin() + std::ptrdiff_t(values.size() / 2);
    std::ranges::nth_element(values, middle);
    return *middle;
}

/// Rounds to two significant digits, since a configured 2 s is measured as, say, 1.9987.
double roundedInterval(double seconds)
{
    if (seconds <= 0)
        return 0;
    const double unit = std::pow(10, std::floor(std::log10(seconds)) - 1);
    return std::round(seconds / unit) * unit;
}

Duration durationFromSeconds(double seconds) { return Duration(std::int64_t(std::llround(seconds * 1e9))); }

} // namespace

void ScrapeCostTracker::add(const Event& event)
{
    if (event.kind != kind::scrapeOk)
        return;
    m_scrapes.push_back({.at = event.at,
        .server = internName(m_serverIds, event.node),
        .target = internName(m_targetIds, event.fieldText("job") + '\n' + field::instance(event)),
        .samples = event.fieldNumber("samples"),
        .bytes = std::max(0.0, field::bytes(event))});
    if (m_scrapes.size() > std::clamp(3 * m_serverIds.size() * m_targetIds.size(), capacityMin, capacityMax))
        m_scrapes.pop_front();
}

ScrapeCostTracker::ScrapeGroups ScrapeCostTracker::groupScrapesUntil(Time moment) const
{
    std::vector<int> sortedIndexes(m_serverIds.size()); // Order servers by name, regardless of which scraped first.
    int index = 0;
    for (const auto& [name, id] : m_serverIds)
        sortedIndexes[std::size_t(id)] = index++;
    ScrapeGroups groups;
    for (const auto& scrape : m_scrapes) {
        if (scrape.at > moment)
            break;
        groups[{sortedIndexes[std::size_t(scrape.server)], scrape.target}].scrapes.push_back(&scrape);
    }
    std::vector<double> intervals;
    for (auto& [key, series] : groups) {
        std::vector<double> deltas;
        for (std::size_t i = 1; i < series.scrapes.size(); ++i)
            deltas.push_back(seconds(series.scrapes[i]->at - series.scrapes[i - 1]->at));
        series.interval = roundedInterval(medianOf(std::move(deltas)));
        if (series.interval > 0)
            intervals.push_back(series.interval);
    }
    const double median = medianOf(intervals);
    if (median <= 0)
        return {}; // nothing was scraped twice yet
    for (auto& [key, series] : groups)
        if (series.interval <= 0)
            series.interval = median;
    return groups;
}

ScrapeCost ScrapeCostTracker::costAt(Time moment, Time start) const
{
    ScrapeCost cost;
    const auto groups = groupScrapesUntil(moment);
    if (groups.empty())
        return cost;
    for (const auto& [name, id] : m_serverIds)
        cost.servers << QString::fromStdString(name);
    addLoads(cost, groups);
    addGaps(cost, groups, moment);
    addBars(cost, groups, moment, start);
    return cost;
}

/// Sets the scrape loads, the target count and the median interval in `cost`. A server's load comes from its latest
/// scrapes, even if the server has since stopped.
void ScrapeCostTracker::addLoads(ScrapeCost& cost, const ScrapeGroups& groups)
{
    std::map<int, Time> lastScrapeAt; // server → its last scrape
    for (const auto& [key, series] : groups)
        lastScrapeAt[key.first] = std::max(lastScrapeAt[key.first], series.scrapes.back()->at);
    std::vector<ScrapeCost::Load> loads(std::size_t(cost.servers.size()));
    std::map<int, double> samplesByTarget; // target → its samples
    std::vector<double> intervals;
    for (const auto& [key, series] : groups) {
        const auto& last = *series.scrapes.back();
        if (seconds(lastScrapeAt[key.first] - last.at) > gapFactor * series.interval)
            continue; // This target disappeared before the server's last scrape.
        auto& load = loads[std::size_t(key.first)];
        load.samples += last.samples / series.interval;
        load.bytes += last.bytes / series.interval;
        load.series += last.samples;
        samplesByTarget[key.second] = std::max(samplesByTarget[key.second], last.samples);
        intervals.push_back(series.interval);
    }
    for (const auto& load : loads) {
        cost.single.samples = std::max(cost.single.samples, load.samples);
        cost.single.bytes = std::max(cost.single.bytes, load.bytes);
        cost.single.series = std::max(cost.single.series, load.series);
        cost.combined.samples += load.samples;
        cost.combined.bytes += load.bytes;
    }
    for (const auto& [target, samples] : samplesByTarget)
        cost.combined.series += samples;
    cost.targetCount = int(samplesByTarget.size());
    cost.interval = medianOf(std::move(intervals));
}

void ScrapeCostTracker::addGaps(ScrapeCost& cost, const ScrapeGroups& groups, Time moment)
{
    std::vector<std::vector<Time>> times(std::size_t(cost.servers.size()) + 1); // The last entry merges all servers.
    for (const auto& [key, series] : groups) {
        for (const auto* scrape : series.scrapes) {
            times[std::size_t(key.first)].push_back(scrape->at);
            times.back().push_back(scrape->at);
        }
    }
    for (std::size_t i = 0; i < times.size(); ++i) {
        auto& timestamps = times[i];
        if (timestamps.empty())
            continue; // This server had not scraped yet.
        std::ranges::sort(timestamps);
        timestamps.push_back(moment);
        const bool isServer = i + 1 < times.size();
        auto& longest = isServer ? cost.single.gap : cost.combined.gap;
        for (std::size_t k = 1; k < timestamps.size(); ++k) {
            const double duration = seconds(timestamps[k] - timestamps[k - 1]);
            if (duration <= gapFactor * cost.interval)
                continue;
            longest = std::max(longest, duration);
            if (isServer) // In Unix seconds; addBars() converts them to bar indexes.
                cost.outages << ScrapeCost::Outage{.server = int(i),
                    .from = seconds(timestamps[k - 1].time_since_epoch()),
                    .to = seconds(timestamps[k].time_since_epoch()),
                    .seconds = duration};
        }
    }
}

/// Computes the chart's bars in `cost`, and converts the outage times to bar indexes. Each scrape's samples are spread
/// over the time until the next scrape, so that bar heights don't depend on where the bars begin.
void ScrapeCostTracker::addBars(ScrapeCost& cost, const ScrapeGroups& groups, Time moment, Time start)
{
    const double barSeconds = std::max(cost.interval, 0.1);
    Time first = moment;
    for (const auto& [key, series] : groups)
        first = std::min(first, series.scrapes.front()->at);
    const auto barOf = [&](Time at) { return std::floor(seconds(at - start) / barSeconds); };
    const double end = barOf(moment); // Omit the unfinished last bar.
    const double begin = std::max(end - barsMax, barOf(first) + 1); // Omit the partial first bar.
    const auto count = qsizetype(std::max(0.0, end - begin));
    cost.barDuration = durationFromSeconds(barSeconds);
    cost.from = start + durationFromSeconds(begin * barSeconds);
    cost.rates.fill(QList<double>(count, 0), cost.servers.size());
    for (const auto& [key, series] : groups) {
        for (std::size_t i = 0; i < series.scrapes.size(); ++i) {
            const auto& scrape = *series.scrapes[i];
            const double from = seconds(scrape.at - cost.from) / barSeconds;
            const bool hasNextScrape = i + 1 < series.scrapes.size() &&
                seconds(series.scrapes[i + 1]->at - scrape.at) <= gapFactor * series.interval;
            const double to = hasNextScrape ? seconds(series.scrapes[i + 1]->at - cost.from) / barSeconds
                                            : from + (series.interval / barSeconds);
            const auto last = std::min(count, qsizetype(std::max(0.0, std::ceil(to))));
            for (auto bar = qsizetype(std::max(0.0, std::floor(from))); bar < last; ++bar)
                cost.rates[key.first][bar] +=
                    (std::min(to, double(bar + 1)) - std::max(from, double(bar))) * scrape.samples / series.interval;
        }
    }
    const double origin = seconds(cost.from.time_since_epoch());
    for (auto& outage : cost.outages) {
        outage.from = (outage.from - origin) / barSeconds;
        outage.to = (outage.to - origin) / barSeconds;
    }
    cost.outages.removeIf([&](const auto& outage) { return outage.to <= 0 || outage.from >= double(count); });
}

} // namespace halab::app
