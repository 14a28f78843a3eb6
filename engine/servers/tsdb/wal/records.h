#pragma once

// The bytes of a log's records. Numbers are most significant byte first; varints as Go's encoding/binary has them
// (signed ones zigzag); a text is its length as a uvarint and its bytes. Source: Prometheus 2.42 tsdb/record.

#include "base/result.h"
#include "tsdb/commit_log.h"

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::tsdb::wal {

/// A record's first byte.
enum class RecordType : std::uint8_t {
    Series = 1,          ///< (reference 8, number of labels uvarint, (name text, value text)…)…
    Samples = 2,         ///< first reference 8, first time 8, (reference − first varint, time − first varint, value 8)…
    Tombstones = 3,      ///< (reference 8, from varint, to varint)…
    Exemplars = 4,       ///< as samples, each with labels behind it
    MmapMarkers = 5,     ///< of the log of late samples: which of them are in files of chunks as well; skipped
    Metadata = 6,        ///< (reference uvarint, type 1, number of fields uvarint, (name text, value text)…)…
    Histograms = 7,      ///< native histograms: skipped
    FloatHistograms = 8, ///< native histograms: skipped
};

/// By the number that a metadata record has for them.
inline constexpr std::string_view metricTypes[] = {
    "unknown", "counter", "gauge", "histogram", "gaugehistogram", "summary", "info", "stateset"};

// Each makes one record and replaces `out`, whose memory is used again.
void encodeSeries(std::span<const LoggedSeries> series, std::string& out);
void encodeSamples(std::span<const LoggedSample> samples, std::string& out);
void encodeTombstones(std::span<const LoggedTombstone> tombstones, std::string& out);
void encodeExemplars(std::span<const LoggedExemplar> exemplars, std::string& out);
void encodeMetadata(std::span<const LoggedMetadata> metadata, std::string& out);

/// Decodes record after record into the same memory.
class RecordDecoder {
public:
    /// A record of another type leaves records() empty and counts as skipped. Error in the original's words:
    /// `decode series: invalid size`.
    Status decode(std::string_view record);
    /// What the last record held; valid until the next.
    CommitRecords records() const { return {m_series, m_samples, m_tombstones, m_exemplars, m_metadata}; }
    std::uint64_t skipped() const { return m_skipped; }

private:
    class Input;

    bool decodeSeries(Input& in);
    bool decodeSamples(Input& in);
    bool decodeTombstones(Input& in);
    bool decodeExemplars(Input& in);
    bool decodeMetadata(Input& in);
    bool decodeLabels(Input& in, model::Labels& out);

    std::vector<LoggedSeries> m_series;
    std::vector<LoggedSample> m_samples;
    std::vector<LoggedTombstone> m_tombstones;
    std::vector<LoggedExemplar> m_exemplars;
    std::vector<LoggedMetadata> m_metadata;
    std::vector<std::pair<std::string_view, std::string_view>> m_pairs;
    std::uint64_t m_skipped = 0;
};

} // namespace halab::tsdb::wal
