#include "prometheus/remote/write_receiver.h"

#include "base/compression.h"
#include "base/gotext.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <span>

namespace halab::prometheus {

namespace {

/// Adds the timestamps of the oldest and newest sample, from which views can tell which scrapes a request carried.
Fields withSampleTimeRange(Fields fields, const WriteRequest& message)
{
    if (!message.samples.empty()) {
        const auto [oldest, newest] = std::ranges::minmax(message.samples, {}, &RemoteSample::t);
        fields.insert(fields.end(), {{"oldest_ms", oldest.t}, {"newest_ms", newest.t}});
    }
    return fields;
}

/// What a request may grow to when it is uncompressed: some two million samples.
constexpr std::size_t writeBytesMax = 256 * 1024 * 1024;
/// Since 2.54 samples may not be further ahead.
constexpr Duration aheadMax = std::chrono::minutes{10};
constexpr char outOfOrderText[] = "out of order sample";
constexpr char outOfBoundsText[] = "out of bounds";
constexpr char tooOldText[] = "too old sample";
constexpr char invalidText[] = "invalid sample";
constexpr char histogramText[] = "native histograms are disabled";

http::Response writeAnswer(int status, std::string_view text)
{
    if (status == 204)
        return {.status = status, .headers = {}, .body = {}};
    return http::plainErrorResponse(status, std::string(text) + "\n");
}

std::span<const RemoteLabel> sliceOf(const std::vector<RemoteLabel>& labels, RemoteSlice slice)
{
    return {labels.data() + slice.first, slice.count};
}

/// Labels as they were sent, in order, without empty values.
struct SentLabels {
    std::vector<RemoteLabel> pairs;
    std::string_view duplicate; ///< a name that comes twice
    bool isDuplicated = false;

