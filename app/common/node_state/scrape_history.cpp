#include "common/node_state/scrape_history.h"

#include "host/vocabulary.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <iterator>

namespace halab::app {

namespace {

// Lengths on the time axis are counted in scrape intervals, back from the newest scrape.
constexpr int stripAxisLength = 22, recentLengthMin = 4;
constexpr double foldLength = 1.6, marginAroundChange = 1.3;
constexpr std::size_t shownChangesMax = 6;

/// A visible range on the time axis of a scrape chart (SampleStrip). The time between two segments is cut out of the
/// axis.
struct AxisSegment {
    double from = 0, to = 0;
};

std::vector<AxisSegment> buildAxisSegments(int recentLength, const std::vector<double>& changes)
{
    std::vector<AxisSegment> out{{.from = 0, .to = double(recentLength)}};
    for (const double change : changes) {
        if (change - marginAroundChange > out.back().to + foldLength)
            out.push_back({.from = change - marginAroundChange, .to = change + marginAroundChange});
        else
            out.back().to = std::max(out.back().to, change + marginAroundChange);
    }
    return out;
}

double totalAxisLength(const std::vector<AxisSegment>& segments)
{
    double length = -foldLength;
    for (const auto& segment : segments)
        length += segment.to - segment.from + foldLength;
    return length;
}

/// Chooses the time ranges that a scrape chart shows. `changes` says how long ago each scrape failure, recovery or
/// interruption happened, in scrape intervals. The ranges cover as many changes as fit, preferring the newest. The rest
/// of the time axis shows the most recent scrapes.
std::vector<AxisSegment> fitAxisSegments(std::vector<double> changes)
{
    std::ranges::sort(changes);
    changes.resize(std::min(changes.size(), shownChangesMax));
    for (; !changes.empty(); changes.pop_back())
        for (int recentLength = stripAxisLength; recentLength >= recentLengthMin; --recentLength)
            if (auto segments = buildAxisSegments(recentLength, changes); totalAxisLength(segments) <= stripAxisLength)
                return segments;
    return buildAxisSegments(stripAxisLength, {});
}

} // namespace

void ScrapeHistory::add(const Event& event)
{
    if (event.kind == kind::scrapeOk || event.kind == kind::scrapeFailed)
        return addScrape(event);
    if (event.kind != kind::nodeStopped && event.kind != kind::nodeKilled && event.kind != kind::nodePaused)
        return;
    for (auto& [key, series] : m_series) {
        if (key.first != event.node)
            continue;
        series.isInterrupted = true;
        series.scrapes.back().isChange = true;
    }
}

void ScrapeHistory::addScrape(const Event& event)
{
    const std::pair key{event.node, field::to(event)};
    if (m_series.size() >= seriesMax && !m_series.contains(key))
        return;
    auto& [scrapes, isInterrupted] = m_series[key];
    const auto previous = scrapes.empty() ? Scrape{} : scrapes.back();
    constexpr std::int64_t timestampMaxMs = 4'500'000'000'000; // sums in nanoseconds must not overflow
    const bool isUp = event.kind == kind::scrapeOk;
    scrapes.push_back({.at = event.at,
        .lastWentDownAt = previous.isUp && !isUp ? event.at : previous.lastWentDownAt,
        .successCount = previous.successCount + (isUp ? 1 : 0),
        .isUp = isUp,
        .isChange = std::exchange(isInterrupted, false) || isUp != previous.isUp,
        .timestampMs = std::clamp<std::int64_t>(event.fieldInteger("timestamp_ms"), 0, timestampMaxMs),
        .duration = std::chrono::round<std::chrono::milliseconds>(field::duration(event))});
    if (scrapes.size() > scrapesMax)
        scrapes.pop_front();
}

std::pair<ScrapeHistory::ScrapeIterator, ScrapeHistory::ScrapeIterator> ScrapeHistory::scrapesUntil(
    const std::string& server, const std::string& target, Time moment) const
{
    static const std::deque<Scrape> noScrapes;
    const auto found = m_series.find({server, target});
    const auto& scrapes = found == m_series.end() ? noScrapes : found->second.scrapes;
    return {scrapes.begin(), std::ranges::upper_bound(scrapes, moment, {}, &Scrape::at)};
}

int ScrapeHistory::successCount(const std::string& server, const std::string& target, Time moment) const
{
    const auto [begin, end] = scrapesUntil(server, target, moment);
    return begin == end ? 0 : std::prev(end)->successCount;
}

bool ScrapeHistory::isFailing(const std::string& server, const std::string& target, Time moment) const
{
    const auto [begin, end] = scrapesUntil(server, target, moment);
    return begin != end && !std::prev(end)->isUp;
}

std::string ScrapeHistory::lastTargetDown(const std::vector<std::string>& targets, Time moment) const
{
    std::string out;
    Time last = zeroTime;
    for (const auto& [key, series] : m_series) {
        const auto [begin, end] = scrapesUntil(key.first, key.second, moment);
        if (begin == end || std::prev(end)->lastWentDownAt <= last || !std::ranges::contains(targets, key.second))
            continue;
        last = std::prev(end)->lastWentDownAt;
        out = key.second;
    }
    return out;
}

std::vector<SampleStrip> ScrapeHistory::strips(
    const std::vector<std::string>& servers, const std::string& target, Time moment) const
{
    constexpr std::ptrdiff_t sampledIntervals = 5;
    Time newest = zeroTime;
    std::vector<Duration> intervals;
    std::vector<Time> changes;
    for (const auto& server : servers) {
        const auto [begin, end] = scrapesUntil(server, target, moment);
        for (auto scrape = begin; scrape != end; ++scrape) {
            newest = std::max(newest, scrape->at);
            if (scrape->isChange)
                changes.push_back(scrape->at);
            if (scrape != begin && end - scrape <= sampledIntervals && scrape->at > std::prev(scrape)->at)
                intervals.push_back(scrape->at - std::prev(scrape)->at);
        }
    }
    std::ranges::sort(intervals);
    const double interval = intervals.empty() ? 1 : seconds(intervals[(intervals.size() - 1) / 2]);
    // While nobody scrapes, the axis keeps moving by whole intervals, so that the gap shows.
    if (const double missed =
            newest == zeroTime || intervals.empty() ? 0 : std::floor(seconds(moment - newest) / interval);
        missed >= 2) {
        changes.push_back(newest);
        newest += std::chrono::duration_cast<Duration>(std::chrono::duration<double>(missed * interval));
    }
    const auto ageOf = [&](Time at) { return seconds(newest - at) / interval; };
    std::vector<double> ages;
    std::ranges::transform(changes, std::back_inserter(ages), ageOf);

    std::vector<SampleStrip> out(servers.size(), SampleStrip{.target = target});
    double usedLength = 0;
    for (const auto& segment : fitAxisSegments(std::move(ages))) {
        for (std::size_t i = 0; i < servers.size(); ++i) {
            if (usedLength > 0)
                out[i].folds.push_back(1 - (usedLength - foldLength / 2) / stripAxisLength);
            const auto [begin, end] = scrapesUntil(servers[i], target, moment);
            const auto isOlder = [&](const Scrape& scrape) { return ageOf(scrape.at) > segment.to; };
            for (auto scrape = std::partition_point(begin, end, isOlder);
                 scrape != end && ageOf(scrape->at) >= segment.from; ++scrape)
                out[i].samples.push_back(
                    {.x = 1 - (usedLength + ageOf(scrape->at) - segment.from) / stripAxisLength, .isUp = scrape->isUp});
        }
        usedLength += segment.to - segment.from + foldLength;
    }
    for (auto& strip : out)
        std::ranges::sort(strip.samples, {}, &SampleStrip::Sample::x);
    return out;
}

} // namespace halab::app
