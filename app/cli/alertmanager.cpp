#include "alertmanager/api/version.h"
#include "alertmanager/options.h"
#include "alertmanager/server.h"
#include "cli/commands.h"
#include "cli/run_node.h"

namespace halab::app {

int runAlertmanager(const Arguments& arguments)
{
    alertmanager::Options options(alertmanager::defaultRelease());
    Flags flags("halab alertmanager",
        "Runs one Alertmanager with the flags, the API, the configuration file and the gossip protocol of the real "
        "program. --like sets the release that it imitates.");
    alertmanager::bindFlags(flags, options);
    const auto version = [&] {
        return alertmanager::api::versionText("halab alertmanager", options.traits().version);
    };
    if (const auto code = parseNodeFlags(flags, arguments, "halab alertmanager", version))
        return *code;
    options.environment = ownEnvironment();
    return runNode({.name = "halab alertmanager",
        .logLevel = options.logLevel,
        .logFormat = options.logFormat,
        .logStyle = options.traits().logsAsSlog ? LogStyle::Slog : LogStyle::GoKit,
        .notices = options.notices,
        .make = [options](Host& host) { return alertmanager::makeServer(host, options); }});
}

} // namespace halab::app
