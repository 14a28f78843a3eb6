#include "exposition/program_metrics.h"

namespace halab::exposition {

void declareProcessMetrics(Host& host, Registry& metrics, bool includeNetworkMetrics)
{
    const auto declare = [&](const char* type, const char* name, const char* help, double ProcessFigures::*figure) {
        metrics.collect(type, name, help, {}, [&host, figure] {
            return std::vector<std::pair<LabelValues, double>>{{{}, host.process().*figure}};
        });
    };
    declare("counter", "process_cpu_seconds_total", "Total user and system CPU time spent in seconds.",
        &ProcessFigures::cpuSeconds);
    declare("gauge", "process_max_fds", "Maximum number of open file descriptors.", &ProcessFigures::descriptorsMax);
    declare("gauge", "process_open_fds", "Number of open file descriptors.", &ProcessFigures::openDescriptors);
    declare("gauge", "process_resident_memory_bytes", "Resident memory size in bytes.", &ProcessFigures::residentBytes);
    declare("gauge", "process_virtual_memory_bytes", "Virtual memory size in bytes.", &ProcessFigures::virtualBytes);
    declare("gauge", "process_virtual_memory_max_bytes", "Maximum amount of virtual memory available in bytes.",
        &ProcessFigures::virtualBytesMax);
    if (includeNetworkMetrics) {
        declare("counter", "process_network_receive_bytes_total",
            "Number of bytes received by the process over the network.", &ProcessFigures::receivedBytes);
        declare("counter", "process_network_transmit_bytes_total",
            "Number of bytes sent by the process over the network.", &ProcessFigures::sentBytes);
    }
    metrics.gauge("process_start_time_seconds", "Start time of the process since unix epoch in seconds.")
        .set(static_cast<double>(unixMilliseconds(host.clock().now())) / 1000);
}

Scalar& declareScrapeCounter(Registry& metrics)
{
    const auto scrapes = [&](const char* code) -> Scalar& {
        return metrics.counter(
            "promhttp_metric_handler_requests_total", "Total number of scrapes by HTTP status code.", {"code"}, {code});
    };
    scrapes("500"); // which no scrape of ours ends with
    scrapes("503");
    metrics.gauge("promhttp_metric_handler_requests_in_flight", "Current number of scrapes being served.").set(1);
    return scrapes("200");
}

} // namespace halab::exposition
