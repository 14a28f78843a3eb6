// An attachment for an incoming webhook of Slack. Source: Alertmanager 0.25 notify/slack.

#include "alertmanager/notify/http_notifier.h"
#include "alertmanager/notify/integrations/integrations.h"
#include "alertmanager/notify/integrations/json_response.h"
#include "alertmanager/notify/integrations/json_fields.h"
#include "base/gotext.h"

namespace halab::alertmanager {

namespace {

constexpr char slackUpdate[] = "https://slack.com/api/chat.update";
// In the notification log, where other members find them.
constexpr char slackChannel[] = "channelId", slackTimestamp[] = "threadTs";

class Slack : public HttpNotifier {
public:
    using HttpNotifier::HttpNotifier;

private:
    std::optional<Answer> begin(Attempt& attempt) override
    {
        auto& rendering = attempt.rendering;
        const auto text = [&](const char* key) { return rendering.text(settings().text(key)); };
        json::Writer attachment;
        attachment.beginObject();
        writeTexts(attempt, attachment);
        // Rendered in the original's order: after an error all is empty.
        const auto image = text("image_url"), thumb = text("thumb_url"), footer = text("footer"), color = text("color");
        writeFields(rendering, attachment);
        writeActions(rendering, attachment);
        fieldUnlessEmpty(attachment, "image_url", image);
        fieldUnlessEmpty(attachment, "thumb_url", thumb);
        attachment.field("footer", std::string_view(footer));
        fieldUnlessEmpty(attachment, "color", color);
        static const std::vector<std::string> markdownIn{"fallback", "pretext", "text"};
        const auto* given = settings().find("mrkdwn_in");
        const bool isGiven = given && std::holds_alternative<std::vector<std::string>>(given->value);
        fieldUnlessEmpty(attachment, "mrkdwn_in", isGiven ? strings(settings(), "mrkdwn_in") : markdownIn);
        attachment.endObject();

        auto channel = text("channel");
        const auto earlier = earlierMessage(attempt.context.known);
        if (earlier)
            channel = earlier->channel;
        json::Writer json;
        json.beginObject();
        fieldUnlessEmpty(json, "channel", channel);
        fieldUnlessEmpty(json, "ts", earlier ? earlier->timestamp : "");
        fieldUnlessEmpty(json, "username", text("username"));
        fieldUnlessEmpty(json, "icon_emoji", text("icon_emoji"));
        fieldUnlessEmpty(json, "icon_url", text("icon_url"));
        if (settings().boolean("link_names"))
            json.field("link_names", true);
        fieldUnlessEmpty(json, "text", text("message_text"));
        json.key("attachments").beginArray().raw(attachment.text()).endArray();
        json.endObject();
        if (rendering.error() && !traits().ignoresSlackTemplateErrors)
            return refuse(rendering.error()->message);
        auto url = secret("api_url", "api_url_file");
        if (!url)
            return refuse(url.error().message);
        attempt.progress = std::move(channel);
        attempt.toSend.push_back(
            {.url = earlier ? slackUpdate : trimSpace(std::move(*url)), .body = encoded(std::move(json))});
        return std::nullopt;
    }

    struct Message {
        std::string channel, timestamp; ///< which together name it
    };

    /// With `update_message`, the message that told of the group before is changed instead of sending another.
    std::optional<Message> earlierMessage(const ReceiverData& known) const
    {
        const auto channel = known.find(slackChannel), timestamp = known.find(slackTimestamp);
        if (!settings().boolean("update_message") || channel == known.end() || timestamp == known.end())
            return std::nullopt;
        return Message{channel->second, timestamp->second};
    }

