#pragma once

// A log on a host's disk, without a head: what was written comes back in a Collected.

#include "host/world.h"
#include "tsdb/wal/replay.h"
#include "tsdb/wal/write_ahead_log.h"

#include <QTest>

#include <memory>
#include <string>
#include <vector>

namespace halab::test {

using namespace tsdb;

/// Records that own what they hold.
struct Collected {
    std::vector<LoggedSeries> series;
    std::vector<LoggedSample> samples;
    std::vector<LoggedTombstone> tombstones;
    std::vector<LoggedExemplar> exemplars;
    std::vector<LoggedMetadata> metadata;

    CommitRecords records() const { return {series, samples, tombstones, exemplars, metadata}; }
    void take(const CommitRecords& records)
    {
        series.insert(series.end(), records.series.begin(), records.series.end());
        samples.insert(samples.end(), records.samples.begin(), records.samples.end());
        tombstones.insert(tombstones.end(), records.tombstones.begin(), records.tombstones.end());
        exemplars.insert(exemplars.end(), records.exemplars.begin(), records.exemplars.end());
        metadata.insert(metadata.end(), records.metadata.begin(), records.metadata.end());
    }
    bool operator==(const Collected&) const = default;
};

inline std::string bytesOf(std::initializer_list<int> bytes)
{
    std::string out;
    for (const int byte : bytes)
        out += static_cast<char>(byte);
    return out;
}

/// What a replay of the folder brings, after repair.
struct Replayed {
    Collected all;
    std::string fault; ///< empty if nothing was damaged
    std::unique_ptr<wal::Replay> replay;
};

inline Replayed replayFolder(Host& host, const std::string& folder = "data/wal", std::size_t slice = 1 << 20)
{
    Replayed out;
    auto all = std::make_shared<Collected>();
    out.replay = std::make_unique<wal::Replay>(
        host, folder, [all](const CommitRecords& records) { all->take(records); });
    if (const auto opened = out.replay->open(); !opened) {
        out.fault = opened.error().message;
        return out;
    }
    while (true) {
        while (!out.replay->step(slice)) { }
        if (!out.replay->fault())
            break;
        out.fault = out.replay->fault()->message;
        if (const auto repaired = out.replay->repair(); !repaired) {
            out.fault += ": " + repaired.error().message;
            break;
        }
    }
    out.all = *all;
    return out;
}

inline std::unique_ptr<wal::WriteAheadLog> openLog(Host& host, wal::LogOptions options = {})
{
    const auto before = replayFolder(host, options.folder);
    auto log = std::make_unique<wal::WriteAheadLog>(host, std::move(options));
    if (const auto opened = log->open(*before.replay); !opened)
        return nullptr;
    return log;
}

/// One of every kind.
inline Collected oneOfEach()
{
    Collected all;
    all.series = {{1, {{"__name__", "up"}, {"job", "node"}}}, {2, {{"__name__", "requests_total"}}}};
    all.samples = {{1, 1'000, 1.0}, {2, 1'500, -0.5}};
    all.tombstones = {{1, -5, 900}};
    all.exemplars = {{2, 1'400, 0.25, {{"trace_id", "abc"}}}};
    all.metadata = {{2, "counter", "requests", "All requests."}};
    return all;
}

} // namespace halab::test
