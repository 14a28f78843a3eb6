// Measures drill performance: one simulated run, and complete drills of a small and a large HA pair on two cores.
//
//     benchmark_drill [run] [small] [large] [builder] [pairs]     default: all
//     benchmark_drill FOLDER...                                   the window's verdict on each saved cluster

#include "benchmarks/usage.h"
#include "cluster/nodes/headless_cluster.h"
#include "convert/cluster.h"
#include "convert/cluster_nodes.h"
#include "deploy/sources/source.h"
#include "drill/drill.h"
#include "host/world.h"
#include "verdict/judge.h"

#include <algorithm>
#include <cstdio>
#include <map>
#include <string>
#include <thread>
#include <vector>

using namespace halab;
using namespace std::chrono_literals;

namespace {

constexpr std::size_t cores = 2;

struct DeploymentSize {
    /// The numbers of scrape jobs, targets per job and rules. The two jobs and three rules for self-monitoring are not
    /// counted.
    int jobs, targetsPerJob, rules;
};
constexpr DeploymentSize smallPair{.jobs = 5, .targetsPerJob = 1, .rules = 6},
    largePair{.jobs = 6, .targetsPerJob = 5, .rules = 147};

constexpr char composeYaml[] = R"(services:
  prometheus:
    image: prom/prometheus:v3.5.0
    restart: always
    command: [--config.file=/conf/prometheus.yml, --storage.tsdb.path=/data]
    ports: ["${HERE}:9090:9090"]
    volumes: ["./conf:/conf:ro", "samples:/data"]
  alertmanager:
    image: prom/alertmanager:v0.33.1
    restart: always
    command:
    - --config.file=/conf/alertmanager.yml
    - --storage.path=/data
    - --cluster.advertise-address=${HERE}:9094
    - --cluster.peer=${THERE}:9094
    ports: ["${HERE}:9093:9093", "${HERE}:9094:9094/tcp", "${HERE}:9094:9094/udp"]
    volumes: ["./conf:/conf:ro", "silences:/data"]
volumes: {samples: {}, silences: {}}
)";

constexpr char alertmanagerYaml[] = R"(route:
  receiver: tickets
  group_by: [alertname]
  routes:
  - {matchers: [alertname=Alive], receiver: deadman, group_wait: 0s, group_interval: 1m, repeat_interval: 50s}
  - {matchers: [severity=page], receiver: phone}
receivers:
- {name: tickets, webhook_configs: [{url: "http://tickets.example:8080/"}]}
- {name: phone, webhook_configs: [{url: "http://phone.example:8080/"}]}
- {name: deadman, webhook_configs: [{url: "http://deadman.example:8080/", send_resolved: false}]}
)";

constexpr char prometheusBaseYaml[] = R"(global: {scrape_interval: 30s, evaluation_interval: 30s}
alerting: {alertmanagers: [{static_configs: [{targets: ["10.0.0.1:9093", "10.0.0.2:9093"]}]}]}
rule_files: [rules.yml]
scrape_configs:
- {job_name: prometheus, static_configs: [{targets: ["10.0.0.1:9090", "10.0.0.2:9090"]}]}
- {job_name: alertmanager, static_configs: [{targets: ["10.0.0.1:9093", "10.0.0.2:9093"]}]}
)";

constexpr char selfMonitoringRules[] = R"(groups:
- name: monitoring
  rules:
  - {alert: Alive, expr: vector(1)}
  - {alert: ServerAway, expr: 'up{job=~"prometheus|alertmanager"} == 0', for: 2m, labels: {severity: page}}
  - {alert: CannotNotify, expr: 'rate(alertmanager_notification_requests_failed_total[10m]) > 0', for: 1m}
)";

std::string scrapeJobsYaml(const DeploymentSize& size)
{
    std::string out;
    for (int job = 0; job < size.jobs; ++job) {
        const std::string name = "job" + std::to_string(job);
        out += "- job_name: " + name + "\n  static_configs:\n  - targets:\n";
        for (int target = 0; target < size.targetsPerJob; ++target)
            out += "    - " + name + "-" + std::to_string(target) + ".example:9100\n";
    }
    return out;
}

/// Generates the alerting rules. The first rule of each job fires when one of its targets is down.
std::string ruleGroupsYaml(const DeploymentSize& size)
{
    constexpr int rulesPerGroup = 15;
    std::string out;
    for (int rule = 0; rule < size.rules; ++rule) {
        const std::string number = std::to_string(rule), job = "{job=\"job" + std::to_string(rule % size.jobs) + "\"}";
        if (rule % rulesPerGroup == 0)
            out += "- name: from-" + number + "\n  rules:\n";
        out += "  - alert: Trouble" + number + "\n    expr: " +
            (rule < size.jobs ? "up" + job + " == 0"
                              : "sum by (instance) (rate(errors_" + number + "_total" + job +
                        "[5m])) / sum by (instance) (rate(requests_total" + job + "[5m])) > 0.05") +
            "\n    for: 2m\n    labels: {severity: " + (rule % 2 == 0 ? "page" : "ticket") +
            "}\n    annotations: {summary: '{{ $labels.instance }} is at {{ $value | humanize }}'}\n";
    }
    return out;
}

