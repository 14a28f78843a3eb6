#pragma once

#include "lab/loading/loader.h"

#include <map>
#include <mutex>
#include <optional>
#include <string>

namespace halab::lab {

/// Remembers the summaries of labs for summarizeExercise(). Parsing and validating the whole course takes about a
/// second, and the start page, talks and terminal lessons each list it. Thread-safe.
class LabSummaryCache {
public:
    /// The contents of the files that a summary was made from, by their path from the lab's folder. A file that could
    /// not be read has std::nullopt.
    using Sources = std::map<std::string, std::optional<std::string>>;

    /// Reads the lab's translation into `language`, as the first of its sources.
    static Sources readTranslation(const Disk& disk, const std::string& folder, const std::string& language);

    /// Returns the stored summary, or std::nullopt if there is none in this language or one of its sources has changed.
    std::optional<ExerciseSummary> find(const Disk& disk, const std::string& folder, const std::string& language);
    /// Replaces the entry of the summary's folder. Empties the cache first if it is full.
    void store(const ExerciseSummary& summary, const std::string& language, Sources sources);

private:
    struct Entry {
        ExerciseSummary summary;
        std::string language;
        Sources sources;
    };

    std::mutex m_mutex;
    std::map<std::string, Entry> m_entriesByFolder;
    std::size_t m_storedBytes = 0; ///< of all sources since the cache was last empty
};

} // namespace halab::lab
