// Drills a deployment in the simulated world, then replays the run of each avoidable finding with the real programs.
// The drill's evaluation compares what the receivers got with a baseline run of the real programs without failures.
//
//   replay_drill --binaries=FOLDER [--faster=5] [--failures=2] [--kind=KIND]... [--name=NAME]... FOLDER
//
//   --binaries  folder with Prometheus 3.5 and Alertmanager 0.33; the simulation emulates the same releases
//   --faster    divisor for intervals and timeouts; gossip probes and hard-coded waits are not scaled
//   --kind      drill only failures of this kind, such as kill or machine-off
//   --name      drill only failures of this node or machine
//
// All runs execute concurrently and take about four minutes. Failures are injected at the times that the simulation
// chose, so a finding that depends on seconds may not reproduce. Only webhook receivers report the groups that the
// evaluation needs.
//
// Exit code: 0 if every finding also breaks its promise with the real programs, 1 if not, 2 on an error or if there was
// nothing to replay.

#include "analysis/causes/subject.h"
#include "analysis/cluster/server_node.h"
#include "base/durations.h"
#include "base/edit/edited_yaml.h"
#include "base/rfc3339.h"
#include "base/text.h"
#include "check/server_facts.h"
#include "cluster/nodes/faults.h"
#include "cluster/nodes/fleet.h"
#include "cluster/nodes/names.h"
#include "cluster/nodes/wires.h"
#include "drill/cues.h"
#include "drill/drill.h"
#include "drill/judges.h"
#include "host/http/client.h"
#include "host/vocabulary.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <iostream>
#include <list>

namespace {

using namespace halab;
using namespace std::chrono_literals;
namespace drill = lab::drill;

/// Converts between drill time and the accelerated wall-clock time of the real programs.
struct Timing {
    /// The wall-clock time that corresponds to drill time 0.
    Time zero;
    int faster = 1;

