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

/// Words that begin a group of servers which stand in for each other.
struct Proxy {
    std::string_view image;
    std::string_view group; ///< at the start of a line; empty = the file as a whole
    char end; ///< of the group; a line feed for one line, 0 = the next group
};

constexpr std::array proxies{Proxy{"nginx", "upstream ", '}'}, Proxy{"openresty", "upstream ", '}'},
    Proxy{"haproxy", "backend ", '\0'}, Proxy{"haproxy", "listen ", '\0'}, Proxy{"caddy", "reverse_proxy ", '\n'},
    Proxy{"traefik", "", '\0'}, Proxy{"envoy", "", '\0'}};

/// What keeps a client with one server, or the others in reserve.
constexpr std::array<std::string_view, 8> steady{"ip_hash", "hash $remote_addr", "hash $binary_remote_addr",
    "balance source", "stick on", "backup", "sticky", "cookie"};

bool has(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

bool isNamePart(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '_' ||
        c == '.';
}

bool names(std::string_view text, std::string_view name)
{
    for (auto at = text.find(name); at != std::string_view::npos; at = text.find(name, at + 1)) {
        const auto end = at + name.size();
        if ((at == 0 || !isNamePart(text[at - 1])) && (end == text.size() || !isNamePart(text[end])))
            return !name.empty();
    }
    return false;
}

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
