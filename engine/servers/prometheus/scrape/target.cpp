#include "prometheus/scrape/target.h"

#include "base/durations.h"
#include "base/gotext.h"
#include "base/hash.h"
#include "base/url_text.h"
#include "prometheus/phase.h"

#include <algorithm>
#include <map>

namespace halab::prometheus {

namespace {

constexpr char addressLabel[] = "__address__";
constexpr char schemeLabel[] = "__scheme__";
constexpr char pathLabel[] = "__metrics_path__";
constexpr char intervalLabel[] = "__scrape_interval__";
constexpr char timeoutLabel[] = "__scrape_timeout__";
constexpr std::string_view paramPrefix = "__param_";

bool startsWith(std::string_view text, std::string_view prefix) { return text.substr(0, prefix.size()) == prefix; }

/// The labels that relabelling begins with.
model::Labels discover(
    const ScrapeConfig& config, const TargetGroup& group, const std::string& address, const Traits& traits)
{
    model::Labels labels = group.labels;
    labels.set(addressLabel, address);
    const auto setIfMissing = [&](std::string_view name, std::string_view value) {
        if (labels.get(name).empty())
            labels.set(name, value);
    };
    setIfMissing("job", config.jobName);
    setIfMissing(intervalLabel, formatDuration(config.scrapeInterval));
    setIfMissing(timeoutLabel, formatDuration(config.scrapeTimeout));
    setIfMissing(pathLabel, config.metricsPath);
    setIfMissing(schemeLabel, config.scheme);
    if (const auto& histograms = config.nativeHistograms; traits.isAtLeast(v3_13))
        for (const auto& [name, isOn] : {std::pair{"__scrape_native_histograms__", histograms.scrapeNative},
                 {"__always_scrape_classic_histograms__", histograms.alwaysScrapeClassic},
                 {"__convert_classic_histograms_to_nhcb__", histograms.convertClassic}})
            setIfMissing(name, isOn.value_or(false) ? "true" : "false");
    for (const auto& [key, values] : config.params)
        if (const std::string label = std::string(paramPrefix) + key;
            !values.empty() && !(traits.prefersParamLabels && labels.has(label)))
            labels.set(label, values.front());
    return labels;
}

Status completeAddress(model::Labels& labels, const ScrapeConfig& config, UsualPorts ports)
{
    std::string address(labels.get(addressLabel));
    if (address.empty())
        return fail(ErrorKind::InvalidInput, "no address");
    const std::string_view scheme = labels.get(schemeLabel);
    if (ports == UsualPorts::Removed) {
        const std::string_view usual = scheme == "http" ? ":80" : scheme == "https" ? ":443" : "";
        if (splitHostPort(address) && !usual.empty() && address.ends_with(usual))
            address.resize(address.size() - usual.size());
        labels.set(addressLabel, address);
    } else if (ports == UsualPorts::Added && !splitHostPort(address) && splitHostPort(address + ":1234")) {
        if (scheme == "http" || scheme.empty())
            address += ":80";
        else if (scheme == "https")
            address += ":443";
        else
            return fail(ErrorKind::InvalidInput, "invalid scheme: " + goQuote(config.scheme));
        labels.set(addressLabel, address);
    }
    if (address.find('/') != std::string::npos)
        return fail(ErrorKind::InvalidInput, goQuote(address) + " is not a valid hostname");
    return {};
}

Status readTiming(const model::Labels& labels, Target& target)
{
    const auto read = [&](const char* label, std::string_view what) -> Result<Duration> {
        auto parsed = parseDuration(labels.get(label));
        if (!parsed)
            return fail(ErrorKind::InvalidInput, "error parsing " + std::string(what) + ": " + parsed.error().message);
        if (*parsed == Duration{})
            return fail(ErrorKind::InvalidInput, std::string(what) + " cannot be 0");
        return *parsed;
    };
    const auto interval = read(intervalLabel, "scrape interval");
    HALAB_TRY(interval);
    const auto timeout = read(timeoutLabel, "scrape timeout");
    HALAB_TRY(timeout);
    if (*timeout > *interval)
        return fail(ErrorKind::InvalidInput,
            "scrape timeout cannot be greater than scrape interval (" + goQuote(labels.get(timeoutLabel)) + " > "
                + goQuote(labels.get(intervalLabel)) + ")");
    target.interval = *interval;
    target.timeout = *timeout;
    return {};
}

/// A path as Go's URL.String writes it: what may stand in a path stays.
std::string escapePath(std::string_view path)
{
    return (startsWith(path, "/") || path.empty() ? "" : "/") + percentEncodeExcept(path, "$&+,/:;=@!'()*");
}

/// Parameters sorted by key; a __param_ label replaces the first value of its key.
std::string encodeParams(const ScrapeConfig& config, const model::Labels& labels)
{
    auto params = config.params;
    for (const auto& [name, value] : labels) {
        if (!startsWith(name, paramPrefix))
            continue;
        auto& values = params[std::string(name.substr(paramPrefix.size()))];
        if (values.empty())
            values.emplace_back(value);
        else
            values.front() = value;
    }
    std::string query;
    for (const auto& [key, values] : params)
        for (const std::string& value : values)
            query += (query.empty() ? "" : "&") + queryEscape(key) + "=" + queryEscape(value);
    return query;
}

std::uint64_t targetHash(const model::Labels& labels, const std::string& url, const Traits& traits)
{
    std::string digits = std::to_string(phaseHash(labels, traits));
    if (digits.size() < 16)
        digits.insert(0, 16 - digits.size(), '0');
    return fnv1a(url, fnv1a(digits));
}

} // namespace

std::string_view targetHealthName(TargetHealth health)
{
    switch (health) {
    case TargetHealth::Up:
        return "up";
    case TargetHealth::Down:
        return "down";
    case TargetHealth::Unknown:
        break;
    }
    return "unknown";
}

Result<BuiltTarget> buildTarget(const ScrapeConfig& config, const TargetGroup& group, const std::string& address,
    const Traits& traits, UsualPorts ports)
{
    BuiltTarget built;
    built.discoveredLabels = discover(config, group, address, traits);
    model::Labels labels = built.discoveredLabels;
    if (!relabel(labels, config.relabelConfigs))
        return built;
    HALAB_TRY(completeAddress(labels, config, ports));

    auto target = std::make_shared<Target>();
    HALAB_TRY(readTiming(labels, *target));
    const model::Labels withMeta = labels;
    for (const auto& [name, value] : withMeta)
        if (startsWith(name, "__meta_"))
            labels.remove(name);
    if (labels.get("instance").empty())
        labels.set("instance", std::string(labels.get(addressLabel)));
    for (const auto& [name, value] : labels)
        if (!isValidUtf8(value))
            return fail(ErrorKind::InvalidInput, "invalid label value for " + goQuote(name) + ": " + goQuote(value));

    const std::string_view scheme = labels.get(schemeLabel);
    target->place = makeTargetUrl("GET", scheme.empty() ? "http" : scheme, labels.get(addressLabel),
        escapePath(labels.get(pathLabel)), encodeParams(config, labels));
    target->hash = targetHash(labels, target->place.text, traits);
    target->discoveredLabels = built.discoveredLabels;
    for (const auto& [name, value] : labels)
        if (!startsWith(name, "__"))
            target->publicLabels.set(name, value);
    target->labels = std::move(labels);
    built.target = std::move(target);
    return built;
}

} // namespace halab::prometheus
