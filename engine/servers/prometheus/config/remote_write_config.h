#pragma once

// The settings of one element of remote_write. The queue defaults are those of 2.44 and later. The parser replaces the
// defaults that differ in the emulated release.

#include "base/time.h"
#include "host/outbound/client_config.h"
#include "prometheus/config/ignored_config.h"
#include "prometheus/relabel/relabel.h"

#include <map>
#include <string>

namespace halab::prometheus {

struct QueueConfig {
    long long capacity = 10'000; ///< samples buffered per shard
    long long maxShards = 50, minShards = 1;
    long long maxSamplesPerSend = 2'000;
    Duration batchSendDeadline = std::chrono::seconds{5};
    Duration minBackoff = std::chrono::milliseconds{30}, maxBackoff = std::chrono::seconds{5};
    bool retryOnRateLimit = false; ///< Whether to retry a request that got HTTP 429. The YAML key is retry_on_http_429.
    Duration sampleAgeLimit{}; ///< Remote write drops samples older than this (sample_age_limit). 0 means no limit.

    bool operator==(const QueueConfig&) const = default;
};

struct MetadataConfig {
    bool send = true;
    Duration sendInterval = std::chrono::minutes{1};
    /// Maximum number of metadata entries per remote write request. Since Prometheus 2.44, the default is 2000.
    long long maxSamplesPerSend = 500;

    bool operator==(const MetadataConfig&) const = default;
};

struct RemoteWriteConfig {
    std::string url;
    Duration remoteTimeout = std::chrono::seconds{30};
    std::map<std::string, std::string> headers;
    RelabelConfigs writeRelabelConfigs;
    /// The name of the remote write queue. If empty, a hash of this configuration is used, as in Prometheus.
    std::string name;
    bool sendExemplars = false, sendNativeHistograms = false, roundRobinDns = false;
    /// The message type to send: prometheus.WriteRequest for protocol 1.0, or io.prometheus.write.v2.Request for 2.0.
    std::string protobufMessage = "prometheus.WriteRequest";
    QueueConfig queue;
    MetadataConfig metadata;
    outbound::ClientConfig client;
    std::optional<Sigv4Config> sigv4;

    bool operator==(const RemoteWriteConfig&) const = default;
};

} // namespace halab::prometheus
