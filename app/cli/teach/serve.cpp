// halab serve: serves the web build of HA Lab to browsers on this machine or in its network.

#include "base/flags.h"
#include "cli/commands.h"
#include "common/command_line.h"
#include "common/page_folder.h"
#include "common/terminal.h"
#include "common/web_archive.h"
#include "host/http/listen_address.h"
#include "host/http/server.h"
#include "host/web/static_files.h"
#include "host/world.h"

#include <QCoreApplication>

#include <cstdint>
#include <string>
#include <vector>

namespace halab::app {

namespace {

constexpr char serveDescription[] =
    "Serves the web app, so that browsers can run HA Lab. The exercises run in the browser, and nothing is installed. "
    "Without an "
    "address, only this machine can open it. ADDRESS is an address of this machine, a port, or both: "
    "192.168.178.23, 8080, 192.168.178.23:8080. With :8080, every address of this machine is used. The folder holds "
    "static files, so any other web server can serve it as well.";
/// The default port of `halab serve`. It is adjacent to the port of the classroom server.
constexpr std::uint16_t defaultServePort = 7411;

Result<SocketAddress> parseServeAddress(Host& host, const std::string& text)
{
    const auto local = IpAddress::v4(127, 0, 0, 1);
    if (text.empty())
        return SocketAddress{local, defaultServePort};
    if (const auto ip = IpAddress::parse(text))
        return SocketAddress{*ip, defaultServePort};
    if (text.find_first_not_of("0123456789") == std::string::npos)
        return http::parseListenAddress(host, local.toString() + ":" + text);
    const bool hasPort = text.contains(':');
    return http::parseListenAddress(host, hasPort ? text : text + ":" + std::to_string(defaultServePort));
}

/// Returns the folder to serve. This is `folderFlag` if it is set, and otherwise the folder of HA Lab's web build. The
/// folder in `folderFlag` may hold any web page, and may be packed like a release's web archive.
Result<std::string> resolvePageFolder(const std::string& folderFlag)
{
    if (folderFlag.empty())
        return findWebBuild();
    auto folder = unpackWebArchive(folderFlag);
    HALAB_TRY(folder);
    if (const auto checked = validateWebBuild(*folder); !checked && checked.error().kind != ErrorKind::Unsupported)
        return std::unexpected(checked.error());
    return folder;
}

/// Prints one line for each URL that a browser can open.
void printPageUrls(Host& host, const SocketAddress& listenAddress)
{
    std::vector<IpAddress> addresses{listenAddress.ip};
    if (listenAddress.ip.isUnspecified()) {
        addresses.clear();
        for (const auto& networkInterface : host.network().interfaces())
            if (networkInterface.address.isV4())
                addresses.push_back(networkInterface.address);
    }
    for (const auto& ip : addresses)
        terminal::line("http://" + SocketAddress{ip, listenAddress.port}.toString() + "/  " +
            (ip.isLoopback() ? "for browsers on this machine" : "for every machine in this network"));
    terminal::line("Press Ctrl+C to stop.");
}

} // namespace

int servePage(const Arguments& arguments)
{
    std::vector<std::string> addresses;
    std::string folderFlag;
    Flags flags("halab serve", serveDescription);
    flags.string("folder", folderFlag,
        "Folder with the web app, or a release's halab-VERSION-web.zip. Default: the one that came with HA Lab, or "
        "the one chosen for a class.");
    flags.arguments("ADDRESS", addresses, "Where to listen. Default: 127.0.0.1:7411.");
    if (const auto code = parseOrPrintUsage("halab serve", flags, arguments))
        return *code;
    if (addresses.size() > 1)
        return reportCommandError(
            "halab serve", "only one address is possible. With :8080, every address of this machine is used");

    const auto machine = makeMachineHost();
    auto& host = machine->host();
    const auto folder = resolvePageFolder(folderFlag);
    if (!folder)
        return reportCommandError(
            "halab serve", folder.error().message + " Name the folder or the archive of the web app with --folder", 1);
    const auto address = parseServeAddress(host, addresses.empty() ? std::string() : addresses.front());
    if (!address)
        return reportCommandError("halab serve", address.error().message);
    const web::StaticFiles files(host.disk(), *folder);
    const http::Limits limits{.headerBytesMax = 16 * 1024,
        .bodyBytesMax = 1024,
        .connectionsMax = 1000,
        .pipelineMax = 4,
        .requestTimeout = std::chrono::seconds{10},
        .idleTimeout = std::chrono::seconds{30}};
    const auto server = http::Server::listen(
        host, *address,
        [&files](const http::Request& request, const http::Responder& responder) { files.serve(request, responder); },
        limits);
    if (!server)
        return reportCommandError("halab serve", server.error().message, 1);
    printPageUrls(host, (*server)->address());
    return QCoreApplication::exec();
}

} // namespace halab::app
