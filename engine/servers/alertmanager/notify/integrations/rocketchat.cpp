// The Rocket.Chat integration: posts a message to a channel through the API. Source: Alertmanager 0.33
// notify/rocketchat.

#include "alertmanager/notify/http_notifier.h"
#include "alertmanager/notify/integrations/integrations.h"
#include "alertmanager/notify/integrations/json_fields.h"
#include "alertmanager/notify/integrations/json_response.h"
#include "base/gotext.h"

namespace halab::alertmanager {

namespace {

class Rocketchat : public HttpNotifier {
public:
    using HttpNotifier::HttpNotifier;

private:
    std::optional<Answer> begin(Attempt& attempt) override
    {
        auto& rendering = attempt.rendering;
        const auto text = [&](const char* key) { return rendering.text(settings().text(key)); };
        json::Writer attachment;
        writeAttachment(attempt, attachment);
        auto channel = text("channel");
        json::Writer json;
        json.beginObject();
        fieldUnlessEmpty(json, "channel", channel);
        fieldUnlessEmpty(json, "emoji", text("emoji"));
        fieldUnlessEmpty(json, "avatar", text("icon_url"));
        json.key("attachments").beginArray().raw(attachment.text()).endArray().endObject();
        if (rendering.error())
            return refuse(rendering.error()->message);
        const auto token = secret("token", "token_file"), user = secret("token_id", "token_id_file");
        for (const auto* credential : {&token, &user})
            if (!*credential)
                return refuse("could not read token: " + credential->error().message);
        HttpMessage message{.url = urlWithPath("api/v1/chat.postMessage"), .body = encoded(std::move(json))};
        message.headers.add("X-Auth-Token", trimIfFromFile(*token, "token"));
        message.headers.add("X-User-Id", trimIfFromFile(*user, "token_id"));
        attempt.progress = std::move(channel);
        attempt.toSend.push_back(std::move(message));
        return std::nullopt;
    }

    /// Returns the secret `text`, trimmed if it came from a file, because files end with a newline. The secret came
    /// from a file if the inline setting `key` is not set.
    std::string trimIfFromFile(const std::string& text, const char* key) const
    {
        return settings().isSet(key) ? text : trimSpace(text);
    }

    std::string urlWithPath(const std::string& path) const
    {
        const auto base = settings().text("api_url");
        return urlWith(base, (base.ends_with('/') ? "" : "/") + path);
    }

    void writeAttachment(Attempt& attempt, json::Writer& json)
    {
        constexpr std::size_t titleRunesMax = 1024;
        auto& rendering = attempt.rendering;
        const auto text = [&](const char* key) { return rendering.text(settings().text(key)); };
        const auto title = truncateAndWarn(text("title"), titleRunesMax, "title", "key", attempt);
        json.beginObject();
        fieldUnlessEmpty(json, "title", title);
        for (const auto* key : {"title_link", "text", "image_url", "thumb_url", "color"})
            fieldUnlessEmpty(json, key, text(key));
        writeFields(rendering, json);
        writeActions(rendering, json);
        json.endObject();
    }

    void writeFields(Rendering& rendering, json::Writer& json)
    {
        const auto& fields = blockList(settings(), "fields");
        if (fields.empty())
            return;
        json.key("fields").beginArray();
        for (const auto& field : fields) {
            const auto* shortSetting = field.find("short");
            const bool isShortSet = shortSetting && std::holds_alternative<bool>(shortSetting->value);
            json.beginObject();
            json.field("short", isShortSet ? field.boolean("short") : settings().boolean("short_fields"));
            fieldUnlessEmpty(json, "title", rendering.text(field.text("title")));
            fieldUnlessEmpty(json, "value", rendering.text(field.text("value")));
            json.endObject();
        }
        json.endArray();
    }

    /// Writes the actions as buttons, the only kind that Rocket.Chat has.
    void writeActions(Rendering& rendering, json::Writer& json)
    {
        const auto& actions = blockList(settings(), "actions");
        if (actions.empty())
            return;
        json.key("actions").beginArray();
        for (const auto& action : actions) {
            json.beginObject().field("type", "button");
            fieldUnlessEmpty(json, "text", rendering.text(action.text("text")));
            fieldUnlessEmpty(json, "url", rendering.text(action.text("url")));
            json.field("is_webview", false);
            fieldUnlessEmpty(json, "msg", rendering.text(action.text("msg")));
            json.field("msg_in_chat_window", false).endObject();
        }
        json.endArray();
    }

    Answer judge(Attempt& attempt, const http::Response& response) override
    {
        const auto channel = "channel " + goQuote(std::any_cast<std::string>(attempt.progress)) + ": ";
        auto result = check(response.status, response.body);
        if (result.error) {
            result.error->message = channel + result.error->message;
            return result;
        }
        const auto json = parseJsonResponse(response.body);
        if (!json)
            return refuse(
                channel + "could not unmarshal JSON response " + goQuote(response.body) + ": " + json.error().message,
                true);
        if (!(*json)["success"].boolOr(false))
            return refuse(channel + "error response from Rocketchat: " + (*json)["error"].text());
        return {};
    }

    bool redactsUrls() const override { return true; }
};

} // namespace

std::unique_ptr<Notifier> makeRocketchat(const NotifierParts& parts, const IntegrationConfig& config)
{
    return std::make_unique<Rocketchat>(parts, config);
}

} // namespace halab::alertmanager
