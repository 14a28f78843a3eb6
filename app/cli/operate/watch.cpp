// halab watch ADDRESS…: prints the state of a running cluster and then its events. Sends only read requests.

#include "base/flags.h"
#include "cli/commands.h"
#include "common/command_line.h"
#include "common/observe_cluster.h"
#include "common/terminal.h"
#include "explain/report.h"
#include "host/world.h"
#include "lab/words/event_text.h"
#include "observe/watch/watch_loop.h"
#include "observe/watch/watch_text.h"
#include "tracking/group_key.h"

#include <QCoreApplication>
#include <QSocketNotifier>

#include <algorithm>
#include <memory>
#include <set>
#include <unistd.h>

namespace halab::app {

namespace {

constexpr char watchDescription[] =
    "Watches Prometheus servers and Alertmanagers that are running. It prints how they are, and then what happens: "
    "alerts that fire, notifications, silences, servers that stop answering. Each line says what was observed, and "
    "what "
    "is only concluded. It sends GET requests only, a few a second, and changes nothing. Add the Alertmanagers' logs "
    "to "
    "learn why each notification was sent or not. Logs at the level debug explain the most. Exit code with --once: 0 "
    "all servers answer, 1 some do not or their alerts or targets cannot be read, 2 none answers.";

/// The --log path that stands for standard input.
constexpr char stdinLogPath[] = "-";

struct WatchArguments {
    std::vector<std::string> addresses, logs;
    std::string httpConfigFile;
    /// The flags --once, --format=json and --follow.
    bool isOnce = false, isJson = false, followDiscovered = false;
    Duration interval = std::chrono::seconds{5};
};

int reportWatchError(const std::string& message) { return reportCommandError("halab watch", message); }

/// Parses the value of --log: "NAME=PATH" or just a path.
observe::WatchedLogFile parseLogArgument(const std::string& argument)
{
    const auto equals = argument.find('=');
    const bool isNamed = equals != std::string::npos && equals > 0 && argument.find('/') > equals;
    return isNamed ? observe::WatchedLogFile{.path = argument.substr(equals + 1), .server = argument.substr(0, equals)}
                   : observe::WatchedLogFile{.path = argument, .server = {}};
}

Result<observe::WatchOptions> buildWatchOptions(const WatchArguments& parsed, const Disk& disk)
{
    observe::WatchOptions out;
    out.followsDiscoveredServers = parsed.followDiscovered;
    out.interval = parsed.interval;
    auto clientOptions = loadClientOptions(parsed.httpConfigFile);
    HALAB_TRY(clientOptions);
    out.apiClient = std::move(*clientOptions);
    auto servers = observe::parseServerAddresses(parsed.addresses);
    HALAB_TRY(servers);
    out.servers = std::move(*servers);
    for (const auto& argument : parsed.logs) {
        auto log = parseLogArgument(argument);
        if (log.path != stdinLogPath && !disk.exists(log.path))
            return fail(ErrorKind::NotFound, log.path + ": there is no such log");
        out.logs.push_back(std::move(log));
    }
    return out;
}

/// Prints the result of each poll: the cluster's state the first time, and then new events and errors.
class WatchPrinter {
public:
    explicit WatchPrinter(const WatchArguments& parsed)
        : m_arguments(parsed)
    {
    }

    void printPoll(observe::WatchLoop& watch)
    {
        const auto readErrors = observe::formatReadErrors(watch.watcher().lastPoll());
        if (std::exchange(m_isFirstPoll, false)) {
            printDuplicateAddresses(watch.observation());
            printState(watch.watcher());
        } else {
            printNewReadErrors(readErrors);
        }
        m_readErrors = readErrors;
        const auto columns = observe::serverNameWidth(watch.watcher());
        for (const auto& event : watch.takeEvents()) {
            if (m_arguments.isJson)
                terminal::verbatimLine(observe::formatWatchEventJson(event));
            else if (const auto text = observe::formatWatchEvent(event, columns))
                terminal::line(*text);
        }
        for (const auto& [path, error] : watch.logErrors())
            if (m_reportedLogPaths.insert(path).second)
                terminal::error("halab watch", error);
        if (!m_arguments.isJson)
            printExplanations(watch.watcher());
    }

private:
    static void printDuplicateAddresses(const observe::ClusterObservation& observation)
    {
        for (const auto& server : observation.servers)
            for (const auto& other : server.aliasAddresses)
                terminal::error("halab watch", other.text() + " leads to " + server.name + ", too. It is shown once");
    }

    void printState(const observe::ClusterWatcher& watcher) const
    {
        if (m_arguments.isJson)
            return terminal::verbatimLine(observe::formatClusterStateJson(watcher));
        for (const auto& line : observe::formatClusterState(watcher))
            terminal::line(line);
        if (!m_arguments.isOnce)
            terminal::line("");
    }

    /// Reports data that has become unreadable. Otherwise the absence of events would look like a healthy cluster.
    void printNewReadErrors(const std::vector<std::string>& readErrors) const
    {
        for (const auto& line : readErrors)
            if (!std::ranges::contains(m_readErrors, line))
                terminal::error("halab watch", line + ". Changes there do not show until it can be read again");
    }

