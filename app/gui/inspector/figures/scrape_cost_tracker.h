#pragma once

// Collects the successful scrapes from the trace and computes their ScrapeCost.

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

class ScrapeCostTracker {
public:
    void add(const Event& event);
    void clear() { *this = {}; }

    /// Returns the scrape load statistics as known at `moment`. Each bar of the chart begins a whole number of bar
    /// durations after `start`.
    ScrapeCost costAt(Time moment, Time start) const;

    /// Returns the number of stored scrapes.
    std::size_t size() const { return m_scrapes.size(); }

    /// Bounds for the number of stored scrapes. Within these bounds, the capacity is 3 × servers × targets, because
    /// measuring a scrape interval takes at least two scrapes of a target.
    static constexpr std::size_t capacityMin = 4'000;
    static constexpr std::size_t capacityMax = 40'000;
    static constexpr int barsMax = 24;

private:
    struct Scrape {
        Time at = zeroTime;
        /// The numeric IDs of the scraping server (from m_serverIds) and of the scraped target (from m_targetIds).
        int server = 0, target = 0;
        double samples = 0, bytes = 0;
    };

    /// The scrapes of one target by one server.
    struct TargetScrapes {
        std::vector<const Scrape*> scrapes;
        double interval = 0; ///< The median time between these scrapes, in seconds.
    };
    /// Scrapes grouped by server and target. The key is (server index, target ID). Servers are indexed in the order of
    /// their names.
    using ScrapeGroups = std::map<std::pair<int, int>, TargetScrapes>;

    ScrapeGroups groupScrapesUntil(Time moment) const;
    static void addLoads(ScrapeCost& cost, const ScrapeGroups& groups);
    static void addGaps(ScrapeCost& cost, const ScrapeGroups& groups, Time moment);
    static void addBars(ScrapeCost& cost, const ScrapeGroups& groups, Time moment, Time start);

    /// The recent scrapes, in time order. The oldest are dropped when the capacity is exceeded.
    std::deque<Scrape> m_scrapes;
    /// Numeric IDs for the Prometheus servers and scrape targets. `m_serverIds` is keyed by server name, and
    /// `m_targetIds` by job and instance.
    std::map<std::string, int> m_serverIds, m_targetIds;
};

} // namespace halab::app
