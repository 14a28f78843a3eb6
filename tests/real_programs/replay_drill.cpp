// Checks that the findings of a simulated drill also occur with the real programs. It drills a deployment in the
// simulated world, then replays the run of each avoidable finding with the real programs. The notifications of each
// replay are compared with those of a real run without failures.
//
//   replay_drill --binaries=FOLDER [--faster=5] [--failures=2] [--kind=KIND]... [--name=NAME]... FOLDER
//
//   --binaries  folder with Prometheus 3.5 and Alertmanager 0.33; the simulation emulates the same releases
//   --faster    divisor for intervals and timeouts; gossip probes and hard-coded waits are not scaled
//   --kind      drill only failures of this kind, such as kill or machine-off
//   --name      drill only failures of this node or machine
//
// All runs execute concurrently and take about four minutes. Failures are injected at the times that the simulation
// chose, so a finding that depends on exact timing may not reproduce. The evaluation needs the group of each
// notification, which only webhook receivers report.
//
// Exit code: 0 if every finding also breaks its promise with the real programs, 1 if not, 2 on an error or if there was
// nothing to replay.

#include "base/durations.h"
#include "base/edit/yaml_editor.h"
#include "base/rfc3339.h"
#include "base/text.h"
#include "cluster/design/link_settings.h"
#include "cluster/nodes/faults.h"
#include "cluster/nodes/fleet.h"
#include "cluster/nodes/link_fault_controller.h"
#include "cluster/nodes/names.h"
#include "convert/server_node.h"
#include "drill/drill.h"
#include "drill/promise_evaluator.h"
#include "drill/scheduled_actions.h"
#include "host/http/client.h"
#include "host/vocabulary.h"
#include "lint/server_facts.h"
#include "verdict/drill_input.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <iostream>
#include <list>

namespace {

using namespace halab;
using namespace std::chrono_literals;

/// Converts between drill time and the accelerated wall-clock time of the real programs.
struct ReplayTimeScale {
    /// The wall-clock time that corresponds to drill time 0.
    Time origin;
    int speedup = 1;

