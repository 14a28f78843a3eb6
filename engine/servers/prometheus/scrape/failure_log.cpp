#include "prometheus/scrape/failure_log.h"

#include "base/json.h"
#include "base/rfc3339.h"

namespace halab::prometheus {

ScrapeFailureLog::ScrapeFailureLog(Host& host, const std::string& path, std::string job)
    : m_host(host)
    , m_job(std::move(job))
{
    auto file = host.disk().openAppend(path);
    if (file)
        m_file = std::move(*file);
    else
        host.trace().log("error", "scrape manager", "Cannot open the log of failed scrapes",
            {{"scrape_pool", m_job}, {"file", path}, {"err", file.error().message}});
}

void ScrapeFailureLog::write(const std::string& target, const std::string& error)
{
    if (!m_file)
        return;
    json::Writer line;
    line.beginObject()
        .field("time", formatRfc3339Nano(m_host.clock().now()))
        .field("level", "ERROR")
        .field("source", "scrape manager")
        .field("msg", error)
        .field("job_name", m_job)
        .field("target", target)
        .endObject();
    if (const auto written = m_file->append(line.take() + "\n"); !written) {
        m_host.trace().log("error", "scrape manager", "Cannot write the log of failed scrapes",
            {{"scrape_pool", m_job}, {"err", written.error().message}});
        m_file.reset();
    }
}

} // namespace halab::prometheus
