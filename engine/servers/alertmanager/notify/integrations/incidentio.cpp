// The incident.io integration: sends the webhook payload with a bearer token. Source: Alertmanager 0.33
// notify/incidentio.

#include "alertmanager/notify/http_notifier.h"
#include "alertmanager/notify/integrations/integrations.h"
#include "alertmanager/notify/message_data.h"

#include <algorithm>

namespace halab::alertmanager {

namespace {

class Incidentio : public HttpNotifier {
public:
    using HttpNotifier::HttpNotifier;

private:
    std::optional<Answer> begin(Attempt& attempt) override
    {
        auto url = secret("url", "url_file");
        if (!url)
            return refuse("read url_file: " + url.error().message);
        HttpMessage message{.url = trimSpace(std::move(*url)), .body = buildBody(attempt)};
        const auto token = secret("alert_source_token", "alert_source_token_file");
        if (!token)
            return refuse("failed to read alert_source_token_file: " + token.error().message);
        const bool isInline = settings().isSet("alert_source_token");
        if (const auto text = isInline ? *token : trimSpace(*token); !text.empty())
            message.headers.add("Authorization", "Bearer " + text);
        attempt.toSend.push_back(std::move(message));
        return std::nullopt;
    }

    /// Builds the request body. If it exceeds the service's size limit, only the first alert is included.
    std::string buildBody(const Attempt& attempt) const
    {
        constexpr std::size_t bodyMax = 512 * 1024;
        const auto now = host().clock().now();
        WebhookForm form{.maxAlerts = static_cast<std::size_t>(std::max(0LL, settings().integer("max_alerts"))),
            .version = "1",
            .traits = traits()};
        auto body = webhookBody(attempt.context, attempt.alerts, form, now);
        if (body.size() <= bodyMax)
            return body;
        const auto originalSize = body.size();
        form.listed = 1;
        body = webhookBody(attempt.context, attempt.alerts, form, now);
        host().trace().log(body.size() <= bodyMax ? "warn" : "error", "",
            std::string("Truncated alert content due to incident.io payload size limit") +
                (body.size() <= bodyMax ? "" : ", but still exceeds limit"),
            {{"integration", config().type}, {"original_size", static_cast<std::int64_t>(originalSize)},
                {"final_size", static_cast<std::int64_t>(body.size())},
                {"max_size", static_cast<std::int64_t>(bodyMax)}});
        return body;
    }

    Answer judge(Attempt&, const http::Response& response) override
    {
        return check(response.status, formatErrorDetails(response.body), {429});
    }

    /// Formats an error response as `MESSAGE: ERROR: FIRST, SECOND`, omitting the parts that it lacks.
    static std::string formatErrorDetails(const std::string& body)
    {
        const auto json = json::parse(body);
        if (!json || !json->object())
            return {};
        std::string errors;
        const auto& list = (*json)["errors"];
        for (std::size_t i = 0; i < list.size(); ++i)
            errors += (i ? ", " : "") + list.at(i).text();
        std::string out;
        for (const auto& part : {(*json)["message"].text(), (*json)["error"].text(), errors})
            if (!part.empty())
                out += (out.empty() ? "" : ": ") + part;
        return out;
    }

    bool redactsUrls() const override { return true; }
};

} // namespace

std::unique_ptr<Notifier> makeIncidentio(const NotifierParts& parts, const IntegrationConfig& config)
{
    return std::make_unique<Incidentio>(parts, config);
}

} // namespace halab::alertmanager
