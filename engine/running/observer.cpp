#include "running/observer.h"

#include "base/words.h"

#include <algorithm>
#include <utility>

namespace halab::running {

namespace observer_detail {

constexpr char buildPath[] = "/api/v1/status/buildinfo"; ///< only a Prometheus has it
constexpr char statusPath[] = "/api/v2/status"; ///< only an Alertmanager has it

/// Why neither of the two answers is one of ours, and what may help.
std::string strangerText(const Answer& answer)
{
    if (!answer.trouble.empty())
        return answer.trouble;
    const auto status = std::to_string(answer.status);
    switch (answer.status) {
    case 401:
    case 403:
        return filled(Words::tr("it wants a password or a token, or does not accept yours (status %1). Name a file "
                                "that has it: --http.config.file"),
            {status});
    case 502:
    case 503:
    case 504:
        return filled(Words::tr("a proxy answers that it cannot reach the server (status %1)"), {status});
    case 400:
        if (answer.body.find("HTTPS server") != std::string::npos)
            return Words::tr("it answers over TLS alone. Write https:// in place of http://");
        break;
    case 200:
        return Words::tr("a web page answers, and neither a Prometheus nor an Alertmanager. It may be a proxy that "
                         "wants you to log in");
    default:
        break;
    }
    return filled(Words::tr("neither a Prometheus nor an Alertmanager answers below this address (status %1). If it "
                            "has a path, name it, too: http://HOST/PATH"),
        {status});
}

/// For what people meet most when they first name a server.
std::string withAdvice(std::string trouble)
{
    if (trouble.find("unknown authority") != std::string::npos)
        trouble +=
            ". " + Words::tr("Name its certificate in a file for --http.config.file, as tls_config: {ca_file: …}");
    return trouble;
}

} // namespace observer_detail

std::vector<std::string> allPathsOf(deploy::Kind kind)
{
    if (kind == deploy::Kind::Prometheus)
        return {"/api/v1/status/config", "/api/v1/status/flags", "/api/v1/status/runtimeinfo", "/api/v1/alertmanagers",
            "/api/v1/rules", "/api/v1/targets?state=active", "/metrics"};
    return {observer_detail::statusPath, "/api/v2/alerts", "/api/v2/silences", "/metrics"};
}

Observer::Observer(Host& host, Asker& asker)
    : m_host(host)
    , m_asker(asker)
{
}

Observer::~Observer() = default;

void Observer::add(const Address& address, const std::string& namedBy, bool isGuessed)
{
    const bool isThere = std::ranges::find(m_seen.servers, address, &SeenServer::address) != m_seen.servers.end();
    if (isThere || m_seen.servers.size() >= serversMax)
        return;
    m_asker.allow(address);
    SeenServer server;
    server.address = address;
    server.namedBy = namedBy;
    server.isGuessed = isGuessed;
    m_seen.servers.push_back(std::move(server));
    nameServers(m_seen.servers);
}

void Observer::look(Callback done, Paths paths)
{
    if (isLooking())
        return;
    m_seen.begun = m_host.clock().now();
    m_done = std::move(done);
    m_paths = std::move(paths);
    m_pending = m_seen.servers.size() + 1; // the last one is this call itself, so that nothing is done before it ends
    for (std::size_t i = 0; i < m_seen.servers.size(); ++i) {
        SeenServer& server = m_seen.servers[i];
        server.answers.clear();
        const bool isKnown = server.answered();
        server.trouble.clear();
        isKnown ? read(i) : identify(i);
    }
    m_soon = m_host.clock().after({}, [this] { finishOne(); });
}

void Observer::ask(std::size_t index, const std::string& path, std::function<void(const Answer&)> then)
{
    const auto use = [this, isThere = std::weak_ptr<bool>(m_isThere), index, path, then = std::move(then)](
                         Answer answer) {
        if (isThere.expired())
            return;
        SeenServer& server = m_seen.servers[index];
        const auto& kept = server.answers[path] = std::move(answer);
        const auto isAnswer = [](const auto& one) { return one.second.status != 0; };
        if (std::ranges::any_of(server.answers, isAnswer))
            return then(kept); // it may only be slow with this one
        server.trouble = observer_detail::withAdvice(kept.trouble);
        finishOne();
    };
    m_asker.get(m_seen.servers[index].address, path, use);
}

void Observer::identify(std::size_t index)
{
    using namespace observer_detail;
    const auto isIt = [this, index](deploy::Kind kind, const std::string& release) {
        SeenServer& server = m_seen.servers[index];
        server.kind = release.empty() ? deploy::Kind::Other : kind;
        server.release = release;
        return !release.empty();
    };
    ask(index, buildPath, [this, index, isIt](const Answer&) {
        if (isIt(deploy::Kind::Prometheus, m_seen.servers[index].value(buildPath)["version"].text()))
            return read(index);
        ask(index, statusPath, [this, index, isIt](const Answer& answer) {
            SeenServer& server = m_seen.servers[index];
            if (isIt(deploy::Kind::Alertmanager, server.value(statusPath)["versionInfo"]["version"].text()))
                return read(index);
            server.trouble = strangerText(answer);
            finishOne();
        });
    });
}

/// One after the other, without those that it was asked already.
void Observer::read(std::size_t index)
{
    const SeenServer& server = m_seen.servers[index];
    const auto paths = m_paths(server.kind);
    const auto next = std::ranges::find_if(paths, [&](const auto& path) { return server.answer(path) == nullptr; });
    if (next == paths.end())
        return finishOne();
    ask(index, *next, [this, index](const Answer&) { read(index); });
}

void Observer::finishOne()
{
    if (--m_pending > 0)
        return;
    const auto done = std::exchange(m_done, nullptr);
    done(m_seen); // it may end this
}

} // namespace halab::running
