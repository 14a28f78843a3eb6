#include "host/http/error_text.h"

#include "base/ascii.h"
#include "base/gotext.h"

namespace halab::http {

std::string urlWithoutPassword(Url url)
{
    if (const auto colon = url.userInfo.find(':'); colon != std::string::npos)
        url.userInfo = url.userInfo.substr(0, colon) + ":***";
    return url.toString();
}

std::string requestErrorText(const std::string& method, const std::string& url, const std::string& text)
{
    const std::string& name = method.empty() ? "GET" : method;
    return name.substr(0, 1) + lowerAscii(name.substr(1)) + " " + goQuote(url) + ": " + text;
}

} // namespace halab::http
