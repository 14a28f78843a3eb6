#include "gui/inspector/figures/scrape_fold.h"

#include "host/vocabulary.h"

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace {

/// More than this many scrape intervals without a sample count as a gap.
constexpr double gapFactor = 2.5;

/// Returns the numeric ID of `name`, assigning the next free one if it is new.
int numberIn(std::map<std::string, int>& names, const std::string& name)
{
    return names.emplace(name, int(names.size())).first->second;
}

double middleOf(std::vector<double> values)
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

Duration spanOf(double seconds) { return Duration(std::int64_t(std::llround(seconds * 1e9))); }

} // namespace

void ScrapeFold::add(const Event& event)
{
    if (event.kind != kind::scrapeOk)
        return;
    m_scrapes.push_back({.at = event.at,
        .server = numberIn(m_servers, event.node),
        .target = numberIn(m_targets, event.fieldText("job") + '\n' + event.fieldText("instance")),
        .samples = event.fieldNumber("samples"),
        .bytes = std::max(0.0, event.fieldNumber("bytes"))});
    if (m_scrapes.size() > std::clamp(3 * m_servers.size() * m_targets.size(), scrapesMax, scrapesOfManyMax))
        m_scrapes.pop_front();
}

ScrapeFold::AllSeries ScrapeFold::seriesUntil(Time moment) const
{
    std::vector<int> places(m_servers.size()); // Order servers by name, regardless of which scraped first.
    int place = 0;
    for (const auto& [name, number] : m_servers)
        places[std::size_t(number)] = place++;
    AllSeries all;
    for (const auto& scrape : m_scrapes) {
        if (scrape.at > moment)
            break;
        all[{places[std::size_t(scrape.server)], scrape.target}].scrapes.push_back(&scrape);
    }
    std::vector<double> usual;
    for (auto& [key, series] : all) {
        std::vector<double> distances;
        for (std::size_t i = 1; i < series.scrapes.size(); ++i)
            distances.push_back(seconds(series.scrapes[i]->at - series.scrapes[i - 1]->at));
        series.interval = roundedInterval(middleOf(std::move(distances)));
        if (series.interval > 0)
            usual.push_back(series.interval);
    }
    const double middle = middleOf(usual);
    if (middle <= 0)
        return {}; // nothing was scraped twice yet
    for (auto& [key, series] : all)
        if (series.interval <= 0)
            series.interval = middle;
    return all;
}

ScrapeCost ScrapeFold::costAt(Time moment, Time start) const
{
    ScrapeCost cost;
    const auto all = seriesUntil(moment);
    if (all.empty())
        return cost;
    for (const auto& [name, number] : m_servers)
        cost.servers << QString::fromStdString(name);
    addLoads(cost, all);
    addGaps(cost, all, moment);
    addBars(cost, all, moment, start);
    return cost;
}

/// Computes each server's load from its latest scrapes, even if it has been stopped since.
void ScrapeFold::addLoads(ScrapeCost& cost, const AllSeries& all)
{
    std::map<int, Time> lastOf; // server → its last scrape
    for (const auto& [key, series] : all)
        lastOf[key.first] = std::max(lastOf[key.first], series.scrapes.back()->at);
    std::vector<ScrapeCost::Load> loads(std::size_t(cost.servers.size()));
    std::map<int, double> different; // target → its samples
    std::vector<double> intervals;
    for (const auto& [key, series] : all) {
        const auto& last = *series.scrapes.back();
        if (seconds(lastOf[key.first] - last.at) > gapFactor * series.interval)
            continue; // This target disappeared before the server's last scrape.
        auto& load = loads[std::size_t(key.first)];
        load.samples += last.samples / series.interval;
        load.bytes += last.bytes / series.interval;
        load.series += last.samples;
        different[key.second] = std::max(different[key.second], last.samples);
        intervals.push_back(series.interval);
    }
    for (const auto& load : loads) {
        cost.one.samples = std::max(cost.one.samples, load.samples);
        cost.one.bytes = std::max(cost.one.bytes, load.bytes);
        cost.one.series = std::max(cost.one.series, load.series);
        cost.all.samples += load.samples;
        cost.all.bytes += load.bytes;
    }
    for (const auto& [target, samples] : different)
        cost.all.series += samples;
    cost.targets = int(different.size());
    cost.interval = middleOf(std::move(intervals));
}

