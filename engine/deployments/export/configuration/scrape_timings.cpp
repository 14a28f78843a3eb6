// Replaces the scrape and evaluation intervals that a lab has shortened for the classroom.

#include "base/append_unique.h"
#include "base/durations.h"
#include "base/regex.h"
#include "export/configuration/reasons.h"
#include "export/plan.h"
#include "settings/recommended_settings.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::exports {

Status applyProductionScrapeTimings(deploy::YamlEditor& file, const deploy::DeployedServer& server, ExportPlan& plan)
{
    static constexpr Duration realisticIntervalMin = std::chrono::seconds{5};
    static const Regex rangeInSeconds = *Regex::compile(R"(\[\d\d?s[\]:])");
    const auto isShort = [&](const deploy::YamlPath& path) {
        return deploy::durationOf(file.at(path)).value_or(realisticIntervalMin) < realisticIntervalMin;
    };
    const auto hasShortRange = [](const deploy::ServerFile& rules) {
        return rangeInSeconds.replaceAll(rules.document.text, "") != rules.document.text;
    };
    const auto replace = [&](const deploy::YamlPath& path, Duration value) {
        return file.replace(path, formatDuration(value), reasons::scrapeTiming);
    };
    std::vector<deploy::YamlPath> sections{{"global"}};
    for (std::size_t i = 0; i < yaml::itemsOf(file.at({"scrape_configs"})).size(); ++i)
        sections.push_back(deploy::YamlPath{"scrape_configs"} / i);
    for (const deploy::YamlPath& section : sections) {
        if (!isShort(section / "scrape_interval"))
            continue;
        if (std::ranges::any_of(server.files, hasShortRange)) {
            appendUnique(plan.omissionNotes,
                "Production timings for scrapes: `scrape_interval` stays at " +
                    file.at(section / "scrape_interval")->scalar +
                    ", because a rule has a range of seconds. Raise both by hand.");
            return {};
        }
        HALAB_TRY(replace(section / "scrape_interval", deploy::recommended::scrapeInterval));
        HALAB_TRY(replace(section / "scrape_timeout", deploy::recommended::scrapeTimeout));
        if (isShort(section / "evaluation_interval"))
            HALAB_TRY(replace(section / "evaluation_interval", deploy::recommended::evaluationInterval));
    }
    return {};
}

} // namespace halab::exports
