#pragma once

// What the integrations over HTTP share: one attempt is a request, or a few one after the other, each with an answer
// that is judged. An integration builds the requests and says which answers are worth another attempt.

#include "alertmanager/notify/notifier.h"
#include "alertmanager/notify/rendering.h"
#include "alertmanager/notify/setting_values.h"
#include "host/outbound/client.h"
#include "host/outbound/jwt_bearer_client.h"
#include "redact/secret_set.h"

#include <any>
#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace halab::alertmanager {

/// A request as an integration builds it.
struct HttpMessage {
    std::string url;
    std::string body;
    std::string method = "POST";
    std::string contentType = "application/json"; ///< empty = no such header
    http::Headers headers = {}; ///< further ones
    std::string agent = {}; ///< empty: "Alertmanager/0.33.1", what the receivers of that release know
    /// Where the body is so large that it is written beside the node's thread; owns all that it reads.
    std::function<std::string()> writeBody = {};
};

class HttpNotifier : public Notifier {
public:
    HttpNotifier(const NotifierParts& parts, const IntegrationConfig& config);

    Call send(const MessageContext& context, const Alerts& alerts, Duration limit, Done done) final;
    Result<Draft> draft(const MessageContext& context, const Alerts& alerts) final;
    std::string target() const override;
    std::string abortText(const std::string& contextError) const override;

protected:
    /// One attempt.
    struct Attempt {
        MessageContext context;
        Alerts alerts;
        Rendering rendering;
        std::deque<HttpMessage> toSend; ///< in order
        HttpMessage sent; ///< the one whose answer is awaited
        std::any progress = {}; ///< what the integration has to know when the answer is there; groups are told at the same time
    };

    /// Fills `toSend`. An answer ends the attempt at once, with or without an error.
    virtual std::optional<Answer> begin(Attempt& attempt) = 0;
    /// The same for a draft, where begin() asks the service something first or needs its keys.
    virtual std::optional<Answer> beginDraft(Attempt& attempt) { return begin(attempt); }
    /// Judges a response; may add to `toSend`. An error ends the attempt, otherwise the next request goes out.
    virtual Answer judge(Attempt& attempt, const http::Response& response);
    /// Judges a request that got no response. Errors of the client, URLs redacted where the integration does so.
    virtual Answer judgeSilence(const Attempt& attempt, const Error& error) const;
    /// The error of a request that got no response, in the integration's words.
    virtual std::string transportText(const std::string& text) const { return text; }
    /// Where the integration says so, URLs in errors read "<redacted>".
    virtual bool redactsUrls() const { return false; }
    /// What the settings allow one attempt: `timeout`; none where it is 0 or unknown.
    std::optional<Duration> ownLimit() const;

    /// The original's retrier: 2xx is success, 5xx and `codes` are worth another attempt.
    /// The error: `unexpected status code 503: DETAILS`.
    static Answer check(int status, const std::string& details, const std::vector<int>& codes = {});
    static Answer refuse(std::string message, bool retry = false);

    /// The text of a key that may stand in a file, which is kept out of the trace.
    Result<std::string> secret(std::string_view key, std::string_view fileKey);
    /// Keeps `text` out of the trace.
    void hide(const std::string& text);
    /// Returns at most `runes` code points of `text`. If it was cut, warns about `what` as the original does.
    std::string truncateAndWarn(
        std::string_view text, std::size_t runes, const char* what, const char* keyName, const Attempt& attempt) const;

    const Settings& settings() const { return m_config.settings; }
    const IntegrationConfig& config() const { return m_config; }
    Host& host() const { return m_host; }
    const Traits& traits() const { return m_traits; }

private:
    class Run;

    Host& m_host;
    const Templates& m_templates;
    const Traits& m_traits;
    const IntegrationConfig& m_config;
    outbound::Client m_http;
    std::optional<outbound::JwtBearerClient> m_signed; ///< instead, where a signed statement is asked for a token
    std::string m_tokenComplaint; ///< why no token can be asked for, whatever is sent
    redact::SecretSet m_secrets;
    std::string m_lastMethod = "POST", m_lastUrl; ///< of the latest request
};

/// `Post "URL": …` with "<redacted>" in the URL's place; other texts as they are.
std::string redactUrl(const std::string& text);

/// `base` with `path` (encoded) appended to its path, and `query` (encoded) as its query where not empty.
std::string urlWith(const std::string& base, const std::string& path, const std::string& query = {});

} // namespace halab::alertmanager
