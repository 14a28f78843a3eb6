#pragma once

// Implements file_sd_configs, which reads targets from JSON or YAML files (Prometheus' discovery/file). Prometheus
// watches the files and forwards changes every five seconds. This class polls the files just before changes are
// forwarded.

#include "prometheus/discovery/source.h"

#include <map>
#include <string>
#include <vector>

namespace halab::prometheus {

class FileSource final : public TargetSource {
public:
    FileSource(FileDiscovery config, SourceSetting setting);
    ~FileSource() override;
    FileSource(const FileSource&) = delete;
    FileSource& operator=(const FileSource&) = delete;

    void start() override { look(true); }
    void lookAgain() override;

private:
    /// The state of a file when it was last read.
    struct Seen {
        RealFile real;
        std::uint64_t hash = 0;
        /// The Unix modification time of the last version that was parsed successfully, or 0 if there is none.
        double changedAt = 0;
    };

    /// Reads the matching files that have changed, or all of them if `force` is true.
    void look(bool readsAll);
    /// Reads `file` if it has changed or `force` is true, and records its state in `states`.
    void read(const std::string& file, bool readsAll, std::map<std::string, Seen>& seen);
    Result<std::vector<TargetGroup>> targetsIn(const std::string& file, std::string_view text) const;
    void tellTimes() const;
    void forget(const std::string& file) const;

    FileDiscovery m_config;
    std::map<std::string, Seen> m_seen;
    Duration m_readAt{}; ///< in elapsed time
};

} // namespace halab::prometheus
