// halab watch ADDRESS…: prints the state of a running cluster and then its events. Sends only read requests.

#include "running/watch.h"

#include "base/flags.h"
#include "cli/commands.h"
#include "common/look_at_cluster.h"
#include "common/terminal.h"
#include "explain/report.h"
#include "host/world.h"
#include "lab/words/event_words.h"
#include "running/watch_text.h"

#include <QCoreApplication>
#include <QSocketNotifier>

#include <algorithm>
#include <memory>
#include <set>
#include <unistd.h>

namespace halab::app {

namespace watch_command {

constexpr char about[] =
    "Watches Prometheus servers and Alertmanagers that are running. It prints how they are, and then what happens: "
    "alerts that fire, notifications, silences, servers that stop answering. Each line says what was observed, and "
    "what "
    "is only concluded. It sends GET requests only, a few a second, and changes nothing. Add the Alertmanagers' logs "
    "to "
    "learn why each notification was sent or not. Logs at the level debug explain the most. Exit code with --once: 0 "
    "all servers answer, 1 some do not or their alerts or targets cannot be read, 2 none answers.";

/// The --log path that stands for standard input.
constexpr char input[] = "-";

struct Wish {
    std::vector<std::string> addresses, logs;
    std::string clientFile;
    /// The flags --once, --format=json and --follow.
    bool isOnce = false, isJson = false, follows = false;
    Duration interval = std::chrono::seconds{5};
};

int complain(const std::string& message)
{
    terminal::error("halab watch", message);
    return 2;
}

/// Parses the value of --log: "NAME=PATH" or just a path.
running::LogFile logOf(const std::string& word)
{
    const auto equals = word.find('=');
    const bool isNamed = equals != std::string::npos && equals > 0 && word.find('/') > equals;
    return isNamed ? running::LogFile{.path = word.substr(equals + 1), .server = word.substr(0, equals)}
                   : running::LogFile{.path = word, .server = {}};
}

Result<running::WatchOptions> optionsOf(const Wish& wish, const Disk& disk)
{
    running::WatchOptions out;
    out.follows = wish.follows;
    out.interval = wish.interval;
    auto asker = askerOptions(wish.clientFile);
    HALAB_TRY(asker);
    out.asker = std::move(*asker);
    auto servers = running::readAddresses(wish.addresses);
    HALAB_TRY(servers);
    out.servers = std::move(*servers);
    for (const auto& word : wish.logs) {
        auto log = logOf(word);
        if (log.path != input && !disk.exists(log.path))
            return fail(ErrorKind::NotFound, log.path + ": there is no such log");
        out.logs.push_back(std::move(log));
    }
    return out;
}

/// Prints the result of each poll: the cluster's state the first time, and then new events and errors.
class Printer {
public:
    explicit Printer(const Wish& wish)
        : m_wish(wish)
    {
    }

    void show(running::Watch& watch)
    {
        const auto unread = running::unreadText(watch.watcher().look());
        if (std::exchange(m_isFirst, false)) {
            showDoubles(watch.seen());
            showState(watch.watcher());
        } else {
            showUnread(unread);
        }
        m_unread = unread;
        const auto columns = running::nameColumns(watch.watcher());
        for (const auto& event : watch.takeEvents()) {
            if (m_wish.isJson)
                terminal::line(running::eventJson(event));
            else if (const auto text = running::eventText(event, columns))
                terminal::line(*text);
        }
        for (const auto& [path, trouble] : watch.logTroubles())
            if (m_troubles.insert(path).second)
                terminal::error("halab watch", trouble);
        if (!m_wish.isJson)
            explain(watch.watcher());
    }

private:
    static void showDoubles(const running::Observation& seen)
    {
        for (const auto& server : seen.servers)
            for (const auto& other : server.alsoAt)
                terminal::error("halab watch", other.text() + " leads to " + server.name + ", too. It is shown once");
    }

    void showState(const running::Watcher& watcher) const
    {
        if (m_wish.isJson)
            return terminal::line(running::stateJson(watcher));
        for (const auto& line : running::stateText(watcher))
            terminal::line(line);
        if (!m_wish.isOnce)
            terminal::line("");
    }

    /// Reports data that has become unreadable. Otherwise the absence of events would look like a healthy cluster.
    void showUnread(const std::vector<std::string>& unread) const
    {
        for (const auto& line : unread)
            if (std::ranges::find(m_unread, line) == m_unread.end())
                terminal::error("halab watch", line + ". Changes there do not show until it can be read again");
    }

    /// With --once, prints the full analysis of the logs. Otherwise prints the reason for each additional notification
    /// as soon as it is known.
    void explain(const running::Watcher& watcher)
    {
        const auto record = watcher.logs().record();
        if (record.facts.empty())
            return;
        const auto account = explain::explain(record);
        if (m_wish.isOnce) {
            terminal::line("");
            for (const auto& line : explain::writeText(account))
                terminal::line(line);
            return;
        }
        for (const auto& story : account.stories)
            for (const auto& explanation : story.explanations) {
                const auto& target = story.target;
                const auto key = target.group + "\n" + target.receiver + "\n" + target.integration + "\n" +
                    std::to_string(explanation.message);
                if (!m_told.insert(key).second || story.messages.empty())
                    continue;
                terminal::lines("              ",
                    target.receiver + ", " + lab::groupInWords(target.group) + ": " + explanation.ruling.answer);
                if (!explanation.ruling.because.empty())
                    terminal::lines("              ", explanation.ruling.because);
            }
    }

