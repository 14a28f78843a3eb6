#pragma once

// Writes a recording line by line, compressing as it goes. Values that have not changed are not written again.

#include "base/gzip_stream.h"
#include "exercise/snapshot.h"
#include "host/spill_buffer.h"
#include "lab/evidence/evidence.h"
#include "lab/recording/recording.h"

#include <functional>
#include <map>
#include <string>
#include <tuple>
#include <utility>

namespace halab::lab {

/// Returns the number of messages per second on a link.
using LinkRateFunction = std::function<double(const LinkView&)>;

class RecordingWriter {
public:
    explicit RecordingWriter(const RecordedLab& lab);

    void add(const Event& event, bool isSecret);
    void add(const EvidenceFact& fact);
    void add(const std::string& node, const std::string& path, const ApiResponse* sample);
    void add(const NodeSpec& node); ///< Records the node's files and flags if they changed.
    void add(const RecordedEvaluation& evaluation);
    void add(const RunnerCommand& command);
    void add(const Snapshot& snapshot);
    /// Updates the message rates of the last recorded links from `rateOf`, and writes the links if a rate has changed.
    void addLinkRates(Time at, double speed, const LinkRateFunction& rateOf);

    /// Returns the bytes of the recording file, with secrets redacted. Returns an error if the redaction fails.
    Result<std::string> serialize(const RecordedResult& result) const;

private:
    /// A response body and its number in the recording.
    struct Body {
        std::string text;
        std::size_t number = 0;
        SharedText snapshotText; ///< A snapshot's copy of `text`, or null. Saves comparing the same copy again.
    };
    using RequestKey = std::pair<std::string, std::string>; ///< Identifies an API request by node name and URL path.

    void write(const std::string& lines);
    /// Returns the ID of the response body `text` in the recording. If `text` differs from the last body for `key`,
    /// first writes the body under a new ID.
    std::size_t internBody(const RequestKey& key, const std::string& text);
    std::size_t internSnapshotBody(const RequestKey& key, const SharedText& text);

    Time m_start;
    GzipWriter m_out;
    SpillBuffer m_file; ///< The output that was taken from `m_out`.
    bool m_isCluster; ///< True for a user's own cluster, which may contain secrets.
    std::size_t m_bodyCount = 0;
    std::map<RequestKey, Body> m_lastBodies;
    /// The request time and HTTP status of the last recorded API response, for each node and request path.
    std::map<RequestKey, std::pair<Time, int>> m_lastResponses;
    std::map<std::pair<EvidenceFact::Kind, std::string>, std::optional<std::string>> m_lastFacts;
    /// The last recorded files and flags of each node.
    std::map<std::string, std::pair<std::map<std::string, std::string>, std::vector<std::string>>> m_lastNodeConfigs;
    std::map<std::string, NodeView> m_lastNodes;
    std::vector<LinkView> m_lastLinks;
    SiteView m_lastSite;
    /// For each node and API path, the ID of the response body that was last recorded with a snapshot.
    std::map<RequestKey, std::size_t> m_snapshotBodyNumbers;
};

} // namespace halab::lab
