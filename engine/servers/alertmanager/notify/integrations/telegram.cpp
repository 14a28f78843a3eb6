// A bot's message to a Telegram chat. Source: Alertmanager 0.25 notify/telegram, telebot 3.1.

#include "alertmanager/notify/http_notifier.h"
#include "alertmanager/notify/integrations/integrations.h"
#include "alertmanager/notify/integrations/json_response.h"
#include "alertmanager/notify/integrations/json_fields.h"
#include "alertmanager/notify/truncate.h"
#include "base/gotext.h"
#include "base/text.h"

namespace halab::alertmanager {

namespace {

constexpr std::size_t telegramMessageMax = 4096;

class Telegram : public HttpNotifier {
public:
    using HttpNotifier::HttpNotifier;

private:
    std::optional<Answer> begin(Attempt& attempt) override
    {
        auto& rendering = attempt.rendering;
        const auto mode = settings().text("parse_mode");
        const auto text = messageText(attempt, mode == "HTML");
        // 0.25 does not look at the template's error: the message is then empty, and the service refuses it.
        if (rendering.error() && traits().failsOnTelegramTemplateError)
            return refuse(rendering.error()->message);
        rendering.forgetError();
        const auto token = secret("bot_token", "bot_token_file");
        if (!token)
            return refuse(unreadable("bot_token_file", token.error()), true);
        const auto chat = chatId();
        if (!chat)
            return refuse(chat.error().message, true);
        std::map<std::string, std::string> message{
            {"chat_id", *chat}, {"disable_web_page_preview", "true"}, {"text", text}};
        if (settings().boolean("disable_notifications"))
            message["disable_notification"] = "true";
        if (!mode.empty())
            message["parse_mode"] = mode;
        if (const auto thread = settings().integer("message_thread_id"); thread != 0)
            message["message_thread_id"] = std::to_string(thread);
        json::Writer json;
        json.objectOf(message);
        attempt.toSend.push_back({.url = settings().text("api_url") + "/bot" + trimSpace(*token) + "/sendMessage",
            .body = encoded(std::move(json)),
            .agent = "Go-http-client/1.1"});
        return std::nullopt;
    }

    std::string unreadable(const char* fileKey, const Error& error) const
    {
        return "could not read " + settings().text(fileKey) + ": " + error.message;
    }

    Result<std::string> chatId()
    {
        if (!settings().isSet("chat_id_file"))
            return std::to_string(settings().integer("chat_id"));
        const auto text = host().disk().read(settings().text("chat_id_file"));
        if (!text)
            return fail(text.error().kind, unreadable("chat_id_file", text.error()));
        const auto written = trimSpace(*text);
        const auto id = parseWholeNumber<long long>(written);
        if (!id)
            return fail(ErrorKind::InvalidInput,
                "could not parse chat_id from " + settings().text("chat_id_file") + ": strconv.ParseInt: parsing " +
                    goQuote(written) + ": invalid syntax");
        return std::to_string(*id);
    }

    /// Too long a text is cut; cut HTML would be refused, so that since 0.32 a sentence stands in its place.
    std::string messageText(Attempt& attempt, bool isHtml) const
    {
        const auto source = settings().text("message");
        const auto whole = isHtml ? attempt.rendering.html(source) : attempt.rendering.text(source);
        if (isHtml && traits().replacesLongTelegramHtml && truncateInRunes(whole, telegramMessageMax).isCut)
            return "Alertmanager notification could not be sent: message length exceeds Telegram limits.\n"
                   "\t\t\tPlease check the template used for producing the message content.";
        return truncateAndWarn(whole, telegramMessageMax, "message", "alert", attempt);
    }

    Answer judge(Attempt&, const http::Response& response) override
    {
        const auto json = parseJsonResponse(response.body);
        if (!json)
            return refuse("telebot: " + json.error().message, true);
        if (!(*json)["ok"].boolOr(false))
            return refuse(apiError(*json), true);
        if ((*json)["result"].boolOr(false))
            return refuse("telebot: result is True", true);
        const auto& sent = (*json)["result"];
        host().trace().log("debug", "", "Telegram message successfully published",
            {{"integration", config().type}, {"message_id", static_cast<std::int64_t>(sent["message_id"].numberOr(0))},
                {"chat_id", static_cast<std::int64_t>(sent["chat"]["id"].numberOr(0))}});
        return {};
    }

    /// `telegram: chat not found (400)` of "Bad Request: chat not found".
    static std::string apiError(const json::Value& answer)
    {
        auto text = answer["description"].text();
        const auto colon = text.find(": ");
        if (colon != std::string::npos && text.find(": ", colon + 2) == std::string::npos)
            text.erase(0, colon + 2);
        return "telegram: " + text + " (" + std::to_string(static_cast<long long>(answer["error_code"].numberOr(0))) +
            ")";
    }

    /// The token stands in the URL: what the original writes into its log, we do not.
    std::string transportText(const std::string& text) const override { return "telebot: " + text; }
    bool redactsUrls() const override { return true; }
};

} // namespace

std::unique_ptr<Notifier> makeTelegram(const NotifierParts& parts, const IntegrationConfig& config)
{
    return std::make_unique<Telegram>(parts, config);
}

} // namespace halab::alertmanager
