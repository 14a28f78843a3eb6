#pragma once

// Writes scrape_failure_log_file, which has one line of JSON for each failed scrape request.

#include "host/host.h"

#include <memory>
#include <string>

namespace halab::prometheus {

class ScrapeFailureLog {
public:
    /// Opens the file for appending. If that fails, the error goes to the node's log and write() does nothing.
    ScrapeFailureLog(Host& host, const std::string& path, std::string job);

    void write(const std::string& target, const std::string& error);

private:
    Host& m_host;
    std::string m_job;
    std::unique_ptr<AppendFile> m_file;
};

} // namespace halab::prometheus
