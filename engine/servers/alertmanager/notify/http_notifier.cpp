#include "alertmanager/notify/http_notifier.h"

#include "alertmanager/notify/http_settings.h"
#include "alertmanager/notify/request_event.h"
#include "alertmanager/notify/truncate.h"
#include "base/durations.h"
#include "base/gotext.h"
#include "host/aside.h"
#include "host/http/error_text.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace halab::alertmanager {

namespace http_notifier {

constexpr std::size_t answerBytesMax = 1024 * 1024;
constexpr std::size_t hiddenMax = 100; ///< secrets from files and tokens that are remembered

void addFields(const json::Value& value, const std::string& path, std::string& out)
{
    if (const auto* members = value.object()) {
        for (const auto& [name, member] : *members)
            addFields(member, path.empty() ? name : path + "." + name, out);
    } else if (const auto* items = value.array()) {
        for (std::size_t i = 0; i < items->size(); ++i)
            addFields((*items)[i], path + "[" + std::to_string(i) + "]", out);
    } else if (value.number() || value.boolean()) {
        out += path + ": " + (value.number() ? goFormatF(*value.number()) : *value.boolean() ? "true" : "false") + "\n";
    } else if (!value.text().empty()) {
        out += path + ": " + value.text() + "\n";
    }
}

/// Of JSON or a form, a line for each value that is not empty.
std::string fieldLines(const std::string& body, bool isForm)
{
    std::string out;
    if (isForm) {
        for (const auto& [name, value] : parseQuery(body))
            addFields(json::Value(value), name, out);
    } else if (const auto json = json::parse(body)) {
        addFields(*json, {}, out);
    } else {
        out = body + "\n";
    }
    return out;
}

} // namespace http_notifier

std::string redactUrl(const std::string& text)
{
    const auto begin = text.find(" \"");
    if (begin == std::string::npos || text.substr(0, begin).find(' ') != std::string::npos)
        return text;
    auto end = begin + 2;
    while (end < text.size() && text[end] != '"')
        end += text[end] == '\\' ? 2 : 1;
    return end < text.size() ? text.substr(0, begin + 2) + "<redacted>" + text.substr(end) : text;
}

std::string urlWith(const std::string& base, const std::string& path, const std::string& query)
{
    auto url = parseUrl(base);
    if (!url)
        return base + path;
    url->path += path;
    if (!query.empty())
        url->query = query;
    return url->toString();
}

HttpNotifier::HttpNotifier(const NotifierParts& parts, const IntegrationConfig& config)
    : m_host(parts.host)
    , m_templates(parts.templates)
    , m_traits(parts.traits)
    , m_config(config)
    , m_http(parts.host, parts.client, clientConfig(config.settings.block("http_config")),
          {.proxies = parts.proxies, .isEarly = !parts.traits.isAtLeast(v0_28), .trustsRedirects = parts.traits.forwardsCredentialsOnRedirect})
    , m_tokenComplaint(oauth2SecretRefError(config.settings.block("http_config")))
    , m_secrets(credentialsOf(config.settings))
{
    const auto* http = config.settings.block("http_config");
    if (auto grant = signedGrant(http))
        m_signed.emplace(parts.host, parts.client, clientConfig(http), std::move(*grant),
            outbound::ProgramHabits{.proxies = parts.proxies});
    for (const auto* key : {"url", "api_url", "webhook_url"})
        if (m_lastUrl.empty())
            m_lastUrl = config.settings.text(key);
}

std::string HttpNotifier::target() const
{
    const auto url = parseUrl(m_lastUrl);
    return url ? url->host : std::string{};
}

std::string HttpNotifier::abortText(const std::string& contextError) const
{
    const auto url = parseUrl(m_lastUrl);
    const auto text = http::requestErrorText(m_lastMethod, http::urlWithoutPassword(url ? *url : Url{}), contextError);
    return transportText(redactsUrls() ? redactUrl(text) : text);
}

void HttpNotifier::hide(const std::string& text)
{
    if (m_secrets.size() < http_notifier::hiddenMax)
        m_secrets.addCredential(text, credentialMask);
}

Result<std::string> HttpNotifier::secret(std::string_view key, std::string_view fileKey)
{
    auto text = inlineOrFile(m_host.disk(), settings(), key, fileKey);
    if (text)
        hide(trimSpace(*text));
    return text;
}

std::string HttpNotifier::truncateAndWarn(
    std::string_view text, std::size_t runes, const char* what, const char* keyName, const Attempt& attempt) const
{
    auto truncated = truncateInRunes(text, runes);
    if (truncated.isCut)
        m_host.trace().log("warn", "", std::string("Truncated ") + what,
            {{"integration", m_config.type}, {keyName, attempt.context.groupKey},
                {"max_runes", static_cast<std::int64_t>(runes)}});
    return std::move(truncated.text);
}

Notifier::Answer HttpNotifier::refuse(std::string message, bool retry)
{
    return {retry, Error{ErrorKind::Network, std::move(message), {}}};
}

Notifier::Answer HttpNotifier::check(int status, const std::string& details, const std::vector<int>& codes)
{
    if (status / 100 == 2)
        return {};
    auto text = "unexpected status code " + std::to_string(status);
    if (!details.empty())
        text += ": " + details;
    return refuse(std::move(text), status / 100 == 5 || std::ranges::find(codes, status) != codes.end());
}

Notifier::Answer HttpNotifier::judge(Attempt&, const http::Response& response)
{
    return check(response.status, response.body);
}

Notifier::Answer HttpNotifier::judgeSilence(const Attempt&, const Error& error) const
{
    return {true, Error{error.kind, transportText(error.message), {}}};
}

