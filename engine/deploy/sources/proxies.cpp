#include "deploy/sources/proxies.h"

#include "base/words.h"

#include <algorithm>
#include <array>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

namespace {

/// Describes how a proxy's configuration delimits a group of interchangeable backends.
struct Proxy {
    /// Substring of the image name that identifies the proxy.
    std::string_view image;
    std::string_view group; ///< Starts a group at the beginning of a line. If empty, the whole file is one group.
    char end; ///< Ends a group: a line feed for one-line groups, or 0 if the next unindented line ends it.
};

constexpr std::array proxies{Proxy{"nginx", "upstream ", '}'}, Proxy{"openresty", "upstream ", '}'},
    Proxy{"haproxy", "backend ", '\0'}, Proxy{"haproxy", "listen ", '\0'}, Proxy{"caddy", "reverse_proxy ", '\n'},
    Proxy{"traefik", "", '\0'}, Proxy{"envoy", "", '\0'}};

/// Directives that pin a client to one backend or make the other backends standbys.
constexpr std::array<std::string_view, 8> steady{"ip_hash", "hash $remote_addr", "hash $binary_remote_addr",
    "balance source", "stick on", "backup", "sticky", "cookie"};

bool has(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

bool isNamePart(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '_' ||
        c == '.';
}

/// Returns true if `name` occurs in `text` as a complete host name.
bool names(std::string_view text, std::string_view name)
{
    for (auto at = text.find(name); at != std::string_view::npos; at = text.find(name, at + 1)) {
        const auto end = at + name.size();
        if ((at == 0 || !isNamePart(text[at - 1])) && (end == text.size() || !isNamePart(text[end])))
            return !name.empty();
    }
    return false;
}

/// Returns the text of each backend group in a proxy configuration.
std::vector<std::string_view> groupsOf(std::string_view text, const Proxy& proxy)
{
    if (proxy.group.empty())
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
        const bool isSection = proxy.end == '\0' && first == 0 && !line.empty();
        if (isSection)
            close(at);
        if (line.substr(first).starts_with(proxy.group))
            begin = at;
        if (proxy.end == '\n' || (proxy.end != '\0' && has(line, std::string_view(&proxy.end, 1))))
            close(lineEnd);
        at = lineEnd + 1;
    }
    close(text.size());
    return out;
}

void addFront(Deployment& deployment, const Server& proxy, std::span<const std::string> behind, const File& file,
    std::string_view group)
{
    Front front;
    front.names = proxy.names;
    front.site = proxy.site;
    const bool isSteady = std::ranges::any_of(steady, [&](std::string_view word) { return has(group, word); });
    front.keepsToOne = isSteady ? Answer::Yes : Answer::No;
    front.servers.assign(behind.begin(), behind.end());
    front.place = file.document.place;
    deployment.fronts.push_back(std::move(front));
}

} // namespace

bool isProxy(std::string_view image)
{
    return std::ranges::any_of(proxies, [&](const Proxy& proxy) { return has(image, proxy.image); });
}

void addProxies(Deployment& deployment, std::size_t first)
{
    const std::span servers = std::span(deployment.servers).subspan(std::min(first, deployment.servers.size()));
    for (const Server& server : servers)
        for (const Proxy& proxy : proxies) {
            if (server.kind != Kind::Other || !has(server.image, proxy.image))
                continue;
            const auto unread = std::ranges::find_if(server.files, [](const File& one) {
                return !one.document.known &&
                    (has(one.path, ".conf") || has(one.path, ".cfg") || has(one.path, "Caddyfile"));
            });
            if (unread != server.files.end())
                deployment.gaps.push_back({.why = Gap::Why::Unknown,
                    .place = unread->mount,
                    .text = filled(Words::tr("The configuration of %1 is not among the files, so HA Lab does not know "
                                             "what stands behind it."),
                        {server.name})});
            for (const File& file : server.files)
                for (const auto group : groupsOf(file.document.text, proxy))
                    for (const Kind kind : {Kind::Prometheus, Kind::Alertmanager}) {
                        std::vector<std::string> behind;
                        for (const Server& one : servers)
                            if (one.kind == kind && one.site == server.site &&
                                std::ranges::any_of(one.names, [&](const auto& name) { return names(group, name); }))
                                behind.push_back(one.name);
                        if (!behind.empty())
                            addFront(deployment, server, behind, file, group);
                    }
        }
}

} // namespace halab::deploy
