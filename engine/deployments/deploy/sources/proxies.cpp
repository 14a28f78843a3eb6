#include "deploy/sources/proxies.h"

#include "base/ascii.h"
#include "base/i18n.h"
#include "base/text.h"

#include <algorithm>
#include <array>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

namespace {

/// Describes how a proxy's configuration delimits a group of interchangeable backends.
struct ProxySyntax {
    /// Substring of the image name that identifies the proxy.
    std::string_view image;
    /// A line that begins with this keyword starts a group of backends. If it is empty, the whole file is one group.
    std::string_view groupKeyword;
    /// The character that ends a group of backends. It is a line feed for one-line groups, or 0 if a group ends at the
    /// next unindented line.
    char groupTerminator;
};

constexpr std::array proxySyntaxes{ProxySyntax{"nginx", "upstream ", '}'}, ProxySyntax{"openresty", "upstream ", '}'},
    ProxySyntax{"haproxy", "backend ", '\0'}, ProxySyntax{"haproxy", "listen ", '\0'},
    ProxySyntax{"caddy", "reverse_proxy ", '\n'}, ProxySyntax{"traefik", "", '\0'}, ProxySyntax{"envoy", "", '\0'}};

/// Directives that pin a client to one backend or make the other backends standbys.
constexpr std::array<std::string_view, 8> stickyDirectives{"ip_hash", "hash $remote_addr", "hash $binary_remote_addr",
    "balance source", "stick on", "backup", "sticky", "cookie"};

bool isHostNameCharacter(char c) { return isAsciiWordCharacter(c) || c == '-' || c == '.'; }

/// Returns the text of each backend group in a proxy configuration.
std::vector<std::string_view> findBackendGroups(std::string_view text, const ProxySyntax& proxy)
{
    if (proxy.groupKeyword.empty())
        return {text};
    std::vector<std::string_view> out;
    std::size_t begin = std::string_view::npos;
    const auto close = [&](std::size_t end) {
        if (begin != std::string_view::npos)
            out.push_back(text.substr(begin, end - begin));
        begin = std::string_view::npos;
    };
    for (std::size_t at = 0; at < text.size();) {
        const auto lineEnd = std::min(text.find('\n', at), text.size());
        const auto line = text.substr(at, lineEnd - at);
        const auto first = std::min(line.find_first_not_of(" \t"), line.size());
        const bool isSection = proxy.groupTerminator == '\0' && first == 0 && !line.empty();
        if (isSection)
            close(at);
        if (line.substr(first).starts_with(proxy.groupKeyword))
            begin = at;
        if (proxy.groupTerminator == '\n' || (proxy.groupTerminator != '\0' && line.contains(proxy.groupTerminator)))
            close(lineEnd);
        at = lineEnd + 1;
    }
    close(text.size());
    return out;
}

void addProxyFrontend(Deployment& deployment, const DeployedServer& proxy, std::span<const std::string> backends,
    const ServerFile& file, std::string_view group)
{
    ServiceFrontend frontend;
    frontend.names = proxy.names;
    frontend.site = proxy.site;
    frontend.isProxy = true;
    const bool isSticky =
        std::ranges::any_of(stickyDirectives, [&](std::string_view word) { return group.contains(word); });
    frontend.hasSessionAffinity = isSticky ? Tristate::Yes : Tristate::No;
    frontend.servers.assign(backends.begin(), backends.end());
    frontend.location = file.document.location;
    deployment.frontends.push_back(std::move(frontend));
}

} // namespace

bool isProxyImage(std::string_view image)
{
    return std::ranges::any_of(proxySyntaxes, [&](const ProxySyntax& proxy) { return image.contains(proxy.image); });
}

void addProxyFrontends(Deployment& deployment, std::size_t firstServer)
{
    const std::span servers = std::span(deployment.servers).subspan(firstServer);
    for (const DeployedServer& server : servers)
        for (const ProxySyntax& proxy : proxySyntaxes) {
            if (server.kind != ServerKind::Other || !server.image.contains(proxy.image))
                continue;
            const auto unread = std::ranges::find_if(server.files, [](const ServerFile& file) {
                return !file.document.known &&
                    (file.path.contains(".conf") || file.path.contains(".cfg") || file.path.contains("Caddyfile"));
            });
            if (unread != server.files.end())
                deployment.gaps.push_back({.reason = Gap::Reason::Unknown,
                    .location = unread->mountLocation,
                    .text =
                        formatText(I18n::tr("The configuration of %1 is not among the files, so HA Lab does not know "
                                            "what stands behind it."),
                            {server.name})});
            for (const ServerFile& file : server.files)
                for (const auto group : findBackendGroups(file.document.text, proxy))
                    for (const ServerKind kind : {ServerKind::Prometheus, ServerKind::Alertmanager}) {
                        std::vector<std::string> backends;
                        for (const DeployedServer& backend : servers)
                            if (backend.kind == kind && backend.site == server.site &&
                                std::ranges::any_of(backend.names, [&](const auto& name) {
                                    return containsWholeWord(group, name, isHostNameCharacter);
                                }))
                                backends.push_back(backend.name);
                        if (!backends.empty())
                            addProxyFrontend(deployment, server, backends, file, group);
                    }
        }
}

} // namespace halab::deploy