    /// Analyzes the Alertmanagers' logs and prints the explanations of their notifications. With --once, prints the
    /// full analysis. Otherwise prints only new explanations.
    void printExplanations(const observe::ClusterWatcher& watcher)
    {
        const auto history = watcher.logs().history();
        if (history.events.empty())
            return;
        const auto report = explain::explain(history);
        if (m_arguments.isOnce) {
            terminal::line("");
            for (const auto& line : explain::writeText(report))
                terminal::line(line);
            return;
        }
        for (const auto& story : report.stories)
            for (const auto& explanation : story.explanations) {
                const auto& target = story.target;
                const auto key = target.group + "\n" + target.receiver + "\n" + target.integration + "\n" +
                    std::to_string(explanation.notificationIndex);
                if (!m_printedExplanations.insert(key).second || story.notifications.empty())
                    continue;
                terminal::lines("              ",
                    target.receiver + ", " + tracking::formatGroupLabels(target.group) + ": " +
                        explanation.diagnosis.summary);
                if (!explanation.diagnosis.details.empty())
                    terminal::lines("              ", explanation.diagnosis.details);
            }
    }

    const WatchArguments& m_arguments;
    bool m_isFirstPoll = true;
    /// The keys of the explanations already printed, and the paths of the logs whose errors were already reported.
    std::set<std::string> m_printedExplanations, m_reportedLogPaths;
    std::vector<std::string> m_readErrors; ///< The read errors of the previous poll.
};

/// Passes standard input to a callback as it arrives.
class StdinReader {
public:
    explicit StdinReader(std::function<void(std::string_view)> onData)
        : m_onData(std::move(onData))
        , m_notifier(STDIN_FILENO, QSocketNotifier::Read)
    {
        QObject::connect(&m_notifier, &QSocketNotifier::activated, &m_notifier, [this] { read(); });
    }

    bool atEnd() const { return m_atEnd; }

private:
    void read()
    {
        std::array<char, 65536> buffer{};
        const auto count = ::read(STDIN_FILENO, buffer.data(), buffer.size());
        if (count > 0)
            return m_onData({buffer.data(), std::size_t(count)});
        m_notifier.setEnabled(false);
        m_onData("\n"); // Terminate a last line that has no newline.
        m_atEnd = true;
    }

    std::function<void(std::string_view)> m_onData;
    QSocketNotifier m_notifier;
    bool m_atEnd = false;
};

/// Returns 0 if the alerts and targets of all servers were read, 2 if no server responded, and 1 otherwise.
int watchOnceExitCode(const observe::ClusterWatcher& watcher)
{
    const auto& servers = watcher.lastPoll().servers;
    const auto up = std::ranges::count_if(servers, [](const auto& server) { return server.second.isUp; });
    const auto isFullyRead = [](const auto& server) {
        return server.second.hasCurrentData(observe::WatchTopic::Alerts) &&
            server.second.hasCurrentData(observe::WatchTopic::Targets);
    };
    return up == 0 ? 2 : std::ranges::all_of(servers, isFullyRead) ? 0 : 1;
}

int runWatch(const WatchArguments& parsed)
{
    const auto machine = makeMachineHost();
    auto& host = machine->host();
    auto options = buildWatchOptions(parsed, host.disk());
    if (!options)
        return reportWatchError(options.error().toString());
    const auto piped = std::ranges::find(options->logs, stdinLogPath, &observe::WatchedLogFile::path);
    const auto pipedServer = piped == options->logs.end() ? std::string() : piped->server;
    std::unique_ptr<StdinReader> stdinReader;
    const bool isPiped = piped != options->logs.end();
    std::erase_if(options->logs, [](const observe::WatchedLogFile& log) { return log.path == stdinLogPath; });

    observe::WatchLoop watch(host, std::move(*options));
    if (isPiped)
        stdinReader = std::make_unique<StdinReader>(
            [&](std::string_view text) { watch.addLog(stdinLogPath, pipedServer, text); });
    WatchPrinter printer(parsed);
    watch.start([&] {
        if (parsed.isOnce && stdinReader && !stdinReader->atEnd())
            return; // Wait for the rest of the piped log.
        printer.printPoll(watch);
        if (parsed.isOnce)
            QCoreApplication::exit(watchOnceExitCode(watch.watcher()));
        else if (terminal::hasOutputFailed())
            QCoreApplication::exit(2);
    });
    return QCoreApplication::exec();
}

} // namespace

int watchCluster(const Arguments& arguments)
{
    auto normalized = arguments;
    for (std::size_t i = 0; i + 1 < normalized.size(); ++i)
        // The parser would mistake a lone "-" for a flag.
        if (normalized[i] == "--log" && normalized[i + 1] == stdinLogPath) {
            normalized[i] = "--log=-";
            normalized.erase(normalized.begin() + static_cast<std::ptrdiff_t>(i) + 1);
        }
    WatchArguments parsed;
    std::string format = "text";
    Flags flags("halab watch", watchDescription);
    flags.boolean("once", parsed.isOnce, "Print how the cluster is now, and end.");
    flags.choice("format", format, {"text", "json"}, "Output format. With json, each thing that happens is a line.");
    flags.strings("log", parsed.logs,
        "Log of an Alertmanager: a file that grows, or - for standard input. NAME=PATH says which server writes it. "
        "You can repeat this flag.");
    flags.boolean("follow", parsed.followDiscovered, "Also ask the Alertmanagers and peers that these servers name.");
    flags.goDuration("interval", parsed.interval, "Time between two looks at the servers.");
    flags.string("http.config.file", parsed.httpConfigFile,
        "File with users, tokens, certificates and proxies for the requests, as promtool and amtool take it.");
    flags.arguments("ADDRESS", parsed.addresses,
        "Addresses of running servers, such as http://prometheus-1:9090 or http://alertmanager-1:9093.");
    if (const auto code = parseOrPrintUsage("halab watch", flags, normalized))
        return *code;
    if (parsed.addresses.empty())
        return reportWatchError("name the address of a running server, such as http://alertmanager-1:9093");
    if (parsed.interval < std::chrono::seconds{1})
        return reportWatchError("--interval must be at least 1s");
    parsed.isJson = format == "json";
    return runWatch(parsed);
}

} // namespace halab::app
