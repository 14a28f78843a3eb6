#include "lab/loading/summary_cache.h"

#include "exercise/lab_files.h"
#include "exercise/translation.h"

#include <utility>

namespace halab::lab {

namespace {

constexpr std::size_t summarySourceBytesMax = 16UL * 1024 * 1024;

std::optional<std::string> readSummarySource(LabFiles& files, const std::string& path)
{
    auto text = files.read(path);
    return text ? std::optional(std::move(*text)) : std::nullopt;
}

} // namespace

LabSummaryCache::Sources LabSummaryCache::readTranslation(
    const Disk& disk, const std::string& folder, const std::string& language)
{
    LabFiles files(disk, folder);
    const auto path = translationFile("lab.yaml", language);
    return {{path, readSummarySource(files, path)}};
}

std::optional<ExerciseSummary> LabSummaryCache::find(
    const Disk& disk, const std::string& folder, const std::string& language)
{
    const std::scoped_lock lock(m_mutex);
    const auto found = m_entriesByFolder.find(folder);
    if (found == m_entriesByFolder.end() || found->second.language != language)
        return std::nullopt;
    LabFiles files(disk, folder);
    for (const auto& [path, text] : found->second.sources)
        if (readSummarySource(files, path) != text)
            return std::nullopt;
    return found->second.summary;
}

void LabSummaryCache::store(const ExerciseSummary& summary, const std::string& language, Sources sources)
{
    const std::scoped_lock lock(m_mutex);
    if (m_storedBytes > summarySourceBytesMax) {
        m_entriesByFolder.clear();
        m_storedBytes = 0;
    }
    for (const auto& [path, text] : sources)
        m_storedBytes += text ? text->size() : 0;
    m_entriesByFolder[summary.folder] = {.summary = summary, .language = language, .sources = std::move(sources)};
}

} // namespace halab::lab
