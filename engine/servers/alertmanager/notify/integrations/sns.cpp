// The Amazon SNS integration: posts a form that is signed with the receiver's keys. Upstream can also take keys from
// the environment, a profile or a role. The emulation cannot: it then sends nothing, and the decision says why. The AWS
// SDK retries within one attempt, whereas the emulation leaves retries to the next attempt.

#include "alertmanager/notify/http_notifier.h"
#include "alertmanager/notify/integrations/integrations.h"
#include "base/hash.h"
#include "base/identifiers.h"
#include "host/endpoint_directory.h"
#include "host/outbound/aws_signature.h"

#include <map>

namespace halab::alertmanager {

namespace {

constexpr std::size_t snsBytesMax = 256 * 1024;
constexpr std::size_t snsSmsBytesMax = 1600; ///< Limit for messages to a phone number.

constexpr char unmarshalErrorText[] = "failed to unmarshal error message";

/// Returns the content of the <Message> element. Like the AWS SDK, returns unmarshalErrorText if the XML lacks that
/// element, and an empty string if `xml` has no tags at all.
std::string extractXmlMessage(const std::string& xml)
{
    constexpr std::string_view opening = "<Message>";
    if (!xml.contains('<'))
        return {};
    const auto begin = xml.find(opening);
    const auto end = xml.find("</Message>");
    return begin == std::string::npos || end == std::string::npos || end < begin
        ? unmarshalErrorText
        : xml.substr(begin + opening.size(), end - begin - opening.size());
}

class Sns : public HttpNotifier {
public:
    using HttpNotifier::HttpNotifier;

    std::string target() const override { return snsPlace(settings()).host; }

private:
    std::optional<Answer> begin(Attempt& attempt) override
    {
        m_templateError.reset();
        const auto* sigv4 = settings().block("sigv4");
        const outbound::AwsKeys keys{.accessKey = sigv4 ? sigv4->text("access_key") : std::string(),
            .secretKey = sigv4 ? sigv4->text("secret_key") : std::string(),
            .region = sigv4 ? sigv4->text("region") : std::string(),
            .service = "sns"};
        if (keys.region.empty())
            return refuse("region not configured in sns.sigv4.region or in default credentials chain", true);
        if (!m_isRoleChecked && (sigv4->isSet("role_arn") || sigv4->isSet("profile")))
            host().trace().log("warn", "", "sigv4 ignores role_arn and profile here: its keys sign the requests",
                {{"integration", config().type}});
        m_isRoleChecked = true;
        const auto url = requestUrl(render(attempt, "api_url"));
        if (!url)
            return refuse(url.error().message, true);
        // A lab's mock needs no keys.
        if (keys.accessKey.empty() && !speaksPlainly(host().network(), {url->host, url->portOrDefault()}))
            return refuse("sns needs sigv4.access_key and sigv4.secret_key here: keys of the environment, of a profile "
                          "or a role are not looked for");
        const auto body = buildForm(attempt);
        if (m_templateError)
            return refuse(*m_templateError, true);
        attempt.toSend.push_back(signedMessage(*url, body, keys));
        return std::nullopt;
    }

    std::optional<Answer> beginDraft(Attempt& attempt) override
    {
        attempt.toSend.push_back({.url = {}, .body = buildForm(attempt)});
        return std::nullopt;
    }

    Answer judge(Attempt& /*attempt*/, const http::Response& response) override
    {
        const auto message = extractXmlMessage(response.body);
        if (!traits().usesAwsSdkV2 || response.status / 100 == 2)
            return check(response.status, message);
        if (message == unmarshalErrorText) // AWS SDK v2 treats this as a failure to get a response.
            return refuse(
                "operation error SNS: Publish, https response error StatusCode: " + std::to_string(response.status) +
                    ", RequestID: , error while deserializing xml error response: XML syntax error",
                true);
        return check(response.status, message.empty() ? "UnknownError" : message);
    }

    /// Renders the setting `key`. If its template fails, releases since 0.29 report an error that names the setting.
    /// Older releases still send the rest of the message.
    std::string render(Attempt& attempt, const std::string& key)
    {
        auto text = attempt.rendering.text(settings().text(key));
        if (const auto& error = attempt.rendering.error(); error && traits().usesAwsSdkV2 && !m_templateError)
            m_templateError = "execute '" + key + "' template: " + error->message;
        return text;
    }

