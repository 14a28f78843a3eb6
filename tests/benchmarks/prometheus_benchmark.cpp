// One Prometheus of ours beside the real ones: the same samples by remote write, then the same questions over HTTP, in
// one run. Needs `prometheus` in PATH; 3.5 is measured, too, where HALAB_ORIGINALS has it (sid/usr/bin). Our program is
// build/install/bin/halab or the path given, and answers as 3.5 with HALAB_LIKE=3.5.

#include "benchmarks/child_process.h"
#include "support/http_connection.h"
#include "support/written_series.h"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace {

using namespace halab::benchmark;
using halab::test::HttpConnection;
using halab::test::WrittenSeries;

struct Side {
    const char* name = "";
    int port = 0;
    std::optional<ChildProcess> process;
};

struct Row {
    const char* name;
    std::string expression;
    int steps; ///< of half a minute; 1: an instant query; 0: `name` is a page, and the expression a selector or empty
};

/// What one program needed.
struct Cost {
    double wall = 0, cpu = 0;
};

class Bench {
public:
    explicit Bench(const std::string& halab)
    {
        m_folder.write("empty.yml", "");
        const char* originals = std::getenv("HALAB_ORIGINALS");
        const char* like = std::getenv("HALAB_LIKE");
        const std::string newest = std::string(originals ? originals : "") + "/sid/usr/bin/prometheus";
        std::vector<std::pair<const char*, std::vector<std::string>>> programs{
            {"halab", {halab, "prometheus", std::string("--like=") + (like ? like : "2.42")}},
            {"2.42", {"prometheus"}}};
        if (std::filesystem::exists(newest))
            programs.push_back({"3.5", {newest}});
        for (auto& [name, command] : programs) {
            auto& side = m_sides.emplace_back();
            side.name = name;
            side.port = freePort();
            command.insert(command.end(),
                {"--config.file=empty.yml", "--web.listen-address=127.0.0.1:" + std::to_string(side.port),
                    "--web.enable-remote-write-receiver", std::string("--storage.tsdb.path=") + side.name});
            side.process.emplace(command, m_folder.path(), side.name);
            side.process->waitUntilReady(side.port);
        }
        m_isModern = like != nullptr && std::string(like) == "3.5" && m_sides.size() > 2;
        m_now = static_cast<std::int64_t>(std::time(nullptr)) / 60 * 60'000;
    }

    void load()
    {
        makeSeries();
        std::size_t samples = 0;
        for (const auto& request : m_requests)
            samples += request.second;
        std::vector<Cost> costs;
        std::vector<Cost> resident;
        for (auto& side : m_sides) {
            HttpConnection connection(side.port);
            const double before = side.process->cpuSeconds();
            const auto begun = std::chrono::steady_clock::now();
            for (const auto& [body, count] : m_requests)
                if (connection.ask("POST", "/api/v1/write", halab::test::remoteWriteHeaders, body).status != 204)
                    std::printf("%s refuses a write\n", side.name);
            costs.push_back({secondsSince(begun) * 1e9 / static_cast<double>(samples),
                (side.process->cpuSeconds() - before) * 1e9 / static_cast<double>(samples)});
            const auto memory = static_cast<double>(side.process->memory().resident);
            resident.push_back({memory, memory});
        }
        print("remote write, a sample", "ns", costs);
        print("resident memory after loading", "MB", resident);
    }

    /// Turn by turn, so that a busy moment is everybody's.
    void ask(const Row& row)
    {
        constexpr int times = 31;
        struct Asked {
            explicit Asked(int port) : connection(port) {}
            HttpConnection connection;
            std::vector<double> walls;
            double before = 0, cpu = 0;
            std::string answer;
        };
        std::vector<std::unique_ptr<Asked>> asked;
        for (const auto& side : m_sides)
            asked.push_back(std::make_unique<Asked>(side.port));
        for (int n = 0; n < times; ++n)
            for (std::size_t i = 0; i < m_sides.size(); ++i) {
                auto& one = *asked[i];
                one.before = m_sides[i].process->cpuSeconds();
                const auto begun = std::chrono::steady_clock::now();
                one.answer = one.connection.get(target(row)).body;
                one.walls.push_back(secondsSince(begun) * 1e3);
                one.cpu += m_sides[i].process->cpuSeconds() - one.before;
            }
        std::vector<Cost> costs;
        costs.reserve(asked.size());
        for (const auto& one : asked)
            costs.push_back({middle(one->walls), one->cpu * 1e3 / times});
        print(row.steps == 0 ? row.name + (" " + row.expression) : row.name, "ms", costs);
        if (const auto &ours = asked[0]->answer, &real = asked[m_isModern ? 2 : 1]->answer; ours.size() != real.size())
            std::printf("  the answers differ: %.200s\n                      %.200s\n", ours.c_str(), real.c_str());
    }

