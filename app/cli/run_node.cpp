#include "cli/run_node.h"

#include "cli/log_printer.h"
#include "cli/startup_pages.h"
#include "common/terminal.h"
#include "host/vocabulary.h"
#include "host/world.h"

#include <QCoreApplication>
#include <QSocketNotifier>
#include <QTimer>

#include <csignal>
#include <sys/signalfd.h>
#include <unistd.h>
#include <utility>

namespace halab::app {

namespace {

/// By then a node has joined its cluster and answered its first requests.
constexpr std::chrono::seconds startupEnds{5};

/// The signals of this process as events of its loop. Made before anything that starts threads, so that these
/// inherit the blocked mask.
class Signals {
public:
    explicit Signals(std::function<void(int)> handle)
        : m_handle(std::move(handle))
    {
        sigset_t set;
        sigemptyset(&set);
        for (const int number : {SIGHUP, SIGTERM, SIGINT})
            sigaddset(&set, number);
        sigprocmask(SIG_BLOCK, &set, nullptr);
        std::signal(SIGPIPE, SIG_IGN);
        m_descriptor = signalfd(-1, &set, SFD_CLOEXEC | SFD_NONBLOCK);
        m_notifier = std::make_unique<QSocketNotifier>(m_descriptor, QSocketNotifier::Read);
        QObject::connect(m_notifier.get(), &QSocketNotifier::activated, [this] { read(); });
    }
    ~Signals()
    {
        m_notifier.reset();
        ::close(m_descriptor);
    }
    Signals(const Signals&) = delete;
    Signals& operator=(const Signals&) = delete;

private:
    void read()
    {
        signalfd_siginfo info{};
        while (::read(m_descriptor, &info, sizeof info) == sizeof info)
            m_handle(static_cast<int>(info.ssi_signo));
    }

    std::function<void(int)> m_handle;
    int m_descriptor = -1;
    std::unique_ptr<QSocketNotifier> m_notifier;
};

void printLog(Trace& trace, const NodeProgram& program)
{
    const auto print = [level = program.logLevel, levelNow = program.levelNow, json = program.logFormat == "json",
                           style = program.logStyle](const Event& event) {
        if (logLevelRank(event.fieldText("level")) < logLevelRank(levelNow ? levelNow() : level))
            return;
        const auto line = logLine(event, json, style) + "\n";
        terminal::errorVerbatim(line);
    };
    trace.subscribe(print, kind::log); // nobody hears the rest, which therefore costs next to nothing
}

} // namespace

std::optional<int> parseNodeFlags(
    Flags& flags, const Arguments& arguments, const std::string& program,
    const std::function<std::string()>& version, int wrongValueCode)
{
    if (const auto parsed = flags.parse(arguments); !parsed) {
        terminal::error(program, parsed.error().message + ", try --help");
        return parsed.error().file.empty() ? 1 : wrongValueCode;
    }
    if (flags.helpWanted()) {
        terminal::page(flags.help());
        return 0;
    }
    if (flags.versionWanted()) {
        terminal::page(version ? version() : program + ", version " HALAB_VERSION "\n");
        return 0;
    }
    return std::nullopt;
}

std::map<std::string, std::string> ownEnvironment()
{
    std::map<std::string, std::string> out;
    for (const char* const* entry = environ; entry != nullptr && *entry != nullptr; ++entry) {
        const std::string_view text = *entry;
        if (const auto equals = text.find('='); equals != std::string_view::npos)
            out.emplace(text.substr(0, equals), text.substr(equals + 1));
    }
    return out;
}

int runNode(NodeProgram program)
{
    const auto machine = makeMachineHost();
    auto& host = machine->host();
    printLog(machine->trace(), program);
    for (const auto& notice : program.notices)
        host.trace().log("warn", "", notice);

    const auto cannotStart = [&host](const Error& why, int code) {
        host.trace().log("error", "", "The node cannot start", {{"err", why.toString()}});
        return code;
    };
    if (program.check)
        if (const auto checked = program.check(host); !checked)
            return cannotStart(checked.error(), 2);

    std::unique_ptr<Node> node;
    bool isStopping = false;
    const auto stop = [&](int exitCode) {
        isStopping = true;
        node->stop([exitCode] { QCoreApplication::exit(exitCode); });
    };
    Signals processSignals([&](int number) {
        if (number == SIGHUP) {
            if (node && !isStopping)
                (void)node->reload(); // the node logs what became of it
            return;
        }
        if (isStopping || !node) {
            QCoreApplication::exit(1);
            return;
        }
        stop(0);
    });

    node = program.make(host);
    node->onQuit([&](const Status& why) {
        if (!isStopping)
            stop(why ? 0 : 1);
    });
    if (const auto started = node->start(); !started)
        return cannotStart(started.error(), 1);
    QTimer::singleShot(startupEnds, [] { releaseStartupPages(); });
    const int code = QCoreApplication::exec();
    node.reset();
    return code;
}

} // namespace halab::app
