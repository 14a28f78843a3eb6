#include "receiver/receiver.h"

#include "base/compression.h"
#include "exposition/negotiation.h"
#include "exposition/registry.h"
#include "host/http/listen_address.h"
#include "host/http/router.h"
#include "host/http/server.h"
#include "host/vocabulary.h"
#include "receiver/inbox.h"
#include "receiver/mail.h"
#include "receiver/page.h"
#include "receiver/services.h"

#include <map>
#include <utility>

namespace halab::receiver {

namespace {

constexpr std::size_t bodyBytesMax = 8 * 1024 * 1024;
constexpr std::size_t waitingMax = 1000; ///< answers held back at once; further ones are given at once

class ReceiverNode : public Node {
public:
    ReceiverNode(Host& host, Options options)
        : m_host(host)
        , m_options(std::move(options))
    {
        declareRoutes();
    }

    Status start() override
    {
        auto& trace = m_host.trace();
        const auto address = http::parseListenAddress(m_host, m_options.webListenAddress);
        HALAB_TRY(address);
        auto server = http::Server::listen(m_host, *address,
            [this](const http::Request& request, http::Responder responder) { m_router.handle(request, responder); },
            {.bodyBytesMax = bodyBytesMax});
        HALAB_TRY(server);
        m_server = std::move(*server);
        HALAB_TRY(listenForMail());
        trace.log("info", "web", "Listening", {{"address", m_server->address().toString()}});
        trace.record(kind::nodeReady, {{"node_kind", std::string("receiver")}});
        return {};
    }

    Status listenForMail()
    {
        if (m_options.mailListenAddress.empty())
            return {};
        const auto address = http::parseListenAddress(m_host, m_options.mailListenAddress);
        HALAB_TRY(address);
        m_mailbox = std::make_unique<MailServer>(m_host, [this](const SocketAddress& from, const Mail& mail) { return keep(from, mail); });
        return m_mailbox->listen(*address);
    }

    void stop(std::function<void()> done) override
    {
        m_mailbox.reset();
        m_host.trace().log("info", "", "Received SIGTERM, exiting gracefully...");
        if (m_server)
            m_server->finish();
        m_stopTimer = m_host.clock().after({}, std::move(done));
    }

    Status reload() override { return {}; } // there is nothing to load

    void setAnswers(std::optional<Duration> delay, std::optional<int> status)
    {
        m_options.answerDelay = delay.value_or(m_options.answerDelay);
        m_options.answerStatus = status ? *status : m_options.answerStatus;
    }

private:
    void declareRoutes()
    {
        using http::PathParameters, http::Request, http::Responder;
        m_router.on(
            "GET", "/api/notifications", [this](const Request&, const PathParameters&, const Responder& responder) {
                responder.send({.headers = {{"Content-Type", "application/json"}}, .body = m_inbox.toJson()});
            });
        m_router.on("GET", "/metrics", [this](const Request& request, const PathParameters&, const Responder& responder) {
            const auto answer = exposition::negotiate(request.headers.value("Accept"));
            responder.send({.headers = {{"Content-Type", std::string(answer.contentType)}},
                .body = m_metrics.write(answer.format)});
        });
        for (const char* path : {"/-/healthy", "/-/ready"})
            m_router.on("GET", path, [](const Request&, const PathParameters&, const Responder& responder) {
                responder.send(http::plainTextResponse(200, "OK"));
            });
        const auto handle = [this](const Request& request, const PathParameters&, const Responder& responder) {
            answer(responder, receive(request));
        };
        for (const char* method : {"POST", "PUT"})
            for (const char* path : {"/", "/*rest"})
                m_router.on(method, path, handle);
        const auto serve = [this](const Request& request, const PathParameters&, const Responder& responder) {
            auto found = findPagePart(request.path, m_host, m_inbox);
            if (!found)
                found = answerTokenRequest(request, {});
            responder.send(found ? std::move(*found) : http::plainTextResponse(404, "404 page not found\n"));
        };
        for (const char* path : {"/", "/*rest"})
            m_router.on("GET", path, serve);
    }

    http::Response receive(const http::Request& request)
    {
        auto body = request.body;
        if (request.headers.value("Content-Encoding") == "gzip") {
            auto plain = gunzip(body, bodyBytesMax);
            if (!plain)
                return refuse(request, plain.error().message);
            body = std::move(*plain);
        }
        if (auto token = answerTokenRequest(request, body))
            return *token;
        auto service = recogniseService(request, body);
        if (!service)
            return refuse(request, service.error().message);
        if (service->answer.status >= 400) {
            countBad(request, "the service " + service->service + " would refuse it");
            return std::move(service->answer);
        }
        auto notification = readNotification(body.empty() ? request.query : body);
        notification.received = m_host.clock().now();
        notification.from = m_host.network().nameOf(request.peer);
        notification.path = request.path;
        notification.service = service->service;
        notification.title = service->title;
        notification.status = service->status;
        take(std::move(notification));
        return std::move(service->answer);
    }

