#pragma once

// The flags of `prometheus` 2.42 that concern what exists here; safe defaults: it listens on
// the loopback only, unless told otherwise.

#include "base/flags.h"
#include "base/time.h"
#include "prometheus/storage/options.h"
#include "prometheus/traits.h"

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::prometheus {

/// What is done with samples that several replicas send. A Prometheus keeps them as they come; the common stores do not.
struct ReplicaOptions {
    enum class Mode { Keep, Elect, Merge, Dedup };

    Mode mode = Mode::Keep;
    std::string clusterLabel = "cluster";
    std::string replicaLabel = "__replica__";
    Duration updateTimeout = std::chrono::seconds{15}; ///< so often it is decided who is elected
    Duration failoverTimeout = std::chrono::seconds{30};
    std::string file; ///< where who is elected outlives a restart; empty = nowhere
    bool correctsCounters = true; ///< of Merge
    Duration dedupInterval{}; ///< of Dedup; 0 = all samples are read
};

/// Of --agent, which scrapes and sends, and answers no questions.
struct AgentOptions {
    bool isOn = false;
    std::string path = "data-agent/";
    Duration truncateEvery = std::chrono::hours{2};
    Duration retentionMin = std::chrono::minutes{5}, retentionMax = std::chrono::hours{4};
};

struct Options {
    explicit Options(const Traits& release)
        : like(release.name)
    {
    }

    std::string like; ///< the release that the node answers as
    std::string configFile = "prometheus.yml";
    std::vector<std::string> webListenAddresses{"127.0.0.1:9090"}; ///< several since 2.55
    std::string webConfigFile; ///< empty = plain HTTP for everybody
    std::string externalUrl, routePrefix;
    bool enableLifecycle = false, enableAdminApi = false, enableRemoteWriteReceiver = false;
    /// By remote write; what is sent with another message gets 415. Since 2.54.
    std::vector<std::string> acceptedMessages{"prometheus.WriteRequest", "io.prometheus.write.v2.Request"};
    bool takesRemoteWrite() const { return enableRemoteWriteReceiver || hasFeature("remote-write-receiver"); }
    std::string corsOrigin = ".*"; ///< a regular expression, anchored
    long long maxConnections = 512;
    Duration readTimeout = std::chrono::minutes{5};
    std::vector<std::string> features; ///< of --enable-feature
    StorageOptions storage;
    Duration lookbackDelta = std::chrono::minutes{5};
    Duration queryTimeout = std::chrono::minutes{2};
    long long queryMaxSamples = 50'000'000;
    long long queryMaxConcurrency = 20;
    Duration resendDelay = std::chrono::minutes{1};
    Duration forGracePeriod = std::chrono::minutes{10};
    Duration forOutageTolerance = std::chrono::hours{1};
    long long notificationQueueCapacity = 10'000;
    long long notificationBatchSize = 0; ///< alerts in a request; 0 = as the release has it
    bool drainsNotifications = true;     ///< at a stop, where the release does so
    Duration remoteFlushDeadline = std::chrono::minutes{1};
    ReplicaOptions replicas;
    AgentOptions agent;
    bool autoReload = false; ///< since 3.12
    bool reloadsByItself() const { return autoReload || hasFeature("auto-reload-config"); }
    Duration autoReloadInterval = std::chrono::seconds{30};
    std::string role = "prometheus"; ///< in the event that says that it is ready
    Duration discoveryReloadInterval = std::chrono::seconds{5};
    /// Seed of the scrape phase; a lab gives each node its host's name.
    std::string fqdn;
    std::string logLevel = "info", logFormat = "logfmt";
    std::function<void(const std::string&)> onLogLevel; ///< hears the level in force after each load of the file
    std::string pageTitle; ///< empty = our own
    std::map<std::string, bool> idleSwitches; ///< flags that are taken and do nothing (release_flags.h)
    std::map<std::string, std::string> idleValues;
    std::map<std::string, std::string> environment; ///< of the process; a lab's node has one of its own

    /// What --enable-feature names, one by one.
    std::vector<std::string> featureNames() const;
    /// Whether it is switched on, and the release has it.
    bool hasFeature(std::string_view name) const;
    const Traits& traits() const { return releaseFor(like); }
};

void bindFlags(Flags& flags, Options& options);

} // namespace halab::prometheus
