// An embed for a webhook of Discord. Source: Alertmanager 0.25 and 0.33, notify/discord.

#include "alertmanager/notify/http_notifier.h"
#include "alertmanager/notify/integrations/integrations.h"
#include "alertmanager/notify/integrations/json_fields.h"
#include "alertmanager/notify/truncate.h"

namespace halab::alertmanager {

namespace {

class Discord : public HttpNotifier {
public:
    using HttpNotifier::HttpNotifier;

private:
    std::optional<Answer> begin(Attempt& attempt) override
    {
        constexpr int red = 0x992D22, green = 0x2ECC71;
        auto& rendering = attempt.rendering;
        const auto title = textOf("title", titleRunesMax, attempt);
        const auto description = textOf("message", textRunesMax, attempt);
        const auto content = textOf("content", contentRunesMax, attempt);
        if (rendering.error())
            return refuse(rendering.error()->message);
        json::Writer json;
        json.beginObject().field("content", std::string_view(content)).key("embeds").beginArray().beginObject();
        json.field("title", std::string_view(title));
        json.field("description", std::string_view(description));
        json.field("color", rendering.isFiring() ? red : green);
        json.endObject().endArray();
        fieldUnlessEmpty(json, "username", settings().text("username"));
        if (const auto avatar = settings().text("avatar_url"); parseUrl(avatar))
            fieldUnlessEmpty(json, "avatar_url", avatar);
        json.endObject();
        auto url = secret("webhook_url", "webhook_url_file");
        if (!url)
            return refuse("read webhook_url_file: " + url.error().message);
        attempt.toSend.push_back({.url = trimSpace(std::move(*url)), .body = encoded(std::move(json))});
        return std::nullopt;
    }

    /// What is too long for the service is cut since 0.27.
    std::string textOf(const char* key, std::size_t runes, Attempt& attempt) const
    {
        auto text = attempt.rendering.text(settings().text(key));
        if (!traits().truncatesDiscordTexts)
            return text;
        return truncateAndWarn(text, runes, std::string(key) == "title" ? "title" : "message", "key", attempt);
    }

    Answer judge(Attempt& attempt, const http::Response& response) override
    {
        auto answer = HttpNotifier::judge(attempt, response);
        if (!answer.error || traits().truncatesDiscordTexts)
            return answer;
        auto& rendering = attempt.rendering;
        if (truncateInRunes(rendering.text(settings().text("title")), titleRunesMax).isCut ||
            truncateInRunes(rendering.text(settings().text("message")), textRunesMax).isCut)
            answer.remark = "Discord accepts titles of 256 and texts of 4096 characters. This one is longer, and "
                            "version 0.25 does not shorten it.";
        return answer;
    }

    bool redactsUrls() const override { return true; }

    /// Discord's limits.
    static constexpr std::size_t titleRunesMax = 256, textRunesMax = 4096, contentRunesMax = 2000;
};

} // namespace

std::unique_ptr<Notifier> makeDiscord(const NotifierParts& parts, const IntegrationConfig& config)
{
    return std::make_unique<Discord>(parts, config);
}

} // namespace halab::alertmanager
