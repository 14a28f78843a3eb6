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
    FileSource(FileDiscovery config, TargetSourceContext context);
    ~FileSource() override;
    FileSource(const FileSource&) = delete;
    FileSource& operator=(const FileSource&) = delete;

    void start() override { scanFiles(true); }
    void poll() override;

private:
    /// The state of a file when it was last read.
    struct FileState {
        RealFile fileInfo;
        std::uint64_t contentHash = 0;
        /// The Unix modification time of the last version that was parsed successfully, or 0 if there is none.
        double mtimeSeconds = 0;
    };

    /// Reads the matching files that have changed, or all of them if `force` is true.
    void scanFiles(bool force);
    /// Reads `file` if it has changed or `force` is true, and records its state in `states`.
    void readFile(const std::string& file, bool force, std::map<std::string, FileState>& states);
    Result<std::vector<TargetGroup>> parseTargets(const std::string& file, std::string_view text) const;
    void updateMtimeMetrics() const;
    void dropFileTargets(const std::string& file) const;

    FileDiscovery m_config;
    std::map<std::string, FileState> m_fileStates;
    Duration m_lastFullScanAt{}; ///< When all files were last read, as a value of Clock::elapsed().
};

} // namespace halab::prometheus