Result<drill::DrillCluster> makeDrillCluster(const DeploymentSize& size)
{
    const std::map<std::string, std::string> files{{"compose.yaml", composeYaml},
        {"one.env", "HERE=10.0.0.1\nTHERE=10.0.0.2\n"}, {"two.env", "HERE=10.0.0.2\nTHERE=10.0.0.1\n"},
        {"conf/alertmanager.yml", alertmanagerYaml}, {"conf/prometheus.yml", prometheusBaseYaml + scrapeJobsYaml(size)},
        {"conf/rules.yml", selfMonitoringRules + ruleGroupsYaml(size)}};
    const auto nodes = convert::makeClusterNodes(deploy::readDeployment(files).deployment);
    HALAB_TRY(nodes);
    if (nodes->nodeNameByServer.size() != 4)
        return fail(ErrorKind::Internal, "the files were not read as two pairs");
    return drill::DrillCluster{.nodes = nodes->nodes, .site = nodes->site, .notes = convert::textsOf(nodes->notes)};
}

/// Simulates twenty minutes in which a target and then an Alertmanager are killed.
Status simulateOneRun(const drill::DrillCluster& cluster)
{
    lab::HeadlessCluster stage(cluster.nodes, cluster.site);
    HALAB_TRY(stage.start());
    for (const auto kind : {lab::NodeKind::Target, lab::NodeKind::Alertmanager}) {
        stage.advanceTime(2min);
        HALAB_TRY(
            stage.fleet().kill(std::ranges::find(cluster.nodes, kind, &lab::NodeSpec::kind)->name, lab::Actor::Lab));
    }
    stage.advanceTime(16min);
    return {};
}

Status measureRun()
{
    const auto cluster = makeDrillCluster(smallPair);
    HALAB_TRY(cluster);
    std::vector<double> times;
    for (int i = 0; i < 7; ++i) {
        const auto before = benchmark::usageNow();
        HALAB_TRY(simulateOneRun(*cluster));
        times.push_back(benchmark::usageNow().cpu - before.cpu);
    }
    std::ranges::sort(times);
    std::printf("one run of 20 minutes, small pair: %.2f s of processor time (%.2f to %.2f)\n", times[times.size() / 2],
        times.front(), times.back());
    return {};
}

Status measureDrill(const char* label, const DeploymentSize& size, int failures)
{
    const auto cluster = makeDrillCluster(size);
    HALAB_TRY(cluster);
    const auto self = benchmark::usageNow(), children = benchmark::usageNow(RUSAGE_CHILDREN);
    drill::Drill drill(*cluster, {.simultaneousFailures = failures, .cores = cores});
    drill.finish();
    const auto selfAfter = benchmark::usageNow(), childrenAfter = benchmark::usageNow(RUSAGE_CHILDREN);
    const auto report = drill.report();
    if (!report.isComplete || report.outcome == drill::DrillReport::Outcome::NotEvaluated)
        return fail(ErrorKind::Internal, report.headline);
    std::printf("%s: %zu runs in %.1f s, %.1f s of processor time\n", label, report.runs, selfAfter.wall - self.wall,
        selfAfter.cpu - self.cpu + childrenAfter.cpu - children.cpu);
    return {};
}

/// Drills `input` as the window does: on a worker thread, so that no run can fork, and with causes.
Status measureWindowDrill(const std::string& title, Result<verdict::DrillInput> input, verdict::JudgeDepth depth)
{
    HALAB_TRY(input);
    drill::DrillOptions options = optionsFor(depth);
    options.cores = cores;
    const auto before = benchmark::usageNow();
    verdict::DeploymentDrill drill(std::move(*input), options);
    std::thread([&] { drill.finish(); }).join();
    const auto after = benchmark::usageNow();
    std::printf("%s, as in the window: %zu runs in %.1f s, %.1f s of processor time\n", title.c_str(),
        drill.completedRunCount(), after.wall - before.wall, after.cpu - before.cpu);
    return {};
}

/// Prints an upper bound of the peak memory use: shared pages are counted once per process.
void printMemory()
{
    rusage self{}, largestChild{};
    ::getrusage(RUSAGE_SELF, &self);
    ::getrusage(RUSAGE_CHILDREN, &largestChild);
    std::printf(
        "memory: at most %ld MB\n", (self.ru_maxrss + static_cast<long>(cores) * largestChild.ru_maxrss) / 1024);
}

Status runBenchmark(const std::string& part)
{
    if (part == "run")
        return measureRun();
    if (part == "small")
        return measureDrill("all single failures, small pair", smallPair, 1);
    if (part == "large")
        return measureDrill("the same with 150 rules and 30 targets", largePair, 1);
    if (part == "builder")
        return measureWindowDrill("the builder's pair",
            verdict::loadLabDrillInput(convert::buildCluster({.machines = 2}).files), verdict::JudgeDepth::EachMoment);
    if (part == "pairs")
        return measureDrill("pairs of failures, small pair", smallPair, 2);
    return measureWindowDrill(
        part, verdict::loadLabDrillInput(makeMachineHost()->host().disk(), part), verdict::JudgeDepth::EachFailure);
}

} // namespace

int main(int count, char** arguments)
{
    std::vector<std::string> parts(arguments + 1, arguments + count);
    if (parts.empty())
        parts = {"run", "small", "large", "builder", "pairs"};
    for (const auto& part : parts) {
        if (const Status measured = runBenchmark(part); !measured) {
            std::fprintf(stderr, "benchmark_drill: %s\n", measured.error().toString().c_str());
            return 1;
        }
    }
    printMemory();
    return 0;
}
