// JSON to a URL of the user's own. Source: Alertmanager 0.25 and 0.33, notify/webhook.

#include "alertmanager/notify/http_notifier.h"
#include "alertmanager/notify/integrations/integrations.h"
#include "alertmanager/notify/integrations/json_fields.h"
#include "alertmanager/notify/message_data.h"
#include "alertmanager/notify/templated_value.h"
#include "base/json.h"
#include "host/http/error_text.h"

#include <algorithm>

namespace halab::alertmanager {

namespace {

class Webhook : public HttpNotifier {
public:
    using HttpNotifier::HttpNotifier;

private:
    std::optional<Answer> begin(Attempt& attempt) override
    {
        const WebhookForm form{
            .maxAlerts = static_cast<std::size_t>(std::max(0LL, settings().integer("max_alerts"))), .traits = traits()};
        HttpMessage message;
        if (const auto& payload = settings().anything("payload"); !payload.isNull()) {
            json::Writer json;
            json::writeFreeFormJson(json, renderValue(payload, attempt.rendering));
            if (const auto& error = attempt.rendering.error())
                return refuse("failed to render custom payload: " + error->message);
            message.body = encoded(std::move(json));
        } else {
            auto write = [context = attempt.context, alerts = attempt.alerts, form, now = host().clock().now()] {
                return webhookBody(context, alerts, form, now);
            };
            constexpr std::size_t writtenAtOnce = 500;
            if (attempt.alerts.size() > writtenAtOnce)
                message.writeBody = std::move(write);
            else
                message.body = write();
        }
        auto url = urlOf(attempt);
        if (!url)
            return refuse(url.error().message);
        m_url = message.url = std::move(*url);
        attempt.toSend.push_back(std::move(message));
        return std::nullopt;
    }

    /// Since 0.31 a template.
    Result<std::string> urlOf(Attempt& attempt)
    {
        auto text = traits().redactsWebhooks ? secret("url", "url_file") : Result<std::string>(settings().text("url"));
        if (!text)
            return fail(text.error().kind, "read url_file: " + text.error().message);
        auto url = settings().isSet("url") ? std::move(*text) : trimSpace(std::move(*text));
        if (!traits().rendersWebhookUrl)
            return url;
        url = attempt.rendering.text(url);
        hide(url); // a template may have a token in it
        if (const auto& error = attempt.rendering.error())
            return fail(error->kind, "failed to template webhook URL: " + error->message);
        if (url.empty())
            return fail(ErrorKind::InvalidInput, "webhook URL is empty after templating");
        return url;
    }

    /// 0.25 says where it asked.
    Answer judge(Attempt& attempt, const http::Response& response) override
    {
        if (redactsUrls())
            return HttpNotifier::judge(attempt, response);
        const auto url = parseUrl(m_url);
        const auto shown = url ? http::urlWithoutPassword(*url) : std::string("<secret>");
        return check(response.status, response.bodyError ? shown : shown + ": " + response.body);
    }

    bool redactsUrls() const override { return traits().redactsWebhooks; }

    std::string m_url;
};

} // namespace

std::unique_ptr<Notifier> makeWebhook(const NotifierParts& parts, const IntegrationConfig& config)
{
    return std::make_unique<Webhook>(parts, config);
}

} // namespace halab::alertmanager
