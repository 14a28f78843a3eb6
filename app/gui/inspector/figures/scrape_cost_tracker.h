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

    /// Returns the cost as known at `moment`. Bars are aligned to multiples of their duration since `start`.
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
        /// IDs from m_serverIds and m_targetIds.
        int server = 0, target = 0;
        double samples = 0, bytes = 0;
    };

    /// The scrapes of one target by one server.
    struct TargetScrapes {
        std::vector<const Scrape*> scrapes;
        double interval = 0; ///< The median time between these scrapes, in seconds.
    };
    /// Keyed by the server's index in name order and the target ID.
    using ScrapeGroups = std::map<std::pair<int, int>, TargetScrapes>;

    ScrapeGroups groupScrapesUntil(Time moment) const;
    static void addLoads(ScrapeCost& cost, const ScrapeGroups& groups);
    static void addGaps(ScrapeCost& cost, const ScrapeGroups& groups, Time moment);
    static void addBars(ScrapeCost& cost, const ScrapeGroups& groups, Time moment, Time start);

    std::deque<Scrape> m_scrapes; ///< In time order; the oldest are dropped first.
    std::map<std::string, int> m_serverIds, m_targetIds; ///< Numeric IDs by server name, and by job and instance.
};

} // namespace halab::app