    Time toWallClock(Duration at) const { return origin + at / speedup; }
    Duration toDrillTime(Time at) const { return (at - origin) * speedup; }
    std::string formatScaled(Duration duration) const
    {
        return std::to_string(std::chrono::ceil<std::chrono::milliseconds>(duration / speedup).count()) + "ms";
    }
};

/// Returns `text` with the first capture group of each match of `pattern` replaced by `transform(capture)`.
template <class Transform>
std::string replaceCaptures(const std::string& text, const char* pattern, const Transform& transform)
{
    const auto input = QString::fromStdString(text);
    QString out;
    qsizetype copiedUpTo = 0;
    for (const auto& match : QRegularExpression(QLatin1String(pattern)).globalMatch(input)) {
        out += input.mid(copiedUpTo, match.capturedStart(1) - copiedUpTo);
        out += QString::fromStdString(transform(match.captured(1).toStdString()));
        copiedUpTo = match.capturedEnd(1);
    }
    return (out + input.mid(copiedUpTo)).toStdString();
}

/// Writes the default intervals and timeouts into a configuration that omits them, so that they can be scaled.
std::string withExplicitDefaults(const std::string& text, lab::NodeKind kind)
{
    auto file = edit::YamlEditor::open(text, "configuration");
    if (!file)
        return text;
    const auto setIfMissing = [&](const edit::YamlPath& map, const std::string& key, const std::string& value) {
        if (file->at(edit::operator/(map, key)) == nullptr)
            (void)file->addMembers(map, key + ": " + value, {});
    };
    if (kind == lab::NodeKind::Alertmanager) {
        setIfMissing({"route"}, "group_wait", "30s");
        setIfMissing({"route"}, "group_interval", "5m");
        setIfMissing({"route"}, "repeat_interval", "4h");
    } else {
        setIfMissing({"global"}, "scrape_interval", "1m");
        setIfMissing({"global"}, "evaluation_interval", "1m");
        for (std::size_t i = 0; file->at({"alerting", "alertmanagers", std::to_string(i)}) != nullptr; ++i)
            setIfMissing({"alerting", "alertmanagers", std::to_string(i)}, "timeout", "10s");
    }
    return edit::textOf(file->lines());
}

/// Scales the durations in the node's files and flags, and converts the start times of test alerts to wall-clock time.
void scaleNodeTiming(lab::NodeSpec& node, const ReplayTimeScale& timeScale)
{
    const auto shorten = [&](const std::string& duration) {
        return timeScale.formatScaled(parseDuration(duration).value_or(0s));
    };
    const auto convertStartTime = [&](const std::string& seconds) { // the Unix time at which a test alert starts
        const Duration at = Time(std::chrono::seconds{std::stoll(seconds)}) - SimulatedOptions().start;
        return std::to_string(unixMilliseconds(timeScale.toWallClock(at)) / 1000);
    };
    const auto configuration = lab::flagValuesOf(node, "config.file");
    for (auto& [path, text] : node.files) {
        if (!configuration.empty() && path == configuration.back())
            text = withExplicitDefaults(text, node.kind);
        text = replaceCaptures(
            text, R"re((?:interval|timeout|for|group_wait|offset)"?: +"?((?:\d+(?:ms|[smhdw]))+)\b)re", shorten);
        text = replaceCaptures(
            replaceCaptures(text, R"(\[((?:\d+[smhdw])+)\])", shorten), R"(>= (\d{10}), 1\))", convertStartTime);
    }
    using FlagDefaults = std::vector<std::pair<std::string, Duration>>;
    const FlagDefaults prometheusDefaults{{"rules.alert.resend-delay", 1min}, {"rules.alert.for-grace-period", 10min}};
    const FlagDefaults alertmanagerDefaults{{"cluster.peer-timeout", 15s}, {"cluster.pushpull-interval", 1min},
        {"cluster.reconnect-interval", 10s}, {"cluster.gossip-interval", 200ms}, {"data.maintenance-interval", 15min}};
    for (const auto& [flag, defaultValue] :
        node.kind == lab::NodeKind::Prometheus ? prometheusDefaults : alertmanagerDefaults) {
        const auto given = lab::flagValuesOf(node, flag);
        convert::setFlag(node, flag,
            {timeScale.formatScaled(
                given.empty() ? defaultValue : parseGoDuration(given.back()).value_or(defaultValue))});
    }
}

bool isServer(const lab::NodeSpec& node)
{
    return node.kind == lab::NodeKind::Prometheus || node.kind == lab::NodeKind::Alertmanager;
}

/// Rewrites addresses so that the real programs can reach each other. In all files and arguments, a node's IP alias
/// becomes the node's name, and a mapped port becomes the internal port. Aliases named "localhost" are left unchanged.
void replaceAliasesWithNodeNames(std::vector<lab::NodeSpec>& nodes)
{
    for (const lab::NodeSpec& target : std::vector(nodes))
        for (const HostAlias& alias : lab::aliasesOf(target)) {
            if (alias.name == "localhost" || (alias.port == 0 && !lint::isIpLiteral(alias.name)))
                continue;
            const auto port = [](std::uint16_t number) { return ":" + (number == 0 ? "" : std::to_string(number)); };
            const std::string before = alias.name + port(alias.port);
            const std::string after = target.name + port(alias.inside == 0 ? alias.port : alias.inside);
            for (lab::NodeSpec& node : nodes) {
                for (auto& file : node.files)
                    replaceAll(file.second, before, after);
                for (std::string& argument : node.arguments)
                    replaceAll(argument, before, after);
            }
        }
}

/// Executes one drill run with the real programs, and records the notifications and silences.
class Replay {
public:
    Replay(std::unique_ptr<World> world, lab::Exercise exercise, drill::DrillRun run,
        std::vector<drill::ScheduledAction> actions, const ReplayTimeScale& timeScale)
        : m_exercise(std::move(exercise))
        , m_world(std::move(world))
        , m_clientHost(m_world->addHost({.name = "student"}))
        , m_client(m_clientHost)
        , m_fleet(*m_world, m_clientHost, m_exercise, [](const std::string& /*node*/) {})
        , m_wires(*m_world, m_clientHost)
        , m_run(std::move(run))
        , m_actions(std::move(actions))
        , m_timeScale(timeScale)
        , m_subscription(m_world->trace().subscribe([this](const Event& event) { onEvent(event); }))
    {
        m_result.failureEnd = m_run.failureEnd;
        m_result.end = m_run.end;
    }
    ~Replay() { m_world->trace().unsubscribe(m_subscription); }
    Replay(const Replay&) = delete;
    Replay& operator=(const Replay&) = delete;

    Status start()
    {
        for (const lab::NodeSpec& node : m_exercise.nodes) {
            HALAB_TRY(m_fleet.start(node.name, lab::Actor::Lab));
            if (node.kind == lab::NodeKind::Alertmanager) // cluster position follows the start order
                m_world->runUntil([] { return false; }, 500ms);
        }
        return {};
    }