    std::string buildForm(Attempt& attempt)
    {
        std::map<std::string, std::string> form{{"Action", "Publish"}, {"Version", "2010-03-31"}};
        std::map<std::string, std::string> attributes;
        for (const auto& [name, value] : stringMap(settings(), "attributes"))
            attributes[attempt.rendering.text(name)] = attempt.rendering.text(value);
        if (settings().isSet("topic_arn")) {
            form["TopicArn"] = render(attempt, "topic_arn");
            if (form["TopicArn"].ends_with(".fifo"))
                form["MessageGroupId"] = form["MessageDeduplicationId"] = sha256Hex(attempt.context.groupKey);
        }
        if (settings().isSet("phone_number"))
            form["PhoneNumber"] = render(attempt, "phone_number");
        if (settings().isSet("target_arn"))
            form["TargetArn"] = render(attempt, "target_arn");
        auto message = render(attempt, "message");
        if (const auto bytesMax = settings().isSet("phone_number") ? snsSmsBytesMax : snsBytesMax;
            message.size() > bytesMax) {
            message.resize(bytesMax);
            attributes["truncated"] = "true";
        }
        form["Message"] = message;
        if (settings().isSet("subject"))
            form["Subject"] = render(attempt, "subject");
        if (attributes.empty() && !traits().usesAwsSdkV2)
            form["MessageAttributes"] = "";
        for (int number = 1; const auto& [name, value] : attributes) {
            const auto entry = "MessageAttributes.entry." + std::to_string(number++);
            form[entry + ".Name"] = name;
            form[entry + ".Value.DataType"] = "String";
            form[entry + ".Value.StringValue"] = value;
        }
        std::string body;
        for (const auto& [name, value] : form)
            body += (body.empty() ? "" : "&") + queryEscape(name) + "=" + queryEscape(value);
        return body;
    }

    /// Returns the request URL. `configured` is the rendered api_url. If `configured` is empty, the region's endpoint
    /// is used.
    Result<Url> requestUrl(const std::string& configured) const
    {
        const auto endpoint = snsPlace(settings());
        auto url = parseUrl(configured.empty() ? "https://" + endpoint.host + "/"
                : !configured.contains("://")  ? "https://" + configured
                                               : configured);
        HALAB_TRY(url);
        url->query.clear();
        if (url->path.empty() || (!traits().usesAwsSdkV2 && !url->path.ends_with('/')))
            url->path += '/';
        return url;
    }

    HttpMessage signedMessage(const Url& url, const std::string& body, const outbound::AwsKeys& keys)
    {
        const bool isV2 = traits().usesAwsSdkV2;
        HttpMessage message{.url = url.toString(),
            .body = body,
            .contentType =
                isV2 ? "application/x-www-form-urlencoded" : "application/x-www-form-urlencoded; charset=utf-8",
            .agent = isV2 ? "aws-sdk-go-v2/1.41.7" : "aws-sdk-go/1.44.133"};
        if (isV2)
            message.headers = {{"Amz-Sdk-Invocation-Id", makeUuid(host().random().bytes<16>())},
                {"Amz-Sdk-Request", "attempt=1; max=3"}};
        auto headers = message.headers;
        headers.add("Content-Type", message.contentType);
        const auto signature = outbound::signForAws(keys, message.method, url, headers, body, host().clock().now());
        for (const auto& [name, value] : signature.all())
            message.headers.add(name, value);
        return message;
    }

    /// True once a notification attempt has checked the settings for an AWS role or profile, which are ignored. Ensures
    /// that the warning about them is logged only once.
    bool m_isRoleChecked = false;
    std::optional<std::string> m_templateError; ///< The first template error of the attempt that is being built.
};

} // namespace

Endpoint snsPlace(const Settings& settings)
{
    if (const auto url = parseUrl(settings.text("api_url")); url && !url->host.empty())
        return {.host = url->host, .port = url->portOrDefault()};
    const auto* sigv4 = settings.block("sigv4");
    const auto region = sigv4 ? sigv4->text("region") : std::string();
    const auto* domain = region.starts_with("cn-") ? ".amazonaws.com.cn" : ".amazonaws.com";
    return region.empty() ? Endpoint() : Endpoint{.host = "sns." + region + domain, .port = 443};
}

std::unique_ptr<Notifier> makeSns(const NotifierParts& parts, const IntegrationConfig& config)
{
    return std::make_unique<Sns>(parts, config);
}

} // namespace halab::alertmanager