    void writeTexts(Attempt& attempt, json::Writer& json)
    {
        constexpr std::size_t titleRunesMax = 1024;
        auto& rendering = attempt.rendering;
        const auto text = [&](const char* key) { return rendering.text(settings().text(key)); };
        const auto title = truncateAndWarn(text("title"), titleRunesMax, "title", "key", attempt);
        fieldUnlessEmpty(json, "title", title);
        fieldUnlessEmpty(json, "title_link", text("title_link"));
        fieldUnlessEmpty(json, "pretext", text("pretext"));
        json.field("text", std::string_view(text("text")));
        json.field("fallback", std::string_view(text("fallback")));
        json.field("callback_id", std::string_view(text("callback_id")));
    }

    void writeFields(Rendering& rendering, json::Writer& json)
    {
        const auto& fields = blockList(settings(), "fields");
        if (fields.empty())
            return;
        json.key("fields").beginArray();
        for (const auto& field : fields) {
            json.beginObject();
            fieldUnlessEmpty(json, "title", rendering.text(field.text("title")));
            fieldUnlessEmpty(json, "value", rendering.text(field.text("value")));
            const auto* own = field.find("short");
            const bool isGiven = own && std::holds_alternative<bool>(own->value);
            json.field("short", isGiven ? field.boolean("short") : settings().boolean("short_fields"));
            json.endObject();
        }
        json.endArray();
    }

    void writeActions(Rendering& rendering, json::Writer& json)
    {
        const auto& actions = blockList(settings(), "actions");
        if (actions.empty())
            return;
        json.key("actions").beginArray();
        for (const auto& action : actions) {
            json.beginObject();
            for (const auto* key : {"type", "text", "url", "style", "name", "value"})
                fieldUnlessEmpty(json, key, rendering.text(action.text(key)));
            if (const auto* confirmation = action.block("confirm")) {
                json.key("confirm").beginObject();
                for (const auto* key : {"text", "title", "ok_text", "dismiss_text"})
                    fieldUnlessEmpty(json, key, rendering.text(confirmation->text(key)));
                json.endObject();
            }
            json.endObject();
        }
        json.endArray();
    }

    Answer judge(Attempt& attempt, const http::Response& response) override
    {
        auto answer = check(response.status, response.body);
        if (!answer.error && traits().checksSlackResponseBody)
            answer = judgeTaken(attempt, response);
        if (answer.error)
            answer.error->message =
                "channel " + goQuote(std::any_cast<std::string>(attempt.progress)) + ": " + answer.error->message;
        else if (const auto json = json::parse(response.body); json && !(*json)["ok"].boolOr(true))
            answer.remark = "The answer says “ok: false” (" + (*json)["error"].text("no reason") +
                "), but version 0.25 ignores it.";
        return answer;
    }

    /// Slack answers 200 also where it did not take the message: a webhook says "ok", the API says it in JSON.
    Answer judgeTaken(const Attempt& attempt, const http::Response& response) const
    {
        const auto* type = response.headers.find("Content-Type");
        if (!type || !type->starts_with("application/json"))
            return response.body == "ok" ? Answer{} : refuse("received an error response from Slack: " + response.body);
        const auto json = parseJsonResponse(response.body);
        if (!json)
            return refuse(
                "could not unmarshal JSON response " + goQuote(response.body) + ": " + json.error().message, true);
        if (!(*json)["ok"].boolOr(false))
            return refuse("error response from Slack: " + (*json)["error"].text());
        Answer answer;
        const auto timestamp = (*json)["ts"].text(), channel = (*json)["channel"].text();
        if (settings().boolean("update_message") && !timestamp.empty() && !channel.empty()) {
            answer.noted = attempt.context.known;
            answer.noted->insert_or_assign(slackTimestamp, timestamp);
            answer.noted->insert_or_assign(slackChannel, channel);
        }
        return answer;
    }

    bool redactsUrls() const override { return true; }
};

} // namespace

std::unique_ptr<Notifier> makeSlack(const NotifierParts& parts, const IntegrationConfig& config)
{
    return std::make_unique<Slack>(parts, config);
}

} // namespace halab::alertmanager
