#include "receiver/receiver.h"

#include "cli/commands.h"
#include "cli/run_node.h"

namespace halab::app {

int runReceiver(const Arguments& arguments)
{
    receiver::Options options;
    Flags flags("halab receiver",
        "A webhook receiver that keeps the newest 1000 notifications. It takes a POST to any path. GET / shows the "
        "notifications as a page, GET /api/notifications as JSON.");
    flags.string("web.listen-address", options.webListenAddress,
        "Address to listen on; \":8080\" listens on every address of this machine.");
    flags.string("smtp.listen-address", options.mailListenAddress,
        "Address to receive mail on, for example \"127.0.0.1:2525\". Empty: no mail.");
    flags.choice("log.level", options.logLevel, {"debug", "info", "warn", "error"},
        "Only log messages with the given severity or above.");
    flags.choice("log.format", options.logFormat, {"logfmt", "json"}, "Output format of log messages.");
    receiver::bindFlags(flags, options);
    if (const auto code = parseNodeFlags(flags, arguments, "halab receiver"))
        return *code;
    return runNode({.name = "halab receiver",
        .logLevel = options.logLevel,
        .logFormat = options.logFormat,
        .notices = {},
        .make = [options](Host& host) { return receiver::makeReceiver(host, options); }});
}

} // namespace halab::app
