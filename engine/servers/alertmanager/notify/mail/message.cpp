#include "alertmanager/notify/mail/message.h"

#include "alertmanager/notify/mail/encoding.h"
#include "alertmanager/notify/setting_values.h"
#include "base/gotext.h"
#include "base/hash.h"
#include "base/rfc3339.h"
#include "base/text.h"
#include "host/http/wire.h"

#include <algorithm>
#include <utility>

namespace halab::alertmanager::mail {

namespace {

Error executing(const std::string& what, const Error& error)
{
    return {error.kind, "execute " + what + " template: " + error.message, {}};
}

/// multipart/alternative, of which a reader shows the last part that it understands.
class Alternatives {
public:
    explicit Alternatives(std::string boundary)
        : m_boundary(std::move(boundary))
    {
    }

    void add(const char* type, const std::string& text)
    {
        m_bytes += (m_bytes.empty() ? "--" : "\r\n--") + m_boundary + "\r\n";
        m_bytes += std::string("Content-Transfer-Encoding: quoted-printable\r\nContent-Type: ") + type +
            "; charset=UTF-8\r\n\r\n" + quotedPrintable(text);
    }

    std::string finish() const { return m_bytes + "\r\n--" + m_boundary + "--\r\n"; }

private:
    std::string m_boundary, m_bytes;
};

} // namespace

std::string formatMailDate(Time t)
{
    std::string date = http::formatHttpDate(t);
    replaceAll(date, "GMT", "+0000");
    return date;
}

namespace {

/// Mail programs show messages that refer to the same one as a thread. That one is never sent: its name is the group's,
/// for a day or for ever.
std::string threadHeaders(const Settings& threading, const MessageStamp& stamp)
{
    constexpr std::size_t shownDigits = 16;
    std::string date;
    if (threading.text("thread_by_date") != "none")
        date = formatRfc3339Milli(stamp.now).substr(0, std::string_view("2006-01-02").size());
    const auto root =
        "<alert-" + sha256Hex(stamp.groupKey).substr(0, shownDigits) + "-" + date + "@alertmanager>\r\n";
    return "References: " + root + "In-Reply-To: " + root;
}

} // namespace

Message composeMessage(const Settings& settings, Rendering& rendering, const MessageStamp& stamp)
{
    Message message;
    const auto& headers = stringMap(settings, "headers");
    std::string head;
    for (const auto& [name, source] : headers) {
        const auto value = rendering.text(source);
        if (rendering.error()) {
            message.error = executing(goQuote(name) + " header", *rendering.error());
            return message;
        }
        head += name + ": " + encodeHeader(value) + "\r\n";
    }
    if (std::ranges::find(headers, "Message-Id", &StringMap::value_type::first) == headers.end())
        head += "Message-Id: <" + std::to_string(unixNanoseconds(stamp.now)) + "." + std::to_string(stamp.id) + "@" +
            stamp.hostName + ">\r\n";
    if (const auto* threading = settings.block("threading"); threading && threading->boolean("enabled"))
        head += threadHeaders(*threading, stamp);
    const auto boundary = toHex({reinterpret_cast<const char*>(stamp.boundary.data()), stamp.boundary.size()});
    head += "Date: " + formatMailDate(stamp.now) + "\r\nContent-Type: multipart/alternative;  boundary=" + boundary +
        "\r\nMIME-Version: 1.0\r\n\r\n";
    message.bytes = std::move(head);

    Alternatives parts(boundary);
    for (const char* kind : {"text", "html"}) {
        if (!settings.isSet(kind))
            continue;
        const bool isHtml = std::string_view(kind) == "html";
        const auto source = settings.text(kind);
        const auto text = isHtml ? rendering.html(source) : rendering.text(source);
        if (rendering.error()) {
            message.error = executing(kind, *rendering.error());
            return message;
        }
        parts.add(isHtml ? "text/html" : "text/plain", text);
    }
    message.bytes += parts.finish();
    return message;
}

} // namespace halab::alertmanager::mail