    void head() const
    {
        std::printf("%-42s %10s", "", "halab");
        for (std::size_t i = 1; i < m_sides.size(); ++i)
            std::printf("   %10s %6s %6s", m_sides[i].name, "ratio", "of cpu");
        std::printf("\n");
    }

private:
    static double secondsSince(std::chrono::steady_clock::time_point begun)
    {
        return std::chrono::duration<double>(std::chrono::steady_clock::now() - begun).count();
    }
    static double middle(std::vector<double> values)
    {
        std::sort(values.begin(), values.end());
        return values[values.size() / 2];
    }
    static void print(const std::string& name, const char* unit, const std::vector<Cost>& costs)
    {
        const auto& ours = costs.front();
        std::printf("%-42s %7.2f %-2s", name.c_str(), ours.wall, unit);
        for (std::size_t i = 1; i < costs.size(); ++i)
            std::printf(
                "   %7.2f %-2s %6.2f %6.2f", costs[i].wall, unit, ours.wall / costs[i].wall, ours.cpu / costs[i].cpu);
        std::printf("\n");
        std::fflush(stdout);
    }

    std::string target(const Row& row) const
    {
        const auto end = std::to_string(m_now / 1000);
        if (row.steps == 0)
            return row.name + (row.expression.empty() ? "" : "?match[]=" + halab::test::percentEncoded(row.expression));
        const auto query = "query=" + halab::test::percentEncoded(row.expression);
        if (row.steps == 1)
            return "/api/v1/query?" + query + "&time=" + end;
        return "/api/v1/query_range?" + query + "&step=30&end=" + end +
            "&start=" + std::to_string(m_now / 1000 - 30 * (row.steps - 1));
    }

    void add(WrittenSeries series, int samples)
    {
        std::sort(series.labels.begin(), series.labels.end());
        for (int i = samples - 1; i >= 0; --i)
            series.samples.emplace_back(m_now - i * 15'000,
                static_cast<double>((samples - i) * (m_made % 97)) + 0.5 * static_cast<double>(m_made % 7));
        ++m_made;
        m_pending.push_back(std::move(series));
        m_pendingSamples += static_cast<std::size_t>(samples);
        if (m_pending.size() == 500)
            flush();
    }

    void flush()
    {
        m_requests.emplace_back(halab::test::snappyCompressed(halab::test::writeRequest(m_pending)), m_pendingSamples);
        m_pending.clear();
        m_pendingSamples = 0;
    }

    void makeSeries()
    {
        const auto labels = [](const std::string& name, int i) {
            WrittenSeries series;
            series.labels = {{"__name__", name}, {"job", "job-" + std::to_string(i % 10)},
                {"instance", "host-" + std::to_string(i % 1000) + ":9100"},
                {"path", "/api/v1/things/" + std::to_string(i)}, {"method", i % 2 == 0 ? "GET" : "POST"},
                {"code", "200"}};
            return series;
        };
        for (int i = 0; i < 100'000; ++i)
            add(labels("big_metric_" + std::to_string(i % 100), i), 12);
        for (int i = 0; i < 50'000; ++i)
            add(labels("wide_total", i), 20);
        for (int i = 0; i < 1000; ++i) {
            add(labels("left_total", i), 140);
            add(labels("right_total", i), 140);
        }
        if (!m_pending.empty())
            flush();
    }

    TemporaryFolder m_folder;
    std::vector<Side> m_sides;
    std::int64_t m_now = 0;
    bool m_isModern = false; ///< ours answers as the 3.5 beside it
    std::vector<WrittenSeries> m_pending;
    std::size_t m_pendingSamples = 0, m_made = 0;
    std::vector<std::pair<std::string, std::size_t>> m_requests; ///< body and samples
};

} // namespace

int main(int argc, char** argv)
{
    Bench bench(std::filesystem::absolute(argc > 1 ? argv[1] : "build/install/bin/halab").string());
    bench.head();
    bench.load();
    for (const Row& row :
        std::vector<Row>{{"/federate", "left_total", 0}, // first, because it shows what is younger than five minutes
            {"/api/v1/series", "left_total", 0}, {"/api/v1/labels", "", 0}, {"/api/v1/labels", "wide_total", 0},
            {"/api/v1/label/instance/values", "", 0}, {"/api/v1/label/path/values", "", 0},
            {"count, 100k series by a pattern of names", "count({__name__=~\"big_metric_.*\"})", 1},
            {"topk(10), 50k series", "topk(10, wide_total)", 1},
            {"sum by (rate), 50k series", "sum by (job) (rate(wide_total[5m]))", 1},
            {"sum by (rate of a minute), 50k series", "sum by (method) (rate(wide_total[1m]))", 1},
            {"rate, 1k series", "rate(left_total[5m])", 1},
            {"join, 1k x 1k", "left_total + on (instance, path) right_total", 1},
            {"sum(rate), 1k series, 60 steps", "sum(rate(left_total[5m]))", 60},
            {"one series by its labels", "left_total{path=\"/api/v1/things/7\"}", 1}})
        bench.ask(row);
    return 0;
}
