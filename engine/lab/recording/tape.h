#pragma once

// Takes down a run, a line at a time, packed at once. What is as it was before is not written again.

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
    /// Of what is packed; then the run goes on without it. Some room is left for the end.
    static constexpr std::size_t bytesMax = Recording::fileBytesMax - 4UL * 1024 * 1024;

    /// And unpacked, as a reader counts it: a text that hardly changes packs to nothing.
    static constexpr std::size_t memoryMax = 900UL * 1024 * 1024;

    explicit Tape(const RecordedLab& lab);

    bool isFull() const { return m_isFull; }

    void add(const Event& event, bool isSecret);
    void add(const Fact& fact);
    void add(const std::string& node, const std::string& path, const Sample* sample);
    void add(const NodeSpec& node); ///< its files and flags
    void add(const Look& look);
    void add(const Order& order);
    void add(const Snapshot& picture);

    /// Returns the bytes of the file, without secrets. Fails if redactRecording() does.
    Result<std::string> whole(RecordedResult result) const;

private:
    struct Body {
        std::string text;
        std::size_t number = 0;
    };
    using Asked = std::pair<std::string, std::string>; ///< node and path

    void write(const std::string& lines);
    std::size_t numberOf(const Asked& asked, const std::string& text);

    Time m_start;
    GzipWriter m_out;
    std::size_t m_memory = 0;
    bool m_isFull = false;
    bool m_isCluster; ///< of somebody's own, with secrets in it
    Time m_fullAt = zeroTime;
    std::size_t m_bodies = 0;
    std::map<Asked, Body> m_lastBodies;
    std::map<Asked, std::pair<Time, int>> m_samples; ///< when it was asked, its status
    std::map<std::pair<Fact::Of, std::string>, std::optional<std::string>> m_facts;
    std::map<std::string, std::pair<std::map<std::string, std::string>, std::vector<std::string>>> m_given;
    std::map<std::string, NodeView> m_nodes;
    std::vector<LinkView> m_links;
    SiteView m_site;
    std::map<Asked, std::size_t> m_answers; ///< the number of the body
};

} // namespace halab::lab