/// An attempt on its way. Dropping it aborts.
class HttpNotifier::Run : public Pending {
public:
    Run(HttpNotifier& notifier, const MessageContext& context, const Alerts& alerts, Duration limit, Done done)
        : m_notifier(notifier)
        , m_attempt{context, alerts,
              Rendering(notifier.m_templates, m_attempt.context, m_attempt.alerts, notifier.m_host.clock().now()), {}, {}, {}}
        , m_deadline(notifier.m_host.clock().elapsed() + limit)
        , m_done(std::move(done))
    {
    }

    void begin()
    {
        if (auto answer = m_notifier.begin(m_attempt))
            m_timer = m_notifier.m_host.clock().after({}, [this, answer = std::move(*answer)] { end(answer); });
        else
            next();
    }

private:
    void next()
    {
        m_attempt.sent = std::move(m_attempt.toSend.front());
        m_attempt.toSend.pop_front();
        if (!m_attempt.sent.writeBody)
            return sendIt();
        const auto body = std::make_shared<std::string>();
        m_call = runAside(
            m_notifier.m_host.clock(), [body, write = m_attempt.sent.writeBody] { *body = write(); },
            [this, body] {
                m_attempt.sent.body = std::move(*body);
                sendIt();
            });
    }

    void sendIt()
    {
        auto& message = m_attempt.sent;
        m_notifier.m_lastMethod = message.method;
        m_notifier.m_lastUrl = message.url;
        auto url = parseUrl(message.url);
        if (!url) {
            auto text = url.error().message;
            m_timer = m_notifier.m_host.clock().after(
                {}, [this, text = std::move(text)] { end(HttpNotifier::refuse(text, true)); });
            return;
        }
        recordRequest(m_notifier.m_host, m_attempt.context, m_notifier.m_config,
            {message.method, message.url, message.contentType, message.body}, m_notifier.m_secrets);
        http::ClientRequest request;
        request.method = message.method;
        request.url = std::move(*url);
        request.headers = message.headers;
        request.headers.add("User-Agent",
            message.agent.empty() ? "Alertmanager/" + std::string(m_notifier.m_traits.version) : message.agent);
        if (!message.contentType.empty())
            request.headers.add("Content-Type", message.contentType);
        request.body = std::move(message.body);
        request.timeout = std::max(m_deadline - m_notifier.m_host.clock().elapsed(), Duration{});
        request.responseBytesMax = http_notifier::answerBytesMax;
        const auto done = [this](Result<http::Response> response) { answered(std::move(response)); };
        if (const auto& complaint = m_notifier.m_tokenComplaint; !complaint.empty()) {
            const auto text = http::requestErrorText(request.method, http::urlWithoutPassword(request.url), complaint);
            m_timer =
                m_notifier.m_host.clock().after({}, [done, text] { done(fail(ErrorKind::Network, text)); });
            return;
        }
        auto& signedOnes = m_notifier.m_signed;
        m_call = signedOnes ? signedOnes->send(std::move(request), done) : m_notifier.m_http.send(std::move(request), done);
    }

    void answered(Result<http::Response> response)
    {
        if (!response) {
            auto error = response.error();
            if (m_notifier.redactsUrls())
                error.message = redactUrl(error.message);
            return end(m_notifier.judgeSilence(m_attempt, error));
        }
        if (response->bodyError) // the status decides; half an explanation is none
            response->body.clear();
        auto answer = m_notifier.judge(m_attempt, *response);
        if (answer.error || m_attempt.toSend.empty())
            return end(std::move(answer));
        next();
    }

    void end(Answer answer)
    {
        const auto done = std::move(m_done);
        done(std::move(answer)); // drops this
    }

    HttpNotifier& m_notifier;
    Attempt m_attempt;
    Duration m_deadline;
    Done m_done;
    Timer m_timer;
    Call m_call;
};

std::optional<Duration> HttpNotifier::ownLimit() const
{
    const auto span = parseGoDuration(settings().text("timeout"));
    return span && *span > Duration{} ? std::optional(*span) : std::nullopt;
}

Result<Notifier::Draft> HttpNotifier::draft(const MessageContext& context, const Alerts& alerts)
{
    Attempt attempt{context, alerts, Rendering(m_templates, context, alerts, m_host.clock().now()), {}, {}, {}};
    for (const auto& secret : secretsOf(settings())) { // a key may be a template
        hide(trimSpace(attempt.rendering.text(secret)));
        attempt.rendering.forgetError();
    }
    const auto answer = beginDraft(attempt);
    if (const auto& error = answer && answer->error ? answer->error : attempt.rendering.error())
        return fail(error->kind, m_secrets.replaceIn(error->message));
    Draft draft;
    for (const auto& message : attempt.toSend) {
        auto body = message.writeBody ? message.writeBody() : message.body;
        const bool isForm = !body.starts_with('{') && !body.starts_with('[');
        if (const auto query = message.url.find('?'); body.empty() && query != std::string::npos)
            body = message.url.substr(query + 1); // Pushover's
        draft.text += http_notifier::fieldLines(body, isForm);
        draft.shown += http_notifier::fieldLines(m_secrets.replaceIn(body), isForm);
    }
    return draft;
}

Call HttpNotifier::send(const MessageContext& context, const Alerts& alerts, Duration limit, Done done)
{
    limit = std::min(limit, ownLimit().value_or(limit));
    auto run = std::make_unique<Run>(*this, context, alerts, limit, std::move(done));
    run->begin();
    return run;
}

} // namespace halab::alertmanager
