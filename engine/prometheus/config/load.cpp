#include "prometheus/config/load.h"

#include "base/file_path.h"
#include "base/gotext.h"
#include "base/text.h"
#include "host/glob_pattern.h"
#include "prometheus/config/client_keys.h"
#include "prometheus/config/config_keys.h"
#include "prometheus/config/passing_over.h"

#include <map>

namespace halab::prometheus {

namespace {

tl::unexpected<Error> behind(const std::string& what, Error error)
{
    error.message.insert(0, what);
    return tl::unexpected(std::move(error));
}

/// Resolves the paths in a configuration file relative to the file's directory.
class PathCompleter final : public Keys {
public:
    PathCompleter(const std::string& file, const Traits& traits)
        : Keys(traits)
        , m_folder(folderOf(file))
    {
    }

    void path(const Key&, std::string& path) override { path = joinPath(m_folder, path); }
    void paths(const Key&, std::vector<std::string>& paths) override
    {
        for (std::string& path : paths)
            path = joinPath(m_folder, path);
    }

    void headers(const Key&, std::map<std::string, outbound::HeaderValues>& headers) override
    {
        for (auto& [name, values] : headers)
            keysOf(*this, values);
    }

private:
    std::string m_folder;
};

/// Appends the jobs from scrape_config_files to those of the main file.
Status addScrapeConfigFiles(
    const Disk& disk, Config& config, const Traits& traits, std::vector<std::string>* withoutEffect, bool passesOver)
{
    std::map<std::string, std::string> places;
    for (const ScrapeConfig& job : config.scrapeConfigs)
        places.emplace(job.jobName, "main config file");
    for (const std::string& pattern : config.scrapeConfigFiles) {
        if (const auto checked = checkGlobPattern(pattern); !checked)
            return behind("error retrieving scrape config files for " + goQuote(pattern) + ": ", checked.error());
        for (const std::string& file : glob(disk, pattern)) {
            const std::string quoted = goQuote(file);
            const auto text = disk.read(file);
            auto jobs = text ? readScrapeConfigs(*text, file, config.global, traits, withoutEffect, passesOver)
                             : tl::unexpected(text.error());
            if (!jobs)
                return behind(quoted + ": ", std::move(jobs).error());
            PathCompleter completer(file, traits);
            scrapeConfigsKey(completer, *jobs);
            for (ScrapeConfig& job : *jobs) {
                const auto [place, isNew] = places.emplace(job.jobName, quoted);
                if (!isNew)
                    return fail(ErrorKind::InvalidInput,
                        quoted + ": found multiple scrape configs with job name " + goQuote(job.jobName) +
                            ", first found in " + place->second);
                job.file = file;
                config.scrapeConfigs.push_back(std::move(job));
            }
        }
    }
    return {};
}

} // namespace

Result<Config> loadConfigFile(const Disk& disk, const std::string& file, const Traits& traits, bool passesOver,
    std::vector<std::string>* withoutEffect)
{
    const auto text = disk.read(file);
    HALAB_TRY(text);
    std::vector<std::string> places;
    auto config =
        passesOver ? readConfigPassingOver(*text, file, places, traits) : readConfig(*text, file, traits, &places);
    if (withoutEffect)
        *withoutEffect = std::move(places);
    if (!config)
        return behind("parsing YAML file " + file + ": ", std::move(config).error());
    PathCompleter completer(file, traits);
    keysOf(completer, *config);
    if (const auto added = addScrapeConfigFiles(disk, *config, traits, withoutEffect, passesOver); !added)
        return tl::unexpected(added.error());
    return config;
}

Result<std::vector<RuleGroupConfig>> loadRuleFiles(const Disk& disk, const Config& config, const Traits& traits,
    const promql::Semantics& semantics, std::vector<UnknownKey>* unknownKeys)
{
    std::vector<RuleGroupConfig> out;
    for (const std::string& pattern : config.ruleFiles) {
        if (const auto checked = checkGlobPattern(pattern); !checked)
            return behind("error retrieving rule files for " + pattern + ": ", checked.error());
        for (const std::string& file : glob(disk, pattern)) {
            const auto text = disk.read(file);
            auto groups =
                text ? readRuleFile(*text, file, traits, semantics, false, unknownKeys) : tl::unexpected(text.error());
            if (!groups)
                return behind("error loading rules, previous rule set restored: ", std::move(groups).error());
            out.insert(out.end(), groups->begin(), groups->end());
        }
    }
    return out;
}

} // namespace halab::prometheus
