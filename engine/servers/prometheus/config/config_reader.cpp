#include "prometheus/config/config.h"

#include "base/gotext.h"
#include "prometheus/config/config_keys.h"
#include "prometheus/config/key_reader.h"
#include "prometheus/config/skip_unsupported.h"

#include <algorithm>
#include <iterator>
#include <set>

namespace halab::prometheus {

namespace {

const yaml::Node& memberOr(const yaml::Node& node, std::string_view key)
{
    const yaml::Node* member = node.find(key);
    return member ? *member : node;
}

/// What only the whole can decide: defaults of jobs, and that job names are unique.
void completeJobs(
    const yaml::Node& root, Reading& reading, const GlobalConfig& global, std::vector<ScrapeConfig>& jobs)
{
    const yaml::Node* list = root.find("scrape_configs");
    std::set<std::string> names;
    for (std::size_t i = 0; i < jobs.size(); ++i) {
        ScrapeConfig& job = jobs[i];
        const yaml::Node& node = list && i < list->items.size() ? list->items[i] : root;
        if (const auto complaint = finalizeScrapeConfig(job, global, reading.traits()); !complaint.text.empty())
            reading.refuse(memberOr(node, complaint.key), complaint.text);
        if (!names.insert(job.jobName).second)
            reading.refuse(
                memberOr(node, "job_name"), "found multiple scrape configs with job name " + goQuote(job.jobName));
    }
}

Result<Config> readWith(Reading& reading, std::string_view text, std::string_view file)
{
    const auto root = yaml::load(text, file, yaml::Dialect::GoV2);
    HALAB_TRY(root);
    Config config;
    KeyReader reader(*root, "config.plain", reading);
    keysOf(reader, config);
    reader.finish();
    if (reading.isClean())
        completeJobs(*root, reading, config.global, config.scrapeConfigs);
    HALAB_TRY(reading.outcome());
    config.unknownKeys = reading.complaints().unknownKeys();
    return config;
}

} // namespace

Result<Config> readConfig(
    std::string_view text, std::string_view file, const Traits& traits, std::vector<std::string>* withoutEffect)
{
    Reading reading(file, traits);
    auto config = readWith(reading, text, file);
    if (withoutEffect)
        *withoutEffect = reading.withoutEffect();
    return config;
}

Result<std::vector<ScrapeConfig>> readScrapeConfigs(std::string_view text, std::string_view file,
    const GlobalConfig& global, const Traits& traits, std::vector<std::string>* withoutEffect, bool passesOver)
{
    Reading reading(file, traits, passesOver);
    const auto root = yaml::load(text, file, yaml::Dialect::GoV2);
    HALAB_TRY(root);
    std::vector<ScrapeConfig> jobs;
    KeyReader reader(*root, "config.ScrapeConfigs", reading);
    visitScrapeConfigsKey(reader, jobs);
    reader.finish();
    if (reading.isClean())
        completeJobs(*root, reading, global, jobs);
    if (withoutEffect)
        std::ranges::move(reading.withoutEffect(), std::back_inserter(*withoutEffect));
    HALAB_TRY(reading.outcome());
    return jobs;
}

Result<Config> readConfigSkippingUnsupported(
    std::string_view text, std::string_view file, std::vector<std::string>& skippedKeys, const Traits& traits)
{
    Reading reading(file, traits, true);
    auto config = readWith(reading, text, file);
    skippedKeys = reading.withoutEffect();
    return config;
}

} // namespace halab::prometheus
