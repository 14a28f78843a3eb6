#include "prometheus/flags/release_flags.h"

#include "base/text.h"
#include "prometheus/config/skip_unsupported.h"

#include <algorithm>
#include <array>

namespace halab::prometheus {

namespace {

struct FlagRow : ReleaseFlag {
    /// Set only for a flag that HA Lab accepts but ignores, and holds that flag's default value. A default of "true" or
    /// "false" marks a boolean flag.
    const char* ignoredFlagDefault = nullptr;
};

/// Describes a flag whose first release is known only approximately.
constexpr ReleaseFlag addedAround(std::string_view name, int since)
{
    return {name, since, ReleaseFlag::never, {}, ReleaseFlag::Note::Approximate};
}

/// Lists the Prometheus flags that exist only in some releases, and the flags that HA Lab accepts but ignores. Each
/// emulated release has the upstream flags plus Debian's additions: use-lockfile and web.local-assets.
constexpr auto flagRows = std::to_array<FlagRow>({
    {{"agent", 300}},
    {addedAround("alertmanager.drain-notification-queue-on-shutdown", 254)},
    {addedAround("alertmanager.notification-batch-size", 304)},
    {{"alertmanager.timeout", 0, 300}, ""},
    {{"auto-gomaxprocs", 300}, "true"},
    {{"auto-gomemlimit", 300}, "true"},
    {addedAround("auto-gomemlimit.ratio", 253), "0.9"},
    {addedAround("auto-gomemlimit.refresh-interval", 315), "0s"},
    {{"config.auto-reload", 312}},
    {addedAround("config.auto-reload-interval", 300)},
    {{"like", ReleaseFlag::never}},
    {addedAround("rules.max-concurrent-evals", 251), "4"},
    {{"scrape.adjust-timestamps"}, "true"},
    {addedAround("scrape.name-escaping-scheme", 300)},
    {{"scrape.timestamp-tolerance"}, "2ms"},
    {{"storage.agent.checkpoint-batch-size", 312}, "1000"},
    {{"storage.agent.checkpoint-from-in-memory-series", 312}, "false"},
    {{"storage.agent.no-lockfile"}, "false"},
    {{"storage.agent.use-lockfile", 0, 300, {}, ReleaseFlag::Note::DebianOnly}, "false"},
    {{"storage.agent.wal-compression"}, "true"},
    {addedAround("storage.agent.wal-compression-type", 246), "snappy"},
    {{"storage.agent.wal-segment-size"}, "0B"},
    {{"storage.remote.read-concurrent-limit"}, "10"},
    {{"storage.remote.read-max-bytes-in-frame"}, "1048576"},
    {{"storage.remote.read-sample-limit"}, "50000000"},
    {{"storage.tsdb.allow-overlapping-blocks", 0, 300}},
    {addedAround("storage.tsdb.allow-overlapping-compaction", 255), "true"},
    {{"storage.tsdb.block-reload-interval", 309}, "1m"},
    {{"storage.tsdb.delay-compact-file.path", 309}, ""},
    {addedAround("storage.tsdb.delayed-compaction.max-percent", 300), "10"},
    {{"storage.tsdb.no-lockfile"}, "false"},
    {{"storage.tsdb.retention", 0, 300, "storage.tsdb.retention.time"}},
    {addedAround("storage.tsdb.samples-per-chunk", 245), "120"},
    {{"storage.tsdb.use-lockfile", 0, 300, {}, ReleaseFlag::Note::DebianOnly}},
    {addedAround("storage.tsdb.wal-compression-type", 246)},
    {{"web.console.libraries"}, "/etc/prometheus/console_libraries"},
    {{"web.console.templates"}, "/etc/prometheus/consoles"},
    {{"web.enable-otlp-receiver", 300}, "false"},
    {{"web.local-assets"}, "/usr/share/prometheus/web/"},
    {addedAround("web.max-notifications-subscribers", 300), "16"},
    {addedAround("web.remote-write-receiver.accepted-protobuf-messages", 254)},
    {{"web.search.max-limit", 313}, "10000"},
    {addedAround("web.systemd-socket", 300)},
    {{"web.user-assets"}, ""},
});

/// Returns the flag's entry in flagRows, or nullptr if it is not listed. An unlisted flag exists either in all releases
/// or in none.
const FlagRow* findFlagRow(std::string_view flag)
{
    const auto* found = std::ranges::find(flagRows, flag, &FlagRow::name);
    return found == flagRows.end() ? nullptr : found;
}

std::vector<std::pair<std::string, std::string>> allFlagValues(Options options)
{
    Flags flags("prometheus", "");
    bindFlags(flags, options);
    return flags.values();
}

/// Validates the values of --web.remote-write-receiver.accepted-protobuf-messages.
Status checkAcceptedMessages(const std::vector<std::string>& messages)
{
    const Options defaults(newestRelease());
    for (auto message = messages.begin(); message != messages.end(); ++message) {
        if (!std::ranges::contains(defaults.acceptedMessages, *message))
            return fail(ErrorKind::InvalidInput,
                "unknown remote write protobuf message " + *message +
                    ", supported: " + joined(defaults.acceptedMessages));
        if (std::find(messages.begin(), message, *message) != message)
            return fail(
                ErrorKind::InvalidInput, "duplicated " + *message + " flag value, got [" + *message + "] already");
    }
    return {};
}

struct FeatureRow : ReleaseFlag {
    FeatureSupport support = FeatureSupport::NotImplemented;
};

constexpr auto featureRows = std::to_array<FeatureRow>({
    // Our own features, and those that have an effect here.
    {{skipUnsupportedFeature}, FeatureSupport::Implemented},
    {{"promql-3"}, FeatureSupport::Implemented},
    {{"agent", 0, 300}, FeatureSupport::Implemented},
    {{"auto-reload-config", 300}, FeatureSupport::Implemented},
    {{"exemplar-storage"}, FeatureSupport::Implemented},
    {{"expand-external-labels", 0, 300}, FeatureSupport::Implemented},
    {{"extra-scrape-metrics"}, FeatureSupport::Implemented},
    {{"no-default-scrape-port", 0, 300}, FeatureSupport::Implemented},
    {{"promql-delayed-name-removal", 300}},
    {{"promql-duration-expr", 304}, FeatureSupport::Implemented},
    {{"promql-experimental-functions", 249}, FeatureSupport::Implemented},
    {{"promql-per-step-stats"}, FeatureSupport::Implemented},
    {{"remote-write-receiver", 0, 300, "web.enable-remote-write-receiver"}, FeatureSupport::Implemented},
    {{"promql-at-modifier", 0, 300}, FeatureSupport::AlwaysOn},
    {{"promql-negative-offset", 0, 300}, FeatureSupport::AlwaysOn},
    // Prometheus' other features.
    {{"auto-gomaxprocs", 0, 300}},
    {{"auto-gomemlimit", 250, 300}},
    {{"concurrent-rule-eval", 251}},
    {{"created-timestamp-zero-ingestion", 250}},
    {{"delayed-compaction", 300}},
    {{"memory-snapshot-on-shutdown"}},
    {{"metadata-wal-records", 300}},
    {{"native-histograms"}},
    {{"new-service-discovery-manager", 0, 300}},
    {{"old-ui", 300}},
    {{"otlp-deltatocumulative", 302}},
    {{"otlp-native-delta-ingestion", 304}},
    {{"otlp-write-receiver", 247, 253, "web.enable-otlp-receiver"}},
    {{"type-and-unit-labels", 304}},
    {{"use-uncached-io", 305}},
    // Added after 3.5, possibly later than the release given here.
    {addedAround("fast-startup", 306)},
    {addedAround("histograms-st-encoding", 314)},
    {addedAround("promql-binop-fill-modifiers", 306)},
    {addedAround("promql-extended-range-selectors", 306)},
    {addedAround("search-api", 306)},
    {addedAround("st-storage", 306)},
    {addedAround("st-synthesis", 306)},
    {addedAround("use-start-timestamps", 306)},
    {addedAround("xor2-encoding", 306)},
});

} // namespace

void bindIgnoredFlags(Flags& flags, Options& options)
{
    constexpr char help[] = "Accepted for compatibility. Has no effect in this program.";
    for (const FlagRow& row : flagRows) {
        const std::string name(row.name);
        const std::string_view value = row.ignoredFlagDefault != nullptr ? row.ignoredFlagDefault : "";
        if (value == "true" || value == "false")
            flags.boolean(name, options.idleSwitches.try_emplace(name, value == "true").first->second, help);
        else if (row.ignoredFlagDefault != nullptr)
            flags.string(name, options.idleValues.try_emplace(name, value).first->second, help);
    }
}

Status checkRelease(const Options& options)
{
    const Traits& traits = options.traits();
    if (options.webListenAddresses.size() > 1 && !traits.isAtLeast(v2_55))
        return fail(ErrorKind::InvalidInput, "flag 'web.listen-address' cannot be repeated");
    const auto defaults = allFlagValues(Options(traits)), given = allFlagValues(options);
    for (std::size_t i = 0; i < given.size() && i < defaults.size(); ++i) {
        const auto& [name, value] = given[i];
        const FlagRow* row = findFlagRow(name);
        if (value == defaults[i].second || row == nullptr || row->isLabOnly() || row->existsIn(traits.number))
            continue;
        const std::string hint = traits.isAtLeast(row->since) ? "" : ": " + knownSinceText(row->since);
        return fail(ErrorKind::InvalidInput, "unknown long flag '--" + name + "'" + hint);
    }
    return checkAcceptedMessages(options.acceptedMessages);
}

std::vector<std::pair<std::string, std::string>> flagsOfRelease(Options options)
{
    const Traits& traits = options.traits();
    if (traits.isAtLeast(v3_8)) { // these releases report the effective retention
        const Retention retention = retentionOf(options.storage);
        options.storage.retentionTime = retention.time;
        options.storage.retentionSizeBytes = retention.sizeBytes;
    }
    auto flags = allFlagValues(std::move(options));
    std::erase_if(flags, [&traits](const auto& flag) {
        const FlagRow* row = findFlagRow(flag.first);
        return row != nullptr && !row->existsIn(traits.number);
    });
    return flags;
}

std::optional<ReleaseFlag> releaseFlag(std::string_view name)
{
    if (const FlagRow* row = findFlagRow(name))
        return *row;
    static const auto registeredFlags = allFlagValues(Options(newestRelease()));
    const auto found =
        std::ranges::find(registeredFlags, name, [](const auto& flag) { return std::string_view(flag.first); });
    return found == registeredFlags.end() ? std::nullopt : std::optional(ReleaseFlag{.name = found->first});
}

const ReleaseFlag* releaseFeature(std::string_view name)
{
    const auto* found = std::ranges::find(featureRows, name, &FeatureRow::name);
    return found == featureRows.end() ? nullptr : found;
}

const char* replacedFeatureWarning(std::string_view feature, const Traits& traits)
{
    if (feature == "native-histograms" && traits.isAtLeast(v3_9))
        return "This option for --enable-feature is a no-op. To scrape native histograms, set the "
               "scrape_native_histograms scrape config setting to true.";
    if (feature == "extra-scrape-metrics" && traits.isAtLeast(v3_10))
        return "This option for --enable-feature is being phased out. Set extra_scrape_metrics in the config instead.";
    if (feature == "auto-reload-config" && traits.isAtLeast(v3_12))
        return "This option for --enable-feature is deprecated. Use --config.auto-reload instead.";
    return nullptr;
}

FeatureSupport featureSupport(std::string_view feature, const Traits& traits)
{
    const auto* found = std::ranges::find(featureRows, feature, &FeatureRow::name);
    return found != featureRows.end() && found->existsIn(traits.number) ? found->support : FeatureSupport::Unknown;
}

} // namespace halab::prometheus
