// What a scrape costs, a sample: one Prometheus of ours and then the real one get the same page every second, in both
// exposition formats. From the bytes on the socket to the samples in storage and log; processor time of the process.
//
//     benchmark_scrape [HALAB]
//
// Needs `prometheus` in PATH; 3.5 is measured, too, where HALAB_ORIGINALS has it, and ours then answers as that. Our
// program is build/install/bin/halab or the path given.

#include "benchmarks/child_process.h"
#include "oracle/exposition/body_server.h"

#include <array>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <string>
#include <thread>
#include <vector>

namespace {

using namespace halab::benchmark;
using halab::test::BodyServer;
using halab::test::ExpositionBody;

constexpr int seriesCount = 50'000, scrapes = 20;

ExpositionBody textPage()
{
    std::string page = "# HELP http_requests_total Total number of requests.\n# TYPE http_requests_total counter\n";
    for (int i = 0; i < seriesCount; ++i)
        page += "http_requests_total{handler=\"/api/v1/query_range\",method=\"GET\",code=\"200\",route=\"" +
            std::to_string(i) + "\"} " + std::to_string(i * 17) + ".5\n";
    return {"text/plain; version=0.0.4", page};
}

ExpositionBody openMetricsPage()
{
    std::string page = "# TYPE http_request_seconds histogram\n";
    for (int i = 0; i < seriesCount; ++i)
        page += "http_request_seconds_bucket{handler=\"/api/v1/query_range\",method=\"GET\",code=\"200\",le=\"" +
            std::to_string(i) + ".0\"} " + std::to_string(i * 17) +
            " # {trace_id=\"4bf92f3577b34da6\"} 0.67 1520879607.789\n";
    return {"application/openmetrics-text; version=1.0.0", page + "# EOF\n"};
}

/// Nanoseconds of the process for a sample of a series that it knows.
double costOf(const std::vector<std::string>& program, const std::string& name, BodyServer& target)
{
    const TemporaryFolder folder;
    folder.write("prometheus.yml",
        "global: {scrape_interval: 1s}\n"
        "scrape_configs: [{job_name: page, metrics_path: /0, params: {who: [" +
            name + "]}, static_configs: [{targets: ['127.0.0.1:" + std::to_string(target.port()) + "']}]}]\n");
    const int port = freePort();
    auto command = program;
    command.insert(command.end(),
        {"--config.file=prometheus.yml", "--storage.tsdb.path=data", "--enable-feature=exemplar-storage",
            "--web.listen-address=127.0.0.1:" + std::to_string(port)});
    ChildProcess process(command, folder.path(), name);
    process.waitUntilReady(port);
    const auto cpuAfter = [&](int asked) {
        while (target.leastAsked(name) < asked)
            std::this_thread::sleep_for(std::chrono::milliseconds{20});
        std::this_thread::sleep_for(std::chrono::milliseconds{500}); // what was asked for is read and stored
        return process.cpuSeconds();
    };
    const double before = cpuAfter(3);
    return (cpuAfter(3 + scrapes) - before) * 1e9 / scrapes / seriesCount;
}

} // namespace

int main(int argc, char** argv)
{
    const auto halab = std::filesystem::absolute(argc > 1 ? argv[1] : "build/install/bin/halab").string();
    BodyServer target;
    const char* originals = std::getenv("HALAB_ORIGINALS");
    const auto newest = std::string(originals ? originals : "") + "/sid/usr/bin/prometheus";
    const bool hasNewest = std::filesystem::exists(newest);
    std::printf("%-46s %9s %9s    %6s", "processor time of a scrape, a sample", "halab", "2.42", "ratio");
    std::printf(hasNewest ? " %9s    %6s\n" : "\n", "3.5", "ratio");
    for (const auto& [name, page] :
        {std::pair{"text", textPage()}, std::pair{"OpenMetrics with exemplars", openMetricsPage()}}) {
        target.serve({page});
        const double ours = costOf({halab, "prometheus"}, "halab", target);
        const double real = costOf({"prometheus"}, "real", target);
        std::printf("%-46s %9.0f %9.0f ns %6.2f", name, ours, real, ours / real);
        if (hasNewest) {
            const double modern = costOf({halab, "prometheus", "--like=3.5"}, "modern", target);
            const double newer = costOf({newest}, "newest", target);
            std::printf(" %9.0f ns %6.2f", newer, modern / newer);
        }
        std::printf("\n");
        std::fflush(stdout);
    }
    return 0;
}
