// The Mattermost integration: posts a message to an incoming webhook. Source: Alertmanager 0.33 notify/mattermost.

#include "alertmanager/notify/http_notifier.h"
#include "alertmanager/notify/integrations/integrations.h"
#include "alertmanager/notify/integrations/json_fields.h"
#include "base/gotext.h"
#include "base/letters.h"

namespace halab::alertmanager {

namespace {

class Mattermost : public HttpNotifier {
public:
    using HttpNotifier::HttpNotifier;

private:
    std::optional<Answer> begin(Attempt& attempt) override
    {
        constexpr std::size_t textRunesMax = 16'383;
        auto rawUrl = secret("webhook_url", "webhook_url_file");
        if (!rawUrl)
            return refuse(rawUrl.error().message);
        auto url = trimSpace(std::move(*rawUrl));
        if (url.empty())
            return refuse("webhook url missing");
        auto& rendering = attempt.rendering;
        const auto text = [&](const char* key) { return rendering.text(settings().text(key)); };
        const auto& attachments = blockList(settings(), "attachments");
        auto channel = text("channel");
        json::Writer json;
        json.beginObject();
        if (!attachments.empty())
            fieldUnlessEmpty(json, "text", truncateAndWarn(text("text"), textRunesMax, "text", "key", attempt));
        fieldUnlessEmpty(json, "channel", channel);
        for (const auto* key : {"username", "icon_url", "icon_emoji"})
            fieldUnlessEmpty(json, key, text(key));
        json.key("attachments").beginArray();
        for (const auto& attachment : attachments)
            writeAttachment(rendering, json, attachment);
        if (attachments.empty()) // Without a list, the top-level settings describe the only attachment.
            writeAttachment(rendering, json, settings());
        json.endArray();
        fieldUnlessEmpty(json, "type", text("type"));
        if (const auto* props = settings().block("props"); props && props->isSet("card"))
            json.key("props")
                .beginObject()
                .field("card", std::string_view(rendering.text(props->text("card"))))
                .endObject();
        writePriority(attempt, json);
        json.endObject();
        if (rendering.error())
            return refuse(rendering.error()->message);
        attempt.progress = std::move(channel);
        attempt.toSend.push_back({.url = std::move(url), .body = encoded(std::move(json))});
        return std::nullopt;
    }

    static void writeAttachment(Rendering& rendering, json::Writer& json, const Settings& attachment)
    {
        const auto text = [&](const char* key) { return rendering.text(attachment.text(key)); };
        json.beginObject();
        for (const auto* key : {"fallback", "color", "pretext", "text", "author_name", "author_link", "author_icon",
                 "title", "title_link"})
            fieldUnlessEmpty(json, key, text(key));
        if (const auto& fields = blockList(attachment, "fields"); !fields.empty()) {
            json.key("fields").beginArray();
            for (const auto& field : fields) {
                json.beginObject();
                fieldUnlessEmpty(json, "title", rendering.text(field.text("title")));
                fieldUnlessEmpty(json, "value", rendering.text(field.text("value")));
                if (const auto* shortSetting = field.find("short");
                    shortSetting && std::holds_alternative<bool>(shortSetting->value))
                    json.field("short", field.boolean("short"));
                json.endObject();
            }
            json.endArray();
        }
        for (const auto* key : {"thumb_url", "footer", "footer_icon", "image_url"})
            fieldUnlessEmpty(json, key, text(key));
        json.endObject();
    }

    /// Writes the priority block. Values that Mattermost would reject are replaced by valid ones, with a warning.
    void writePriority(Attempt& attempt, json::Writer& json) const
    {
        const auto* block = settings().block("priority");
        if (!block || !block->isSet("priority"))
            return;
        const auto warn = [&](const std::string& text) {
            host().trace().log("warn", "", text, {{"integration", config().type}, {"key", attempt.context.groupKey}});
        };
        auto level = lowerCase(attempt.rendering.text(block->text("priority")));
        if (level != "urgent" && level != "important" && level != "standard") {
            warn("Priority is set to standard due to invalid value");
            level = "standard";
        }
        bool requestsAck = block->boolean("requested_ack"), isPersistent = block->boolean("persistent_notifications");
        if (requestsAck && level == "standard") {
            warn("RequestedAck is set to false due to priority is standard");
            requestsAck = false;
        }
        if (isPersistent && level != "urgent") {
            warn("PersistentNotifications is set to false due to priority is not urgent");
            isPersistent = false;
        }
        json.key("priority").beginObject().field("priority", std::string_view(level));
        if (requestsAck)
            json.field("requested_ack", true);
        if (isPersistent)
            json.field("persistent_notifications", true);
        json.endObject();
    }

    Answer judge(Attempt& attempt, const http::Response& response) override
    {
        auto result = HttpNotifier::judge(attempt, response);
        if (result.error)
            result.error->message =
                "channel " + goQuote(std::any_cast<std::string>(attempt.progress)) + ": " + result.error->message;
        return result;
    }

    bool redactsUrls() const override { return true; }
};

} // namespace

std::unique_ptr<Notifier> makeMattermost(const NotifierParts& parts, const IntegrationConfig& config)
{
    return std::make_unique<Mattermost>(parts, config);
}

} // namespace halab::alertmanager