    MailServer::Reply keep(const SocketAddress& from, const Mail& mail)
    {
        auto notification = readNotification({});
        notification.received = m_host.clock().now();
        notification.from = m_host.network().nameOf(from);
        notification.path = mail.recipients;
        notification.service = "email";
        notification.title = mail.subject;
        notification.status = statusInText(mail.subject);
        notification.body = mail.text;
        take(std::move(notification));
        const char* refusal = m_options.answerStatus >= 500 ? "451 4.3.0 Try again later" : "554 5.7.1 Rejected";
        return {.text = refuses() ? refusal : "250 2.0.0 Ok: queued", .delay = m_options.answerDelay};
    }

    bool refuses() const { return m_options.answerStatus != 0 && m_options.answerStatus / 100 != 2; }

    void take(Notification one)
    {
        if (refuses()) {
            const Fields fields{{"from", one.from}, {"service", one.service}, {"status", one.status},
                {"alertname", one.alertname}, {"answer", static_cast<std::int64_t>(m_options.answerStatus)}};
            m_host.trace().record(kind::notificationRefused, fields);
            m_host.trace().log("warn", "receiver", "Notification refused", fields);
            return;
        }
        record(one);
        m_inbox.add(std::move(one));
        m_stored.set(static_cast<double>(m_inbox.all().size()));
    }

    /// At once, or after the delay; a refusal of its own comes in place of the service's answer.
    void answer(const http::Responder& responder, http::Response response)
    {
        if (m_options.answerStatus != 0)
            response = http::plainTextResponse(static_cast<int>(m_options.answerStatus), "this receiver was told to refuse");
        if (m_options.answerDelay == Duration::zero() || m_waiting.size() >= waitingMax)
            return responder.send(std::move(response));
        const auto id = m_nextWaiting++;
        m_waiting[id] = m_host.clock().after(m_options.answerDelay, [this, id, responder, response = std::move(response)] {
            const auto timer = std::move(m_waiting[id]); // lives until the answer is given
            m_waiting.erase(id);
            responder.send(response);
        });
    }

    void countBad(const http::Request& request, const std::string& why)
    {
        m_bad.add();
        m_host.trace().log("warn", "receiver", "A notification could not be read",
            {{"from", m_host.network().nameOf(request.peer)}, {"err", why}});
    }

    http::Response refuse(const http::Request& request, const std::string& why)
    {
        countBad(request, why);
        return http::plainTextResponse(400, "cannot read the notification: the body is no JSON: " + why + "\n");
    }

    void record(Notification& one)
    {
        m_metrics
            .counter("halab_receiver_notifications_total", "Notifications received, by status.", {"status"},
                {one.status == "firing" || one.status == "resolved" ? one.status : "other"})
            .add();
        Fields fields{{"from", one.from}, {"service", one.service}, {"title", one.title}, {"status", one.status}, {"group", one.groupKey}, {"receiver", one.receiver},
            {"firing", static_cast<std::int64_t>(one.firing)},
            {"resolved", static_cast<std::int64_t>(one.resolved)}, {"alertname", one.alertname},
            {"instances", one.instances}, {"labels", one.labels}};
        if (one.firing > 0 && one.resolved > 0) {
            fields.emplace_back("firing_alerts", one.firingAlerts);
            fields.emplace_back("resolved_alerts", one.resolvedAlerts);
        }
        if (!one.reason.empty())
            fields.emplace_back("reason_told", one.reason);
        one.event = m_host.trace().record(kind::notificationReceived, std::move(fields));
        m_host.trace().log("info", "receiver", "Notification received",
            {{"from", one.from}, {"service", one.service}, {"status", one.status}, {"alertname", one.alertname},
                {"firing", static_cast<std::int64_t>(one.firing)},
                {"resolved", static_cast<std::int64_t>(one.resolved)}});
    }

    Host& m_host;
    Options m_options;
    Inbox m_inbox;
    exposition::Registry m_metrics;
    exposition::Scalar& m_stored =
        m_metrics.gauge("halab_receiver_notifications_stored", "Notifications that can be read back.");
    exposition::Scalar& m_bad =
        m_metrics.counter("halab_receiver_bad_requests_total", "Requests whose body could not be read.");
    http::Router m_router;
    std::unique_ptr<http::Server> m_server;
    std::unique_ptr<MailServer> m_mailbox;
    Timer m_stopTimer;
    std::map<std::uint64_t, Timer> m_waiting; ///< answers that are held back
    std::uint64_t m_nextWaiting = 1;
};

} // namespace

void bindFlags(Flags& flags, Options& options)
{
    flags.goDuration("answer.delay", options.answerDelay, "How long to wait before answering a notification.");
    flags.integer("answer.status", options.answerStatus, 0, 599,
        "HTTP status of the answers, for example 503. 0: the usual answer of the service.");
}

void setAnswers(Node& node, std::optional<Duration> delay, std::optional<int> status)
{
    if (auto* receiver = dynamic_cast<ReceiverNode*>(&node))
        receiver->setAnswers(delay, status);
}

std::unique_ptr<Node> makeReceiver(Host& host, Options options)
{
    return std::make_unique<ReceiverNode>(host, std::move(options));
}

} // namespace halab::receiver
