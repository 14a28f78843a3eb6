#pragma once

// Records scrapes, up to the limits below. Provides the sample strips and scrape counts for any time in a run.

#include "common/node_state/topology_state.h"
#include "host/trace.h"

#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace halab::app {

class ScrapeHistory {
public:
    /// Maximum number of (Prometheus, scrape target) pairs to track. Further pairs are ignored.
    static constexpr std::size_t seriesMax = 64;
    /// Maximum number of scrapes stored per pair of server and target. The oldest are dropped, but still count towards
    /// the total.
    static constexpr std::size_t scrapesMax = 4096;

    struct Scrape {
        Time at = zeroTime;
        Time lastWentDownAt = zeroTime; ///< When the target last went down, as of this scrape.
        int successCount = 0; ///< Number of successful scrapes of the target up to and including this scrape.
        bool isUp = true;
        /// True if the target went up or down with this scrape. Also true for the scrapes directly before and after an
        /// interruption in scraping.
        bool isChange = false;
        std::int64_t timestampMs = 0; ///< The timestamp of its samples, by the server's clock. 0 in older recordings.
        Duration duration{}; ///< Zero for a failed scrape.
    };
    using ScrapeIterator = std::deque<Scrape>::const_iterator;

    void add(const Event& event);
    /// Returns the range of scrapes up to and including `moment`.
    std::pair<ScrapeIterator, ScrapeIterator> scrapesUntil(
        const std::string& server, const std::string& target, Time moment) const;

    /// Returns the number of successful scrapes of `target` by `server` up to `moment`.
    int successCount(const std::string& server, const std::string& target, Time moment) const;
    /// Returns true if the latest scrape of `target` by `server` up to `moment` has failed.
    bool isFailing(const std::string& server, const std::string& target, Time moment) const;
    /// Returns the scrape target in `targets` that went down most recently, as of the time `moment`. Returns an empty
    /// string if no target has gone down.
    std::string lastTargetDown(const std::vector<std::string>& targets, Time moment) const;
    /// Returns a miniature chart of the scrapes of `target`, for each of `servers`. A chart shows the most recent
    /// scrapes. It also shows the scrapes around the latest failures and interruptions.
    std::vector<SampleStrip> strips(
        const std::vector<std::string>& servers, const std::string& target, Time moment) const;

private:
    /// The scrapes of one target by one server.
    struct Series {
        std::deque<Scrape> scrapes;
        bool isInterrupted = false; ///< The server was stopped, killed or paused after its last scrape.
    };

    void addScrape(const Event& event);

    /// The recorded scrapes, keyed by Prometheus server and scrape target.
    std::map<std::pair<std::string, std::string>, Series> m_series;
};

} // namespace halab::app
