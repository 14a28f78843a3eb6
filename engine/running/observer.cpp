#include "running/observer.h"

#include "base/words.h"
#include "running/discovery.h"
#include "running/signs.h"

#include <algorithm>
#include <utility>

namespace halab::running {

namespace observer_detail {

constexpr Duration betweenPings = std::chrono::milliseconds{500};

/// Appends advice to an "unknown authority" TLS error, which is the most common problem on first use.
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
            "/api/v1/rules", "/api/v1/targets?state=active", "/metrics", recentFailuresPath};
    return {statusPath, "/metrics", "/api/v2/alerts", "/api/v2/silences", laterMetricsPath};
}

Result<std::vector<Address>> readAddresses(const std::vector<std::string>& texts)
{
    if (texts.size() > Observer::serversMax)
        return fail(ErrorKind::Limit,
            filled(Words::tr("these are %1 addresses, and HA Lab asks at most %2 servers at once"),
                {std::to_string(texts.size()), std::to_string(Observer::serversMax)}));
    std::vector<Address> out;
    for (const std::string& text : texts) {
        auto address = readAddress(text);
        HALAB_TRY(address);
        out.push_back(std::move(*address));
    }
    return out;
}

Observer::Observer(Host& host, Asker& asker)
    : m_host(host)
    , m_asker(asker)
{
}

Observer::~Observer() = default;

bool Observer::add(const Address& address, const std::string& namedBy, bool isGuessed)
{
    const bool isThere = std::ranges::find(m_seen.servers, address, &SeenServer::address) != m_seen.servers.end();
    if (isThere || m_seen.servers.size() >= serversMax)
        return false;
    m_asker.allow(address);
    SeenServer server;
    server.address = address;
    server.namedBy = namedBy;
    server.isGuessed = isGuessed;
    m_seen.servers.push_back(std::move(server));
    nameServers(m_seen.servers);
    return true;
}

void Observer::dropDoubles() { m_seen = withoutDoubles(std::move(m_seen)); }

void Observer::look(Callback done, Paths paths)
{
    if (isLooking())
        return;
    m_seen.begun = m_host.clock().now();
    m_done = std::move(done);
    m_paths = std::move(paths);
    m_pending = m_seen.servers.size() + 1; // The extra count keeps the poll from completing before this call returns.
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
        const auto isAnswer = [](const auto& one) { return one.second.status != 0 || one.second.isCutOff; };
        if (std::ranges::any_of(server.answers, isAnswer))
            return then(kept); // The server is up, even if this request failed.
        giveUp(index, {.absence = Absence::Down, .trouble = observer_detail::withAdvice(kept.trouble)});
    };
    m_asker.get(m_seen.servers[index].address, path, use);
}

void Observer::giveUp(std::size_t index, Verdict verdict)
{
    m_seen.servers[index].absence = verdict.absence;
    m_seen.servers[index].trouble = std::move(verdict.trouble);
    finishOne();
}

void Observer::identify(std::size_t index)
{
    ask(index, buildPath, [this, index](const Answer&) {
        SeenServer& server = m_seen.servers[index];
        server.kind = deploy::Kind::Other;
        server.release = server.value(buildPath)["version"].text();
        server.program = otherProgramOf(server);
        server.release.empty() || !server.program.empty() ? identifyOther(index) : identifyPrometheus(index);
    });
}

/// Checks for the runtime info endpoint, which programs that only implement Prometheus' query API lack.
void Observer::identifyPrometheus(std::size_t index)
{
    ask(index, runtimePath, [this, index](const Answer& answer) {
        SeenServer& server = m_seen.servers[index];
        if (answer.status == 404)
            return giveUp(index, whyItIsNone(server));
        server.kind = deploy::Kind::Prometheus;
        read(index);
    });
}

void Observer::identifyOther(std::size_t index)
{
    ask(index, statusPath, [this, index](const Answer&) {
        SeenServer& server = m_seen.servers[index];
        server.release = server.value(statusPath)["versionInfo"]["version"].text();
        if (!server.release.empty()) {
            server.kind = deploy::Kind::Alertmanager;
            return read(index);
        }
        if (!mayBeStarting(server))
            return giveUp(index, whyItIsNone(server));
        ask(index, healthPath, [this, index](const Answer&) { giveUp(index, whyItIsNone(m_seen.servers[index])); });
    });
}

/// Requests the server's paths one after another, skipping those that this poll has already requested.
void Observer::read(std::size_t index)
{
    const SeenServer& server = m_seen.servers[index];
    // A proxy responds even if the server is gone, so the first response must confirm the server's identity.
    if (server.answers.size() == 1 && server.value(server.answers.begin()->first).isNull())
        return identify(index);
    const auto paths = m_paths(server.kind);
    const auto next = std::ranges::find_if(paths, [&](const auto& path) { return server.answer(path) == nullptr; });
    if (next == paths.end())
        return finishOne();
    if (*next == laterMetricsPath)
        return awaitPing(index, static_cast<int>(pingPatience / observer_detail::betweenPings));
    ask(index, *next, [this, index](const Answer&) { read(index); });
}

/// Rereads an Alertmanager's metrics until a UDP ping is answered or the wait times out. The counters are cumulative,
/// so only an increase shows that UDP works now.
void Observer::awaitPing(std::size_t index, int triesLeft)
{
    const SeenServer& server = m_seen.servers[index];
    const auto gossip = gossipOf(server);
    const bool isOpen = gossip && mayLackUdp(*gossip) && gossip->unanswered < pingPatience &&
        (server.answer(laterMetricsPath) == nullptr || gossip->unanswered > Duration{});
    if (!isOpen || triesLeft == 0)
        return finishOne();
    m_pauses[index] = m_host.clock().after(observer_detail::betweenPings, [this, index, triesLeft] {
        ask(index, laterMetricsPath, [this, index, triesLeft](const Answer&) { awaitPing(index, triesLeft - 1); });
    });
}

void Observer::finishOne()
{
    if (--m_pending > 0)
        return;
    const auto done = std::exchange(m_done, nullptr);
    done(m_seen); // The callback may destroy this object.
}

} // namespace halab::running