    /// Performs the actions that are due. Returns true once the run has ended.
    bool advance()
    {
        m_world->runUntil([] { return false; }, 5ms);
        for (; m_nextAction < m_actions.size() && m_timeScale.toWallClock(m_actions[m_nextAction].at) <= m_world->now();
             ++m_nextAction)
            perform(m_actions[m_nextAction]);
        return m_world->now() >= m_timeScale.toWallClock(m_run.end);
    }

    const drill::DrillRun& run() const { return m_run; }
    const drill::RunResult& result() const { return m_result; }
    const std::vector<std::string>& eventLog() const { return m_eventLog; }

private:
    void perform(drill::ScheduledAction action)
    {
        action.command.duration /= m_timeScale.speedup;
        if (action.silenceJson.empty()) {
            if (const auto status =
                    lab::faultNamed(action.command.fault)->apply(m_fleet, m_wires, action.command, lab::Actor::Lab);
                !status)
                std::cerr << action.command.fault << ": " << status.error().message << "\n";
            return;
        }
        http::ClientRequest request;
        request.method = "POST";
        request.url = *parseUrl("http://" + action.command.node + ":9093" + drill::silencesPath);
        request.headers.add("Content-Type", "application/json");
        request.body = replaceCaptures(action.silenceJson, R"re("endsAt":"([^"]*))re",
            [&](const std::string& /*simulatedTime*/) { return formatRfc3339Milli(m_timeScale.origin + 24h); });
        std::string comment;
        replaceCaptures(
            action.silenceJson, R"re("comment":"([^"]*))re", [&](const std::string& text) { return comment = text; });
        m_silenceRequests.push_back(
            m_client.send(std::move(request), [this, comment](const Result<http::Response>& response) {
                if (response && response->status == 200)
                    m_result.silenceComments.push_back(comment);
            }));
    }

    /// Handles a trace event. Node, membership and received-notification events go into the event log. Only
    /// notifications that reached a receiver are added to the result, so the result does not depend on what the
    /// programs report about themselves.
    void onEvent(const Event& event)
    {
        if (event.kind.starts_with("node.") || event.kind.starts_with("member.") ||
            event.kind == kind::notificationReceived)
            m_eventLog.push_back(
                formatGoDuration(std::chrono::round<std::chrono::seconds>(m_timeScale.toDrillTime(event.at))) + " " +
                event.node + " " + event.kind + " " + event.fieldText("from") + " " + event.fieldText("group"));
        if (event.kind == kind::nodeFailed)
            std::cerr << event.node << ": " << event.fieldText("error") << "\n";
        if (event.kind != kind::notificationReceived || m_timeScale.toDrillTime(event.at) > m_run.end)
            return;
        drill::DrillNotification notification{.at = m_timeScale.toDrillTime(event.at),
            .sender = event.fieldText("from"),
            .receiver = event.fieldText("receiver"),
            .integration = event.fieldText("service"),
            .receiverNode = event.node,
            .groupKey = event.fieldText("group"),
            .firing = static_cast<int>(event.fieldInteger("firing")),
            .resolved = static_cast<int>(event.fieldInteger("resolved"))};
        replaceCaptures(notification.groupKey, (std::string(drill::alertIndexLabel) + R"(="(\d+))").c_str(),
            [&](const std::string& number) {
                notification.alertIndex = std::stoul(number);
                return number;
            });
        if (!notification.alertIndex && notification.firing > 0)
            notification.firingNames = splitAt(event.fieldText("alertname"), ',');
        m_result.notifications.push_back(std::move(notification));
    }

    lab::Exercise m_exercise;
    drill::RunResult m_result;
    std::vector<std::string> m_eventLog; ///< Printed if a finding does not reproduce.
    std::unique_ptr<World> m_world;
    /// The host from which silences are posted.
    Host& m_clientHost;
    http::Client m_client;
    lab::Fleet m_fleet;
    lab::LinkFaultController m_wires;
    drill::DrillRun m_run;
    std::vector<drill::ScheduledAction> m_actions;
    std::size_t m_nextAction = 0;
    ReplayTimeScale m_timeScale;
    std::vector<Call> m_silenceRequests;
    int m_subscription;
};

Result<drill::DrillCluster> loadDrillCluster(const std::string& folder)
{
    const auto machine = makeMachineHost();
    auto files = deploy::collectFiles(machine->host().disk(), {folder});
    HALAB_TRY(files);
    auto input = verdict::makeDrillInput(deploy::readDeployment(std::move(*files)));
    HALAB_TRY(input);
    for (lab::NodeSpec& node : input->cluster.nodes) {
        node.publish.clear();
        if (isServer(node))
            convert::setFlag(node, "like", {node.kind == lab::NodeKind::Prometheus ? "3.5" : "0.33"});
    }
    return std::move(input->cluster);
}

/// Replays all `runs` concurrently, and returns when all have ended. Appends one Replay per run to `out`. The first run
/// is the baseline without failures.
Status replayRuns(const drill::Scenario& scenario, const std::vector<drill::DrillRun>& runs,
    const std::string& binaries, int speedup, std::list<Replay>& out)
{
    const ReplayTimeScale timeScale{// leaves time for all programs to start
        .origin = machineDate() + 15s + 5s * std::ssize(runs),
        .speedup = speedup};
    lab::Exercise exercise;
    exercise.nodes = scenario.cluster.nodes;
    exercise.site = scenario.cluster.site;
    replaceAliasesWithNodeNames(exercise.nodes);
    for (lab::NodeSpec& node : exercise.nodes)
        if (isServer(node))
            scaleNodeTiming(node, timeScale);
    for (const drill::DrillRun& run : runs) {
        auto world = makeProgramWorld({.folders = {binaries}});
        HALAB_TRY(world);
        HALAB_TRY(out.emplace_back(std::move(*world), exercise, run, drill::scheduleActions(scenario, run), timeScale)
                      .start());
    }
    for (std::size_t finished = 0; finished < out.size();) {
        finished = 0;
        for (Replay& replay : out)
            finished += replay.advance() ? 1 : 0;
    }
    return {};
}

/// Returns true if every avoidable finding reproduces with the real programs.
Result<bool> replayFindings(const QCommandLineParser& commandLine)
{
    drill::DrillOptions options{.simultaneousFailures = commandLine.value("failures").toInt(), .cores = 1};
    for (const QString& kindName : commandLine.values("kind")) {
        const auto kind = drill::parseFailureKind(kindName.toStdString());
        if (!kind)
            return fail(ErrorKind::InvalidInput, "no failure is called " + kindName.toStdString());
        options.kinds.push_back(*kind);
    }
    for (const QString& name : commandLine.values("name"))
        options.targetNames.push_back(name.toStdString());
    auto cluster = loadDrillCluster(commandLine.positionalArguments().value(0).toStdString());
    HALAB_TRY(cluster);
    drill::Drill simulated(std::move(*cluster), options);
    simulated.finish();
    auto report = simulated.report();
    std::erase_if(report.findings, [](const drill::DrillFinding& finding) { return finding.isUnavoidable(); });
    if (report.findings.empty() || report.notifiesNobody)
        return fail(ErrorKind::NotFound, report.headline);
    const auto scenario = simulated.scenario();
    std::vector<drill::DrillRun> runs{{.failures = {}, .failureStart = scenario->failuresAt}};
    for (const drill::DrillFinding& finding : report.findings) {
        runs.front().failureEnd = runs.front().end = std::max(runs.front().end, finding.run.end);
        if (!finding.run.failures.empty() && !std::ranges::contains(runs, finding.run))
            runs.push_back(finding.run);
    }
    std::list<Replay> replays;
    HALAB_TRY(replayRuns(*scenario, runs, commandLine.value("binaries").toStdString(),
        std::max(commandLine.value("faster").toInt(), 1), replays));
    const drill::PromiseEvaluator judges(*scenario, replays.front().result(), options.allowedDelay);
    if (judges.expectedNotifications().empty())
        return fail(ErrorKind::NotFound, "the real programs notify nobody, even without a failure");
    bool areAllBroken = true;
    for (const drill::DrillFinding& finding : report.findings) {
        const Replay& replay =
            finding.run.failures.empty() ? replays.front() : *std::ranges::find(replays, finding.run, &Replay::run);
        const auto violations =
            judges.evaluate(replay.run(), replay.result()).at(drill::indexOf(finding.promise)).violations;
        const bool isBroken =
            std::ranges::contains(violations, drill::Exemption::None, &drill::PromiseViolation::exemption);
        std::cout << (isBroken ? "broken too: " : "KEPT: ") << finding.id << ": " << finding.headline << " ("
                  << violations.size() << " breaches among " << replay.result().notifications.size()
                  << " notifications)\n";
        for (const std::string& line : isBroken ? std::vector<std::string>() : replay.eventLog())
            std::cout << "  " << line << "\n";
        areAllBroken = areAllBroken && isBroken;
    }
    return areAllBroken;
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    QCommandLineParser commandLine;
    commandLine.addOptions({{"binaries", "", "FOLDER"}, {"faster", "", "N", "5"}, {"failures", "", "N", "1"},
        {"kind", "", "KIND"}, {"name", "", "NAME"}});
    commandLine.process(application);
    const auto replayed = replayFindings(commandLine);
    if (!replayed)
        std::cerr << replayed.error().toString() << "\n";
    return !replayed ? 2 : *replayed ? 0 : 1;
}
