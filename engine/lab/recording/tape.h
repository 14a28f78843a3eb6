#pragma once

// Writes a recording line by line, compressing as it goes. Values that have not changed are not written again.

#include "base/gzip_stream.h"
#include "exercise/snapshot.h"
#include "lab/evidence/evidence.h"
#include "lab/recording/recording.h"

#include <map>
#include <string>
#include <tuple>
#include <utility>

namespace halab::lab {

class Tape {
public:
    /// Compressed size at which recording stops while the run continues. It leaves space for the end line.
    static constexpr std::size_t bytesMax = Recording::fileBytesMax - 4UL * 1024 * 1024;

    /// Limit for the uncompressed size, estimated as the reader does. Repetitive text compresses to almost nothing.
    static constexpr std::size_t memoryMax = 900UL * 1024 * 1024;

    explicit Tape(const RecordedLab& lab);

    bool isFull() const { return m_isFull; }

    void add(const Event& event, bool isSecret);
    void add(const Fact& fact);
    void add(const std::string& node, const std::string& path, const Sample* sample);
    void add(const NodeSpec& node); ///< Records the node's files and flags if they changed.
    void add(const Look& look);
    void add(const Order& order);
    void add(const Snapshot& picture);

    /// Returns the bytes of the file, without secrets. Fails if redactRecording() does.
    Result<std::string> whole(RecordedResult result) const;

private:
    /// A response body and its number in the recording.
    struct Body {
        std::string text;
        std::size_t number = 0;
    };
    using Asked = std::pair<std::string, std::string>; ///< (node, path)

    void write(const std::string& lines);
    /// Returns the number of the body `text`. Writes it first if it differs from the last body for `key`.
    std::size_t numberOf(const Asked& asked, const std::string& text);

    Time m_start;
    GzipWriter m_out;
    std::size_t m_memory = 0;
    bool m_isFull = false;
    bool m_isCluster; ///< True for a user's own cluster, which may contain secrets.
    Time m_fullAt = zeroTime;
    std::size_t m_bodies = 0;
    std::map<Asked, Body> m_lastBodies;
    std::map<Asked, std::pair<Time, int>> m_samples; ///< Request time and status of the last recorded response.
    std::map<std::pair<Fact::Of, std::string>, std::optional<std::string>> m_facts;
    /// The last recorded files and flags of each node.
    std::map<std::string, std::pair<std::map<std::string, std::string>, std::vector<std::string>>> m_given;
    std::map<std::string, NodeView> m_nodes;
    std::vector<LinkView> m_links;
    SiteView m_site;
    std::map<Asked, std::size_t> m_answers; ///< Number of the body last recorded with a snapshot.
};

} // namespace halab::lab