    model::Labels labels() const { return isDuplicated ? model::Labels() : model::Labels::fromSorted(pairs); }
    /// Also where a name comes twice.
    std::string text() const
    {
        std::string out = "{";
        for (const auto& [name, value] : pairs)
            out += (out.size() > 1 ? ", " : "") + std::string(name) + "=" + goQuote(value);
        return out + "}";
    }
    /// By the rules of 3.0: a name, and UTF-8 throughout.
    bool areValid() const
    {
        const auto isFine = [](const RemoteLabel& pair) {
            return !pair.first.empty() && isValidUtf8(pair.first) && isValidUtf8(pair.second);
        };
        return std::ranges::find(pairs, std::string_view(model::metricNameLabel), &RemoteLabel::first) != pairs.end() &&
            std::ranges::all_of(pairs, isFine);
    }
};

SentLabels readLabels(std::span<const RemoteLabel> sent)
{
    SentLabels out;
    out.pairs.reserve(sent.size());
    std::ranges::copy_if(sent, std::back_inserter(out.pairs), [](const auto& pair) { return !pair.second.empty(); });
    if (!std::ranges::is_sorted(out.pairs, {}, &RemoteLabel::first))
        std::ranges::stable_sort(out.pairs, {}, &RemoteLabel::first);
    if (const auto twice = std::ranges::adjacent_find(out.pairs, {}, &RemoteLabel::first); twice != out.pairs.end()) {
        out.duplicate = twice->first;
        out.isDuplicated = true;
    }
    return out;
}

void addLine(std::string& text, const std::string& line) { text += (text.empty() ? "" : "\n") + line; }

} // namespace

WriteReceiver::WriteReceiver(Services& services)
    : m_services(services)
    , m_metrics(services.metrics)
    , m_election(services.options.replicas, services.host.disk())
{
    if (services.options.takesRemoteWrite())
        declareMetrics();
}

void WriteReceiver::declareMetrics()
{
    const Traits& traits = m_services.options.traits();
    if (traits.isAtLeast(v2_53))
        m_invalid = &m_services.metrics.counter("prometheus_api_remote_write_invalid_labels_samples_total",
            traits.isAtLeast(v3_5) ? "The total number of received remote write samples and histogram samples which were "
                                "rejected due to invalid labels."
                              : "The total number of remote write samples which contains invalid labels.");
    if (traits.isAtLeast(v3_5)) // what comes with a sample is kept with it
        m_services.metrics.counter("prometheus_api_remote_write_without_metadata_appended_samples_total",
            "The total number of received remote write samples (and histogram samples) which were ingested without "
            "corresponding metadata.");
}

void WriteReceiver::countInvalid() const
{
    if (m_invalid != nullptr)
        m_invalid->add();
}

http::Response WriteReceiver::handle(const http::Request& request)
{
    Tracer& trace = m_services.host.trace();
    const auto undecodable = [&](int status, const Error& error) {
        trace.log("error", "web", "Error decoding remote write request", {{"err", error.message}});
        return writeAnswer(status, error.message);
    };
    const auto protocol = detectWriteProtocol(request, m_services.options);
    if (!protocol)
        return undecodable(415, protocol.error());
    const auto body = unsnappy(request.body, writeBytesMax);
    if (!body)
        return undecodable(400, body.error());
    const bool isFirst = *protocol == WriteProtocol::V1;
    auto message = isFirst ? readWriteRequest(*body) : readWriteRequestV2(*body);
    if (!message)
        return undecodable(400, message.error());
    auto outcome = elect(request, *message);
    if (!outcome) {
        if (m_services.options.traits().validatesRemoteWriteHeaders)
            m_timestampMax = unixMilliseconds(m_services.host.clock().now() + aheadMax);
        outcome = isFirst ? append(*message) : appendPartly(*message);
        record(request, *protocol, *message, *outcome);
    }
    if (outcome->status == 500)
        trace.log("error", "web", "Error appending remote write", {{"err", outcome->text}});
    auto response = writeAnswer(outcome->status, outcome->text);
    if (!isFirst)
        for (const auto& [what, count] : {std::pair("Samples", outcome->written.samples),
                 std::pair("Histograms", std::int64_t{0}), std::pair("Exemplars", outcome->written.exemplars)})
            response.headers.set(
                std::string("X-Prometheus-Remote-Write-") + what + "-Written", std::to_string(count));
    return response;
}

/// As Mimir does, by the labels of the first series. Who is not elected hears that all is well.
std::optional<WriteReceiver::Outcome> WriteReceiver::elect(const http::Request& request, WriteRequest& message)
{
    const auto& options = m_services.options.replicas;
    if (options.mode != ReplicaOptions::Mode::Elect || message.series.empty())
        return std::nullopt;
    std::string cluster, replica;
    for (const auto& [name, value] : sliceOf(message.labels, message.series.front().labels))
        if (name == options.clusterLabel)
            cluster = value;
        else if (name == options.replicaLabel)
            replica = value;
    if (cluster.empty() || replica.empty())
        return std::nullopt;
    auto& host = m_services.host;
    const auto verdict = m_election.checkReplica(cluster, replica, host.clock().now());
    if (verdict.isNewlyElected) {
        Fields fields{{"cluster", cluster}, {"replica", replica}};
        const double silence = std::round(seconds(verdict.previousIdleTime) * 10) / 10;
        if (!verdict.previousReplica.empty())
            fields.insert(fields.end(), {{"before", verdict.previousReplica}, {"silence", silence}});
        host.trace().log("info", "ha-tracker", "Elected a replica", fields);
        fields.emplace_back("from", host.network().nameOf(request.peer));
        host.trace().record(kind::replicaElected, std::move(fields));
    }
    if (verdict.isAccepted) {
        for (auto& [name, value] : message.labels)
            if (name == options.replicaLabel)
                value = {};
        return std::nullopt;
    }
    const auto samples = static_cast<std::int64_t>(message.samples.size());
    host.trace().record(kind::remoteWriteSkipped, withSampleTimeRange(
        {{"from", host.network().nameOf(request.peer)}, {"samples", samples}, {"cluster", cluster}, {"replica", replica},
            {"elected", verdict.electedReplica}}, message));
    return Outcome{202,
        "replicas did not match, rejecting sample: replica=" + replica + ", elected=" + verdict.electedReplica,
        {samples, static_cast<std::int64_t>(message.exemplars.size())}};
}

void WriteReceiver::record(const http::Request& request, WriteProtocol protocol, const WriteRequest& message,
    const Outcome& outcome) const
{
    auto& host = m_services.host;
    Fields fields{{"from", host.network().nameOf(request.peer)}, {"samples", outcome.written.samples},
        {"exemplars", outcome.written.exemplars},
        {"protocol", std::string(protocol == WriteProtocol::V1 ? "1.0" : "2.0")}};
    if (outcome.status != 204)
        fields.emplace_back("error", outcome.text.substr(0, outcome.text.find('\n')));
    host.trace().record(outcome.status == 204 ? kind::remoteWriteReceived : kind::remoteWriteRefused,
        withSampleTimeRange(std::move(fields), message));
}

void WriteReceiver::logExemplars(std::size_t outOfOrder) const
{
    if (outOfOrder > 0)
        m_services.host.trace().log("warn", "web", "Error on ingesting out-of-order exemplars",
            {{"num_dropped", static_cast<std::int64_t>(outOfOrder)}});
}

WriteReceiver::Outcome WriteReceiver::append(const WriteRequest& request) const
{
    tsdb::Appender appender = m_services.head.appender();
    std::size_t outOfOrderExemplars = 0;
    Outcome all;
    for (const RemoteSeries& series : request.series) {
        Outcome one = appendSeries(appender, request, series, outOfOrderExemplars);
        if (one.status != 204) {
            appender.rollback();
            return {one.status, std::move(one.text), {}};
        }
        all.written.samples += one.written.samples;
        all.written.exemplars += one.written.exemplars;
    }
    logExemplars(outOfOrderExemplars);
    if (const Status committed = appender.commit(); !committed)
        return {500, committed.error().message, {}};
    return all;
}

void WriteReceiver::logBadSample(const std::string& text, const model::Labels& labels, std::int64_t t) const
{
    m_services.host.trace().log("error", "web", "Out of order sample from remote write",
        {{"err", text}, {"series", labels.toString()}, {"timestamp", t}});
}

std::string WriteReceiver::duplicateText(const model::Labels& labels, const RemoteSample& sample) const
{
    std::string text = "duplicate sample for timestamp";
    if (!m_services.options.traits().reportsDuplicateValues)
        return text;
    std::vector<model::Matcher> matchers;
    matchers.reserve(labels.size());
    for (const auto& [name, value] : labels)
        matchers.push_back(
            model::Matcher::make(model::Matcher::Type::Equal, std::string(name), std::string(value)).value());
    const auto found = m_services.head.select(matchers, sample.t, sample.t, tsdb::Want::Newest);
    model::Sample stored;
    for (std::size_t i = 0; i < found.size(); ++i)
        if (found.labels(i) == labels && found.newest(i, stored))
            text += " " + std::to_string(sample.t) + "; overrides not allowed: existing " + goFormatG(stored.v) +
                ", new value " + goFormatG(sample.v);
    return text;
}

/// Why it was not taken, in the release's words; empty where it was.
std::string WriteReceiver::appendSample(
    tsdb::Appender& appender, tsdb::SeriesRef& ref, const model::Labels& labels, const RemoteSample& sample) const
{
    if (sample.t > m_timestampMax)
        return std::string(outOfBoundsText) + ": timestamp is too far in the future";
    const auto appended = appender.append(ref, labels, sample.t, sample.v);
    ref = appended.ref;
    m_metrics.count(appended.outcome);
    switch (appended.outcome) {
    case tsdb::AppendOutcome::Accepted:
        return {};
    case tsdb::AppendOutcome::OutOfOrder:
        return outOfOrderText;
    case tsdb::AppendOutcome::DuplicateTimestamp: // of two replicas that have scraped in the same millisecond
        return m_services.options.replicas.mode == ReplicaOptions::Mode::Dedup ? "" : duplicateText(labels, sample);
    case tsdb::AppendOutcome::OutOfBounds:
        return outOfBoundsText;
    case tsdb::AppendOutcome::TooOld:
        return tooOldText;
    case tsdb::AppendOutcome::InvalidLabels:
        break;
    }
    return invalidText;
}

tsdb::ExemplarOutcome WriteReceiver::appendExemplar(
    tsdb::Appender& appender, tsdb::SeriesRef ref, const WriteRequest& request, const RemoteExemplar& sent) const
{
    const auto labels = sliceOf(request.labels, sent.labels);
    // Here nobody minds a name that comes twice: the last value is the one that is shown.
    const tsdb::Exemplar exemplar{
        model::Labels::fromViews({labels.begin(), labels.end()}), sent.sample.t, sent.sample.v, true};
    const auto outcome = appender.appendExemplar(ref, exemplar);
    m_metrics.count(outcome);
    return outcome;
}

WriteReceiver::Outcome WriteReceiver::appendSeries(
    tsdb::Appender& appender, const WriteRequest& request, const RemoteSeries& series, std::size_t& outOfOrder) const
{
    const auto sent = readLabels(sliceOf(request.labels, series.labels));
    // Since 2.54 a series that cannot be is passed over.
    if (m_services.options.traits().validatesRemoteWriteHeaders && (!sent.areValid() || sent.isDuplicated)) {
        countInvalid();
        m_services.host.trace().log("warn", "web",
            sent.areValid() ? "Invalid labels for series." : "Invalid metric names or labels", {{"got", sent.text()}});
        return {};
    }
    const model::Labels labels = sent.labels();
    tsdb::SeriesRef ref = 0;
    Outcome outcome;
    for (std::uint32_t i = 0; i < series.samples.count; ++i) {
        const RemoteSample& sample = request.samples[series.samples.first + i];
        // Impossible labels go in as none: their sample may be out of bounds, which is said first.
        const auto fault = appendSample(appender, ref, labels, sample);
        if (fault.empty()) {
            ++outcome.written.samples;
            continue;
        }
        if (fault == invalidText) {
            const auto why =
                sent.isDuplicated ? "label name " + goQuote(sent.duplicate) + " is not unique" : "empty labelset";
            return {500, why + ": " + fault, {}};
        }
        // 2.42 takes it for a fault of its own, so that the sender tries for ever.
        if (fault == tooOldText && !m_services.options.traits().isAtLeast(v2_53))
            return {500, fault, {}};
        logBadSample(fault, labels, sample.t);
        return {400, fault, {}};
    }
    if (series.samples.count == 0 && series.exemplars.count > 0)
        ref = appender.find(labels);
    for (std::uint32_t i = 0; i < series.exemplars.count; ++i) {
        const auto taken = appendExemplar(appender, ref, request, request.exemplars[series.exemplars.first + i]);
        outOfOrder += taken == tsdb::ExemplarOutcome::OutOfOrder ? 1 : 0;
        outcome.written.exemplars += taken == tsdb::ExemplarOutcome::Accepted ? 1 : 0;
    }
    if (series.histograms > 0)
        return {500, histogramText, {}};
    return outcome;
}

/// Protocol 2.0: what is good stays, and each fault is told.
WriteReceiver::Outcome WriteReceiver::appendPartly(const WriteRequest& request) const
{
    if (std::ranges::any_of(request.series, [](const auto& series) { return series.histograms > 0; }))
        return {500, histogramText, {}};
    tsdb::Appender appender = m_services.head.appender();
    Outcome outcome;
    std::size_t outOfOrderExemplars = 0;
    for (const RemoteSeries& series : request.series)
        appendGood(appender, request, series, outcome, outOfOrderExemplars);
    logExemplars(outOfOrderExemplars);
    if (const Status committed = appender.commit(); !committed)
        return {500, committed.error().message, {}};
    if (!outcome.text.empty())
        outcome.status = 400;
    return outcome;
}

void WriteReceiver::appendGood(tsdb::Appender& appender, const WriteRequest& request, const RemoteSeries& series,
    Outcome& outcome, std::size_t& outOfOrder) const
{
    const auto sent = readLabels(sliceOf(request.labels, series.labels));
    if (!sent.areValid() || sent.isDuplicated)
        countInvalid();
    if (!sent.areValid())
        return addLine(outcome.text, "invalid metric name or labels, got " + sent.text());
    if (sent.isDuplicated)
        return addLine(outcome.text,
            "invalid labels for series, labels " + sent.text() + ", duplicated label " + std::string(sent.duplicate));
    const auto labels = sent.labels();
    const auto behind = [&labels] { return " for series " + labels.toString(); };
    tsdb::SeriesRef ref = 0;
    for (std::uint32_t i = 0; i < series.samples.count; ++i) {
        const RemoteSample& sample = request.samples[series.samples.first + i];
        const auto fault = appendSample(appender, ref, labels, sample);
        if (fault.empty()) {
            ++outcome.written.samples;
            continue;
        }
        logBadSample(fault, labels, sample.t);
        addLine(outcome.text, fault + behind());
    }
    if (series.samples.count == 0 && series.exemplars.count > 0)
        ref = appender.find(labels);
    for (std::uint32_t i = 0; i < series.exemplars.count; ++i) {
        switch (appendExemplar(appender, ref, request, request.exemplars[series.exemplars.first + i])) {
        case tsdb::ExemplarOutcome::Accepted:
        case tsdb::ExemplarOutcome::Ignored:
            ++outcome.written.exemplars;
            break;
        case tsdb::ExemplarOutcome::OutOfOrder:
            ++outOfOrder;
            addLine(outcome.text, "out of order exemplar" + behind());
            break;
        default: // told in the original's log alone
            break;
        }
    }
}

} // namespace halab::prometheus
