// What reading a page costs for each sample, next to the real parser's figure (298 ns with labels, of client data like
// the first page's, on a like machine), and what a scrape of 10,000 known series costs.
//
//     benchmark_exposition
//     benchmark_exposition real     beside the real parser in the same run, as promtool's import uses it

#include "benchmarks/child_process.h"
#include "benchmarks/usage.h"
#include "exposition/parser.h"
#include "host/world.h"
#include "prometheus/scrape/ingestion.h"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <functional>
#include <string>
#include <vector>

using namespace halab;
using exposition::EntryKind;
using exposition::Format;

namespace {

constexpr double realParse = 298; ///< nanoseconds, Next and Metric of Prometheus 2.42
constexpr int seriesCount = 10'000;

std::string textPage()
{
    std::string page;
    for (int i = 0; i < seriesCount; ++i) {
        if (i % 10 == 0)
            page += "# HELP http_requests_total Total number of requests.\n# TYPE http_requests_total counter\n";
        page += "http_requests_total{handler=\"/api/v1/query_range\",method=\"GET\",code=\"200\",instance=\"web-"
            + std::to_string(i) + "\"} " + std::to_string(i * 17) + ".5\n";
    }
    return page;
}

std::string openMetricsPage()
{
    std::string page = "# TYPE http_request_seconds histogram\n";
    for (int i = 0; i < seriesCount; ++i)
        page += "http_request_seconds_bucket{handler=\"/api/v1/query_range\",method=\"GET\",code=\"200\",le=\""
            + std::to_string(i) + ".0\"} " + std::to_string(i * 17) + " # {trace_id=\"4bf92f3577b34da6\"} 0.67 1520879607.789\n";
    return page + "# EOF\n";
}

/// Nanoseconds of this thread: other work on the machine matters less.
double processorTime()
{
    timespec time{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return static_cast<double>(time.tv_sec) * 1e9 + static_cast<double>(time.tv_nsec);
}

/// Nanoseconds of the processor for a sample, the best of several runs.
double best(int runs, const std::function<std::size_t()>& run)
{
    double least = 1e12;
    for (int i = 0; i < runs; ++i) {
        const double start = processorTime();
        const std::size_t samples = run();
        least = std::min(least, (processorTime() - start) / static_cast<double>(samples));
    }
    return least;
}

std::size_t walk(const std::string& page, Format format, bool withLabels)
{
    const auto parser = exposition::makeParser(page, format);
    std::size_t samples = 0;
    while (true) {
        const auto kind = parser->next();
        if (!kind || *kind == EntryKind::End)
            return samples;
        if (*kind != EntryKind::Series)
            continue;
        ++samples;
        if (withLabels && parser->labels().empty())
            return samples;
    }
}

void row(const char* what, double nanoseconds)
{
    std::printf("%-52s %8.1f ns   %.2f of %.0f ns\n", what, nanoseconds, nanoseconds / realParse, realParse);
}

/// Everything that stands between a body and the head, the head's own work included.
void scrape(const std::string& page)
{
    const auto world = makeSimulatedWorld({});
    Host& host = world->addHost({.name = "p", .publishedPorts = {}, .mountedFiles = {}});
    const prometheus::Options options{prometheus::defaultRelease()};
    tsdb::Head head;
    promql::Engine engine{promql::EngineOptions{.semantics = promql::Semantics::v2_42}};
    exposition::Registry registry;
    http::Client client(host);
    prometheus::ScrapeCauses causes;
    prometheus::Services services{host, options, head, engine, registry, client, causes};
    prometheus::ScrapeMetrics metrics(registry, prometheus::defaultRelease());
    prometheus::ScrapeConfig config;
    config.jobName = "page";
    config.scrapeInterval = config.scrapeTimeout = std::chrono::seconds{10};
    const auto built = prometheus::buildTarget(config, {}, "page:80", prometheus::defaultRelease());
    prometheus::Ingestion ingestion(services, metrics, std::make_shared<prometheus::ScrapeConfig>(config), built->target,
        std::make_shared<prometheus::ScrapeCache>());
    std::int64_t t = unixMilliseconds(host.clock().now());
    const auto once = [&]() -> std::size_t {
        tsdb::Appender appender = head.appender();
        prometheus::IngestCounts counts;
        (void)ingestion.append(appender, page, Format::Text, t += 10, counts);
        (void)appender.commit();
        return counts.total;
    };
    std::printf("%-52s %8.1f ns\n", "scrape, all series new, commit included", best(1, once));
    std::printf("%-52s %8.1f ns\n", "scrape, all series known, commit included", best(50, once));
    const auto uncommitted = [&]() -> std::size_t {
        tsdb::Appender appender = head.appender();
        prometheus::IngestCounts counts;
        (void)ingestion.append(appender, page, Format::Text, t += 10, counts);
        appender.rollback();
        return counts.total;
    };
    std::printf("%-52s %8.1f ns\n", "scrape, all series known, rolled back", best(50, uncommitted));
}

/// Samples of one block of two hours, and behind them one in each of the blocks that follow.
std::string importedPage(int samples, int blocks, bool withExemplars)
{
    constexpr int start = 1'699'999'200, block = 7200;
    std::string page = "# TYPE http_request_seconds histogram\n";
    for (int i = 0; i < samples; ++i)
        page += "http_request_seconds_bucket{handler=\"/api/v1/query_range\",method=\"GET\",code=\"200\",le=\""
            + std::to_string(i) + ".0\"} " + std::to_string(i * 17) + " " + std::to_string(start)
            + (withExemplars ? " # {trace_id=\"4bf92f3577b34da6\"} 0.67 1520879607.789\n" : "\n");
    for (int i = 1; i < blocks; ++i)
        page += "http_request_seconds_bucket{le=\"last\"} 1 " + std::to_string(start + i * block) + "\n";
    return page + "# EOF\n";
}

/// Seconds of the processor that promtool needs to make blocks of a page.
double importCost(const benchmark::TemporaryFolder& folder, const std::string& page)
{
    folder.write("page", page);
    const auto command = "cd " + folder.path()
        + " && rm -rf out && GOMAXPROCS=1 GOGC=off promtool tsdb create-blocks-from openmetrics -q page out >/dev/null";
    double least = 1e12;
    for (int i = 0; i < 3; ++i) {
        const double before = benchmark::usageNow(RUSAGE_CHILDREN).cpu;
        if (std::system(command.c_str()) != 0)
            std::exit(1);
        least = std::min(least, benchmark::usageNow(RUSAGE_CHILDREN).cpu - before);
    }
    return least;
}

/// For each block promtool walks over the whole page, without asking for the labels of what is not in it: what more
/// blocks cost with many samples, and not with one, is that walk.
void besideTheRealParser(bool withExemplars)
{
    constexpr int samples = 20'000, few = 5, many = 25;
    const benchmark::TemporaryFolder folder;
    const auto moreBlocks = [&](int count) {
        return importCost(folder, importedPage(count, many, withExemplars)) - importCost(folder, importedPage(count, few, withExemplars));
    };
    const double real = (moreBlocks(samples) - moreBlocks(1)) / (many - few) / samples * 1e9;
    const auto page = importedPage(samples, 1, withExemplars);
    std::printf("OpenMetrics with times%s: the real parser's walk without labels %.0f ns\n",
        withExemplars ? " and exemplars" : "", real);
    for (const bool withLabels : {false, true}) {
        const double ours = best(50, [&] { return walk(page, Format::OpenMetrics, withLabels); });
        std::printf("    ours %s labels %.0f ns, ratio %.2f\n", withLabels ? "with" : "without", ours, ours / real);
    }
}

} // namespace

int main(int argc, char** argv)
{
    if (argc > 1 && std::string_view(argv[1]) == "real") {
        besideTheRealParser(false);
        besideTheRealParser(true);
        return 0;
    }
    const std::string text = textPage(), openMetrics = openMetricsPage();
    std::printf("a sample, best of many runs over %d of them\n", seriesCount);
    row("text, labels not asked for", best(50, [&] { return walk(text, Format::Text, false); }));
    row("text, with labels", best(50, [&] { return walk(text, Format::Text, true); }));
    row("OpenMetrics with exemplars, labels not asked for", best(50, [&] { return walk(openMetrics, Format::OpenMetrics, false); }));
    row("OpenMetrics with exemplars, with labels", best(50, [&] { return walk(openMetrics, Format::OpenMetrics, true); }));
    scrape(text);
    return 0;
}
