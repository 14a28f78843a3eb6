#include "prometheus/config/load.h"

#include "base/file_path.h"
#include "base/gotext.h"
#include "base/text.h"
#include "host/glob_pattern.h"
#include "prometheus/config/client_keys.h"
#include "prometheus/config/config_keys.h"
#include "prometheus/config/skip_unsupported.h"

#include <map>

namespace halab::prometheus {

namespace {

std::unexpected<Error> withErrorPrefix(const std::string& prefix, Error error)
{
    error.message.insert(0, prefix);
    return std::unexpected(std::move(error));
}

/// Resolves the paths in a configuration file relative to the file's directory.
class PathResolver final : public ConfigVisitor {
public:
    PathResolver(const std::string& file, const Traits& traits)
        : ConfigVisitor(traits)
        , m_folder(folderOf(file))
    {
    }

    void path(const ConfigKey&, std::string& path) override { path = joinPath(m_folder, path); }
    void paths(const ConfigKey&, std::vector<std::string>& paths) override
    {
        for (std::string& path : paths)
            path = joinPath(m_folder, path);
    }

    void headers(const ConfigKey&, std::map<std::string, outbound::HeaderValues>& headers) override
    {
        for (auto& [name, values] : headers)
            keysOf(*this, values);
    }

private:
    std::string m_folder;
};

/// Appends the jobs from scrape_config_files to those of the main file.
Status addScrapeConfigFiles(const Disk& disk, Config& config, const Traits& traits,
    std::vector<std::string>* ignoredKeys, bool skipsUnsupported)
{
    std::map<std::string, std::string> fileByJobName;
    for (const ScrapeConfig& job : config.scrapeConfigs)
        fileByJobName.emplace(job.jobName, "main config file");
    for (const std::string& pattern : config.scrapeConfigFiles) {
        if (const auto checked = checkGlobPattern(pattern); !checked)
            return withErrorPrefix(
                "error retrieving scrape config files for " + goQuote(pattern) + ": ", checked.error());
        for (const std::string& file : glob(disk, pattern)) {
            const std::string quoted = goQuote(file);
            const auto text = disk.read(file);
            auto jobs = text ? readScrapeConfigs(*text, file, config.global, traits, ignoredKeys, skipsUnsupported)
                             : std::unexpected(text.error());
            if (!jobs)
                return withErrorPrefix(quoted + ": ", std::move(jobs).error());
            PathResolver resolver(file, traits);
            visitScrapeConfigsKey(resolver, *jobs);
            for (ScrapeConfig& job : *jobs) {
                const auto [entry, isNew] = fileByJobName.emplace(job.jobName, quoted);
                if (!isNew)
                    return fail(ErrorKind::InvalidInput,
                        quoted + ": found multiple scrape configs with job name " + goQuote(job.jobName) +
                            ", first found in " + entry->second);
                job.file = file;
                config.scrapeConfigs.push_back(std::move(job));
            }
        }
    }
    return {};
}

} // namespace

Result<Config> loadConfigFile(const Disk& disk, const std::string& file, const Traits& traits, bool skipsUnsupported,
    std::vector<std::string>* ignoredKeys)
{
    const auto text = disk.read(file);
    HALAB_TRY(text);
    std::vector<std::string> locations;
    auto config = skipsUnsupported ? readConfigSkippingUnsupported(*text, file, locations, traits)
                                   : readConfig(*text, file, traits, &locations);
    if (ignoredKeys)
        *ignoredKeys = std::move(locations);
    if (!config)
        return withErrorPrefix("parsing YAML file " + file + ": ", std::move(config).error());
    PathResolver resolver(file, traits);
    keysOf(resolver, *config);
    if (const auto added = addScrapeConfigFiles(disk, *config, traits, ignoredKeys, skipsUnsupported); !added)
        return std::unexpected(added.error());
    return config;
}

Result<std::vector<RuleGroupConfig>> loadRuleFiles(const Disk& disk, const Config& config, const Traits& traits,
    const promql::Semantics& semantics, std::vector<UnknownKey>* unknownKeys)
{
    std::vector<RuleGroupConfig> out;
    for (const std::string& pattern : config.ruleFiles) {
        if (const auto checked = checkGlobPattern(pattern); !checked)
            return withErrorPrefix("error retrieving rule files for " + pattern + ": ", checked.error());
        for (const std::string& file : glob(disk, pattern)) {
            const auto text = disk.read(file);
            auto groups =
                text ? readRuleFile(*text, file, traits, semantics, false, unknownKeys) : std::unexpected(text.error());
            if (!groups)
                return withErrorPrefix("error loading rules, previous rule set restored: ", std::move(groups).error());
            out.append_range(*groups);
        }
    }
    return out;
}

} // namespace halab::prometheus