    const Wish& m_wish;
    bool m_isFirst = true;
    /// The keys of the explanations, and the logs with errors, that have been reported already.
    std::set<std::string> m_told, m_troubles;
    std::vector<std::string> m_unread; ///< From the previous poll.
};

/// Passes standard input to a callback as it arrives.
class Input {
public:
    explicit Input(std::function<void(std::string_view)> take)
        : m_take(std::move(take))
        , m_notifier(STDIN_FILENO, QSocketNotifier::Read)
    {
        QObject::connect(&m_notifier, &QSocketNotifier::activated, &m_notifier, [this] { read(); });
    }

    bool isOver() const { return m_isOver; }

private:
    void read()
    {
        std::array<char, 65536> buffer{};
        const auto count = ::read(STDIN_FILENO, buffer.data(), buffer.size());
        if (count > 0)
            return m_take({buffer.data(), std::size_t(count)});
        m_notifier.setEnabled(false);
        m_take("\n"); // Terminate a last line that has no newline.
        m_isOver = true;
    }

    std::function<void(std::string_view)> m_take;
    QSocketNotifier m_notifier;
    bool m_isOver = false;
};

/// Returns 0 if the alerts and targets of all servers were read, 2 if no server responded, and 1 otherwise.
int exitCode(const running::Watcher& watcher)
{
    const auto& servers = watcher.look().servers;
    const auto up = std::ranges::count_if(servers, [](const auto& one) { return one.second.isUp; });
    const auto isRead = [](const auto& one) {
        return one.second.knows(running::Topic::Alerts) && one.second.knows(running::Topic::Targets);
    };
    return up == 0 ? 2 : std::ranges::all_of(servers, isRead) ? 0 : 1;
}

int watch(const Wish& wish)
{
    const auto machine = makeMachineHost();
    auto& host = machine->host();
    auto options = optionsOf(wish, host.disk());
    if (!options)
        return complain(options.error().toString());
    const auto piped = std::ranges::find(options->logs, input, &running::LogFile::path);
    const auto owner = piped == options->logs.end() ? std::string() : piped->server;
    std::unique_ptr<Input> standard;
    const bool isPiped = piped != options->logs.end();
    std::erase_if(options->logs, [](const running::LogFile& log) { return log.path == input; });

    running::Watch watch(host, std::move(*options));
    if (isPiped)
        standard = std::make_unique<Input>([&](std::string_view text) { watch.addLog(input, owner, text); });
    Printer printer(wish);
    watch.start([&] {
        if (wish.isOnce && standard && !standard->isOver())
            return; // Wait for the rest of the piped log.
        printer.show(watch);
        if (wish.isOnce)
            QCoreApplication::exit(exitCode(watch.watcher()));
        else if (terminal::isLost())
            QCoreApplication::exit(2);
    });
    return QCoreApplication::exec();
}

} // namespace watch_command

int watchCluster(const Arguments& arguments)
{
    auto words = arguments;
    for (std::size_t i = 0; i + 1 < words.size(); ++i)
        // The parser would mistake a lone "-" for a flag.
        if (words[i] == "--log" && words[i + 1] == watch_command::input) {
            words[i] = "--log=-";
            words.erase(words.begin() + static_cast<std::ptrdiff_t>(i) + 1);
        }
    watch_command::Wish wish;
    std::string format = "text";
    Flags flags("halab watch", watch_command::about);
    flags.boolean("once", wish.isOnce, "Print how the cluster is now, and end.");
    flags.choice("format", format, {"text", "json"}, "Output format. With json, each thing that happens is a line.");
    flags.strings("log", wish.logs,
        "Log of an Alertmanager: a file that grows, or - for standard input. NAME=PATH says which server writes it. "
        "You can repeat this flag.");
    flags.boolean("follow", wish.follows, "Also ask the Alertmanagers and peers that these servers name.");
    flags.goDuration("interval", wish.interval, "Time between two looks at the servers.");
    flags.string("http.config.file", wish.clientFile,
        "File with users, tokens, certificates and proxies for the requests, as promtool and amtool take it.");
    flags.arguments("ADDRESS", wish.addresses,
        "Addresses of running servers, such as http://prometheus-1:9090 or http://alertmanager-1:9093.");
    if (const auto status = flags.parse(words); !status)
        return watch_command::complain(status.error().toString() + ", try --help");
    if (flags.helpWanted()) {
        terminal::page(flags.help());
        return 0;
    }
    if (wish.addresses.empty())
        return watch_command::complain("name the address of a running server, such as http://alertmanager-1:9093");
    if (wish.interval < std::chrono::seconds{1})
        return watch_command::complain("--interval must be at least 1s");
    wish.isJson = format == "json";
    return watch_command::watch(wish);
}

} // namespace halab::app
