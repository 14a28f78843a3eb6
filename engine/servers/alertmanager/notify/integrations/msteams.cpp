// Cards for Microsoft Teams: of its incoming webhooks, which Microsoft ends, and of the workflows that take their
// place. Sources: Alertmanager 0.27 notify/msteams, 0.28 notify/msteamsv2.

#include "alertmanager/notify/http_notifier.h"
#include "alertmanager/notify/integrations/integrations.h"
#include "alertmanager/notify/integrations/json_fields.h"

namespace halab::alertmanager {

namespace {

class Msteams : public HttpNotifier {
public:
    using HttpNotifier::HttpNotifier;

private:
    std::optional<Answer> begin(Attempt& attempt) override
    {
        auto& rendering = attempt.rendering;
        const auto title = rendering.text(settings().text("title"));
        const auto text = rendering.text(settings().text("text"));
        auto card = cardOf(rendering, title, text);
        if (rendering.error())
            return refuse(rendering.error()->message);
        auto url = secret("webhook_url", "webhook_url_file");
        if (!url)
            return refuse("read webhook_url_file: " + url.error().message);
        attempt.toSend.push_back({.url = trimSpace(std::move(*url)), .body = encoded(std::move(card))});
        return std::nullopt;
    }

    virtual json::Writer cardOf(Rendering& rendering, std::string_view title, std::string_view text)
    {
        const auto summary = rendering.text(settings().text("summary"));
        json::Writer json;
        json.beginObject();
        json.field("@context", "http://schema.org/extensions");
        json.field("type", "MessageCard");
        json.field("title", title);
        json.field("summary", std::string_view(summary));
        json.field("text", text);
        json.field("themeColor", rendering.isFiring() ? "8C1A1A" : "2DC72D");
        json.endObject();
        return json;
    }

    bool redactsUrls() const override { return true; }
};

class MsteamsV2 final : public Msteams {
public:
    using Msteams::Msteams;

private:
    json::Writer cardOf(Rendering& rendering, std::string_view title, std::string_view text) override
    {
        json::Writer json;
        json.beginObject().field("type", "message").key("attachments").beginArray().beginObject();
        json.field("contentType", "application/vnd.microsoft.card.adaptive").key("contentUrl").null();
        json.key("content").beginObject();
        json.field("$schema", "http://adaptivecards.io/schemas/adaptive-card.json");
        json.field("type", "AdaptiveCard").field("version", "1.2").key("body").beginArray();
        json.beginObject().field("type", "TextBlock").field("text", title).field("weight", "Bolder");
        json.field("size", "Medium").field("wrap", true).field("style", "heading");
        json.field("color", rendering.isFiring() ? "Attention" : "Good").endObject();
        json.beginObject().field("type", "TextBlock").field("text", text).field("wrap", true).endObject();
        json.endArray().key("msteams").beginObject().field("width", "full").endObject().endObject();
        json.endObject().endArray().endObject();
        return json;
    }
};

} // namespace

std::unique_ptr<Notifier> makeMsteams(const NotifierParts& parts, const IntegrationConfig& config)
{
    return std::make_unique<Msteams>(parts, config);
}

std::unique_ptr<Notifier> makeMsteamsV2(const NotifierParts& parts, const IntegrationConfig& config)
{
    return std::make_unique<MsteamsV2>(parts, config);
}

} // namespace halab::alertmanager
