#pragma once

// Who has scraped whom, and when: the strips of samples and the counts of scrapes, for any moment of a run.

#include "gui/views/topology/picture_state.h"

#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace halab::app {

class ScrapeHistory {
public:
    static constexpr std::size_t seriesMax = 64; ///< pairs of a server and a target; further ones are left out
    static constexpr std::size_t scrapesMax = 4096; ///< of a pair; the oldest go, and the count stays right

    void add(const Event& event);

    /// Of the successful ones.
    int count(const std::string& server, const std::string& target, Time moment) const;
    /// The one of `targets` that went down last; empty if none did.
    std::string lastDown(const std::vector<std::string>& targets, Time moment) const;
    /// One for each of `servers`. They show the last scrapes, and those around the last gaps and failures.
    std::vector<SampleStrip> strips(
        const std::vector<std::string>& servers, const std::string& target, Time moment) const;

private:
    struct Scrape {
        Time at = zeroTime;
        Time wentDown = zeroTime; ///< the last time until then
        int count = 0; ///< of the successful ones until then
        bool isUp = true;
        bool isChange = false; ///< it has another result than the one before, or stands at a gap
    };
    struct Series {
        std::deque<Scrape> scrapes;
        bool isInterrupted = false; ///< its server went away after the last one
    };
    using Scrapes = std::deque<Scrape>::const_iterator;

    void addScrape(const Event& event);
    /// Those until `moment`.
    std::pair<Scrapes, Scrapes> until(const std::string& server, const std::string& target, Time moment) const;

    std::map<std::pair<std::string, std::string>, Series> m_series; ///< by server and target
};

} // namespace halab::app
