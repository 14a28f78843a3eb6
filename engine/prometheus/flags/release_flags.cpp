#include "prometheus/flags/release_flags.h"

#include "base/text.h"
#include "prometheus/config/passing_over.h"

#include <algorithm>
#include <array>

namespace halab::prometheus {

namespace {

struct FlagRow : ReleaseFlag {
    /// The default value of a flag that has no effect here, or nullptr for other flags. "true" and "false" make it a
    /// boolean flag.
    const char* idle = nullptr;
};

/// Describes a flag whose first release is known only approximately.
constexpr ReleaseFlag about(std::string_view name, int since)
{
    return {name, since, ReleaseFlag::never, {}, ReleaseFlag::Note::About};
}

/// The flags that only some releases have, and the flags that have no effect here. A release has the flags of the
/// upstream build plus Debian's additions: use-lockfile and web.local-assets.
constexpr auto flagRows = std::to_array<FlagRow>({
    {{"agent", 300}},
    {about("alertmanager.drain-notification-queue-on-shutdown", 254)},
    {about("alertmanager.notification-batch-size", 304)},
    {{"alertmanager.timeout", 0, 300}, ""},
    {{"auto-gomaxprocs", 300}, "true"},
    {{"auto-gomemlimit", 300}, "true"},
    {about("auto-gomemlimit.ratio", 253), "0.9"},
    {about("auto-gomemlimit.refresh-interval", 315), "0s"},
    {{"config.auto-reload", 312}},
    {about("config.auto-reload-interval", 300)},
    {{"like", ReleaseFlag::never}},
    {about("rules.max-concurrent-evals", 251), "4"},
    {{"scrape.adjust-timestamps"}, "true"},
    {about("scrape.name-escaping-scheme", 300)},
    {{"scrape.timestamp-tolerance"}, "2ms"},
    {{"storage.agent.checkpoint-batch-size", 312}, "1000"},
    {{"storage.agent.checkpoint-from-in-memory-series", 312}, "false"},
    {{"storage.agent.no-lockfile"}, "false"},
    {{"storage.agent.use-lockfile", 0, 300, {}, ReleaseFlag::Note::Debian}, "false"},
    {{"storage.agent.wal-compression"}, "true"},
    {about("storage.agent.wal-compression-type", 246), "snappy"},
    {{"storage.agent.wal-segment-size"}, "0B"},
    {{"storage.remote.read-concurrent-limit"}, "10"},
    {{"storage.remote.read-max-bytes-in-frame"}, "1048576"},
    {{"storage.remote.read-sample-limit"}, "50000000"},
    {{"storage.tsdb.allow-overlapping-blocks", 0, 300}},
    {about("storage.tsdb.allow-overlapping-compaction", 255), "true"},
    {{"storage.tsdb.block-reload-interval", 309}, "1m"},
    {{"storage.tsdb.delay-compact-file.path", 309}, ""},
    {about("storage.tsdb.delayed-compaction.max-percent", 300), "10"},
    {{"storage.tsdb.no-lockfile"}, "false"},
    {{"storage.tsdb.retention", 0, 300, "storage.tsdb.retention.time"}},
    {about("storage.tsdb.samples-per-chunk", 245), "120"},
    {{"storage.tsdb.use-lockfile", 0, 300, {}, ReleaseFlag::Note::Debian}},
    {about("storage.tsdb.wal-compression-type", 246)},
    {{"web.console.libraries"}, "/etc/prometheus/console_libraries"},
    {{"web.console.templates"}, "/etc/prometheus/consoles"},
    {{"web.enable-otlp-receiver", 300}, "false"},
    {{"web.local-assets"}, "/usr/share/prometheus/web/"},
    {about("web.max-notifications-subscribers", 300), "16"},
    {about("web.remote-write-receiver.accepted-protobuf-messages", 254)},
    {{"web.search.max-limit", 313}, "10000"},
    {about("web.systemd-socket", 300)},
    {{"web.user-assets"}, ""},
});

/// Returns the flag's entry in flagRows, or nullptr if it has none because all releases or no release have the flag.
const FlagRow* rowOf(std::string_view flag)
{
    const auto* found = std::ranges::find(flagRows, flag, &FlagRow::name);
    return found == flagRows.end() ? nullptr : found;
}

std::vector<std::pair<std::string, std::string>> valuesOf(Options options)
{
    Flags flags("prometheus", "");
    bindFlags(flags, options);
    return flags.values();
}

/// Validates the values of --web.remote-write-receiver.accepted-protobuf-messages.
Status checkMessages(const std::vector<std::string>& messages)
{
    const Options usual(newestRelease());
    for (auto message = messages.begin(); message != messages.end(); ++message) {
        if (std::ranges::find(usual.acceptedMessages, *message) == usual.acceptedMessages.end())
            return fail(ErrorKind::InvalidInput,
                "unknown remote write protobuf message " + *message + ", supported: " + joined(usual.acceptedMessages));
        if (std::find(messages.begin(), message, *message) != message)
            return fail(
                ErrorKind::InvalidInput, "duplicated " + *message + " flag value, got [" + *message + "] already");
    }
    return {};
}

struct FeatureRow : ReleaseFlag {
    FeatureKind kind = FeatureKind::Absent;
};

constexpr auto featureRows = std::to_array<FeatureRow>({
    // Our own features, and those that have an effect here.
    {{passOverFeature}, FeatureKind::Works},
    {{"promql-3"}, FeatureKind::Works},
    {{"agent", 0, 300}, FeatureKind::Works},
    {{"auto-reload-config", 300}, FeatureKind::Works},
    {{"exemplar-storage"}, FeatureKind::Works},
    {{"expand-external-labels", 0, 300}, FeatureKind::Works},
    {{"extra-scrape-metrics"}, FeatureKind::Works},
    {{"no-default-scrape-port", 0, 300}, FeatureKind::Works},
    {{"promql-delayed-name-removal", 300}},
    {{"promql-duration-expr", 304}, FeatureKind::Works},
    {{"promql-experimental-functions", 249}, FeatureKind::Works},
    {{"promql-per-step-stats"}, FeatureKind::Works},
    {{"remote-write-receiver", 0, 300, "web.enable-remote-write-receiver"}, FeatureKind::Works},
    {{"promql-at-modifier", 0, 300}, FeatureKind::Usual},
    {{"promql-negative-offset", 0, 300}, FeatureKind::Usual},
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
    {about("fast-startup", 306)},
    {about("histograms-st-encoding", 314)},
    {about("promql-binop-fill-modifiers", 306)},
    {about("promql-extended-range-selectors", 306)},
    {about("search-api", 306)},
    {about("st-storage", 306)},
    {about("st-synthesis", 306)},
    {about("use-start-timestamps", 306)},
    {about("xor2-encoding", 306)},
});

} // namespace

void bindIdleFlags(Flags& flags, Options& options)
{
    constexpr char about[] = "Accepted for compatibility. Has no effect in this program.";
    for (const FlagRow& row : flagRows) {
        const std::string name(row.name);
        const std::string_view value = row.idle != nullptr ? row.idle : "";
        if (value == "true" || value == "false")
            flags.boolean(name, options.idleSwitches.try_emplace(name, value == "true").first->second, about);
        else if (row.idle != nullptr)
            flags.string(name, options.idleValues.try_emplace(name, value).first->second, about);
    }
}

Status checkRelease(const Options& options)
{
    const Traits& traits = options.traits();
    if (options.webListenAddresses.size() > 1 && !traits.knows(v2_55))
        return fail(ErrorKind::InvalidInput, "flag 'web.listen-address' cannot be repeated");
    const auto usual = valuesOf(Options(traits)), given = valuesOf(options);
    for (std::size_t i = 0; i < given.size() && i < usual.size(); ++i) {
        const auto& [name, value] = given[i];
        const FlagRow* row = rowOf(name);
        if (value == usual[i].second || row == nullptr || row->isOurs() || row->isOf(traits.number))
            continue;
        const std::string hint = traits.knows(row->since) ? "" : ": " + knownSinceText(row->since);
        return fail(ErrorKind::InvalidInput, "unknown long flag '--" + name + "'" + hint);
    }
    return checkMessages(options.acceptedMessages);
}

std::vector<std::pair<std::string, std::string>> flagsOfRelease(Options options)
{
    const Traits& traits = options.traits();
    if (traits.knows(v3_8)) { // these releases report the effective retention
        const Retention retention = retentionOf(options.storage);
        options.storage.retentionTime = retention.time;
        options.storage.retentionSizeBytes = retention.sizeBytes;
    }
    auto flags = valuesOf(std::move(options));
    std::erase_if(flags, [&traits](const auto& flag) {
        const FlagRow* row = rowOf(flag.first);
        return row != nullptr && !row->isOf(traits.number);
    });
    return flags;
}

std::optional<ReleaseFlag> releaseFlag(std::string_view name)
{
    if (const FlagRow* row = rowOf(name))
        return *row;
    static const auto bound = valuesOf(Options(newestRelease()));
    const auto found = std::ranges::find(bound, name, [](const auto& flag) { return std::string_view(flag.first); });
    return found == bound.end() ? std::nullopt : std::optional(ReleaseFlag{.name = found->first});
}

const ReleaseFlag* releaseFeature(std::string_view name)
{
    const auto* found = std::ranges::find(featureRows, name, &FeatureRow::name);
    return found == featureRows.end() ? nullptr : found;
}

const char* replacedFeatureWarning(std::string_view feature, const Traits& traits)
{
    if (feature == "native-histograms" && traits.knows(v3_9))
        return "This option for --enable-feature is a no-op. To scrape native histograms, set the "
               "scrape_native_histograms scrape config setting to true.";
    if (feature == "extra-scrape-metrics" && traits.knows(v3_10))
        return "This option for --enable-feature is being phased out. Set extra_scrape_metrics in the config instead.";
    if (feature == "auto-reload-config" && traits.knows(v3_12))
        return "This option for --enable-feature is deprecated. Use --config.auto-reload instead.";
    return nullptr;
}

FeatureKind kindOf(std::string_view feature, const Traits& traits)
{
    const auto* found = std::ranges::find(featureRows, feature, &FeatureRow::name);
    return found != featureRows.end() && found->isOf(traits.number) ? found->kind : FeatureKind::Unknown;
}

} // namespace halab::prometheus
