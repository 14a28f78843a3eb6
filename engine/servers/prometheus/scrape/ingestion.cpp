#include "prometheus/scrape/ingestion.h"

#include "base/gotext.h"
#include "base/utf8.h"
#include "model/sample.h"
#include "prometheus/scrape/formats.h"
#include "prometheus/scrape/join_labels.h"

#include <algorithm>
#include <array>

namespace halab::prometheus {

namespace {

using exposition::EntryKind;
using tsdb::AppendOutcome;

constexpr std::int64_t futureToleranceMs = 10 * 60 * 1000;
constexpr std::array<const char*, 8> reportNames{"up", "scrape_duration_seconds", "scrape_samples_scraped",
    "scrape_samples_post_metric_relabeling", "scrape_series_added", "scrape_timeout_seconds", "scrape_sample_limit",
    "scrape_body_size_bytes"};
constexpr std::size_t plainReports = 5; ///< the others only with extra_scrape_metrics

/// printf's %.50s, which counts code points.
std::string beginning(std::string_view text) { return std::string(firstRunes(text, 50)); }

using Pairs = std::vector<std::pair<std::string, std::string>>;

/// `anyName`: every UTF-8 is one.
bool hasValidNames(const auto& labels, bool anyName)
{
    return std::all_of(labels.begin(), labels.end(), [anyName](const auto& label) {
        const bool isMetric = label.first == model::metricNameLabel;
        const std::string_view name = isMetric ? label.second : label.first;
        if (anyName)
            return !name.empty() && isValidUtf8(name);
        return isMetric ? model::isValidMetricName(name) : model::isValidLabelName(name);
    });
}

std::string_view firstOf(const exposition::LabelViews& labels, std::string_view name)
{
    const auto at = std::find_if(labels.begin(), labels.end(), [&](const auto& label) { return label.first == name; });
    return at == labels.end() ? std::string_view{} : at->second;
}

/// {a="x", b="y"}, with what stands there more than once. `quotes`: names that are not plain stand in quotes.
std::string textOf(const model::Labels& labels, const Pairs& repeated, bool quotes)
{
    std::string text;
    const auto add = [&](std::string_view name, std::string_view value) {
        const auto shown = quotes && !model::isValidLabelName(name) ? goQuote(name) : std::string(name);
        text += (text.empty() ? "{" : ", ") + shown + "=" + goQuote(value);
    };
    for (const auto& [name, value] : labels) {
        add(name, value);
        for (const auto& [again, other] : repeated)
            if (again == name)
                add(again, other);
    }
    return text + "}";
}

} // namespace

Ingestion::Ingestion(Services& services, ScrapeMetrics& metrics, std::shared_ptr<const ScrapeConfig> config,
    TargetPtr target, std::shared_ptr<ScrapeCache> cache)
    : m_services(services), m_metrics(metrics), m_config(std::move(config)), m_target(std::move(target))
    , m_cache(std::move(cache))
    , m_reports(m_config->extraScrapeMetrics.value_or(false) ? reportNames.size() : plainReports)
    , m_rules(scrapeParserRules(services.options.traits()))
    , m_readsAnyName(acceptsUtf8Names(m_config->formats, services.options.traits()))
    , m_countsRepeated(services.options.traits().countsDuplicateSeries)
{
}

Status Ingestion::checkLimits(const model::Labels& labels, std::size_t repeated) const
{
    const std::size_t count = labels.size() + repeated;
    const std::string metric = "metric: " + beginning(labels.get(model::metricNameLabel));
    if (m_config->labelLimit > 0 && count > m_config->labelLimit)
        return fail(ErrorKind::Limit,
            "label_limit exceeded (" + metric + ", number of labels: " + std::to_string(count)
                + ", limit: " + std::to_string(m_config->labelLimit) + ")");
    for (const auto& [name, value] : labels) {
        if (m_config->labelNameLengthLimit > 0 && name.size() > m_config->labelNameLengthLimit)
            return fail(ErrorKind::Limit,
                "label_name_length_limit exceeded (" + metric + ", label name: " + beginning(name) + ", length: "
                    + std::to_string(name.size()) + ", limit: " + std::to_string(m_config->labelNameLengthLimit) + ")");
        if (m_config->labelValueLengthLimit > 0 && value.size() > m_config->labelValueLengthLimit)
            return fail(ErrorKind::Limit,
                "label_value_length_limit exceeded (" + metric + ", label name: " + beginning(name) + ", value: "
                    + goQuote(beginning(value)) + ", length: " + std::to_string(value.size())
                    + ", limit: " + std::to_string(m_config->labelValueLengthLimit) + ")");
    }
    return {};
}

/// In the original's order of complaints.
Result<Ingestion::NewSeries> Ingestion::enter(exposition::Parser& parser) const
{
    const auto& exposed = parser.labelPairs();
    const Traits& traits = m_services.options.traits();
    JoinedLabels joined =
        joinLabels(exposed, m_target->publicLabels, m_config->honorLabels, traits.replacesFirstDuplicateLabel);
    NewSeries series{std::move(joined.labels), exposedHash(exposed)};
    if (!relabel(series.labels, m_config->metricRelabelConfigs) || series.labels.empty())
        return NewSeries{};
    if (!series.labels.has(model::metricNameLabel))
        return fail(ErrorKind::InvalidInput, "missing metric name (__name__ label)");
    // Relabelling may have replaced or removed what stood there twice.
    std::erase_if(joined.repeated, [&](const auto& label) {
        const auto now = series.labels.get(label.first);
        return traits.replacesFirstDuplicateLabel ? now.empty() : now != firstOf(exposed, label.first);
    });
    if (!hasValidNames(series.labels, m_readsAnyName) || !hasValidNames(joined.repeated, m_readsAnyName))
        return fail(ErrorKind::InvalidInput,
            "invalid metric name or label names: " + textOf(series.labels, joined.repeated, traits.allowsUtf8Names));
    if (const Status limits = checkLimits(series.labels, joined.repeated.size()); !limits) {
        m_metrics.labelLimits.add();
        return std::unexpected(limits.error());
    }
    if (!joined.repeated.empty())
        series.repeated = joined.repeated.front().first;
    return series;
}

bool Ingestion::hasOwnTime(const exposition::Parser& parser) const
{
    return m_config->honorTimestamps && parser.timestamp().has_value();
}

std::int64_t Ingestion::timeOf(const exposition::Parser& parser) const
{
    return hasOwnTime(parser) ? *parser.timestamp() : m_time;
}

/// A series with timestamps of its own says itself when it ends, unless the job wants to be told.
bool Ingestion::isTracked(const exposition::Parser& parser) const
{
    return !hasOwnTime(parser) || m_config->trackTimestampsStaleness;
}

Result<bool> Ingestion::appendSample(
    tsdb::Appender& appender, tsdb::SeriesRef& ref, const model::Labels& labels, std::int64_t t, double value)
{
    if (m_config->sampleLimit > 0 && ++m_sampled > m_config->sampleLimit) {
        ++m_rejected.overSampleLimit;
        return false;
    }
    if (t > m_latest) {
        ++m_rejected.outOfBounds;
        return false;
    }
    const auto appended = appender.append(ref, labels, t, value);
    switch (appended.outcome) {
    case AppendOutcome::Accepted:
        ref = appended.ref;
        return true;
    case AppendOutcome::OutOfOrder:
        m_metrics.appends.count(appended.outcome);
        ++m_rejected.outOfOrder;
        return false;
    case AppendOutcome::DuplicateTimestamp:
        ++m_rejected.duplicate;
        return false;
    case AppendOutcome::OutOfBounds:
    case AppendOutcome::TooOld:
        m_metrics.appends.count(appended.outcome);
        ++m_rejected.outOfBounds;
        return false;
    case AppendOutcome::InvalidLabels:
        break;
    }
    return fail(ErrorKind::InvalidInput, "invalid labels: " + labels.toString());
}

void Ingestion::appendExemplar(
    tsdb::Appender& appender, tsdb::SeriesRef ref, const exposition::ExemplarText& text, std::int64_t t)
{
    if (ref == 0 || m_services.head.exemplars().max() == 0)
        return;
    tsdb::Exemplar exemplar{
        model::Labels::fromViews(text.labels), text.timestamp.value_or(t), text.value, text.timestamp.has_value()};
    // Whatever else is wrong with an exemplar costs the exemplar, not the scrape.
    const auto outcome = appender.appendExemplar(ref, std::move(exemplar));
    m_metrics.appends.count(outcome);
    if (outcome == tsdb::ExemplarOutcome::OutOfOrder)
        ++m_rejected.exemplarOutOfOrder;
}

Status Ingestion::appendNew(tsdb::Appender& appender, exposition::Parser& parser, IngestCounts& counts)
{
    auto entered = enter(parser);
    HALAB_TRY(entered);
    if (entered->labels.empty()) {
        m_cache->addDropped(parser.series());
        return {};
    }
    const std::int64_t t = timeOf(parser);
    tsdb::SeriesRef ref = 0;
    // Limits and bounds come before the labels' own faults.
    if (!entered->repeated.empty() && t <= m_latest && (m_config->sampleLimit == 0 || m_sampled < m_config->sampleLimit))
        return fail(ErrorKind::InvalidInput, "label name " + goQuote(entered->repeated) + " is not unique: invalid sample");
    const auto taken = appendSample(appender, ref, entered->labels, t, parser.value());
    HALAB_TRY(taken);
    if (isTracked(parser) || ref != 0) {
        auto& tracked = m_cache->tracked(entered->hash, entered->labels);
        tracked.isImpossible = !entered->repeated.empty();
        if (isTracked(parser))
            m_cache->track(tracked, ref);
        const std::string_view name = parser.metricName();
        if (ref != 0)
            m_cache->add(parser.series(), parser.series().starts_with(name) ? name.size() : 0, ref,
                std::move(entered->labels), &tracked);
    }
    counts.seriesAdded += *taken && m_rejected.overSampleLimit == 0;
    ++counts.added;
    if (parser.exemplar())
        appendExemplar(appender, ref, *parser.exemplar(), t);
    return {};
}

Status Ingestion::appendLine(tsdb::Appender& appender, exposition::Parser& parser, IngestCounts& counts)
{
    ++counts.total;
    ScrapeCache::Entry* entry = parser.wasExpected() ? m_cache->expected() : m_cache->find(parser.series());
    if (!entry)
        return appendNew(appender, parser, counts);
    if (parser.wasExpected())
        m_cache->meet(*entry);
    if (entry->isDropped)
        return {};
    const std::int64_t t = timeOf(parser);
    if (m_countsRepeated && entry->isRepeated && !hasOwnTime(parser)) {
        ++m_rejected.duplicate;
    } else {
        const auto taken = appendSample(appender, entry->ref, entry->labels, t, parser.value());
        HALAB_TRY(taken);
        if (*taken && isTracked(parser))
            m_cache->track(*entry->tracked, entry->ref);
    }
    ++counts.added;
    if (parser.exemplar())
        appendExemplar(appender, entry->ref, *parser.exemplar(), t);
    return {};
}

Status Ingestion::walk(tsdb::Appender& appender, exposition::Parser& parser, IngestCounts& counts)
{
    while (true) {
        if (const auto* expected = m_cache->expected(); expected && expected->nameSize > 0)
            parser.expect(*expected->text, expected->nameSize);
        const auto kind = parser.next();
        HALAB_TRY(kind);
        switch (*kind) {
        case EntryKind::End:
            return {};
        case EntryKind::Series:
            HALAB_TRY(appendLine(appender, parser, counts));
            break;
        case EntryKind::Type:
        case EntryKind::Help:
        case EntryKind::Unit:
            m_cache->setMetadata(*kind, parser);
            break;
        case EntryKind::Comment:
            break;
        }
    }
}

Status Ingestion::append(
    tsdb::Appender& appender, std::string_view body, exposition::Format format, std::int64_t t, IngestCounts& counts)
{
    m_rejected = {};
    m_sampled = 0;
    m_time = t;
    m_latest = unixMilliseconds(m_services.host.clock().now()) + futureToleranceMs;
    m_cache->beginBody();
    Status walked = walk(appender, *exposition::makeParser(body, format, m_rules), counts);
    if (m_rejected.overSampleLimit > 0) {
        m_metrics.sampleLimit.add();
        if (walked)
            walked = fail(ErrorKind::Limit, "sample limit exceeded");
    }
    warnAbout(m_rejected);
    HALAB_TRY(walked);
    // Out of order here means that the series came back elsewhere: nothing to mark.
    appender.refuseLate();
    bool areMarked = true;
    m_cache->eachStale([&](const ScrapeCache::Tracked& series) {
        areMarked = areMarked && !series.isImpossible;
        if (t <= m_latest && areMarked)
            appender.append(series.ref, series.labels, t, model::staleNaN());
    });
    if (!areMarked)
        return fail(ErrorKind::InvalidInput, "a label name is not unique: invalid sample");
    if (m_cache->endIteration(!body.empty(), m_services.options.traits().resetsDuplicatesAfterFailure))
        m_metrics.cacheFlushForced.add();
    return {};
}

Status Ingestion::appendNothing(tsdb::Appender& appender, std::int64_t t)
{
    IngestCounts none;
    return append(appender, {}, exposition::Format::Text, t, none);
}

void Ingestion::warnAbout(const Rejected& rejected)
{
    const auto warn = [&](std::size_t count, exposition::Scalar& metric, const char* message) {
        if (count == 0)
            return;
        metric.add(static_cast<double>(count));
        m_services.host.trace().log("warn", "scrape manager", message,
            {{"scrape_pool", m_config->jobName}, {"target", m_target->place.text},
                {"num_dropped", static_cast<std::int64_t>(count)}});
    };
    warn(rejected.outOfOrder, m_metrics.outOfOrder, "Error on ingesting out-of-order samples");
    warn(rejected.duplicate, m_metrics.duplicateTimestamp,
        "Error on ingesting samples with different value but same timestamp");
    warn(rejected.outOfBounds, m_metrics.outOfBounds,
        "Error on ingesting samples that are too old or are too far into the future");
    warn(rejected.exemplarOutOfOrder, m_metrics.exemplarOutOfOrder, "Error on ingesting out-of-order exemplars");
}

/// Refused samples are no fault here: another loop may have written the same before.
void Ingestion::appendReport(tsdb::Appender& appender, std::size_t i, std::int64_t t, double value)
{
    if (m_reportLabels[i].empty()) {
        m_reportLabels[i] = m_target->publicLabels;
        m_reportLabels[i].set(model::metricNameLabel, reportNames[i]);
    }
    auto& ref = m_cache->reportRefs[i];
    const auto appended = appender.append(ref, m_reportLabels[i], t, value);
    if (appended.outcome == AppendOutcome::Accepted)
        ref = appended.ref;
}

void Ingestion::report(tsdb::Appender& appender, const ScrapeReport& report)
{
    const std::array<double, 8> values{report.up ? 1.0 : 0.0, report.duration, static_cast<double>(report.counts.total),
        static_cast<double>(report.counts.added), static_cast<double>(report.counts.seriesAdded),
        seconds(m_target->timeout), static_cast<double>(m_config->sampleLimit), report.bodyBytes};
    for (std::size_t i = 0; i < m_reports; ++i)
        appendReport(appender, i, report.t, values[i]);
}

void Ingestion::reportStale(tsdb::Appender& appender, std::int64_t t)
{
    for (std::size_t i = 0; i < m_reports; ++i)
        appendReport(appender, i, t, model::staleNaN());
}

} // namespace halab::prometheus
