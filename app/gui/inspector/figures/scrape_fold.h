#pragma once

// What each Prometheus reads from the targets: a fold over the trace.

#include "base/time.h"
#include "gui/inspector/figures/scrape_cost.h"
#include "host/trace.h"

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace halab::app {

class ScrapeFold {
public:
    void add(const Event& event);
    void clear() { *this = {}; }

    /// As it was known at that moment; the bars stand at whole steps since `start`.
    ScrapeCost costAt(Time moment, Time start) const;

    std::size_t size() const { return m_scrapes.size(); }

    /// Or three of each target by each server, where that is more: an interval shows only between two.
    static constexpr std::size_t scrapesMax = 4'000;
    static constexpr std::size_t scrapesOfManyMax = 40'000;
    static constexpr int barsMax = 24;

private:
    struct Scrape {
        Time at = zeroTime;
        int server = 0, target = 0;
        double samples = 0, bytes = 0;
    };

    /// The scrapes of one target by one server.
    struct Series {
        std::vector<const Scrape*> scrapes;
        double interval = 0; ///< seconds, usually
    };
    using AllSeries = std::map<std::pair<int, int>, Series>; ///< by the server's place among the names, and target

    AllSeries seriesUntil(Time moment) const;
    static void addLoads(ScrapeCost& cost, const AllSeries& all);
    static void addGaps(ScrapeCost& cost, const AllSeries& all, Time moment);
    static void addBars(ScrapeCost& cost, const AllSeries& all, Time moment, Time start);

    std::deque<Scrape> m_scrapes; ///< in order of time; the oldest go first
    std::map<std::string, int> m_servers, m_targets; ///< numbers by names; of targets by job and instance
};

} // namespace halab::app
