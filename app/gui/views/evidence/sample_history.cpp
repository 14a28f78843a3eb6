#include "gui/views/evidence/sample_history.h"

#include "common/lab_time.h"
#include "common/node_state/scrape_history.h"
#include "gui/kit/widgets/text/display_text.h"
#include "host/vocabulary.h"
#include "tracking/event_fields.h"
#include "tsdb/replicas.h"

#include <algorithm>

namespace halab::app {

namespace {

/// Limits for the length of the time axis, in scrape intervals.
constexpr int sampleAxisMin = 20, sampleAxisDefault = 40, sampleAxisMax = 300;

template <class Map, class Value> void appendBounded(Map& map, const typename Map::key_type& key, const Value& value)
{
    if (map.size() >= ScrapeHistory::seriesMax && !map.contains(key))
        return;
    auto& values = map[key];
    values.push_back(value);
    if (values.size() > ScrapeHistory::scrapesMax)
        values.pop_front();
}

/// Returns the median distance between the marks, or zero if there are too few to tell an interval from a gap.
Duration medianMarkInterval(const Lane& lane)
{
    std::vector<Duration> intervals;
    for (std::size_t i = 1; i < lane.samples.size(); ++i)
        intervals.push_back(lane.samples[i].at - lane.samples[i - 1].at);
    std::ranges::sort(intervals);
    return intervals.size() < 2 ? Duration::zero() : intervals[(intervals.size() - 1) / 2];
}

/// Adds a "no samples" band to the chart row `lane` for each period in which a scrape is missing. The period from the
/// last sample until `now` gets an extra tolerance of `delayMax`.
void addSampleGaps(Lane& lane, Duration interval, Time now, Duration delayMax)
{
    for (std::size_t i = 0; i < lane.samples.size() && interval > Duration::zero(); ++i) {
        const bool isOpen = i + 1 == lane.samples.size();
        const Time from = lane.samples[i].at, to = isOpen ? now : lane.samples[i + 1].at;
        if (to - from < interval * 19 / 10 + (isOpen ? delayMax : Duration::zero()))
            continue;
        const auto length = SampleHistory::tr("%1 s").arg(qRound(seconds(to - from)));
        lane.items.push_back({.shape = LaneItem::Shape::Bar,
            .from = from,
            .to = to,
            .colorName = QStringLiteral("alert"),
            .style = LaneItem::Style::Outlined,
            .labels = {SampleHistory::tr("no samples for %1").arg(length), length}});
    }
}

} // namespace

void SampleHistory::add(const Event& event)
{
    if (event.kind == kind::nodeStopped || event.kind == kind::nodeKilled || event.kind == kind::nodeWiped)
        appendBounded(m_nodeEvents, {event.node, event.kind}, event.at);
    else if (event.kind.starts_with("remote_write.") && event.field("newest_ms"))
        appendBounded(m_writes, {field::from(event), event.node},
            Write{.at = event.at,
                .oldestMs = event.fieldInteger("oldest_ms"),
                .newestMs = event.fieldInteger("newest_ms"),
                .isStored = event.kind == kind::remoteWriteReceived});
}

Time SampleHistory::lastTimeOf(const std::string& node, const std::string& kind, Time moment) const
{
    const auto times = m_nodeEvents.find({node, kind});
    if (times == m_nodeEvents.end())
        return zeroTime;
    const auto after = std::ranges::upper_bound(times->second, moment);
    return after == times->second.begin() ? zeroTime : *std::prev(after);
}

/// A server sends its samples in order, and after a restart it sends only new ones. A sample that has not arrived is
/// therefore lost once a newer sample has arrived, or once the server has stopped.
SampleHistory::Delivery SampleHistory::deliveryOf(
    const std::string& server, const std::string& store, Time scrapedAt, std::int64_t timestampMs, Time moment) const
{
    constexpr std::int64_t toleranceMs = 2; // Prometheus aligns a timestamp to the scrape schedule by up to this much
    const Time endedAt =
        std::max(lastTimeOf(server, kind::nodeStopped, moment), lastTimeOf(server, kind::nodeKilled, moment));
    auto delivery = endedAt > scrapedAt ? Delivery::Dropped : Delivery::Waiting;
    const auto writes = m_writes.find({server, store});
    if (writes == m_writes.end())
        return delivery;
    for (auto write = std::ranges::lower_bound(writes->second, scrapedAt, {}, &Write::at);
         write != writes->second.end() && write->at <= moment; ++write) {
        if (write->oldestMs > timestampMs + toleranceMs)
            return Delivery::Dropped;
        if (write->newestMs < timestampMs - toleranceMs)
            continue;
        if (write->isStored && write->at > lastTimeOf(store, kind::nodeWiped, moment))
            return Delivery::Stored;
        delivery = Delivery::Dropped; // unless a retry succeeds
    }
    return delivery;
}

Lane SampleHistory::serverLane(const lab::Snapshot& snapshot, const ScrapeHistory& scrapes, const std::string& server,
    const std::string& target, int serverIndex, std::map<std::string, StoredSamples>& stores) const
{
    using enum LaneSample::Style;
    Lane lane{.cells = {sanitizeLine(server)}, .node = server};
    const Time wipedAt = lastTimeOf(server, kind::nodeWiped, snapshot.now);
    const auto [begin, end] = scrapes.scrapesUntil(server, target, snapshot.now);
    std::optional<Time> clockOrigin; // the lab time at which the server's clock read zero
    for (auto scrape = end - std::min<std::ptrdiff_t>(end - begin, sampleAxisMax + 1); scrape != end; ++scrape) {
        // A scrape that is slow or times out is recorded late, but its sample has the time at which it began.
        const std::chrono::milliseconds timestamp{scrape->timestampMs};
        if (scrape->isUp && scrape->timestampMs != 0)
            clockOrigin = scrape->at - scrape->duration - timestamp;
        const Time previous = scrape == begin ? scrape->at : std::min(std::prev(scrape)->at, scrape->at);
        const LaneSample sample{
            .at = clockOrigin ? std::clamp<Time>(*clockOrigin + timestamp, previous, scrape->at) : scrape->at,
            .style = scrape->isUp ? Solid : Failure,
            .serverIndex = serverIndex};
        auto mark = sample;
        for (const auto& link : snapshot.links) {
            if (link.layer != lab::LinkLayer::Write || link.from != server || scrape->timestampMs == 0)
                continue;
            auto& store = stores[link.to];
            const auto delivery = deliveryOf(server, link.to, scrape->at, scrape->timestampMs, snapshot.now);
            if (delivery == Delivery::Stored) {
                store.series[server].push_back({.t = scrape->timestampMs, .v = double(store.marks.size())});
                store.marks.push_back(sample);
            } else if (scrape->isUp) {
                mark.style = delivery == Delivery::Waiting ? Hollow : Struck;
            }
        }
        if (scrape->at > wipedAt)
            lane.samples.push_back(mark);
    }
    return lane;
}

std::vector<LaneSample> SampleHistory::mergeMarks(const StoredSamples& stored, bool isTruncated)
{
    std::vector<model::Sample> merged;
    for (const auto& entry : stored.series) {
        auto samples = entry.second;
        // A merge begins with the replica that has the oldest sample, which would alternate with each scrape.
        if (isTruncated && !merged.empty())
            std::erase_if(samples, [&](const model::Sample& sample) { return sample.t < merged.front().t; });
        merged = tsdb::mergeReplicas(merged, samples, false);
    }
    std::vector<LaneSample> out;
    out.reserve(merged.size());
    for (const auto& sample : merged)
        out.push_back(stored.marks[std::size_t(sample.v)]);
    return out;
}

Lanes SampleHistory::lanes(const lab::Snapshot& snapshot, const ScrapeHistory& scrapes, const std::string& target) const
{
    using enum LaneSample::Style;
    constexpr std::chrono::seconds batchDelayMax{5}; // the default batch_send_deadline
    Lanes out{.labStart = snapshot.startedAt, .headings = {tr("samples of %1").arg(sanitizeLine(target))}};
    std::map<std::string, StoredSamples> stores;
    Duration interval{};
    for (const auto& node : snapshot.nodes) {
        if (node.kind != lab::NodeKind::Prometheus)
            continue;
        auto lane = serverLane(snapshot, scrapes, node.name, target, int(out.rows.size()), stores);
        interval = std::max(interval, medianMarkInterval(lane));
        out.rows.push_back(std::move(lane));
    }
    const Time knownUntil = std::min(snapshot.now, snapshot.eventsKnownUntil);
    for (auto& lane : out.rows)
        addSampleGaps(lane, interval, knownUntil, interval / 2); // a scrape may be running into its timeout

    const auto addStoreRow = [&](const QString& title, std::vector<LaneSample> marks) {
        std::ranges::sort(marks, {}, &LaneSample::at);
        out.rows.push_back({.cells = {title}, .samples = std::move(marks)});
        addSampleGaps(out.rows.back(), interval, knownUntil, batchDelayMax);
    };
    const bool isTruncated =
        std::ranges::any_of(out.rows, [](const Lane& lane) { return std::ssize(lane.samples) > sampleAxisMax; });
    for (const auto& [name, stored] : stores) {
        addStoreRow(sanitizeLine(name), stored.marks);
        const auto* store = snapshot.node(name);
        if (store != nullptr && store->mergesReplicas)
            addStoreRow(tr("merged series"), mergeMarks(stored, isTruncated));
    }

    interval = std::max<Duration>(std::chrono::round<std::chrono::seconds>(interval), std::chrono::seconds{1});
    out.sampleInterval = interval;
    const Time end = snapshot.startedAt + ((snapshot.now - snapshot.startedAt) / interval + 1) * interval;
    out.to = std::max(end, snapshot.startedAt + sampleAxisMin * interval);
    out.from = std::max(snapshot.startedAt, out.to - sampleAxisDefault * interval);
    const Time earliest = std::max(snapshot.startedAt, out.to - sampleAxisMax * interval);
    for (const auto& lane : out.rows)
        if (!lane.items.empty() && lane.items.back().to > earliest)
            out.from = std::clamp(lane.items.back().from - 4 * interval, earliest, out.from);

    out.legend = {{Solid, tr("sample")}};
    if (!stores.empty())
        out.legend = {
            {Solid, tr("in the store")}, {Hollow, tr("waits to be sent")}, {Struck, tr("dropped or never sent")}};
    out.legend.emplace_back(Failure, tr("failed scrape"));
    return out;
}

} // namespace halab::app
