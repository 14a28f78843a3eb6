#include "gui/views/topology/scrape_history.h"

#include "host/vocabulary.h"

#include <algorithm>
#include <functional>
#include <iterator>

namespace halab::app {

namespace scrape_history_detail {

// Lengths on the time axis are counted in scrape intervals, back from the newest scrape.
constexpr int axisLength = 22, recentLeast = 4;
constexpr double foldLength = 1.6, aroundChange = 1.3;
constexpr std::size_t changesMax = 6;

/// A visible range of the strip's axis. The time between two segments is folded.
struct Stretch {
    double from = 0, to = 0;
};

std::vector<Stretch> stretchesOf(int recent, const std::vector<double>& changes)
{
    std::vector<Stretch> out{{.from = 0, .to = double(recent)}};
    for (const double change : changes) {
        if (change - aroundChange > out.back().to + foldLength)
            out.push_back({.from = change - aroundChange, .to = change + aroundChange});
        else
            out.back().to = std::max(out.back().to, change + aroundChange);
    }
    return out;
}

double lengthOf(const std::vector<Stretch>& stretches)
{
    double length = -foldLength;
    for (const auto& stretch : stretches)
        length += stretch.to - stretch.from + foldLength;
    return length;
}

/// Returns segments that cover as many `changes` as fit, newest first. The remaining length goes to the recent scrapes.
std::vector<Stretch> axisFor(std::vector<double> changes)
{
    std::ranges::sort(changes);
    changes.resize(std::min(changes.size(), changesMax));
    for (; !changes.empty(); changes.pop_back())
        for (int recent = axisLength; recent >= recentLeast; --recent)
            if (auto stretches = stretchesOf(recent, changes); lengthOf(stretches) <= axisLength)
                return stretches;
    return stretchesOf(axisLength, {});
}

} // namespace scrape_history_detail

void ScrapeHistory::add(const Event& event)
{
    if (event.kind == kind::scrapeOk || event.kind == kind::scrapeFailed)
        return addScrape(event);
    if (event.kind != kind::nodeStopped && event.kind != kind::nodeKilled && event.kind != kind::nodePaused)
        return;
    for (auto& [ends, series] : m_series) {
        if (ends.first != event.node)
            continue;
        series.isInterrupted = true;
        series.scrapes.back().isChange = true;
    }
}

void ScrapeHistory::addScrape(const Event& event)
{
    const std::pair ends{event.node, event.fieldText("to")};
    if (m_series.size() >= seriesMax && !m_series.contains(ends))
        return;
    auto& [scrapes, isInterrupted] = m_series[ends];
    const auto before = scrapes.empty() ? Scrape{} : scrapes.back();
    const bool isUp = event.kind == kind::scrapeOk;
    scrapes.push_back({.at = event.at,
        .wentDown = before.isUp && !isUp ? event.at : before.wentDown,
        .count = before.count + (isUp ? 1 : 0),
        .isUp = isUp,
        .isChange = std::exchange(isInterrupted, false) || isUp != before.isUp});
    if (scrapes.size() > scrapesMax)
        scrapes.pop_front();
}

std::pair<ScrapeHistory::Scrapes, ScrapeHistory::Scrapes> ScrapeHistory::until(
    const std::string& server, const std::string& target, Time moment) const
{
    static const std::deque<Scrape> none;
    const auto found = m_series.find({server, target});
    const auto& scrapes = found == m_series.end() ? none : found->second.scrapes;
    return {scrapes.begin(), std::ranges::upper_bound(scrapes, moment, {}, &Scrape::at)};
}

int ScrapeHistory::count(const std::string& server, const std::string& target, Time moment) const
{
    const auto [begin, end] = until(server, target, moment);
    return begin == end ? 0 : std::prev(end)->count;
}

std::string ScrapeHistory::lastDown(const std::vector<std::string>& targets, Time moment) const
{
    std::string out;
    Time last = zeroTime;
    for (const auto& [ends, series] : m_series) {
        const auto [begin, end] = until(ends.first, ends.second, moment);
        if (begin == end || std::prev(end)->wentDown <= last || std::ranges::count(targets, ends.second) == 0)
            continue;
        last = std::prev(end)->wentDown;
        out = ends.second;
    }
    return out;
}

std::vector<SampleStrip> ScrapeHistory::strips(
    const std::vector<std::string>& servers, const std::string& target, Time moment) const
{
    using namespace scrape_history_detail;
    constexpr std::ptrdiff_t intervalsSeen = 5;
    Time newest = zeroTime;
    std::vector<Duration> intervals;
    std::vector<Time> changes;
    for (const auto& server : servers) {
        const auto [begin, end] = until(server, target, moment);
        for (auto scrape = begin; scrape != end; ++scrape) {
            newest = std::max(newest, scrape->at);
            if (scrape->isChange)
                changes.push_back(scrape->at);
            if (scrape != begin && end - scrape <= intervalsSeen && scrape->at > std::prev(scrape)->at)
                intervals.push_back(scrape->at - std::prev(scrape)->at);
        }
    }
    std::ranges::sort(intervals);
    const double interval = intervals.empty() ? 1 : seconds(intervals[(intervals.size() - 1) / 2]);
    const auto ageOf = [&](Time at) { return seconds(newest - at) / interval; };
    std::vector<double> ages;
    std::ranges::transform(changes, std::back_inserter(ages), ageOf);

    std::vector<SampleStrip> out(servers.size(), SampleStrip{.target = target});
    double used = 0;
    for (const auto& stretch : axisFor(std::move(ages))) {
        for (std::size_t i = 0; i < servers.size(); ++i) {
            if (used > 0)
                out[i].folds.push_back(1 - (used - foldLength / 2) / axisLength);
            const auto [begin, end] = until(servers[i], target, moment);
            const auto isOlder = [&](const Scrape& scrape) { return ageOf(scrape.at) > stretch.to; };
            for (auto scrape = std::partition_point(begin, end, isOlder);
                 scrape != end && ageOf(scrape->at) >= stretch.from; ++scrape)
                out[i].samples.push_back(
                    {.x = 1 - (used + ageOf(scrape->at) - stretch.from) / axisLength, .isUp = scrape->isUp});
        }
        used += stretch.to - stretch.from + foldLength;
    }
    for (auto& strip : out)
        std::ranges::sort(strip.samples, {}, &SampleStrip::Sample::x);
    return out;
}

} // namespace halab::app