    Time real(Duration at) const { return zero + at / faster; }
    Duration drilled(Time at) const { return (at - zero) * faster; }
    std::string shorter(Duration span) const
    {
        return std::to_string(std::chrono::ceil<std::chrono::milliseconds>(span / faster).count()) + "ms";
    }
};

/// Returns `text` with the first capture group of each match of `pattern` replaced by `transform(capture)`.
template <class Change> std::string changed(const std::string& text, const char* pattern, const Change& change)
{
    const auto all = QString::fromStdString(text);
    QString out;
    qsizetype done = 0;
    for (const auto& match : QRegularExpression(QLatin1String(pattern)).globalMatch(all)) {
        out += all.mid(done, match.capturedStart(1) - done);
        out += QString::fromStdString(change(match.captured(1).toStdString()));
        done = match.capturedEnd(1);
    }
    return (out + all.mid(done)).toStdString();
}

/// Writes the default intervals and timeouts into a configuration that omits them, so that they can be scaled.
std::string withDefaults(const std::string& text, lab::NodeKind kind)
{
    auto file = edit::EditedYaml::open(text, "configuration");
    if (!file)
        return text;
    const auto give = [&](const edit::YamlPath& map, const std::string& key, const std::string& value) {
        if (file->at(edit::operator/(map, key)) == nullptr)
            (void)file->addMembers(map, key + ": " + value, {});
    };
    if (kind == lab::NodeKind::Alertmanager) {
        give({"route"}, "group_wait", "30s");
        give({"route"}, "group_interval", "5m");
        give({"route"}, "repeat_interval", "4h");
    } else {
        give({"global"}, "scrape_interval", "1m");
        give({"global"}, "evaluation_interval", "1m");
        for (std::size_t i = 0; file->at({"alerting", "alertmanagers", std::to_string(i)}) != nullptr; ++i)
            give({"alerting", "alertmanagers", std::to_string(i)}, "timeout", "10s");
    }
    return edit::textOf(file->lines());
}

/// Scales the durations in the node's files and flags, and converts the start times of test alerts to wall-clock time.
void quicken(lab::NodeSpec& node, const Timing& timing)
{
    const auto shorten = [&](const std::string& span) { return timing.shorter(parseDuration(span).value_or(0s)); };
    const auto move = [&](const std::string& seconds) { // the Unix time at which a test alert starts
        const Duration at = Time(std::chrono::seconds{std::stoll(seconds)}) - SimulatedOptions().start;
        return std::to_string(unixMilliseconds(timing.real(at)) / 1000);
    };
    const auto configuration = deploy::flagValues(node, "config.file");
    for (auto& [path, text] : node.files) {
        if (!configuration.empty() && path == configuration.back())
            text = withDefaults(text, node.kind);
        text = changed(
            text, R"re((?:interval|timeout|for|group_wait|offset)"?: +"?((?:\d+(?:ms|[smhdw]))+)\b)re", shorten);
        text = changed(changed(text, R"(\[((?:\d+[smhdw])+)\])", shorten), R"(>= (\d{10}), 1\))", move);
    }
    using Usual = std::vector<std::pair<std::string, Duration>>;
    const Usual ofPrometheus{{"rules.alert.resend-delay", 1min}, {"rules.alert.for-grace-period", 10min}};
    const Usual ofAlertmanager{{"cluster.peer-timeout", 15s}, {"cluster.pushpull-interval", 1min},
        {"cluster.reconnect-interval", 10s}, {"cluster.gossip-interval", 200ms}, {"data.maintenance-interval", 15min}};
    for (const auto& [flag, usual] : node.kind == lab::NodeKind::Prometheus ? ofPrometheus : ofAlertmanager) {
        const auto given = deploy::flagValues(node, flag);
        deploy::setFlag(
            node, flag, {timing.shorter(given.empty() ? usual : parseGoDuration(given.back()).value_or(usual))});
    }
}

bool isServer(const lab::NodeSpec& node)
{
    return node.kind == lab::NodeKind::Prometheus || node.kind == lab::NodeKind::Alertmanager;
}

/// Replaces IP addresses and mapped ports in all files and arguments with node names and internal ports, which is how
/// real programs reach each other.
void callByNodeNames(std::vector<lab::NodeSpec>& nodes)
{
    for (const lab::NodeSpec& named : std::vector(nodes))
        for (const HostAlias& alias : lab::aliasesOf(named)) {
            if (alias.name == "localhost" || (alias.port == 0 && !deploy::lint::isAddress(alias.name)))
                continue;
            const auto port = [](std::uint16_t number) { return ":" + (number == 0 ? "" : std::to_string(number)); };
            const std::string before = alias.name + port(alias.port);
            const std::string after = named.name + port(alias.inside == 0 ? alias.port : alias.inside);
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
    Replay(std::unique_ptr<World> world, lab::Exercise exercise, drill::Run run, std::vector<drill::Cue> cues,
        const Timing& timing)
        : m_exercise(std::move(exercise))
        , m_world(std::move(world))
        , m_desk(m_world->addHost({.name = "student"}))
        , m_client(m_desk)
        , m_fleet(*m_world, m_desk, m_exercise, [](const std::string& /*node*/) {})
        , m_wires(*m_world, m_desk)
        , m_run(std::move(run))
        , m_cues(std::move(cues))
        , m_timing(timing)
        , m_subscription(m_world->trace().subscribe([this](const Event& event) { hear(event); }))
    {
        m_seen.until = m_run.until;
        m_seen.end = m_run.end;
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
        for (; m_next < m_cues.size() && m_timing.real(m_cues[m_next].at) <= m_world->now(); ++m_next)
            perform(m_cues[m_next]);
        return m_world->now() >= m_timing.real(m_run.end);
    }

    const drill::Run& run() const { return m_run; }
    const drill::Seen& seen() const { return m_seen; }
    const std::vector<std::string>& story() const { return m_story; }

private:
    void perform(drill::Cue cue)
    {
        cue.command.by /= m_timing.faster;
        if (cue.silence.empty()) {
            if (const auto done =
                    lab::faultNamed(cue.command.fault)->apply(m_fleet, m_wires, cue.command, lab::Actor::Lab);
                !done)
                std::cerr << cue.command.fault << ": " << done.error().message << "\n";
            return;
        }
        http::ClientRequest request;
        request.method = "POST";
        request.url = *parseUrl("http://" + cue.command.node + ":9093" + drill::silencesPath);
        request.headers.add("Content-Type", "application/json");
        request.body = changed(cue.silence, R"re("endsAt":"([^"]*))re",
            [&](const std::string& /*simulated*/) { return formatRfc3339Milli(m_timing.zero + 24h); });
        std::string comment;
        changed(cue.silence, R"re("comment":"([^"]*))re", [&](const std::string& text) { return comment = text; });
        m_posts.push_back(m_client.send(std::move(request), [this, comment](const Result<http::Response>& answer) {
            if (answer && answer->status == 200)
                m_seen.silences.push_back(comment);
        }));
    }

    /// Records a trace event. Only notifications that a receiver got count towards the result, not what the programs
    /// report about themselves.
    void hear(const Event& event)
    {
        if (event.kind.starts_with("node.") || event.kind.starts_with("member.") ||
            event.kind == kind::notificationReceived)
            m_story.push_back(formatGoDuration(std::chrono::round<std::chrono::seconds>(m_timing.drilled(event.at))) +
                " " + event.node + " " + event.kind + " " + event.fieldText("from") + " " + event.fieldText("group"));
        if (event.kind == kind::nodeFailed)
            std::cerr << event.node << ": " << event.fieldText("error") << "\n";
        if (event.kind != kind::notificationReceived || m_timing.drilled(event.at) > m_run.end)
            return;
        drill::Notification one{.at = m_timing.drilled(event.at),
            .sender = event.fieldText("from"),
            .receiver = event.fieldText("receiver"),
            .integration = event.fieldText("service"),
            .node = event.node,
            .group = event.fieldText("group"),
            .firing = static_cast<int>(event.fieldInteger("firing")),
            .resolved = static_cast<int>(event.fieldInteger("resolved"))};
        changed(one.group, (std::string(drill::numberLabel) + R"(="(\d+))").c_str(), [&](const std::string& number) {
            one.alert = std::stoul(number);
            return number;
        });
        if (!one.alert && one.firing > 0)
            one.names = splitAt(event.fieldText("alertname"), ',');
        m_seen.notifications.push_back(std::move(one));
    }

    lab::Exercise m_exercise;
    drill::Seen m_seen;
    std::vector<std::string> m_story; ///< Printed if a finding does not reproduce.
    std::unique_ptr<World> m_world;
    /// The host from which silences are posted.
    Host& m_desk;
    http::Client m_client;
    lab::Fleet m_fleet;
    lab::Wires m_wires;
    drill::Run m_run;
    std::vector<drill::Cue> m_cues;
    std::size_t m_next = 0;
    Timing m_timing;
    std::vector<Call> m_posts;
    int m_subscription;
};

Result<drill::Cluster> clusterIn(const std::string& folder)
{
    const auto machine = makeMachineHost();
    auto files = deploy::collectFiles(machine->host().disk(), {folder});
    HALAB_TRY(files);
    auto subject = deploy::subjectOf(deploy::readDeployment(std::move(*files)));
    HALAB_TRY(subject);
    for (lab::NodeSpec& node : subject->cluster.nodes) {
        node.publish.clear();
        if (isServer(node))
            deploy::setFlag(node, "like", {node.kind == lab::NodeKind::Prometheus ? "3.5" : "0.33"});
    }
    return std::move(subject->cluster);
}

/// Replays all `runs` concurrently to their end, and appends them to `out`. The first run is the baseline without
/// failures.
Status play(const drill::Scenario& scenario, const std::vector<drill::Run>& runs, const std::string& binaries,
    int faster, std::list<Replay>& out)
{
    const Timing timing{
        .zero = machineDate() + 15s + 5s * std::ssize(runs), .faster = faster}; // leaves time for all programs to start
    lab::Exercise exercise;
    exercise.nodes = scenario.cluster.nodes;
    exercise.site = scenario.cluster.site;
    callByNodeNames(exercise.nodes);
    for (lab::NodeSpec& node : exercise.nodes)
        if (isServer(node))
            quicken(node, timing);
    for (const drill::Run& run : runs) {
        auto world = makeProgramWorld({.folders = {binaries}});
        HALAB_TRY(world);
        HALAB_TRY(out.emplace_back(std::move(*world), exercise, run, drill::cuesOf(scenario, run), timing).start());
    }
    for (std::size_t over = 0; over < out.size();) {
        over = 0;
        for (Replay& replay : out)
            over += replay.advance() ? 1 : 0;
    }
    return {};
}

/// Returns true if every avoidable finding reproduces with the real programs.
Result<bool> replayFindings(const QCommandLineParser& given)
{
    drill::Options options{.failures = given.value("failures").toInt(), .cores = 1};
    for (const QString& word : given.values("kind")) {
        const auto kind = drill::failureKindNamed(word.toStdString());
        if (!kind)
            return fail(ErrorKind::InvalidInput, "no failure is called " + word.toStdString());
        options.kinds.push_back(*kind);
    }
    for (const QString& name : given.values("name"))
        options.names.push_back(name.toStdString());
    auto cluster = clusterIn(given.positionalArguments().value(0).toStdString());
    HALAB_TRY(cluster);
    drill::Drill simulated(std::move(*cluster), options);
    simulated.finish();
    auto report = simulated.report();
    std::erase_if(report.findings, [](const drill::Finding& one) { return one.isUnavoidable(); });
    if (report.findings.empty() || report.notifiesNobody)
        return fail(ErrorKind::NotFound, report.headline);
    const auto scenario = simulated.scenario();
    std::vector<drill::Run> runs{{.failures = {}, .at = scenario->failuresAt}};
    for (const drill::Finding& finding : report.findings) {
        runs.front().until = runs.front().end = std::max(runs.front().end, finding.run.end);
        if (!finding.run.failures.empty() && std::ranges::find(runs, finding.run) == runs.end())
            runs.push_back(finding.run);
    }
    std::list<Replay> replays;
    HALAB_TRY(play(
        *scenario, runs, given.value("binaries").toStdString(), std::max(given.value("faster").toInt(), 1), replays));
    const drill::Judges judges(*scenario, replays.front().seen(), options.within);
    if (judges.due().empty())
        return fail(ErrorKind::NotFound, "the real programs notify nobody, even without a failure");
    bool areAllBroken = true;
    for (const drill::Finding& finding : report.findings) {
        const Replay& replay =
            finding.run.failures.empty() ? replays.front() : *std::ranges::find(replays, finding.run, &Replay::run);
        const auto harms = judges.judge(replay.run(), replay.seen()).at(drill::indexOf(finding.promise)).harms;
        const bool isBroken = std::ranges::find(harms, drill::Excuse::None, &drill::Harm::excuse) != harms.end();
        std::cout << (isBroken ? "broken too: " : "KEPT: ") << finding.id << ": " << finding.headline << " ("
                  << harms.size() << " breaches among " << replay.seen().notifications.size() << " notifications)\n";
        for (const std::string& line : isBroken ? std::vector<std::string>() : replay.story())
            std::cout << "  " << line << "\n";
        areAllBroken = areAllBroken && isBroken;
    }
    return areAllBroken;
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    QCommandLineParser given;
    given.addOptions({{"binaries", "", "FOLDER"}, {"faster", "", "N", "5"}, {"failures", "", "N", "1"},
        {"kind", "", "KIND"}, {"name", "", "NAME"}});
    given.process(application);
    const auto replayed = replayFindings(given);
    if (!replayed)
        std::cerr << replayed.error().toString() << "\n";
    return !replayed ? 2 : *replayed ? 0 : 1;
}
