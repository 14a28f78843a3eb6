#pragma once

// The data that remote write sends, and its encoding as prometheus.WriteRequest (protocol 1.0) or
// io.prometheus.write.v2.Request (2.0). As in Prometheus, each sample is encoded as a separate series.

#include "model/labels.h"
#include "prometheus/scrape/cache.h"

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace halab::prometheus {

/// A sample or an exemplar to be sent by remote write.
struct OutgoingSample {
    model::Labels series;
    std::int64_t t = 0; ///< The timestamp, in milliseconds since the Unix epoch.
    double v = 0;
    bool isExemplar = false;
    model::Labels exemplarLabels;
};

struct OutgoingMetadata {
    std::string family;
    MetricMetadata metadata;

    bool operator<(const OutgoingMetadata& other) const;
};

enum class WriteProtocol { V1, V2 };

/// The values of the `protobuf_message` setting that select remote write protocol 1.0 and 2.0.
inline constexpr std::string_view messageNameV1 = "prometheus.WriteRequest";
inline constexpr std::string_view messageNameV2 = "io.prometheus.write.v2.Request";

std::string encodeSampleMessage(std::span<const OutgoingSample> samples, WriteProtocol protocol);
/// Encodes metadata as a protocol 1.0 message. In 2.0 each series carries its own metadata, which Prometheus sends only
/// with the metadata-wal-records feature.
std::string encodeMetadataMessage(std::span<const OutgoingMetadata> metadata);

/// Separate counts of samples and of exemplars.
struct OutgoingCount {
    std::int64_t samples = 0, exemplars = 0;
};
OutgoingCount countOutgoing(std::span<const OutgoingSample> samples);

} // namespace halab::prometheus
