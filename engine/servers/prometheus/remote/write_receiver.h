#pragma once

// POST /api/v1/write: remote write into the head. Rules and texts: Prometheus storage/remote/write_handler.go. 2.42 checks
// less than later versions do: any label names, no metric name needed, the future is no bound.

#include "host/http/message.h"
#include "prometheus/remote/replica_election.h"
#include "prometheus/remote/write_headers.h"
#include "prometheus/remote/write_request.h"
#include "prometheus/services.h"
#include "prometheus/storage/append_metrics.h"

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::prometheus {

class WriteReceiver {
public:
    explicit WriteReceiver(Services& services);

    /// 204; 400 for a body that cannot be read and for samples out of order, out of bounds or given twice; 500 for
    /// impossible labels (until 3.0) and native histograms; 415 for headers that a release does not take.
    /// Of protocol 1.0 nothing is kept where one sample is bad. Of 2.0 the good ones are, and headers say how many.
    http::Response handle(const http::Request& request);

private:
    struct Outcome {
        int status = 204;
        std::string text;
        OutgoingCount written;
    };

    /// Of a store that takes the samples of one replica: an answer where these are another's. Otherwise its label goes.
    std::optional<Outcome> elect(const http::Request& request, WriteRequest& message);
    Outcome append(const WriteRequest& request) const;
    Outcome appendPartly(const WriteRequest& request) const;
    Outcome appendSeries(tsdb::Appender& appender, const WriteRequest& request, const RemoteSeries& series,
        std::size_t& outOfOrderExemplars) const;
    void appendGood(tsdb::Appender& appender, const WriteRequest& request, const RemoteSeries& series, Outcome& outcome,
        std::size_t& outOfOrderExemplars) const;
    std::string appendSample(
        tsdb::Appender& appender, tsdb::SeriesRef& ref, const model::Labels& labels, const RemoteSample& sample) const;
    tsdb::ExemplarOutcome appendExemplar(
        tsdb::Appender& appender, tsdb::SeriesRef ref, const WriteRequest& request, const RemoteExemplar& sent) const;
    std::string duplicateText(const model::Labels& labels, const RemoteSample& sample) const;
    void logBadSample(const std::string& text, const model::Labels& labels, std::int64_t t) const;
    void logExemplars(std::size_t outOfOrder) const;
    void declareMetrics();
    void countInvalid() const;
    void record(const http::Request& request, WriteProtocol protocol, const WriteRequest& message,
        const Outcome& outcome) const;

    Services& m_services;
    AppendMetrics m_metrics;
    exposition::Scalar* m_invalid = nullptr; ///< later releases count series with impossible labels
    ReplicaElection m_election;
    /// The latest timestamp that the current request may have. Reading the clock for each sample would be slow.
    std::int64_t m_timestampMax = std::numeric_limits<std::int64_t>::max();
};

} // namespace halab::prometheus