void ScrapeFold::addGaps(ScrapeCost& cost, const AllSeries& all, Time moment)
{
    std::vector<std::vector<Time>> times(std::size_t(cost.servers.size()) + 1); // The last entry merges all servers.
    for (const auto& [key, series] : all) {
        for (const auto* scrape : series.scrapes) {
            times[std::size_t(key.first)].push_back(scrape->at);
            times.back().push_back(scrape->at);
        }
    }
    for (std::size_t i = 0; i < times.size(); ++i) {
        auto& of = times[i];
        if (of.empty())
            continue; // This server had not scraped yet.
        std::ranges::sort(of);
        of.push_back(moment);
        const bool isServer = i + 1 < times.size();
        auto& longest = isServer ? cost.one.gap : cost.all.gap;
        for (std::size_t k = 1; k < of.size(); ++k) {
            const double span = seconds(of[k] - of[k - 1]);
            if (span <= gapFactor * cost.interval)
                continue;
            longest = std::max(longest, span);
            if (isServer) // In Unix seconds; addBars() converts them to bar indexes.
                cost.absences << ScrapeCost::Absence{.server = int(i),
                    .from = seconds(of[k - 1].time_since_epoch()),
                    .to = seconds(of[k].time_since_epoch()),
                    .seconds = span};
        }
    }
}

/// Spreads each scrape evenly over the time until the next one, so that bar heights don't depend on the alignment of
/// the bars.
void ScrapeFold::addBars(ScrapeCost& cost, const AllSeries& all, Time moment, Time start)
{
    const double wide = std::max(cost.interval, 0.1);
    Time first = moment;
    for (const auto& [key, series] : all)
        first = std::min(first, series.scrapes.front()->at);
    const auto barOf = [&](Time at) { return std::floor(seconds(at - start) / wide); };
    const double end = barOf(moment); // Omit the unfinished last bar.
    const double begin = std::max(end - barsMax, barOf(first) + 1); // Omit the partial first bar.
    const auto count = qsizetype(std::max(0.0, end - begin));
    cost.bar = spanOf(wide);
    cost.from = start + spanOf(begin * wide);
    cost.rates.fill(QList<double>(count, 0), cost.servers.size());
    for (const auto& [key, series] : all) {
        for (std::size_t i = 0; i < series.scrapes.size(); ++i) {
            const auto& scrape = *series.scrapes[i];
            const double from = seconds(scrape.at - cost.from) / wide;
            const bool goesOn = i + 1 < series.scrapes.size() &&
                seconds(series.scrapes[i + 1]->at - scrape.at) <= gapFactor * series.interval;
            const double to =
                goesOn ? seconds(series.scrapes[i + 1]->at - cost.from) / wide : from + (series.interval / wide);
            const auto last = std::min(count, qsizetype(std::max(0.0, std::ceil(to))));
            for (auto bar = qsizetype(std::max(0.0, std::floor(from))); bar < last; ++bar)
                cost.rates[key.first][bar] +=
                    (std::min(to, double(bar + 1)) - std::max(from, double(bar))) * scrape.samples / series.interval;
        }
    }
    const double origin = seconds(cost.from.time_since_epoch());
    for (auto& absence : cost.absences) {
        absence.from = (absence.from - origin) / wide;
        absence.to = (absence.to - origin) / wide;
    }
    cost.absences.removeIf([&](const auto& absence) { return absence.to <= 0 || absence.from >= double(count); });
}

} // namespace halab::app
