#include "cli/commands.h"
#include "cli/run_node.h"
#include "common/terminal.h"
#include "host/full_name.h"
#include "prometheus/agent.h"
#include "prometheus/flags/options.h"
#include "prometheus/flags/release_flags.h"
#include "prometheus/server.h"

namespace halab::app {

int runPrometheus(const Arguments& arguments)
{
    prometheus::Options options(prometheus::defaultRelease());
    Flags flags("halab prometheus",
        "Runs one Prometheus with the flags, the API and the configuration files of the real program. --like sets the "
        "release that it imitates. Samples are kept in memory and in a write-ahead log.");
    prometheus::bindFlags(flags, options);
    // The system writes what a killed process has left; this is for the machine's own power.
    options.storage.walSyncEvery = std::chrono::seconds{5};
    constexpr int wrongValue = 2;
    if (const auto code = parseNodeFlags(flags, arguments, "halab prometheus", {}, wrongValue))
        return *code;
    if (const auto known = prometheus::checkRelease(options); !known) {
        terminal::error("halab prometheus", known.error().message + ", try --help");
        return 1;
    }
    options.agent.isOn = options.agent.isOn || options.hasFeature("agent");
    if (const auto fitting = prometheus::checkModeFlags(arguments, options); !fitting) {
        constexpr int wrongMode = 3;
        terminal::error("halab prometheus", fitting.error().message);
        return wrongMode;
    }
    options.environment = ownEnvironment();
    options.fqdn = machineFqdn();
    std::string level = options.logLevel;
    options.onLogLevel = [&level](const std::string& ofFile) { level = ofFile; };
    return runNode({.name = "halab prometheus",
        .logLevel = options.logLevel,
        .levelNow = [&level] { return level; },
        .logFormat = options.logFormat,
        .logStyle = options.traits().logsAsSlog ? LogStyle::Slog : LogStyle::GoKit,
        .notices = {},
        .check = [&options](Host& host) { return prometheus::checkConfigFile(host, options); },
        .make = [options](Host& host) { return prometheus::makeServer(host, options); }});
}

} // namespace halab::app
